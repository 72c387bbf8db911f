package org.alphadelta.ledger;

import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.core.PublicKey;

/** Finds this validator's signatures in the certificates of final blocks. */
public final class OwnSignatures {
  private final Predicate<PublicKey> own;

  /** Creates a search for the signatures of the keys that {@code own} accepts. */
  public OwnSignatures(Predicate<PublicKey> own) {
    this.own = own;
  }

  /** Returns this validator's precommit in a certificate, as a list of zero or one vote. */
  public List<SignedVote> in(CommitCertificate certificate) {
    return certificate.signatures().stream()
        .filter(s -> own.test(s.validator()))
        .map(s -> new SignedVote(certificate.vote(s.validator()), s.signature()))
        .toList();
  }

  /**
   * Returns the height of the latest block that this validator signed, or 0 if it signed none of
   * the recent blocks.
   */
  public long newest(BlockStore store, long height) {
    for (long h = height; h > 0 && h > height - BlockStore.RECENT_BLOCKS; h--) {
      if (store.certified(h).filter(b -> !in(b.certificate()).isEmpty()).isPresent()) {
        return h;
      }
    }
    return 0;
  }
}
