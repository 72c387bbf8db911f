package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Expects the scenario of {@link RivalProposals} to show each of the {@link SeededChangeBugs}. */
@Tag("full")
@Tag("long")
@ResourceLock(Simulated.SANDBOX)
class SeededChangeBugsTest {
  @TempDir private static Path classes;

  @BeforeAll
  static void compileAllBugs() throws IOException {
    EditedProduct.of(
            Stream.of(SeededChangeBugs.values()).flatMap(bug -> bug.edits().stream()).toList())
        .writeTo(classes);
  }

  @ParameterizedTest
  @EnumSource
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void theScenarioShows(SeededChangeBugs bug, @TempDir Path directory) {
    SourceEdit.switchOn(bug.name());

    Result result = RivalProposals.run(List.of(classes), directory.resolve("run"));

    System.out.println(bug + " | " + result.summary());
    assertThat(result.violatedProperties())
        .extracting(Result.PropertyResult::name)
        .contains(bug.property());
  }
}
