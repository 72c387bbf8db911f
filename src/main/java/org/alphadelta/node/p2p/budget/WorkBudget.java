package org.alphadelta.node.p2p.budget;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Limits the CPU time that peers can make this node spend. The node reads more slowly from a peer
 * that is over its budget, but drops none of its messages. Thread-safe.
 *
 * <p>Time is charged to a {@link CostAccount}, such as an IP range, so reconnecting does not reset
 * a budget. All untrusted peers share one budget, and all configured peers share another. A shared
 * budget is divided among the active accounts, so a single peer cannot starve the others.
 */
public final class WorkBudget {
  /**
   * The maximum unused CPU time, in nanoseconds, that a budget can save up while its peers are
   * idle. The saved time allows a later burst.
   */
  public static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  private static final int WHOLE = 1_000;

  private final Map<PeerClass, Spending> classes = new EnumMap<>(PeerClass.class);
  private final ProcessorDemand demand;

  public WorkBudget(ProcessorDemand demand) {
    this.demand = demand;
  }

  /**
   * Returns the CPU budget for this class of peer, in thousandths of one core, while consensus
   * needs the processor. All untrusted peers share one budget, all configured peers share another,
   * and each committee member has its own.
   */
  public static int cpuSharePermille(PeerClass peerClass) {
    return switch (peerClass) {
      case UNTRUSTED -> 125;
      case PINNED -> 250;
      case MEMBER -> WHOLE;
    };
  }

  /**
   * Charges CPU time to a peer's budget. Returns how long the node must pause before it does more
   * work for that peer, which is zero while the peer is within its budget.
   */
  public synchronized Duration chargeCpu(
      PeerClass peerClass, CostAccount holder, long workNanos, long nowNanos) {
    Spending spending = classes.computeIfAbsent(peerClass, first -> new Spending(nowNanos));
    long slice = demand.budgetCostNanos(workNanos, (double) cpuSharePermille(peerClass) / WHOLE);
    long owed =
        switch (peerClass) {
          case UNTRUSTED, PINNED -> spending.chargeSharedBudget(holder, slice, nowNanos);
          case MEMBER -> spending.bucketFor(holder, nowNanos).charge(slice, nowNanos);
        };
    return Duration.ofNanos(Math.max(0, owed));
  }

  /**
   * The CPU time used by one class of peers (such as all untrusted peers), in total and per {@link
   * CostAccount}.
   */
  private static final class Spending {
    private final Map<CostAccount, TokenBucket> accounts = new HashMap<>();
    private final TokenBucket all;

    Spending(long now) {
      all = new TokenBucket(BURST_NANOS, now);
    }

    /**
     * Charges CPU time both to a peer's own account and to the budget that its whole class of peers
     * shares. Returns the nanoseconds that the peer must wait until neither is overdrawn.
     */
    long chargeSharedBudget(CostAccount holder, long slice, long now) {
      TokenBucket own = bucketFor(holder, now);
      long owed = own.charge(slice * shareDivisor(holder, now), now);
      return own.charge(Math.max(0, all.charge(slice, now) - owed), now);
    }

    TokenBucket bucketFor(CostAccount holder, long now) {
      TokenBucket known = accounts.get(holder);
      if (known != null) {
        return known;
      }
      // An account with full credit is the same as a new account, so it can be dropped.
      accounts.values().removeIf(bucket -> bucket.requiredWaitNanos(now) == -BURST_NANOS);
      return accounts.computeIfAbsent(holder, unknown -> new TokenBucket(BURST_NANOS, now));
    }

    /**
     * Returns the number by which the shared CPU budget is divided to get the part of the account
     * {@code holder}. The budget is split equally among the active groups (such as subnets), and
     * then among the active accounts (such as IP ranges) of each group. So with 3 active groups and
     * 2 active accounts in this account's group, the result is 6.
     */
    private long shareDivisor(CostAccount holder, long now) {
      Set<Object> groups = new HashSet<>(Set.of(holder.group()));
      long ofItsGroup = 1;
      for (Map.Entry<CostAccount, TokenBucket> entry : accounts.entrySet()) {
        CostAccount other = entry.getKey();
        if (entry.getValue().requiredWaitNanos(now) > 0 && !other.equals(holder)) {
          groups.add(other.group());
          ofItsGroup += other.group().equals(holder.group()) ? 1 : 0;
        }
      }
      return groups.size() * ofItsGroup;
    }
  }
}
