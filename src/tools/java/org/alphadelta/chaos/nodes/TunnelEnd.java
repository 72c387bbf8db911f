package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;

/**
 * Turns one side of a tunnel into a socket, so that a relay can end its TLS like that of any other
 * connection. It keeps to the tunnel's window in both directions.
 */
final class TunnelEnd {
  private final long id;
  private final Consumer<TunnelMessage> node;
  private final Socket inner;
  private final Socket outer;
  private final Semaphore window = new Semaphore(TunnelMessage.WINDOW_BYTES);

  /** The node's window limits this queue. */
  private final BlockingQueue<TunnelMessage> received = new LinkedBlockingQueue<>();

  /** {@code node} sends a message to the node on this side, and is called on any thread. */
  TunnelEnd(long id, Consumer<TunnelMessage> node) {
    this.id = id;
    this.node = node;
    try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      inner = new Socket();
      inner.connect(port.getLocalSocketAddress());
      inner.setTcpNoDelay(true);
      outer = port.accept();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread sender = Thread.startVirtualThread(this::copyToNode);
    Thread.startVirtualThread(() -> copyFromNode(sender));
  }

  Socket socket() {
    return outer;
  }

  /** Takes a message of the node, and never blocks. */
  void receive(TunnelMessage message) {
    if (message instanceof TunnelCredit credit) {
      window.release(Math.clamp(credit.bytes(), 0, TunnelMessage.WINDOW_BYTES));
    } else {
      received.add(message);
    }
  }

  void close() {
    receive(new TunnelClose(id, TunnelMessage.Cause.ENDED));
  }

  private void copyFromNode(Thread sender) {
    try (inner) {
      int uncredited = 0;
      while (received.take() instanceof TunnelData data) {
        inner.getOutputStream().write(data.content().toArray());
        uncredited += TunnelData.windowCostBytes(data.content());
        if (uncredited >= TunnelMessage.WINDOW_BYTES / 4) {
          node.accept(new TunnelCredit(id, uncredited));
          uncredited = 0;
        }
      }
    } catch (IOException | InterruptedException e) {
      // The other side has hung up.
    }
    sender.interrupt();
  }

  private void copyToNode() {
    byte[] buffer = new byte[TunnelData.MAX_BYTES];
    try {
      int length;
      while ((length = inner.getInputStream().read(buffer)) > 0) {
        Bytes content = Bytes.of(Arrays.copyOf(buffer, length));
        window.acquire(TunnelData.windowCostBytes(content));
        node.accept(new TunnelData(id, content));
      }
    } catch (IOException | InterruptedException e) {
      // One of the sides has hung up.
    }
    node.accept(new TunnelClose(id, TunnelMessage.Cause.ENDED));
    close();
  }
}
