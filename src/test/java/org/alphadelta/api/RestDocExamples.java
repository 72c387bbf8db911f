package org.alphadelta.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;

/**
 * Sends the example requests of {@code docs/reference/rest.md} to a running node. Both the real and
 * the documented response must match the OpenAPI schema of the route. An example is a fenced block
 * that follows a comment with its request:
 *
 * <pre>{@code <!-- GET /v1/proposals/{proposal} status=404 -->}</pre>
 *
 * <p>The caller supplies the placeholders in braces. The options are {@code status} (default: 200
 * for GET, 202 for POST), {@code body} (JSON) and {@code octets} (a binary body in hexadecimal). A
 * text block is an excerpt of the metrics, and is compared by their names.
 */
public final class RestDocExamples {
  private static final Pattern EXAMPLE =
      Pattern.compile(
          "<!-- (GET|POST) (\\S+)((?: \\S+=\\S+)*) -->\\s*```(json|text)\\n(.*?)```",
          Pattern.DOTALL);
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)}");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final List<Example> examples;

  /** A documented request and its response. {@code options} come from the comment. */
  public record Example(
      String method, String target, Map<String, String> options, String kind, String answer) {
    boolean isAdmin() {
      return target.startsWith("/v1/admin/");
    }

    int status() {
      return Integer.parseInt(options.getOrDefault("status", method.equals("GET") ? "200" : "202"));
    }

    @Override
    public String toString() {
      return method + " " + target;
    }
  }

  private RestDocExamples(List<Example> examples) {
    this.examples = List.copyOf(examples);
  }

  public static RestDocExamples read(Path document) {
    String text;
    try {
      text = Files.readString(document);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<Example> found = new ArrayList<>();
    Matcher matcher = EXAMPLE.matcher(text);
    while (matcher.find()) {
      found.add(
          new Example(
              matcher.group(1),
              matcher.group(2),
              options(matcher.group(3)),
              matcher.group(4),
              matcher.group(5)));
    }
    long comments = Pattern.compile("<!-- (GET|POST) ").matcher(text).results().count();
    if (comments != found.size()) {
      throw new IllegalStateException(
          document
              + " has "
              + comments
              + " commented examples, of which "
              + found.size()
              + " can be read");
    }
    return new RestDocExamples(found);
  }

  public List<Example> examples() {
    return examples;
  }

  public RestDocExamples publicPort() {
    return only(example -> !example.isAdmin());
  }

  public RestDocExamples adminPort() {
    return only(Example::isAdmin);
  }

  /** Returns only the GET examples. */
  public RestDocExamples readOnly() {
    return only(example -> example.method().equals("GET"));
  }

  /** Returns the examples whose target is written exactly like this in the document. */
  public RestDocExamples at(String target) {
    return only(example -> example.target().equals(target));
  }

  /** Returns each successful example as a set of its own. */
  public List<RestDocExamples> each() {
    return examples.stream()
        .filter(example -> example.status() < 300)
        .map(example -> new RestDocExamples(List.of(example)))
        .toList();
  }

  /** Returns the examples that need only the given placeholders. */
  public RestDocExamples fillable(Set<String> values) {
    return only(example -> values.containsAll(placeholders(example)));
  }

  /**
   * Sends every example and returns one line per mismatch or missing placeholder.
   *
   * @param token the admin token, for examples of the admin port
   */
  public List<String> differences(URI base, Optional<String> token, Map<String, String> values) {
    List<String> found = new ArrayList<>();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (Example example : examples) {
        Set<String> open = placeholders(example);
        open.removeAll(values.keySet());
        if (open.isEmpty()) {
          compare(example, fetch(client, base, token, example, values), found);
        } else {
          found.add(example + ": no value for the placeholders " + open);
        }
      }
    }
    return found;
  }

  private static void compare(
      Example example, HttpResponse<Stream<String>> answer, List<String> found) {
    String body = body(answer);
    if (answer.statusCode() != example.status()) {
      found.add(
          example
              + ": status "
              + answer.statusCode()
              + ", documented "
              + example.status()
              + ": "
              + body);
    } else if (example.kind().equals("text")) {
      Set<String> documented = metrics(example.answer());
      Set<String> actual = metrics(body);
      if (!actual.containsAll(documented)) {
        found.add(example + ": metrics " + actual + ", documented " + documented);
      }
    } else {
      String documented = unabbreviated(example.answer());
      ApiSchemas.violations(answer, body).forEach(v -> found.add(example + ", response: " + v));
      ApiSchemas.violations(answer, documented)
          .forEach(v -> found.add(example + ", example: " + v));
      if (!keys(documented).equals(keys(body))) {
        found.add(example + ": keys " + keys(body) + ", documented " + keys(documented));
      }
    }
  }

  /** Replaces the document's shortened hashes and addresses with values of the right form. */
  private static String unabbreviated(String json) {
    return json.replaceAll("\"[0-9a-f]+\\.{3}[0-9a-f]*\"", '"' + "0".repeat(64) + '"')
        .replace("...", "");
  }

  /** Returns the keys that tell the alternatives of a schema apart. */
  private static List<String> keys(String body) {
    JsonNode json = Json.parse(body);
    return Stream.of(json, json.path("value"))
        .flatMap(node -> node.propertyStream().map(Map.Entry::getKey))
        .toList();
  }

  private static HttpResponse<Stream<String>> fetch(
      HttpClient client,
      URI base,
      Optional<String> token,
      Example example,
      Map<String, String> values) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(base.resolve(filled(example.target(), values))).timeout(TIMEOUT);
    token.ifPresent(secret -> request.header("Authorization", "Bearer " + secret));
    Map<String, String> options = example.options();
    if (options.containsKey("body")) {
      request
          .header("Content-Type", "application/json")
          .POST(BodyPublishers.ofString(filled(options.get("body"), values)));
    } else if (options.containsKey("octets")) {
      byte[] octets = HexFormat.of().parseHex(filled(options.get("octets"), values));
      request
          .header("Content-Type", "application/octet-stream")
          .POST(BodyPublishers.ofByteArray(octets));
    } else {
      request.method(example.method(), BodyPublishers.noBody());
    }
    try {
      return client.send(request.build(), BodyHandlers.ofLines());
    } catch (IOException e) {
      throw new UncheckedIOException(example + " at " + base, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at " + example, e);
    }
  }

  /** Reads the body, but only the first lines of an event stream, which never ends. */
  private static String body(HttpResponse<Stream<String>> answer) {
    boolean isEndless = answer.headers().allValues("content-type").contains("text/event-stream");
    try (Stream<String> lines = answer.body()) {
      return lines.limit(isEndless ? 5 : Long.MAX_VALUE).collect(Collectors.joining("\n"));
    }
  }

  private RestDocExamples only(Predicate<Example> wanted) {
    return new RestDocExamples(examples.stream().filter(wanted).toList());
  }

  private static Map<String, String> options(String text) {
    Map<String, String> options = new TreeMap<>();
    for (String option : text.strip().split(" ", -1)) {
      int equals = option.indexOf('=');
      if (equals > 0) {
        options.put(option.substring(0, equals), option.substring(equals + 1));
      }
    }
    return options;
  }

  private static Set<String> placeholders(Example example) {
    String all =
        example.target()
            + example.options().getOrDefault("body", "")
            + example.options().getOrDefault("octets", "");
    return PLACEHOLDER.matcher(all).results().map(m -> m.group(1)).collect(Collectors.toSet());
  }

  static String filled(String template, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(place -> Matcher.quoteReplacement(values.getOrDefault(place.group(1), "")));
  }

  private static Set<String> metrics(String text) {
    return text.lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split("[{ ]", 2)[0])
        .collect(Collectors.toSet());
  }
}
