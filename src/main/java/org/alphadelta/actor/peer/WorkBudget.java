package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.wire.PeerClass;

/**
 * Processor time that peers may cause. It is spent by holder: a range of addresses of strangers, or
 * the key of another peer. Holders that want more than their class has share it equally, so that
 * none can take its class, whatever the number of its addresses, and connecting again refills
 * nothing. A peer in debt is read more slowly; nothing is lost. Any thread may call it; time comes
 * in as an argument.
 */
final class WorkBudget {
  /** What was not spent is saved for that long, by each holder and by a class. */
  static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

  private static final int WHOLE = 1_000;

  private final Map<PeerClass, Spending> classes = new EnumMap<>(PeerClass.class);

  WorkBudget() {
    for (PeerClass peerClass : PeerClass.values()) {
      classes.put(peerClass, new Spending());
    }
  }

  /**
   * Thousandths of one processor: for all strangers, for all pinned peers, and for each member, of
   * which there are as many as a committee has.
   */
  static int share(PeerClass peerClass) {
    return switch (peerClass) {
      case STRANGER -> 125;
      case PINNED -> 250;
      case MEMBER -> WHOLE;
    };
  }

  /** Charges work; returns how long its holder has to wait before it may cause more. */
  synchronized Duration spend(
      PeerClass peerClass, CostAccount holder, long workNanos, long nowNanos) {
    Spending spending = Objects.requireNonNull(classes.get(peerClass));
    long slice = workNanos * WHOLE / share(peerClass);
    long until =
        switch (peerClass) {
          case STRANGER, PINNED -> spending.shared(holder, slice, nowNanos);
          case MEMBER -> spending.of(holder, slice, nowNanos);
        };
    return Duration.ofNanos(Math.max(0, until - nowNanos));
  }

  /** The times up to which a class and its holders have paid. */
  private static final class Spending {
    private final Map<CostAccount, Long> paid = new HashMap<>();
    private Optional<Long> all = Optional.empty();

    /** A holder that waits for its class wants more too, so its time counts as paid up to then. */
    long shared(CostAccount holder, long slice, long now) {
      long until = Math.max(all(slice, now), of(holder, slice * sharers(holder, now), now));
      paid.put(holder, until);
      return until;
    }

    private long all(long slice, long now) {
      long until = Math.max(all.orElse(now - BURST_NANOS), now - BURST_NANOS) + slice;
      all = Optional.of(until);
      return until;
    }

    long of(CostAccount holder, long slice, long now) {
      // A holder that has saved all that can be saved is as good as unknown.
      paid.values().removeIf(until -> until <= now - BURST_NANOS);
      return paid.merge(holder, now - BURST_NANOS + slice, (until, fresh) -> until + slice);
    }

    /** Groups in debt and this one's, times holders of its group in debt and itself. */
    private long sharers(CostAccount holder, long now) {
      Set<Object> groups = new HashSet<>(Set.of(holder.group()));
      long ofItsGroup = 1;
      for (Map.Entry<CostAccount, Long> entry : paid.entrySet()) {
        CostAccount other = entry.getKey();
        if (entry.getValue() > now && !other.equals(holder)) {
          groups.add(other.group());
          ofItsGroup += other.group().equals(holder.group()) ? 1 : 0;
        }
      }
      return groups.size() * ofItsGroup;
    }
  }
}
