package org.alphadelta.chaos.behavior;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosRun;
import org.alphadelta.chaos.scenario.Mode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that replaces its votes has signed twice, but no peer may be able to prove that. */
@Tag("campaign")
class CensorTest {
  public static final class Censor implements Behavior {
    @Override
    public void sending(Message message, Context context) {
      message
          .vote()
          .filter(vote -> vote.value().isPresent())
          .ifPresent(vote -> message.replace(message.chain().forger().nil(vote)));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3})
  void aReplacedVoteLeavesInNoPolkaAndNoAnswer(long seed, @TempDir Path directory)
      throws IOException {
    var outcome =
        ChaosRun.text(
                """
        byzantine.v4 = [{ does = censor }]
        faults = [
          { does = drop, chance = 0.2 }
          { does = partition, sides = [[v1]], heights = "3-6" }
        ]
        """)
            .with(Censor::new)
            .on(Mode.ENGINE)
            .seed(seed)
            .run(directory);

    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    try (Stream<String> history = Files.lines(directory.resolve("history.jsonl"))) {
      assertThat(history.filter(line -> line.contains("evidence-recorded")).count()).isZero();
    }
  }
}
