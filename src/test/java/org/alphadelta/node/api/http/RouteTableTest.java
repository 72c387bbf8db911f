package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogLimit;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.FakeNode;
import org.alphadelta.node.api.RestServer;
import org.alphadelta.protocol.ledger.pool.Source;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("reads the log of the process")
class RouteTableTest {
  private final List<HttpOperation> operations =
      RestServer.endpoints(new FakeNode(), NodeEvents.codecs(), List.of());
  private final RouteTable routes = new RouteTable(operations);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "/network/genesis/hash, /network/genesis/hash",
    "/network/transaction/broadcast, /{network}/transaction/broadcast",
    "/testnet/delta/block/latest, /{network}/{chain}/block/{block}",
    "/network/program/credits.alpha/mapping/account/x,"
        + " /{network}/program/{program}/mapping/{name}/{key}",
    "/v1/proposals/x/tally, /v1/proposals/{proposal}/tally"
  })
  void findsTheRouteOfAPath(String path, String template) {
    String method = template.endsWith("broadcast") ? "POST" : "GET";
    assertThat(route(method, List.of(path.substring(1).split("/"))).operation().template())
        .isEqualTo(template);
  }

  @Test
  void extractsPathParameters() {
    assertThat(route("GET", List.of("network", "delta", "block", "7")).parameters())
        .isEqualTo(Map.of("network", "network", "chain", "delta", "block", "7"));
  }

  @Test
  void noRouteHidesAnother() {
    for (HttpOperation operation : operations) {
      assertThat(route(operation.method().name(), operation.templateSegments()).operation())
          .isEqualTo(operation);
    }
  }

  private RouteTable.Found.Route route(String method, List<String> segments) {
    return (RouteTable.Found.Route) routes.find(method, segments);
  }

  @Test
  void aFailureThatClientsCauseAtWillIsLoggedOnceAMinute() {
    HttpOperation failing =
        HttpOperation.get(
            "/failing",
            "",
            call -> {
              throw new IllegalStateException("on purpose");
            });
    RouteTable table = new RouteTable(List.of(failing));
    Call call =
        new Call(
            "GET",
            List.of("failing"),
            Map.of(),
            Map.of(),
            "",
            Bytes.EMPTY,
            Optional.empty(),
            Source.LOCAL);
    ActorTestKit kit = ActorTestKit.create("log");
    try {
      Answer last =
          LoggingTestKit.warn("/failing")
              .withLoggerName("adn.http.request-failed")
              .withOccurrences(100)
              .expect(
                  kit.system(),
                  () ->
                      IntStream.range(0, 100)
                          .mapToObj(i -> table.runHandler(failing, call))
                          .reduce((one, other) -> other)
                          .orElseThrow());
      assertThat(last.status()).isEqualTo(Status.UNEXPECTED);
      assertThat(LogCode.HTTP_REQUEST_FAILED.limit()).isEqualTo(LogLimit.ONCE);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
