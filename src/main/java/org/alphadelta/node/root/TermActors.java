package org.alphadelta.node.root;

import static org.alphadelta.node.root.NodeChildren.spawnOnDiskDispatcher;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.chain.pair.TermWiring;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.voting.CertificateAssembler;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.node.voting.Ratifier;
import org.alphadelta.protocol.governance.ScheduledActivation;

/**
 * The actors that decide for the validator during one {@link Term}.
 *
 * @param journal is present only for a cluster's holder, like {@code genesis} and {@code audit}
 * @param upgrade is empty in a build without upgrade code
 */
record TermActors(
    ActorRef<Governor.Command> governor,
    ActorRef<Ratifier.Command> ratifier,
    ActorRef<ChangeVoter.Command> changeVoter,
    ActorRef<CertificateAssembler.Command> assembler,
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
    Map<ChainKind, ActorRef<EvidenceKeeper.Command>> evidence,
    Optional<ActorRef<NodeJournal.Command>> journal,
    Optional<ActorRef<AuditWriter.Command>> audit) {

  /** Starts and watches the actors. Those whose replay the chains wait for come first. */
  static TermActors spawn(
      ActorContext<Node.Command> node,
      NodeSetup setup,
      Term term,
      ActorRef<GenesisStore.Command> store) {
    NodeEnvironment environment = term.environment();
    Optional<ActorRef<UpgradeProtocol.Command>> upgrade =
        term.upgrades()
            .behavior(notificationAdapter(node, UpgradeProtocol.Notification.class), environment)
            .map(behavior -> spawnOnDiskDispatcher(node, behavior, "succession"));
    ActorRef<CertificateAssembler.Command> assembler =
        node.spawn(
            CertificateAssembler.create(store, upgrade, term.keys()), "certificate-assembler");
    node.watch(assembler);
    var links =
        new Governor.Links(
            notificationAdapter(node, Governor.Notification.class),
            store,
            upgrade,
            setup.environment().keys(),
            chain -> isJournalOwn(setup, term, chain));
    return new TermActors(
        spawnOnDiskDispatcher(
            node, Governor.create(environment, term.journaling(), links), "governor"),
        spawnOnDiskDispatcher(
            node,
            Ratifier.create(
                notificationAdapter(node, Ratifier.Notification.class),
                term.journaling(),
                assembler),
            "ratifier"),
        spawnOnDiskDispatcher(
            node, ChangeVoter.create(environment, term.journaling()), "change-voter"),
        assembler,
        upgrade,
        Maps.toMap(List.of(ChainKind.values()), kind -> spawnEvidenceKeeper(node, term, kind)),
        term.tenure()
            .map(
                held ->
                    spawnOnDiskDispatcher(node, NodeJournal.create(setup, term), "holder-journal")),
        term.tenure().map(held -> NodeChildren.spawnAudit(node, term, "holder-audit")));
  }

  private static boolean isJournalOwn(NodeSetup setup, Term term, Hash chain) {
    return Journaled.findState(term.journaling().states().all(), NodeHistory.class)
        .flatMap(
            history ->
                setup
                    .environment()
                    .keys()
                    .filter(own -> !history.hasSigningStateOfOther(chain, own)))
        .isPresent();
  }

  private static ActorRef<EvidenceKeeper.Command> spawnEvidenceKeeper(
      ActorContext<Node.Command> node, Term term, ChainKind kind) {
    ActorRef<EvidenceKeeper.Command> keeper =
        node.spawn(
            EvidenceKeeper.create(
                kind,
                notificationAdapter(node, EvidenceKeeper.Notification.class),
                term.environment().verifier(),
                term.journaling()),
            "evidence-" + kind.label());
    node.watch(keeper);
    return keeper;
  }

  private static <T extends LocalMessage> ActorRef<T> notificationAdapter(
      ActorContext<Node.Command> node, Class<T> type) {
    return node.messageAdapter(type, Node.FromTerm::new);
  }

  List<ActorRef<?>> all() {
    return Streams.<ActorRef<?>>concat(
            Stream.of(governor, ratifier, changeVoter, assembler),
            upgrade.stream(),
            evidence.values().stream(),
            journal.stream(),
            audit.stream())
        .toList();
  }

  /** Returns the actors that a chain pair reports to. */
  TermWiring buildTermWiring(ActorRef<Peers.Command> peers) {
    return new TermWiring(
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
  boolean retryUpgrade(UpgradeProtocol.Occasion occasion) {
    upgrade.ifPresent(to -> to.tell(new UpgradeProtocol.Retry(occasion)));
    return upgrade.isPresent();
  }
}
