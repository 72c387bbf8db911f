package org.alphadelta.signer;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.consensus.signing.SignerChannel;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;

/**
 * Sends the requests of one chain's engine to its signer, and adds the proofs from the block store:
 * the block before each height, and the changes of the committee. The public methods belong to the
 * engine's thread.
 */
public final class ChainChannel implements SignerChannel {
  /** The pause after a refusal. The same request may succeed once an operator has acted. */
  static final long RETRY_MILLIS = 200;

  private static final int PAGE = SignerMessage.Recall.MAX_CHANGES;

  public interface Blocks {
    /** Reads from the store, or returns empty if it is closed. */
    <T> Optional<T> read(ChainId chain, Function<BlockStore, Optional<T>> reading);
  }

  /**
   * The signer's last refusal.
   *
   * @param isConfirmed false while it may be a lost race: another machine of the validator has
   *     asked first. The next recall shows that, and clears it.
   */
  private record Refusal(Rejection reason, Position position, long atMillis, boolean isConfirmed) {}

  private final GenesisHeader genesis;
  private final Committee founders;
  private final ChainId chain;
  private final Blocks blocks;
  private final Supplier<Optional<? extends SignerChannels.Session>> connected;
  private final MonotonicClock clock;

  /** The connection of the last recall. On any other, the signer may have another state. */
  private Optional<SignerChannels.Session> session = Optional.empty();

  private Runnable onAnswer = () -> {};
  private Optional<CommitCertificate> decided = Optional.empty();

  /** The height whose parent was sent last. */
  private long provenHeight;

  private volatile int signerEpoch;
  private volatile Optional<SignRecord> state = Optional.empty();
  private volatile Position firstWatermark = Position.NONE;
  private volatile Optional<Refusal> refusal = Optional.empty();

  /** All changes of the committee, once the validator has left. */
  private volatile Optional<List<CommitteeChange>> departure = Optional.empty();

  ChainChannel(
      ChainOrigin origin,
      Blocks blocks,
      Supplier<Optional<? extends SignerChannels.Session>> connected,
      MonotonicClock clock) {
    this.genesis = origin.genesis();
    this.founders = origin.founders();
    this.chain = origin.chain();
    this.blocks = blocks;
    this.connected = connected;
    this.clock = clock;
  }

  /** Sets what runs, on any thread, when a reply has become ready. It must not block. */
  public void setReplyListener(Runnable listener) {
    onAnswer = listener;
  }

  /** Takes the certificate of a decided block, which saves decoding that block again. */
  public void cacheCommitCertificate(CommitCertificate certificate) {
    decided = Optional.of(certificate);
  }

  @Override
  public Reply<SignRecord> requestSigningState(Optional<OwnMessage> seen) {
    if (refusal
        .filter(Refusal::isConfirmed)
        .filter(last -> clock.millis() - last.atMillis() < RETRY_MILLIS)
        .isPresent()) {
      throw unavailableError();
    }
    Optional<SignerChannels.Session> now =
        Optional.of(connected.get().orElseThrow(ChainChannel::unavailableError));
    if (!now.equals(session)) {
      signerEpoch = 0;
    }
    session = now;
    provenHeight = 1;
    // The signer can judge a signature only when it knows which keys have joined and left.
    List<CommitteeChange> next = readCommitteeChanges(signerEpoch, PAGE);
    boolean isLastPage = next.size() < PAGE;
    Reply<SignerMessage.State> reply =
        sendRequest(
            new SignerMessage.Recall(genesis, founders, next, isLastPage ? seen : Optional.empty()),
            Position.NONE,
            SignerMessage.State.class);
    return () ->
        reply
            .poll()
            .map(
                answer -> {
                  signerEpoch = answer.epoch();
                  if (seen.isPresent() && !isLastPage) {
                    throw unavailableError();
                  }
                  if (state.isEmpty()) {
                    firstWatermark = answer.record().watermark();
                  }
                  state = Optional.of(answer.record());
                  clearRefusalUpTo(answer.record().watermark());
                  clearRefusalUpTo(
                      new Position(
                          answer.record().memory().finalHeight() + 1, 0, SigningStep.NONE));
                  return answer.record();
                });
  }

  @Override
  public Reply<Position> requestWatermark() {
    Reply<SignerMessage.State> reply =
        sendRequest(
            new SignerMessage.Recall(genesis, founders, List.of(), Optional.empty()),
            Position.NONE,
            SignerMessage.State.class);
    return () -> reply.poll().map(answer -> answer.record().watermark());
  }

  @Override
  public Reply<Signature> requestSignature(SignRequest request) {
    long height = request.position().height();
    Optional<CertifiedHeader> parent =
        height == provenHeight
            ? Optional.empty()
            : Optional.of(readProofAndSendCommitteeChanges(height - 1));
    provenHeight = height;
    Reply<SignerMessage.Signed> reply =
        sendRequest(
            new SignerMessage.SignConsensus(chain, request, parent),
            request.position(),
            SignerMessage.Signed.class);
    return () ->
        reply
            .poll()
            .map(
                answer -> {
                  clearRefusalUpTo(request.position());
                  return answer.signature();
                });
  }

