package org.alphadelta.chaos.engine;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.consensus.engine.Effect;
import org.alphadelta.consensus.engine.EngineInput;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.OwnSignatures;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.wire.CompactMessage;
import org.alphadelta.wire.PeerMessage;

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

    home.place();
    load();
    FileSignState signState = home.signState();
    Optional<OwnMessage> lastSigned = signState.load().flatMap(SignRecord::last);
    this.voter =
        node.isMember()
            ? Optional.of(new SimVoter(world, node, this, home.log(), signState))
            : Optional.empty();
    home.stored(head().height());
    world.record(new Event.ChainOpened(node.name(), name, head().height(), lastSigned));
    // After a restart, a proposer does not wait: the others' timers are already running.
    advancedAtMillis = world.time.now() - (head().height() > 0 ? world.emptyBlockMillis(name) : 0);
  }

  /** Replays the stored blocks. */
  private void load() {
    for (StoredBlock stored : home.blocks()) {
      restore(
          new CertifiedBlock(world.cache.block(stored.body()).orElseThrow(), stored.certificate()));
    }
  }

  private void restore(CertifiedBlock block) {
    ledger.restore(block);
    if (head().height() > home.height()) {
      recordStored(block);
    }
  }

  private void recordStored(CertifiedBlock block) {
    home.stored(head().height());
    world.record(new Event.BlockStored(node.name(), name, block));
  }

  /** Begins to take part, once the chain is loaded. */
  void start() {
    voter.ifPresent(
        v -> v.seeOwn(new OwnSignatures(node::holds).newest(ledger.store(), head().height())));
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
  int jitter(String work, int most) {
    return draws.of(work).of(head().height()).below(most);
  }

  /** Returns the time at which a proposer stops waiting for a transaction. */
  long emptyBlockDueMillis() {
    boolean urgent = alpha.isPresent() && head().height() == 0;
    return advancedAtMillis + (urgent ? 0 : world.emptyBlockMillis(name));
  }

  void connected(Links.End end) {
    sync.connected(end);
    voter.ifPresent(v -> v.handle(new EngineInput.MeetPeer(v.identity(end))));
  }

  void disconnected(Links.End end) {
    sync.disconnected(end);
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
      case PeerMessage.ChainStatus status -> sync.claimed(from, status.height());
      case PeerMessage.BlocksRequest request -> sync.serve(from, request);
      case PeerMessage.BlocksResponse response -> sync.answered(from, response);
    }
  }

  void tick() {
    sync.tick();

    voter.ifPresent(SimVoter::judgeWaiting);
  }

  /** Retries the Delta work that was waiting for an Alpha block. */
  private void alphaAdvanced() {
    sync.takeOffered();
    voter.ifPresent(SimVoter::judgeWaiting);
    voter.ifPresent(SimVoter::gather);
    if (head().height() == 0) {
      startHeight();
    }
  }

  /** Stores a block that block sync has delivered. */
  void synced(LedgerStep.Applied step) {
    voter.ifPresent(
        v -> v.seeOwn(new OwnSignatures(node::holds).in(step.batch().last().certificate())));
    store(step);
    voter.ifPresent(v -> v.handle(new EngineInput.HeightSynced(head().height())));
  }

  /** Executes and stores a block that this node's consensus has decided. */
  void decided(Effect.Decided decided) {
    if (decided.height() != head().nextHeight()) {
      return;
    }
    Block block = world.cache.block(decided.body()).orElseThrow();
    switch (ledger.decided(block, decided.certificate())) {
      case LedgerStep.Applied applied -> store(applied);
      case LedgerStep.Waits waits -> sync.keep(new CertifiedBlock(block, decided.certificate()));
      case LedgerStep.Refused refused ->
          throw new SimProcess.Exit(
              "its ledger refuses a decided block: " + refused.rejection().sentence());
      case LedgerStep.Contradicted wrong ->
          throw new SimProcess.Exit("it decided an invalid block: " + wrong.rejection().sentence());
    }
  }

  private void store(LedgerStep.Applied applied) {
    home.append(applied.batch().last());
    ledger.advance(applied);
    advancedAtMillis = world.time.now();
    recordStored(applied.batch().last());

    sync.advanced();
    SimProcess process = node.process();
    // The next height starts only when the block is on disk. Late messages can arrive until then.
    process.later(process.stallMillis() + 1 + jitter("start", MAX_START_MILLIS), this::startHeight);
    if (name.kind() == ChainKind.ALPHA) {
      node.chain(ChainName.DELTA).ifPresent(delta -> process.later(1, delta::alphaAdvanced));
    }
  }

  private void startHeight() {
    if (voter.isPresent() && isGateOpen()) {
      voter
          .get()
          .handle(
              new EngineInput.StartHeight(
                  head().nextHeight(), head().committee(), world.time.now()));
    }
  }

  private boolean isGateOpen() {
    long gate = head().origin().genesis().deltaMinAlphaBlocks();
    return head().height() > 0 || alpha.isEmpty() || alpha.get().head().height() >= gate;
  }
}
