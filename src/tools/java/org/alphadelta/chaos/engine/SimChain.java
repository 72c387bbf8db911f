package org.alphadelta.chaos.engine;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.engine.Effect;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.OwnSignatures;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * One chain in a running simulated node. It loads the chain from disk, stores blocks and starts
 * each height.
 */
final class SimChain {
  private static final int MAX_START_MILLIS = 10;

  private final World world;
  private final SimNode node;
  private final ChainHome home;
  private final ChainName name;
  private final Draws draws;
  private final Optional<SimChain> alpha;
  private final SimLedger ledger;
  private final SimSync sync;
  private final Optional<SimVoter> voter;
  private long advancedAtMillis;

  /** Loads a chain from the node's disk. A Delta needs its Alpha to be open. */
  SimChain(World world, SimNode node, ChainHome home) throws IOException {
    this.world = world;
    this.node = node;
    this.home = home;
    this.name = home.name();
    this.draws = world.draws.of(node.name()).of(name.ordinal());
    this.alpha = node.chain(ChainName.ALPHA);
    this.ledger = new SimLedger(world.genesis.origin(name), alpha.map(a -> a.ledger), world.cache);
    this.sync = new SimSync(world, node, this);

    SignRecord state = home.openSignState();
    replayStoredBlocks();
    this.voter =
        node.isMember()
            ? Optional.of(new SimVoter(world, node, this, home.openConsensusLog(), state))
            : Optional.empty();
    home.recordHeight(head().height());
    world.record(new Event.ChainOpened(node.name(), name, head().height(), state.last()));
    // After a restart, a proposer does not wait: the others' timers are already running.
    advancedAtMillis =
        world.time.now() - (head().height() > 0 ? world.emptyBlockWaitMillis(name) : 0);
  }

  /** Replays the stored blocks. */
  private void replayStoredBlocks() {
    for (StoredBlock stored : home.readBlocks()) {
      replayStoredBlock(
          new CertifiedBlock(
              world.cache.decodeBlock(stored.body()).orElseThrow(), stored.certificate()));
    }
  }

  private void replayStoredBlock(CertifiedBlock block) {
    ledger.replayStoredBlock(block);
    if (head().height() > home.height()) {
      recordStored(block);
    }
  }

  private void recordStored(CertifiedBlock block) {
    home.recordHeight(head().height());
    world.record(new Event.BlockStored(node.name(), name, block));
  }

  /** Begins to take part, once the chain is loaded. */
  void start() {
    voter.ifPresent(
        v ->
            v.passOwnVotesToEngine(
                new OwnSignatures(node::hasKey).readNewest(ledger.store(), head().height())));
    startHeight();
  }

  ChainName name() {
    return name;
  }

  ChainHead head() {
    return ledger.head();
  }

  SimLedger ledger() {
    return ledger;
  }

  Optional<SimVoter> voter() {
    return voter;
  }

  /** Returns the time that some work at the current height takes, from 0 to {@code most - 1}. */
  int jitterMillis(String work, int most) {
    return draws.of(work).of(head().height()).below(most);
  }

  /** Returns the time at which a proposer stops waiting for a transaction. */
  long emptyBlockDueMillis() {
    boolean urgent = alpha.isPresent() && head().height() == 0;
    return advancedAtMillis + (urgent ? 0 : world.emptyBlockWaitMillis(name));
  }

  void onConnected(Links.End end) {
    sync.onConnected(end);
    voter.ifPresent(v -> v.handle(new EngineInput.MeetPeer(v.identity(end))));
  }

  void onDisconnected(Links.End end) {
    sync.onDisconnected(end);
    voter.ifPresent(v -> v.handle(new EngineInput.ForgetPeer(end.peer.name())));
  }

  void receive(Links.End from, PeerMessage.OfChain message) {
    switch (message) {
      case PeerMessage.ConsensusFrame frame -> {
        if (voter.isPresent() && from.peer.isMember()) {
          voter.get().handle(new EngineInput.Receive(voter.get().identity(from), frame.message()));
        }
      }
      case CompactMessage compact -> {} // a simulated node asks for the whole block
      case PeerMessage.MoreRequest request -> {} // and it has no mempool
      case PeerMessage.More more -> {}
      case PeerMessage.ChainStatus status -> sync.onPeerHeight(from, status.height());
      case PeerMessage.BlocksRequest request -> sync.serveBlocks(from, request);
      case PeerMessage.BlocksResponse response -> sync.onBlocksResponse(from, response);
    }
  }

  void tick() {
    sync.tick();
    voter.ifPresent(SimVoter::validatePostponed);
  }

  /** Retries the Delta work that was waiting for an Alpha block. */
  private void onAlphaAdvanced() {
    sync.applyDownloadedBlocks();
    voter.ifPresent(SimVoter::validatePostponed);
    voter.ifPresent(SimVoter::buildBlockIfDue);
    if (head().height() == 0) {
      startHeight();
    }
  }

  /** Stores a block that block sync has delivered. */
  void storeSyncedBlock(LedgerStep.Applied step) {
    voter.ifPresent(
        v ->
            v.passOwnVotesToEngine(
                new OwnSignatures(node::hasKey).findIn(step.batch().last().certificate())));
    storeAndScheduleNextHeight(step);
    voter.ifPresent(v -> v.handle(new EngineInput.HeightSynced(head().height())));
  }

  /** Executes and stores a block that this node's consensus has decided. */
  void onDecided(Effect.Decided decided) {
    if (decided.height() != head().nextHeight()) {
      return;
    }
    Block block = world.cache.decodeBlock(decided.body()).orElseThrow();
    switch (ledger.executeDecided(block, decided.certificate())) {
      case LedgerStep.Applied applied -> storeAndScheduleNextHeight(applied);
      case LedgerStep.Waits waits ->
          sync.holdUntilAnchored(new CertifiedBlock(block, decided.certificate()));
      case LedgerStep.Refused refused ->
          throw new SimProcess.Exit(
              "its ledger refuses a decided block: " + refused.rejection().sentence());
      case LedgerStep.Contradicted wrong ->
          throw new SimProcess.Exit("it decided an invalid block: " + wrong.rejection().sentence());
    }
  }

  private void storeAndScheduleNextHeight(LedgerStep.Applied applied) {
    home.append(applied.batch().last());
    ledger.commit(applied);
    advancedAtMillis = world.time.now();
    recordStored(applied.batch().last());

    sync.onBlockStored();
    SimProcess process = node.process();
    // The next height starts only when the block is on disk. Late messages can arrive until then.
    process.schedule(
        process.remainingStallMillis() + 1 + jitterMillis("start", MAX_START_MILLIS),
        this::startHeight);
    if (name.kind() == ChainKind.ALPHA) {
      node.chain(ChainName.DELTA).ifPresent(delta -> process.schedule(1, delta::onAlphaAdvanced));
    }
  }

  private void startHeight() {
    if (voter.isPresent() && isAlphaHighEnoughToStart()) {
      voter
          .get()
          .handle(
              new EngineInput.StartHeight(
                  head().nextHeight(), head().committee(), world.time.now()));
    }
  }

  private boolean isAlphaHighEnoughToStart() {
    long gate = head().origin().genesis().deltaMinAlphaBlocks();
    return head().height() > 0 || alpha.isEmpty() || alpha.get().head().height() >= gate;
  }
}
