package org.alphadelta.protocol.ledger;

import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;

/** Finds this validator's signatures in the certificates of final blocks. */
public final class OwnSignatures {
  private final Predicate<PublicKey> own;

  /** Creates a search for the signatures of the keys that {@code own} accepts. */
  public OwnSignatures(Predicate<PublicKey> own) {
    this.own = own;
  }

  /** Returns this validator's precommit in a certificate, as a list of zero or one vote. */
  public List<SignedVote> findIn(CommitCertificate certificate) {
    return certificate.signatures().stream()
        .filter(s -> own.test(s.validator()))
        .map(s -> new SignedVote(certificate.precommitOf(s.validator()), s.signature()))
        .toList();
  }

  /**
   * Returns the precommit for the latest block that this validator signed, or nothing if it signed
   * none of the recent blocks.
   */
  public List<SignedVote> readNewest(BlockStore store, long height) {
    for (long h = height; h > 0 && h > height - BlockStore.RECENT_BLOCKS; h--) {
      List<SignedVote> votes =
          store.certifiedBlock(h).map(b -> findIn(b.certificate())).orElse(List.of());
      if (!votes.isEmpty()) {
        return votes;
      }
    }
    return List.of();
  }
}
