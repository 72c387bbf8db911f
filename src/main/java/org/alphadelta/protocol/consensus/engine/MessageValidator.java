package org.alphadelta.protocol.consensus.engine;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.DriverInput;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;

/**
 * Validates peer messages for the current height. Cheap checks (height, membership, usefulness)
 * come before signature verification. Only verified messages are logged and passed to the consensus
 * state machine (consensus rules 13, 14, 16).
 */
final class MessageValidator {
  /**
   * The maximum number of votes sent or accepted in one response to a {@code HeightQuery}, which
   * asks a peer for its messages of a height.
   */
  static final int MAX_ANSWER_VOTES = 4_000;

  static final int MAX_ANSWER_PROPOSALS = 400;

  /**
   * The maximum number of buffered votes that this node verifies to answer one query. Votes for the
   * next height are buffered unverified, and a peer that is already at that height may ask for
   * them.
   */
  static final int MAX_WAITING_VOTES = 256;

  private final DriverRunner runner;
  private final EngineConfig config;
  private final MessageProofs proofs;
  private final ValueIdCheck names;
  private final Optional<ChainSigning> signer;

  /** Whether an entry of the height answer in progress was refused. The rest is then skipped. */
  private boolean refused;

  MessageValidator(
      DriverRunner runner,
      EngineConfig config,
      SignatureVerifier verifier,
      ValueIdCheck names,
      Optional<ChainSigning> signer) {
    this.runner = runner;
    this.config = config;
    this.proofs = new MessageProofs(config.chain(), verifier);
    this.names = names;
    this.signer = signer;
  }

  void onMessage(HeightState height, EngineInput.Receive in, NextHeightBuffer next)
      throws IOException, SafetyViolation {
    PeerIdentity peer = in.peer();
    if (in.message() instanceof ConsensusMessage.HeightQuery query) {
      onHeightQuery(height, peer, query.height(), next);
      return;
    }
    if (config.hasSiblings() && peer.validator().filter(this::isOwnKey).isPresent()) {
      OwnMessages.fromPeerMessage(in.message()).ifPresent(own -> followSibling(height, peer, own));
    }
    if (in.message().height() != height.number) {
      return;
    }
    if (in.message() instanceof ConsensusMessage.ValueRequest request) {
      onValueRequest(height, peer, request.value());
      return;
    }
    if (height.isClosed()) {
      return; // consensus rule 12; requests of lagging peers were served above
    }
    switch (in.message()) {
      case ConsensusMessage.ProposalMessage m -> onProposal(height, peer, m.proposal(), m.body());
      case ConsensusMessage.VoteMessage m -> onVote(height, peer, m.vote());
      case ConsensusMessage.PolkaMessage m -> onPolka(height, peer, m.certificate());
      case ConsensusMessage.ValueRequest m -> {}
      case ConsensusMessage.ValueResponse m -> onBody(height, peer, m.value(), m.body());
      case ConsensusMessage.HeightQuery m -> {}
      case ConsensusMessage.HeightAnswer m -> onHeightAnswer(height, peer, m);
    }
  }

  /**
   * Takes a sibling's message in place of the signer's answer (consensus rule 38). It counts even
   * after its height is decided, because other validators need not wait for this one.
   */
  private void followSibling(HeightState height, PeerIdentity sibling, OwnMessage own) {
    if (own.position().height() <= height.number
        && height.driver.setup.self().equals(Optional.of(own.author()))
        && signer.orElseThrow().isNews(own)
        && !needsProofFromSigner(height, own)
        && proofs.checkOwnMessage(height, own).isEmpty()) {
      signer.orElseThrow().followSibling(sibling.name(), own);
    }
  }

  /** Only the signer's state has the votes that began a later round, and the polka of a lock. */
  private static boolean needsProofFromSigner(HeightState height, OwnMessage own) {
    Position at = own.position();
    if (at.height() < height.number || height.isClosed()) {
      return false;
    }
    return at.round() > 0
        || (own instanceof OwnMessage.OfVote(SignedVote signed)
            && signed.vote().type() == VoteType.PRECOMMIT
            && signed
                .vote()
                .value()
                .filter(block -> !height.driver.knowsPolka(0, block))
                .isPresent());
  }

