package org.alphadelta.protocol.consensus.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.DriverOutput;
import org.alphadelta.protocol.consensus.round.RecentRounds;
import org.alphadelta.protocol.consensus.round.RoundValue;
import org.alphadelta.protocol.consensus.round.Timeout;

/**
 * The engine's mutable state for the current height.
 *
 * <p>A height starts in REPLAYING, where the write-ahead log is replayed (consensus rule 22). These
 * are the legal transitions:
 *
 * <ul>
 *   <li>REPLAYING to CLOSED: the log already holds a decision.
 *   <li>REPLAYING to EXCHANGING: this validator has signed nothing since it started. It first asks
 *       other committee members for the votes that they hold, to detect any vote of its own that
 *       its disk has lost (consensus rule 25).
 *   <li>REPLAYING to PAUSING: in all other cases.
 *   <li>EXCHANGING to PAUSING: other members with more than a third of the weight have responded.
 *   <li>PAUSING to ACTING: the minimum block interval is over (consensus rule 30). On a chain
 *       without a minimum, this follows at once.
 *   <li>EXCHANGING to OVERTAKEN: the height is decided, or block sync delivers its block.
 *   <li>PAUSING or ACTING to CLOSED: the height is decided, or block sync delivers its block.
 * </ul>
 *
 * <p>CLOSED and OVERTAKEN are final.
 */
final class HeightState {
  enum Phase {
    /** After a start, the node replays its write-ahead log. It sends nothing in this phase. */
    REPLAYING,
    /**
     * After a start, the node asks its peers for the votes that they hold, to detect any vote of
     * its own that its disk has lost. It signs nothing in this phase.
     */
    EXCHANGING,
    /**
     * The node waits for the minimum block interval to pass. It collects messages and validates
     * blocks, but signs nothing and runs no timer of a round.
     */
    PAUSING,
    /** Runs consensus rounds, as a committee member or as an observer. */
    ACTING,
    /**
     * The height's block is final. The node ignores votes, proposals and timers (consensus rule
     * 12), but still answers requests from peers that are behind.
     */
    CLOSED,
    /**
     * The height's block became final while this node, just started, was still asking committee
     * members for their votes. The node keeps collecting them: when a validator that has not
     * responded asks about this height, the node asks that validator in return.
     */
    OVERTAKEN
  }

  /**
   * The node remembers which validators have answered its request for their votes, so that it does
   * not ask them again. This constant limits the extra entries for validators outside the
   * committee.
   */
  static final int MAX_OUTSIDERS = 64;

  /** The maximum number of double votes kept as evidence per validator and height. */
  static final int MAX_ACCUSATIONS = 8;

  record Accusation(PublicKey offender, int round, VoteType type)
      implements Comparable<Accusation> {
    private static final Comparator<Accusation> ORDER =
        Comparator.comparing(Accusation::offender)
            .thenComparingInt(Accusation::round)
            .thenComparing(Accusation::type);

    @Override
    public int compareTo(Accusation other) {
      return ORDER.compare(this, other);
    }
  }

  private record ValidationRequest(int round, boolean fresh) {}

  final long number;
  final Committee committee;
  final SortedMap<Hash, Bytes> bodies = new TreeMap<>();
  final Deque<DriverOutput> outputs = new ArrayDeque<>();

  /**
   * The proposals and votes that are due but not signed, oldest first and at most three per round.
   * They wait for the end of a replay, or for a remote signer.
   */
  final List<DriverOutput> unsigned = new ArrayList<>();

  final List<OwnMessage> own = new ArrayList<>();
  final SortedMap<Hash, List<PublicKey>> missing = new TreeMap<>();
  final SortedSet<Accusation> accused = new TreeSet<>();
  final BodyRequests requests = new BodyRequests();
  final PeerLimits limits;

  /** The newest height query of each connection whose validator is over its quota. */
  final Map<String, EngineInput.Receive> waitingQueries = new LinkedHashMap<>();

