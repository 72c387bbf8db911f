package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.SystemCommand;

/**
 * Takes a validator of three machines through the upgrade, and kills two of them on the way: the
 * one that voted before the activation height, its successor in the middle of the swap. The new
 * chains have no quorum without this validator.
 */
final class ClusterStep {
  private static final String STEP = ClusterSetup.STEP;

  private static final Set<String> SWAPPING =
      Set.of(
          "activated",
          "alpha-genesis-verified",
          "alpha-started",
          "alpha-stable",
          "delta-genesis-verified",
          "delta-started");

  private final RunContext run;
  private final ClusterSetup setup;
  private final BootstrappedNetwork network;
  private final List<Participant> machines;
  private final Watch watch;

  ClusterStep(ClusterSetup setup, BootstrappedNetwork network) throws IOException {
    this.run = setup.run();
    this.setup = setup;
    this.network = network;
    this.machines = setup.machines(network);
    this.watch = run.watch(machines);
  }

  /**
   * Starts the other machines. One of them signs, so that what the operator types at the first has
   * to cross machines; returns it.
   */
  Participant start() {
    machines.subList(1, machines.size()).forEach(this::start);
    Generation first = network.first().generation();
    together("cluster.together", first);
    Participant signing = move(machines.get(1));
    // The first machine starts again as a follower, and the operator's next command goes there.
    watch.untilTrue(
        STEP,
        "a way from " + machines.getFirst() + " to " + signing,
        round -> round.reached(machines, first, 1, 1) && reachesTheGovernor(machines.getFirst()));
    return signing;
  }

  /** Only the machine that signs refuses a vote for its unknown proposal. */
  private boolean reachesTheGovernor(Participant from) {
    return run.runner()
        .attempt(
            "proposal", "vote", "00".repeat(Hash.LENGTH), "no", "--home", from.home().toString())
        .err()
        .contains("unknown-proposal");
  }

  private void start(Participant machine) {
    int host = machines.indexOf(machine);
    List<String> typed =
        List.of(run.launch().launcher(), "start", "--home", machine.home().toString());
    run.start(
        machine,
        setup.hosts().on(host, run.launch().node(machine.home(), false)),
        SystemCommand.quoted(setup.hosts().on(host, typed)));
  }

  void upgrade(VoteStep.Voted voted) {
    Participant voter = holder(machines);
    kill(voter);
    Participant witness = network.founders().getLast();
    long height =
        run.watch(List.of(witness))
            .now()
            .height(witness.name(), network.first().generation(), ChainKind.ALPHA);
    run.runLog()
        .check(
            Check.of(
                "cluster.killed.voted",
                0 < height && height < voted.activation(),
                voter + " was killed at Alpha height " + height,
                "a height below " + voted.activation()));
    List<Participant> left = new ArrayList<>(machines);
    left.remove(voter);
    Participant second = holder(left);
    run.begin(STEP, "wait until " + second + " has begun the swap");
    String step =
        watch.until(
            STEP,
            "the swap at " + second,
            round ->
                round
                    .of(second.name())
                    .map(status -> status.path("upgrade").path("step").asText())
                    .filter(
                        now ->
                            SWAPPING.contains(now) || SwapStep.isCompleted(round, second, voted)));
    kill(second);
    run.runLog()
        .check(
            Check.of(
                "cluster.killed.swapping",
                SWAPPING.contains(step),
                second + " was killed at step " + step,
                "one before the last"));
    left.remove(second);
    completed(holder(left), voted);
    empty(voter);
    List.of(voter, second).forEach(this::start);
    together("cluster.followed", network.second().generation());
    signs("cluster.signs.replaced", move(voter));
    signs("cluster.signs.returned", move(second));
    move(machines.getFirst());
  }

  /** A new machine in its place has configuration and keys, and has never seen the old chains. */
  private void empty(Participant machine) {
    String home = machine.home().toString();
    run.command(
        STEP,
        List.of(
            "sh",
            "-ec",
            "mv \"$0\" \"$1\"; mkdir -m 700 \"$0\"; cp -a \"$1/config\" \"$1/keys\" \"$0\"",
            home,
            run.directory().log(machine.name()) + ".home"));
  }

