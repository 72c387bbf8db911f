package org.alphadelta.chaos.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.operator.client.NodeHttpClient;
import org.junit.jupiter.api.Test;

class LivenessProbeTest {
  @Test
  void aTimeoutIsAFailureOnceTheProcessHasAnswered() throws IOException {
    AtomicBoolean answers = new AtomicBoolean();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/livez",
        exchange -> {
          if (answers.get()) {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(new byte[] {'{', '}'});
            exchange.close();
          }
        });
    server.start();
    NodeHttpClient node =
        NodeHttpClient.at(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    LivenessProbe probe = new LivenessProbe(node);
    try {
      assertThat(probe.probeForFailure(Duration.ofMillis(50))).isEmpty();
      answers.set(true);
      assertThat(probe.probeForFailure(Duration.ofMinutes(1))).isEmpty();
      answers.set(false);
      assertThat(probe.probeForFailure(Duration.ofMillis(50))).isPresent();
    } finally {
      node.shutdown();
      server.stop(0);
    }
  }
}
