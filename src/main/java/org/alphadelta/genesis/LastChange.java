package org.alphadelta.genesis;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.ledger.CommitteeChange;

/**
 * The newest validator change that a node knows of an Alpha chain. No change follows an upgrade, so
 * the chain's upgrade certificate must include it. A certificate without it was signed by an
 * earlier committee, which no longer had that power (ADR 125).
 *
 * @param height the last height of the committee before the change
 * @param committee the hash of the committee after the change
 */
public record LastChange(ChainId chain, long height, Hash committee) implements Canonical {
  public static final Codec<LastChange> CODEC =
      Codec.of(
          "last change",
          Codec.SMALL_BYTES,
          Field.of(1, "chain", ChainId.CODEC, LastChange::chain),
          Field.of(2, "height", FieldType.UINT64, LastChange::height),
          Field.of(3, "committee", FieldType.HASH, LastChange::committee),
          LastChange::new);

  /** Returns the last change in a certificate, or empty if the founders approved the upgrade. */
  public static Optional<LastChange> of(UpgradeCertificate certificate) {
    return certificate.changes().reversed().stream().findFirst().map(LastChange::of);
  }

  private static LastChange of(CommitteeChange change) {
    return new LastChange(
        change.header().chain(), change.header().height(), change.header().nextCommittee());
  }

  /** Returns whether a certificate is of this network and generation, and omits this change. */
  public boolean isMissingFrom(UpgradeCertificate certificate) {
    return certificate.source().network() == chain.network()
        && certificate.source().generation() == chain.generation()
        && certificate.changes().stream().map(LastChange::of).noneMatch(this::equals);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
