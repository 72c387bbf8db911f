package org.alphadelta.node.root;

import akka.actor.typed.javadsl.ActorContext;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.chain.pair.RoutineBlocks;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.voting.CertificateAssembler;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.node.voting.Ratifier;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * Passes news between the {@link ValidatorActors} and the node's chains. It runs inside the root
 * actor.
 */
final class ValidatorRouter {

  private final ActorContext<Node.Command> node;
  private final NodeSetup setup;
  private final NodeChildren children;
  private final StatusBoard board;
  private final ValidatorActors actors;
  private final OpenPairs pairs;
  private final PairLauncher launcher;
  private final DeferredUpgradeCommands deferred = new DeferredUpgradeCommands();

  private final RoutineBlocks routine = new RoutineBlocks();

  /** The head of the current Alpha, if it was a routine block. */
  private Optional<ChangeVoter.Observe> unreported = Optional.empty();

  ValidatorRouter(
      ActorContext<Node.Command> node,
      NodeSetup setup,
      NodeChildren children,
      PairLauncher launcher,
      StatusBoard board) {
    this.node = node;
    this.setup = setup;
    this.children = children;
    this.board = board;
    this.launcher = launcher;
    this.actors = children.validator();
    this.pairs = launcher.pairs();
    onGenesisChanged();
  }

  /** Call this when a genesis, its attestations, the certificates or the keys have changed. */
  void onGenesisChanged() {
    actors.governor().tell(new Governor.Served(board.servedGenesis()));
  }

  void onNotification(LocalMessage notification) {
    switch (notification) {
      case Governor.Recovered recovered ->
          launcher.updateGateAndLaunchIfOpen(StartGate::withGovernorRecovered);
      case Governor.Warnings(List<String> sentences) -> board.setProposalWarnings(sentences);
      case Ratifier.Recovered recovered ->
          launcher.updateGateAndLaunchIfOpen(StartGate::withRatifierRecovered);
      case EvidenceKeeper.Notification kept -> board.onEvidence(kept);
      case UpgradeProtocol.Notification order -> onUpgrade(order);
      case GenesisStore.Stored file -> actors.retryUpgrade(Occasion.PARAMETERS);
      case ChainPair.AlphaLastHeightStored marked ->
          deferred.onLastSignableHeightStored(marked.pair());
      default ->
          throw new IllegalArgumentException("no actor of the validator sends " + notification);
    }
    runDeferredCommands();
  }

  /** Carries out the instructions that need wait no longer. */
  void runDeferredCommands() {
    deferred.drain().forEach(this::onUpgrade);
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
  ValidatorActors sendLatestHeadAndReturnActors() {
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
      case UpgradeProtocol.Recovered(Optional<GenesisPairId> current) ->
          launcher.onUpgradeRecovered(current);
      case UpgradeProtocol.RetireSource(GenesisPairId source, long height) -> {
        actors.assembler().tell(new CertificateAssembler.Left(source));
        pairs.orderLeaveAtActivation(source, height);
        // Otherwise nothing signs there, and an engine would get the mark before any height.
        if (pairs.contains(source)) {
          deferred.markLeaving(source);
        }
      }
      case UpgradeProtocol.StartAlpha(GenesisPair pair, var attestation) -> {
        launcher.startTargetAlpha(pair, attestation.stream().toList());
        // The validator may now follow to a genesis that the node already has.
        onGenesisChanged();
      }
      case UpgradeProtocol.StartDelta(GenesisPairId pair) -> pairs.startDelta(pair);
      case UpgradeProtocol.FetchParameters(Cid cid) ->
          children
              .genesisStore()
              .tell(
                  new GenesisStore.Fetch(
                      cid,
                      node.messageAdapter(GenesisStore.Stored.class, Node.FromValidator::new)));
      case UpgradeProtocol.FindClosing find ->
          launcher.migrators().requestClosingProof(find.target());
      case UpgradeProtocol.Progress progress -> board.onUpgradeProgress(progress);
      case UpgradeProtocol.Foreseen foreseen -> board.setUpgradeObstacles(foreseen);
      case UpgradeProtocol.NoUpgrade none -> board.clearUpgrades();
      case UpgradeProtocol.HandOver over ->
          MainnetHandoverExit.schedule(node, setup, over.proposal());
    }
  }
}
