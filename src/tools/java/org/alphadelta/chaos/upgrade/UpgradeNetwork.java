package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.store.disk.HomeLayout;

/**
 * A network of four validators that all approve an upgrade. The validator under test is killed
 * shortly before the activation height. The other three complete the upgrade and keep serving the
 * old and the new chains. The validator under test can therefore repeat the upgrade many times from
 * a backup of its home directory.
 */
record UpgradeNetwork(LiveNetwork network, ProposedUpgrade upgrade) implements AutoCloseable {
  private static final int VALIDATORS = 4;

  /**
   * Starts a network and takes it through an upgrade. Returns once the validator under test has
   * been killed just before the activation height and the other validators have completed the
   * upgrade.
   */
  static UpgradeNetwork found(Path directory, Consumer<String> log) throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, VALIDATORS, ChainTiming.ON_DEMAND);
    try {
      // This node is restarted after its upgrade, so its class-data archive has all classes that
      // the cases load.
      LiveMember archiveWriter = network.proposer(1);
      network.startArchiveWriter(archiveWriter);
      network.members().stream()
          .filter(member -> !member.equals(archiveWriter))
          .forEach(network::start);
      // The target chains create blocks only on demand too, so the victim has nothing to sign
      // there.
      // Otherwise the next case would show it that signature, which it would take for a restored
      // disk.
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(
              network,
              network.pair(),
              ChainTiming.ON_DEMAND,
              network.members(),
              ChainTiming.ON_DEMAND.inheriting());
      // A transfer on Delta makes the accounts that it passes on differ from those of its genesis.
      network.trigger(network.pair().chain(ChainKind.DELTA)).advanceTo(2);
      log.accept("approving " + upgrade.id() + " at Alpha height " + upgrade.activation());
      upgrade.approve(network.members());
      UpgradeNetwork approved = new UpgradeNetwork(network, upgrade);
      approved.leaveTheVictimBehind();
      network.stop(List.of(archiveWriter));
      network.start(archiveWriter);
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
    upgrade.holdBeforeActivation(victim);
    network.kill(victim);
    upgrade.activate();
    List<LiveMember> peers =
        network.members().stream().filter(member -> !member.equals(victim)).toList();
    network.trigger(upgrade.target().chain(ChainKind.ALPHA)).advanceTo(ChainTiming.DELTA_GATE);
    peers.forEach(peer -> ProposedUpgrade.await("upgrade of " + peer.name(), peer::hasUpgraded));
    upgrade.trigger().runTo(0);
  }

  /**
   * Returns the validator into which faults are injected. It is the validator whose turn to propose
   * a block comes last on the new chains. The other validators can thus complete the upgrade
   * without waiting for a block from it.
   */
  private LiveMember victim() {
    return network.proposer(0);
  }

  /** Prepares the fault tests of the validator that was killed before the activation height. */
  UpgradeTrial victimTrial() throws IOException {
    InheritedBalances balances = new InheritedBalances(network.genesis(), upgrade);
    return trial(victim(), upgrade.target(), Optional.of(balances));
  }

  /** Prepares the fault tests of a node that has no genesis yet. */
  UpgradeTrial newcomerTrial() throws IOException {
    return trial(newcomer(), network.pair(), Optional.empty());
  }

  private UpgradeTrial trial(
      LiveMember node, GenesisPairId last, Optional<InheritedBalances> balances) {
    Path scratch = network.directory().resolve(node.name() + ".scratch");
    return new UpgradeTrial(
        network, node, new UpgradeGoal(node, network.pair(), last, scratch, balances));
  }

  /**
   * Creates a new node without a genesis. It is configured to follow the pre-upgrade chains, so it
   * learns of the upgrade from their blocks.
   */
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