  private final SortedSet<PublicKey> answered = new TreeSet<>();
  private final SortedMap<Hash, ValidationRequest> validating = new TreeMap<>();
  Driver driver;
  private Phase phase = Phase.REPLAYING;
  private boolean pauseElapsed;
  private Optional<SortedSet<String>> answering = Optional.empty();
  Optional<CommitCertificate> decision = Optional.empty();

  /** The number of signed messages that checkpoints have removed from {@link #own}. */
  long forgottenOwn;

  /** The certificate of this height, if the remote signer has verified one. */
  Optional<CommitCertificate> recalledCommit = Optional.empty();

  /** The newest precommit for a block that the signing state is known to hold. */
  Optional<RoundValue> signedLock = Optional.empty();

  /** Whether a remote signer owed an answer after the last input. Its lock is then unknown. */
  boolean awaitsSigner;

  /** The timer that was set to zero because of a silent proposer, until it expires. */
  Optional<Timeout> cutShort = Optional.empty();

  /** Whether the repair timer still allows for a proposer that waits for transactions. */
  boolean repairDeferred;

  boolean quotaTimerRuns;

  HeightState(long height, Committee committee, Driver driver) {
    this.number = height;
    this.committee = committee;
    this.driver = driver;
    this.limits = new PeerLimits(committee);
  }

  /** Returns the key with which this validator signs the height. It must be a member. */
  PublicKey ownKey() {
    return driver.setup.self().orElseThrow();
  }

  /** Returns whether consensus needs this block, and has room for its missing body. */
  boolean shouldFetchBody(Hash value) {
    return isBodyMissing(value) && BodyRetention.hasRoom(this);
  }

  boolean isBodyMissing(Hash value) {
    return !bodies.containsKey(value) && BodyRetention.blocksNeededNow(this).contains(value);
  }

  void dropBody(Hash value) {
    bodies.remove(value);
    validating.remove(value);
    driver = driver.withoutValidationResult(value);
  }

  void recordOwnMessage(OwnMessage message) {
    own.add(message);
    unsigned.removeIf(due -> OwnMessages.matchesOutput(due, message));
    if (message instanceof OwnMessage.OfVote(SignedVote signed)
        && signed.vote().type() == VoteType.PRECOMMIT) {
      signed.vote().value().ifPresent(value -> recordSignerLock(signed.vote().round(), value));
    }
  }

  void recordSignerLock(int round, Hash value) {
    if (signedLock.filter(lock -> lock.round() > round).isEmpty()) {
      signedLock = Optional.of(new RoundValue(round, value));
    }
  }

  /** Returns this state without its old rounds. No output may be queued. */
  LogEntry.RoundCheckpoint toCheckpoint() {
    RecentRounds rounds = RecentRounds.of(driver);
    int first = rounds.firstRound();
    List<OwnMessage> recent =
        own.stream()
            .filter(one -> one.position().round() >= first || one.equals(own.getLast()))
            .toList();
    // A remote signer demands the votes of the round before a message.
    List<LogEntry.DueMessage> provable =
        unsigned.stream()
            .map(LogEntry.DueMessage::of)
            .filter(due -> first == 0 || due.round() > first)
            .toList();
    return new LogEntry.RoundCheckpoint(
        rounds, recent, forgottenOwn + own.size() - recent.size(), provable);
  }

  void restore(LogEntry.RoundCheckpoint checkpoint) {
    driver = checkpoint.rounds().restore(driver);
    own.clear();
    own.addAll(checkpoint.own());
    forgottenOwn = checkpoint.forgottenOwn();
    unsigned.clear();
    checkpoint.unsigned().stream()
        .filter(due -> due.step() != SigningStep.PROPOSAL || driver.setup.self().isPresent())
        .forEach(due -> unsigned.add(due.toDriverOutput()));
  }

