package org.alphadelta.bench;

import com.google.common.util.concurrent.Futures;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.alphadelta.bench.load.RestConnection;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.Address;
import org.alphadelta.harness.LiveMember;

/**
 * Clients that each ask one node for a balance with its proof, and for the next as soon as they
 * have it.
 */
record BalanceReaders(LiveMember node, Senders senders, Phase phase) {
  private static final int MAX_ACCOUNTS = 10_000;

  record Report(BigDecimal balancesPerSecond) {}

  Report measure() {
    String prefix =
        "/network/program/credits." + senders.chain().kind().label() + "/mapping/account/";
    List<String> paths =
        senders.recipients().stream()
            .limit(MAX_ACCOUNTS)
            .map(key -> prefix + new Address(senders.chain().network(), key) + "?proof=true")
            .toList();
    long from = MonotonicClock.system().nanos() + Duration.ofSeconds(phase.run.warmUp).toNanos();
    try (ExecutorService threads = Executors.newFixedThreadPool(phase.readers)) {
      List<Future<Integer>> counts =
          IntStream.range(0, phase.readers)
              .mapToObj(
                  client -> threads.submit(() -> queryUntilDeadlineAndCount(client, paths, from)))
              .toList();
      return new Report(
          Rounded.ratio(
              1, counts.stream().mapToInt(Futures::getUnchecked).sum(), phase.run.seconds));
    }
  }

  private int queryUntilDeadlineAndCount(int client, List<String> paths, long fromNanos)
      throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    long end = fromNanos + Duration.ofSeconds(phase.run.seconds).toNanos();
    int count = 0;
    try (RestConnection connection =
        new RestConnection(node.restPort(), RestConnection.sourceAddress(phase.isRemote, client))) {
      for (int next = client; clock.nanos() - end < 0; next += phase.readers) {
        connection.fetchWithRetry(paths.get(next % paths.size()));
        count += clock.nanos() - fromNanos > 0 ? 1 : 0;
      }
    }
    return count;
  }
}
