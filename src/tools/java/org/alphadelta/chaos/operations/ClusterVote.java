package org.alphadelta.chaos.operations;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * The vote of a cluster on an upgrade, at its worst: one machine dies in the middle of a Yes, and
 * another gets a No. The operator's last command is still the vote that the scenario asks for.
 * {@code chaos/check/governance/OneVoice} judges the answers.
 */
record ClusterVote(
    RunContext run, OperatorDriver driver, String node, Hash proposal, BooleanSupplier isOver) {

  /** How far a Yes has got. */
  enum Step implements Labeled {
    REQUESTED,
    APPROVED,
    SIGNED,
    INCLUDED
  }

  static final Parameter CONFLICTING =
      Parameter.optional(
          "conflicting-votes",
          Parameter.Type.FLAG,
          "Each cluster first gets a Yes at one machine and a No at another.");
  static final Parameter KILL_AT =
      Parameter.optional(
              "kill-at",
              Parameter.Type.WORD,
              "Kills the machine of each cluster that has got its Yes this far, until a block has the validator's vote. The Yes of a No voter is only requested.")
          .oneOf(Stream.of(Step.values()).map(Step::label).toList());

  /** The time that a revoked Yes gets to appear after all. */
  private static final Duration WATCH = Duration.ofSeconds(3);

  /** Returns when a block has the vote, or voting has ended. */
  void cast(boolean agrees, Arguments given) {
    Optional<Step> killAt =
        given.text(KILL_AT.name()).flatMap(word -> Labeled.of(Step.class, word));
    boolean conflicts = given.flag(CONFLICTING.name());
    NodeHome first = driver.operatorMachine(node);
    Optional<NodeHome> second =
        driver.responsiveMachines(node).stream().filter(one -> !one.equals(first)).findFirst();
    // A built-in signer has no request that a No could revoke: its first Yes is final.
    if (second.isEmpty() || (killAt.isEmpty() && !conflicts) || (isBuiltIn() && !agrees)) {
      insist(agrees);
      return;
    }
    Draws draws = new Draws(run.scenario().seed()).of(node).of(proposal.hex());
    Step last = agrees ? killAt.orElse(draws.among(List.of(Step.values()))) : Step.REQUESTED;
    if (conflicts && agrees && draws.of("early").below(2) == 0) {
      type(second.get(), false);
    }
    if (isBuiltIn()) {
      castYes(first, last);
    } else {
      advanceYes(first, last);
    }
    killAt.ifPresent(any -> driver.kill(first));
    if (conflicts) {
      if (isCast(type(second.get(), false))) {
        Waiting.until(WATCH, WATCH, () -> false);
      }
    } else if (last != Step.REQUESTED) {
      awaitYes();
    }
    insist(agrees);
    driver.start(first);
  }

  private boolean isBuiltIn() {
    return driver.stage().hasBuiltInSigners(node);
  }

  private void castYes(NodeHome machine, Step last) {
    List<Boolean> answers = new ArrayList<>();
    driver.retryUntilEffect(
        "the Yes of " + node,
        () -> isOver.getAsBoolean() || answers.contains(true),
        () -> {
          Terminal.Outcome outcome = type(machine, true);
          answers.add(isCast(outcome));
          return outcome;
        });
    if (last == Step.INCLUDED) {
      awaitYes();
    }
  }

  private void advanceYes(NodeHome machine, Step last) {
    List<String> requests = new ArrayList<>();
    driver.record(new Event.VoteTyped(node, proposal, /* agrees= */ true, /* isCast= */ false));
    driver.retryUntilEffect(
        "the request for the Yes of " + node,
        () -> isOver.getAsBoolean() || !requests.isEmpty(),
        () -> {
          Terminal.Outcome outcome =
              run.terminal().type("%s --home %s", command(true), machine.path());
          findRequest(outcome).ifPresent(requests::add);
          return outcome;
        });
    if (last.compareTo(Step.APPROVED) >= 0) {
      requests.forEach(driver.services().signer(node).orElseThrow()::approve);
    }
    if (last == Step.SIGNED) {
      type(machine, true);
    } else if (last == Step.INCLUDED) {
      awaitYes();
    }
  }

  /** An approved Yes needs no further command. */
  private void awaitYes() {
    driver.await(node, "a block with the approved Yes of " + node, () -> isSettled(true));
  }

  private void insist(boolean agrees) {
    driver.retryUntilEffect(
        "a block with the vote of " + node,
        () -> isSettled(agrees),
        () -> type(driver.operatorMachine(node), agrees));
  }

  private boolean isSettled(boolean agrees) {
    return isOver.getAsBoolean()
        || driver
            .chains()
            .findIncludedTransaction(node, Payload.CastVote.class)
            .filter(
                sent ->
                    sent.payload()
                        .equals(new Payload.CastVote(proposal, agrees ? Ballot.YES : Ballot.NO)))
            .isPresent();
  }

  private Terminal.Outcome type(NodeHome machine, boolean agrees) {
    driver.record(new Event.VoteTyped(node, proposal, agrees, /* isCast= */ false));
    Terminal.Outcome outcome = driver.type(machine, "%s", command(agrees)).asRecordedVote();
    if (isCast(outcome)) {
      driver.record(new Event.VoteTyped(node, proposal, agrees, /* isCast= */ true));
    }
    return outcome;
  }

  private List<String> command(boolean agrees) {
    return Terminal.words(
        "proposal vote %s %s --yes --timeout 0s",
        proposal.hex(), agrees ? List.of("yes", "--force") : "no");
  }

  private static boolean isCast(Terminal.Outcome outcome) {
    return outcome.exitCode() == ExitCode.DONE && findRequest(outcome).isEmpty();
  }

  private static Optional<String> findRequest(Terminal.Outcome outcome) {
    return SignerSetup.findRequestId(outcome.out() + outcome.err());
  }
}
