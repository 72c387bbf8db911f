package org.alphadelta.chaos.nodes.agent;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.ExitCode;

/** The node's end of the link to its {@link NodeAgent}. The process exits when the link breaks. */
final class AgentLink {
  private static final Duration FLUSH_TIME = Duration.ofSeconds(30);
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  private final SignalLink link;
  private final Semaphore flushed = new Semaphore(0);

  AgentLink(Path socket) throws IOException {
    this.link = new SignalLink(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
  }

  /** Waits for the signals that precede {@link Signal.Start}. The first is the setup. */
  List<Signal> awaitSetupSignals() throws IOException {
    List<Signal> signals = new ArrayList<>();
    while (true) {
      Signal next = link.receive().orElseThrow(() -> new IOException("the run has ended"));
      if (next instanceof Signal.Start) {
        return signals;
      }
      signals.add(next);
    }
  }

  /** Passes all later signals to a reader, on a thread of their own. */
  void startReader(Consumer<Signal> reader) {
    Thread.ofPlatform().daemon().name("chaos-signals-in").start(() -> readUntilClosed(reader));
    Runtime.getRuntime().addShutdownHook(new Thread(this::flush, "chaos-flush"));
  }

  private void readUntilClosed(Consumer<Signal> reader) {
    for (Optional<Signal> next = link.receive(); next.isPresent(); next = link.receive()) {
      if (next.get() instanceof Signal.Flush) {
        flushed.release();
      } else {
        reader.accept(next.get());
      }
    }
    link.close();
    flushed.release(Integer.MAX_VALUE / 2);
    exit(ExitCode.FAILURE);
    Uninterruptibles.sleepUninterruptibly(STOP_TIME);
    Runtime.getRuntime().halt(ExitCode.FAILURE);
  }

  void sendEvent(Event event) {
    link.send(Signal.Happened.of(event));
  }

  void send(Signal signal) {
    link.send(signal);
  }

  /** Waits until the agent has passed on everything that was sent before. */
  synchronized void flush() {
    link.send(new Signal.Flush());
    boolean unused = Uninterruptibles.tryAcquireUninterruptibly(flushed, FLUSH_TIME);
  }

  /** Tells the agent why the behaviours cannot go on, and stops the node. */
  void reportFailureAndExit(String reason) {
    link.send(new Signal.Failed(reason));
    exit(ExitCode.USAGE);
  }

  private static void exit(int code) {
    Thread.ofPlatform().name("chaos-exit").start(() -> System.exit(code));
  }
}
