package org.alphadelta.signer.guard;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.consensus.signing.SigningVerdict;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.SignerRejections;

/**
 * Applies the rules to the state of one chain, for all keys and all nodes of the validator. It
 * follows the chain's committee, and signs only what the state and the {@link CommitteeEpoch} allow
 * (consensus rule 31). It compares every signature of the validator that it is shown with that
 * state.
 *
 * <p>It does no I/O. The caller must store the changed state before it passes on an answer. Not
 * thread-safe.
 */
public final class ChainGuard {

  /**
   * What the signer knows about keys beyond this chain's state.
   *
   * @param isOwn says whether a key is one of the validator's
   * @param hasLeftLater says whether a key has left the committee of a later generation
   * @param founders keeps verified first committees. It need not be stored, because a node shows
   *     them on each connection.
   */
  public record Keys(
      Predicate<PublicKey> isOwn,
      Predicate<PublicKey> hasLeftLater,
      Map<ChainId, Committee> founders) {}

  private final Consumer<GuardState> onChange;
  private final Map<ChainId, Committee> founders;
  private final Predicate<PublicKey> isOwn;
  private final Predicate<PublicKey> hasLeftLater;
  private final SignatureVerifier verifier;
  private final Consumer<Rejection> onRollback;
  private final boolean trustsNode;
  private SignRecord record;
  private Optional<CommitteeChange> lastChange;

  /**
   * Begins with a chain's current state.
   *
   * @param onChange receives each new state
   * @param onRollback receives the refusal of a request that proves the state to be behind, before
   *     that is returned. It must durably end all signing.
   */
  public ChainGuard(
      GuardState state,
      Consumer<GuardState> onChange,
      Keys keys,
      SignatureVerifier verifier,
      Consumer<Rejection> onRollback) {
    this(state, onChange, keys, Optional.of(verifier), onRollback);
  }

  /**
   * Returns the guard for a node in the same process and directory. That node has verified the
   * signatures that it shows, reports the validator's own, and knows the committee better.
   */
  public static ChainGuard forOwnNode(
      GuardState state, Consumer<GuardState> onChange, Keys keys, Consumer<Rejection> onRollback) {
    return new ChainGuard(state, onChange, keys, Optional.empty(), onRollback);
  }

  private ChainGuard(
      GuardState state,
      Consumer<GuardState> onChange,
      Keys keys,
      Optional<SignatureVerifier> verifier,
      Consumer<Rejection> onRollback) {
    this.trustsNode = verifier.isEmpty();
    this.onChange = onChange;
    this.onRollback = onRollback;
    this.founders = keys.founders();
    this.isOwn = keys.isOwn();
    this.hasLeftLater = keys.hasLeftLater();
    this.record = state.record();
    this.lastChange = state.lastChange();
    this.verifier =
        verifier.isEmpty()
            ? SignatureVerifier.VOUCHED
            : (key, message, signature) ->
                isOwnLastSignature(key, message, signature)
                    || verifier.get().verify(key, message, signature);
  }

  /** Returns the refusal or the signature. */
  public SignerMessage sign(SignerMessage.SignConsensus asked, Signer key) {
    Optional<Rejection> behind = searchEvidence(() -> votesIn(asked));
    if (behind.isPresent()) {
      return SignerMessage.Refused.of(behind.get());
    }
    OwnMessage wanted = asked.request().message();
    SignRecord before = signingState();
    Optional<OwnMessage> earlier =
        before.memory().messages().stream().filter(wanted::hasSameContent).findFirst();
    return switch (earlier.isPresent()
        ? new SigningVerdict.Repeat(earlier.get().signature())
        : before.checkSigning(wanted)) {
      case SigningVerdict.Refused refused -> SignerMessage.Refused.of(refused.reason());
      case SigningVerdict.Repeat repeat -> new SignerMessage.Signed(repeat.signature());
      case SigningVerdict.Fresh fresh -> signAndRecord(before, asked, key);
    };
  }

