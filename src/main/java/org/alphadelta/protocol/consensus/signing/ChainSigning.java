package org.alphadelta.protocol.consensus.signing;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.Vote;

/**
 * The engine's side of the validator's signing state on one chain, which the signer owns (consensus
 * rule 31). It recalls that state, and then sends each request without waiting for the one before.
 * After any failure it recalls the state again, and repeats the requests above it. While a sibling
 * goes first ({@link SiblingLead}), the requests wait, and its messages take the place of answers.
 *
 * <p>Calls may block on the disk, and must not be concurrent. After an exception, the engine stops.
 */
public final class ChainSigning {
  /** The most requests that await their answer. A distant signer can be many heights behind. */
  static final int MAX_OPEN = 60;

  /** A request is given up when the node is more than this many rounds ahead of it. */
  private static final int MAX_ROUNDS_LATE = 8;

  /** How long a machine with siblings keeps a request of an earlier height that it has not sent. */
  private static final long MAX_MILLIS_LATE = 1_000;

  private record Due(SignRequest request, long sinceMillis) {}

  /** {@code before} is the watermark just before the request, if that may end a gap. */
  private record Open(
      SignRequest request,
      Optional<SignerChannel.Reply<Position>> before,
      SignerChannel.Reply<Signature> reply) {}

  private record Recall(Optional<OwnMessage> shown, SignerChannel.Reply<SignRecord> reply) {}

  private final ChainId chain;
  private final ValidatorKeys keys;
  private final SignState home;
  private Optional<SignRecord> stub = Optional.empty();

  private final SignerChannel channel;
  private final VoteGaps gaps;
  private final boolean hasSiblings;

  private final SiblingLead lead = new SiblingLead();

  /** The requests of the current height, at most three per round, and any that are late. */
  private final NavigableMap<Position, Due> due = new TreeMap<>();

  /** The messages that {@link #pollReplies} has not returned yet. */
  private final List<OwnMessage> messages = new ArrayList<>();

  private final Deque<Open> open = new ArrayDeque<>();
  private Optional<Recall> recall = Optional.empty();
  private Optional<SignRecord> known = Optional.empty();
  private HeightMemory recalled = HeightMemory.EMPTY;

  /** The highest signature of this validator that {@link #known} does not account for. */
  private Optional<OwnMessage> unexplained = Optional.empty();

  /** Everything up to this position has been signed or requested. */
  private Position asked = Position.NONE;

  private long height;
  private boolean mustRecall = true;
  private boolean mustRestore;
  private boolean isMember;
  private boolean signed;

  /** {@code home} says only whether the chain has a state, and whether the validator has left. */
  public ChainSigning(
      ChainId chain,
      ValidatorKeys keys,
      SignState home,
      SignerChannel channel,
      boolean hasSiblings) {
    this.chain = chain;
    this.keys = keys;
    this.home = home;
    this.hasSiblings = hasSiblings;
    this.gaps = new VoteGaps(hasSiblings);
    this.channel = channel;
  }

  /** A missing state means that the disk was lost or restored (consensus rule 25). */
  private SignRecord loadStub() throws IOException, SafetyViolation {
    stub = stub.isPresent() ? stub : home.load();
    return stub.orElseThrow(
        () ->
            new SafetyViolation(
                "the signing state of "
                    + chain
                    + " is missing. Was the disk restored from a backup? Refusing to sign; see docs/monitoring/damage.md"));
  }

  private void storeStub(SignRecord next) throws IOException, SafetyViolation {
    if (!next.equals(loadStub())) {
      home.store(next);
      stub = Optional.of(next);
    }
  }

  public boolean holdsKey(PublicKey key) {
    return keys.holds(key);
  }

  /**
   * Returns the key that signs a height. It is empty if the committee does not name this validator,
   * if the key's file is missing, or above the last signable height.
   */
  public Optional<PublicKey> keyFor(long at, Committee committee)
      throws IOException, SafetyViolation {
    // A rebuilt node may reach this height before its signer has told it of a rotated key.
    Optional<PublicKey> key =
        keys.keyIn(committee)
            .filter(named -> keys.get(named).filter(MissingKey.class::isInstance).isEmpty());
    if (key.isPresent() && loadStub().isAboveLastSigningHeight(at)) {
      key = Optional.empty();
    }
    // A recall shows the signer that the key has left. No further request would.
    mustRecall |= isMember && key.isEmpty();
    isMember = key.isPresent();
    return key;
  }

