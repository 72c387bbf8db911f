package org.alphadelta.node.cluster.machine;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Sends this machine's status to all others, and keeps theirs. The holder adds the votes that it
 * has seen: a standby sees only certificates, which leave out the slowest validators. Thread-safe.
 */
final class StatusExchange {
  /** How long a status counts as a sign of a second primary. It bridges a restart of the link. */
  static final Duration LIFETIME = Duration.ofSeconds(12);

  /**
   * How long it counts while it may only be the last word of a machine that has died or hangs, from
   * before a restart of the server.
   */
  static final Duration UNCONFIRMED_LIFETIME = Duration.ofSeconds(2);

  /** This many new answers from another server show that it runs beside this machine's server. */
  static final int CONFIRMATIONS = 3;

  /** The votes cover many heights, so every second status is often enough for them. */
  private static final int STATUSES_PER_VOTES = 2;

  private record Received(
      ListenAddress from,
      MachineView view,
      long atMillis,
      long changedMillis,
      long contradictions) {
    boolean isOutdated(long nowMillis) {
      Duration lifetime = contradictions >= CONFIRMATIONS ? LIFETIME : UNCONFIRMED_LIFETIME;
      return nowMillis - changedMillis > lifetime.toMillis();
    }
  }

  private final MachineLink link;
  private final MachinePort machine;
  private final RecentVotes votes;
  private final MonotonicClock clock;
  private final Map<String, Received> received = new TreeMap<>();
  private long statuses;

  StatusExchange(MachineLink link, MachinePort machine, RecentVotes votes, MonotonicClock clock) {
    this.link = link;
    this.machine = machine;
    this.votes = votes;
    this.clock = clock;
  }

  /**
   * Also sends to machines that seem dead: with two primaries, each side thinks that of the other.
   */
  void broadcastStatus() {
    MachineView own = machine.view();
    List<ListenAddress> running = expireAndPublishViews();
    Stream.concat(machine.addresses().stream(), running.stream())
        .distinct()
        .forEach(to -> link.send(to, own));
    if (own.holds() && !running.isEmpty() && statuses++ % STATUSES_PER_VOTES == 0) {
      for (ChainId chain : votes.newestChains()) {
        MachineMessage.SeenVotes seen = buildSeenVotes(chain);
        running.forEach(to -> link.send(to, seen));
      }
    }
  }

  synchronized void onStatus(ListenAddress from, MachineView view) {
    MachineView own = machine.view();
    if (!view.name().equals(own.name())) {
      long now = clock.millis();
      Received last = received.getOrDefault(view.name(), new Received(from, view, now, now, 0));
      boolean isNew = !view.equals(last.view());
      long contradictions =
          view.server().equals(own.server())
              ? 0
              : last.contradictions() + (isNew && own.usesOtherServerThan(view) ? 1 : 0);
      received.put(
          view.name(),
          new Received(from, view, now, isNew ? now : last.changedMillis(), contradictions));
      expireAndPublishViews();
    }
  }

  /** Forgets old statuses, hands the rest to the machine, and returns their senders. */
  private synchronized List<ListenAddress> expireAndPublishViews() {
    received.values().removeIf(one -> clock.millis() - one.atMillis() > LIFETIME.toMillis());
    MachineView own = machine.view();
    machine.setOtherViews(
        received.values().stream()
            .filter(
                one -> one.view().server().equals(own.server()) || !one.isOutdated(clock.millis()))
            .map(Received::view)
            .toList());
    return received.values().stream().map(Received::from).toList();
  }

  /** Returns the other machine that holds the seat at the server and epoch of {@code own}. */
  synchronized Optional<ListenAddress> findHolder(MachineView own) {
    return received.values().stream()
        .filter(one -> one.view().holds() && one.view().epoch() == own.epoch())
        .filter(one -> own.server().isPresent() && one.view().server().equals(own.server()))
        .map(Received::from)
        .findFirst();
  }

  private MachineMessage.SeenVotes buildSeenVotes(ChainId chain) {
    long top = votes.newestHeight(chain);
    Map<PublicKey, StringBuilder> marks = new LinkedHashMap<>();
    for (int age = 0; age < RecentVotes.HEIGHTS; age++) {
      for (Map.Entry<PublicKey, Boolean> vote : votes.votesAt(chain, top - age).entrySet()) {
        marks
            .computeIfAbsent(
                vote.getKey(), first -> new StringBuilder("?".repeat(RecentVotes.HEIGHTS)))
            .setCharAt(age, vote.getValue() ? 'v' : 'm');
      }
    }
    return new MachineMessage.SeenVotes(
        chain,
        top,
        marks.entrySet().stream()
            .limit(MachineMessage.MAX_VOTERS)
            .map(row -> new MachineMessage.VoterMarks(row.getKey(), row.getValue().toString()))
            .toList());
  }

  void onSeenVotes(MachineMessage.SeenVotes seen) {
    for (MachineMessage.VoterMarks row : seen.voters()) {
      for (int age = 0; age < row.marks().length(); age++) {
        char mark = row.marks().charAt(age);
        if (mark != '?') {
          votes.record(seen.chain(), seen.height() - age, row.voter(), mark == 'v');
        }
      }
    }
  }
}
