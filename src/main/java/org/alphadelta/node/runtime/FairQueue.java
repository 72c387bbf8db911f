package org.alphadelta.node.runtime;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Shares one budget of time among accounts whose work differs in cost, and whose cost is known only
 * afterwards. All times are nanoseconds, and the caller passes in the clock. Not thread-safe.
 *
 * <p>The time that passes is paid out in equal parts to the groups (such as subnets) that have work
 * or debts, and in each group to such accounts (such as addresses). Finished work is charged to its
 * account. Accounts without debt are served round-robin. So the account that has caused a debt
 * waits for it, and a client with cheap requests is served meanwhile. A queue that only ordered its
 * items would not do that, because such a client is absent between two of its requests.
 *
 * <p>A new account gains little: it has no credit, and nobody is served while {@link
 * #MAX_INDEBTED_GROUPS} groups are in debt. An account without work or debt is forgotten. Time that
 * nobody wants is saved up to a burst, and pays for work for which no other account has to wait.
 *
 * @param <T> a piece of work
 */
public final class FairQueue<T> {
  /** With this many groups in debt, everybody waits. That bounds the overdraft and the memory. */
  static final int MAX_INDEBTED_GROUPS = 32;

  /** With this many of its accounts in debt, a whole group waits. */
  static final int MAX_INDEBTED_ACCOUNTS = 4;

  /** The part of the budget that belongs to an account, to a group, or to all groups. */
  private static final class Share {
    /** Empty for an account. */
    final Map<Object, Share> parts = new LinkedHashMap<>();

    /** An account's credit, or its debt if negative. */
    long balance;

    /** The pieces of an account's work that are queued or not yet charged. */
    int open;

    /** The time that this share can still take. */
    long room;

    int partsWithRoom;
    int partsInDebt;

    /** Forgets idle parts, limits all credit together to {@code burst}, and recounts. */
    void refresh(long burst) {
      balance = Math.min(balance, burst);
      room = Math.max(0, (open > 0 ? burst : 0) - balance);
      partsWithRoom = 0;
      partsInDebt = 0;
      long burstOfPart = burst / Math.max(1, parts.size());
      for (Iterator<Share> all = parts.values().iterator(); all.hasNext(); ) {
        Share part = all.next();
        part.refresh(burstOfPart);
        room += part.room;
        partsWithRoom += part.room > 0 ? 1 : 0;
        partsInDebt += part.balance < 0 || part.partsInDebt > 0 ? 1 : 0;
        if (part.parts.isEmpty() && part.open == 0 && part.balance >= 0) {
          all.remove();
        }
      }
    }

    /** Divides {@code nanos}, which must fit the room, equally among the parts that have room. */
    void pay(long nanos) {
      room -= nanos;
      if (parts.isEmpty()) {
        balance += nanos;
        return;
      }
      for (long left = nanos; left > 0; ) {
        long each = Math.max(1, left / partsWithRoom);
        for (Share part : parts.values()) {
          long paid = Math.min(Math.min(each, left), part.room);
          if (paid > 0) {
            part.pay(paid);
            left -= paid;
            partsWithRoom -= part.room == 0 ? 1 : 0;
          }
        }
      }
    }

    /** Returns the pay after which some account has no more debt, or no more room. */
    long nanosUntilChange() {
      long least = balance < 0 ? -balance : room;
      for (Share part : parts.values()) {
        if (part.room > 0) {
          least = Math.min(least, partsWithRoom * part.nanosUntilChange());
        }
      }
      return least;
    }

    Share part(Object key) {
      return Objects.requireNonNull(parts.get(key));
    }
  }

  private final long burstNanos;
  private final long maxDebtNanos;
  private final GroupedQueue<T> waiting = new GroupedQueue<>();
  private final Share all = new Share();
  private long savedNanos;
  private long paidUntilNanos;

  /**
   * Creates an empty queue.
   *
   * @param burstNanos the most time that is saved while nobody wants it, and also the most credit
   *     that the accounts with work have together
   * @param maxDebtNanos the most that an account can owe. A caller may measure elapsed time, which
   *     includes any wait for a disk that hangs, and any pause of the process.
   */
  public FairQueue(long burstNanos, long maxDebtNanos, long nowNanos) {
    this.burstNanos = burstNanos;
    this.maxDebtNanos = maxDebtNanos;
    this.savedNanos = burstNanos;
    this.paidUntilNanos = nowNanos;
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Adds work behind the other work of its account. */
  public void add(CostAccount account, T work, long nowNanos) {
    openWork(account, nowNanos);
    waiting.add(account, work);
  }

  /** Adds the rest of unfinished work before the other work of its account. */
  void addFirst(CostAccount account, T work, long nowNanos) {
    openWork(account, nowNanos);
    waiting.addFirst(account, work);
  }

  /** Removes work that is still queued. */
  public void remove(CostAccount account, T work, long nowNanos) {
    waiting.remove(account, work);
    charge(account, 0, nowNanos);
  }

  /** Removes the next work that may start now. The caller must {@link #charge} for it once. */
  public Optional<T> poll(long nowNanos) {
    payOut(nowNanos);
    return waiting.removeNext(this::mayStart);
  }

  /** Ends a piece of work, and charges its account. */
  public void charge(CostAccount account, long costNanos, long nowNanos) {
    chargeAtLeast(account, costNanos, 0, nowNanos);
  }

  /** Like {@link #charge}. {@code leastNanos} is not measured, so all of it may be owed. */
  void chargeAtLeast(CostAccount account, long costNanos, long leastNanos, long nowNanos) {
    payOut(nowNanos);
    Share own = all.part(account.group()).part(account.holder());
    own.open--;
    long lowest = Math.min(-maxDebtNanos, Math.min(0, own.balance) - leastNanos);
    own.balance -= Math.max(costNanos, leastNanos);
    if (own.balance > 0 && own.open == 0) {
      savedNanos = Math.min(burstNanos, savedNanos + own.balance);
      own.balance = 0;
    } else if (own.balance < 0 && !waiting.hasAccount(other -> !other.equals(account))) {
      long covered = Math.min(savedNanos, -own.balance);
      savedNanos -= covered;
      own.balance += covered;
    }
    own.balance = Math.max(own.balance, lowest);
  }

  /**
   * Returns how long to wait before the next {@link #poll}, or empty if nothing is queued. No work
   * may start earlier, unless another call changes the queue.
   */
  public Optional<Long> delayUntilNextNanos(long nowNanos) {
    payOut(nowNanos);
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(waiting.hasAccount(this::mayStart) ? 0 : all.nanosUntilChange());
  }

  /** Returns the number of accounts that the queue remembers. */
  int countAccounts() {
    return all.parts.values().stream().mapToInt(group -> group.parts.size()).sum();
  }

  private void openWork(CostAccount account, long nowNanos) {
    payOut(nowNanos);
    Share group = all.parts.computeIfAbsent(account.group(), first -> new Share());
    group.parts.computeIfAbsent(account.holder(), first -> new Share()).open++;
  }

  private boolean mayStart(CostAccount account) {
    Share group = all.part(account.group());
    return all.partsInDebt < MAX_INDEBTED_GROUPS
        && group.partsInDebt < MAX_INDEBTED_ACCOUNTS
        && group.part(account.holder()).balance >= 0;
  }

  private void payOut(long nowNanos) {
    long elapsed = nowNanos - paidUntilNanos;
    paidUntilNanos = nowNanos;
    all.refresh(burstNanos);
    if (elapsed > 0) {
      long paid = Math.min(elapsed, all.room);
      all.pay(paid);
      all.refresh(burstNanos);
      savedNanos = Math.min(burstNanos, savedNanos + elapsed - paid);
    }
  }
}
