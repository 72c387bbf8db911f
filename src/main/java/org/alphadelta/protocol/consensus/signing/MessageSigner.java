package org.alphadelta.protocol.consensus.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * Signs this validator's votes and proposals with local keys, where the home owns the signing
 * state. It checks each message against the stored record of the last signature, and durably
 * updates that record before it returns the new signature (consensus rules 20, 21, 24). All keys of
 * the validator share that record.
 */
public final class MessageSigner implements SigningOwner {

  private final ChainId chain;
  private final ValidatorKeys keys;
  private final SignState state;
  private final VoteGaps gaps = new VoteGaps(/* hasSiblings= */ false);
  private Optional<SignRecord> record = Optional.empty();
  private boolean signed;

  /** Whether the operator had put the watermark at the start of a height when this node started. */
  private boolean resumes;

  MessageSigner(ChainId chain, ValidatorKeys keys, SignState state) {
    this.chain = chain;
    this.keys = keys;
    this.state = state;
  }

  @Override
  public boolean holdsKey(PublicKey key) {
    return keys.holds(key);
  }

  @Override
  public VoteGaps voteGaps() {
    return gaps;
  }

  @Override
  public boolean hasSignedSinceStart() {
    return signed;
  }

  /**
   * Returns the signing state (the record of the last signature), loading it on first use. If it is
   * missing, the disk was lost or restored from a backup, and a {@link SafetyViolation} is thrown
   * (consensus rule 25).
   */
  SignRecord loadRecord() throws IOException, SafetyViolation {
    if (record.isEmpty()) {
      record = state.load();
      record.ifPresent(gaps::onStateLoaded);
      resumes = record.filter(SignRecord::isRaisedToStartOfHeight).isPresent();
    }
    SignRecord found =
        record.orElseThrow(
            () ->
                new SafetyViolation(
                    "the signing state of "
                        + chain
                        + " is missing. Was the disk restored from a backup? Refusing to sign; see "
                        + "docs/monitoring/damage.md"));
    if (!found.chain().equals(chain) || !found.validator().equals(keys.identity())) {
      throw new SafetyViolation(
          lenientFormat(
              "the signing state belongs to %s and key %s, expected %s and key %s",
              found.chain(), found.validator(), chain, keys.identity()));
    }
    return found;
  }

  @Override
  public void forbidSigningAbove(long height) throws IOException, SafetyViolation {
    updateAndStoreRecord(before -> before.withLastSignableHeight(height));
    gaps.ignoreHeightsAbove(height);
  }

  void updateAndStoreRecord(UnaryOperator<SignRecord> change) throws IOException, SafetyViolation {
    SignRecord before = loadRecord();
    SignRecord after = change.apply(before);
    if (!after.equals(before)) {
      state.store(after);
      record = Optional.of(after);
    }
  }

  @Override
  public Optional<PublicKey> keyFor(long height, Committee committee)
      throws IOException, SafetyViolation {
    // A rebuilt node may reach this height before its signer has told it of a rotated key.
    Optional<PublicKey> named =
        keys.areRemote()
            ? keys.keyIn(committee)
            : keys.findSignerIn(committee)
                .filter(key -> !(key instanceof MissingKey))
                .map(Signer::publicKey);
    return named.isEmpty() || loadRecord().isAboveLastSigningHeight(height)
        ? Optional.empty()
        : named;
  }

  @Override
  public boolean mayLackOwnMessages(long height) throws IOException, SafetyViolation {
    return loadRecord().isWatermarkRaisedWithinHeight(height);
  }

  @Override
  public Outcome sign(SignRequest request) throws IOException, SafetyViolation {
    SignRecord before = loadRecord();
    OwnMessage unsigned = request.message();
    Signer signer = keys.get(unsigned.author()).orElseThrow();
    return switch (before.checkSigning(unsigned)) {
      case SigningVerdict.Refused refused -> new Outcome.Refused(refused.reason());
      case SigningVerdict.Repeat repeat ->
          new Outcome.Signed(request.toSignedMessage(repeat.signature()));
      case SigningVerdict.Fresh fresh -> {
        OwnMessage message = request.toSignedMessage(signer.sign(unsigned.signingBytes(chain)));
        updateAndStoreRecord(stored -> stored.withSigned(message));
        signed = true;
        gaps.onSigned(message);
        yield new Outcome.Signed(message);
      }
    };
  }

