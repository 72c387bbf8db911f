package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Queues clients behind a client that holds the permit, with a manual clock. */
@Timeout(60)
class ClientTimeShareTest {
  private final AtomicLong nanos = new AtomicLong(-5);
  private final ClientTimeShare turns =
      ClientTimeShare.ofProcessor(0.25, ProcessorDemand.alwaysBusy(), nanos::get);
  private final List<String> served = new CopyOnWriteArrayList<>();

  private Closeable take(String address) throws IOException {
    Client client = TrustedProxies.NONE.resolveClient(InetAddress.getByName(address));
    turns.acquire(client);
    long start = nanos.get();
    return () -> turns.releaseAndCharge(client, nanos.get() - start);
  }

  private Thread waiting(String address) {
    Thread client =
        Thread.ofPlatform()
            .daemon()
            .start(
                () -> {
                  try (Closeable permit = take(address)) {
                    served.add(address);
                  } catch (IOException e) {
                    served.add("dismissed");
                  }
                });
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(client::getState, Thread.State.TIMED_WAITING::equals);
    return client;
  }

  @Test
  void manyAddressesOfOneNetworkDelayAnotherByOneRequest() throws Exception {
    Closeable first = take("10.0.0.1");
    waiting("10.0.0.2");
    Thread last = waiting("10.0.0.3");
    waiting("10.0.1.1");

    first.close();
    last.join();

    assertThat(served).containsExactly("10.0.0.2", "10.0.1.1", "10.0.0.3");
  }

  @Test
  void anEvictedClientLeavesTheQueue() throws Exception {
    Closeable first = take("10.0.0.1");
    Thread dismissed = waiting("10.0.0.2");
    Thread next = waiting("10.0.0.3");

    dismissed.interrupt();
    dismissed.join();
    first.close();
    next.join();

    assertThat(served).containsExactly("dismissed", "10.0.0.3");
  }

  @Test
  void aLongRequestDelaysOnlyItsOwnAddress() throws Exception {
    try (Closeable first = take("10.0.0.1")) {
      nanos.addAndGet(ClientTimeShare.BURST_NANOS);
    }
    Thread next = waiting("10.0.0.1");
    take("10.0.0.2").close();
    take("10.0.1.1").close();
    take("127.0.0.1").close();
    take("::1").close();
    assertThat(served).isEmpty();

    nanos.addAndGet(ClientTimeShare.LONGEST_NANOS);
    next.join();
  }

  @Test
  void aStalledRequestBlocksOthersOnlyBriefly() throws Exception {
    take("10.0.0.1");
    nanos.addAndGet(ClientTimeShare.LONGEST_NANOS);

    take("10.0.0.1").close();
  }
}
