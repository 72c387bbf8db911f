package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Turn;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.pool.Source;
import org.junit.jupiter.api.Test;

class SlowStatusTest {
  @Test
  void routesGiveUpTheirTurnWhileTheyWaitForTheStatus() {
    List<String> paths = List.of("/v1/node/status", "/v1/validators", "/metrics", "/v1/search");
    AtomicInteger waits = new AtomicInteger();
    Turn turn =
        Reflection.newProxy(
            Turn.class,
            (proxy, method, arguments) -> {
              waits.incrementAndGet();
              return method.invoke(Turn.UNLIMITED, arguments);
            });
    Call call =
        new Call(
            "GET",
            List.of(),
            Map.of(),
            Map.of("q", "0123abcd"),
            "",
            Bytes.EMPTY,
            Optional.empty(),
            Source.LOCAL,
            Optional.empty(),
            RequestDeadline.NEVER,
            turn);

    RestServer.endpoints(new FakeNode(), NodeEvents.codecs(), List.of()).stream()
        .filter(route -> paths.contains(route.template()))
        .forEach(route -> route.handler().handle(call));

    assertThat(waits).hasValue(paths.size());
  }
}
