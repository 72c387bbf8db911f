package org.alphadelta.actor.governance;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.chain.ChainPair;
import org.alphadelta.actor.genesis.GenesisStore;
import org.alphadelta.actor.genesis.ServedGenesis;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;

/**
 * Assembles the certificate of an approved upgrade: attestations from the genesis store, votes and
 * block H from the chain. Repeats until the genesis store has a valid one, because attestations may
 * still arrive; now and then it has the members asked for theirs, because a node that began with a
 * snapshot may lack blocks with votes. Then tells the upgrade to act if the certificate has this
 * validator's Yes, with every approval that comes until the upgrade has left the source.
 */
public final class CertificateAssembler
    extends AbstractOnMessageBehavior<CertificateAssembler.Command> {

  public sealed interface Command permits Opened, Left, Ratifier.Approved, Private {}

  /** The chains of this pair are open on this machine. */
  public record Opened(GenesisPairId pair, ActorRef<ChainPair.Command> chains) implements Command {}

  /** The upgrade has taken up an approval: this validator leaves the source. */
  public record Left(GenesisPairId source) implements Command {}

  /** Messages to itself. */
  sealed interface Private extends Command {}

  private record Held(List<UpgradeCertificate> certificates) implements Private {}

  private record AttestationsAre(Hash proposal, List<SignedAttestation> attestations)
      implements Private {}

  private record CertificateIs(Optional<UpgradeCertificate> certificate) implements Private {}

  private record Again(Hash proposal) implements Private {}

  /** An upgrade adds a pair, and each pair approves one upgrade at most. */
  private static final int MAX_PAIRS = 16;

  private static final Duration AGAIN = Duration.ofMillis(500);

  /** After so many attempts without a valid certificate the members are asked for theirs. */
  static final int ATTEMPTS = 20;

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final ActorRef<GenesisStore.Command> genesisStore;
  private final Optional<ActorRef<UpgradeProtocol.Command>> upgrade;
  private final Optional<PublicKey> self;
  private final TimerScheduler<Command> timers;
  private final BoundedMap<GenesisPairId, ActorRef<ChainPair.Command>> pairs =
      new BoundedMap<>(MAX_PAIRS);

  /** Approved proposals without a certificate, and the pair that approved each. */
  private final BoundedMap<Hash, GenesisPairId> assembling = new BoundedMap<>(MAX_PAIRS);

  private ApprovedUpgrades approvals = ApprovedUpgrades.NONE;
  private int attempts;

  /** {@code self}: this validator; {@code upgrade}: empty in a build without that code. */
  public static Behavior<Command> create(
      ActorRef<GenesisStore.Command> genesisStore,
      Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
      Optional<PublicKey> self) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new CertificateAssembler(context, timers, genesisStore, upgrade, self)));
  }

  private CertificateAssembler(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ActorRef<GenesisStore.Command> genesisStore,
      Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
      Optional<PublicKey> self) {
    super(context);
    this.genesisStore = genesisStore;
    this.upgrade = upgrade;
    this.self = self;
    this.timers = timers;
    genesisStore.tell(
        new GenesisStore.FollowCertificates(
            context.messageAdapter(
                GenesisStore.CertificatesHeld.class, held -> new Held(held.certificates()))));
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Opened opened -> pairs.put(opened.pair(), opened.chains());
      case Left left -> approvals = approvals.leave(left.source());
      case Ratifier.Approved approved -> approved(approved.pair(), approved.decision().proposal());
      case Held held -> {
        approvals = approvals.hold(held.certificates());
        activate();
      }
      case Again again -> {
        attempts++;
        if (attempts % ATTEMPTS == 0) {
          assembling
              .get(again.proposal())
              .ifPresent(source -> genesisStore.tell(new GenesisStore.FindSuccessor(source)));
        }
        askAttestations(again.proposal());
      }
      case AttestationsAre are -> askCertificate(are);
      case CertificateIs is ->
          is.certificate()
              .ifPresent(c -> genesisStore.tell(new GenesisStore.Certified(List.of(c))));
    }
    return this;
  }

  /** Comes again with every block, so that a pair that is not open yet is no loss. */
  private void approved(GenesisPairId source, Hash proposal) {
    approvals = approvals.approve(proposal);
    if (approvals.isProven(proposal)) {
      activate();
    } else if (pairs.get(source).isPresent() && assembling.get(proposal).isEmpty()) {
      assembling.put(proposal, source);
      askAttestations(proposal);
    }
  }

  private void activate() {
    for (UpgradeCertificate proven : approvals.proven()) {
      assembling.remove(proven.proposal());
      timers.cancel(proven.proposal());
    }
    for (UpgradeCertificate certificate : approvals.due(self)) {
      GenesisPairId source = UpgradeCertificates.source(certificate);
      upgrade.ifPresent(to -> to.tell(new UpgradeProtocol.Activate(source, certificate)));
    }
  }

  private void askAttestations(Hash proposal) {
    Optional<GenesisPairId> source = assembling.get(proposal);
    if (source.isEmpty()) {
      return;
    }
    timers.startSingleTimer(proposal, new Again(proposal), AGAIN);
    getContext()
        .pipeToSelf(
            AskPattern.<GenesisStore.Command, Optional<ServedGenesis>>ask(
                genesisStore,
                to -> new GenesisStore.Served(source.get(), to),
                PATIENCE,
                getContext().getSystem().scheduler()),
            (served, late) -> answer(proposal, served == null ? Optional.empty() : served));
  }

  /** The store announces a certificate once, so each of its answers is searched for it too. */
  private static Private answer(Hash proposal, Optional<ServedGenesis> served) {
    List<UpgradeCertificate> held = served.map(ServedGenesis::certificates).orElse(List.of());
    return held.stream().anyMatch(certificate -> certificate.proposal().equals(proposal))
        ? new Held(held)
        : new AttestationsAre(proposal, served.map(ServedGenesis::attestations).orElse(List.of()));
  }

  private void askCertificate(AttestationsAre are) {
    Optional<ActorRef<ChainPair.Command>> chains =
        assembling.get(are.proposal()).flatMap(pairs::get);
    if (chains.isEmpty()) {
      return; // it is there by now
    }
    getContext()
        .pipeToSelf(
            AskPattern.<ChainPair.Command, Optional<UpgradeCertificate>>ask(
                chains.get(),
                to -> new ChainPair.Certify(are.proposal(), are.attestations(), to),
                PATIENCE,
                getContext().getSystem().scheduler()),
            (certificate, late) ->
                new CertificateIs(certificate == null ? Optional.empty() : certificate));
  }
}
