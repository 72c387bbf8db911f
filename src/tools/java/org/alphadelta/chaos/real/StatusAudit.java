package org.alphadelta.chaos.real;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.api.json.NodeApi.ConditionJson;
import org.alphadelta.api.json.NodeApi.LivenessJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.condition.ConditionCode;

/**
 * Compares each status of one simulated honest process with the blocks up to the heights that the
 * status names, and with the statuses before it. Only the loop's thread may call it.
 */
final class StatusAudit {
  /** The parts of a status come from several actors, so they may disagree for a moment. */
  private static final int WRONG_REPORTS = 5;

  private static final long SLACK_SECONDS = 3;

  private final RunContext run;
  private final String node;
  private final Instant started = Instant.now();
  private final Map<String, String> wrong = new LinkedHashMap<>();
  private final Map<String, Integer> wrongReports = new HashMap<>();

  StatusAudit(RunContext run, String node) {
    this.run = run;
    this.node = node;
  }

  void accept(StatusJson status) {
    wrong.clear();
    if (run.facts().isHonest(node) && !run.facts().isDamaged(node)) {
      conditions(status);
      for (ChainStatusJson shown : status.chains()) {
        run.homes()
            .chain(shown.genesisHash())
            .filter(run.facts()::has)
            .map(run.facts()::chain)
            // Other properties judge a node that has other blocks.
            .filter(
                chain ->
                    shown.height() == 0
                        || chain
                            .block(shown.height())
                            .filter(head -> head.block().hash().equals(shown.headHash()))
                            .isPresent())
            .ifPresent(chain -> chain(status, shown, chain));
      }
    }
    wrongReports.keySet().retainAll(wrong.keySet());
    wrong.forEach(
        (subject, how) -> {
          if (wrongReports.merge(subject, 1, Integer::sum) == WRONG_REPORTS) {
            run.record(new Event.Inspected(node, "status.true", false, subject + ": " + how));
          }
        });
  }

  /** {@code expected} is a value, or several with "|" between them. */
  private void expect(String subject, Object found, Object expected) {
    if (!("|" + expected + "|").contains("|" + found + "|")) {
      wrong.put(subject, "found " + found + ", expected " + expected);
    }
  }

  private static boolean has(StatusJson status, String code, String subject) {
    return status.conditions().stream()
        .anyMatch(one -> one.code().equals(code) && one.subject().startsWith(subject));
  }

  private boolean hasTrueClocks() {
    return run.scenario().faults().stream().noneMatch(rule -> rule.does().contains("clock"));
  }

  private void conditions(StatusJson status) {
    for (ConditionJson one : hasTrueClocks() ? status.conditions() : List.<ConditionJson>of()) {
      Instant since = Instant.parse(one.since());
      Duration delay =
          Labeled.of(ConditionCode.class, one.code())
              .map(ConditionCode::startsAfter)
              .orElse(Duration.ZERO);
      if (since.isBefore(started.minusSeconds(SLACK_SECONDS))
          || since.plus(delay).isAfter(Instant.now().plusSeconds(1))) {
        run.record(
            new Event.Inspected(
                node,
                "status.true",
                false,
                "it reported " + one.code() + " too early, or with a wrong start time"));
      }
    }
    expect("whether it names offenders", !status.offenders().isEmpty(), status.evidence() > 0);
    if (status.evidence() == 0) {
      expect("evidence-found without evidence", has(status, "evidence-found", ""), false);
    }
    if (status.pair().isPresent() && status.upgrade().isPresent()) {
      boolean isIdle = status.upgrade().get().step().matches("announced|preflighted|completed");
      expect("its phase", status.phase(), isIdle ? "running" : "switching|blocked");
    }
  }

  private void chain(StatusJson status, ChainStatusJson shown, ObservedChain chain) {
    String of = " on " + chain.name().words();
    Committee next = chain.committee(shown.height() + 1);
    LivenessJson liveness = shown.liveness();
    expect("the number of validators" + of, shown.committeeSize(), next.size());
    expect("the end" + of, shown.concluded(), next.isEmpty());
    expect(
        "the online and missing validators" + of,
        liveness.online() + liveness.missing().size(),
        "0|" + next.size());
    long ageSeconds = Duration.between(started, Instant.now()).toSeconds() + SLACK_SECONDS;
    expect(
        "a silence that is older than the process" + of,
        liveness.idleSeconds() > ageSeconds
            || liveness.missing().stream()
                .anyMatch(one -> one.silentSeconds().orElse(0L) > ageSeconds),
        false);
    if (liveness.idleSeconds()
        < 3 * chain.parameters(shown.height() + 1).blockIntervalMillis() / 1_000) {
      expect("an early stall" + of, liveness.stalled(), false);
    }
    boolean hasSplit = shown.height() >= chain.split().orElse(Long.MAX_VALUE);
    if (status.chain(shown.chain()).equals(Optional.of(shown))) {
      if (shown.chain() == ChainKind.ALPHA) {
        upgrade(status, chain, hasSplit);
      }
      if (run.facts().alphaOf(chain.name()).split().isEmpty()) {
        String usual =
            shown.role().equals("observer") ? "following" : "validating|below-watermark|barred";
        expect(
            "its activity" + of,
            shown.activity(),
            usual + "|syncing|stalled" + (shown.height() == 0 ? "|waiting" : ""));
      }
      if (!has(status, "blocks-pruned", "")) {
        String subject = "chain-stalled" + of + " at height " + shown.height();
        expect(
            subject + (liveness.stalled() ? " in a stall" : ""),
            has(status, "chain-stalled", shown.chain().label()),
            liveness.stalled());
      }
    } else if (hasSplit
        && status
            .chain(ChainKind.ALPHA)
            .flatMap(now -> run.homes().chain(now.genesisHash()))
            .filter(now -> now.pair().compareTo(chain.name().pair()) > 0)
            .isPresent()) {
      expect("its activity after the upgrade" + of, shown.activity(), "stopped|archived");
      expect("the online validators after the upgrade" + of, liveness.online(), 0);
    }
  }

  private void upgrade(StatusJson status, ObservedChain alpha, boolean hasSplit) {
    status
        .scheduled()
        .ifPresent(one -> expect("whether the upgrade is activated", one.activated(), hasSplit));
    if (alpha.split().isEmpty()) {
      expect("left-behind without an upgrade", has(status, "left-behind", ""), false);
    } else if (has(status, "left-behind", "")) {
      alpha
          .state()
          .flatMap(state -> state.governance().approved())
          .ifPresent(
              upgrade ->
                  expect(
                      "whether the new committee of left-behind has it",
                      run.homes()
                          .roster()
                          .find(node)
                          .orElseThrow()
                          .isIn(upgrade.terms().successor()),
                      true));
    }
  }
}
