package org.alphadelta.node.cluster.machine;

import static org.alphadelta.node.cluster.machine.HolderPort.Unanswered.NO_HOLDER;
import static org.alphadelta.node.cluster.machine.HolderPort.Unanswered.OUTCOME_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.node.cluster.machine.HolderPort.AdminResponse;
import org.alphadelta.node.cluster.machine.MachineMessage.Content;
import org.alphadelta.node.cluster.machine.MachineMessage.ExecuteRequest;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestAnswered;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestDeclined;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestPart;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A holder and a standby, with a link in memory and a clock that only the test moves. */
@Timeout(30)
class MachinesTest {
  static final AdminRequest LARGE =
      new AdminRequest(
          "POST",
          List.of("v1", ""),
          List.of(new AdminRequest.QueryParameter("flag", "")),
          "none",
          Bytes.utf8("abc".repeat(GenesisParameters.MAX_FILE_BYTES / 3)),
          "alice",
          "m2");
  static final AdminResponse ACCEPTED = new AdminResponse(202, "text/plain", Bytes.utf8("done"));

  private static final Duration TIME_TO_BEGIN = Duration.ofSeconds(10);

  private final AtomicLong nanos = new AtomicLong();
  private final Map<String, MachineDirectory.Listed> database = new ConcurrentHashMap<>();
  private final Map<ListenAddress, Consumer<MachineMessage>> receivers = new ConcurrentHashMap<>();
  private final List<AdminRequest> executed = new CopyOnWriteArrayList<>();
  private volatile Predicate<Content> drops = content -> false;
  private volatile boolean isHeld = true;
  private final Host standby = new Host("m2");
  private final Host holder = new Host("m1");
  private final Runnable stop = serve(1);

  private final class Host implements MachineLink {
    final RecentVotes votes = new RecentVotes();
    final ListenAddress address;
    final FakeMachine machine;
    final Machines machines;

    Host(String name) {
      address = new ListenAddress(name, 1);
      machine = new FakeMachine(name, database);
      machine.publishOwnEntry(new MachineDirectory.Listed(address, false));
      machines = new Machines(this, machine, votes, nanos::get);
    }

    @Override
    public void open(Consumer<MachineMessage> receiver) {
      receivers.put(address, receiver);
    }

    @Override
    public void send(ListenAddress to, Content content) {
      Bytes sent = new MachineMessage(address, content).canonical();
      if (receivers.containsKey(address) && !drops.test(content)) {
        receivers
            .getOrDefault(to, lost -> {})
            .accept(Codec.forType(MachineMessage.class).decode(sent).orThrow());
      }
    }

    @Override
    public void close() {
      receivers.remove(address);
    }
  }

  @AfterEach
  void leave() {
    holder.machines.close();
    standby.machines.close();
  }

  private Runnable serve(long epoch) {
    return holder.machines.serveAdminRequests(
        epoch,
        () -> isHeld,
        (request, deadline) -> {
          executed.add(request);
          return ACCEPTED;
        });
  }

  private RequestDeadline deadline() {
    MonotonicClock clock = nanos::get;
    return new RequestDeadline(clock, clock.millis() + TIME_TO_BEGIN.toMillis());
  }

  private HolderPort.Outcome forward() {
    return standby.machines.holderPort().forward(LARGE, deadline());
  }

