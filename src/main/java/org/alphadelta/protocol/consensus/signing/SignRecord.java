package org.alphadelta.protocol.consensus.signing;

import java.util.Optional;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * The signing state of one validator on one chain, which prevents double signing (consensus rules
 * 21, 24). All keys of the validator share it. The watermark is the position (height, round, step)
 * of the last signature. Above the last signable height, the validator may never sign on this
 * chain.
 *
 * <p>These are the legal transitions. The watermark never falls.
 *
 * <ul>
 *   <li>Signing above the watermark moves the watermark to that position.
 *   <li>Signing the same content at the watermark returns the stored signature and changes nothing.
 *   <li>Signing other content at the watermark, below it, or above the last signable height is
 *       refused.
 *   <li>Signing at the watermark's height with another key than the last one is refused.
 *   <li>{@link #withRaisedWatermark} raises the watermark without a signature.
 *   <li>{@link #withLastSignableHeight} sets or lowers the last signable height.
 *   <li>A record with a {@link #disabledReason} refuses everything, and keeps that reason for ever.
 * </ul>
 *
 * @param last the last signed message; absent before the first signature and after the operator
 *     raised the watermark.
 * @param ordinal the number of messages signed at the watermark's height, used to detect that the
 *     write-ahead log and the memory together lack one
 * @param lastHeight the last signable height, if the validator has left the chain
 * @param memory empty in a stub, and in the state of a home that 0.5.0 or earlier has written
 */
@Encoded(maxBytes = SignRecord.MAX_BYTES)
public record SignRecord(
    @Field(1) ChainId chain,
    @Field(2) ValidatorId validator,
    @Field(3) Position watermark,
    @Field(4) Optional<OwnMessage> last,
    @Field(5) long ordinal,
    @Field(value = 6, name = "last_height_plus_one") Optional<Long> lastHeight,
    @Field(7) HeightMemory memory)
    implements Canonical {
  /** The size limit in bytes. */
  public static final int MAX_BYTES = HeightMemory.MAX_BYTES + 4 * Codec.SMALL_BYTES;

  private static final FieldType<Optional<Long>> MARK =
      FieldType.UINT64.as(
          plusOne -> plusOne == 0 ? Optional.empty() : Optional.of(plusOne - 1),
          mark -> mark.map(height -> height + 1).orElse(0L));

  public static final Codec<SignRecord> CODEC = Codec.of(SignRecord.class).with(6, MARK);

  /** Creates a record without a memory of its height. */
  public SignRecord(
      ChainId chain,
      ValidatorId validator,
      Position watermark,
      Optional<OwnMessage> last,
      long ordinal,
      Optional<Long> lastHeight) {
    this(chain, validator, watermark, last, ordinal, lastHeight, HeightMemory.EMPTY);
  }

  public SignRecord {
    if (last.isPresent() && !last.get().position().equals(watermark)) {
      throw new IllegalArgumentException(
          "the last signed message must be at the watermark's position");
    }
    if (ordinal < 0
        || last.isPresent() && ordinal < 1
        || lastHeight.filter(h -> h < 0 || h == Long.MAX_VALUE).isPresent()) {
      throw new IllegalArgumentException(
          "the message count or the last height of the signing state is out of range");
    }
  }

  /**
   * Creates the signing state of a key that has signed nothing on this chain. A node does this
   * once, when it accepts the genesis, and syncs the result to disk before any other data of that
   * chain.
   */
  public static SignRecord initial(ChainId chain, ValidatorId validator) {
    return new SignRecord(chain, validator, Position.NONE, Optional.empty(), 0, Optional.empty());
  }

  /**
   * Returns whether the operator has raised the watermark (the position up to which signing is
   * refused) and nothing has been signed since.
   */
  public boolean isWatermarkRaisedByOperator() {
    return last.isEmpty() && !watermark.equals(Position.NONE) && !isRemoteSignerStub();
  }

  /**
   * Returns why the validator never signs on this chain again, if so. Ask this before you show the
   * watermark or the last signable height, or count with them, because they also store that signing
   * is disabled.
   */
  public Optional<DisabledReason> disabledReason() {
    return watermark.equals(Position.SIGNING_DISABLED)
        ? Optional.of(DisabledReason.RECOVERED_LATER)
        : lastHeight.filter(mark -> mark == 0).map(mark -> DisabledReason.STOPPED);
  }

  /**
   * Decides whether a message may be signed. The caller must check that its author is one of the
   * validator's keys. The signature inside {@code wanted} is ignored.
   */
  public SigningVerdict checkSigning(OwnMessage wanted) {
    if (disabledReason().isPresent()) {
      return new SigningVerdict.Refused(
          ConsensusRejections.signingDisabled(chain, disabledReason().get().reason()));
    }
    Position position = wanted.position();
    if (position.height() == watermark.height()
        && last.filter(signed -> !signed.author().equals(wanted.author())).isPresent()) {
      return new SigningVerdict.Refused(
          ConsensusRejections.heightSignedByOtherKey(position.height(), wanted.author()));
    }
    if (isAboveLastSigningHeight(position.height())) {
      return new SigningVerdict.Refused(
          ConsensusRejections.aboveLastSigningHeight(position.height(), lastHeight.orElseThrow()));
    }
    int order = position.compareTo(watermark);
    if (order > 0) {
      return new SigningVerdict.Fresh();
    }
    if (order < 0 || last.isEmpty()) {
      return new SigningVerdict.Refused(ConsensusRejections.belowWatermark(position, watermark));
    }
    return last.get().hasSameContent(wanted)
        ? new SigningVerdict.Repeat(last.get().signature())
        : new SigningVerdict.Refused(ConsensusRejections.conflictsWithSignedMessage(position));
  }

  /**
   * Returns whether the watermark was raised to a position inside this height, and nothing has been
   * signed since. The key's earlier votes at that height are then known only to its peers.
   */
  public boolean isWatermarkRaisedWithinHeight(long height) {
    return isWatermarkRaisedByOperator()
        && watermark.height() == height
        && watermark.round() != Integer.MAX_VALUE;
  }

  /** Returns the stub that a node keeps in place of a state that its remote signer owns. */
  public SignRecord toRemoteSignerStub() {
    return new SignRecord(chain, validator, Position.AT_SIGNER, Optional.empty(), 0, lastHeight);
  }

  /** Returns whether this is only a stub, because a remote signer owns the state. */
  public boolean isRemoteSignerStub() {
    return watermark.equals(Position.AT_SIGNER);
  }

  public SignRecord with(HeightMemory next) {
    return new SignRecord(chain, validator, watermark, last, ordinal, lastHeight, next);
  }

  /** Returns whether the height is above the last height at which this key may ever sign. */
  boolean isAboveLastSigningHeight(long height) {
    return lastHeight.filter(last -> height > last).isPresent();
  }

  /**
   * Returns the record after signing a message for which {@link #checkSigning} returned {@code
   * Fresh}.
   */
  public SignRecord withSigned(OwnMessage message) {
    if (!(checkSigning(message) instanceof SigningVerdict.Fresh)) {
      throw new UnsafeState(
          "the signing state does not allow signing " + message + "; the state is " + this);
    }
    long next = message.position().height() == watermark.height() ? ordinal + 1 : 1;
    return new SignRecord(
        chain, validator, message.position(), Optional.of(message), next, lastHeight);
  }

  /**
   * Returns whether a validly signed message of this key cannot have come from this node. That is
   * the case if the message is after the last recorded height, round and step, or differs from the
   * message recorded there. Either another process uses the key, or this node's disk is out of
   * date.
   */
  public boolean contradicts(OwnMessage seen) {
    int order = seen.position().compareTo(watermark);
    return order > 0 || order == 0 && last.filter(l -> !l.hasSameContent(seen)).isPresent();
  }

  /**
   * Returns a record that permanently forbids signing above {@code height}. An existing limit can
   * only be lowered.
   */
  public SignRecord withLastSignableHeight(long height) {
    long mark = Math.min(height, lastHeight.orElse(height));
    return new SignRecord(chain, validator, watermark, last, ordinal, Optional.of(mark), memory);
  }

  /** Returns a record that also refuses to sign at every height up to {@code height}. */
  public SignRecord covering(long height) {
    if (height < 1) {
      return this;
    }
    Position end = new Position(height, Integer.MAX_VALUE, SigningStep.PRECOMMIT);
    return end.compareTo(watermark) > 0 ? withRaisedWatermark(end) : this;
  }

  /**
   * Returns a record that refuses to sign at or below the height, round and step {@code raised}.
   * This is used at the operator's request.
   *
   * @throws IllegalArgumentException if the record already refuses to sign at that position
   */
  public SignRecord withRaisedWatermark(Position raised) {
    if (raised.compareTo(watermark) <= 0) {
      throw new IllegalArgumentException(
          "the watermark can only be raised: found " + raised + ", expected above " + watermark);
    }
    long counted = raised.height() == watermark.height() ? ordinal : 0;
    return new SignRecord(chain, validator, raised, Optional.empty(), counted, lastHeight, memory);
  }

  /**
   * Returns the record of a remote signer that is recovered at its watermark's height. It counts as
   * raised, so that it continues after the signatures that it has forgotten there. A record without
   * a memory stays as it is, because it may have the only copy of its last message.
   */
  public SignRecord withoutLastMessageIfInMemory() {
    return memory.messages().isEmpty()
        ? this
        : new SignRecord(
            chain, validator, watermark, Optional.empty(), ordinal, lastHeight, memory);
  }
}
