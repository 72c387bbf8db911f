package org.alphadelta.node.chain.blocksync;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.sync.BlockSync;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;

/** Decides when {@link BlockFetcher} announces this node's height, and to which peers. */
final class HeightAnnouncer {
  /**
   * The interval at which this node announces its height again while no new block arrives. A peer
   * that was still starting the chain may have missed the previous announcement. That peer must
   * catch up, because the next block may need its vote.
   */
  private static final long REPEAT_MILLIS = 1_000;

  private final MonotonicClock clock;
  private final BlockSync<PeerConnection> sync;
  private final Supplier<PeerMessage> status;
  private final Runnable announced;
  private long announcedMillis;

  /** When the newest block was stored; empty until the first block after a start. */
  private Optional<Long> advancedMillis = Optional.empty();

  /** Whether the last repetition left out the peers that have the newest block. */
  private boolean withheld;

  /** Whether the newest block still has to be announced to committee members. */
  private boolean unannounced;

  /** {@code announced} runs after each announcement that may have gone to committee members. */
  HeightAnnouncer(
      MonotonicClock clock,
      BlockSync<PeerConnection> sync,
      Supplier<PeerMessage> status,
      Runnable announced) {
    this.clock = clock;
    this.sync = sync;
    this.status = status;
    this.announced = announced;
    this.announcedMillis = clock.millis();
  }

  /**
   * Announces this node's new height to its peers. Committee members get at most one announcement
   * per {@link BlockFetcher#POLL_INTERVAL}, because they learn of new blocks through consensus
   * anyway. On a fast chain, this saves a third of the frames sent to them.
   */
  void announceNewHeight() {
    advancedMillis = Optional.of(clock.millis());
    if (withheld || clock.millis() - announcedMillis >= BlockFetcher.POLL_INTERVAL.toMillis()) {
      announceToAll();
    } else {
      unannounced = true;
      PeerConnection.broadcast(
          sync.peers().stream().filter(peer -> !isMember(peer)).toList(), status.get());
    }
  }

  void announceIfDue(ChainHead head) {
    boolean repeats = clock.millis() - announcedMillis >= REPEAT_MILLIS;
    if ((repeats || withheld) && !canDeferStatusUntilNextBlock(head)) {
      announceToAll();
    } else if (unannounced) {
      announceTo(sync.peers().stream().filter(HeightAnnouncer::isMember).toList());
    } else if (repeats) {
      announceTo(sync.peersNotAt(head.height()));
      withheld = true;
    }
  }

  private boolean canDeferStatusUntilNextBlock(ChainHead head) {
    long interval = ChainSettings.emptyBlockInterval(head.kind(), head.parameters()).toMillis();
    return advancedMillis
        .filter(
            at ->
                StatusPace.canDeferStatusUntilNextBlock(head.kind(), interval, clock.millis() - at))
        .isPresent();
  }

  private void announceToAll() {
    announceTo(sync.peers());
  }

  private void announceTo(Collection<PeerConnection> to) {
    announcedMillis = clock.millis();
    unannounced = false;
    withheld = false;
    PeerConnection.broadcast(to, status.get());
    announced.run();
  }

  private static boolean isMember(PeerConnection peer) {
    return peer.peerClass() == PeerClass.MEMBER;
  }
}
