package org.alphadelta.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * Proves that an upgrade changed a chain's committee, for nodes that start from a later state
 * snapshot. The proof holds the header and commit certificate of the last block before the change,
 * the state tree roots after that block, and the validators that remain.
 */
public record SplitProof(
    Header header, CommitCertificate certificate, Committee stayers, List<Hash> trees)
    implements Canonical {
  public static final int MAX_BYTES =
      Certificates.MAX_BYTES + Committee.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  public static final Codec<SplitProof> CODEC =
      Codec.of(
          "split proof",
          MAX_BYTES,
          Field.of(1, "header", Header.CODEC, SplitProof::header),
          Field.of(2, "certificate", CommitCertificate.CODEC, SplitProof::certificate),
          Field.of(3, "stayers", Committee.CODEC, SplitProof::stayers),
          Field.list(4, "trees", StateSnapshot.MAX_TREES, FieldType.HASH, SplitProof::trees),
          SplitProof::new);

  public SplitProof {
    trees = List.copyOf(trees);
  }

  /** Returns the proof for a block that changes the committee, or empty for any other block. */
  public static Optional<SplitProof> of(CertifiedBlock block, Committee next, ChainState after) {
    Header header = block.block().header();
    return header.committee().equals(header.nextCommittee())
        ? Optional.empty()
        : Optional.of(new SplitProof(header, block.certificate(), next, after.roots()));
  }

  /**
   * Verifies that the genesis committee ({@code founders}) certified the proof's block, and that
   * the block names the remaining validators ({@code stayers}) as the next committee. Returns empty
   * on success.
   */
  Optional<Rejection> check(ChainId chain, Committee founders, SignatureVerifier verifier) {
    return header.nextCommittee().equals(stayers.hash()) && !stayers.equals(founders)
        ? StateSnapshot.checkCertified(
            new StateSnapshot.Claim(header, certificate, trees), chain, founders, verifier)
        : StateSnapshot.wrong(
            "block " + header.height() + " does not pass the chain to the claimed committee");
  }

  /**
   * Returns whether a later state, given by its tree roots, has the same governance data as the
   * state in this proof. Proposals and votes cannot change after an upgrade. Without this check,
   * the validators that stay on the chain could certify a snapshot with forged proposals or votes.
   */
  boolean hasGovernanceOf(List<Hash> later) {
    return later.size() == trees.size()
        && later.subList(1, later.size()).equals(trees.subList(1, trees.size()));
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
