package org.alphadelta.node.root;

import static org.alphadelta.node.root.NodeChildren.spawnOnDiskDispatcher;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.chain.pair.ValidatorWiring;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.voting.CertificateAssembler;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.node.voting.Ratifier;
import org.alphadelta.protocol.governance.ScheduledActivation;

/**
 * The actors that decide for the validator.
 *
 * @param upgrade is empty in a build without upgrade code
 */
record ValidatorActors(
    ActorRef<Governor.Command> governor,
    ActorRef<Ratifier.Command> ratifier,
    ActorRef<ChangeVoter.Command> changeVoter,
    ActorRef<CertificateAssembler.Command> assembler,
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
    Map<ChainKind, ActorRef<EvidenceKeeper.Command>> evidence) {

  /** Starts and watches the actors. Those whose replay the chains wait for come first. */
  static ValidatorActors spawn(
      ActorContext<Node.Command> node, NodeSetup setup, ActorRef<GenesisStore.Command> store) {
    NodeEnvironment environment = setup.environment();
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade =
        setup
            .upgrades()
            .behavior(notificationAdapter(node, UpgradeProtocol.Notification.class), environment)
            .map(behavior -> spawnOnDiskDispatcher(node, behavior, "succession"));
    ActorRef<CertificateAssembler.Command> assembler =
        node.spawn(
            CertificateAssembler.create(store, upgrade, environment.keys()),
            "certificate-assembler");
    node.watch(assembler);
    var links =
        new Governor.Links(
            notificationAdapter(node, Governor.Notification.class),
            store,
            upgrade,
            chain -> isJournalOwn(setup, chain));
    return new ValidatorActors(
        spawnOnDiskDispatcher(
            node, Governor.create(environment, setup.journaling(), links), "governor"),
        spawnOnDiskDispatcher(
            node,
            Ratifier.create(
                notificationAdapter(node, Ratifier.Notification.class),
                setup.journaling(),
                assembler),
            "ratifier"),
        spawnOnDiskDispatcher(
            node, ChangeVoter.create(environment, setup.journaling()), "change-voter"),
        assembler,
        upgrade,
        Maps.toMap(List.of(ChainKind.values()), kind -> spawnEvidenceKeeper(node, setup, kind)));
  }

  private static boolean isJournalOwn(NodeSetup setup, Hash chain) {
    return Journaled.findState(setup.journaling().states().all(), NodeHistory.class)
        .flatMap(
            history ->
                setup
                    .environment()
                    .keys()
                    .filter(own -> !history.hasSigningStateOfOther(chain, own)))
        .isPresent();
  }

  private static ActorRef<EvidenceKeeper.Command> spawnEvidenceKeeper(
      ActorContext<Node.Command> node, NodeSetup setup, ChainKind kind) {
    ActorRef<EvidenceKeeper.Command> keeper =
        node.spawn(
            EvidenceKeeper.create(
                kind,
                notificationAdapter(node, EvidenceKeeper.Notification.class),
                setup.environment().verifier(),
                setup.journaling()),
            "evidence-" + kind.label());
    node.watch(keeper);
    return keeper;
  }

  private static <T extends LocalMessage> ActorRef<T> notificationAdapter(
      ActorContext<Node.Command> node, Class<T> type) {
    return node.messageAdapter(type, Node.FromValidator::new);
  }

  /** Returns the actors that a chain pair reports to. */
  ValidatorWiring buildWiring(ActorRef<Peers.Command> peers) {
    return new ValidatorWiring(
        evidence,
        (snapshot, submissions) -> {
          governor.tell(new Governor.Observe(snapshot, submissions));
          ratifier.tell(new Ratifier.Observe(snapshot));
          ScheduledActivation.of(snapshot)
              .ifPresent(height -> peers.tell(new Peers.Schedule(snapshot.pair(), height)));
        },
        upgrade);
  }

  /** Asks the upgrade actor to retry unfinished upgrades. Returns false if there is none. */
  boolean retryUpgrade(Occasion occasion) {
    upgrade.ifPresent(to -> to.tell(new UpgradeProtocol.Retry(occasion)));
    return upgrade.isPresent();
  }
}
