package org.alphadelta.node.chain.monitor;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.round.Proposers;

/**
 * Tracks this node's height on each chain, and the heights that other validators have announced
 * since this node started. Thread-safe.
 *
 * <p>The heights show when the machines of a cluster can pass on the right to sign without missing
 * a vote.
 */
public final class MemberHeights {
  /**
   * The time without an announcement after which a validator counts as out of contact. Peers
   * announce their height on Alpha about once a second.
   */
  private static final Duration SILENCE = Duration.ofSeconds(3);

  /** The same for Delta alone, whose height is repeated less often ({@code StatusPace}). */
  private static final Duration DELTA_SILENCE = Duration.ofMillis(4_500);

  /**
   * Announcements on Alpha are at most 1.5 s apart. A takeover waits longer than the journal does.
   */
  private static final Duration NOTABLE_SILENCE = Duration.ofSeconds(2);

  /** A chain without a block for this long, and for two of its intervals, counts as stalled. */
  private static final Duration STALL = Duration.ofSeconds(3);

  /** How long after a block a pause still counts as just begun. */
  private static final Duration JUST_NOW = Duration.ofMillis(100);

  /**
   * The part of its block interval that may have passed on each chain when a pause begins. Alpha
   * gets more time, because Delta depends on it. The sum is a little over 1, so that one of the two
   * pauses always qualifies.
   */
  private static final Map<ChainKind, Double> MAX_OF_INTERVAL =
      Map.of(ChainKind.ALPHA, 0.3, ChainKind.DELTA, 0.8);

  /**
   * What the holder of a cluster's seat owes on one chain, and how far it has come.
   *
   * @param reached the highest height at which it has voted or need not vote
   * @param votes the number of its new votes
   * @param dueMillis the longest regular pause between its votes; 0 if it owes none
   */
  public record Duty(long reached, long votes, long dueMillis) {
    public boolean owesVote() {
      return dueMillis > 0;
    }
  }

  /** The heights of this node's first and last vote on a chain. */
  public record Voted(long first, long last) {}

  /**
   * The other validators from which nothing arrives, if the rest are no quorum.
   *
   * @param millis the time since the last of them was heard
   */
  public record Silence(List<PublicKey> validators, int others, long millis) {}

  private record Owed(long excusedThrough, long dueMillis) {}

  private record Announced(long height, long atMillis) {}

  private static final class ChainHeights {
    private Committee committee = Committee.EMPTY;
    private long stored;

    private Position voted = Position.NONE;
    private long firstVoted;
    private long votes;

    private final Map<PublicKey, Announced> announced = new HashMap<>();
    private long storedMillis;
    private long gapMillis;

    /** The shorter of the last two gaps between blocks, which ignores a single failed round. */
    private long intervalMillis;

    private boolean isStalled(long nowMillis) {
      return nowMillis - storedMillis > Math.max(STALL.toMillis(), 2 * intervalMillis);
    }

    /** Returns whether the next round would fail without this proposer, instead of waiting. */
    private boolean wouldSkipNextProposerIfAbsent(ValidatorKeys validator) {
      return hasMember(validator)
          && Quorum.isConsensusQuorum(committee.size() - 1, committee.size())
          && isKeyOf(validator, Proposers.ROTATING.proposer(stored + 1, 0, committee));
    }

    private boolean hasMember(ValidatorKeys validator) {
      return validator.keyIn(committee).isPresent();
    }

    private boolean isKeyOf(ValidatorKeys validator, PublicKey key) {
      return validator.keyIn(committee).equals(Optional.of(key));
    }

    private Optional<Silence> findSilenceThatBreaksQuorum(ValidatorKeys validator, long nowMillis) {
      List<PublicKey> silent = new ArrayList<>();
      long shortest = Long.MAX_VALUE;
      for (PublicKey key : committee.keys()) {
        Announced last = announced.get(key);
        long millis = last == null ? Long.MAX_VALUE : nowMillis - last.atMillis();
        if (millis >= NOTABLE_SILENCE.toMillis() && !isKeyOf(validator, key)) {
          silent.add(key);
          shortest = Math.min(shortest, millis);
        }
      }
      return shortest == Long.MAX_VALUE
              || Quorum.isConsensusQuorum(committee.size() - silent.size(), committee.size())
          ? Optional.empty()
          : Optional.of(new Silence(silent, committee.size() - 1, shortest));
    }