  private void completed(Participant last, VoteStep.Voted voted) {
    watch.untilTrue(
        STEP,
        "the end of the upgrade at " + last,
        round -> SwapStep.isCompleted(round, last, voted));
    run.runLog()
        .check(
            Assertions.genesis(
                "cluster.genesis",
                ConsensusStep.demand(last, "/network/genesis/hash"),
                network.second()));
    signs("cluster.signs", last);
  }

  private void signs(String check, Participant last) {
    Generation target = network.second().generation();
    Participant witness = network.leavers().getLast();
    // The machine itself may be behind, where the signatures are those of the one before it.
    StatusPoll now =
        run.watch(List.of(witness))
            .until(
                STEP,
                "both new chains at " + witness,
                round -> Optional.of(round).filter(r -> r.reached(List.of(witness), target, 0, 0)));
    new SignedBlocks(run, STEP, target, witness, last)
        .check(
            run.watch(network.leavers()),
            check,
            now.height(witness.name(), target, ChainKind.ALPHA) + 1,
            now.height(witness.name(), target, ChainKind.DELTA) + 1);
  }

  /** What an operator asks before an upgrade has an answer on a machine that follows. */
  void preflight(VoteStep.Voted voted) {
    CommandRunner.Outcome asked =
        run.runner()
            .type(
                "upgrade",
                "preflight",
                voted.proposal(),
                "--home",
                machines.getFirst().home().toString());
    run.runLog()
        .check(
            Check.of(
                "cluster.preflight",
                asked.exitCode() == 0,
                "exit code "
                    + asked.exitCode()
                    + (asked.exitCode() == 0 ? "" : ": " + asked.out() + asked.err()),
                "exit code 0"));
  }

  /** Nobody has seen the validator sign twice, or after it left. */
  void noEvidence() {
    int found =
        network.founders().stream()
            .mapToInt(node -> ConsensusStep.demand(node, "/v1/evidence").path("evidence").size())
            .sum();
    run.runLog()
        .check(
            Check.of(
                "cluster.evidence",
                found == 0,
                found + " offences are known to any validator",
                "none"));
  }

  private void together(String check, Generation generation) {
    run.begin(STEP, "wait until " + machines + " are one cluster and follow " + generation);
    watch.untilTrue(
        STEP,
        "all machines",
        round ->
            round.reached(machines, generation, 1, 1)
                && setup.database().joined() == machines.size());
    JsonNode status =
        watch
            .until(
                STEP,
                "exit code 0 of 'adn cluster status'",
                round ->
                    Optional.of(
                            run.runner()
                                .type(
                                    "cluster",
                                    "status",
                                    "-o",
                                    "json",
                                    "--home",
                                    machines.getFirst().home().toString()))
                        .filter(asked -> asked.exitCode() == 0))
            .json();
    run.runLog()
        .check(
            Check.of(
                check,
                status.path("machines").size() == machines.size(),
                status.path("holder").asText()
                    + " signs, of "
                    + status.path("machines").findValuesAsText("name"),
                machines.toString()));
  }

  private Participant move(Participant to) {
    // A busy machine may miss the seconds for which the seat is kept for it, or give it up again.
    watch.untilTrue(
        STEP,
        "a move of the seat to " + to,
        round -> {
          if (round.of(to.name()).filter(status -> status.at("/seat/held").asBoolean()).isEmpty()) {
            run.runner().type("cluster", "seat", "move", to.name(), "--home", to.home().toString());
            return false;
          }
          return signs(round, to);
        });
    return to;
  }

  private static boolean signs(StatusPoll round, Participant machine) {
    return round
        .of(machine.name())
        .filter(status -> status.hasNonNull("validator") && !status.path("chains").isEmpty())
        .isPresent();
  }

  /** Waits until one of these runs the validator. */
  private Participant holder(List<Participant> among) {
    return watch.until(
        STEP,
        "the seat at one of " + among,
        round -> among.stream().filter(machine -> signs(round, machine)).findFirst());
  }

  private void kill(Participant machine) {
    run.runner()
        .shell("kill -9 " + run.processes().pid(machine.name()).orElseThrow() + "   # " + machine);
    run.processes().kill(machine.name());
  }
}
