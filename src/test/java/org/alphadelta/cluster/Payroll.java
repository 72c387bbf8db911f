package org.alphadelta.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Waiting;

/**
 * Orders plain payments of one credit on admin ports, without an idempotency key or a sequence
 * number. It repeats an order only if the node says that nothing was done. Each order has its own
 * recipient, whose balance therefore says how often it was paid.
 */
final class Payroll {
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final AtomicInteger orders = new AtomicInteger();
  private final Map<Integer, Hash> accepted = new ConcurrentSkipListMap<>();
  private final Map<Integer, String> unknown = new ConcurrentHashMap<>();
  private final List<Thread> clients;
  private volatile boolean isStopped;

  /** Starts one client for each machine. */
  Payroll(LiveMember... machines) {
    clients =
        List.of(machines).stream()
            .map(machine -> Thread.ofPlatform().daemon().start(() -> payUntilStopped(machine)))
            .toList();
  }

  private void payUntilStopped(LiveMember machine) {
    int order = orders.incrementAndGet();
    while (!isStopped) {
      if (tryToOrder(machine, order)) {
        order = orders.incrementAndGet();
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  /** Returns false if the order is sure to have had no effect. */
  private boolean tryToOrder(LiveMember machine, int order) {
    NodeHttpClient admin;
    try {
      admin = machine.adminClient();
    } catch (RuntimeException down) {
      return false;
    }
    try {
      var transfer = Map.of("chain", "alpha", "to", recipient(order).hex(), "amount", "1");
      accepted.put(order, admin.submit("/v1/admin/transfers", transfer));
    } catch (OperatorError failure) {
      if (NodeHttpClient.isNotReady(failure)
          || NodeHttpClient.isRefusal(failure, "not-ready")
          || NodeHttpClient.isRefusal(failure, "deadline-passed")) {
        return false;
      }
      unknown.put(order, failure.lines().getFirst());
    } finally {
      admin.shutdown();
    }
    return true;
  }

  int accepted() {
    return accepted.size();
  }

  /** Stops the clients, and checks at a node that each accepted order is paid, and none twice. */
  void assertPaidOnce(LiveMember witness, NetworkId network) {
    isStopped = true;
    clients.forEach(Uninterruptibles::joinUninterruptibly);
    assertThat(accepted.values()).doesNotHaveDuplicates();
    accepted.forEach(
        (order, id) -> {
          Waiting.until(Duration.ofSeconds(30), PAUSE, () -> paid(witness, network, order) > 0);
          assertThat(paid(witness, network, order))
              .as(() -> "payments of order " + order + ": " + witness.ask(statusPath(id)))
              .isEqualTo(1);
        });
    for (int order = 1; order <= orders.get(); order++) {
      assertThat(paid(witness, network, order))
          .as("payments of order %s (%s)", order, unknown.get(order))
          .isLessThanOrEqualTo(accepted.containsKey(order) || unknown.containsKey(order) ? 1 : 0);
    }
  }

  private static String statusPath(Hash id) {
    return "/network/alpha/transaction/" + id;
  }

  private static long paid(LiveMember witness, NetworkId network, int order) {
    return witness
        .node()
        .get("/network/alpha/mempool/account/" + new Address(network, recipient(order)))
        .required("balance")
        .asLong();
  }

  private static PublicKey recipient(int order) {
    return PublicKey.ofHex(Sha256.plain(Bytes.utf8("employee " + order)).hex());
  }
}
