package org.alphadelta.app.release;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Mainnet;
import org.alphadelta.app.Runbook;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.config.BuildInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows both halves of the runbook for a faulty release, on a mainnet of two validators. */
@NotInMainnetBuild
@Tag("full")
class FaultyReleaseIT {
  private static final Runbook RUNBOOK =
      Runbook.named("nodes-disagree").section("a-release-is-faulty");
  private static final long FEE = 1 + Mainnet.MEMO_BYTES;
  private static final String FORGETS_THE_FEE =
      """
      --- protocol/ledger/WorkingState.java
      -    long fee = transfer.fee(context.parameters(), existing.isEmpty());
      +    long fee = 0;
      """;

  @TempDir private Path directory;

  @Test
  @Timeout(900)
  void aHaltEndsWithoutAVoteAndAWrongBlockIsReplayedAsItWas() throws IOException {
    Release faulty = Release.install(directory.resolve("faulty"), FORGETS_THE_FEE);
    Release fixed = Release.install(directory.resolve("fixed"), "");
    try (Mainnet mainnet = Mainnet.found(directory.resolve("network"), 2)) {
      LiveMember v1 = mainnet.network().members().getFirst();
      LiveMember v2 = mainnet.network().members().getLast();
      List.of(v1, v2).forEach(node -> mainnet.start(node, faulty));
      mainnet.awaitCaughtUp(v1, v2);
      assertThat(mainnet.fee(v1, ALPHA)).as("the fee in the wrong block").isZero();

      mainnet.start(v1, fixed);
      mainnet.awaitCaughtUp(v1, v2);
      long balance = mainnet.payer(v1, ALPHA).orElseThrow().path("balance").asLong();
      mainnet.send(v1, ALPHA); // now each validator rejects the other's block
      mainnet.await(v1, "the halt", () -> Mainnet.has(v1, ConditionCode.CHAIN_STALLED));
      assertThat(mainnet.network().log(v1)).content().contains("wrong-state-root");
      for (String command : RUNBOOK.commands()) {
        if (command.matches("adn (signer )?status .*")) {
          new Cli()
              .build(BuildInfo.Kind.MAINNET)
              .run((Object[]) Runbook.arguments(command.replace("node1", v1.home().toString())))
              .exitsWith(command.startsWith("adn status") ? ExitCode.NO : ExitCode.DONE);
        }
      }
      mainnet.start(v2, fixed);
      mainnet.awaitCaughtUp(v2, v1);
      assertThat(mainnet.payer(v2, ALPHA).orElseThrow().path("balance").asLong())
          .isEqualTo(balance - FEE);

      LiveMember joiner = mainnet.joiner("joiner");
      mainnet.start(joiner, fixed);
      String line = mainnet.awaitExit(joiner, ExitCode.SAFETY_STOP);
      System.out.println(line);
      assertThat(line).contains("wrong-state-root", RUNBOOK.file().toString());
      String height =
          Pattern.compile("at height (\\d+)")
              .matcher(line)
              .results()
              .findFirst()
              .orElseThrow()
              .group(1);

      String entry =
          "(\"" + mainnet.network().pair().alpha().hex() + "\", " + height + ", " + height + ");";
      String diff =
          Release.diffIn(RUNBOOK.file()).replaceFirst("\\(\"\\w+\", \\d+, \\d+\\);", entry);
      mainnet.start(joiner, Release.install(directory.resolve("complete"), diff));
      assertThat(mainnet.fee(v1, ALPHA)).isEqualTo(FEE);
      assertThat(mainnet.fee(v1, DELTA)).isEqualTo(FEE);
      mainnet.awaitCaughtUp(joiner, v1);
      assertThat(mainnet.payer(joiner, ALPHA)).isEqualTo(mainnet.payer(v1, ALPHA));
      assertThat(v1.status().orElseThrow().evidence()).isZero();
    }
  }
}
