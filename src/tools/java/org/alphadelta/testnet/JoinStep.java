package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Lets the joiner start with a pin file and one address and restart from its cache; certificates of
 * other nodes prove that it signs.
 */
final class JoinStep {
  private static final String STEP = "joiner";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final Participant joiner;
  private final List<Participant> newNetwork;
  private final Generation generation;

  JoinStep(RunContext run, BootstrappedNetwork network) {
    this.run = run;
    this.network = network;
    this.joiner = network.joiner();
    this.newNetwork = network.leavers();
    this.generation = network.second().generation();
  }

  void run() throws IOException {
    run.begin(
        STEP,
        joiner
            + " starts with an empty home, the pinned governors of "
            + generation
            + " and one peer address");
    Bootstrap.pin(run, joiner, run.directory().pins(1));
    Watch watch = run.watch(network.participants().values());
    Up up = started(watch, "the verified genesis at " + joiner);
    run.runLog().check(NodeAssertions.joined(up.genesis(), needed(), up.seconds()));
    caughtUp(watch);
    JsonNode hashes = ConsensusStep.demand(joiner, "/network/genesis/hash");
    run.runLog().check(Assertions.genesis("joiner.genesis", hashes, network.second()));
    ConsensusStep.sameBlock(run, STEP, everybody(), generation, ChainKind.ALPHA, 1);
    ConsensusStep.sameBlock(run, STEP, everybody(), generation, ChainKind.DELTA, 1);
    signs(watch, "joiner.signs", 1, 1);
    restart(watch);
  }

  private void restart(Watch watch) {
    run.begin(STEP, joiner + " is stopped and started again");
    StatusPoll before = watch.now();
    boolean calm = run.stop(joiner);
    run.runLog()
        .check(
            Check.of(
                "joiner.stopped",
                calm,
                calm ? joiner + " ended when it was asked to" : "a process that had to be killed",
                "an end when asked"));
    Up up = started(watch, "the cached genesis at " + joiner);
    run.runLog().check(NodeAssertions.fromCache(up.genesis()));
    caughtUp(watch);
    signs(
        watch,
        "joiner.signs_again",
        before.height(joiner.name(), generation, ChainKind.ALPHA) + 1,
        before.height(joiner.name(), generation, ChainKind.DELTA) + 1);
  }

  /** A started node's report on its genesis, and the time that took. */
  private record Up(JsonNode genesis, double seconds) {}

  private Up started(Watch watch, String what) {
    double before = run.runLog().seconds();
    run.start(joiner, false);
    JsonNode genesis =
        watch.until(
            STEP,
            what,
            round ->
                round
                    .of(joiner.name())
                    .map(s -> s.path("genesis"))
                    .filter(g -> g.path("verified").asBoolean(false)));
    return new Up(genesis, run.runLog().seconds() - before);
  }

  private void caughtUp(Watch watch) {
    StatusPoll now = watch.now();
    long alpha = newest(now, ChainKind.ALPHA);
    long delta = newest(now, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Alpha " + alpha + " and Delta " + delta + " at " + joiner,
        round -> round.reached(List.of(joiner), generation, alpha, delta));
    run.runLog().note(joiner + " has Alpha " + alpha + " and Delta " + delta + " of " + generation);
  }

  private long newest(StatusPoll round, ChainKind kind) {
    return newNetwork.stream()
        .mapToLong(p -> round.height(p.name(), generation, kind))
        .max()
        .orElse(-1);
  }

  private void signs(Watch watch, String check, long alphaFrom, long deltaFrom) {
    new SignedBlocks(run, STEP, generation, run.one(newNetwork), joiner)
        .check(watch, check, alphaFrom, deltaFrom);
  }

  private List<Participant> everybody() {
    return Stream.concat(newNetwork.stream(), Stream.of(joiner)).toList();
  }

  /** The 67 % rule over the pinned governors of the second genesis pair. */
  private int needed() {
    return (int) Quorum.governanceNeeded(network.validators().with(1, Role.GOVERNOR).size());
  }
}
