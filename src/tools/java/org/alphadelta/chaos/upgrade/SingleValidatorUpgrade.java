package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.app.Main;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;

/**
 * A test network whose only validator was killed while an upgrade proposal was open. A test can
 * restore the validator's home directory from a backup any number of times. With peers this would
 * fail: they would send the validator signatures that it made after the backup, and it would stop.
 */
record SingleValidatorUpgrade(LiveNetwork network, TrialGoal goal) implements AutoCloseable {
  /**
   * A voting period, in blocks, that is long enough to keep the upgrade proposal open during all
   * fault tests.
   */
  private static final int ENDLESS_VOTING = 500_000;

  /**
   * Prepares a one-validator network with an open upgrade proposal on which the validator is ready
   * to vote.
   */
  static SingleValidatorUpgrade beforeVote(Path directory) throws IOException {
    ChainTiming timing = new ChainTiming(200, ENDLESS_VOTING);
    LiveNetwork network = LiveNetwork.found(directory, 1, timing);
    return killedAfter(
        network,
        voter -> {
          ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, timing);
          upgrade.awaitRebuild(voter);
          return () ->
              new VoteGoal(voter, network.pair(), upgrade.id(), directory.resolve("scratch"));
        });
  }

  /**
   * Prepares a one-validator testnet that has approved an upgrade to mainnet and is a few blocks
   * before the upgrade's activation height.
   */
  static SingleValidatorUpgrade beforeHandover(Path directory) throws IOException {
    LiveNetwork network =
        LiveNetwork.found(
            directory,
            NetworkId.TESTNET,
            1,
            List.of(),
            ChainTiming.ON_DEMAND.options(NetworkId.TESTNET));
    GenesisPair source = network.genesis();
    return killedAfter(
        network,
        voter -> {
          ProposedUpgrade upgrade =
              ProposedUpgrade.submitInheriting(network, ChainTiming.ON_DEMAND);
          upgrade.approve(List.of(voter));
          ProposedUpgrade.await("preflight", () -> voter.upgradeStep().equals("preflighted"));
          upgrade.holdBeforeActivation(voter);
          return () ->
              new HandoverGoal(
                  network, new InheritedBalances(source, upgrade), directory.resolve("scratch"));
        });
  }

  /**
   * Starts the network's only validator, calls {@code life} to bring it into the state that the
   * test needs, and kills it. {@code life} returns a supplier of the {@link TrialGoal}. The
   * supplier is called only after the kill, because it reads the validator's files.
   */
  private static SingleValidatorUpgrade killedAfter(
      LiveNetwork network, Function<LiveMember, Supplier<TrialGoal>> life) {
    try {
      LiveMember voter = network.members().getFirst();
      // Without a launcher, the preflight does not look for an installed mainnet build.
      network.start(voter, Main.class, List.of("-Dadn.launcher="));
      Supplier<TrialGoal> goal = life.apply(voter);
      network.kill(voter);
      return new SingleValidatorUpgrade(network, goal.get());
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
