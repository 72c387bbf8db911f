package org.alphadelta.signer.guard;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;

/**
 * What a signer must not forget about one chain.
 *
 * @param lastChange the last validator change or split that it has verified; empty while the
 *     founders are the newest known committee
 */
@Encoded(
    name = "signer chain state",
    maxBytes = SignRecord.MAX_BYTES + CommitteeChange.MAX_BYTES + Codec.SMALL_BYTES)
public record GuardState(
    @Field(1) SignRecord record, @Field(2) Optional<CommitteeChange> lastChange)
    implements Canonical {
  public ChainId chain() {
    return record.chain();
  }

  /** Returns a state that has forgotten neither this one nor another of the same chain. */
  public GuardState mergedWith(GuardState other) {
    boolean isBehind = record.watermark().compareTo(other.record.watermark()) < 0;
    SignRecord ahead = isBehind ? other.record : record;
    SignRecord behind = isBehind ? record : other.record;
    return new GuardState(
        behind.lastHeight().map(ahead::withLastSignableHeight).orElse(ahead),
        Stream.concat(lastChange.stream(), other.lastChange.stream())
            .max(Comparator.comparingLong(change -> change.header().height())));
  }
}