  /** Starts a height, for which the write-ahead log holds these messages of the validator. */
  public void startHeight(long next, List<OwnMessage> logged) throws IOException, SafetyViolation {
    loadStub().last().ifPresent(this::reconcileSeenSignature); // from before the key was moved
    storeStub(loadStub().toRemoteSignerStub());
    logged.forEach(this::reconcileSeenSignature);
    height = next;
    if (hasSiblings) {
      long nowMillis = channel.nowMillis();
      lead.onHeightStarted(nowMillis);
      // The others may finish heights while this machine waits for a sibling that has died.
      due.headMap(lastSettled(), true).clear();
      due.values().removeIf(late -> nowMillis - late.sinceMillis() > MAX_MILLIS_LATE);
    } else {
      due.clear();
    }
    gaps.setQueuedHeight(0);
    mustRestore = true;
  }

  /** Asks for a signature at the current height, which {@link #pollReplies} may then bring. */
  public void sign(SignRequest request) {
    due.putIfAbsent(request.position(), new Due(request, channel.nowMillis()));
    due.keySet().removeIf(old -> request.position().round() - old.round() > MAX_ROUNDS_LATE);
    gaps.setQueuedHeight(height);
  }

  /** Returns whether the signatures of the validator's own messages need no check. */
  public boolean vouchesForSignatures() {
    return channel.vouchesForSignatures();
  }

  public VoteGaps voteGaps() {
    return gaps;
  }

  public boolean hasSignedSinceStart() {
    return signed;
  }

  /**
   * Another node of this validator may have asked for the signature, so the signer must judge it.
   */
  public void reconcileSeenSignature(OwnMessage seen) {
    if (!lead.covers(seen)
        && known.map(record -> record.contradicts(seen)).orElse(true)
        && unexplained
            .map(highest -> seen.position().compareTo(highest.position()) > 0)
            .orElse(true)) {
      gaps.recordPossibleVote(seen.position().height());
      unexplained = Optional.of(seen);
    }
  }

  /** Returns whether the validator may have signed this, and this machine has not learned of it. */
  public boolean isNews(OwnMessage message) {
    return message.position().compareTo(lead.heard()) > 0
        && known
            .filter(one -> one.checkSigning(message) instanceof SigningVerdict.Fresh)
            .isPresent();
  }

  /**
   * Lets a sibling go first, and takes its message as an answer.
   *
   * @param sibling the name of its connection
   * @param message must be verified, and pass {@link #isNews}
   */
  public void followSibling(String sibling, OwnMessage message) {
    lead.follow(sibling, message);
    gaps.recordPossibleVote(message.position().height());
    signed = true;
    messages.add(message);
  }

  public void onPeerDisconnected(String peer) {
    lead.onDisconnected(peer);
  }

  /** Durably ends all signing above a height, at which the validator has left the chain. */
  public void forbidSigningAbove(long last) throws IOException, SafetyViolation {
    storeStub(loadStub().toRemoteSignerStub().withLastSignableHeight(last));
    due.keySet().removeIf(position -> position.height() > last);
    channel.reportChainLeft();
    gaps.ignoreHeightsAbove(last);
  }

  /** The signer may have signed for another node of the validator. */
  public void onRoundStalled() {
    mustRecall = true;
  }

  /** Returns whether {@link #pollReplies} must be called again, even if nothing else happens. */
  public boolean needsPolling() {
    return isRecallDue() || recall.isPresent() || !open.isEmpty() || awaitsSibling();
  }

  private boolean awaitsSibling() {
    return lead.isFollowing() && !unsent().isEmpty();
  }

  /** Everything up to this position has been signed, by any machine, or requested. */
  private Position lastSettled() {
    return Comparators.max(asked, lead.heard());
  }

  private Collection<Due> unsent() {
    return due.tailMap(lastSettled(), false).values();
  }

  private boolean isRecallDue() {
    return mustRecall || unexplained.isPresent();
  }

  /**
   * Returns what the signer has sent since the last call. Its messages may be of earlier heights.
   */
  public Optional<HeightMemory> pollReplies() {
    try {
      takeAnswers();
      if (hasSiblings) {
        checkOnSibling(channel.nowMillis());
      }
      sendDueRequests();
      takeAnswers(); // a signer in this process has answered already
    } catch (SignerUnavailable | SignerRefused failure) {
      abandonOpenRequests();
    }
    if (!mustRestore && messages.isEmpty()) {
      return Optional.empty();
    }
    HeightMemory news = mustRestore ? recalled.forHeight(height) : HeightMemory.EMPTY;
    mustRestore = false;
    for (OwnMessage message : messages) {
      news = news.with(message);
    }
    messages.clear();
    return Optional.of(news);
  }

