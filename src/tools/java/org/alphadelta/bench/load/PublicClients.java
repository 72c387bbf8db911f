package org.alphadelta.bench.load;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * One client for each of some nodes. Until it is closed, it reads from the public port and submits
 * transfers, and repeats no request.
 */
public final class PublicClients implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** A client reads each of these, and then submits one transfer. */
  private static final List<String> READS =
      List.of("/v1/node/status", "/network/alpha/height/latest", "/livez");

  /** The number of requests, a line for each that has failed, and the accepted transfers. */
  public record Served(int requests, List<String> failures, List<Hash> accepted) {}

  private final Senders senders;
  private final AtomicInteger requests = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final Queue<Hash> accepted = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads;
  private volatile boolean closed;

  public PublicClients(List<LiveMember> nodes, Senders senders) {
    this.senders = senders;
    this.threads =
        nodes.stream().map(node -> Thread.ofPlatform().daemon().start(() -> run(node))).toList();
  }

  private void run(LiveMember node) {
    while (!closed) {
      try (RestConnection connection = new RestConnection(node.restPort())) {
        connection.setTimeout(TIMEOUT);
        while (!closed) {
          for (String path : READS) {
            requireSuccessThenPause(path, connection.get(path));
          }
          Optional<SignedTransaction> transfer =
              senders.nextTransfer().map(Senders.Transfer::signed);
          if (transfer.isPresent()) {
            String path = RestSubmitChannel.PATH;
            requireSuccessThenPause(path, connection.post(path, transfer.get().canonical()));
            accepted.add(transfer.get().id());
          }
        }
      } catch (IOException e) {
        failures.add(node.name() + ": " + e.getMessage());
        countRequestAndPause();
      }
    }
  }

  private void requireSuccessThenPause(String path, RestConnection.Response response)
      throws IOException {
    if (response.status() / 100 != 2) {
      throw new IOException(
          path + " has the status " + response.status() + ": " + response.body().utf8());
    }
    countRequestAndPause();
  }

  private void countRequestAndPause() {
    requests.incrementAndGet();
    Uninterruptibles.sleepUninterruptibly(PAUSE);
  }

  public Served results() {
    return new Served(requests.get(), List.copyOf(failures), List.copyOf(accepted));
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(Uninterruptibles::joinUninterruptibly);
  }
}
