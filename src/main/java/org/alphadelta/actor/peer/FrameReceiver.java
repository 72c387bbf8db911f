package org.alphadelta.actor.peer;

import akka.util.ByteString;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.wire.ExpectedFrames;
import org.alphadelta.wire.FrameGate;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.FrameRead;
import org.alphadelta.wire.FrameReader;
import org.alphadelta.wire.Phase;

/**
 * Takes frames out of the bytes of one connection: what the peer may send now, each large frame
 * only once memory for it is reserved.
 */
final class FrameReceiver {
  /** A frame's bytes, and the message that is decoded from them. */
  static final int COPIES = 2;

  private final PeerMemory memory;
  private final Supplier<CostOwner> holder;
  private final Runnable roomFound;
  private final FrameReader reader = new FrameReader();
  private final ExpectedFrames expected = new ExpectedFrames();
  private Optional<PeerMemory.Lease> room = Optional.empty();
  private boolean asked;

  /** {@code roomFound} runs on any thread when a frame that waited for memory can be read on. */
  FrameReceiver(PeerMemory memory, Supplier<CostOwner> holder, Runnable roomFound) {
    this.memory = memory;
    this.holder = holder;
    this.roomFound = roomFound;
  }

  void feed(ByteString bytes) {
    reader.feed(Bytes.of(bytes.toArray()));
  }

  /** We sent this kind; if it is a question, large answers are accepted. */
  void asked(FrameKind sent) {
    expected.asked(sent);
  }

  FrameRead next(Phase phase) {
    FrameRead read = reader.next(new Gate(phase));
    if (read instanceof FrameRead.Whole whole) {
      asked = expected.isAsked(whole.kind());
      expected.arrived(whole.kind());
    }
    return read;
  }

  /** Whether the frame that was taken last answers a question of ours. */
  boolean wasAsked() {
    return asked;
  }

  /** Whether a frame waits for memory; until then nothing more is to be received. */
  boolean waits() {
    return room.filter(lease -> !lease.isHeld()).isPresent();
  }

  /** The memory of the frame that was taken last, which whoever keeps its content releases. */
  Optional<PeerMemory.Lease> takeRoom() {
    Optional<PeerMemory.Lease> taken = room;
    room = Optional.empty();
    taken.ifPresent(PeerMemory.Lease::arrived);
    return taken;
  }

  private final class Gate implements FrameGate {
    private final Phase phase;

    private Gate(Phase phase) {
      this.phase = phase;
    }

    @Override
    public Optional<Rejection> refuse(FrameKind kind, long length) {
      // Once there is room for a frame it was accepted, whatever has become of its sender.
      return room.isPresent()
          ? Optional.empty()
          : expected.refuse(phase, holder.get().peerClass(), kind, length);
    }

    @Override
    public boolean hasRoom(FrameKind kind, int length) {
      if (room.isEmpty()) {
        room = Optional.of(memory.forFrame(holder.get(), (long) COPIES * length, roomFound));
      }
      return room.get().isHeld();
    }
  }
}
