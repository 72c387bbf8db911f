package org.alphadelta.node.p2p;

import akka.util.ByteString;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.ExpectedFrames;
import org.alphadelta.protocol.wire.FrameGate;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.FrameReader;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Phase;

/**
 * Splits a connection's incoming bytes into frames. It accepts only the frames that the peer may
 * send now, and reads a large frame only after memory has been reserved for it.
 */
final class FrameReceiver {
  private final PeerMemory.Holder memory;
  private final Supplier<PeerClass> sender;
  private final Supplier<BooleanSupplier> awaited;
  private final Runnable memoryGranted;
  private FrameReader reader = new FrameReader();
  private final ExpectedFrames expected = new ExpectedFrames();
  private Optional<PeerMemory.Lease> reserved = Optional.empty();
  private boolean asked;
  private int chargedBytes;

  /**
   * Creates a receiver. {@code memoryGranted} is called on any thread when memory has become
   * available for a waiting frame. {@code awaited} supplies a test for whether consensus is waiting
   * for the sender's block.
   */
  FrameReceiver(
      PeerMemory.Holder memory,
      Supplier<PeerClass> sender,
      Supplier<BooleanSupplier> awaited,
      Runnable memoryGranted) {
    this.memory = memory;
    this.sender = sender;
    this.awaited = awaited;
    this.memoryGranted = memoryGranted;
  }

  /** Drops the bytes of an unfinished frame of a closed connection, and returns their number. */
  int discardPartialFrame() {
    int unfinished = reader.bufferedBytes();
    reader = new FrameReader();
    return unfinished;
  }

  void feed(ByteString bytes) {
    reader.feed(Bytes.of(bytes.toArrayUnsafe()));
  }

  /**
   * Records that this node has sent a frame of this kind. If the frame is a request, the peer is
   * now allowed to send a large response.
   */
  void onFrameSent(FrameKind sent) {
    expected.onSent(sent);
  }

  FrameRead readNextFrame(Phase phase) {
    FrameRead read = reader.next(new Gate(phase));
    if (read instanceof FrameRead.Whole whole) {
      asked = expected.isAwaited(whole.kind());
      expected.onReceived(whole.kind());
    }
    int unleased = reserved.isPresent() ? chargedBytes : reader.capacity();
    if (unleased != chargedBytes) {
      memory.addBuffered(unleased - chargedBytes);
      chargedBytes = unleased;
    }
    return read;
  }

  /**
   * Returns whether the most recently received frame was a response to a request from this node.
   */
  boolean wasLastFrameRequested() {
    return asked;
  }

  /**
   * Returns whether a large incoming frame is waiting for memory. While this is true, the caller
   * must not feed this receiver more bytes.
   */
  boolean isWaitingForMemory() {
    return reserved.filter(lease -> !lease.isHeld()).isPresent();
  }

  /**
   * Hands over the memory reservation of the most recent incoming frame, if it has one. The caller
   * must release the reservation.
   */
  Optional<PeerMemory.Lease> takeLease() {
    Optional<PeerMemory.Lease> taken = reserved;
    reserved = Optional.empty();
    taken.ifPresent(PeerMemory.Lease::markArrived);
    return taken;
  }

  private final class Gate implements FrameGate {
    private final Phase phase;

    private Gate(Phase phase) {
      this.phase = phase;
    }

    @Override
    public Optional<Rejection> checkAllowed(FrameKind kind, long length) {
      // A frame with reserved memory stays accepted, even if its sender's class has changed.
      return reserved.isPresent()
          ? Optional.empty()
          : expected.checkAllowed(phase, sender.get(), kind, length);
    }

    @Override
    public boolean hasRoom(FrameKind kind, int length) {
      if (reserved.isEmpty()) {
        // Below the default heap, the worst shape of a frame may exceed all the room there is.
        long room = Math.max(2L * length, memory.maxFrameBytes(kind.isFor(Destination.CONSENSUS)));
        long bytes = Math.min(kind.memoryBytes(length), room);
        reserved =
            Optional.of(memory.requestFrameLease(length, bytes, awaited.get(), memoryGranted));
      }
      return reserved.get().isHeld();
    }
  }
}
