package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A seeded bug grades a scenario of a check, and the failure brings what a person needs. */
@Tag("full")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class CheckSetIT {
  @Test
  void unsyncedBlocksAreFoundWithTheLostWrites(@TempDir Path directory) throws IOException {
    SourceEdit bug =
        SourceEdit.edit("storage.leveldb.LevelDatabase", ".sync(true)", ".sync(false)");
    Path classes = EditedProduct.of(List.of(bug)).writeTo(directory.resolve("classes"));
    ScenarioSource scenario =
        new ScenarioSource(
            "cut",
            """
        network { governors = 2 }
        faults = [{ does = total-power-loss, at.height = 8, for = 1s }]
        """);

    Outcome run =
        CheckSet.runWithPatchedClasses(
                List.of(classes), List.of(scenario), 1, directory.resolve("out"))
            .getFirst();

    String text = String.join("\n", ResultText.lines(run.toJson()));

    assertThat(run.verdict()).as(text).isEqualTo(Verdict.INVALID);
    assertThat(text).containsSubsequence("final-is-kept", "power cut", "batches");
  }

  @Test
  void aBugThatPreventsTheFoundingIsFoundWithItsCause(@TempDir Path directory) throws IOException {
    SourceEdit bug =
        SourceEdit.edit(
            "protocol.genesis.GenesisGenerator",
            "new GenesisPair(first, generateDelta(delta, predecessor, first.hash()))",
            "new GenesisPair(first, List.<Genesis>of().getFirst())");
    Path classes = EditedProduct.of(List.of(bug)).writeTo(directory.resolve("classes"));
    List<ScenarioSource> scenarios =
        List.of(new ScenarioSource("plain", "network { governors = 1 }"));

    Outcome run =
        CheckSet.runWithPatchedClasses(List.of(classes), scenarios, 1, directory.resolve("out"))
            .getFirst();

    assertThat(run.verdict()).as(run.result().summary()).isEqualTo(Verdict.INVALID);
    assertThat(run.result().summary())
        .containsSubsequence("could not be founded", "genesis create", "NoSuchElementException");
  }
}
