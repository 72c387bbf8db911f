package org.alphadelta.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;

/**
 * An etcd for the simulator, as its clients see it. A call takes effect at one instant, if a
 * majority of the members is up and has a leader. Faults can delay a call, or lose it or its
 * answer.
 *
 * <p>It needs no lock, because the simulator runs one thread at a time.
 */
public final class SimulatedEtcd implements Etcd, Register {
  private static final long TRIP_MILLIS = 1;
  private static final long ELECTION_MILLIS = 900;
  private static final long POLL_MILLIS = 50;

  /** The real client gives a call up after this time. */
  private static final long TIMEOUT_MILLIS = 3_000;

  private static final int LATEST_WRITE_MILLIS = 2_000;
  private static final int STRUCK_ONE_IN = 3;
  private static final long QUOTA_BYTES = 2L << 30;

  private record LateWrite(long dueMillis, Runnable write) {}

  private final int size;
  private final BiConsumer<String, Bytes> onStored;
  private final MonotonicClock clock = MonotonicClock.system();
  private final SortedMap<String, Bytes> values = new TreeMap<>();
  private final Set<Integer> killed = new HashSet<>();
  private final Set<Integer> frozen = new HashSet<>();
  private final List<Duration> delays = new ArrayList<>();
  private final List<SplittableRandom> losses = new ArrayList<>();
  private final List<SplittableRandom> holds = new ArrayList<>();
  private final Queue<LateWrite> late =
      new PriorityQueue<>(Comparator.comparingLong(LateWrite::dueMillis));
  private int leader;
  private long electedMillis = clock.millis();

  /** Creates an etcd whose members all run. {@code onStored} receives each write. */
  public SimulatedEtcd(int size, BiConsumer<String, Bytes> onStored) {
    this.size = size;
    this.onStored = onStored;
  }

  @Override
  public void start(int member) {
    changeMembers(() -> killed.remove(member));
  }

  @Override
  public void kill(int member) {
    changeMembers(
        () -> {
          killed.add(member);
          frozen.remove(member);
        });
  }

  @Override
  public void setFrozen(int member, boolean isFrozen) {
    changeMembers(isFrozen ? () -> frozen.add(member) : () -> frozen.remove(member));
  }

  private void changeMembers(Runnable change) {
    boolean hadQuorum = hasQuorum();
    change.run();
    if (hasQuorum() && !(hadQuorum && listRunning().contains(leader))) {
      leader = listRunning().getFirst();
      electedMillis = clock.millis() + ELECTION_MILLIS;
    }
  }

  private List<Integer> listRunning() {
    return IntStream.range(0, size)
        .boxed()
        .filter(member -> !killed.contains(member) && !frozen.contains(member))
        .toList();
  }

  private boolean hasQuorum() {
    return 2 * listRunning().size() > size;
  }

  private boolean hasLeader() {
    return hasQuorum() && clock.millis() >= electedMillis;
  }

  @Override
  public Runnable takeSnapshot() {
    Map<String, Bytes> snapshot = new TreeMap<>(values);
    return () -> {
      wipe();
      values.putAll(snapshot);
    };
  }

  @Override
  public void wipe() {
    late.clear();
    values.clear();
  }

  /** Delays each call, and returns how to end that. So do the next two methods. */
  public Runnable delayCalls(Duration by) {
    return addFault(delays, by);
  }

  /** Loses some requests, and the answers to others. */
  public Runnable loseAnswers(long seed) {
    return addFault(losses, new SplittableRandom(seed));
  }

  /** Applies some writes only after their caller has given up. */
  public Runnable holdWrites(long seed) {
    return addFault(holds, new SplittableRandom(seed));
  }

  private static <T> Runnable addFault(List<T> faults, T fault) {
    faults.add(fault);
    return () -> faults.remove(fault);
  }

  private static Optional<SplittableRandom> drawStrike(List<SplittableRandom> faults) {
    return faults.stream().filter(dice -> dice.nextInt(STRUCK_ONE_IN) == 0).findFirst();
  }

  @Override
  public Map<String, Bytes> read(String prefix, Admission admission) {
    Map<String, Bytes> found = call(() -> select(prefix));
    requireAdmitted(admission, found);
    return found;
  }

  private void requireAdmitted(Admission admission, Map<String, Bytes> found) {
    if (!admission.admits(list(), found)) {
      throw new Unavailable("the simulated etcd is another one", Unavailable.Kind.FOREIGN);
    }
  }

