package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Four validators that all approve an upgrade. One, the victim, is killed shortly before the
 * activation height; the others complete the upgrade and go on running all chains, so that the
 * victim's home can be restored and take the same way again and again.
 */
final class UpgradeNetwork implements AutoCloseable {
  private static final int VALIDATORS = 4;
  private static final int VOTING_PERIOD = 60;
  private static final int NOTICE = 8;

  /** Blocks from drafting the proposal to its inclusion, at most. */
  private static final int MARGIN = 35;

  /** The victim ends this many blocks before the activation: a late kill still comes before it. */
  private static final int BEFORE_ACTIVATION = 20;

  private static final List<String> NUMBERS = ProposedUpgrade.numbers(150, VOTING_PERIOD, NOTICE);

  /**
   * The new chains rest for a day unless a transaction waits. So the victim has nothing to sign
   * there: the next case would show it that signature, which it rightly takes for a restored disk.
   */
  private static final int REST_MILLIS = 86_400_000;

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
      // It is restarted after its upgrade, and leaves all the classes that each case will load.
      LiveMember archivist = proposer(network, 1);
      network.startArchivist(archivist);
      network.members().stream()
          .filter(member -> !member.equals(archivist))
          .forEach(network::start);
      List<String> successor =
          new ArrayList<>(ProposedUpgrade.numbers(REST_MILLIS, VOTING_PERIOD, NOTICE));
      network
          .members()
          .forEach(member -> successor.addAll(List.of("--account", member.address() + "=1000")));
      for (LiveMember member : network.members()) {
        ProposedUpgrade.await(
            "Delta at " + member.name(), () -> member.height(ChainKind.DELTA) > 0);
      }
      ProposedUpgrade upgrade =
          ProposedUpgrade.submit(network, VOTING_PERIOD + NOTICE + MARGIN, successor);
      talk.accept("approving " + upgrade.id() + " at Alpha height " + upgrade.activation());
      network.members().forEach(upgrade::approve);
      UpgradeNetwork approved = new UpgradeNetwork(network, upgrade);
      approved.leaveTheVictimBehind();
      network.stop(List.of(archivist));
      network.start(archivist);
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
    ProposedUpgrade.await(
        "readiness of all",
        () ->
            victim
                .ask("/v1/proposals/" + upgrade.id() + "/tally")
                .filter(tally -> tally.path("committed").size() == VALIDATORS)
                .isPresent());
    long last = upgrade.activation() - BEFORE_ACTIVATION;
    ProposedUpgrade.await("activation", () -> victim.height(ChainKind.ALPHA) >= last);
    network.kill(victim);
    List<LiveMember> peers =
        network.members().stream().filter(member -> !member.equals(victim)).toList();
    for (LiveMember peer : peers) {
      ProposedUpgrade.await("new Alpha at " + peer.name(), () -> runsTheNewAlpha(peer));
    }
    for (int height = 1; height <= ProposedUpgrade.DELTA_GATE; height++) {
      ProposedUpgrade.adn(
          "tx",
          "transfer",
          "--home",
          proposer(network, height).home(),
          "--chain",
          "alpha",
          "--to",
          victim.address(),
          "--amount",
          1,
          "--wait");
    }
    peers.forEach(peer -> ProposedUpgrade.await("upgrade of " + peer.name(), peer::hasUpgraded));
  }

  private boolean runsTheNewAlpha(LiveMember peer) {
    return peer.status()
            .filter(
                status -> status.at("/pair/alpha").asText().equals(upgrade.target().alpha().hex()))
            .isPresent()
        && peer.ask("/network/program/credits.alpha/mapping/account/" + peer.address()).isPresent();
  }

  /** Its turn on the new chains comes after the blocks that an upgrade needs. */
  private LiveMember victim() {
    return proposer(network, ProposedUpgrade.DELTA_GATE + 1);
  }

  private static LiveMember proposer(LiveNetwork network, int height) {
    return network.members().stream()
        .sorted(Comparator.comparing(LiveMember::key))
        .toList()
        .get(height % VALIDATORS);
  }

  /** Prepares the node that goes through the cases with this start. */
  UpgradeTrial trial(UpgradeCase.Start start) throws IOException {
    LiveMember node =
        switch (start) {
          case BEFORE_ACTIVATION -> victim();
          case BEFORE_GENESIS -> newcomer();
          case BEFORE_VOTE, BEFORE_HANDOVER ->
              throw new IllegalArgumentException("not of this network: " + start);
        };
    GenesisPairId last =
        switch (start) {
          case BEFORE_ACTIVATION -> upgrade.target();
          case BEFORE_GENESIS, BEFORE_VOTE, BEFORE_HANDOVER -> network.pair();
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
