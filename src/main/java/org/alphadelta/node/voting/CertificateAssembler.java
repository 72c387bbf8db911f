package org.alphadelta.node.voting;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;

/**
 * Assembles the certificate that proves an approved upgrade. The certificate is built from the
 * genesis attestations, the votes and the block at the activation height.
 *
 * <p>The actor retries until the genesis store holds a valid certificate, because attestations may
 * still be arriving. From time to time it also asks other validators for their certificate, because
 * a node that started from a snapshot may lack the blocks with the votes.
 *
 * <p>If the certificate contains this validator's Yes vote, the actor sends {@code Activate} to the
 * upgrade actor until the validator has left the old chains. Without a Yes, it does so only for
 * {@link Follow}.
 */
public final class CertificateAssembler
    extends AbstractOnMessageBehavior<CertificateAssembler.Command> {

  public sealed interface Command
      permits Opened, Reached, Left, Follow, Ratifier.Approved, Private {}

  /** The node has opened this chain pair, so its blocks can be read. */
  public record Opened(GenesisPairId pair, ActorRef<ChainPair.Command> chains) implements Command {}

  /** The height of an open Alpha chain. Sent after each block with news, and once a second. */
  public record Reached(GenesisPairId pair, long height) implements Command {}

  /**
   * This validator has begun to carry out an approved upgrade, and is leaving the chain pair {@code
   * source}.
   */
  public record Left(GenesisPairId source) implements Command {}

  /**
   * The operator has chosen to follow the upgrade of a certificate, which need not be verified. The
   * choice is accepted once the genesis store trusts that upgrade. The operator's command repeats
   * it until the upgrade actor has journaled it.
   */
  public record Follow(
      UpgradeCertificate certificate, RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements Command {}

  /** Messages that the actor sends to itself. */
  sealed interface Private extends Command {}

  private record Held(List<UpgradeCertificate> certificates) implements Private {}

  private record AttestationsAre(Hash proposal, List<SignedAttestation> attestations)
      implements Private {}

  private record CertificateIs(Optional<UpgradeCertificate> certificate) implements Private {}

  private record Again(Hash proposal) implements Private {}

  /**
   * The maximum number of chain pairs that are tracked. Each upgrade adds one pair, and each pair
   * approves at most one upgrade.
   */
  private static final int MAX_PAIRS = 16;

  private static final Duration AGAIN = Duration.ofMillis(500);

  /**
   * Other validators are asked for their upgrade certificate each time this node has failed this
   * many times to assemble its own.
   */
  static final int ATTEMPTS = 20;

  /** A chain is stuck once its height has been reported this many more times. */
  static final int STUCK_REPORTS = 10;

  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

  private final ActorRef<GenesisStore.Command> genesisStore;
  private final Optional<ActorRef<UpgradeProtocol.Command>> upgrade;
  private final Optional<ValidatorKeys> keys;
  private final TimerScheduler<Command> timers;
  private final BoundedMap<GenesisPairId, ActorRef<ChainPair.Command>> pairs =
      new BoundedMap<>(MAX_PAIRS);

  /**
   * The approved proposals that still lack a certificate, with the chain pair that approved each.
   */
  private final BoundedMap<Hash, GenesisPairId> assembling = new BoundedMap<>(MAX_PAIRS);

  private ApprovedUpgrades approvals = ApprovedUpgrades.NONE;
  private int attempts;
  private Optional<Reached> lastReached = Optional.empty();
  private int sameReports;

  /**
   * Creates the actor.
   *
   * @param upgrade the upgrade actor; empty in a build without upgrade code
   * @param keys this validator's keys; empty on an observer
   */
  public static Behavior<Command> create(
      ActorRef<GenesisStore.Command> genesisStore,
      Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
      Optional<ValidatorKeys> keys) {
    return WithTimers.setup(
        (context, timers) ->
            new CertificateAssembler(context, timers, genesisStore, upgrade, keys));
  }

  private CertificateAssembler(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ActorRef<GenesisStore.Command> genesisStore,
      Optional<ActorRef<UpgradeProtocol.Command>> upgrade,
      Optional<ValidatorKeys> keys) {
    super(context);
    this.genesisStore = genesisStore;
    this.upgrade = upgrade;
    this.keys = keys;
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
      case Reached reached -> activateUpgradeIfAlphaStalled(reached);
      case Left left -> approvals = approvals.withSourceLeft(left.source());
      case Follow late when late.deadline().hasPassed() ->
          late.replyTo().tell(CommandResult.TOO_LATE);
      case Follow follow -> follow.replyTo().tell(followUpgrade(follow.certificate()));
      case Ratifier.Approved approved ->
          onProposalApproved(approved.pair(), approved.decision().proposal());
      case Held held -> {
        approvals = approvals.withCertificates(held.certificates());
        activateDueUpgrades();
      }
      case Again again -> {
        attempts++;
        if (attempts % ATTEMPTS == 0) {
          assembling
              .get(again.proposal())
              .ifPresent(source -> genesisStore.tell(new GenesisStore.FindSuccessor(source)));
        }
        requestAttestations(again.proposal());
      }
      case AttestationsAre are -> askChainToAssembleCertificate(are);
      case CertificateIs is ->
          is.certificate()
              .ifPresent(c -> genesisStore.tell(new GenesisStore.Certified(List.of(c))));
    }
    return this;
  }

  /**
   * Starts assembling the upgrade certificate of an approved proposal. Does nothing yet if the node
   * has not opened the chain pair {@code source}. That is safe, because {@link Ratifier} repeats
   * the approval after every block.
   */
  private void onProposalApproved(GenesisPairId source, Hash proposal) {
    approvals = approvals.withApproved(proposal);
    if (approvals.hasCertificateFor(proposal)) {
      activateDueUpgrades();
    } else if (pairs.get(source).isPresent() && assembling.get(proposal).isEmpty()) {
      assembling.put(proposal, source);
      requestAttestations(proposal);
    }
  }

  /**
   * Acts on a certificate alone if the source Alpha is stuck before the activation height, because
   * all peers may have pruned the missing blocks. That needs new chains that inherit their
   * accounts, whose proof later shows that the source Delta no longer needs this validator.
   */
  private void activateUpgradeIfAlphaStalled(Reached now) {
    approvals
        .findInheritingUpgradeAbove(now.pair(), now.height())
        .ifPresent(
            certificate -> {
              sameReports = lastReached.equals(Optional.of(now)) ? sameReports + 1 : 0;
              lastReached = Optional.of(now);
              if (sameReports >= STUCK_REPORTS) {
                approvals = approvals.withApproved(certificate.proposal());
                activateDueUpgrades();
              }
            });
  }

  /** Only the store knows whether this node's own history or its pin file rules an upgrade out. */
  private CommandResult followUpgrade(UpgradeCertificate offered) {
    Optional<UpgradeCertificate> trusted = approvals.findByActivationBlock(offered.activation());
    if (trusted.isEmpty()) {
      genesisStore.tell(new GenesisStore.Certified(List.of(offered)));
      return CommandResult.notReady(
          "The node has not accepted the upgrade certificate. If this lasts, its log says why.");
    }
    GenesisPairId source = UpgradeCertificates.source(trusted.get());
    upgrade.ifPresent(to -> to.tell(new UpgradeProtocol.Activate(source, trusted.get(), true)));
    return new CommandResult.Accepted(trusted.get().proposal());
  }

  private void activateDueUpgrades() {
    for (UpgradeCertificate proven : approvals.approvedCertificates()) {
      assembling.remove(proven.proposal());
      timers.cancel(proven.proposal());
    }
    for (UpgradeCertificate certificate :
        approvals.certificatesToActivate(key -> keys.filter(own -> own.holds(key)).isPresent())) {
      GenesisPairId source = UpgradeCertificates.source(certificate);
      upgrade.ifPresent(to -> to.tell(new UpgradeProtocol.Activate(source, certificate)));
    }
  }

  private void requestAttestations(Hash proposal) {
    Optional<GenesisPairId> source = assembling.get(proposal);
    if (source.isEmpty()) {
      return;
    }
    timers.startSingleTimer(proposal, new Again(proposal), AGAIN);
    getContext()
        .pipeToSelf(
            Replies.<GenesisStore.Command, Optional<ServedGenesis>>ask(
                genesisStore,
                to -> new GenesisStore.Served(source.get(), to),
                ASK_TIMEOUT,
                getContext().getSystem().scheduler()),
            (served, late) ->
                toCertificatesOrAttestationsMessage(
                    proposal, served == null ? Optional.empty() : served));
  }

  /**
   * Converts the genesis store's reply into a message for this actor. If the reply already contains
   * the proposal's upgrade certificate, the message carries the stored certificates. Otherwise it
   * carries the genesis attestations, which are needed to assemble the certificate.
   */
  private static Private toCertificatesOrAttestationsMessage(
      Hash proposal, Optional<ServedGenesis> served) {
    List<UpgradeCertificate> held = served.map(ServedGenesis::certificates).orElse(List.of());
    return held.stream().anyMatch(certificate -> certificate.proposal().equals(proposal))
        ? new Held(held)
        : new AttestationsAre(proposal, served.map(ServedGenesis::attestations).orElse(List.of()));
  }

  private void askChainToAssembleCertificate(AttestationsAre are) {
    Optional<ActorRef<ChainPair.Command>> chains =
        assembling.get(are.proposal()).flatMap(pairs::get);
    if (chains.isEmpty()) {
      return; // the certificate has arrived in the meantime
    }
    getContext()
        .pipeToSelf(
            Replies.<ChainPair.Command, Optional<UpgradeCertificate>>ask(
                chains.get(),
                to -> new ChainPair.Certify(are.proposal(), are.attestations(), to),
                ASK_TIMEOUT,
                getContext().getSystem().scheduler()),
            (certificate, late) ->
                new CertificateIs(certificate == null ? Optional.empty() : certificate));
  }
}
