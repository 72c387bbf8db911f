package org.alphadelta.signer.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.jspecify.annotations.Nullable;

/** One connection to the signer, which matches answers to their requests. Thread-safe. */
final class SignerSession implements SignerChannels.Session {
  /** The most requests that await an answer. */
  static final int MAX_OPEN = 256;

  /** The connection ends if a request has no answer for this long. */
  static final Duration ANSWER_TIMEOUT = SignerConnection.SILENCE;

  private record Open(CompletableFuture<SignerMessage> answer, long sentNanos) {}

  /** Receives each hello. An exception ends the connection. */
  interface Hellos {
    void accept(SignerMessage.Hello hello) throws IOException;
  }

  private final SignerConnection connection;
  private final Map<Long, Open> open = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicReference<@Nullable String> ended = new AtomicReference<>();
  private volatile List<PublicKey> keys = List.of();
  private volatile long lastHeardNanos = MonotonicClock.system().nanos();
  private volatile SignerMessage.Pong lastPong = SignerMessage.Pong.EMPTY;

  SignerSession(SignerConnection connection) {
    this.connection = connection;
  }

  /**
   * Sends a request. The result fails with {@link SignerUnavailable} if the connection ends first.
   *
   * @param limit the request is not sent if this many are open already
   * @throws SignerUnavailable if the request was not sent
   */
  CompletableFuture<SignerMessage> ask(SignerMessage request, int limit) {
    if (open.size() >= limit) {
      throw new SignerUnavailable("The signer is overloaded. Try again later.");
    }
    long id = lastId.incrementAndGet();
    Open sent = new Open(new CompletableFuture<>(), MonotonicClock.system().nanos());
    open.put(id, sent);
    try {
      connection.write(new SignerFrame(id, request));
    } catch (IOException e) {
      disconnect(String.valueOf(e.getMessage()));
    }
    return sent.answer();
  }

  @Override
  public CompletableFuture<SignerMessage> ask(SignerMessage request) {
    return ask(request, MAX_OPEN);
  }

  @Override
  public boolean isShared() {
    return lastPong.etcd().isPresent();
  }

  /** Reads until the connection ends, and returns the reason. */
  String readUntilClosed(Hellos hellos) {
    try {
      while (true) {
        SignerFrame frame = connection.read();
        lastHeardNanos = MonotonicClock.system().nanos();
        if (frame.message() instanceof SignerMessage.Pong pong) {
          lastPong = pong;
        }
        if (frame.message() instanceof SignerMessage.Hello hello) {
          if (frame.id() < SignerMessage.REVISION) {
            throw new ProtocolException("it is too old for this node, so update it");
          }
          keys = hello.keys();
          hellos.accept(hello);
        } else {
          Optional.ofNullable(open.remove(frame.id()))
              .ifPresent(request -> request.answer().complete(frame.message()));
        }
      }
    } catch (EOFException e) {
      disconnect("the signer has closed it");
    } catch (IOException e) {
      disconnect(String.valueOf(e.getMessage()));
    }
    return String.valueOf(ended.get());
  }

  /** Sends a ping, whose answer becomes the {@link #lastPong}. */
  CompletableFuture<SignerMessage> ping() {
    return ask(new SignerMessage.Ping(true));
  }

  SignerMessage.Pong lastPong() {
    return lastPong;
  }

  /** Returns whether the signer has a key and can use it, as of its last pong. */
  boolean canSignWith(PublicKey key) {
    return keys.contains(key)
        && lastPong.unusable().stream().noneMatch(one -> one.key().equals(key));
  }

  /** Returns whether the signer's calls to etcd are slow, as of its last pong. */
  boolean isEtcdSlow() {
    return lastPong.etcd().stream()
        .flatMap(report -> report.problems().stream())
        .anyMatch(problem -> problem.code().equals(ConditionCode.ETCD_SLOW.label()));
  }

  /** Returns the time since the signer's last message. */
  Duration silence() {
    return Duration.ofNanos(MonotonicClock.system().nanos() - lastHeardNanos);
  }

  boolean isOpen() {
    return ended.get() == null;
  }

  /** Fails the open requests, so that they are repeated elsewhere. Late answers are ignored. */
  void abandonRequests() {
    for (Long id : open.keySet()) {
      Optional.ofNullable(open.remove(id))
          .ifPresent(request -> request.answer().completeExceptionally(notConnectedError()));
    }
  }

  /**
   * Ends the connection if the signer has left a request unanswered for too long. Requests also
   * queue up behind a slow etcd, and a new connection would only hide that cause.
   */
  void disconnectIfTimedOut() {
    long now = MonotonicClock.system().nanos();
    if (!isEtcdSlow()
        && open.values().stream()
            .anyMatch(one -> now - one.sentNanos() > ANSWER_TIMEOUT.toNanos())) {
      disconnect("a request has had no answer for " + ANSWER_TIMEOUT.toSeconds() + " s");
    }
  }

  /** Closes the connection and fails the open requests. The first reason is kept. */
  void disconnect(String reason) {
    ended.compareAndSet(null, reason);
    connection.close();
    abandonRequests();
  }

  static SignerUnavailable notConnectedError() {
    return new SignerUnavailable("The signer is not connected. See 'adn status', and try again.");
  }
}
