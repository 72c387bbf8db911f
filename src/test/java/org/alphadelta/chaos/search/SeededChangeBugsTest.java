package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Expects the life of {@link RivalProposals} to show each of the {@link SeededChangeBugs}. */
class SeededChangeBugsTest {

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void theLifeShows(SeededChangeBugs bug, @TempDir Path directory) throws IOException {
    Path classes = EditedProduct.of(bug.edits()).writeTo(directory.resolve("classes"));

    Result result = RivalProposals.run(List.of(classes), directory.resolve("run"));

    System.out.println(bug + " | " + result.summary());
    assertThat(result.violated()).extracting(Result.PropertyResult::name).contains(bug.property());
  }
}