  private MemberList list() {
    return new MemberList(
        "1",
        IntStream.range(0, size)
            .mapToObj(at -> new MemberList.Member("" + at, "e" + at, List.of(), List.of(), false))
            .toList());
  }

  @Override
  public Optional<Map<String, Bytes>> commit(
      String prefix,
      Map<String, Optional<Bytes>> expected,
      Map<String, Bytes> writes,
      Admission admission) {
    Supplier<Optional<Map<String, Bytes>>> transaction =
        () -> {
          if (!expected.entrySet().stream()
              .allMatch(
                  one -> one.getValue().equals(Optional.ofNullable(values.get(one.getKey()))))) {
            return Optional.of(select(prefix));
          }
          values.putAll(writes);
          writes.forEach(onStored);
          return Optional.empty();
        };
    Optional<SplittableRandom> held = writes.isEmpty() ? Optional.empty() : drawStrike(holds);
    if (held.isPresent()) {
      long giveUpMillis = drawGiveUpMillis(held.get());
      late.add(
          new LateWrite(
              giveUpMillis + held.get().nextInt(LATEST_WRITE_MILLIS),
              () -> {
                var unused = transaction.get();
              }));
      throw giveUpAt(giveUpMillis);
    }
    Optional<Map<String, Bytes>> changed = call(transaction);
    requireAdmitted(admission, changed.orElse(Map.of()));
    return changed;
  }

  private Map<String, Bytes> select(String prefix) {
    return new TreeMap<>(values.subMap(prefix, prefix + Character.MAX_VALUE));
  }

  private <T> T call(Supplier<T> transaction) {
    long deadlineMillis = clock.millis() + TIMEOUT_MILLIS;
    sleep(TRIP_MILLIS);
    while (!hasLeader()) {
      if (clock.millis() >= deadlineMillis) {
        throw giveUpAt(deadlineMillis);
      }
      sleep(POLL_MILLIS);
    }
    // Nobody could have seen a late write before this call, so it need not be applied earlier.
    while (!late.isEmpty() && late.peek().dueMillis() <= clock.millis()) {
      late.remove().write().run();
    }
    Optional<SplittableRandom> loss = drawStrike(losses);
    if (loss.isPresent()) {
      if (loss.get().nextBoolean()) {
        var unused = transaction.get();
      }
      // The real client repeats a call that has no answer, so the second copy may find the first.
      if (loss.get().nextBoolean()) {
        throw giveUpAt(drawGiveUpMillis(loss.get()));
      }
      sleep(POLL_MILLIS);
    }
    T result = transaction.get();
    long answerMillis =
        clock.millis() + TRIP_MILLIS + delays.stream().mapToLong(Duration::toMillis).sum();
    if (answerMillis > deadlineMillis) {
      throw giveUpAt(deadlineMillis);
    }
    sleep(answerMillis - clock.millis());
    return result;
  }

  /**
   * A register may give up at any time. If it does so at once, more can happen before a late write.
   */
  private long drawGiveUpMillis(SplittableRandom dice) {
    return clock.millis() + (dice.nextInt(STRUCK_ONE_IN) == 0 ? TIMEOUT_MILLIS : TRIP_MILLIS);
  }

  private Unavailable giveUpAt(long millis) {
    sleep(millis - clock.millis());
    return new Unavailable("no answer from the simulated etcd");
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(Math.max(0, millis));
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw new Unavailable("interrupted");
    }
  }

  @Override
  public MemberStates inspect(Admission admission) {
    List<Integer> working = hasLeader() ? listRunning() : List.of();
    return new MemberStates(
        IntStream.range(0, size)
            .mapToObj(
                at ->
                    new MemberStates.Member(
                        "e" + at,
                        working.contains(at) ? MemberStates.State.WORKS : MemberStates.State.SILENT,
                        working.contains(at) && at == leader))
            .toList(),
        working.isEmpty() ? Optional.empty() : Optional.of(list()),
        values.values().stream().mapToLong(Bytes::length).sum(),
        QUOTA_BYTES);
  }

  @Override
  public void moveLeader() {
    leader = listRunning().stream().filter(at -> at != leader).findFirst().orElse(leader);
  }

  /** All clients share this object, and none has anything to release. */
  @Override
  public void close() {}
}
