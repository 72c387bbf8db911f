package org.alphadelta.node.metrics;

import com.google.common.collect.Sets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;

/**
 * Counts, for each committee member of one chain, the heights at which it voted and those that it
 * missed. Not thread-safe.
 *
 * <p>A commit certificate is complete with two thirds of the precommits, so it leaves out the
 * slowest honest validators. Such a validator may even decide the block before its own precommit is
 * due. A member therefore counts as signing if the certificate names it, or if any vote for that
 * height arrives from it within a grace period.
 *
 * <p>A miss is counted only where this node would have seen the vote. For other members, these are
 * the heights that it decided in consensus. For itself, they also include the heights that it
 * downloaded after its first vote, because an earlier process cannot have signed those.
 */
public final class SignatureTally {
  /** How long after a block a vote for it still counts, in calls of {@link #tick}. */
  public static final int GRACE_TICKS = 5;

  /** How long a member may take to connect after this chain has started, in the same unit. */
  static final int CONNECT_TICKS = 10;

  /** The most heights that are remembered, both before and after the current height. */
  static final int MAX_HEIGHTS = 256;

  /**
   * The members whose votes for a finished height are still awaited.
   *
   * @param excused the members that may have voted before they were connected
   */
  private record Awaited(Set<PublicKey> members, Set<PublicKey> excused, long untilTick) {}

  private final ChainMetrics metrics;
  private final ChainId chain;
  private final Predicate<PublicKey> own;

  /** This validator's key at the newest height. */
  private Optional<PublicKey> self = Optional.empty();

  private final Map<PublicKey, ChainMetrics.Signatures> counters = new HashMap<>();

  /** The members that have voted, for each height that is not finished. */
  private final NavigableMap<Long, Set<PublicKey>> voters = new TreeMap<>();

  private final NavigableMap<Long, Awaited> awaited = new TreeMap<>();

  /** The members from which this node has received a vote directly. */
  private final Set<PublicKey> everVoted = new HashSet<>();

  private final Set<PublicKey> newVoters = new HashSet<>();
  private Committee committee = Committee.EMPTY;
  private long firstHeight;
  private long height;
  private long finished;
  private long ticks;
  private long ownHeight;

  public SignatureTally(ChainMetrics metrics, ChainId chain, Predicate<PublicKey> own) {
    this.metrics = metrics;
    this.chain = chain;
    this.own = own;
  }

  /** Consensus has started a height. Heights must increase. */
  public void onHeightStarted(long number, Committee members) {
    self = members.keys().stream().filter(own).findFirst();
    firstHeight = height == 0 ? number : firstHeight;
    height = number;
    voters.headMap(number).clear();
    if (!members.equals(committee)) {
      Committee before = committee;
      committee = members;
      before.members().stream().filter(one -> !members.contains(one.key())).forEach(this::forget);
      members
          .members()
          .forEach(one -> counters.put(one.key(), metrics.signatureCounters(chain, one.id())));
    }
  }

  /** Forgets a key. The series end only with their validator, so that a new key continues them. */
  private void forget(Member gone) {
    counters.remove(gone.key());
    everVoted.remove(gone.key());
    awaited.values().forEach(late -> late.members().remove(gone.key()));
    if (committee.key(gone.id()).isEmpty()) {
      metrics.removeSeries(chain, gone.id());
    }
  }

  /**
   * Takes a message from a peer that has proven the key {@code sender}. The caller passes only
   * members and keys that are about to join, whose first votes may come early. Only the sender's
   * own vote counts, so nobody can vouch for another member, and no signature needs to be verified.
   */
  public void onMessage(PublicKey sender, ConsensusMessage message) {
    if (message instanceof ConsensusMessage.VoteMessage(SignedVote signed)
        && signed.vote().validator().equals(sender)) {
      if (counters.containsKey(sender)) {
        everVoted.add(sender);
      }
      recordVote(sender, message.height());
      // At its first height, a process resends what an earlier one has signed, however long ago.
      if (self.equals(Optional.of(sender))
          && message.height() > firstHeight
          && message.height() <= height + 1) {
        metrics.recentVotes().recordOwn(chain, new OwnMessage.OfVote(signed).position());
      }
    }
  }

