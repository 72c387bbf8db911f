package org.alphadelta.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.ChainKind;
import org.alphadelta.core.NetworkId;

/**
 * One validator that is its whole committee, killed with an open proposal. Nobody else remembers
 * its signatures, so that its home can be restored again and again.
 */
record SoleNetwork(LiveNetwork network, TrialGoal goal) implements AutoCloseable {
  /** More blocks than all cases take. */
  private static final int ENDLESS_VOTING = 1_000_000;

  private static final int VOTING_PERIOD = 60;
  private static final int NOTICE = 10;

  /** Blocks from drafting the proposal to its inclusion, at most. */
  private static final int MARGIN = 35;

  /** It is killed so many blocks before a handover. */
  private static final int BEFORE_ACTIVATION = 25;

  /** Returns when the validator could vote. */
  static SoleNetwork beforeVote(Path directory) throws IOException {
    List<String> numbers = ProposedUpgrade.numbers(200, ENDLESS_VOTING, NOTICE);
    LiveNetwork network = LiveNetwork.found(directory, 1, List.of(), numbers);
    return killedAfter(
        network,
        voter -> {
          ProposedUpgrade upgrade = ProposedUpgrade.submit(network, ENDLESS_VOTING + 100, numbers);
          upgrade.awaitRebuild(voter);
          return () ->
              new VoteGoal(voter, network.pair(), upgrade.id(), directory.resolve("scratch"));
        });
  }

  /** Returns when a validator of testnet has voted for mainnet, and its activation is near. */
  static SoleNetwork beforeHandover(Path directory) throws IOException {
    List<String> numbers = ProposedUpgrade.numbers(120, VOTING_PERIOD, NOTICE);
    LiveNetwork network = LiveNetwork.found(directory, NetworkId.TESTNET, 1, List.of(), numbers);
    return killedAfter(
        network,
        voter -> {
          ProposedUpgrade upgrade =
              ProposedUpgrade.submit(network, VOTING_PERIOD + NOTICE + MARGIN, numbers);
          upgrade.approve(voter);
          ProposedUpgrade.await("readiness", () -> voter.has("governor", "readiness-recorded"));
          ProposedUpgrade.await(
              "activation",
              () -> voter.height(ChainKind.ALPHA) >= upgrade.activation() - BEFORE_ACTIVATION);
          return () -> new HandoverGoal(network, upgrade.target(), directory.resolve("scratch"));
        });
  }

  /** A goal reads the home, and so is made when nothing runs. */
  private static SoleNetwork killedAfter(
      LiveNetwork network, Function<LiveMember, Supplier<TrialGoal>> life) {
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "stop-sole"));
    try {
      LiveMember voter = network.members().getFirst();
      network.start(voter);
      Supplier<TrialGoal> goal = life.apply(voter);
      network.kill(voter);
      return new SoleNetwork(network, goal.get());
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
  }

  UpgradeTrial trial() {
    return new UpgradeTrial(network, network.members().getFirst(), goal);
  }

  @Override
  public void close() {
    network.close();
  }
}
