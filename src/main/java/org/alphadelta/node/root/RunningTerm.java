package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.chain.pair.RoutineBlocks;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.voting.CertificateAssembler;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.node.voting.Ratifier;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * Connects a term's actors with the node's chains. This class runs inside the root actor.
 *
 * <p>Being open gives a chain no right to sign. A machine may be ahead of its validator, for
 * example after a restore of the database. A holder's term is therefore attached only to the pairs
 * that its own journal has reached, and to an upgrade's Delta only after that step.
 */
final class RunningTerm {
  /** The parts of the node that outlive its terms. */
  record Machine(
      ActorContext<Node.Command> node,
      NodeSetup setup,
      NodeChildren children,
      OpenPairs pairs,
      PairLauncher launcher,
      StatusBoard board) {}

  private final Machine machine;
  private final Term term;
  private final TermActors actors;
  private final OpenPairs pairs;
  private final PairLauncher launcher;
  private final DeferredUpgradeCommands deferred = new DeferredUpgradeCommands();

  /** Says for each attached pair whether that includes its Delta. */
  private final Map<GenesisPairId, Boolean> attached = new HashMap<>();

  /** The newest pair that the journal has reached on each chain. */
  private final Map<ChainKind, GenesisPairId> reached = new EnumMap<>(ChainKind.class);

  private final RoutineBlocks routine = new RoutineBlocks();

  /** The head of the current Alpha, if it was a routine block. */
  private Optional<ChangeVoter.Observe> unreported = Optional.empty();

  RunningTerm(Machine machine, Term term) {
    this.machine = machine;
    this.term = term;
    this.pairs = machine.pairs();
    this.launcher = machine.launcher();
    this.actors =
        TermActors.spawn(machine.node(), machine.setup(), term, machine.children().genesisStore());
    launcher.updateGateAndLaunchIfOpen(gate -> gate.forNewTerm(actors.upgrade().isPresent()));
    onGenesisChanged();
  }

  Term term() {
    return term;
  }

  TermActors actors() {
    return actors;
  }

  /** Call this when a genesis, its attestations, the certificates or the keys have changed. */
  void onGenesisChanged() {
    actors.governor().tell(new Governor.Served(machine.board().servedGenesis()));
  }

  void onNotification(LocalMessage notification) {
    switch (notification) {
      case Governor.Recovered recovered ->
          launcher.updateGateAndLaunchIfOpen(StartGate::withGovernorRecovered);
      case Governor.Warnings(List<String> sentences) ->
          machine.board().setProposalWarnings(sentences);
      case Ratifier.Recovered recovered ->
          launcher.updateGateAndLaunchIfOpen(StartGate::withRatifierRecovered);
      case EvidenceKeeper.Notification kept -> machine.board().onEvidence(kept);
      case UpgradeProtocol.Notification order -> onUpgrade(order);
      case GenesisStore.Stored file -> actors.retryUpgrade(UpgradeProtocol.Occasion.PARAMETERS);
      case ChainPair.AlphaLastHeightStored marked ->
          deferred.onLastSignableHeightStored(marked.pair());
      default -> throw new IllegalArgumentException("no term handles " + notification);
    }
    runDeferredCommandsAndAttachPairs();
  }

  /** Carries out the instructions that need wait no longer, and attaches the pairs that are due. */
  void runDeferredCommandsAndAttachPairs() {
    deferred.drain().forEach(this::onUpgrade);
    if (launcher.gate().isOpen()) {
      pairs.forEach(this::attachPairIfAllowed);
    }
  }

  private void attachPairIfAllowed(GenesisPairId id, ActorRef<ChainPair.Command> pair) {
    boolean withDelta = mayRun(ChainKind.DELTA, id);
    if (Objects.equals(attached.get(id), withDelta)
        || !mayRun(ChainKind.ALPHA, id)
        || isSkippedByValidator(id)) {
      return;
    }
    attached.put(id, withDelta);
    if (withDelta && term.tenure().isPresent()) {
      pairs.startDelta(id); // as a standby, this machine may have missed that step
    }
    actors.assembler().tell(new CertificateAssembler.Opened(id, pair));
    pairs.inheritances(id).forEach(event -> journalInheritance(id, event));
    pair.tell(
        new ChainPair.Attach(term, actors.buildTermWiring(machine.children().peers()), withDelta));
  }

  private boolean mayRun(ChainKind kind, GenesisPairId id) {
    return term.tenure().isEmpty()
        || id.equals(reached.get(kind))
        || reached.values().stream().anyMatch(last -> last.isLaterThan(id));
  }