  private void onVote(HeightState height, PeerIdentity peer, SignedVote signed)
      throws IOException, SafetyViolation {
    Vote vote = signed.vote();
    if (!height.committee.contains(vote.validator())) {
      reportPeerFault(peer, ConsensusRejections.notAMember(vote.validator()));
      return;
    }
    if (height.driver.contains(signed)) {
      return;
    }
    boolean mine = isOwnKey(vote.validator());
    if (mine ? isOwnVoteOfPrunedRound(height, vote) : !tryAdmitUsefulVote(height, peer, vote)) {
      return;
    }
    if (!proofs.hasValidSignature(signed)) {
      reportPeerFault(peer, ConsensusRejections.badSignature(vote.validator()));
      return;
    }
    if (mine) {
      signer.orElseThrow().reconcileSeenSignature(new OwnMessage.OfVote(signed));
      // A vote from before a lost disk cannot be signed again, but a quorum may need it.
      if (height.isRedundantDoubleVote(vote) || !height.driver.votes.wouldKeep(vote)) {
        return;
      }
    }
    height.markAccusedIfDoubleVote(vote);
    runner.appendToLog(new LogEntry.VoteReceived(signed));
    runner.applyInput(height, new DriverInput.VoteSeen(signed));
    height.recordMissingOwnProposal();
    runner.skipProposerIfRoundGivenUp(height);
  }

  /**
   * Returns whether a received vote could change anything and is within the peer's quota. Other
   * votes are dropped without verifying their signatures.
   */
  private static boolean tryAdmitUsefulVote(HeightState height, PeerIdentity peer, Vote vote) {
    return height.driver.canAffectQuorum(vote)
        && !height.isRedundantDoubleVote(vote)
        && height.tryAdmitVoteWithinQuota(peer, vote.validator(), vote.round());
  }

  /** A vote before this validator's last round cannot contradict its signing state. */
  private static boolean isOwnVoteOfPrunedRound(HeightState height, Vote vote) {
    return !height.driver.votes.wouldKeep(vote)
        && !height.own.isEmpty()
        && vote.round() < height.own.getLast().position().round();
  }

  private void onProposal(
      HeightState height, PeerIdentity peer, SignedProposal signed, Optional<Bytes> body)
      throws IOException, SafetyViolation {
    BlockProposal proposal = signed.proposal();
    Optional<Rejection> wrong = proofs.checkProposalForm(height, signed);
    if (wrong.isPresent()) {
      reportPeerFault(peer, wrong.get());
      return;
    }
    boolean mine = isOwnKey(proposal.proposer());
    boolean held = height.driver.contains(proposal);
    if (!held
        && !mine
        && height.driver.round().isFutureRound(proposal.round())
        && !height.limits.tryAdmitFutureProposal(peer)) {
      return;
    }
    if (!held && (mine || height.driver.wouldKeep(proposal))) {
      Optional<Rejection> unproven = proofs.checkSignatures(height, signed);
      if (unproven.isPresent()) {
        reportPeerFault(peer, unproven.get());
        return;
      }
      if (mine) {
        signer
            .orElseThrow()
            .reconcileSeenSignature(new OwnMessage.OfProposal(proposal, signed.signature()));
        if (!height.driver.wouldKeep(proposal)) {
          return;
        }
      }
      SignedProposal proven = proofs.withKnownPolka(height, signed);
      runner.appendToLog(new LogEntry.ProposalReceived(proven));
      runner.applyInput(height, new DriverInput.ProposalSeen(proven));
    } else if (held && signed.polka().isPresent()) {
      // The first copy may have come from a member that had removed the polka.
      onPolka(height, peer, signed.polka().get());
    }
    if (body.isPresent()) {
      onBody(height, peer, proposal.value(), body.get());
    }
  }

  private void onPolka(HeightState height, PeerIdentity peer, PolkaCertificate certificate)
      throws IOException, SafetyViolation {
    if (!height.driver.wantsPolka(certificate.round(), certificate.value())
        || !height.limits.tryAdmitPolka(peer)) {
      return;
    }
    Optional<Rejection> unproven = proofs.checkSignatures(height, certificate);
    if (unproven.isPresent()) {
      reportPeerFault(peer, unproven.get());
      return;
    }
    for (VoteSignature one : certificate.signatures()) {
      if (isOwnKey(one.validator())) {
        signer
            .orElseThrow()
            .reconcileSeenSignature(
                new OwnMessage.OfVote(
                    new SignedVote(certificate.prevoteOf(one.validator()), one.signature())));
      }
    }
    runner.appendToLog(new LogEntry.PolkaReceived(certificate));
    runner.applyInput(height, new DriverInput.PolkaSeen(certificate));
  }

  private void onBody(HeightState height, PeerIdentity peer, Hash value, Bytes body)
      throws IOException, SafetyViolation {
    if (height.bodies.containsKey(value) || !BodyRetention.wouldKeep(height, value, body)) {
      return;
    }
    boolean needed = height.shouldFetchBody(value);
    if (!(needed ? names.matches(value, body) : names.matchesUncached(value, body))) {
      reportPeerFault(peer, ConsensusRejections.bodyMismatch(value));
      return;
    }
    runner.appendToLog(new LogEntry.BodyReceived(value, body));
    height.bodies.put(value, body);
    // The machine that has proposed this block may not reach all peers (consensus rule 37).
    height
        .findOwnProposal()
        .filter(own -> own.proposal().value().equals(value))
        .ifPresent(own -> runner.broadcast(height, own));
    if (needed) {
      runner.emit(height.startValidation(value));
    }
  }