  /** Notes that consensus waits for a block, and adds to its known holders. */
  void recordMissingBlock(DriverOutput.MissingValue block) {
    missing.merge(
        block.value(),
        block.holders(),
        (known, more) -> Stream.concat(known.stream(), more.stream()).distinct().toList());
  }

  /** Returns the proposal that this validator has signed in the current round, on any machine. */
  Optional<OwnMessage.OfProposal> findOwnProposal() {
    for (OwnMessage message : own) {
      if (message instanceof OwnMessage.OfProposal proposal
          && proposal.position().round() == currentRound()) {
        return Optional.of(proposal);
      }
    }
    return Optional.empty();
  }

  /**
   * Notes a missing block that another machine of this validator has proposed. That machine may be
   * out of reach, so each prevoter counts as a holder too.
   */
  void recordMissingOwnProposal() {
    findOwnProposal()
        .map(signed -> signed.proposal().value())
        .filter(value -> !driver.hasValidationResult(value))
        .ifPresent(
            value -> {
              recordMissingBlock(
                  new DriverOutput.MissingValue(value, List.of(driver.proposer(currentRound()))));
              recordMissingBlock(
                  driver.missingValueWithVoters(value, VoteType.PREVOTE, currentRound()));
            });
  }

  boolean isInPhase(Phase candidate) {
    return phase == candidate;
  }

  boolean isClosed() {
    return isInPhase(Phase.CLOSED) || isInPhase(Phase.OVERTAKEN);
  }

  /**
   * Enters the EXCHANGING phase after the write-ahead log has been replayed. In that phase, the
   * node signs nothing until enough committee members have sent the votes that they hold.
   */
  void enterStartupVoteExchange() {
    changePhase(Phase.REPLAYING, Phase.EXCHANGING);
  }

  /**
   * Enters the PAUSING phase. This follows either the replay of the write-ahead log or the start-up
   * exchange of votes with other validators.
   */
  void enterBlockIntervalPause() {
    changePhase(phase == Phase.EXCHANGING ? phase : Phase.REPLAYING, Phase.PAUSING);
  }

  /** Enters the ACTING phase, in which the node runs consensus rounds. */
  void enterActivePhase() {
    changePhase(Phase.PAUSING, Phase.ACTING);
  }

  /** Records that the minimum block interval has passed since this node started the height. */
  void markPauseElapsed() {
    pauseElapsed = true;
  }

  /**
   * Returns whether this node has waited for the minimum block interval (consensus rule 30). Either
   * this node's timer has expired, or a round in the write-ahead log shows that the pause ended
   * before a restart.
   */
  boolean isPauseOver() {
    return pauseElapsed || driver.round().round().isPresent();
  }

  /** Closes the height because it was decided or block sync delivered its block. */
  void close() {
    phase =
        isInPhase(Phase.EXCHANGING) || isInPhase(Phase.OVERTAKEN) ? Phase.OVERTAKEN : Phase.CLOSED;
  }

  private void changePhase(Phase from, Phase to) {
    if (phase != from) {
      throw new UnsafeState(
          "illegal phase transition at height " + number + ": to " + to + " from " + phase);
    }
    phase = to;
  }

  /**
   * Records that all peers were asked for their votes at this height. Each peer may respond once.
   */
  void recordQuerySent() {
    answering = Optional.of(new TreeSet<>());
    limits.reset();
  }

  /**
   * Returns whether this node has asked its peers for their votes at this height, and their
   * responses are still useful.
   */
  boolean hasOpenHeightQuery() {
    return answering.isPresent() && !isClosed();
  }

  /**
   * Records that a peer has answered this node's request for the votes of this height. Returns
   * false if no such request was sent or the peer has already answered.
   */
  boolean tryAcceptHeightAnswer(PeerIdentity peer) {
    return answering.filter(peers -> peers.add(peer.name())).isPresent()
        && limits.tryAdmitAnswer(peer);
  }

