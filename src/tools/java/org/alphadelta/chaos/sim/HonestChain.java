package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.alphadelta.consensus.engine.Effect;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineInput;
import org.alphadelta.consensus.engine.PeerIdentity;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.PublicKey;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.OwnSignatures;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;

/**
 * The part of a simulated honest node that runs one chain. It loads the chain from disk, stores
 * blocks and starts each height. It stops signing when an upgrade removes the validator from the
 * committee. {@link HonestNode} handles crashes.
 */
final class HonestChain implements SimPeer, HonestSync.Process {
  private final SimWorld world;
  private final HonestNode node;
  private final int index;
  private final OldChainHome home;
  private final Optional<HonestChain> alpha;
  private final Predicate<HonestNode> due;
  private final OwnSignatures own;
  private Optional<HonestVoter> voter = Optional.empty();
  private Optional<HonestVoter> ended = Optional.empty();
  private HonestSync sync;
  private boolean left;
  private boolean mayLackBlocks;

  HonestChain(
      SimWorld world,
      HonestNode node,
      OldChainHome home,
      Optional<HonestChain> alpha,
      Predicate<HonestNode> due) {
    this.world = world;
    this.node = node;
    this.index = node.index();
    this.home = home;
    this.alpha = alpha;
    this.due = due;
    this.own = new OwnSignatures(Optional.of(world.key(index)));
    this.sync = fresh();
  }

  private HonestSync fresh() {
    return new HonestSync(world, index, alpha.map(a -> a::ledger), this);
  }

  SimWorld world() {
    return world;
  }

  private OldSimLedger ledger() {
    return sync.ledger();
  }

  ChainHead head() {
    return sync.head();
  }

  long height() {
    return head().height();
  }

  /**
   * Returns the node's round at this height, or -1 if it is at another height. For a crashed node,
   * returns the round it last reached.
   */
  int round(long height) {
    return voter.or(() -> ended).map(v -> v.round(height)).orElse(-1);
  }

  /** Returns the tracker that finds this validator's own signatures in commit certificates. */
  OwnSignatures own() {
    return own;
  }

  /**
   * Returns whether this node has stored all the blocks of this chain that the simulation waits
   * for.
   */
  boolean done() {
    return sync.done();
  }

  boolean due() {
    return due.test(node);
  }

  /**
   * Returns whether the validator has left this chain through an upgrade. It has then recorded on
   * disk that it must never sign on the chain again.
   */
  boolean left() {
    return left;
  }

