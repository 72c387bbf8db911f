package org.alphadelta.node;

import akka.actor.typed.ActorRef;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.chain.Activity;
import org.alphadelta.chain.ChainPair;
import org.alphadelta.chain.Freshness;
import org.alphadelta.core.Durations;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.health.DutyLog;
import org.alphadelta.health.DutyTracker;
import org.alphadelta.health.Episode;
import org.alphadelta.health.HealthSnapshot;
import org.alphadelta.journal.MissCause;
import org.alphadelta.metrics.RecentVotes;
import org.alphadelta.metrics.SignatureTally;
import org.alphadelta.runtime.Term;

/**
 * Feeds a {@link DutyTracker} with this node's observations, and sends its stretches to the
 * validator's journal. This class runs inside the root actor, and reads only memory.
 */
final class DutyWatch {
  /** The root actor has a timer of one second, so a longer silence means that it could not run. */
  private static final long PAUSE_MILLIS = 2_000;

  /** How often the journal is asked to write the sums that are due, in ticks. */
  private static final int RELEASE_TICKS = 60;

  /** The verdicts on the votes of a height are complete after this many ticks. */
  private static final int VERDICT_TICKS = SignatureTally.GRACE_TICKS + 3;

  private final NodeSetup setup;
  private final Map<ChainId, ChainPair.Advanced> chains = new LinkedHashMap<>();
  private final Map<ChainId, Long> stored = new HashMap<>();
  private final Map<ChainId, Long> judged = new HashMap<>();
  private final Deque<Map<ChainId, Long>> recentHeights = new ArrayDeque<>();
  private DutyTracker tracker = new DutyTracker(key -> false);
  private Optional<ValidatorKeys> keys = Optional.empty();
  private Optional<ActorRef<NodeJournal.Command>> journal = Optional.empty();
  private long beganMillis;
  private long beganWallMillis;
  private long awakeMillis;
  private long sampledMillis;

  /** Until then, silent peers are the effect of a start, a new chain or a pause. */
  private long connectingMillis;

  private long clockAheadMillis;
  private long ticks;
  private boolean canWrite = true;
  private boolean isHeldElsewhere;

  DutyWatch(NodeSetup setup) {
    this.setup = setup;
    this.awakeMillis = setup.peers().ticks().millis();
    this.sampledMillis = awakeMillis;
  }

  void begin(Term term, ActorRef<NodeJournal.Command> to) {
    keys = term.keys();
    journal = keys.map(any -> to);
    beganMillis = now();
    beganWallMillis = wallMillis();
    tracker = tracker.next(key -> term.keys().filter(own -> own.holds(key)).isPresent());
    chains.forEach((chain, last) -> judged.put(chain, last.view().height()));
  }

  /** Reports the open stretches. After a fenced term, the next holder finds its misses again. */
  void end(boolean isFenced) {
    tracker.close(chain -> true);
    journal = journal.filter(any -> !isFenced);
    send(false);
    journal = Optional.empty();
    keys = Optional.empty();
  }

  void advanced(ChainPair.Advanced next) {
    long now = now();
    ChainId chain = next.pair().chain(next.kind());
    if (chains.put(chain, next) == null) {
      connectingMillis = now + Episode.AFTERMATH_MILLIS;
      if (setup.follow().cluster().isEmpty()) {
        stored.put(chain, next.view().height());
      }
    }
    if (isHeldElsewhere && keys.isEmpty()) {
      stored.put(chain, next.view().height());
    }
    clockAheadMillis = next.clockAheadMillis();
  }

  void unvoted(ChainPair.Unvoted found) {
    ChainId chain = found.pair().chain(found.kind());
    ChainPair.Advanced last = chains.get(chain);
    if (last != null) {
      if (isolation().isEmpty()) {
        tracker.connected(found.kind());
      }
      tracker.unvoted(
          chain, found.gap(), last.view().head().committees(), last.withheldHeight(), now());
      send(false); // at once, because the next vote erases the gap from the signing state
    }
  }

