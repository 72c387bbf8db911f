package org.alphadelta.testnet;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.api.json.NodeApi.GenesisStatusJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Tests a validator that joins after the upgrade. It starts with only one peer address and a list
 * of the validators that it trusts to vouch for a genesis, so it must fetch the genesis. It is then
 * restarted and must load the genesis from its cache. Its signature must appear in the commit
 * certificates that other nodes serve.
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
            + " joins with an empty home, the pin file of "
            + generation
            + " and one peer address");
    Bootstrap.pin(run, joiner, run.directory().pins(1));
    Watch watch = run.watch(network.participants().values());
    Up up = started(watch, "a verified genesis on " + joiner);
    run.runLog().check(NodeAssertions.joined(up.genesis(), needed(), up.seconds()));
    caughtUp(watch);

    run.runLog().check(Assertions.genesis("joiner.genesis", joiner.pair(), network.second()));
    ConsensusStep.sameBlock(run, STEP, everybody(), generation, ChainKind.ALPHA, 1);
    ConsensusStep.sameBlock(run, STEP, everybody(), generation, ChainKind.DELTA, 1);
    signs(watch, "joiner.signs", 1, 1);
    restart(watch);
  }

  private void restart(Watch watch) {
    run.begin(STEP, joiner + " restarts and must load the genesis from its cache");
    StatusPoll before = watch.now();
    boolean graceful = run.stop(joiner);
    run.runLog()
        .check(
            Check.of(
                "joiner.stopped",
                graceful,
                graceful ? joiner + " shut down gracefully" : "the process had to be killed",
                "a graceful shutdown"));
    Up up = started(watch, "the cached genesis on " + joiner);
    run.runLog().check(NodeAssertions.fromCache(up.genesis()));
    caughtUp(watch);
    signs(
        watch,
        "joiner.signs_again",
        before.height(joiner.name(), generation, ChainKind.ALPHA) + 1,
        before.height(joiner.name(), generation, ChainKind.DELTA) + 1);
  }

  /** The genesis status of a started node, and the seconds that it took to verify the genesis. */
  private record Up(GenesisStatusJson genesis, double seconds) {}

  private Up started(Watch watch, String what) {
    double before = run.runLog().seconds();
    run.start(joiner, false);
    GenesisStatusJson genesis =
        watch.until(
            STEP,
            what,
            round ->
                round
                    .of(joiner.name())
                    .map(StatusJson::genesis)
                    .filter(GenesisStatusJson::verified));
    return new Up(genesis, run.runLog().seconds() - before);
  }

  private void caughtUp(Watch watch) {
    StatusPoll now = watch.now();
    long alpha = newest(now, ChainKind.ALPHA);
    long delta = newest(now, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Alpha " + alpha + " and Delta " + delta + " on " + joiner,
        round -> round.reached(List.of(joiner), generation, alpha, delta));
    run.runLog()
        .note(
            joiner + " has synced to Alpha " + alpha + " and Delta " + delta + " of " + generation);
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

  /**
   * Returns how many governors must sign the genesis before a joining node accepts it: 67 % of the
   * governors of the new chains.
   */
  private int needed() {
    return (int) Quorum.governanceNeeded(network.validators().with(1, Role.GOVERNOR).size());
  }
}