  /** Runs an action just before the first message of a kind, which is then lost or delivered. */
  private void atFirst(Class<?> kind, boolean isLost, Runnable action) {
    Predicate<Content> others = drops;
    AtomicBoolean seen = new AtomicBoolean();
    drops =
        content -> {
          if (kind.isInstance(content) && !seen.getAndSet(true)) {
            action.run();
            return isLost;
          }
          return others.test(content);
        };
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.plusMillis(1).toNanos());
  }

  @Test
  void repeatsALostUploadAndExecutesOnce() {
    atFirst(RequestPart.class, true, () -> pass(Duration.ofSeconds(3)));
    assertThat(forward()).isEqualTo(ACCEPTED);
    assertThat(executed).containsExactly(LARGE);
  }

  @Test
  void aDelayedOrderDoesNotExtendTheDeadline() {
    List<Duration> left = new CopyOnWriteArrayList<>();
    holder.machines.serveAdminRequests(
        1,
        () -> true,
        (request, deadline) -> {
          left.add(deadline.remaining());
          return ACCEPTED;
        });
    atFirst(ExecuteRequest.class, false, () -> pass(Duration.ofSeconds(4)));

    assertThat(forward()).isEqualTo(ACCEPTED);
    assertThat(left).containsExactly(Duration.ofMillis(5_999));
  }

  @Test
  void aSilentHolderHasExecutedNothing() {
    atFirst(RequestPart.class, true, () -> pass(TIME_TO_BEGIN));
    assertThat(forward()).isEqualTo(NO_HOLDER);
    assertThat(executed).isEmpty();
  }

  @Test
  void aLostAnswerLeavesTheOutcomeUnknown() {
    atFirst(
        RequestAnswered.class, true, () -> pass(TIME_TO_BEGIN.plus(HolderRoute.ANSWER_TIMEOUT)));
    assertThat(forward()).isEqualTo(OUTCOME_UNKNOWN);
    assertThat(executed).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextHolderGetsOnlyARequestThatWasNotExecuted(boolean wasExecuted) {
    atFirst(
        wasExecuted ? RequestAnswered.class : RequestPart.class,
        true,
        () -> {
          serve(2);
          stop.run(); // late, so it must not end the new term
          holder.machine.epoch = 2;
          standby.machine.epoch = 2;
        });
    assertThat(forward()).isEqualTo(wasExecuted ? OUTCOME_UNKNOWN : ACCEPTED);
    assertThat(executed).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stopped", "fenced", "new epoch", "new server", "late"})
  void theHolderDeclinesAnOrderThatIsOutOfDate(String reason) {
    atFirst(RequestDeclined.class, false, () -> pass(TIME_TO_BEGIN));
    atFirst(
        ExecuteRequest.class,
        false,
        () -> {
          switch (reason) {
            case "stopped" -> stop.run();
            case "fenced" -> isHeld = false;
            case "new epoch" -> serve(2);
            case "new server" -> holder.machine.server = "restored";
            default -> pass(TIME_TO_BEGIN);
          }
        });
    assertThat(forward()).isEqualTo(NO_HOLDER);
    assertThat(executed).isEmpty();
  }

  @Test
  void aStandbyLearnsTheVotesThatTheHolderHasSeen() {
    ChainId chain = new Samples(1).of(ChainId.class);
    holder.votes.record(chain, 5, Actors.v(1), true);
    holder.votes.record(chain, 7, Actors.v(1), true);
    holder.votes.record(chain, 7, Actors.v(2), false);
    await()
        .until(
            () ->
                LongStream.range(0, 9)
                    .allMatch(
                        at ->
                            standby
                                .votes
                                .votesAt(chain, at)
                                .equals(holder.votes.votesAt(chain, at))));
  }

  @Test
  void forgetsTheStatusOfEachMachineSeparately() {
    try (Machines third = new Host("m3").machines) {
      await().until(() -> standby.machine.knows().equals(List.of("m1", "m3")));
    }
    pass(StatusExchange.LIFETIME);
    await().until(() -> standby.machine.knows().equals(List.of("m1")));
  }

  @Test
  void aSecondPrimaryThatHasGoneOnAnsweringOutlastsASilence() {
    await().until(() -> !standby.machine.knows().isEmpty());
    holder.machine.server = "second primary";
    for (int poll = 1; poll <= StatusExchange.CONFIRMATIONS; poll++) {
      holder.machine.polls = poll;
      await().until(() -> standby.machine.others.contains(holder.machine.view()));
    }
    pass(StatusExchange.UNCONFIRMED_LIFETIME.multipliedBy(2));
    standby.machine.others = List.of();
    await().until(() -> standby.machine.others.contains(holder.machine.view()));
  }

  @Test
  void answersAMachineThatItsDatabaseDoesNotList() {
    await().until(() -> !holder.machine.knows().isEmpty());
    database.remove("m2");
    holder.machine.server = "second primary";
    await()
        .until(
            () ->
                standby.machine.others.stream()
                    .anyMatch(standby.machine.view()::usesOtherServerThan));
  }

  @Test
  void aWaitingRequestRunsOnItsOwnMachineOnceThatHoldsTheSeat() {
    AdminResponse local = new AdminResponse(202, "text/plain", Bytes.utf8("here"));
    stop.run();
    atFirst(
        RequestDeclined.class,
        false,
        () -> standby.machines.serveAdminRequests(2, () -> true, (request, deadline) -> local));

    assertThat(forward()).isEqualTo(local);
    assertThat(executed).isEmpty();
  }

  @Test
  void aFormerHolderForwardsItsOwnRequests() {
    standby.machines.serveAdminRequests(
        0,
        () -> false,
        (request, deadline) -> {
          throw new AssertionError("fenced");
        });

    assertThat(forward()).isEqualTo(ACCEPTED);
  }

  @ParameterizedTest
  @ValueSource(ints = {202, 409, 503})
  void anErrorAtTheEndOfATermIsAnUnknownOutcomeAndIsNotRepeated(int status) {
    AdminResponse response = new AdminResponse(status, "text/plain", Bytes.EMPTY);
    holder.machines.serveAdminRequests(
        1,
        () -> true,
        (request, deadline) -> {
          serve(2);
          return response;
        });

    assertThat(holder.machines.holderPort().forward(LARGE, deadline()))
        .isEqualTo(status == 202 ? response : OUTCOME_UNKNOWN);
    assertThat(executed).isEmpty();
  }
}
