package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.node.api.http.HttpOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SampleRequestsTest {
  private static final SampleRequests EXAMPLES = SampleRequests.all();
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();

  @Test
  void everyResponseMatchesItsSchema() {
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
    for (SampleRequests.Example example : EXAMPLES.examples()) {
      assertThat(operations).as(example.toString()).anyMatch(operation -> fits(operation, example));
    }
  }

  private static boolean fits(HttpOperation operation, SampleRequests.Example example) {
    String path = example.target().split("\\?", 2)[0];
    return operation.method().name().equals(example.method())
        && HttpOperation.match(operation.templateSegments(), List.of(path.substring(1).split("/")))
            .isPresent();
  }
}