  /** Returns whether this machine has an earlier pair that its validator has skipped. */
  private boolean isSkippedByValidator(GenesisPairId id) {
    return term.tenure().isPresent()
        && !id.equals(reached.get(ChainKind.ALPHA))
        && !hasSignStates(id);
  }

  private boolean hasSignStates(GenesisPairId id) {
    NodeEnvironment own = term.environment();
    return new SigningOrigin(own.disk(), own.home(), term.keys().orElseThrow().identity())
        .hasStates(id);
  }

  private void recordPairReachedByJournal(ChainKind kind, GenesisPairId pair) {
    reached.merge(kind, pair, BinaryOperator.maxBy(GenesisPairId.BY_SUCCESSION));
  }

  /** Repeats in the validator's journal what the machine has recorded in its own. */
  void journalInheritance(GenesisPairId id, NodeEvent.AccountsInherited event) {
    if (attached.containsKey(id) && mayRun(event.kind(), id)) {
      actors
          .journal()
          .ifPresent(
              to ->
                  to.tell(
                      new NodeJournal.Inherited(event, machine.node().getSystem().ignoreRef())));
    }
  }

  void onChainAdvanced(ChainPair.Advanced chain, boolean isCurrent) {
    var observed =
        new ChangeVoter.Observe(
            chain.pair().alpha(),
            chain.view().head(),
            chain.freshness().isBehind(chain.clockAheadMillis()),
            pairs.findActor(chain.pair()).filter(pair -> isCurrent));
    boolean isRoutine = routine.recordAndCheckRoutine(observed.head());
    if (isCurrent && chain.kind() == ChainKind.ALPHA) {
      unreported = isRoutine ? Optional.of(observed) : Optional.empty();
    }
    if (isRoutine) {
      return;
    }
    if (chain.kind() == ChainKind.ALPHA) {
      actors
          .assembler()
          .tell(new CertificateAssembler.Reached(chain.pair(), chain.view().height()));
    }
    actors.changeVoter().tell(observed);
  }

  /** Returns the actors for an operator's request, which they must judge at the newest height. */
  TermActors sendLatestHeadAndReturnActors() {
    unreported.ifPresent(actors.changeVoter()::tell);
    unreported = Optional.empty();
    return actors;
  }

  private void onUpgrade(UpgradeProtocol.Notification notification) {
    if (deferred.mustDefer(notification, pairs.current().isPresent())) {
      deferred.defer(notification);
      return;
    }
    switch (notification) {
      case UpgradeProtocol.Recovered(Optional<GenesisPairId> current) -> {
        current.ifPresent(pair -> recordPairReachedByJournal(ChainKind.ALPHA, pair));
        launcher.onUpgradeRecovered(current);
      }
      case UpgradeProtocol.RetireSource(GenesisPairId source, long height) -> {
        actors.assembler().tell(new CertificateAssembler.Left(source));
        pairs.orderLeaveAtActivation(source, height);
        // Otherwise nothing signs there, and an engine would get the mark before any height.
        if (attached.containsKey(source)) {
          deferred.markLeaving(source);
        }
      }
      case UpgradeProtocol.StartAlpha(GenesisPair pair, var attestation) -> {
        recordPairReachedByJournal(ChainKind.ALPHA, pair.id());
        launcher.startTargetAlpha(pair, attestation.stream().toList());
        // The validator may now follow to a genesis that the machine already has.
        onGenesisChanged();
      }
      case UpgradeProtocol.StartDelta(GenesisPairId pair) -> {
        recordPairReachedByJournal(ChainKind.DELTA, pair);
        pairs.startDelta(pair);
      }
      case UpgradeProtocol.FetchParameters(Cid cid) ->
          machine
              .children()
              .genesisStore()
              .tell(
                  new GenesisStore.Fetch(
                      cid,
                      machine
                          .node()
                          .messageAdapter(GenesisStore.Stored.class, Node.FromTerm::new)));
      case UpgradeProtocol.FindClosing find ->
          launcher.migrators().requestClosingProof(find.target());
      case UpgradeProtocol.Progress progress -> machine.board().onUpgradeProgress(progress);
      case UpgradeProtocol.Foreseen foreseen -> machine.board().setUpgradeObstacles(foreseen);
      case UpgradeProtocol.NoUpgrade none -> machine.board().clearUpgrades();
      case UpgradeProtocol.HandOver over ->
          MainnetHandoverExit.schedule(
              machine.node(), machine.setup(), machine.children().peers(), over.proposal());
    }
  }
}
