package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.alphadelta.core.TokenBucket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Connections that each have one request at a time, and one server, in virtual time. */
class FairQueueTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long BURST = 250 * MILLI;
  private static final int MOST_DEBTORS =
      FairQueue.MAX_INDEBTED_GROUPS * FairQueue.MAX_INDEBTED_ACCOUNTS;

  private final FairQueue<Connection> queue = new FairQueue<>(BURST, SECOND, 0);
  private final List<Connection> connections = new ArrayList<>();
  private final Map<CostAccount, Long> charged = new HashMap<>();

  /** Its debt is the most by which the work of any period has exceeded the budget. */
  private final TokenBucket budget = new TokenBucket(0, 0);

  private long now;
  private long highestCost;
  private int names;

  /** The charge for each nanosecond of work: 4 on a busy node, and 1 on an idle one. */
  private int price = 4;

  private static final class Connection {
    final Supplier<CostAccount> accounts;
    final long work;
    final long pause;
    CostAccount account;
    long dueAt;
    boolean isQueued;
    long served;

    Connection(Supplier<CostAccount> accounts, long work, long pause) {
      this.accounts = accounts;
      this.account = accounts.get();
      this.work = work;
      this.pause = pause;
    }
  }

  private Connection connect(Supplier<CostAccount> accounts, long work, long pause) {
    connections.add(new Connection(accounts, work, pause));
    return connections.getLast();
  }

  private Connection connect(Object subnet, Object address, long work, long pause) {
    return connect(() -> new CostAccount(subnet, address), work, pause);
  }

  private void advanceTo(long time) {
    connections.stream()
        .filter(one -> !one.isQueued && one.dueAt <= time)
        .sorted((one, other) -> Long.compare(one.dueAt, other.dueAt))
        .forEach(
            one -> {
              now = Math.max(now, one.dueAt);
              one.isQueued = true;
              one.account = one.accounts.get();
              queue.add(one.account, one, now);
            });
    now = time;
  }

  /** Checks the budget, the memory and {@code property} after every step. */
  private void run(long nanos, Runnable property) {
    for (long end = now + nanos; now < end; ) {
      advanceTo(now);
      long delay = queue.delayUntilNextNanos(now).orElse(SECOND);
      Optional<Connection> next = queue.poll(now);
      assertThat(next.isPresent()).isEqualTo(delay == 0);
      if (next.isPresent()) {
        serve(next.get());
      } else {
        advanceTo(
            connections.stream()
                .filter(one -> !one.isQueued)
                .mapToLong(one -> one.dueAt)
                .reduce(now + delay, Math::min));
      }
      assertThat(budget.requiredWaitNanos(now))
          .isLessThanOrEqualTo(2 * BURST + Math.min(charged.size(), MOST_DEBTORS) * highestCost);
      assertThat(queue.countAccounts()).isLessThanOrEqualTo(connections.size() + MOST_DEBTORS);
      property.run();
    }
  }

  private void run(long nanos) {
    run(nanos, () -> {});
  }

  private void serve(Connection one) {
    advanceTo(now + one.work);
    long cost = price * one.work;
    queue.charge(one.account, cost, now);
    budget.charge(cost, now);
    charged.merge(one.account, cost, Long::sum);
    highestCost = Math.max(highestCost, cost);
    one.served++;
    one.isQueued = false;
    one.dueAt = now + one.pause;
  }

  private long chargedTo(Object subnet) {
    return charged.entrySet().stream()
        .filter(entry -> entry.getKey().group().equals(subnet))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private static long spread(LongStream values) {
    LongSummaryStatistics all = values.summaryStatistics();
    return all.getMax() - all.getMin();
  }

  static LongStream seeds() {
    return LongStream.range(0, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void busySubnetsAndTheirAddressesAreChargedAlikeWhateverTheirRequestsCost(long seed) {
    Random random = new Random(seed);
    int[] addresses = random.ints(random.nextInt(2, 6), 1, 4).toArray();
    for (int subnet = 0; subnet < addresses.length; subnet++) {
      for (int address = 0; address < addresses[subnet]; address++) {
        for (int i = random.nextInt(2, 5); i > 0; i--) {
          connect(subnet, address, (MILLI / 10) << random.nextInt(7), 0);
        }
      }
    }
    run(
        10 * SECOND,
        () -> {
          LongStream subnets = LongStream.range(0, addresses.length);
          assertThat(spread(subnets.map(subnet -> chargedTo((int) subnet))))
              .isLessThan(BURST + 3 * highestCost);
          LongStream ofFirst = LongStream.range(0, addresses[0]);
          assertThat(
                  spread(ofFirst.map(i -> charged.getOrDefault(new CostAccount(0, (int) i), 0L))))
              .isLessThan(BURST + highestCost);
        });
    assertThat(charged.values().stream().mapToLong(Long::longValue).sum())
        .isGreaterThan(9 * SECOND);
  }

  /** The cheap client is not in the queue for a millisecond after each of its responses. */
  @ParameterizedTest(name = "price {0}, {1} subnets, {2} addresses, {3} connections, near: {4}")
  @CsvSource({
    "4, 1, 1, 1, false, 0.4",
    "4, 1, 1, 1, true, 0.4",
    "4, 1, 1, 50, false, 0.4",
    "4, 1, 100, 1, false, 0.4",
    "4, 20, 1, 1, false, 0.03",
    "1, 1, 1, 1, false, 0.3",
    "1, 1, 1, 50, true, 0.3"
  })
  void requestsThatCostAThousandTimesMoreLeaveACheapClientItsPartOfTheTime(
      int price, int subnets, int addresses, int each, boolean isNear, double leastPart) {
    this.price = price;
    Connection cheap = connect(isNear ? 0 : "other", "cheap", MILLI / 8, MILLI);
    run(5 * SECOND);
    long alonePerSecond = cheap.served / 5;
    for (int i = 0; i < subnets * addresses * each; i++) {
      connect(i % subnets, i % addresses, 125 * MILLI, MILLI);
    }
    cheap.served = 0;

    run(20 * SECOND);

    assertThat(chargedTo(0)).isGreaterThan(8 * SECOND / subnets);
    assertThat(cheap.served / 20.0).isGreaterThan(leastPart * alonePerSecond);
  }

  @ParameterizedTest
  @Tag("campaign")
  @CsvSource({"true, 1", "true, 100", "false, 1", "false, 100"})
  void aNewAddressForEachRequestBreaksNoLimitAndStarvesNobody(boolean isNewSubnet, long millis) {
    for (int i = 0; i < 8; i++) {
      connect(
          () -> new CostAccount(isNewSubnet ? "subnet " + names : "subnet", names++),
          millis * MILLI,
          0);
    }
    Connection honest = connect("honest", 1, MILLI / 8, MILLI);

    run(millis * SECOND);

    assertThat(honest.served).isGreaterThanOrEqualTo(connections.getFirst().served / 2);
  }

  @Test
  void anHourOfSilenceSavesOnlyABurst() {
    connect("subnet", 1, MILLI, 0);
    connect("subnet", 1, MILLI, 0);
    run(SECOND);
    now += 3_600 * SECOND;
    charged.clear();

    run(SECOND);

    assertThat(chargedTo("subnet")).isBetween(SECOND, SECOND + 2 * BURST + highestCost);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 200", "10, 1", "10, 20"})
  void anIdleNodeGivesAllOfItsTime(int subnets, long millis) {
    price = 1;
    for (int i = 0; i < subnets; i++) {
      connect(i, i, millis * MILLI, 0);
    }
    run(5 * SECOND);
    assertThat(charged.values().stream().mapToLong(Long::longValue).sum())
        .isGreaterThan(now * 95 / 100);
  }

  @Test
  void workThatHasWaitedForAHungDiskDelaysOnlyItsAccountAndOnlyBriefly() {
    Connection unlucky = connect("subnet", 1, 0, 0);
    Connection other = connect("subnet", 2, 0, 0);
    queue.add(unlucky.account, unlucky, 0);
    queue.add(unlucky.account, unlucky, 0);
    assertThat(queue.poll(0)).contains(unlucky);
    queue.charge(unlucky.account, 60 * SECOND, 0);

    queue.add(other.account, other, 0);
    assertThat(queue.poll(0)).contains(other);
    queue.charge(other.account, 0, 0);
    assertThat(queue.poll(SECOND - 1)).isEmpty();
    assertThat(queue.poll(SECOND)).contains(unlucky);
  }

  @Test
  void removedWorkLeavesNoAccountBehind() {
    Connection gone = connect("subnet", 1, 0, 0);
    queue.add(gone.account, gone, 0);
    queue.remove(gone.account, gone, MILLI);

    assertThat(queue.poll(MILLI)).isEmpty();
    assertThat(queue.countAccounts()).isZero();
  }
}