  private SignerMessage signAndRecord(
      SignRecord before, SignerMessage.SignConsensus asked, Signer key) {
    try {
      SignRequest request = asked.request();
      HeightMemory memory =
          currentCommitteeEpoch()
              .verifyJustificationAndExtendMemory(before, request, asked.parent());
      OwnMessage signed =
          request.toSignedMessage(key.sign(request.message().signingBytes(before.chain())));
      store(before.withSigned(signed).with(memory.with(signed)));
      return new SignerMessage.Signed(signed.signature());
    } catch (SignerRefused refused) {
      return SignerMessage.Refused.of(refused.rejection());
    }
  }

  /** Verifies what a node shows, and returns the refusal or the signing state. */
  public SignerMessage syncCommitteeAndReturnState(SignerMessage.Recall asked) {
    Optional<Rejection> wrong = verifyAndSetGenesisCommittee(asked.genesis(), asked.founders());
    for (CommitteeChange change : asked.changes()) {
      wrong = wrong.isPresent() ? wrong : applyCommitteeChange(change);
    }
    if (wrong.isEmpty() && asked.seen().isPresent()) {
      wrong = suspendOrRaiseWatermarkIfBehind(asked.seen().stream());
    }
    return wrong.isPresent()
        ? SignerMessage.Refused.of(wrong.get())
        : new SignerMessage.State(signingState(), committeeEpoch());
  }

  /**
   * Learns the first committee. The chain's id is the hash of the header, so nobody can forge it.
   */
  public Optional<Rejection> verifyAndSetGenesisCommittee(GenesisHeader genesis, Committee first) {
    if (!genesis.chain().equals(record.chain()) || !genesis.committee().equals(first.hash())) {
      return Optional.of(SignerRejections.malformed());
    }
    founders.put(record.chain(), first);
    return Optional.empty();
  }

  /**
   * Verifies and stores the next validator change, or the split of an upgrade. A split that takes
   * this validator away sets its last signable height. Repeating a change does nothing.
   */
  public Optional<Rejection> applyCommitteeChange(CommitteeChange change) {
    Header header = change.header();
    if (lastChange.map(CommitteeChange::header).equals(Optional.of(header))
        || (header.epoch() < committeeEpoch() - 1 && header.upgrade().isEmpty())) {
      return Optional.empty();
    }
    Optional<Rejection> behind =
        searchEvidence(() -> change.certificate().votes().map(OwnMessage.OfVote::new));
    if (behind.isPresent()) {
      return behind;
    }
    try {
      requireNextChange(change);
    } catch (SignerRefused refused) {
      return Optional.of(refused.rejection());
    }
    if (header.upgrade().isPresent()
        && hasOwnKeyIn(currentCommitteeEpoch().committee())
        && !hasOwnKeyIn(change.next())) {
      store(record.withLastSignableHeight(header.height()));
    }
    lastChange = Optional.of(change);
    store(record);
    return Optional.empty();
  }

  /**
   * Nothing follows a split, and a block that the signer has passed has not changed the committee.
   */
  private void requireNextChange(CommitteeChange change) {
    Header header = change.header();
    boolean hasSplit = lastChange.flatMap(last -> last.header().upgrade()).isPresent();
    CommitteeEpoch.require(
        !hasSplit
            && (trustsNode || header.height() > signingState().memory().finalHeight())
            && header.changesCommittee()
            && header.nextCommittee().equals(change.next().hash()),
        "signer-change-unproven",
        "Block %s does not pass %s from the committee that the signer follows to the claimed one.",
        header.height(),
        record.chain());
    currentCommitteeEpoch().requireCertified(header, change.certificate());
  }

  private Optional<Rejection> searchEvidence(Supplier<Stream<OwnMessage>> votes) {
    return trustsNode ? Optional.empty() : suspendOrRaiseWatermarkIfBehind(votes.get());
  }