  /**
   * Checks that a message received from the network with a valid signature of this validator's key
   * could have been signed by this node. The key must be a member at the message's height. If not,
   * another process uses the key or the disk has lost data (consensus rule 25). If the operator has
   * declared that loss by putting the watermark at the start of the message's height, the message
   * raises the watermark instead, until this node first signs.
   *
   * @throws SafetyViolation if the message contradicts the stored record of the last signature
   */
  @Override
  public void reconcileSeenSignature(OwnMessage seen) throws IOException, SafetyViolation {
    SignRecord here = loadRecord();
    if (resumes && mayLackOwnMessages(seen.position().height()) && here.contradicts(seen)) {
      updateAndStoreRecord(before -> before.withRaisedWatermark(seen.position()));
    }
    if (loadRecord().contradicts(seen)) {
      throw new SafetyViolation(
          "received a valid signature of this validator's key at height/round/step "
              + seen.position()
              + " that this node did not create (its signing state is at "
              + loadRecord().watermark()
              + "). Was the disk restored, or does another process hold the key? See "
              + "docs/monitoring/damage.md");
    }
  }

  /**
   * After a restart, compares this validator's messages in the write-ahead log with the stored
   * record of its last signature. A crash can keep the last signed message out of the log. Any
   * other mismatch is a {@link SafetyViolation} (consensus rule 24).
   *
   * @return the last signed message if the log lacks it, or empty if nothing needs restoring
   */
  @Override
  public Optional<OwnMessage> reconcileLogAtHeightStart(
      long height, List<OwnMessage> logged, long count) throws IOException, SafetyViolation {
    SignRecord here = loadRecord();
    if (here.isRemoteSignerStub()) {
      throw new SafetyViolation(
          "a remote signer owns the signing state of "
              + chain
              + ". Set adn.signer.link-key again, or stop that signer for good and run 'adn signer recover'");
    }
    Position end = logged.isEmpty() ? Position.NONE : logged.getLast().position();
    if (here.last().isEmpty() && end.compareTo(here.watermark()) <= 0) {
      // Nothing has been signed yet, or the operator has forbidden signing up to some position.
      // There is no message to restore, even if the log lacked its last message at that time.
      if (here.watermark().height() == height) {
        record = Optional.of(here.withMessageCount(count));
      }
      return Optional.empty();
    }
    if (here.watermark().height() > height) {
      throw new SafetyViolation(
          "the signing state (height/round/step "
              + here.watermark()
              + ") is ahead of the block store (next height "
              + height
              + "). Refusing to sign; see docs/monitoring/damage.md");
    }
    if (here.watermark().height() < height) {
      return requireLogAgrees(logged.isEmpty(), Optional.empty(), end, here);
    }
    Optional<OwnMessage> last = here.last();
    if (here.ordinal() == count + 1 && end.compareTo(here.watermark()) < 0) {
      return last;
    }
    boolean same =
        here.ordinal() == count
            && last.filter(l -> !logged.isEmpty() && l.hasSameContent(logged.getLast()))
                .isPresent();
    return requireLogAgrees(same, Optional.empty(), end, here);
  }

  private static Optional<OwnMessage> requireLogAgrees(
      boolean agree, Optional<OwnMessage> missing, Position end, SignRecord record)
      throws SafetyViolation {
    if (!agree) {
      throw new SafetyViolation(
          lenientFormat(
              "the consensus log and the signing state disagree: the log ends at"
                  + " height/round/step %s, but the signing state is at %s with %s messages at"
                  + " that height. Refusing to sign; see docs/monitoring/damage.md",
              end, record.watermark(), record.ordinal()));
    }
    return missing;
  }
}
