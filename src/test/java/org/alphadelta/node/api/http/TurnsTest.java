package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.net.InetAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The clock is manual, so a client that is wrongly made to pause never gets its turn. */
@Timeout(120)
class TurnsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final ProcessorDemand demand = new ProcessorDemand(nanos::get);
  private final ClientTimeShare share = ClientTimeShare.ofProcessor(0.25, demand, nanos::get);
  private Turns turns = new Turns(share, nanos::get, Duration.ofDays(1));
  private final CompletableFuture<String> reply = new CompletableFuture<>();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  private void serve(String address, Function<Turn, ?> handler) {
    try {
      turns.runRateLimited(
          TrustedProxies.NONE.resolveClient(InetAddresses.forString(address)),
          activity -> {},
          turn -> handler.apply(turn) instanceof Answer answer ? answer : answer(0));
    } catch (ProblemException busy) {
      seen.add("dismissed");
    }
  }

  private static Answer answer(int bytes) {
    return Answer.of(Status.OK, "text/plain", Bytes.of(new byte[bytes]));
  }

  /** Returns once the request is blocked or has ended. */
  private Thread start(String address, Function<Turn, ?> handler) {
    Thread thread = Thread.ofPlatform().daemon().start(() -> serve(address, handler));
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(5))
        .until(
            thread::getState,
            state -> state != Thread.State.RUNNABLE && state != Thread.State.BLOCKED);
    return thread;
  }

  private Thread submit(String address) {
    return start(
        address,
        turn -> turn.submit(1, () -> CompletableFuture.completedFuture(seen.add(address))));
  }

  @Test
  void waitingIsFreeAndHoldsNobodyUp() throws InterruptedException {
    demand.beginWork();
    Thread waiting = start("10.0.0.1", turn -> seen.add(turn.await(reply)));
    Thread submitting = start("10.0.0.1", turn -> seen.add(turn.submit(1, () -> reply)));
    serve("10.0.0.2", turn -> seen.add("other"));
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    reply.complete("reply");
    waiting.join();
    submitting.join();
    serve("10.0.0.1", turn -> seen.add("next"));
    assertThat(seen).containsExactly("other", "reply", "reply", "next");
  }

  @Test
  void remoteQueriesAreBoundedAndTheirWaitIsFree() throws InterruptedException {
    demand.beginWork();
    for (int i = 0; i < Turns.SLOTS; i++) {
      start("10.0.0.1", turn -> turn.query(() -> reply));
    }
    Thread surplus =
        start(
            "10.0.0.1",
            turn -> turn.query(() -> CompletableFuture.completedFuture(seen.add("surplus"))));
    serve(
        "127.0.0.1",
        turn -> turn.query(() -> CompletableFuture.completedFuture(seen.add("local"))));
    submit("10.0.0.2").join();

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    reply.complete("reply");
    surplus.join();
    serve("10.0.0.1", turn -> seen.add("next"));

    assertThat(seen).containsExactly("local", "10.0.0.2", "surplus", "next");
  }

  @Test
  void aQueryThatGetsNoSlotInTimeIsDismissedAndKeepsNone() throws InterruptedException {
    turns = new Turns(share, nanos::get, Duration.ZERO);
    CompletableFuture<String> first = new CompletableFuture<>();
    Thread answered = start("10.0.0.1", turn -> turn.query(() -> first));
    for (int i = 1; i < Turns.SLOTS; i++) {
      start("10.0.0.1", turn -> turn.query(() -> reply));
    }
    start("10.0.0.2", turn -> seen.add(turn.query(() -> first)));

    first.complete("served");
    answered.join();
    serve("10.0.0.2", turn -> seen.add(turn.query(() -> first)));
    reply.complete("reply");

    assertThat(seen).containsExactly("dismissed", "served");
  }

  @Test
  void eachQueryIsCharged() throws InterruptedException {
    demand.beginWork();
    reply.complete("reply");
    Thread paused =
        start(
            "10.0.0.1",
            turn -> {
              for (long i = 0; i < ClientTimeShare.BURST_NANOS / Turns.QUERY_NANOS / 3; i++) {
                turn.query(() -> reply);
              }
              return seen.add("done");
            });

    assertThat(seen).isEmpty();
    nanos.addAndGet(ClientTimeShare.BURST_NANOS);
    paused.join();
  }

  @Test
  void anIdleNodeDoesNotPause() {
    for (int i = 0; i < 10; i++) {
      serve("10.0.0.1", turn -> nanos.addAndGet(ClientTimeShare.BURST_NANOS));
    }
    assertThat(seen).isEmpty();
  }

  @Test
  void eachSubmittedTransactionIsCharged() throws InterruptedException {
    demand.beginWork();
    reply.complete("reply");
    int many = (int) (ClientTimeShare.BURST_NANOS / Turns.TRANSACTION_NANOS / 3);
    Thread paused = start("10.0.0.1", turn -> seen.add(turn.submit(many, () -> reply)));
    assertThat(seen).isEmpty();
    nanos.addAndGet(ClientTimeShare.BURST_NANOS);
    paused.join();
  }

  @Test
  void aRequestThatIsDismissedAfterItsSubmissionStillGetsTheResult() throws InterruptedException {
    demand.beginWork();
    reply.complete("accepted");
    int many = (int) (ClientTimeShare.BURST_NANOS / Turns.TRANSACTION_NANOS);
    Thread paused = start("10.0.0.1", turn -> seen.add(turn.submit(many, () -> reply)));

    paused.interrupt();
    paused.join();

    assertThat(seen).containsExactly("accepted");
  }

  @Test
  void submissionsAreBoundedAndGoRoundRobin() throws InterruptedException {
    CompletableFuture<String> first = new CompletableFuture<>();
    start("10.0.0.1", turn -> turn.submit(1, () -> first));
    for (int i = 1; i < Turns.SLOTS; i++) {
      start("10.0.0.1", turn -> turn.submit(1, () -> reply));
    }
    Thread dismissed = submit("10.0.0.1");
    submit("10.0.0.2");
    Thread last = submit("10.0.0.3");
    submit("10.0.1.1");
    submit("127.0.0.1").join();
    dismissed.interrupt();
    dismissed.join();

    first.complete("reply");
    last.join();
    reply.complete("reply");

    assertThat(seen).containsExactly("127.0.0.1", "dismissed", "10.0.0.2", "10.0.1.1", "10.0.0.3");
  }

  @Test
  void theBytesOfAResponseAreCharged() throws InterruptedException {
    demand.beginWork();
    serve("10.0.0.1", turn -> answer((int) (ClientTimeShare.BURST_NANOS / Turns.BYTE_NANOS / 3)));
    Thread paused = start("10.0.0.1", turn -> seen.add("next"));
    assertThat(seen).isEmpty();
    nanos.addAndGet(ClientTimeShare.BURST_NANOS);
    paused.join();
  }

  @Test
  void anAddressThatHasHeldAllSlotsLeavesThemToOneThatHasWaited() throws InterruptedException {
    List<Thread> holders = new ArrayList<>();
    for (int i = 0; i < Turns.SLOTS; i++) {
      holders.add(start("10.0.0.1", turn -> turn.submit(1, () -> reply)));
    }
    CompletableFuture<String> own = new CompletableFuture<>();
    start("10.0.1.1", turn -> turn.submit(1, () -> own));
    List<Thread> others = new ArrayList<>();
    for (int i = 0; i < 2 * Turns.SLOTS; i++) {
      others.add(start("10.0.1.1", turn -> turn.submit(1, () -> own)));
    }
    nanos.addAndGet(ClientTimeShare.BURST_NANOS);
    reply.complete("reply");
    for (Thread holder : holders) {
      holder.join();
    }
    Thread greedy = submit("10.0.0.1");

    own.complete("reply");
    for (Thread other : others) {
      other.join();
    }

    assertThat(seen).isEmpty();
    nanos.addAndGet(ClientTimeShare.BURST_NANOS);
    greedy.join();
  }
}