  /**
   * Looks for a signature that the validator has made and the state does not know. Where recovery
   * has put the watermark inside that height, the signer continues after it (consensus rule 25).
   */
  private Optional<Rejection> suspendOrRaiseWatermarkIfBehind(Stream<OwnMessage> shown) {
    for (OwnMessage seen : shown.filter(one -> isOwn.test(one.author())).toList()) {
      if (!record.contradicts(seen) || !isSignedByMember(seen)) {
        continue;
      }
      if (!record.isWatermarkRaisedWithinHeight(seen.position().height())) {
        Rejection proof = SignerRejections.stateBehind(record, seen.position());
        onRollback.accept(proof);
        return Optional.of(proof);
      }
      store(record.withRaisedWatermark(seen.position()));
    }
    return Optional.empty();
  }

  /** A key that has left may be in anybody's hands, so its signatures prove nothing. */
  private boolean isSignedByMember(OwnMessage seen) {
    return currentCommitteeEpoch().committee().contains(seen.author())
        && !hasLeftLater.test(seen.author())
        && verifier.verify(seen.author(), seen.signingBytes(record.chain()), seen.signature());
  }

  private static Stream<OwnMessage> votesIn(SignerMessage.SignConsensus asked) {
    Stream<SignedVote> parent =
        asked.parent().stream().flatMap(block -> block.certificate().votes());
    Stream<SignedVote> polka = asked.request().polka().stream().flatMap(PolkaCertificate::votes);
    return Stream.concat(Stream.concat(parent, polka), asked.request().roundVotes().stream())
        .map(OwnMessage.OfVote::new);
  }

  /** Sets the last signable height at the chain's split, if the signer has followed that. */
  public void stopSigningAtSplit() {
    if (splitHeader().isPresent() && record.lastHeight().isEmpty()) {
      store(record.withLastSignableHeight(splitHeader().get().height()));
    }
  }

  /** Returns the block at which an upgrade has split the chain, if the signer has followed it. */
  public Optional<Header> splitHeader() {
    return lastChange.map(CommitteeChange::header).filter(header -> header.upgrade().isPresent());
  }

  /** Returns whether the signer has followed a validator change after which a key is no member. */
  public boolean hasKeyLeft(PublicKey key) {
    return lastChange.filter(last -> !last.next().contains(key)).isPresent();
  }

  /** Returns the number of committee changes that the signer has followed. */
  public int committeeEpoch() {
    return lastChange.map(last -> last.header().nextEpoch()).orElse(0);
  }

  /** Returns the signing state, with the newest commit certificate that the signer has. */
  public SignRecord signingState() {
    HeightMemory stored = record.memory();
    HeightMemory memory =
        lastChange
            .map(CommitteeChange::certificate)
            .filter(commit -> commit.height() > stored.finalHeight())
            .map(stored::forHeightAfter)
            .orElse(stored);
    // A home of 0.5.0 remembers only its last message, which may be far above the last change.
    return record.with(
        record
            .last()
            .filter(
                last ->
                    memory.messages().isEmpty() && last.position().height() > memory.finalHeight())
            .map(memory::with)
            .orElse(memory));
  }

  private CommitteeEpoch currentCommitteeEpoch() {
    return new CommitteeEpoch(
        record.chain(),
        committeeEpoch(),
        lastChange
            .map(CommitteeChange::next)
            .orElse(founders.getOrDefault(record.chain(), Committee.EMPTY)),
        verifier);
  }

  private boolean hasOwnKeyIn(Committee committee) {
    return committee.keys().stream().anyMatch(isOwn);
  }

  /** Most certificates contain the signer's own last signature, which it need not verify. */
  private boolean isOwnLastSignature(PublicKey key, Bytes message, Signature signature) {
    return record
        .last()
        .filter(last -> last.signature().equals(signature) && last.author().equals(key))
        .filter(last -> last.signingBytes(record.chain()).equals(message))
        .isPresent();
  }

  private void store(SignRecord next) {
    onChange.accept(new GuardState(next, lastChange));
    record = next;
  }
}
