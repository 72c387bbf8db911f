package org.alphadelta.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.routes.AdminRoutes;
import org.alphadelta.journal.NodeEvents;
import org.junit.jupiter.api.Test;

class RestDocTest {
  private static final RestDocExamples EXAMPLES = RestDocExamples.read(Path.of("docs/rest.md"));

  @Test
  void examplesMatchTheResponsesOfBothPorts() {
    try (LoopbackServers servers = new LoopbackServers()) {
      Map<String, String> places = servers.node.world.places();
      assertThat(EXAMPLES.publicPort().differences(servers.open, Optional.empty(), places))
          .isEmpty();
      assertThat(
              EXAMPLES
                  .adminPort()
                  .differences(servers.admin, Optional.of(LoopbackServers.TOKEN), places))
          .isEmpty();
    }
  }

  @Test
  void everyRouteHasAnExampleAndEveryExampleARoute() {
    FakeNode node = new FakeNode();
    List<Operation> operations = new ArrayList<>(RestServer.endpoints(node, NodeEvents.codecs()));
    operations.addAll(new AdminRoutes(node, node).endpoints());
    assertThat(operations)
        .allSatisfy(
            operation ->
                assertThat(EXAMPLES.examples())
                    .as(operation.method() + " " + operation.template())
                    .anyMatch(example -> fits(operation, example)));
    assertThat(EXAMPLES.examples())
        .allSatisfy(
            example ->
                assertThat(operations)
                    .as(example.toString())
                    .anyMatch(operation -> fits(operation, example)));
  }

  @Test
  void reportsAPlaceholderWithoutAValue() {
    try (LoopbackServers servers = new LoopbackServers()) {
      Map<String, String> places = new TreeMap<>(servers.node.world.places());
      places.remove("transaction");
      assertThat(EXAMPLES.publicPort().differences(servers.open, Optional.empty(), places))
          .singleElement()
          .asString()
          .contains("[transaction]");
      assertThat(
              EXAMPLES
                  .publicPort()
                  .readOnly()
                  .fillable(places.keySet())
                  .differences(servers.open, Optional.empty(), places))
          .isEmpty();
    }
  }

  private static boolean fits(Operation operation, RestDocExamples.Example example) {
    String path = example.target().split("\\?", 2)[0];
    return operation.method().name().equals(example.method())
        && Operation.match(operation.templateSegments(), List.of(path.substring(1).split("/")))
            .isPresent();
  }
}
