package org.alphadelta.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.ledger.CertifiedBlock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Feeds the checker reports from a network that has long been healthy. */
class TrueDiagnosisTest {
  private static final String PROPERTY = "true-diagnosis";
  private static final String[] ALL = HandMadeRun.NAMES.toArray(String[]::new);
  private final HandMadeRun run = new HandMadeRun(Mode.SIM);

  @BeforeEach
  void runUndisturbed() {
    Stream.of(ALL).forEach(node -> run.add(new Event.NodeStarted(node)));
    run.pass(60_000);
    grow(25);
  }

  private void grow(int blocks) {
    for (int i = 0; i < blocks; i++) {
      run.pass(2_500);
      CertifiedBlock alpha = run.decide(ChainName.ALPHA, run.next(ChainName.ALPHA));
      run.store(ChainName.ALPHA, alpha, "v4", "j");
      if (alpha.block().height() >= HandMadeRun.GATE) {
        run.store(
            ChainName.DELTA, run.decide(ChainName.DELTA, run.next(ChainName.DELTA)), "v4", "j");
      }
    }
  }

  private void strike(String fault, String node) {
    run.withFault(fault, node);
    run.add(new Event.RuleStarted(fault));
    run.add(new Event.RuleFired(fault, node, "strikes", Optional.empty()));
  }

  private void report(String node, int seconds, String codes, String... named) {
    for (int i = 0; i < seconds; i++) {
      run.pass(1_000);
      run.add(
          new Event.HealthReported(
              node,
              List.of(codes.split(" ", -1)),
              Stream.of(named).map(one -> new Event.HealthReported.Blame(codes, one)).toList()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "hung-disk, v1, 5, node-stuck, VALID",
    "hung-disk, v2, 5, node-stuck, INVALID",
    "hung-disk, v1, 60, node-stuck, INVALID",
    "hung-disk, v1, 5, clock-wrong, INVALID",
    "clock-jump, v1, 5, clock-wrong, VALID",
    "clock-jump, v2, 5, clock-wrong, INVALID",
    "clock-jump, v1, 5, disk-low, INVALID",
    "pause, v1, 5, signer-away, INVALID",
    "pause, v1, 5, database-trouble, INVALID"
  })
  void aCauseMustHaveStruckThatNodeRecently(
      String fault, String node, long secondsAgo, String code, Verdict verdict) {
    strike(fault, node);
    run.add(new Event.RuleEnded(fault));
    run.pass(1_000 * secondsAgo);
    report("v1", 1, code);
    assertThat(run.verdict(PROPERTY)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chain-stalled",
        "node-behind",
        "not-signing",
        "too-few-peers",
        "margin-lost",
        "genesis-missing",
        "upgrade-stalled"
      })
  void aHealthyNetworkCausesNoAlarm(String code) {
    report("v1", 1, code);
    assertThat(run.verdict(PROPERTY)).isEqualTo(Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"v2, v2, VALID", "v2, v3, INVALID", "v1, v3, INVALID"})
  void onlyAStruckValidatorMayBeBlamed(String struck, String named, Verdict verdict) {
    strike("hung-disk", struck);
    run.pass(6_000);
    report("v1", 10, "chain-stalled", named);
    assertThat(run.verdict(PROPERTY)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"0, VALID", "3, INVALID"})
  void aNodeThatIsCutOffMustNotBlameAllOthers(int blocksWithoutIt, Verdict verdict) {
    strike("peers-cut", "v4");
    run.grow(ChainName.ALPHA, blocksWithoutIt);
    run.grow(ChainName.DELTA, blocksWithoutIt);
    run.pass(6_000);
    report("v4", 10, "chain-stalled", "v1", "v2", "v3");
    assertThat(run.verdict(PROPERTY)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "clock-jump, 40, chain-stalled clock-wrong, VALID",
    "clock-jump, 40, chain-stalled, INVALID",
    "clock-jump, 20, chain-stalled, VALID",
    "clock-jump, 40, clock-wrong, INVALID",
    "hung-disk, 40, node-stuck, VALID",
    "hung-disk, 40, chain-stalled, INVALID",
    "signer-kill, 40, chain-stalled, INVALID",
    "peers-cut, 40, chain-stalled, VALID",
    "peers-cut, 40, vote-needed, INVALID"
  })
  void aStuckNodeMustNameItsCause(String fault, int seconds, String codes, Verdict verdict) {
    strike(fault, "v4");
    run.grow(ChainName.ALPHA, 1);
    run.pass(6_000);
    report("v4", seconds, codes);
    assertThat(run.verdict(PROPERTY)).isEqualTo(verdict);
  }

  @Test
  void aRealRunIsNotJudged() {
    HandMadeRun real = new HandMadeRun(Mode.REAL);
    real.add(new Event.HealthReported("v1", List.of("node-stuck")));
    assertThat(real.verdict(PROPERTY)).isEqualTo(Verdict.NOT_CHECKED);
  }
}
