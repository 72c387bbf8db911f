package org.alphadelta.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.alphadelta.node.api.http.EventStream;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A client that {@code .ci/clients} has generated. It reaches the node through a relay, so that the
 * values in its models can be compared with the very response that it has read.
 *
 * <p>Its driver in {@code .ci/drivers} reads one JSON object per line. With {@code model} and
 * {@code json}, it fills that model. With {@code operation}, {@code path} and {@code query}, it
 * calls that method, and the model is the request body. It answers with the resulting model as
 * {@code value}, or with {@code error}.
 */
public final class GeneratedClient implements AutoCloseable {
  private final ApiSchemas port;
  private final URI node;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer relay;
  private final Process driver;
  private final AtomicReference<HttpResponse<String>> relayed = new AtomicReference<>();
  private final Set<HttpOperation> succeeded = new HashSet<>();
  private final List<String> differences = new ArrayList<>();

  /** Starts the client of the admin port if there is a token, and else that of the public port. */
  public GeneratedClient(String name, URI node, Optional<String> token) throws IOException {
    this.port = token.isPresent() ? ApiSchemas.ADMIN : ApiSchemas.PUBLIC;
    this.node = node;
    relay = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    relay.createContext("/", this::forward);
    Path program = Path.of("target/clients", token.isPresent() ? "admin" : "public", name, "run");
    String url = "http://127.0.0.1:" + relay.getAddress().getPort();
    driver =
        new ProcessBuilder(program.toString(), url, token.orElse("none"))
            .redirectError(program.resolveSibling("run.log").toFile())
            .start();
    relay.start();
  }

  /** Returns one line for each value that the client has lost or changed so far. */
  public List<String> differences() {
    return differences.stream().distinct().toList();
  }

  /** Sends the GET examples, which must cover every such route but the endless event stream. */
  public void readEveryRoute(SampleRequests examples, Map<String, String> places)
      throws IOException {
    for (SampleRequests.Example example : examples.readOnly().examples()) {
      URI target = URI.create(SampleRequests.filled(example.target(), places));
      if (isReadable(port.operation("GET", target.getPath()).orElseThrow())) {
        call("GET", target, Json.parse("{}"), example.status());
      }
    }
    port.operations.stream()
        .filter(operation -> isReadable(operation) && !succeeded.contains(operation))
        .forEach(operation -> differences.add(operation.template() + " was not read"));
  }

  private static boolean isReadable(HttpOperation operation) {
    return operation.method() == HttpOperation.Method.GET
        && !operation.contract().mediaType().equals(Optional.of(EventStream.MEDIA_TYPE));
  }

  /** Fills each model, also those of events, with its {@link SchemaSamples}. */
  public void readEverySchema() throws IOException {
    SchemaSamples samples = new SchemaSamples(port.document);
    for (var schema : port.document.at("/components/schemas").properties()) {
      for (JsonNode sample : samples.of(schema.getValue())) {
        if (sample.isObject()) {
          ask(schema.getKey(), model(schema.getKey(), sample.toString()))
              .ifPresent(value -> compare(schema.getKey(), sample, value));
        }
      }
    }
  }

  /** Posts a model with these values, and returns the response as the client has read it. */
  public JsonNode post(String path, String model, Map<String, ?> body) throws IOException {
    return call("POST", URI.create(path), model(model, Json.write(body).utf8()), 202)
        .orElseThrow(() -> new AssertionError(differences()));
  }

  public JsonNode get(String target) throws IOException {
    return call("GET", URI.create(target), Json.parse("{}"), 200)
        .orElseThrow(() -> new AssertionError(differences()));
  }

  private static ObjectNode model(String name, String json) {
    return Json.parse("{}").put("model", name).put("json", json);
  }

