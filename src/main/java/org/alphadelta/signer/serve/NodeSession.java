package org.alphadelta.signer.serve;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.policy.SigningPolicy;

/**
 * Serves one connection to a node.
 *
 * <p>Each of Alpha and Delta has a queue, whose requests are answered in order. All other
 * signatures wait in queues with a limited rate, so they never hold up a vote for longer than one
 * signature takes.
 */
final class NodeSession {

  static final int MAX_QUEUED = 64;

  /** The pause after a handshake or endpoint, which allows at most 200 of them per second. */
  private static final Duration INTRODUCTION_PAUSE = Duration.ofMillis(5);

  /** The pause after any other queued request. It may have written to the disk. */
  private static final Duration OPERATION_PAUSE = Duration.ofMillis(20);

  private static final Duration POLL = Duration.ofMillis(100);

  /** A connection ends when no request has been read from it for this long. */
  private static final Duration STUCK = SignerConnection.SILENCE.multipliedBy(2);

  /** An exception from {@code work} means that the disk has failed. */
  private record Job(long id, Supplier<SignerMessage> work) {}

  private final SignerConnection connection;
  private final SigningService service;
  private final FileReceiver files;
  private final Consumer<Exception> onFailure;
  private final Runnable onFirstRequest;
  private final BlockingQueue<Job> introductions = new ArrayBlockingQueue<>(MAX_QUEUED);
  private final BlockingQueue<Job> operations = new ArrayBlockingQueue<>(MAX_QUEUED);
  private final BlockingQueue<Job> alpha = new ArrayBlockingQueue<>(MAX_QUEUED);
  private final BlockingQueue<Job> delta = new ArrayBlockingQueue<>(MAX_QUEUED);
  private final AtomicBoolean hasRequest = new AtomicBoolean();
  private final CompletableFuture<IOException> ended = new CompletableFuture<>();
  private volatile long lastReadMillis = MonotonicClock.system().millis();

  /**
   * @param onFailure receives a failure after which the signer must stop
   * @param onFirstRequest runs once the node has shown that it accepts this signer
   */
  NodeSession(
      SignerConnection connection,
      SigningService service,
      Consumer<Exception> onFailure,
      Runnable onFirstRequest) {
    this.connection = connection;
    this.service = service;
    this.files = new FileReceiver(service);
    this.onFailure = onFailure;
    this.onFirstRequest = onFirstRequest;
  }

  /** Serves until the connection has ended and all work is done, and returns the reason. */
  IOException run() throws InterruptedException {
    SignerMessage.Hello said = service.hello();
    send(SignerMessage.REVISION, said);
    List<Thread> threads = new ArrayList<>();
    threads.add(startThread("signer-read", this::dispatchRequests));
    threads.add(
        startThread("signer-alpha", () -> answerQueuedUntilDisconnected(alpha, Duration.ZERO)));
    threads.add(
        startThread("signer-delta", () -> answerQueuedUntilDisconnected(delta, Duration.ZERO)));
    threads.add(
        startThread(
            "signer-introductions",
            () -> answerQueuedUntilDisconnected(introductions, INTRODUCTION_PAUSE)));
    threads.add(
        startThread(
            "signer-operations", () -> answerQueuedUntilDisconnected(operations, OPERATION_PAUSE)));
    while (!threads.getFirst().join(POLL)) {
      SignerMessage.Hello now = service.hello();
      if (!now.equals(said) && introductions.offer(new Job(SignerMessage.REVISION, () -> now))) {
        said = now;
      }
      // A reader that waits to write to a frozen node would never notice that node's silence.
      if (MonotonicClock.system().millis() - lastReadMillis > STUCK.toMillis()) {
        disconnect(
            new IOException("no request could be read for too long; the node may be frozen"));
      }
    }
    wakeWorkersToExit();
    for (Thread thread : threads) {
      thread.join();
    }
    return ended.join();
  }

  /** Ends a queue's wait. An interrupt would close the file that its thread may be writing. */
  private void wakeWorkersToExit() {
    Job nothing = new Job(0, service::hello);
    for (BlockingQueue<Job> queue : List.of(alpha, delta, introductions, operations)) {
      var unused = queue.offer(nothing);
    }
  }

  private interface Loop {
    void run() throws InterruptedException;
  }

  private Thread startThread(String name, Loop loop) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(
            () -> {
              try {
                loop.run();
              } catch (InterruptedException | RuntimeException failure) {
                onFailure.accept(failure);
              } finally {
                disconnect(new IOException("the signer has failed"));
              }
            });
  }

  private void dispatchRequests() {
    for (Optional<SignerFrame> frame = readFrame(); frame.isPresent(); frame = readFrame()) {
      if (!hasRequest.getAndSet(true)) {
        onFirstRequest.run();
      }
      lastReadMillis = MonotonicClock.system().millis();
      long id = frame.get().id();
      switch (frame.get().message()) {
        case SignerMessage.Sign sign ->
            enqueue(
                SigningPolicy.isIntroduction(sign) ? introductions : operations,
                id,
                () -> service.sign(sign));
        case SignerMessage.Ping ping -> send(id, service.pong());
        case SignerMessage.SignConsensus sign ->
            enqueue(queueOf(sign.chain().kind()), id, () -> service.sign(sign));
        case SignerMessage.Recall recall ->
            enqueue(
                queueOf(recall.genesis().kind()),
                id,
                () -> service.syncCommitteeAndReturnState(recall));
        case SignerMessage.AskDecisions ask ->
            enqueue(operations, id, () -> service.reportDecisions(ask));
        case SignerMessage.RevokeYes ask -> enqueue(operations, id, () -> service.revokeYes(ask));
        case FileMessage request -> enqueue(operations, id, () -> files.answer(request));
        case SignerMessage.Hello answer -> disconnectOnNonRequest();
        case SignerMessage.Signed answer -> disconnectOnNonRequest();
        case SignerMessage.Decisions answer -> disconnectOnNonRequest();
        case SignerMessage.State answer -> disconnectOnNonRequest();
        case SignerMessage.Pong answer -> disconnectOnNonRequest();
        case SignerMessage.Refused answer -> disconnectOnNonRequest();
      }
    }
  }

  private Optional<SignerFrame> readFrame() {
    try {
      return ended.isDone() ? Optional.empty() : Optional.of(connection.read());
    } catch (IOException lost) {
      disconnect(lost);
      return Optional.empty();
    }
  }

  private BlockingQueue<Job> queueOf(ChainKind kind) {
    return kind == ChainKind.ALPHA ? alpha : delta;
  }

  private void enqueue(BlockingQueue<Job> queue, long id, Supplier<SignerMessage> work) {
    if (!queue.offer(new Job(id, work))) {
      send(id, SignerMessage.Refused.of(SignerRejections.busy()));
    }
  }

  private void answerQueuedUntilDisconnected(BlockingQueue<Job> queue, Duration pause)
      throws InterruptedException {
    for (Job job = queue.take(); !ended.isDone(); job = queue.take()) {
      send(job.id(), job.work().get());
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  private void send(long id, SignerMessage message) {
    if (message instanceof SignerMessage.Refused refusal) {
      service.logRefusal(refusal);
    }
    try {
      connection.write(new SignerFrame(id, message));
    } catch (IOException lost) {
      disconnect(lost);
    }
  }

  private void disconnectOnNonRequest() {
    disconnect(new ProtocolException("the node has sent a message that is not a request"));
  }

  private void disconnect(IOException reason) {
    ended.complete(reason);
    connection.close();
  }
}
