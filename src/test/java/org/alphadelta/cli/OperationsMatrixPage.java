package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.Features;

/**
 * Generates docs/reference/operations-matrix.md from scenario files, and fails if a cell is empty.
 */
final class OperationsMatrixPage {
  private static final List<String> OPERATIONS =
      List.of("rotate", "restore", "lose-disk", "move", "upgrade", "staying", "handover");
  private static final String HEAD =
      """
      # Operations matrix

      Use this table to find the scenario that tests an operation on your kind of validator. It is generated from the files in `.ci/lives`.
      `.ci/full lives` runs all of them on real processes, and fails unless each is valid. To run one:

          ./adn chaos run .ci/lives/single-machines.conf --on real

      A cell names a scenario in which a validator of that kind goes through the operation itself. "Staying" means that it remains on the
      old chains in an upgrade. Only a signer can use a token, so a validator with a token and no remote signer runs one on its own machine.
      The [explorer](../tasks/chaos-campaigns.md#whole-lives) adds liars and faults.

      | key | deployment | rotation | backup and restore | lost disk | move | upgrade | staying | handover |
      |---|---|---|---|---|---|---|---|---|
      """;

  private OperationsMatrixPage() {}

  static String text(Path folder) throws IOException {
    List<Scenario> lives;
    try (Stream<Path> files = Files.list(folder)) {
      lives =
          files
              .filter(file -> file.toString().endsWith(".conf"))
              .sorted()
              .map(
                  file -> ChaosCatalog.builtIn().read(ScenarioSource.file(file), Set.of(Mode.REAL)))
              .toList();
    }
    StringBuilder page = new StringBuilder(HEAD);
    for (String key : List.of("key-file", "token")) {
      for (String deployment : List.of("local", "signer", "cluster", "cluster-with-signer")) {
        page.append(("| " + key + " | " + deployment + " |").replace('-', ' '));
        for (String operation : OPERATIONS) {
          Optional<String> name =
              lives.stream()
                  .filter(life -> covers(life, operation, Set.of(key, deployment)))
                  .map(Scenario::name)
                  .findFirst();
          assertThat(name).as("a life with %s, %s and %s", key, deployment, operation).isPresent();
          page.append(" [%1$s](../../.ci/lives/%1$s.conf) |".formatted(name.orElseThrow()));
        }
        page.append('\n');
      }
    }
    return page.toString();
  }

  private static boolean covers(Scenario life, String operation, Set<String> features) {
    return IntStream.rangeClosed(1, life.life().size())
        .boxed()
        .flatMap(number -> Features.parts(life, number).stream())
        .anyMatch(
            part -> part.operation().equals(operation) && part.features().containsAll(features));
  }
}
