package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.Features;
import org.junit.jupiter.api.Test;

class OperationsMatrixTest {
  private static final List<String> OPERATIONS =
      List.of("rotate", "restore", "lose-disk", "move", "upgrade", "staying", "handover");

  @Test
  void everyKindOfValidatorGoesThroughEveryOperationInSomeScenario() throws IOException {
    var parts =
        scenarios().stream()
            .flatMap(
                scenario ->
                    IntStream.rangeClosed(1, scenario.operations().size())
                        .boxed()
                        .flatMap(
                            number -> Features.listNodeRolesInOperation(scenario, number).stream()))
            .toList();

    for (String key : List.of("key-file", "token")) {
      for (String deployment : List.of("local", "signer", "cluster", "cluster-with-signer")) {
        for (String operation : OPERATIONS) {
          assertThat(
                  parts.stream()
                      .anyMatch(
                          part ->
                              part.operation().equals(operation)
                                  && part.features().containsAll(Set.of(key, deployment))))
              .as("a scenario with %s, %s and %s", key, deployment, operation)
              .isTrue();
        }
      }
    }
  }

  private static List<Scenario> scenarios() throws IOException {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    try (Stream<Path> files = Files.list(Path.of("src/test/scenarios/operations"))) {
      return files
          .filter(file -> file.toString().endsWith(".conf"))
          .map(file -> catalog.read(ScenarioSource.file(file), Set.of(Mode.REAL)))
          .toList();
    }
  }
}
