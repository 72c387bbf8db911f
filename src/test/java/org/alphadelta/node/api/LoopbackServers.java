package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.http.HttpServer;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Both ports of a {@link FakeNode} on loopback, with a client for them. As a JUnit extension, it
 * serves all tests of a class.
 */
final class LoopbackServers implements AutoCloseable, AfterEachCallback, AfterAllCallback {
  static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  final FakeNode node = new FakeNode();
  final HttpServer openServer;
  final HttpServer adminServer;
  final URI open;
  final URI admin;
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  LoopbackServers() {
    openServer =
        new RestServer(node, NodeEvents.codecs(), List.of(), RestSettings.STANDARD)
            .bind("127.0.0.1", 0);
    adminServer = new AdminServer(node, FakeNode.access(TOKEN)).bind(HttpServer::listen, 0);
    open = URI.create("http://" + openServer);
    admin = URI.create("http://" + adminServer);
  }

  HttpResponse<String> get(String target) {
    return send(HttpRequest.newBuilder(open.resolve(target)));
  }

  HttpResponse<String> method(String method, String target) {
    return send(
        HttpRequest.newBuilder(open.resolve(target)).method(method, BodyPublishers.noBody()));
  }

  HttpResponse<String> post(String target, String contentType, byte[] body) {
    return send(
        HttpRequest.newBuilder(open.resolve(target))
            .header("Content-Type", contentType)
            .POST(BodyPublishers.ofByteArray(body)));
  }

  HttpResponse<String> postAdmin(String target, String json) {
    return send(
        authorized(target)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  HttpRequest.Builder authorized(String target) {
    return HttpRequest.newBuilder(admin.resolve(target)).header("Authorization", "Bearer " + TOKEN);
  }

  JsonNode getJson(String target) {
    return json(get(target));
  }

  /** Asserts the status and the code of a problem, and returns its details. */
  static JsonNode problem(HttpResponse<String> answer, int status, String code) {
    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(json(answer).path("code").asString()).isEqualTo(code);
    return json(answer);
  }

  HttpResponse<byte[]> bytes(String target) {
    return send(HttpRequest.newBuilder(open.resolve(target)), BodyHandlers.ofByteArray());
  }

  /** Sends a request, and checks the response against the OpenAPI document. */
  HttpResponse<String> send(HttpRequest.Builder request) {
    HttpResponse<String> response = send(request, BodyHandlers.ofString());
    assertThat(ApiSchemas.violations(response, response.body())).as(response.toString()).isEmpty();
    return response;
  }

  private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
    try {
      return client.send(request.timeout(PATIENCE).build(), body);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  static JsonNode json(HttpResponse<String> answer) {
    return JSON.readTree(answer.body());
  }

  @Override
  public void afterEach(ExtensionContext test) {
    node.forget();
  }

  @Override
  public void afterAll(ExtensionContext all) {
    close();
  }

  @Override
  public void close() {
    client.close();
    openServer.close();
    adminServer.close();
  }
}