  private void onValueRequest(HeightState height, PeerIdentity peer, Hash value) {
    Optional<Bytes> body = Optional.ofNullable(height.bodies.get(value));
    if (body.isPresent() && height.limits.tryAdmitBodyRequest(peer, value)) {
      runner.emit(
          new Effect.Send(
              peer, new ConsensusMessage.ValueResponse(height.number, value, body.get())));
    }
  }

  /**
   * Answers a peer that asks for this node's proposals and votes of a height. A restarted validator
   * asks this before it signs, to detect votes of its own that its disk has lost (consensus rule
   * 25). The answer is sent immediately, even if this node is itself waiting for answers, so that
   * restarted nodes cannot deadlock.
   *
   * <p>A query for a past height gets no answer. This node no longer has those votes, and an empty
   * answer would let a validator restored from a backup sign that height again.
   *
   * <p>A query for a later height gets the votes buffered for that height, which may include the
   * peer's own.
   */
  private void onHeightQuery(
      HeightState height, PeerIdentity peer, long asked, NextHeightBuffer next) {
    if (asked < height.number) {
      return;
    }
    if (!height.limits.tryAdmitHeightQuery(peer)) {
      height.waitingQueries.put(
          peer.name(), new EngineInput.Receive(peer, new ConsensusMessage.HeightQuery(asked)));
      if (!height.quotaTimerRuns) {
        height.quotaTimerRuns = true;
        runner.scheduleTimeout(height, TimeoutKind.QUOTA, 0);
      }
      return;
    }
    ConsensusMessage.HeightAnswer answer =
        asked == height.number
            ? height.driver.toHeightAnswer(MAX_ANSWER_VOTES)
            : new ConsensusMessage.HeightAnswer(
                asked, List.of(), selectBufferedVotes(height, peer, next, asked), List.of());
    runner.emit(new Effect.Send(peer, answer));
    if (peer.validator().filter(height::awaitsHeightAnswerFrom).isPresent()) {
      // The peer may not have been connected when this node sent its query.
      runner.emit(new Effect.Send(peer, new ConsensusMessage.HeightQuery(height.number)));
    }
  }

  /**
   * Selects the buffered next-height votes to send to a peer that asked for them. Returns those
   * with valid signatures, with the peer's own votes first.
   */
  private List<SignedVote> selectBufferedVotes(
      HeightState height, PeerIdentity peer, NextHeightBuffer next, long asked) {
    List<SignedVote> votes = next.votes(asked);
    Predicate<SignedVote> own =
        vote -> peer.validator().filter(vote.vote().validator()::equals).isPresent();
    return Stream.concat(votes.stream().filter(own), votes.stream().filter(own.negate()))
        .filter(vote -> next.isMemberOrJoining(vote.vote().validator(), height.committee))
        .limit(MAX_WAITING_VOTES)
        .filter(proofs::hasValidSignature)
        .toList();
  }

  /**
   * Processes the proposals, votes and polkas that a peer sent in response to this node's {@code
   * HeightQuery}. Only a peer's first response to each query is processed, and only up to its first
   * invalid entry.
   */
  private void onHeightAnswer(
      HeightState height, PeerIdentity peer, ConsensusMessage.HeightAnswer answer)
      throws IOException, SafetyViolation {
    if (!height.tryAcceptHeightAnswer(peer)) {
      return;
    }
    int size = answer.votes().size();
    if (size > MAX_ANSWER_VOTES
        || answer.proposals().size() + answer.polkas().size() > MAX_ANSWER_PROPOSALS) {
      reportPeerFault(peer, ConsensusRejections.answerTooLong(size, MAX_ANSWER_VOTES));
      return;
    }
    refused = false;
    for (SignedProposal proposal : answer.proposals()) {
      if (!refused && proposal.proposal().height() == height.number) {
        onProposal(height, peer, proposal, Optional.empty());
      }
    }
    for (SignedVote vote : answer.votes()) {
      // A peer that is a height behind cannot know which keys have left the committee.
      if (!refused
          && vote.vote().height() == height.number
          && !height.isClosed()
          && height.committee.contains(vote.vote().validator())) {
        onVote(height, peer, vote);
      }
    }
    for (PolkaCertificate polka : answer.polkas()) {
      if (!refused && polka.height() == height.number && !height.isClosed()) {
        onPolka(height, peer, polka);
      }
    }
    peer.validator().ifPresent(height::recordHeightAnswerFrom);
  }

  private boolean isOwnKey(PublicKey key) {
    return signer.filter(signer -> signer.holdsKey(key)).isPresent();
  }

  private void reportPeerFault(PeerIdentity peer, Rejection reason) {
    refused = true;
    runner.emit(new Effect.PeerRefused(peer, reason));
  }
}
