package org.alphadelta.signer.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;

/**
 * Gives each call a connection and a deadline, and keeps the connection for the next. Thread-safe.
 */
final class EtcdConnections implements AutoCloseable {
  /** The most idle connections to one member. */
  private static final int MAX_IDLE = 4;

  private final Optional<SSLContext> tls;
  private final ListMultimap<URI, EtcdConnection> idle = ArrayListMultimap.create();
  private final ScheduledThreadPoolExecutor deadlines =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().daemon().name("etcd-deadlines").factory());

  EtcdConnections(Optional<SSLContext> tls) {
    this.tls = tls;
    deadlines.setRemoveOnCancelPolicy(true);
  }

  /** Sends a request once. The timeout covers the connecting, the writing and the whole answer. */
  EtcdConnection.Response exchange(
      URI endpoint, String method, String path, String body, Duration timeout) throws IOException {
    EtcdConnection connection = take(endpoint);
    AtomicBoolean isLate = new AtomicBoolean();
    Runnable giveUp =
        () -> {
          isLate.set(true);
          connection.close();
        };
    Future<?> deadline = deadlines.schedule(giveUp, timeout.toNanos(), NANOSECONDS);
    try {
      connection.connect(tls);
      EtcdConnection.Response response = connection.exchange(method, path, body.getBytes(UTF_8));
      deadline.cancel(false);
      if (!isLate.get()) {
        keep(endpoint, connection);
      }
      return response;
    } catch (IOException | RuntimeException failure) {
      deadline.cancel(false);
      connection.close();
      closeIdle(endpoint); // the member's name may have moved, and then they are silent too
      if (isLate.get()) {
        throw new SocketTimeoutException("no answer within " + timeout.toMillis() + " ms");
      }
      throw failure;
    }
  }

  private synchronized EtcdConnection take(URI endpoint) throws IOException {
    if (deadlines.isShutdown()) {
      throw new IOException("the client is closed");
    }
    for (List<EtcdConnection> spare = idle.get(endpoint); !spare.isEmpty(); ) {
      EtcdConnection newest = spare.removeLast();
      if (newest.isUsable()) {
        return newest;
      }
      newest.close();
    }
    return new EtcdConnection(endpoint);
  }

  private synchronized void keep(URI endpoint, EtcdConnection connection) {
    if (deadlines.isShutdown() || idle.get(endpoint).size() == MAX_IDLE) {
      connection.close();
    } else {
      idle.put(endpoint, connection);
    }
  }

  private synchronized void closeIdle(URI endpoint) {
    idle.removeAll(endpoint).forEach(EtcdConnection::close);
  }

  /** A call in progress ends by its deadline, or when its thread is interrupted. */
  @Override
  public synchronized void close() {
    deadlines.shutdown();
    idle.values().forEach(EtcdConnection::close);
    idle.clear();
  }
}
