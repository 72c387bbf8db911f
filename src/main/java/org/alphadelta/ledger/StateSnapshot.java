package org.alphadelta.ledger;

import static com.google.common.base.Strings.lenientFormat;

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
 * A certified block and the state tree roots after it, from which a node can start without the
 * earlier blocks. The roots are in the order of {@link Mappings#of}. If an upgrade has changed the
 * chain's committee, {@code split} proves that change.
 */
public record StateSnapshot(CertifiedBlock block, List<Hash> trees, Optional<SplitProof> split)
    implements Canonical {
  public static final int MAX_BYTES =
      CertifiedBlock.MAX_BYTES + SplitProof.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  static final int MAX_TREES = 16;

  public static final Codec<StateSnapshot> CODEC =
      Codec.of(
          "state snapshot",
          MAX_BYTES,
          Field.of(1, "block", CertifiedBlock.CODEC, StateSnapshot::block),
          Field.list(2, "trees", MAX_TREES, FieldType.HASH, StateSnapshot::trees),
          Field.optional(3, "split", SplitProof.CODEC, StateSnapshot::split),
          StateSnapshot::new);

  public StateSnapshot {
    trees = List.copyOf(trees);
  }

  public static StateSnapshot of(
      CertifiedBlock block, ChainState state, Optional<SplitProof> split) {
    return new StateSnapshot(block, state.roots(), split);
  }

  public Header header() {
    return block.block().header();
  }

  /**
   * Verifies the snapshot, and returns empty if a node may start from it. No earlier blocks are
   * needed, because a chain's committee changes at most once, in an upgrade. The block was thus
   * signed either by the genesis committee ({@code founders}) or by the later committee that the
   * snapshot's {@link SplitProof} proves.
   */
  public Optional<Rejection> check(ChainId chain, Committee founders, SignatureVerifier verifier) {
    Header header = header();
    Committee next = split.map(SplitProof::stayers).orElse(founders);
    boolean afterSplit = split.filter(at -> at.header().height() < header.height()).isPresent();
    boolean belongs =
        header.nextCommittee().equals(next.hash())
            && split.stream().allMatch(at -> afterSplit || at.header().equals(header))
            && Block.transactionRoot(block.block().transactions()).equals(header.transactionRoot());
    if (!belongs) {
      return wrong(
          lenientFormat(
              "block %s has the wrong next committee or transactions for %s",
              header.height(), header.chain()));
    }
    Claim claim = new Claim(header, block.certificate(), trees);
    return split
        .flatMap(at -> at.check(chain, founders, verifier))
        .or(() -> checkCertified(claim, chain, afterSplit ? next : founders, verifier))
        .or(
            () ->
                split.stream().allMatch(at -> at.hasGovernanceOf(trees))
                    ? Optional.empty()
                    : wrong("its proposals or votes differ from those at the committee split"));
  }

  /** A header with its claimed certificate and state tree roots, not yet verified. */
  record Claim(Header header, CommitCertificate certificate, List<Hash> trees) {}

  static Optional<Rejection> checkCertified(
      Claim claim, ChainId chain, Committee committee, SignatureVerifier verifier) {
    Header header = claim.header();
    boolean belongs =
        header.chain().equals(chain)
            && header.committee().equals(committee.hash())
            && claim.certificate().height() == header.height()
            && claim.certificate().value().equals(header.hash());
    if (!belongs) {
      return wrong(
          lenientFormat(
              "block %s does not match the expected chain, committee or certificate; it claims to"
                  + " be on %s",
              header.height(), header.chain()));
    }
    boolean led =
        claim.trees().size() == Mappings.of(chain.kind()).size()
            && Mappings.root(Mappings.program(chain.kind()), claim.trees())
                .equals(header.stateRoot());
    return led
        ? Certificates.verify(claim.certificate(), chain, committee, verifier)
        : wrong("its trees do not match the state root of block " + header.height());
  }

  static Optional<Rejection> wrong(String reason) {
    return Optional.of(Rejection.of("snapshot-wrong", "The snapshot is invalid: " + reason + "."));
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
