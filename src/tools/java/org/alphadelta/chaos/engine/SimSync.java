package org.alphadelta.chaos.engine;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.SyncRule;
import org.alphadelta.ledger.sync.BlockSync;
import org.alphadelta.wire.PeerMessage;

/**
 * Block sync for one chain of a simulated node. It calls the production {@link BlockSync} as the
 * actor {@code BlockFetcher} does, and serves blocks to peers. The simulated disk holds a
 * certificate for each block, so only batches of one block are served and stored.
 */
final class SimSync {
  private static final int REPEAT_MILLIS = 1_000;

  private final World world;
  private final SimNode node;
  private final SimChain chain;
  private final BlockSync<Links.End> sync;
  private long announcedMillis;
  private boolean unannounced;

  SimSync(World world, SimNode node, SimChain chain) {
    this.world = world;
    this.node = node;
    this.chain = chain;
    this.announcedMillis = world.time.now();
    this.sync =
        new BlockSync<>(node::holds, end -> !end.peer.isMember(), end -> end, world.time.now());
  }

  void connected(Links.End end) {
    sync.joined(end);
    send(end, status());
  }

  void disconnected(Links.End end) {
    sync.left(end);
  }

  private void send(Links.End to, PeerMessage message) {
    node.send(to.peer.name(), message);
  }

  private PeerMessage status() {
    ChainHead head = chain.head();
    return new PeerMessage.ChainStatus(
        head.kind(), head.height(), head.hash(), Math.max(0, node.clock().millis()));
  }

  void claimed(Links.End from, long height) {
    sync.claimed(from, height);
    if (height > chain.head().nextHeight()) {
      ask();
    }
  }

  void serve(Links.End to, PeerMessage.BlocksRequest request) {
    BlockStore store = chain.ledger().store();
    List<Bytes> blocks =
        LongStream.range(0, store.answer(request.from(), request.count()).size())
            .mapToObj(i -> store.encoded(request.from() + i).orElseThrow())
            .toList();
    send(to, new PeerMessage.BlocksResponse(request.chain(), blocks));
  }

  void answered(Links.End from, PeerMessage.BlocksResponse response) {
    if (!sync.awaits(from)) {
      return;
    }
    Optional<List<CommittedBlock>> blocks = response.decode().toOptional();
    sync.answered(from, blocks.orElse(List.of()), chain.head(), world.time.now());
    if (blocks.isEmpty()) {
      world.links.refuse(from, "a block cannot be decoded");
    }
    takeOffered();
    ask();
  }

  void tick() {
    if (unannounced || world.time.now() - announcedMillis >= REPEAT_MILLIS) {
      announce();
    }
    takeOffered();
    ask();
  }

  private void ask() {
    ChainHead head = chain.head();
    sync.due(head, world.time.now())
        .ifPresent(
            ask ->
                send(
                    ask.peer(),
                    new PeerMessage.BlocksRequest(head.kind(), ask.from(), ask.count())));
  }

  /** Keeps a decided Delta block until the Alpha block that it refers to is available. */
  void keep(CertifiedBlock decided) {
    sync.keep(decided);
  }

  void takeOffered() {
    Optional<BlockBatch> next = sync.next(chain.head());
    while (next.isPresent() && take(next.get())) {
      next = sync.next(chain.head());
    }
  }

  private boolean take(BlockBatch batch) {
    LedgerStep step = chain.ledger().step(batch);
    if (step instanceof LedgerStep.Applied && !batch.linked().isEmpty()) {
      sync.refused(world.time.now());
      return false;
    }
    switch (step) {
      case LedgerStep.Applied applied -> chain.synced(applied);
      case LedgerStep.Refused refused -> refuse(batch.last(), refused.rejection());
      case LedgerStep.Waits waits -> {}
      case LedgerStep.Contradicted wrong -> throw new SimProcess.Exit(wrong.rejection().sentence());
    }
    return step instanceof LedgerStep.Applied;
  }

  private void refuse(CertifiedBlock block, Rejection why) {
    SyncRule.evidence(chain.head(), block.certificate(), world.cache)
        .forEach(
            found -> world.record(new Event.EvidenceRecorded(node.name(), chain.name(), found)));
    sync.refused(world.time.now()).ifPresent(from -> world.links.refuse(from, why.sentence()));
  }

  /** Announces a new block, but at most once for each tick. */
  void advanced() {
    sync.advanced(chain.head(), world.time.now());
    unannounced = true;
    if (world.time.now() - announcedMillis >= SimNode.TICK_MILLIS) {
      announce();
    }
  }

  private void announce() {
    announcedMillis = world.time.now();
    unannounced = false;
    PeerMessage status = status();
    sync.peers().forEach(peer -> send(peer, status));
  }
}
