package org.alphadelta.harness;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.operator.client.NodeHttpClient;
import tools.jackson.databind.JsonNode;

/**
 * Continuously sends transfers between validators through their admin ports. Rejected transfers are
 * counted and otherwise ignored.
 */
public final class TransferLoad implements AutoCloseable {

  private final List<LiveMember> members;
  private final long pauseMillis;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();

  public TransferLoad(List<LiveMember> members, long pauseMillis) {
    this.members = members;
    this.pauseMillis = pauseMillis;
  }

  public void start() {
    Thread thread = new Thread(this::run, "transfers");
    thread.setDaemon(true);
    thread.start();
  }

  public long accepted() {
    return accepted.get();
  }

  long refused() {
    return refused.get();
  }

  private void run() {
    try {
      for (int i = 0; !closed.await(pauseMillis, TimeUnit.MILLISECONDS); i++) {
        LiveMember from = members.get(i % members.size());
        LiveMember to = members.get((i + 1) % members.size());
        ChainKind kind = i / members.size() % 2 == 0 ? ChainKind.ALPHA : ChainKind.DELTA;
        (transfer(from, to, kind) ? accepted : refused).incrementAndGet();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean transfer(LiveMember from, LiveMember to, ChainKind kind) {
    try {
      JsonNode admin = from.readAdminFile();
      Map<String, Object> order = AdminOrders.next(kind.label(), to.address(), 1);
      order.put("from", from.address());
      order.put("max_fee", "1000000");
      order.put(
          "genesis_hash",
          from.node().get("/network/genesis/hash?chain=" + kind).path("genesis_hash").asString());
      NodeHttpClient.forAdminPort(admin.path("port").asInt(), admin.path("token").asString())
          .post("/v1/admin/transfers", order);
      return true;
    } catch (UncheckedIOException | OperatorError down) {
      return false;
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