  void forgetPeer(String peer) {
    answering.ifPresent(peers -> peers.remove(peer));
    waitingQueries.remove(peer);
  }

  /**
   * Returns whether to request validation of a block now. That is the case if validation has not
   * been requested in this round, or if a quorum has voted for the block since the last request.
   */
  boolean isValidationRequestDue(Hash value) {
    ValidationRequest before = validating.get(value);
    return before == null
        || before.round() < currentRound()
        || before.fresh() && !driver.hasNoQuorumYet(value);
  }

  /**
   * Returns the effect that asks for a block to be validated. Remembers the current round, so that
   * {@link #isValidationRequestDue} can tell when to ask again. The block's body must have been
   * received.
   */
  Effect.ValidateBlock startValidation(Hash value) {
    Bytes body = bodies.get(value);
    if (body == null) {
      throw new UnsafeState("cannot validate block " + value + " because its body is missing");
    }
    boolean fresh = driver.hasNoQuorumYet(value);
    validating.put(value, new ValidationRequest(currentRound(), fresh));
    return new Effect.ValidateBlock(number, value, body, fresh);
  }

  /** Returns the round whose timers are running, or 0 before the first round. */
  int currentRound() {
    return driver.round().round().orElse(0);
  }

  /**
   * Returns whether a peer's message for round {@code of} should be verified. Messages for future
   * rounds count against a quota and are dropped beyond it. Other messages have no quota (consensus
   * rule 13).
   */
  boolean tryAdmitVoteWithinQuota(PeerIdentity peer, PublicKey author, int of) {
    return !driver.round().isFutureRound(of) || limits.tryAdmitFutureVote(peer, author);
  }

  /**
   * Returns whether this is a double vote that can be ignored. That is the case if the validator's
   * double vote in this round and step is already known, or if the limit on evidence against the
   * validator is reached (consensus rule 27).
   */
  boolean isRedundantDoubleVote(Vote vote) {
    if (driver.votes.findVote(vote.type(), vote.round(), vote.validator()).isEmpty()) {
      return false;
    }
    Accusation here = new Accusation(vote.validator(), vote.round(), vote.type());
    return accused.contains(here)
        || accused.stream().filter(a -> a.offender().equals(vote.validator())).count()
            >= MAX_ACCUSATIONS;
  }

  /**
   * Called for a verified vote before it is counted. If its validator already has a counted vote of
   * this type in this round, remembers the double vote, so that {@link #isRedundantDoubleVote} can
   * ignore further ones.
   */
  void markAccusedIfDoubleVote(Vote vote) {
    if (driver.votes.findVote(vote.type(), vote.round(), vote.validator()).isPresent()) {
      accused.add(new Accusation(vote.validator(), vote.round(), vote.type()));
    }
  }

  /** Records that a validator has answered this node's request for the votes of this height. */
  void recordHeightAnswerFrom(PublicKey validator) {
    if (committee.contains(validator) || answered.size() < committee.size() + MAX_OUTSIDERS) {
      answered.add(validator);
    }
  }

  /**
   * After a start, this node asks other validators for their votes before it signs anything.
   * Returns whether the given validator's answer to that request is still missing.
   */
  boolean awaitsHeightAnswerFrom(PublicKey validator) {
    return (isInPhase(Phase.EXCHANGING) || isInPhase(Phase.OVERTAKEN))
        && !answered.contains(validator);
  }

  /**
   * After a start, this node asks other committee members for their votes before it signs anything
   * (consensus rule 25). Returns whether enough have answered: more than a third of the committee,
   * or nobody if this validator is the only member.
   */
  boolean hasEnoughAnswersToSign(PublicKey self) {
    long others = answered.stream().filter(k -> !k.equals(self) && committee.contains(k)).count();
    return committee.size() == 1 || Quorum.exceedsOneThird(others, committee.size());
  }
}