    /** Returns identities, because a validator can have different keys on Alpha and Delta. */
    private Stream<ValidatorId> othersActiveSince(ValidatorKeys validator, long sinceMillis) {
      return announced.entrySet().stream()
          .filter(one -> one.getValue().atMillis() >= sinceMillis)
          .map(Map.Entry::getKey)
          .filter(key -> !isKeyOf(validator, key))
          .map(committee::id);
    }
  }

  private final MonotonicClock clock;
  private final Map<ChainId, ChainHeights> chains = new LinkedHashMap<>();
  private final Set<ChainId> awaited = new HashSet<>();
  private final Map<ChainId, Owed> owed = new HashMap<>();
  private Runnable onStored = () -> {};
  private long alphaIntervalMillis;
  private boolean hasNewVote;
  private boolean isReplaced;
  private boolean isClockWrong;

  public MemberHeights(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Forgets the votes and duties of the term that has ended. */
  public synchronized void resetForNewTerm() {
    owed.clear();
    hasNewVote = false;
    for (ChainHeights chain : chains.values()) {
      chain.voted = Position.NONE;
      chain.votes = 0;
    }
  }

  /** Returns for how long this node has had a block, or 0 if that is not its newest block. */
  public synchronized long headAgeMillis(ChainId id, long height) {
    ChainHeights chain = chains.get(id);
    return chain != null && chain.stored == height ? clock.millis() - chain.storedMillis : 0;
  }

  /**
   * Records that this node has stored the block at a height. {@code next} is the committee of the
   * following height.
   */
  public synchronized void recordStoredBlock(ChainId id, Committee next, long height) {
    boolean opening = !chains.containsKey(id);
    ChainHeights chain = chains.computeIfAbsent(id, unknown -> new ChainHeights());
    if (!opening && !next.equals(chain.committee)) {

      chain.announced.keySet().removeIf(member -> !next.contains(member));
    }
    chain.committee = next;
    chain.stored = height;

    long now = clock.millis();
    long gap = opening ? 0 : now - chain.storedMillis;
    chain.intervalMillis = Math.min(gap, chain.gapMillis);
    chain.gapMillis = gap;
    chain.storedMillis = now;
    onStored.run();
  }

  /** Returns the monotonic time by which the blocks are tracked. */
  public long nowMillis() {
    return clock.millis();
  }

  /** Records the block interval of an open chain. */
  public synchronized void setBlockInterval(ChainId id, long blockIntervalMillis) {
    if (id.kind() == ChainKind.ALPHA
        && chains.keySet().stream().noneMatch(o -> o.isLaterThan(id))) {
      alphaIntervalMillis = blockIntervalMillis;
    }
  }

  /** Records that a chain cannot open until this node has the accounts that it inherits. */
  public synchronized void markWaitingForAccounts(ChainId id) {
    awaited.add(id);
  }

  /** Returns the block interval of the newest Alpha chain, or 0 if none is open. */
  public synchronized long alphaIntervalMillis() {
    return alphaIntervalMillis;
  }

  /** Records the height that a validator has announced. */
  public synchronized void recordAnnouncedHeight(ChainId id, PublicKey member, long height) {
    ChainHeights chain = chains.get(id);
    if (chain != null && chain.committee.contains(member)) {
      chain.announced.put(member, new Announced(height, clock.millis()));
    }
  }

  /** Records that this node has sent a vote of its own. A repeated vote changes nothing. */
  public synchronized void recordOwnVote(ChainId id, Position position) {
    ChainHeights chain = chains.get(id);
    if (chain != null && position.compareTo(chain.voted) > 0) {
      chain.voted = position;
      chain.firstVoted = chain.votes == 0 ? position.height() : chain.firstVoted;
      chain.votes++;
      hasNewVote = true;
    }
  }

  /** Records the height through which this node need not vote, and {@link Duty#dueMillis}. */
  public synchronized void setVotingDuty(ChainId id, long excusedThrough, long dueMillis) {
    owed.put(id, new Owed(excusedThrough, dueMillis));
  }

  /** Returns this node's duties on the newest chains. Only the holder of a seat has any. */
  public synchronized Map<ChainId, Duty> votingDuties() {
    Map<ChainId, Duty> duties = new LinkedHashMap<>();
    newestChains()
        .forEach(
            (id, chain) -> {
              Owed next = owed.get(id);
              if (next != null) {
                long reached = Math.max(chain.voted.height(), next.excusedThrough());
                duties.put(id, new Duty(reached, chain.votes, next.dueMillis()));
              }
            });
    return duties;
  }

  public synchronized Map<ChainId, Voted> votedHeightRanges() {
    return ImmutableMap.copyOf(
        Maps.transformValues(
            Maps.filterValues(chains, chain -> chain.votes > 0),
            chain -> new Voted(chain.firstVoted, chain.voted.height())));
  }

  /** Returns the heights of the newest chains whose committees include {@code validator}. */
  public synchronized Map<ChainId, Long> storedHeightsWhereMember(ValidatorKeys validator) {
    return ImmutableMap.copyOf(
        Maps.transformValues(
            Maps.filterValues(newestChains(), chain -> chain.hasMember(validator)),
            chain -> chain.stored));
  }

  /** Returns whether this node has sent a new vote since the last call. */
  public synchronized boolean takeNewOwnVoteFlag() {
    boolean found = hasNewVote;
    hasNewVote = false;
    return found;
  }

  /** Returns the height of each open chain. */
  public synchronized Map<ChainId, Long> storedHeights() {
    Map<ChainId, Long> heights = new LinkedHashMap<>();
    chains.forEach((id, chain) -> heights.put(id, chain.stored));
    return heights;
  }

  /**
   * Returns how many other validators have recently announced their height on the chains whose
   * committee includes {@code validator}. Returns empty if no such chain is open.
   */
  public synchronized Optional<Integer> countActiveValidators(ValidatorKeys validator) {
    List<ChainHeights> own =
        chains.values().stream().filter(chain -> chain.hasMember(validator)).toList();
    return own.isEmpty() ? Optional.empty() : Optional.of(countActiveOn(own, validator, SILENCE));
  }

  private int countActiveOn(List<ChainHeights> some, ValidatorKeys validator, Duration silence) {
    long since = clock.millis() - silence.toMillis();
    return (int)
        some.stream()
            .flatMap(chain -> chain.othersActiveSince(validator, since))
            .distinct()
            .count();
  }

  /**
   * Returns why this node could not vote at once if it began to sign for {@code validator}, or
   * empty if it could. It needs the newest blocks, and connections to enough validators for a
   * quorum.
   *
   * @param signing the heights that the signing machine had a moment ago, by genesis hash
   */
  public synchronized Optional<String> whyNotReadyToVote(
      ValidatorKeys validator, Map<Hash, Long> signing) {
    if (chains.isEmpty()) {
      return Optional.of("it has not opened its chains");
    }
    if (awaited.stream()
        .anyMatch(id -> !chains.containsKey(id) && signing.containsKey(id.genesis()))) {
      return Optional.of("it waits for the accounts of the new chains");
    }
    for (Map.Entry<ChainId, ChainHeights> newest : newestChains().entrySet()) {
      ChainHeights chain = newest.getValue();
      long behind = signing.getOrDefault(newest.getKey().genesis(), 0L) - chain.stored;
      // The newest block may still be on its way, and the database holds it for the next signer.
      if (behind > 1) {
        return Optional.of("it is behind on " + newest.getKey().kind());
      }
    }
    return describeIsolation(validator);
  }

  /** Returns a sentence if this node is connected to too few validators for a quorum. */
  public synchronized Optional<String> describeIsolation(ValidatorKeys validator) {
    for (Map.Entry<ChainId, ChainHeights> newest : newestChains().entrySet()) {
      ChainHeights chain = newest.getValue();
      Duration silence = newest.getKey().kind() == ChainKind.ALPHA ? SILENCE : DELTA_SILENCE;
      int heard = countActiveOn(List.of(chain), validator, silence);
      if (chain.hasMember(validator)
          && !Quorum.isConsensusQuorum(heard + 1, chain.committee.size())) {
        return Optional.of(
            "it hears " + heard + " of the " + (chain.committee.size() - 1) + " other validators");
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the silence on the newest Alpha that leaves this validator without a quorum. Returns
   * empty if none of the silent validators was ever heard there, as just after a start.
   */
  public synchronized Optional<Silence> findSilenceThatBreaksQuorum(ValidatorKeys validator) {
    return newestChains().entrySet().stream()
        .filter(
            one -> one.getKey().kind() == ChainKind.ALPHA && one.getValue().hasMember(validator))
        .findFirst()
        .flatMap(alpha -> alpha.getValue().findSilenceThatBreaksQuorum(validator, clock.millis()));
  }

  public synchronized void setClockWrong(boolean isWrong) {
    isClockWrong = isWrong;
  }

  /** Returns whether this machine's clock is too far from the other validators' for a block. */
  public synchronized boolean isClockWrong() {
    return isClockWrong;
  }

  /** Records that the governors have given this validator's place to a key that it lacks. */
  public synchronized void markValidatorKeyReplaced() {
    isReplaced = true;
  }

  public synchronized boolean isValidatorKeyReplaced() {
    return isReplaced;
  }

  /** Returns the committees of the next heights of the newest chains. */
  public synchronized List<Committee> committees() {
    return newestChains().values().stream().map(chain -> chain.committee).toList();
  }

  /** Returns the open chains that no other open chain has replaced in an upgrade. */
  private Map<ChainId, ChainHeights> newestChains() {
    Map<ChainId, ChainHeights> newest = new LinkedHashMap<>(chains);
    newest.keySet().removeIf(id -> chains.keySet().stream().anyMatch(o -> o.isLaterThan(id)));
    return newest;
  }

  /**
   * Returns whether a long pause in the voting of {@code validator} has just begun, or all chains
   * are stalled. A machine of a clustered validator waits for this before it hands signing to
   * another machine.
   *
   * <p>Alpha and Delta blocks alternate, so each block interval has two pauses. This method prefers
   * the one after the Alpha block. It skips a pause after which the validator must propose, because
   * a new signer starts its height late.
   */
  public synchronized boolean isGoodTimeForHandover(ValidatorKeys validator) {
    long now = clock.millis();
    Map<ChainId, ChainHeights> running =
        Maps.filterValues(newestChains(), chain -> !chain.isStalled(now));
    return running.values().stream()
        .max(Comparator.comparingLong(chain -> chain.storedMillis))
        .map(
            last ->
                now - last.storedMillis <= JUST_NOW.toMillis()
                    && running.entrySet().stream()
                        .allMatch(
                            chain ->
                                leavesTimeForHandover(
                                    chain.getKey().kind(), chain.getValue(), last, validator)))
        .orElse(true);
  }

  private static boolean leavesTimeForHandover(
      ChainKind kind, ChainHeights chain, ChainHeights last, ValidatorKeys validator) {
    return last.storedMillis - chain.storedMillis
            <= Objects.requireNonNull(MAX_OF_INTERVAL.get(kind)) * last.intervalMillis
        && !chain.wouldSkipNextProposerIfAbsent(validator);
  }

  /** Replaces the action that runs when any chain has stored a block. It must not block. */
  public synchronized void setBlockListener(Runnable action) {
    onStored = action;
  }
}
