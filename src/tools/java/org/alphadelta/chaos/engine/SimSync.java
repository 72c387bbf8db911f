package org.alphadelta.chaos.engine;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.SyncRule;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.sync.BlockSync;
import org.alphadelta.protocol.wire.PeerMessage;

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
        new BlockSync<>(node::hasKey, end -> !end.peer.isMember(), end -> end, world.time.now());
  }

  void onConnected(Links.End end) {
    sync.onPeerJoined(end);
    send(end, status());
  }

  void onDisconnected(Links.End end) {
    sync.onPeerLeft(end);
  }

  private void send(Links.End to, PeerMessage message) {
    node.send(to.peer.name(), message);
  }

  private PeerMessage status() {
    ChainHead head = chain.head();
    return new PeerMessage.ChainStatus(
        head.kind(), head.height(), head.hash(), Math.max(0, node.clock().millis()));
  }

  void onPeerHeight(Links.End from, long height) {
    sync.onHeightClaimed(from, height);
    if (height > chain.head().nextHeight()) {
      requestBlocksIfDue();
    }
  }

  void serveBlocks(Links.End to, PeerMessage.BlocksRequest request) {
    BlockStore store = chain.ledger().store();
    List<Bytes> blocks =
        LongStream.range(0, store.readSyncResponse(request.from(), request.count()).size())
            .mapToObj(i -> store.encodedBlock(request.from() + i).orElseThrow())
            .toList();
    send(to, new PeerMessage.BlocksResponse(request.chain(), blocks));
  }

  void onBlocksResponse(Links.End from, PeerMessage.BlocksResponse response) {
    if (!sync.awaits(from)) {
      return;
    }
    Optional<List<CommittedBlock>> blocks = response.decode().toOptional();
    sync.onResponse(from, blocks.orElse(List.of()), chain.head(), world.time.now());
    if (blocks.isEmpty()) {
      world.links.disconnectAndRedial(from, "a block cannot be decoded");
    }
    applyDownloadedBlocks();
    requestBlocksIfDue();
  }

  void tick() {
    if (unannounced || world.time.now() - announcedMillis >= REPEAT_MILLIS) {
      broadcastStatus();
    }
    applyDownloadedBlocks();
    requestBlocksIfDue();
  }

  private void requestBlocksIfDue() {
    ChainHead head = chain.head();
    sync.takeDueRequest(head, world.time.now())
        .ifPresent(
            ask ->
                send(
                    ask.peer(),
                    new PeerMessage.BlocksRequest(head.kind(), ask.from(), ask.count())));
  }

  /** Keeps a decided Delta block until the Alpha block that it refers to is available. */
  void holdUntilAnchored(CertifiedBlock decided) {
    sync.bufferDecidedBlock(decided);
  }

  void applyDownloadedBlocks() {
    Optional<BlockBatch> next = sync.nextBatch(chain.head());
    while (next.isPresent() && tryApplyBatch(next.get())) {
      next = sync.nextBatch(chain.head());
    }
  }

  private boolean tryApplyBatch(BlockBatch batch) {
    LedgerStep step = chain.ledger().execute(batch);
    if (step instanceof LedgerStep.Applied && !batch.linked().isEmpty()) {
      sync.onBatchRejected(world.time.now());
      return false;
    }
    switch (step) {
      case LedgerStep.Applied applied -> chain.storeSyncedBlock(applied);
      case LedgerStep.Refused refused -> rejectAndDisconnect(batch.last(), refused.rejection());
      case LedgerStep.Waits waits -> {}
      case LedgerStep.Contradicted wrong -> throw new SimProcess.Exit(wrong.rejection().sentence());
    }
    return step instanceof LedgerStep.Applied;
  }

  private void rejectAndDisconnect(CertifiedBlock block, Rejection why) {
    SyncRule.findDepartedSignatures(chain.head(), block.certificate(), world.cache)
        .forEach(
            found -> world.record(new Event.EvidenceRecorded(node.name(), chain.name(), found)));
    sync.onBatchRejected(world.time.now())
        .ifPresent(from -> world.links.disconnectAndRedial(from, why.sentence()));
  }

  /** Announces a new block, but at most once for each tick. */
  void onBlockStored() {
    sync.onHeadAdvanced(chain.head(), world.time.now());
    unannounced = true;
    if (world.time.now() - announcedMillis >= SimNode.TICK_MILLIS) {
      broadcastStatus();
    }
  }

  private void broadcastStatus() {
    announcedMillis = world.time.now();
    unannounced = false;
    PeerMessage status = status();
    sync.peers().forEach(peer -> send(peer, status));
  }
}