  /** Returns a certified block, and sends ahead the changes that the signer needs to verify it. */
  private CertifiedHeader readProofAndSendCommitteeChanges(long height) {
    CertifiedHeader block =
        blocks
            .read(chain, store -> findCertifiedHeader(store, height))
            .orElseThrow(ChainChannel::unavailableError);
    if (block.header().nextEpoch() > signerEpoch) {
      var unused =
          sendCommitteeChanges(session.orElseThrow(), readCommitteeChanges(signerEpoch, PAGE));
    }
    return block;
  }

  private Optional<CertifiedHeader> findCertifiedHeader(BlockStore store, long height) {
    return decided
        .filter(certificate -> certificate.height() == height)
        .or(() -> store.certifiedBlock(height).map(CertifiedBlock::certificate))
        .flatMap(
            certificate ->
                store.header(height).map(header -> new CertifiedHeader(header, certificate)));
  }

  /** Returns at most {@code most} changes, after skipping {@code from}. A split comes last. */
  private List<CommitteeChange> readCommitteeChanges(int from, int most) {
    return blocks
        .read(
            chain,
            store ->
                Optional.of(
                    Stream.concat(
                            store.changes(from, most).stream(),
                            store.splitProof().map(SplitProof::asChange).stream())
                        .limit(most)
                        .toList()))
        .orElse(List.of());
  }

  /**
   * Sends the next changes that the signer lacks. If there are more, a later attempt sends those.
   */
  private CompletableFuture<Void> sendCommitteeChanges(
      SignerChannels.Session to, List<CommitteeChange> next) {
    return to.ask(new SignerMessage.Recall(genesis, founders, next, Optional.empty()))
        .thenAccept(
            answer -> {
              if (answer instanceof SignerMessage.State followed) {
                signerEpoch = followed.epoch();
              }
            });
  }

  @Override
  public boolean vouchesForSignatures() {
    return session.filter(SignerChannels.Session::vouchesForSignatures).isPresent();
  }

  @Override
  public void reportChainLeft() {
    departure = Optional.of(readCommitteeChanges(0, Integer.MAX_VALUE));
    var unused = sendCommitteeExitProofIfDue();
  }

  @Override
  public long nowMillis() {
    return clock.millis();
  }

  CompletableFuture<Void> sendCommitteeExitProofIfDue() {
    List<CommitteeChange> all = departure.orElse(List.of());
    try {
      if (signerEpoch < all.size()) {
        return sendCommitteeChanges(
            connected.get().orElseThrow(ChainChannel::unavailableError),
            all.stream().skip(signerEpoch).limit(PAGE).toList());
      }
    } catch (SignerUnavailable away) {
      // The link repeats this. Meanwhile, no block can prove a later height to the signer.
    }
    return CompletableFuture.allOf();
  }

  private <T> Reply<T> sendRequest(SignerMessage request, Position position, Class<T> expected) {
    if (!session.equals(connected.get())) {
      throw unavailableError();
    }
    CompletableFuture<SignerMessage> answer = session.orElseThrow().ask(request);
    Runnable listener = onAnswer;
    if (!answer.isDone()) {
      var unused = answer.whenComplete((message, failure) -> listener.run());
    }
    return () ->
        answer.isDone() ? Optional.of(unwrapReply(answer, position, expected)) : Optional.empty();
  }

  private <T> T unwrapReply(
      CompletableFuture<SignerMessage> answer, Position position, Class<T> expected) {
    if (answer.isCompletedExceptionally()) {
      throw unavailableError();
    }
    SignerMessage message = answer.join();
    if (expected.isInstance(message)) {
      return expected.cast(message);
    }
    Rejection reason =
        message instanceof SignerMessage.Refused refused
            ? refused.rejection()
            : Rejection.of(
                "signer-malformed",
                "The signer's answer does not fit the request. Run the same version of adn on both sides.");
    boolean isConfirmed = refusal.isPresent() || position.equals(Position.NONE);
    refusal = Optional.of(new Refusal(reason, position, clock.millis(), isConfirmed));
    throw new SignerRefused(reason);
  }

  /** A refusal is over when the signer has signed at its position or later, for whichever node. */
  private void clearRefusalUpTo(Position position) {
    if (refusal.filter(last -> last.position().compareTo(position) <= 0).isPresent()) {
      refusal = Optional.empty();
    }
  }

  Optional<Rejection> refusal() {
    return departure.isPresent()
        ? Optional.empty()
        : refusal.filter(Refusal::isConfirmed).map(Refusal::reason);
  }

  /**
   * A signer that was recovered into an empty directory has no state for the chains on which it
   * disables signing.
   */
  Optional<DisabledReason> permanentRefusalReason() {
    return refusal
        .filter(last -> last.reason().code().equals(SignerRefused.CHAINS_LEFT))
        .map(last -> DisabledReason.RECOVERED_LATER)
        .or(() -> state.flatMap(SignRecord::disabledReason));
  }

  Position firstWatermark() {
    return firstWatermark;
  }

  Optional<SignRecord> state() {
    return state;
  }

  private static SignerUnavailable unavailableError() {
    return new SignerUnavailable("The remote signer cannot be asked now.");
  }
}
