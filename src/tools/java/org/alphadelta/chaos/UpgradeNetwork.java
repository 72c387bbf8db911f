package org.alphadelta.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.ChainKind;
import org.alphadelta.core.GenesisPairId;
import org.alphadelta.store.HomeLayout;

/**
 * Four validators that all approve an upgrade. The last one, the victim, is killed shortly before
 * the activation height; the others complete the upgrade and one of them goes on serving all
 * chains, so that the victim's home can be restored and take the same way again and again.
 */
final class UpgradeNetwork implements AutoCloseable {
  private static final int VALIDATORS = 4;
  private static final int VOTING_PERIOD = 40;
  private static final int NOTICE = 8;

  /** Blocks from drafting the proposal to its inclusion, at most. */
  private static final int MARGIN = 25;

  /** The victim ends this many blocks before the activation, when readiness is counted. */
  private static final int BEFORE_ACTIVATION = 3;

  private static final List<String> NUMBERS = ProposedUpgrade.numbers(150, VOTING_PERIOD, NOTICE);

  private final LiveNetwork network;
  private final ProposedUpgrade upgrade;

  private UpgradeNetwork(LiveNetwork network, ProposedUpgrade upgrade) {
    this.network = network;
    this.upgrade = upgrade;
  }

  /** Returns when the victim is stopped before the activation and all others have upgraded. */
  static UpgradeNetwork found(Path directory, Consumer<String> talk) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, VALIDATORS, List.of(), NUMBERS);
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "stop-nodes"));
    try {
      // It ends after its upgrade, with all the classes that each case will load.
      network.startArchivist(network.members().getFirst());
      network.members().stream().skip(1).forEach(network::start);
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(network, VOTING_PERIOD + NOTICE + MARGIN, NUMBERS);
      talk.accept("approving " + upgrade.id() + " at Alpha height " + upgrade.activation());
      network.members().forEach(upgrade::approve);
      UpgradeNetwork approved = new UpgradeNetwork(network, upgrade);
      approved.leaveTheVictimBehind();
      return approved;
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
  }

  private void leaveTheVictimBehind() {
    LiveMember victim = victim();
    ProposedUpgrade.await(
        "preflight of the victim", () -> victim.upgradeStep().equals("preflighted"));
    long last = upgrade.activation() - BEFORE_ACTIVATION;
    ProposedUpgrade.await("activation", () -> victim.height(ChainKind.ALPHA) >= last);
    network.kill(victim);
    for (LiveMember peer : network.members().subList(0, VALIDATORS - 1)) {
      ProposedUpgrade.await("upgrade of " + peer.name(), peer::hasUpgraded);
    }
    // Two peers would let the victim sign on the new chains, and would show it that signature in
    // the next case, which it rightly takes for a restored disk.
    network.stop(network.members().subList(0, VALIDATORS - 2));
  }

  private LiveMember victim() {
    return network.members().getLast();
  }

  /** Prepares the node that goes through the cases with this start. */
  UpgradeTrial trial(UpgradeCase.Start start) throws IOException {
    LiveMember node =
        switch (start) {
          case BEFORE_ACTIVATION -> victim();
          case BEFORE_GENESIS -> newcomer();
          case BEFORE_VOTE -> throw new IllegalArgumentException("all have voted here");
        };
    GenesisPairId last =
        switch (start) {
          case BEFORE_ACTIVATION -> upgrade.target();
          case BEFORE_GENESIS, BEFORE_VOTE -> network.pair();
        };
    Path scratch = network.directory().resolve(node.name() + ".scratch");
    return new UpgradeTrial(network, node, new UpgradeGoal(node, network.pair(), last, scratch));
  }

  /** It stays on the old chain, and so meets the upgrade in its blocks. */
  private LiveMember newcomer() throws IOException {
    LiveMember newcomer = network.newcomer("newcomer");
    Files.writeString(
        new HomeLayout(newcomer.home()).config(),
        "\nadn.genesis.follow = chain\n",
        StandardOpenOption.APPEND);
    return newcomer;
  }

  @Override
  public void close() {
    network.close();
  }
}
