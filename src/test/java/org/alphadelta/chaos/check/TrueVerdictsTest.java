package org.alphadelta.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** v1 signs every block, and v4 none. */
class TrueVerdictsTest {
  private static final ChainName ALPHA = ChainName.of(PairName.SOURCE, ChainKind.ALPHA);

  private static Event.VerdictReported says(String node, String claim) {
    Function<String, List<ChainName>> ifClaimed =
        word -> claim.equals(word) ? List.of(ALPHA) : List.of();
    return new Event.VerdictReported(
        node,
        claim.equals("healthy"),
        ifClaimed.apply("signs"),
        ifClaimed.apply("silent"),
        ifClaimed.apply("unknown"));
  }

  @ParameterizedTest(name = "{0} says {1} for {2} blocks, and after {3} s without one: {4}")
  @CsvSource({
    "v4, signs, 19, 0, VALID",
    "v4, signs, 22, 0, INVALID",
    "v4, healthy, 22, 0, INVALID",
    "v4, silent, 22, 0, VALID",
    "v1, signs, 22, 0, VALID",
    "v1, silent, 22, 0, INVALID",
    "v1, unknown, 19, 0, VALID",
    "v1, unknown, 22, 0, INVALID",
    "v2, unknown, 22, 0, VALID",
    "v1, signs, 2, 10, VALID",
    "v1, signs, 2, 30, INVALID",
    "v1, unknown, 2, 30, VALID"
  })
  void comparesClaimsWithSignatures(
      String node, String claim, int blocks, int idleSeconds, Verdict verdict) {
    HandMadeRun run = new HandMadeRun(Mode.SIM);
    for (int block = 0; block < blocks; block++) {
      run.pass(500);
      run.grow(ALPHA, 1);
      run.add(says(node, claim));
    }
    for (int second = 0; second < idleSeconds; second++) {
      run.pass(1_000);
      asksAPeer(run, node);
    }
    run.add(says(node, claim));

    assertThat(run.verdict("true-verdicts")).isEqualTo(verdict);
  }

  @ParameterizedTest(name = "peers for the last {0} s of a stall, says {1}: {2}")
  @CsvSource({"0, signs, VALID", "5, signs, VALID", "12, signs, INVALID", "0, healthy, INVALID"})
  void aNodeWithoutPeersMayHaveVotedUnseen(int seconds, String claim, Verdict verdict) {
    HandMadeRun run = new HandMadeRun(Mode.SIM);
    run.grow(ALPHA, 2);
    run.pass(30_000);
    for (int second = 0; second < seconds; second++) {
      run.pass(1_000);
      asksAPeer(run, "v1");
    }
    run.add(says("v1", claim));

    assertThat(run.verdict("true-verdicts")).isEqualTo(verdict);
  }

  @ParameterizedTest(name = "says silent {0} blocks after a stall: {1}")
  @CsvSource({"1, VALID", "8, INVALID"})
  void aNodeGetsTimeToNoticeThatItsValidatorSignsAgain(int blocks, Verdict verdict) {
    HandMadeRun run = new HandMadeRun(Mode.SIM);
    run.grow(ALPHA, 10);
    run.pass(8_000);
    for (int block = 0; block < blocks; block++) {
      run.pass(500);
      run.grow(ALPHA, 1);
    }
    run.add(says("v1", "silent"));

    assertThat(run.verdict("true-verdicts")).isEqualTo(verdict);
  }

  @ParameterizedTest(name = "blocks {0} s apart, says silent after a pause of {1} s: {2}")
  @CsvSource({"4, 4, INVALID", "60, 61, INVALID", "4, 20, VALID"})
  void theBlockIntervalIsNoPause(int intervalSeconds, int pauseSeconds, Verdict verdict) {
    HandMadeRun run = HandMadeRun.withBlockInterval(Mode.SIM, 1_000L * intervalSeconds);
    for (int block = 0; block < 10; block++) {
      run.pass(1_000L * intervalSeconds);
      run.grow(ALPHA, 1);
    }
    run.pass(1_000L * pauseSeconds);
    run.grow(ALPHA, 1);
    run.add(says("v1", "silent"));

    assertThat(run.verdict("true-verdicts")).isEqualTo(verdict);
  }

  private static void asksAPeer(HandMadeRun run, String node) {
    run.send(node, ALPHA, new ConsensusMessage.HeightQuery(3));
  }
}
