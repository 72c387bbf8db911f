package org.alphadelta.chaos.nodes.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.alphadelta.node.api.json.Json;

/**
 * Carries {@link Signal}s over a socket, each as one line with its type and its JSON. Only a thread
 * of its own writes, because an interrupt of a writing thread would close the socket.
 */
final class SignalLink implements AutoCloseable {
  /** A sender waits while this many signals are unwritten. An agent never sends as many. */
  private static final int MAX_WAITING = 4_096;

  private final SocketChannel channel;
  private final BufferedReader in;
  private final BlockingQueue<Signal> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
  private final Thread writer;

  SignalLink(SocketChannel channel) {
    this.channel = channel;
    this.in = new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), UTF_8));
    this.writer =
        Thread.ofPlatform().daemon().name("chaos-signals-out").start(this::writeQueuedUntilClosed);
  }

  /** Queues a signal. It is dropped if the link is closed. Any thread may call this. */
  void send(Signal signal) {
    if (writer.isAlive()) {
      Uninterruptibles.putUninterruptibly(waiting, signal);
    }
  }

  /** Waits for the next signal, and returns empty once the other side is gone. */
  Optional<Signal> receive() {
    try {
      return Optional.ofNullable(in.readLine()).flatMap(SignalLink::parse);
    } catch (IOException | Json.MalformedException gone) {
      return Optional.empty(); // A killed process may leave half a line.
    }
  }

  private static Optional<Signal> parse(String line) {
    return Arrays.stream(Signal.class.getPermittedSubclasses())
        .filter(type -> line.startsWith(type.getSimpleName() + "{"))
        .findFirst()
        .map(type -> (Signal) Json.read(line.substring(line.indexOf('{')), type));
  }

  private void writeQueuedUntilClosed() {
    try {
      OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
      while (true) {
        Signal next = waiting.take();
        out.write((next.getClass().getSimpleName() + Json.toTree(next) + "\n").getBytes(UTF_8));
        if (waiting.isEmpty()) {
          out.flush();
        }
      }
    } catch (IOException | InterruptedException gone) {
      waiting.clear(); // The reader notices that the link is closed.
    }
  }

  @Override
  public void close() {
    writer.interrupt();
    try {
      channel.close();
    } catch (IOException e) {
      // The operating system has released the descriptor anyway.
    }
  }
}
