package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.TimeDebt;
import org.alphadelta.wire.PeerClass;

/**
 * Limits the CPU time that peers can make this node spend. A peer that is over its budget is read
 * more slowly, but none of its messages is dropped. Thread-safe.
 *
 * <p>Time is charged to a {@link CostAccount}, so reconnecting does not reset a budget. Busy
 * accounts share their class's budget equally, so a single peer cannot starve its class.
 */
final class WorkBudget {
  /**
   * The maximum unused CPU time, in nanoseconds, that an idle account or peer class can save up for
   * a burst.
   */
  static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  private static final int WHOLE = 1_000;

  private final Map<PeerClass, Spending> classes = new EnumMap<>(PeerClass.class);

  /**
   * Returns the budget in thousandths of one core. Untrusted peers share one budget, pinned peers
   * share another, and each committee member has its own.
   */
  static int share(PeerClass peerClass) {
    return switch (peerClass) {
      case STRANGER -> 125;
      case PINNED -> 250;
      case MEMBER -> WHOLE;
    };
  }

  /**
   * Charges CPU time to an account. Returns how long the account must wait before it may cause more
   * work.
   */
  synchronized Duration spend(
      PeerClass peerClass, CostAccount holder, long workNanos, long nowNanos) {
    Spending spending = classes.computeIfAbsent(peerClass, first -> new Spending(nowNanos));
    long slice = workNanos * WHOLE / share(peerClass);
    long owed =
        switch (peerClass) {
          case STRANGER, PINNED -> spending.shared(holder, slice, nowNanos);
          case MEMBER -> spending.of(holder, nowNanos).charge(slice, nowNanos);
        };
    return Duration.ofNanos(Math.max(0, owed));
  }

  /** The CPU time used by one peer class as a whole, and by each account in that class. */
  private static final class Spending {
    private final Map<CostAccount, TimeDebt> accounts = new HashMap<>();
    private final TimeDebt all;

    Spending(long now) {
      all = new TimeDebt(BURST_NANOS, now);
    }

    /**
     * Charges CPU time to an account and to its peer class. The account must wait at least until
     * the class is within its budget again.
     */
    long shared(CostAccount holder, long slice, long now) {
      TimeDebt own = of(holder, now);
      long owed = own.charge(slice * sharers(holder, now), now);
      return own.charge(Math.max(0, all.charge(slice, now) - owed), now);
    }

    TimeDebt of(CostAccount holder, long now) {
      // An account with full credit is the same as a new account, so it can be dropped.
      accounts.values().removeIf(debt -> debt.owedNanos(now) == -BURST_NANOS);
      return accounts.computeIfAbsent(holder, unknown -> new TimeDebt(BURST_NANOS, now));
    }

    /**
     * Returns the number by which the class's CPU budget is divided to get this account's share. It
     * is the number of busy groups times the number of busy accounts in this account's group.
     */
    private long sharers(CostAccount holder, long now) {
      Set<Object> groups = new HashSet<>(Set.of(holder.group()));
      long ofItsGroup = 1;
      for (Map.Entry<CostAccount, TimeDebt> entry : accounts.entrySet()) {
        CostAccount other = entry.getKey();
        if (entry.getValue().owedNanos(now) > 0 && !other.equals(holder)) {
          groups.add(other.group());
          ofItsGroup += other.group().equals(holder.group()) ? 1 : 0;
        }
      }
      return groups.size() * ofItsGroup;
    }
  }
}
