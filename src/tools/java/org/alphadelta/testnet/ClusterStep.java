package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.api.json.NodeApi.EvidenceJson;
import org.alphadelta.api.json.NodeApi.SeatJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.NodeApi.UpgradeJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.SystemCommand;

/**
 * Tests failover during an upgrade, for a validator that runs on three machines of which one signs
 * at a time. The machine that cast the vote is killed before the activation height. The machine
 * that takes over is killed while it switches to the new chains. The new chains have no quorum
 * without this validator, so they advance only if failover works.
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

  List<Participant> machines() {
    return machines;
  }

  /**
   * Starts the clustered validator's other machines, moves the right to sign from the first machine
   * to the second, and returns the second. Waits until the first machine forwards operator commands
   * to the second.
   */
  Participant start() {
    machines.subList(1, machines.size()).forEach(this::start);
    Generation first = network.first().generation();
    together("cluster.together", first);
    Participant signing = move(machines.get(1));
    // The first machine restarts as a follower, and the next operator command is sent to it.
    watch.untilTrue(
        STEP,
        "command forwarding from " + machines.getFirst() + " to " + signing,
        round -> round.reached(machines, first, 1, 1) && reachesTheGovernor(machines.getFirst()));
    return signing;
  }

  /**
   * Returns whether the machine {@code from} forwards operator commands to the machine that signs
   * for the clustered validator. The test is a vote on a proposal that does not exist. Only the
   * signing machine answers such a vote with {@code unknown-proposal}.
   */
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
    run.begin(STEP, "Wait until " + second + " has started the swap");
    String step =
        watch.until(
            STEP,
            "the swap on " + second,
            round ->
                round
                    .of(second.name())
                    .flatMap(StatusJson::upgrade)
                    .map(UpgradeJson::step)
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
                "a step before the last"));
    left.remove(second);
    completed(holder(left), voted);
    empty(voter);
    List.of(voter, second).forEach(this::start);
    together("cluster.followed", network.second().generation());
    signs("cluster.signs.replaced", move(voter));
    signs("cluster.signs.returned", move(second));
    move(machines.getFirst());
  }

  /**
   * Reduces a machine's home directory to its configuration and keys. This simulates a replacement
   * machine that has no chain data.
   */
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
        "the end of the upgrade on " + last,
        round -> SwapStep.isCompleted(round, last, voted));
    run.runLog().check(Assertions.genesis("cluster.genesis", last.pair(), network.second()));
    signs("cluster.signs", last);
  }

  private void signs(String check, Participant last) {
    Generation target = network.second().generation();
    Participant witness = network.leavers().getLast();
    // Ask another node. The machine may lag at heights that its predecessor signed.
    StatusPoll now =
        run.watch(List.of(witness))
            .until(
                STEP,
                "both target chains on " + witness,
                round -> Optional.of(round).filter(r -> r.reached(List.of(witness), target, 0, 0)));
    new SignedBlocks(run, STEP, target, witness, last)
        .check(
            run.watch(network.leavers()),
            check,
            now.height(witness.name(), target, ChainKind.ALPHA) + 1,
            now.height(witness.name(), target, ChainKind.DELTA) + 1);
  }

  /**
   * Checks that {@code adn upgrade preflight} also works on a standby machine of a clustered
   * validator, not only on the machine that signs.
   */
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

  /**
   * Checks that no validator holds evidence of double signing, or of signing after leaving a chain.
   */
  void noEvidence() {
    int found =
        network.founders().stream()
            .mapToInt(node -> node.require("/v1/evidence", EvidenceJson.class).evidence().size())
            .sum();
    run.runLog()
        .check(
            Check.of(
                "cluster.evidence",
                found == 0,
                found + " offences were reported by the validators",
                "none"));
  }

  private void together(String check, Generation generation) {
    run.begin(STEP, "Wait until " + machines + " form a cluster and follow " + generation);
    watch.untilTrue(
        STEP,
        "all machines to join",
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
                    + " is the signer among "
                    + status.path("machines").findValuesAsText("name"),
                machines.toString()));
  }

  private Participant move(Participant to) {
    // A busy machine may miss the few seconds for which the seat is reserved, or release it again.
    watch.untilTrue(
        STEP,
        "the seat to move to " + to,
        round -> {
          if (round.of(to.name()).flatMap(StatusJson::seat).filter(SeatJson::held).isEmpty()) {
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
        .filter(status -> status.validator().isPresent() && !status.chains().isEmpty())
        .isPresent();
  }

  /**
   * Waits until one of the given machines has become the signing machine of the clustered
   * validator, and returns that machine.
   */
  private Participant holder(List<Participant> among) {
    return watch.until(
        STEP,
        "a signer among " + among,
        round -> among.stream().filter(machine -> signs(round, machine)).findFirst());
  }

  private void kill(Participant machine) {
    run.runner()
        .shell("kill -9 " + run.processes().pid(machine.name()).orElseThrow() + "   # " + machine);
    run.processes().kill(machine.name());
  }
}
