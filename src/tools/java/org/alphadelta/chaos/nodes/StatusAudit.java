package org.alphadelta.chaos.nodes;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.api.json.NodeApi.ConditionJson;
import org.alphadelta.api.json.NodeApi.LivenessJson;
import org.alphadelta.api.json.NodeApi.NumberJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.Tally;
import org.alphadelta.governance.ValidatorChange;

/**
 * Compares each status of one simulated honest process with the blocks up to the heights that the
 * status names, and with the statuses before it. Only the loop's thread may call it.
 */
final class StatusAudit {
  /** The parts of a status come from several actors, so they may disagree for a moment. */
  private static final int WRONG_REPORTS = 5;

  private static final long SLACK_SECONDS = 3;

  /** A machine whose disk hangs as it takes the seat keeps it for 8 s. */
  private static final int TAKEOVER_REPORTS = 13;

  private final RunContext run;
  private final String node;
  private final Instant started = Instant.now();
  private final Map<String, String> wrong = new LinkedHashMap<>();
  private final Map<String, Integer> wrongReports = new HashMap<>();
  private int idleHolds;

  StatusAudit(RunContext run, String node) {
    this.run = run;
    this.node = node;
  }

  void accept(StatusJson status) {
    wrong.clear();
    if (run.facts().isHonest(node) && !run.facts().isDamaged(node)) {
      conditions(status);
      idleHolds = isStandby(status) && status.seat().orElseThrow().held() ? idleHolds + 1 : 0;
      if (idleHolds == TAKEOVER_REPORTS) {
        report("it claims the seat, but only follows");
      }
      status.seat().ifPresent(seat -> expect("its machine", seat.machine(), node));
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
            report(subject + ": " + how);
          }
        });
  }

  private void report(String flaw) {
    run.record(new Event.Inspected(node, "status.true", false, flaw));
  }

  /** {@code expected} is a value, or several with "|" between them. */
  private void expect(String subject, Object found, Object expected) {
    if (!("|" + expected + "|").contains("|" + found + "|")) {
      wrong.put(subject, "found " + found + ", expected " + expected);
    }
  }

  private static boolean isStandby(StatusJson status) {
    return status.seat().isPresent() && status.validator().isEmpty();
  }

  private static boolean has(StatusJson status, String code, String subject) {
    return status.conditions().stream()
        .anyMatch(one -> one.code().equals(code) && one.subject().startsWith(subject));
  }

  private void conditions(StatusJson status) {
    for (ConditionJson one :
        run.scenario().hasTrueClocks() ? status.conditions() : List.<ConditionJson>of()) {
      Instant since = Instant.parse(one.since());
      Duration delay =
          Labeled.of(ConditionCode.class, one.code())
              .map(ConditionCode::startsAfter)
              .orElse(Duration.ZERO);
      if (since.isBefore(started.minusSeconds(SLACK_SECONDS))
          || since.plus(delay).isAfter(Instant.now().plusSeconds(1))) {
        report("it reported " + one.code() + " too early, or with a wrong start time");
      }
    }
    expect("whether it names offenders", !status.offenders().isEmpty(), status.evidence() > 0);
    if (status.evidence() == 0) {
      expect("evidence-found without evidence", has(status, "evidence-found", ""), false);
    }
    if (status.pair().isPresent() && status.upgrade().isPresent()) {
      String phase =
          switch (status.upgrade().get().step()) {
            case "announced", "preflighted", "completed" -> "running";
            case "blocked" -> "running|blocked"; // a preflight may fail before the activation
            default -> "switching";
          };
      expect("its phase", status.phase(), phase);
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
        // These conditions have no delay, so they must fit the very block that the status names.
        chain
            .state()
            .filter(any -> shown.height() == chain.height() && !hasSplit)
            .flatMap(
                state -> NodeAudit.flaw(() -> ballots(status, shown, state.governance(), chain)))
            .ifPresent(this::report);
      }
      if (run.facts().alphaOf(chain.name()).split().isEmpty()) {
        String usual =
            shown.role().equals("observer") || isStandby(status)
                ? "following"
                : "validating|below-watermark|barred";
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

  private void ballots(
      StatusJson status, ChainStatusJson alpha, GovernanceState state, ObservedChain chain) {
    Committee committee = chain.committee(alpha.height() + 1);
    Roster.Node self = run.homes().roster().find(node).orElseThrow();
    PublicKey key = self.keyIn(committee);
    boolean isMember =
        !alpha.role().equals("observer")
            && status.validator().filter(own -> own.key().equals(key)).isPresent();
    for (Proposal open : state.open()) {
      long left = Math.max(0, open.votingEndsHeight() - alpha.height());
      String codes = "vote-needed|proposal-open";
      if (left == 0 || state.vote(open.id(), key).isPresent()) {
        codes = "proposal-open";
      } else if (isMember
          && Tally.canStillPass(
              open,
              state,
              committee,
              chain.parameters(alpha.height() + 1).freeze(),
              alpha.height())) {
        codes = "vote-needed";
      }
      NodeAudit.expect(
          "the numbers of proposal " + open.id().brief(),
          Drill.raised(status, codes, open.id().hex()).numbers(),
          List.of(
              new NumberJson("voting_ends_height", open.votingEndsHeight()),
              new NumberJson("activation_height", open.terms().activationHeight()),
              new NumberJson("blocks_left", left),
              new NumberJson("drops_balances", open.terms().alphaHeader().inherits() ? 0 : 1)));
    }
    if (status.scheduled().filter(one -> one.activationHeight() > alpha.height()).isPresent()) {
      Drill.raised(status, "upgrade-scheduled", "");
    }
    Stream.concat(state.changes().open().stream(), state.changes().scheduled().stream())
        .filter(any -> isMember)
        .forEach(
            one -> {
              Optional<PublicKey> concerned = one.change().member();
              if (concerned.filter(self.keys()::contains).isEmpty()) {
                Drill.raised(
                    status,
                    one.awaitsVoteOf(key, committee)
                        ? "change-vote-needed"
                        : "change-pending|new-quorum-missing|rules-unknown",
                    one.id().hex());
              } else if (concerned.get().equals(key)
                  && !(one.change() instanceof ValidatorChange.Rotate)) {
                Drill.raised(status, "change-concerns-validator", one.id().hex());
              }
            });
    if (!self.isIn(committee)) {
      status
          .validator()
          .flatMap(own -> state.changes().ended(own.key()))
          .filter(end -> !(end.change() instanceof ValidatorChange.Rotate))
          .ifPresent(end -> Drill.raised(status, "validator-removed", end.id().hex()));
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