  /**
   * Returns the last height at which the validator may sign on this chain, as recorded on its disk.
   * Returns empty unless the validator has left the chain through an upgrade.
   */
  Optional<Long> mark() {
    try {
      return home.signState().load().flatMap(SignRecord::lastHeight);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  boolean isAnchoredTo(HonestChain other) {
    return alpha.filter(a -> a == other).isPresent();
  }

  @Override
  public boolean runs() {
    return voter.isPresent();
  }

  @Override
  public Optional<Engine.View> view() {
    return voter.flatMap(HonestVoter::view);
  }

  void boot() throws IOException {
    home.place();
    List<StoredBlock> blocks = caughtUp(home.blocks());
    sync = fresh();
    sync.restore(blocks);
    FileSignState signState = home.signState();
    Optional<SignRecord> record = signState.load();
    FileConsensusLog log = home.log();
    world.observer.onRecovered(index, blocks, record.flatMap(SignRecord::last));
    Engine engine =
        world.engines.create(
            world.config(index),
            new Engine.Storage(log, signState),
            world.cache,
            world.cache::names,
            Optional.of(world.signer(index)));
    HonestVoter starting = new HonestVoter(node, this, sync, engine);
    voter = Optional.of(starting);
    world.note(index, () -> "starts with " + blocks.size() + " blocks on its disk");
    world.link(index);
    ledger()
        .store()
        .block(own.newest(ledger().store(), height()))
        .ifPresent(b -> starting.seeOwn(b.certificate()));
    startNextHeight();
  }

  /**
   * Brings the stored blocks up to date when a machine takes over signing for a clustered
   * validator. The missing blocks come from the database that the validator's machines share.
   */
  private List<StoredBlock> caughtUp(List<StoredBlock> blocks) {
    while (true) {
      Optional<StoredBlock> next =
          home.shared()
              .block(world.chain, blocks.size() + 1L)
              .filter(block -> isAnchored(block, HonestChain::height))
              .map(StoredBlock::of);
      if (next.isEmpty()) {
        break;
      }
      home.append(next.get());
      blocks.add(next.get());
    }
    if (mayLackBlocks && blocks.size() < world.observer.height(index)) {
      world.observer.onRestored(index, blocks.size());
    }
    return blocks;
  }

  /**
   * Returns whether the Alpha block that a Delta block refers to is already stored. Always true if
   * {@code block} is an Alpha block.
   *
   * @param height returns the height up to which a chain is stored
   */
  boolean isAnchored(CertifiedBlock block, ToLongFunction<HonestChain> height) {
    return alpha.isEmpty()
        || block.block().header().anchor().orElseThrow().height()
            <= height.applyAsLong(alpha.get());
  }

  /**
   * Records that the database of this clustered validator was rolled back. The next machine that
   * takes over signing may then lack blocks, and the simulation must not report that as a
   * violation.
   */
  void mayLackBlocks() {
    mayLackBlocks = true;
  }

  OldChainHome home() {
    return home;
  }

  Optional<HonestVoter> voter() {
    return voter;
  }

  /** Discards the in-memory state when the process exits. */
  void end() {
    ended = voter.or(() -> ended);
    voter = Optional.empty();
    left = false;
  }

  /**
   * Tells the simulation's {@link Observer} that this node's disk was replaced by an old backup.
   */
  void restored() {
    world.observer.onRestored(index, home.blocks().size());
  }

  @Override
  public void linked(int peer) {
    if (runs()) {
      sync.linked(peer);
    }
  }

  @Override
  public void deliver(int from, Packet packet) {
    if (!runs()) {
      return;
    }
    switch (packet) {
      case Packet.Consensus p ->
          voter
              .orElseThrow()
              .input(
                  new EngineInput.Receive(
                      new PeerIdentity("n" + from, Optional.of(world.key(from))), p.message()));
      case Packet.Sync p -> node.guarded(() -> sync.receive(from, p.message()));
    }
  }

  /**
   * Called periodically. Retries the blocks that could not be processed yet, and lets block sync
   * request missing blocks from peers.
   */
  void tick() {
    if (runs()) {
      retryWaiting();
      sync.ask();
      if (runs() && world.plan.clustered()) {
        sync.repeatHeight();
      }
    }
  }

  /**
   * Retries the Delta work that was waiting for an Alpha block. It is called whenever the same node
   * has executed an Alpha block.
   */
  void alphaAdvanced() {
    later(
        1,
        () -> {
          node.guarded(this::retryWaiting);
          node.guarded(this::startNextHeight);
        });
  }

  private void retryWaiting() {
    sync.takeOffered();
    voter.ifPresent(HonestVoter::judgeWaiting);
  }

  @Override
  public void synced(LedgerStep.Applied step) {
    world.note(
        index, () -> "applies block " + step.block().certificate().height() + " from block sync");
    voter.ifPresent(v -> v.seeOwn(step.block().certificate()));
    if (runs()) {
      store(step);
      voter.orElseThrow().handle(new EngineInput.HeightSynced(height()));
      startNextHeightSoon();
    }
  }

  @Override
  public void stop(String reason) {
    node.stop(world.label() + ": " + reason);
  }

  /** Executes and stores a block that this node's consensus has decided. */
  void decided(Effect.Decided e) {
    if (e.height() != head().nextHeight()) {
      return;
    }
    Block block = world.cache.block(e.body()).orElseThrow();
    switch (ledger().decided(block, e.certificate())) {
      case LedgerStep.Applied applied -> {
        store(applied);
        startNextHeightSoon();
      }
      case LedgerStep.Waits waits -> sync.keep(new CertifiedBlock(block, e.certificate()));
      case LedgerStep.Refused refused ->
          world.observer.violation(
              "node "
                  + index
                  + " decided a block that its ledger refuses: "
                  + refused.rejection().sentence());
      case LedgerStep.Contradicted wrong ->
          world.observer.violation(
              "node " + index + " decided an invalid block: " + wrong.rejection().sentence());
    }
  }

  private void store(LedgerStep.Applied applied) {
    StoredBlock block = StoredBlock.of(applied.block());
    world.checkBlockInterval(block.certificate().height());
    home.shared().share(world.chain, applied.block());
    home.append(block);
    world.note(index, () -> "stores block " + block.brief());
    world.trace.add(
        world.time.now(), 2, index, block.certificate().round(), block.certificate().value());
    world.observer.onStored(index, block);
    sync.advance(applied);
    node.stored(this, block);
  }

  private void startNextHeightSoon() {
    later(1 + world.random.nextInt(10), this::wake);
  }

  /**
   * Tries to start consensus for the next height. Call it when something that the chain may be
   * waiting for has happened, such as a new block on another chain of this node.
   */
  void wake() {
    node.guarded(this::startNextHeight);
  }

  /**
   * Starts consensus for the next height. If an upgrade has removed the validator from the
   * committee, this method instead records on disk that the validator must never sign on this chain
   * again.
   */
  private void startNextHeight() {
    PublicKey self = world.key(index);
    if (!runs()) {
      return;
    }
    if (head().departed(self)) {
      long last = head().split().orElseThrow();
      world.note(index, () -> "leaves the committee: signs nothing above height " + last);
      voter.orElseThrow().handle(new EngineInput.StopAfter(last));
      world.observer.onMark(self, last);
      left = runs();
      node.advanced(this);
    } else if (head().committee().contains(self) && gateOpen() && !world.enough.test(head())) {
      voter
          .orElseThrow()
          .handle(new EngineInput.StartHeight(head().nextHeight(), head().committee()));
    }
  }

  private boolean gateOpen() {
    long gate = head().origin().genesis().deltaMinAlphaBlocks();
    return world.time.now() >= world.opensAtMillis
        && (height() > 0 || alpha.isEmpty() || alpha.get().height() >= gate);
  }

  /** Schedules an action. It is dropped if the process crashes first. */
  @Override
  public void later(long millis, Runnable action) {
    node.later(millis, action);
  }
}
