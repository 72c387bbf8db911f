package org.alphadelta.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * One validator that is its whole committee, with an open proposal on which it has not voted.
 * Nobody else remembers its signatures, so that its home can be restored again and again.
 */
final class VoteNetwork implements AutoCloseable {
  /** More blocks than all cases take. */
  private static final int VOTING_PERIOD = 1_000_000;

  private static final int NOTICE = 10;
  private static final List<String> NUMBERS = ProposedUpgrade.numbers(200, VOTING_PERIOD, NOTICE);

  private final LiveNetwork network;
  private final ProposedUpgrade upgrade;

  private VoteNetwork(LiveNetwork network, ProposedUpgrade upgrade) {
    this.network = network;
    this.upgrade = upgrade;
  }

  /** Returns when the validator could vote; it is killed then. */
  static VoteNetwork found(Path directory) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 1, List.of(), NUMBERS);
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "stop-voter"));
    try {
      LiveMember voter = network.members().getFirst();
      network.start(voter);
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, VOTING_PERIOD + 100, NUMBERS);
      upgrade.awaitRebuild(voter);
      network.kill(voter);
      return new VoteNetwork(network, upgrade);
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
  }

  UpgradeTrial trial() {
    LiveMember voter = network.members().getFirst();
    Path scratch = network.directory().resolve("scratch");
    return new UpgradeTrial(
        network, voter, new VoteGoal(voter, network.pair(), upgrade.id(), scratch));
  }

  @Override
  public void close() {
    network.close();
  }
}
