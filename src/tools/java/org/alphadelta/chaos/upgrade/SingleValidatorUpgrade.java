package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.VictimHome;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.HomeLayout;

/**
 * One validator that is its whole committee, killed with an open proposal. Nobody else remembers
 * its signatures, so that its home can be restored again and again.
 */
record SingleValidatorUpgrade(LiveNetwork network, TrialGoal goal) implements AutoCloseable {
  /** More blocks than all cases take. */
  private static final int ENDLESS_VOTING = 1_000_000;

  private static final int VOTING_PERIOD = 100;
  private static final int NOTICE = 10;

  /** Blocks from drafting the proposal to its inclusion, at most. */
  private static final int MARGIN = 35;

  /** It is killed so many blocks before a handover. */
  private static final int BEFORE_ACTIVATION = 25;

  private static final int ATTEMPTS = 3;

  /** Returns when the validator could vote. */
  static SingleValidatorUpgrade beforeVote(Path directory) throws IOException {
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
  static SingleValidatorUpgrade beforeHandover(Path directory) throws IOException {
    // Blocks do not wait for a busy machine, whose kill may come after the activation.
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      try {
        return nearHandover(directory.resolve(String.valueOf(attempt)));
      } catch (KilledLate late) {
        VictimHome.delete(directory);
      }
    }
    throw new IllegalStateException(
        "found a validator past its activation " + ATTEMPTS + " times, expected one before it");
  }

  private static final class KilledLate extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private static SingleValidatorUpgrade nearHandover(Path directory) throws IOException {
    List<String> numbers = ProposedUpgrade.numbers(120, VOTING_PERIOD, NOTICE);
    LiveNetwork network = LiveNetwork.found(directory, NetworkId.TESTNET, 1, List.of(), numbers);
    return killedAfter(
        network,
        voter -> {
          ProposedUpgrade upgrade =
              ProposedUpgrade.submit(network, VOTING_PERIOD + NOTICE + MARGIN, numbers);
          upgrade.approve(voter);
          long last = upgrade.activation() - BEFORE_ACTIVATION;
          ProposedUpgrade.await(
              "readiness and activation",
              () ->
                  network.exitCode(voter).equals(Optional.of(ExitCode.OTHER_BUILD))
                      || (voter.has("governor", "readiness-recorded")
                          && voter.height(ChainKind.ALPHA) >= last));
          return () -> {
            Path blocks = new HomeLayout(voter.home()).blocks(network.pair(), ChainKind.ALPHA);
            if (StoredBlocks.height(blocks) >= upgrade.activation()) {
              throw new KilledLate();
            }
            return new HandoverGoal(network, upgrade.target(), directory.resolve("scratch"));
          };
        });
  }

  /** A goal reads the home, and so is made when nothing runs. */
  private static SingleValidatorUpgrade killedAfter(
      LiveNetwork network, Function<LiveMember, Supplier<TrialGoal>> life) {
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "stop-sole"));
    try {
      LiveMember voter = network.members().getFirst();
      network.start(voter);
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
