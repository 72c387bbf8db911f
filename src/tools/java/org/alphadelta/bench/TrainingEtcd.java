package org.alphadelta.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.NavigableMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stands in for an etcd of one member on loopback, so that the training runs a signer's client of
 * etcd on a host that has none. It knows only that client's calls, and keeps its values in memory.
 */
final class TrainingEtcd implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String LENGTH = "Content-Length: ";
  private static final String ID = "1";

  private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  /** The values in Base64, as the API has them. */
  private final NavigableMap<String, String> values = new TreeMap<>();

  TrainingEtcd() throws IOException {
    Thread.ofPlatform().daemon().start(this::acceptUntilClosed);
  }

  URI endpoint() {
    return URI.create("http://127.0.0.1:" + port.getLocalPort());
  }

  private void acceptUntilClosed() {
    try {
      while (true) {
        Socket socket = port.accept();
        Thread.ofPlatform().daemon().start(() -> serve(socket));
      }
    } catch (IOException closed) {
      // The training is over.
    }
  }

  /** The client's requests are ASCII, so characters count as bytes. */
  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      StringBuilder body = new StringBuilder();
      int length = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith(LENGTH)) {
          length = Integer.parseInt(line.substring(LENGTH.length()));
        } else if (line.isEmpty()) {
          for (body.setLength(0); body.length() < length; ) {
            body.append((char) in.read());
          }
          length = 0; // A request for the metrics has no body.
          String answer = answer(JSON.readTree(body.toString())).toString();
          String whole = "HTTP/1.1 200 OK\r\n" + LENGTH + answer.length() + "\r\n\r\n" + answer;
          socket.getOutputStream().write(whole.getBytes(UTF_8));
        }
      }
    } catch (IOException | JacksonException lost) {
      // The node has stopped.
    }
  }

  /** One form of answer serves for a transaction, the status and the list of members. */
  private synchronized ObjectNode answer(JsonNode request) {
    ObjectNode answer = JSON.createObjectNode().put("leader", ID);
    answer.putObject("header").put("cluster_id", ID).put("member_id", ID).put("raft_term", ID);
    ObjectNode member = answer.putArray("members").addObject().put("ID", ID).put("name", "e1");
    member.putArray("clientURLs").add(endpoint().toString());
    boolean holds = true;
    for (JsonNode comparison : request.path("compare")) {
      holds &=
          comparison
              .path("value")
              .asString("")
              .equals(values.getOrDefault(readKey(comparison, "key"), ""));
    }
    ArrayNode responses = answer.put("succeeded", holds).putArray("responses");
    for (JsonNode operation : request.path(holds ? "success" : "failure")) {
      apply(operation, responses.addObject());
    }
    return answer;
  }

  private void apply(JsonNode operation, ObjectNode response) {
    if (operation.has("requestPut")) {
      JsonNode put = operation.get("requestPut");
      values.put(readKey(put, "key"), put.path("value").asString(""));
      return;
    }
    JsonNode range = operation.required("requestRange");
    ArrayNode found = response.putObject("response_range").putArray("kvs");
    values
        .subMap(readKey(range, "key"), readKey(range, "range_end"))
        .forEach(
            (key, value) -> found.addObject().put("key", key.getBytes(UTF_8)).put("value", value));
  }

  private static String readKey(JsonNode parent, String field) {
    return new String(parent.required(field).binaryValue(), UTF_8);
  }

  @Override
  public void close() throws IOException {
    port.close();
  }
}