  /**
   * Ends a wait that has lasted too long. The signer sees the sibling's last message before any
   * request, so that it notices if it was rolled back, and so that this machine gets its lock.
   */
  private void checkOnSibling(long nowMillis) {
    if (unsent().stream()
        .anyMatch(one -> nowMillis - one.sinceMillis() >= SiblingLead.WAIT_MILLIS)) {
      lead.takeLead();
    }
    lead.takeMessageToShow(nowMillis).ifPresent(this::reconcileSeenSignature);
  }

  private void takeAnswers() {
    pollSignatures();
    pollSigningStateReply();
    known.ifPresent(record -> unexplained = unexplained.filter(record::contradicts));
  }

  private void pollSignatures() {
    while (!open.isEmpty()) {
      Optional<Signature> signature = open.getFirst().reply().poll();
      if (signature.isEmpty()) {
        return;
      }
      Open answered = open.removeFirst();
      OwnMessage message = answered.request().toSignedMessage(signature.get());
      answered
          .before()
          .flatMap(SignerChannel.Reply::poll)
          .ifPresent(watermark -> gaps.onWatermarkJumped(watermark, message.position()));
      goFirstUnlessHeard(message.position());
      known = known.map(record -> record.withSigned(message));
      signed = true;
      gaps.onSigned(message);
      messages.add(message);
    }
  }

  /** This machine will be the first to send a message of the signer, so its siblings will wait. */
  private void goFirstUnlessHeard(Position signedAt) {
    Position seen = unexplained.map(OwnMessage::position).orElse(Position.NONE);
    if (signedAt.compareTo(Comparators.max(lead.heard(), seen)) > 0) {
      lead.takeLead();
    }
  }

  private void pollSigningStateReply() {
    Optional<SignRecord> state = recall.flatMap(sent -> sent.reply().poll());
    if (state.isPresent()) {
      goFirstUnlessHeard(state.get().watermark());
      if (recall.orElseThrow().shown().equals(unexplained)) {
        unexplained = Optional.empty();
      }
      recall = Optional.empty();
      Optional<OwnMessage> lastBefore = known.flatMap(SignRecord::last);
      // A machine that is always second need not repeat its sibling's exchange of votes (rule 25).
      signed |= known.flatMap(before -> state.get().last().filter(before::contradicts)).isPresent();
      known = state;
      lastBefore.ifPresent(
          this::reconcileSeenSignature); // the signer may have been rolled back meanwhile
      recalled = state.get().memory();
      asked = state.get().watermark();
      mustRestore = true;
      gaps.onStateLoaded(state.get());
    }
  }

  private void sendDueRequests() {
    if (isRecallDue() && recall.isEmpty() && open.isEmpty()) {
      recall = Optional.of(new Recall(unexplained, channel.requestSigningState(unexplained)));
      mustRecall = false;
    }
    for (Due next : unsent()) {
      if (lead.isFollowing() || isRecallDue() || recall.isPresent() || open.size() == MAX_OPEN) {
        return;
      }
      SignRequest wanted = next.request();
      if (wanted.position().height() <= recalled.finalHeight()
          || recalled.isProposalIgnoringLock(wanted.message())) {
        continue;
      }
      SignRequest request = toNilIfLocked(wanted);
      Optional<SignerChannel.Reply<Position>> before =
          hasSiblings && asked.height() + 1 < request.position().height()
              ? Optional.of(channel.requestWatermark())
              : Optional.empty();
      open.addLast(new Open(request, before, channel.requestSignature(request)));
      asked = request.position();
      gaps.onSignatureRequested(asked.height());
    }
  }

  /** A prevote that was chosen before the lock was recalled becomes nil if the lock forbids it. */
  private SignRequest toNilIfLocked(SignRequest request) {
    return request
        .vote()
        .filter(
            vote ->
                recalled
                    .findConflictingLock(vote)
                    .filter(lock -> request.polkaSince(lock.round()).isEmpty())
                    .isPresent())
        .map(
            vote ->
                new Vote(
                    vote.type(), vote.height(), vote.round(), Optional.empty(), vote.validator()))
        .map(nil -> SignRequest.of(nil, Optional.empty(), request.roundVotes()))
        .orElse(request);
  }

  private void abandonOpenRequests() {
    open.clear();
    recall = Optional.empty();
    mustRecall = true;
  }
}
