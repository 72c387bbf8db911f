package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.home.JournalRepair;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.ChangeFiles;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;

/**
 * A node that has run every generation under attack, with the first pin file. It builds each
 * upgrade certificate from the attestations that it has collected. Afterwards it is the others'
 * honest peer.
 */
final class Veteran {
  private static final int FORGERIES = 6;

  private final NetworkStory truth;
  private final KeyHolder adversary;
  private final NamedRandom dice;
  private final DurableNode victim;
  private final DurableNode.Settings settings;
  private NodeRun node;

  Veteran(KeyHolder adversary) {
    this.adversary = adversary;
    truth = adversary.truth();
    dice = adversary.dice();
    victim = new DurableNode(truth, dice);
    settings =
        new DurableNode.Settings(
            (dice.chance(60) ? Pin.ofGovernors(truth, 0) : Pin.ofGenesis(truth, 0)).pins(),
            false,
            false,
            Optional.empty());
    victim.importGenesis(truth.get(0).pair());
    truth.get(0).chains().forEach(victim::store);
    node = victim.start(settings, List.of());
    IntStream.rangeClosed(0, truth.lastIndex()).forEach(this::live);
  }

  private void live(int index) {
    PairVersion now = truth.get(index);
    now.chains().forEach(victim::store);
    restart(index, IntStream.rangeClosed(0, index).mapToObj(this::byzantine).toList());
    for (int i = 0; i < FORGERIES; i++) {
      PairVersion forged = adversary.forger(index).forgeUpgrade().get(index);
      link()
          .send(
              new GenesisMessage.Attestations(
                  forged.attestations().stream()
                      .filter(one -> !now.attestations().contains(one))
                      .toList()));
      link()
          .send(
              new GenesisMessage.Certificates(
                  forged.certificate().filter(one -> !truth.contains(one.activation())).stream()
                      .toList()));
    }
    node.runFor(40);
    if (dice.chance(50)) {
      restart(index, List.of());
    }
    link().send(new GenesisMessage.Attestations(now.attestations()));
    now.certificate().ifPresent(real -> certify(now, real.proposal()));
    assertThat(node.asksForPin()).as("a dispute on a node that has run the chains").isFalse();
    now.chains().forEach(this::publish);
  }

  private Remote byzantine(int index) {
    return adversary.peer(
        new Remote.Identity("byzantine " + index, PeerClass.UNTRUSTED, List.of()),
        3,
        () -> adversary.forger(index).forge());
  }

  private void restart(int index, List<Remote> peers) {
    // As on a Yes voter, the fetcher supplies the first genesis, and the upgrades open the others.
    new ChainPointer(victim.disk(), DurableNode.HOME).pointAt(truth.get(0).id());
    node = victim.start(settings, peers);
    IntStream.rangeClosed(1, index).forEach(later -> node.open(truth.get(later).pair(), List.of()));
    node.actors().settle();
  }

  private PeerEnd link() {
    return new PeerEnd(
        node,
        new Remote.Identity("client", PeerClass.UNTRUSTED, List.of()),
        Optional.of(truth.get(0).id()));
  }

  private void certify(PairVersion source, Hash proposal) {
    ChainStore blocks = new ChainStore(source.alpha());
    UpgradeCertificate built =
        UpgradeCertificates.assembleFromChain(
                blocks.head(), blocks, proposal, served(source).attestations())
            .orElseThrow(
                () -> new AssertionError("cannot build the certificate of " + source.id()));
    assertThat(UpgradeCertificates.verify(built, Pins.of(source.pair()), TestChains.VERIFIER))
        .isInstanceOf(UpgradeVerdict.Verified.class);
    node.tell(new GenesisStore.Certified(List.of(built)));
    assertThat(served(source).certificates())
        .map(UpgradeCertificate::activation)
        .contains(built.activation())
        .allMatch(truth::contains);
  }

  /** Returns what the node's API and its certificate builder get. */
  ServedGenesis served(PairVersion generation) {
    TestInbox<Optional<ServedGenesis>> reply = TestInbox.create();
    node.tell(new GenesisStore.Served(generation.id(), reply.getRef()));
    return reply.receiveMessage().orElseThrow();
  }

  private void publish(ChainVersion chain) {
    new ChangeFiles(victim.disk(), DurableNode.HOME)
        .write(chain.id(), chain.changes(), chain.split());
    InheritanceFiles files = new InheritanceFiles(victim.disk(), DurableNode.HOME);
    truth
        .inheritance(chain.id())
        .ifPresent(
            proof -> {
              files.trees().markInherited(proof.root());
              files.trees().write(chain.origin().state().trees().getFirst(), () -> {});
              files.saveProof(chain.id(), proof);
            });
  }

  /** Offers a snapshot of the pair as it is in this version. */
  void offerSnapshot(PairVersion then) {
    SnapshotFiles files = new SnapshotFiles(victim.disk(), DurableNode.HOME);
    files.replaceServed(then.id(), then.snapshot().orElseThrow());
    then.chains()
        .forEach(
            chain -> chain.state().trees().forEach(tree -> files.trees().write(tree, () -> {})));
  }

  /** Answers a peer. Blocks come straight from the truth, and all else from the node's server. */
  List<PeerMessage> answer(PeerMessage message, Optional<GenesisPairId> pair) {
    if (!(message instanceof GenesisMessage.Request)) {
      return new StoryServer(truth).answer(message, pair).stream().toList();
    }
    PeerEnd link = link();
    link.send(message);
    List<PeerMessage> answers =
        link.receive().stream()
            .filter(
                one -> one instanceof GenesisMessage && !(one instanceof GenesisMessage.Request))
            .toList();
    link.close();
    return answers;
  }

  /**
   * Runs the checks of {@code adn start} on a copy of the home, before and after a handover
   * archives it.
   */
  void assertStarts(Path directory, Coverage coverage) {
    if (!victim.disk().list(DurableNode.HOME.rivalCertificates()).isEmpty()) {
      coverage.saw("kept a rival certificate");
    }
    if (!victim.journal().state().doubleAttestations().all().isEmpty()) {
      coverage.saw("journaled a second attestation");
    }
    HomeLayout home = victim.export(directory);
    PairVersion last = truth.get(truth.lastIndex());
    MainnetHandover handover = new MainnetHandover(new FileDisk(), home, TestChains.VERIFIER);
    new JournalRepair(new FileDisk(), home).resetAnchor();
    StartCheck.run(new FileDisk(), home);
    if (last.id().network() == NetworkId.MAINNET) {
      if (last.inherits()) {
        // The copy has no block stores, so it skips the step that takes the accounts from them.
        new GenesisCache(new FileDisk(), home, any -> Optional.empty())
            .write(new CachedGenesis(last.pair(), List.of()));
      }
      handover.verifyAndArchiveOldChains(
          settings.pins(), last.id(), Optional.empty(), Retention.STANDARD, 0);
      StartCheck.run(new FileDisk(), home);
      coverage.saw("handover");
    }
    assertThat(handover.derivePins(settings.pins(), last.id()).governors())
        .isEqualTo(last.pair().committee().keys(Role.GOVERNOR));
  }
}
