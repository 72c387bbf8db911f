package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.Rejection;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.sync.BlockSync;
import org.alphadelta.wire.PeerMessage;

/**
 * The ledger and block sync for one chain of a simulated honest node. This class calls the
 * production {@link BlockSync} directly, without an actor.
 */
final class HonestSync {
  /** How long a misbehaving peer stays disconnected. */
  private static final int CLOSED_MILLIS = 5_000;

  private static final int REPEAT_MILLIS = 1_000;

  /** The simulated process in which the block sync runs. */
  interface Process {
    boolean runs();

    /** Schedules an action. It is dropped if the process crashes first. */
    void later(long millis, Runnable action);

    /** Stores a block that was obtained through block sync, and notifies consensus. */
    void synced(LedgerStep.Applied step);

    void stop(String reason);
  }

  private final SimWorld world;
  private final int index;
  private final Process process;
  private final OldSimLedger ledger;
  private long announcedMillis;
  private final BlockSync<Integer> sync;

  HonestSync(SimWorld world, int index, Optional<Supplier<OldSimLedger>> alpha, Process process) {
    this.world = world;
    this.index = index;
    this.process = process;
    this.ledger = new OldSimLedger(world, index, alpha);
    this.sync = new BlockSync<>(Optional.of(world.key(index)), peer -> false, world.time.now());
  }

  OldSimLedger ledger() {
    return ledger;
  }

  ChainHead head() {
    return ledger.head();
  }

  /**
   * Returns whether this node has stored all the blocks of this chain that the simulation waits
   * for.
   */
  boolean done() {
    return sync.finished(head()) || world.enough.test(head());
  }

  /** Rebuilds the ledger state from stored blocks. */
  void restore(List<StoredBlock> blocks) {
    blocks.forEach(
        b ->
            ledger.restore(
                new CertifiedBlock(world.cache.block(b.body()).orElseThrow(), b.certificate())));
  }

  void linked(int peer) {
    sync.left(peer);
    sync.joined(peer);
    world.send(index, peer, status());
  }

  private PeerMessage status() {
    return new PeerMessage.ChainStatus(world.kind, head().height(), head().hash(), 0);
  }

  void receive(int from, PeerMessage message) {
    if (message instanceof PeerMessage.ChainStatus status) {
      sync.claimed(from, status.height());
      if (status.height() > head().nextHeight()) {
        ask();
      }
    } else if (message instanceof PeerMessage.BlocksRequest request) {
      world.send(index, from, ledger.respond(request));
    } else if (message instanceof PeerMessage.BlocksResponse response) {
      sync.answered(from, response.decode().orThrow(), head(), world.time.now());
      takeOffered();
      ask();
    }
  }

  void ask() {
    if (process.runs() && !world.enough.test(head())) {
      sync.due(head(), world.time.now()).ifPresent(ask -> world.ask(index, ask));
    }
  }

  /** Keeps a decided Delta block until the Alpha block that it refers to is available. */
  void keep(CertifiedBlock decided) {
    sync.keep(decided);
  }

  void takeOffered() {
    boolean going = true;
    while (going && process.runs()) {
      Optional<CertifiedBlock> next = sync.next(head());
      going = next.isPresent() && take(next.get());
    }
  }

  private boolean take(CertifiedBlock block) {
    switch (ledger.step(block)) {
      case LedgerStep.Applied applied -> process.synced(applied);
      case LedgerStep.Refused refused -> {
        sync.refused(world.time.now()).ifPresent(peer -> close(peer, refused.rejection()));
        return false;
      }
      case LedgerStep.Waits waits -> {
        return false;
      }
      case LedgerStep.Contradicted wrong -> {
        process.stop(wrong.rejection().sentence());
        return false;
      }
    }
    return true;
  }

  private void close(int peer, Rejection rejection) {
    if (!world.byzantine(peer)) {
      world.observer.violation(
          lenientFormat(
              "node %s rejected a block from honest node %s: %s",
              index, peer, rejection.sentence()));
    }
    sync.left(peer);
    process.later(CLOSED_MILLIS, () -> linked(peer));
  }

  /** Advances the ledger to a block that is now durable, and announces the new height. */
  void advance(LedgerStep.Applied step) {
    ledger.advance(step);
    sync.advanced(head(), world.time.now());
    announce();
  }

  /**
   * Periodically announces this node's height again, as a real node does. This corrects peers that
   * believe the height to be lower. That can happen when a validator moves to another machine and
   * an announcement from its previous machine arrives late.
   */
  void repeatHeight() {
    if (world.time.now() - announcedMillis >= REPEAT_MILLIS) {
      announce();
    }
  }

  private void announce() {
    announcedMillis = world.time.now();
    world.broadcast(index, status());
  }
}