  /** Takes a message that this node has broadcast. */
  public void onOwnBroadcast(ConsensusMessage message) {
    self.ifPresent(key -> onMessage(key, message));
    if (message instanceof ConsensusMessage.VoteMessage(SignedVote signed)
        && self.equals(Optional.of(signed.vote().validator()))) {
      ownHeight = Math.max(ownHeight, message.height());
    }
  }

  /** Returns the newest height for which this node has broadcast its own vote, or 0. */
  public long lastOwnVoteHeight() {
    return ownHeight;
  }

  /** Returns the members that have been counted as signing since the previous call. */
  public Set<PublicKey> takeVoters() {
    Set<PublicKey> taken = Set.copyOf(newVoters);
    newVoters.clear();
    return taken;
  }

  private void recordVote(PublicKey validator, long at) {
    Awaited late = awaited.get(at);
    if (late != null && late.members().remove(validator)) {
      recordVoteOrMiss(validator, at, true);
    } else if (at > finished && at >= height && at - height < MAX_HEIGHTS) {
      voters.computeIfAbsent(at, unknown -> new HashSet<>()).add(validator);
    }
  }

  /** Consensus has decided the current height. */
  public void onDecided(CommitCertificate certificate) {
    certificate
        .signatures()
        .forEach(signed -> recordVote(signed.validator(), certificate.height()));
    countVotesAndAwaitLateOnes(certificate.height(), committee.keys());
  }

  /** The block at a height has been executed. It may have come from block sync. */
  public void onBlockExecuted(long number) {
    countVotesAndAwaitLateOnes(number, self.filter(everVoted::contains).stream().toList());
  }

  private void countVotesAndAwaitLateOnes(long number, List<PublicKey> judged) {
    if (number != height || number == finished) {
      return;
    }
    finished = number;
    Set<PublicKey> voted = voters.getOrDefault(number, Set.of());
    Set<PublicKey> silent = new HashSet<>();
    for (PublicKey member : judged) {
      if (voted.contains(member)) {
        recordVoteOrMiss(member, number, true);
      } else {
        silent.add(member);
      }
    }
    if (!silent.isEmpty()) {
      Set<PublicKey> excused =
          ticks < CONNECT_TICKS ? Set.copyOf(Sets.difference(silent, everVoted)) : Set.of();
      awaited.put(number, new Awaited(silent, excused, ticks + GRACE_TICKS));
    }
    if (awaited.size() > MAX_HEIGHTS) {
      countMissesOfOldestHeight();
    }
  }

  /**
   * Advances the time. Call it once a second. Ticks stop while this process is paused, so a pause
   * does not make the others' votes late.
   */
  public void tick() {
    ticks += height > 0 ? 1 : 0;
    while (!awaited.isEmpty() && awaited.values().iterator().next().untilTick() < ticks) {
      countMissesOfOldestHeight();
    }
  }

  private void countMissesOfOldestHeight() {
    Map.Entry<Long, Awaited> oldest = Objects.requireNonNull(awaited.pollFirstEntry());
    Sets.difference(oldest.getValue().members(), oldest.getValue().excused())
        .forEach(member -> recordVoteOrMiss(member, oldest.getKey(), false));
  }

  private void recordVoteOrMiss(PublicKey member, long at, boolean voted) {
    ChainMetrics.Signatures counts = Objects.requireNonNull(counters.get(member));
    (voted ? counts.made() : counts.missed()).inc();
    if (voted) {
      newVoters.add(member);
    }
    metrics.recentVotes().record(chain, at, member, voted);
  }
}