  void observe(HealthSnapshot facts, boolean isWritable) {
    long now = now();
    long millis = Math.min(now - sampledMillis, ConditionWatch.INTERVAL.toMillis());
    sampledMillis = now;
    canWrite = isWritable;
    isHeldElsewhere =
        facts
            .seat()
            .filter(seat -> seat.held() && !seat.heldHere() && seat.trouble().isEmpty())
            .isPresent();
    Optional<String> isolation =
        isolation().filter(any -> !chains.isEmpty() && now > connectingMillis);
    Episode.obstacle(facts, isolation, millis)
        .filter(seen -> keys.isPresent() || seen.cause() == MissCause.DATABASE)
        .ifPresent(seen -> observeOnBoth(seen, now));
    for (ChainPair.Advanced chain : chains.values()) {
      if (chain.activity() == Activity.BELOW_WATERMARK) {
        String detail = "the watermark was raised to height " + chain.withheldHeight();
        tracker.observe(chain.kind(), new Episode.Seen(MissCause.WATERMARK, detail, millis), now);
      } else if (chain.activity() == Activity.VALIDATING
          && (chain.freshness().state() == Freshness.State.CATCHING_UP
              || chain.freshness().isUnproven()
              || chain.trouble().lag().blocks() > 1)) {
        tracker.observe(chain.kind(), new Episode.Seen(MissCause.BEHIND, "", millis), now);
      }
    }
  }

  private Optional<String> isolation() {
    return keys.flatMap(setup.chains().heights()::isolation);
  }

  /** Call this once a second. */
  void tick() {
    long now = now();
    if (journal.isEmpty() || !canWrite) {
      return;
    }
    recentHeights.add(
        ImmutableMap.copyOf(Maps.transformValues(chains, chain -> chain.view().height())));
    if (recentHeights.size() > VERDICT_TICKS) {
      recentHeights.remove().forEach((chain, height) -> judge(chain, height, now));
    }
    tracker.tick(now);
    send(++ticks % RELEASE_TICKS == 0);
  }

  private void judge(ChainId chain, long height, long now) {
    ChainPair.Advanced last = Objects.requireNonNull(chains.get(chain));
    RecentVotes votes = setup.environment().metrics().chains().recentVotes();
    long from = Math.max(judged.getOrDefault(chain, 0L), height - RecentVotes.HEIGHTS);
    for (long at = from + 1; at <= height; at++) {
      tracker.votes(chain, at, last.view().head().committees().at(at), votes.at(chain, at), now);
    }
    judged.merge(chain, height, Math::max);
    if (last.activity() == Activity.ARCHIVED && height == last.view().height()) {
      tracker.close(chain::equals);
    }
  }

  /** Returns the monotonic time, and notices if this actor has not run for a while. */
  private long now() {
    long now = setup.peers().ticks().millis();
    long silence = now - awakeMillis;
    awakeMillis = now;
    // The watchdog counts samples, so it sees a hang only if the rest of the process has run.
    if (silence >= PAUSE_MILLIS && keys.isPresent() && !chains.isEmpty()) {
      connectingMillis = now + PAUSE_MILLIS;
      observeOnBoth(
          setup
              .watchdog()
              .hang()
              .map(
                  hang ->
                      new Episode.Seen(
                          hang.isOfDisk() ? MissCause.DISK : MissCause.UNKNOWN,
                          hang.sentence(),
                          silence))
              .orElse(
                  new Episode.Seen(
                      MissCause.PAUSED, "for about " + Durations.text(silence), silence)),
          now);
    }
    return now;
  }

  private void observeOnBoth(Episode.Seen seen, long now) {
    if (seen.cause() == MissCause.SIGNER) {
      chains.forEach((chain, last) -> tracker.signerUnavailable(chain, last.view().height()));
    }
    for (ChainKind kind : ChainKind.values()) {
      tracker.observe(kind, seen, now);
    }
  }

  private long wallMillis() {
    return setup.firstTerm().journaling().clock().millis();
  }

  private void send(boolean evenIfNone) {
    List<DutyTracker.Stretch> due = tracker.take();
    if (evenIfNone || !due.isEmpty()) {
      // A clock that has jumped ahead since then must not move the start past recent blocks.
      long chainMillis =
          Math.min(
              wallMillis() - clockAheadMillis - (now() - beganMillis),
              beganWallMillis - Math.min(0, clockAheadMillis));
      var start = new DutyLog.Start(beganMillis, chainMillis, Map.copyOf(stored));
      journal.ifPresent(to -> to.tell(new NodeJournal.Stretches(due, start)));
    }
  }
}
