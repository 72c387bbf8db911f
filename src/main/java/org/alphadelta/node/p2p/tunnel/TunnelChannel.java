package org.alphadelta.node.p2p.tunnel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;

/** This node's end of a tunnel, which behaves like a non-blocking socket. Thread-safe. */
public final class TunnelChannel extends TunnelHalf implements ByteChannel {

  private final Object lock;
  private ByteBuffer unread = ByteBuffer.allocate(0);
  private Runnable onReady = () -> {};
  private boolean wantsToRead;
  private boolean wantsToWrite;
  private int handshakeBytes;
  private Cause cause = Cause.ENDED;

  TunnelChannel(Object lock) {
    this.lock = lock;
  }

  /**
   * Runs {@code ready} once, as soon as one of the chosen operations can make progress. It may run
   * on any thread, and must only send an actor message. This replaces the previous call.
   */
  public void notifyWhenReady(boolean reading, boolean writing, Runnable ready) {
    synchronized (lock) {
      wantsToRead = reading;
      wantsToWrite = writing;
      onReady = ready;
      wakeIfReady();
    }
  }

  /** Charges the buffers of the connection to the relay, until the handshake names their owner. */
  void chargeHandshakeMemory() {
    handshakeBytes = PeerMemory.CONNECTION_BYTES;
    memory().addBuffered(handshakeBytes);
  }

  /** Charges the received data to the peer at the other end, which has completed its handshake. */
  public void setCostOwner(CostOwner peer) {
    synchronized (lock) {
      memory().addBuffered(-handshakeBytes);
      handshakeBytes = 0;
      memory().setOwner(peer);
    }
  }

  private PeerMemory.Holder memory() {
    return ((TunnelMultiplexer.Leg) otherHalf()).memory;
  }

  private void wakeIfReady() {
    boolean readable = hasEnded() || unread.hasRemaining() || peekFromOtherHalf().isPresent();
    if ((wantsToRead && readable) || (wantsToWrite && (hasEnded() || hasRoom()))) {
      wantsToRead = false;
      wantsToWrite = false;
      onReady.run();
    }
  }

  private boolean hasRoom() {
    return queuedWeight() < TunnelData.MAX_BYTES;
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    synchronized (lock) {
      int start = target.position();
      while (target.hasRemaining() && (unread.hasRemaining() || peekFromOtherHalf().isPresent())) {
        if (!unread.hasRemaining()) {
          unread = ByteBuffer.wrap(takeFromOtherHalf().toArray());
        }
        int count = Math.min(target.remaining(), unread.remaining());
        target.put(unread.slice(unread.position(), count));
        unread.position(unread.position() + count);
      }
      if (target.position() > start || !hasEnded()) {
        return target.position() - start;
      }
      if (cause != Cause.ENDED) {
        throw closedError();
      }
      return -1;
    }
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    synchronized (lock) {
      if (hasEnded()) {
        throw closedError();
      }
      if (!hasRoom()) {
        return 0;
      }
      byte[] content = new byte[Math.min(source.remaining(), TunnelData.MAX_BYTES)];
      source.get(content);
      enqueue(Bytes.of(content));
      return content.length;
    }
  }

  private IOException closedError() {
    return new IOException("the tunnel is closed: " + cause.label());
  }

  @Override
  public boolean isOpen() {
    synchronized (lock) {
      return !hasEnded();
    }
  }

  @Override
  public void close() {
    synchronized (lock) {
      endTunnel(Cause.ENDED);
    }
  }

  @Override
  void onDataAvailable() {
    wakeIfReady();
  }

  @Override
  void onDataTaken(int weight) {
    wakeIfReady();
  }

  @Override
  void onEnded(Cause why) {
    cause = why;
    wakeIfReady();
  }
}
