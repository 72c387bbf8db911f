package org.alphadelta.node.root;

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
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.health.DutyTracker;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.node.metrics.SignatureTally;

/**
 * Feeds a {@link DutyTracker} with the votes that this node signs and sees, and sends its stretches
 * to the validator's journal. This class runs inside the root actor, and reads only memory.
 */
final class DutyWatch {
  /** How often the journal is asked to write the sums that are due, in ticks. */
  private static final int RELEASE_TICKS = 60;

  /** The verdicts on the votes of a height are complete after this many ticks. */
  private static final int VERDICT_TICKS = SignatureTally.GRACE_TICKS + 3;

  private final NodeSetup setup;
  private final Map<ChainId, ChainPair.Advanced> chains = new LinkedHashMap<>();

  private final Map<ChainId, Long> judged = new HashMap<>();
  private final Deque<Map<ChainId, Long>> recentHeights = new ArrayDeque<>();
  private final DutyTracker tracker;

  /** Empty on a node without keys, and once the node stops. */
  private Optional<ActorRef<NodeJournal.Command>> journal;

  private long ticks;
  private boolean canWrite = true;

  DutyWatch(NodeSetup setup, ActorRef<NodeJournal.Command> journal) {
    Optional<ValidatorKeys> keys = setup.environment().keys();
    this.setup = setup;
    this.journal = keys.map(any -> journal);
    this.tracker = new DutyTracker(key -> keys.filter(own -> own.holds(key)).isPresent());
  }

  /** Reports the open stretches. */
  void flushBeforeStop() {
    tracker.closeAndQueueOpenGaps(chain -> true);
    journalDueMissedHeights(false);
    journal = Optional.empty();
  }

  void onChainAdvanced(ChainPair.Advanced next) {
    chains.put(next.pair().chain(next.kind()), next);
  }

  void onUnvoted(ChainPair.Unvoted found) {
    ChainId chain = found.pair().chain(found.kind());
    ChainPair.Advanced last = chains.get(chain);
    if (last != null) {
      tracker.onMissedHeights(chain, found.gap(), last.view().head().committees(), nowMillis());
      journalDueMissedHeights(
          false); // at once, because the next vote erases the gap from the signing state
    }
  }

  void setJournalWritable(boolean isWritable) {
    canWrite = isWritable;
  }

  /** Call this once a second. */
  void tick() {
    long now = nowMillis();
    if (journal.isEmpty() || !canWrite) {
      return;
    }
    recentHeights.add(
        ImmutableMap.copyOf(Maps.transformValues(chains, chain -> chain.view().height())));
    if (recentHeights.size() > VERDICT_TICKS) {
      recentHeights.remove().forEach((chain, height) -> feedVotesToTracker(chain, height, now));
    }
    tracker.queueDueReports(now);
    journalDueMissedHeights(++ticks % RELEASE_TICKS == 0);
  }

  private void feedVotesToTracker(ChainId chain, long height, long now) {
    ChainPair.Advanced last = Objects.requireNonNull(chains.get(chain));
    RecentVotes votes = setup.environment().metrics().chains().recentVotes();
    long from = Math.max(judged.getOrDefault(chain, 0L), height - RecentVotes.HEIGHTS);
    for (long at = from + 1; at <= height; at++) {
      tracker.onVotes(
          chain, at, last.view().head().committees().at(at), votes.votesAt(chain, at), now);
    }
    judged.merge(chain, height, Math::max);
    if (last.activity() == Activity.ARCHIVED && height == last.view().height()) {
      tracker.closeAndQueueOpenGaps(chain::equals);
    }
  }

  private long nowMillis() {
    return setup.peers().ticks().millis();
  }

  private void journalDueMissedHeights(boolean evenIfNone) {
    List<DutyTracker.Stretch> due = tracker.takeQueuedReports();
    if (evenIfNone || !due.isEmpty()) {
      journal.ifPresent(to -> to.tell(new NodeJournal.Stretches(due)));
    }
  }
}