  private Optional<JsonNode> call(String method, URI target, ObjectNode order, int status)
      throws IOException {
    HttpOperation operation = port.operation(method, target.getPath()).orElseThrow();
    List<String> segments = List.of(target.getPath().substring(1).split("/"));
    Map<String, String> places =
        HttpOperation.match(operation.templateSegments(), segments).orElseThrow();
    ArrayNode path = order.put("operation", operation.contract().id()).putArray("path");
    operation.pathParams().forEach(name -> path.add(places.get(name)));
    ArrayNode query = order.putArray("query");
    for (HttpOperation.Query known : operation.queries()) {
      query.addObject().put("name", known.name()).put("value", query(target).get(known.name()));
    }
    // A generated method takes an optional header like one more query parameter.
    for (JsonNode parameter : port.described(operation).path("parameters")) {
      if (parameter.path("in").asString().equals("header")) {
        query.addObject().put("name", parameter.path("name").asString()).putNull("value");
      }
    }
    relayed.set(null);
    Optional<JsonNode> value = ask(target.toString(), order);
    if (value.isPresent()) {
      HttpResponse<String> raw = relayed.get();
      assertThat(raw.statusCode()).as("%s: %s", target, raw.body()).isEqualTo(status);
      assertThat(query(raw.uri())).isEqualTo(query(target));
      boolean isJson = raw.headers().firstValue("Content-Type").orElseThrow().contains("json");
      compare(
          target.toString(),
          isJson ? Json.parse(raw.body()) : new StringNode(raw.body()),
          value.get());
      if (status < 300) {
        succeeded.add(operation);
      }
    }
    return value;
  }

  private static Map<String, String> query(URI target) {
    Map<String, String> values = new HashMap<>();
    Stream.ofNullable(target.getQuery())
        .flatMap(query -> Stream.of(query.split("&")))
        .map(pair -> pair.split("=", 2))
        .forEach(pair -> values.put(pair[0], pair.length == 2 ? pair[1] : "true"));
    return values;
  }

  private Optional<JsonNode> ask(String subject, JsonNode order) throws IOException {
    driver.outputWriter(UTF_8).append(order + "\n").flush();
    String line = driver.inputReader(UTF_8).readLine();
    assertThat(line).as("The driver has ended at %s. See its run.log.", subject).isNotNull();
    JsonNode answer = Json.parse(line);
    if (answer.has("error")) {
      differences.add("%s: %.300s".formatted(subject, answer.path("error")));
    }
    return Optional.ofNullable(answer.get("value"));
  }

  /** A model need not tell a null from an absent key, and may show either as an empty list. */
  private void compare(String place, JsonNode sent, JsonNode read) {
    if (sent.isObject() && read.isObject()) {
      Stream.concat(sent.propertyStream(), read.propertyStream())
          .map(Map.Entry::getKey)
          .distinct()
          .forEach(key -> compare(place + "." + key, sent.path(key), read.path(key)));
    } else if (sent.isArray() && read.isArray() && sent.size() == read.size()) {
      for (int i = 0; i < sent.size(); i++) {
        compare(place + "[]", sent.get(i), read.get(i));
      }
    } else if (!isSame(sent, read)) {
      differences.add("%s: sent %.100s, read %.100s".formatted(place, sent, read));
    }
  }

  private static boolean isSame(JsonNode sent, JsonNode read) {
    if (sent.isNull() || sent.isMissingNode()) {
      return read.isNull() || read.isMissingNode() || (read.isArray() && read.isEmpty());
    }
    return sent.isNumber() && read.isNumber()
        ? sent.decimalValue().compareTo(read.decimalValue()) == 0
        : sent.equals(read);
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(node.resolve(exchange.getRequestURI()))
              .method(
                  exchange.getRequestMethod(),
                  BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
      for (String name : List.of("Accept", "Authorization", "Content-Type")) {
        exchange
            .getRequestHeaders()
            .getOrDefault(name, List.of())
            .forEach(v -> request.header(name, v));
      }
      HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
      relayed.set(response);
      byte[] body = response.body().getBytes(UTF_8);
      exchange
          .getResponseHeaders()
          .put("Content-Type", response.headers().allValues("Content-Type"));
      exchange.sendResponseHeaders(response.statusCode(), body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    driver.destroyForcibly();
    relay.stop(0);
    http.close();
  }
}
