package org.alphadelta.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.api.http.HttpOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RestDocTest {
  private static final RestDocExamples EXAMPLES =
      RestDocExamples.read(Path.of("docs/reference/rest.md"));
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();

  @Test
  void examplesMatchTheResponsesOfBothPorts() {
    Map<String, String> places = servers.node.world.places();
    assertThat(EXAMPLES.publicPort().differences(servers.open, Optional.empty(), places)).isEmpty();
    Optional<String> token = Optional.of(LoopbackServers.TOKEN);
    assertThat(EXAMPLES.adminPort().differences(servers.admin, token, places)).isEmpty();
  }

  @Test
  void everyRouteHasAnExampleAndEveryExampleARoute() {
    List<HttpOperation> operations = new ArrayList<>(ApiSchemas.PUBLIC.operations);
    operations.addAll(ApiSchemas.ADMIN.operations);
    for (HttpOperation operation : operations) {
      assertThat(EXAMPLES.examples())
          .as(operation.method() + " " + operation.template())
          .anyMatch(example -> fits(operation, example));
    }
    for (RestDocExamples.Example example : EXAMPLES.examples()) {
      assertThat(operations).as(example.toString()).anyMatch(operation -> fits(operation, example));
    }
  }

  @Test
  void reportsAPlaceholderWithoutAValue() {
    Map<String, String> places = new TreeMap<>(servers.node.world.places());
    places.remove("transaction");
    assertThat(EXAMPLES.publicPort().differences(servers.open, Optional.empty(), places))
        .singleElement()
        .asString()
        .contains("[transaction]");
    RestDocExamples fillable = EXAMPLES.publicPort().readOnly().fillable(places.keySet());
    assertThat(fillable.differences(servers.open, Optional.empty(), places)).isEmpty();
  }

  private static boolean fits(HttpOperation operation, RestDocExamples.Example example) {
    String path = example.target().split("\\?", 2)[0];
    return operation.method().name().equals(example.method())
        && HttpOperation.match(operation.templateSegments(), List.of(path.substring(1).split("/")))
            .isPresent();
  }
}
