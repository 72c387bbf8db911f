package org.alphadelta.ledger;


import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;

/**
 * Decides who may certify what, at which height, for everybody who trusts a chain's genesis but
 * does not execute its blocks: a node that joins from a snapshot, and the verifiers of state proofs
 * and upgrade certificates. Each check returns empty on success.
 *
 * <ol>
 *   <li>The genesis committee certifies every block up to the <em>split</em>, the one block that
 *       names another committee. On Alpha this is the activation block of an upgrade, and on Delta
 *       the closing block.
 *   <li>The validators that remain certify the later blocks, and no others. They cannot change the
 *       committee again or approve an upgrade.
 *   <li>The remaining validators decide accounts only. Proposals, votes, readiness reports and
 *       closures stay as the genesis committee certified them at the split.
 * </ol>
 *
 * @param founders the committee in the chain's genesis
 */
public record ChainTrust(ChainId chain, Committee founders, SignatureVerifier verifier) {
  /** The rejection code for a block that cannot be judged without a {@link SplitProof}. */
  public static final String SPLIT_UNKNOWN = "split-unknown";

  /** The rejection code for a block of another chain, generation or network. */
  public static final String OTHER_CHAIN = "other-chain";

  /** Verifies that the genesis committee passed the chain to {@code stayers} in this block. */
  public Optional<Rejection> checkSplit(
      Header header, CommitCertificate certificate, Committee stayers) {
    boolean splits =
        header.nextCommittee().equals(stayers.hash())
            && !stayers.equals(founders)
            && header.upgrade().isPresent();
    return checkChain(header)
        .or(
            () ->
                require(
                    splits,
                    "split-wrong",
                    "Block %s does not pass the chain to the claimed committee.",
                    header.height()))
        .or(() -> checkCertified(header, certificate, founders));
  }

  /** Verifies the block of a split, and that the proof's tree roots are the state after it. */
  public Optional<Rejection> checkSplit(SplitProof split) {
    return checkSplit(split.header(), split.certificate(), split.stayers())
        .or(() -> checkTrees(split.header(), split.trees()));
  }

  /**
   * Verifies that the committee of a block's height certified its header.
   *
   * @param split the claimed split of this chain, which is verified too; required for later blocks
   */
  public Optional<Rejection> checkHeader(
      Header header, CommitCertificate certificate, Optional<SplitProof> split) {
    return checkChain(header)
        .or(() -> split.isPresent() ? checkAgainst(split.get(), header) : checkFounders(header))
        .or(() -> checkCertified(header, certificate, committee(header.height(), split)));
  }

  /**
   * Verifies a header like {@link #checkHeader}, and that its signers had the right to certify a
   * state with these tree roots, which are in the order of {@link Mappings#of}.
   */
  public Optional<Rejection> checkState(
      Header header, CommitCertificate certificate, List<Hash> trees, Optional<SplitProof> split) {
    return checkHeader(header, certificate, split)
        .or(() -> checkTrees(header, trees))
        .or(() -> before(header.height(), split).flatMap(at -> checkGovernance(at, trees)));
  }

  /** Returns the committee that certifies a height. The caller must have verified {@code split}. */
  public Committee committee(long height, Optional<SplitProof> split) {
    return before(height, split).map(SplitProof::stayers).orElse(founders);
  }

  private static Optional<SplitProof> before(long height, Optional<SplitProof> split) {
    return split.filter(at -> at.header().height() < height);
  }

  private Optional<Rejection> checkChain(Header header) {
    return require(
        header.chain().equals(chain),
        OTHER_CHAIN,
        "Block %s belongs to %s, not to %s.",
        header.height(),
        header.chain(),
        chain);
  }

  private Optional<Rejection> checkFounders(Header header) {
    return require(
        header.committee().equals(founders.hash()),
        SPLIT_UNKNOWN,
        "Block %s names committee %s, which is not the genesis committee, and nothing proves that"
            + " an upgrade changed the committee.",
        header.height(),
        header.committee().brief());
  }

  private Optional<Rejection> checkAgainst(SplitProof split, Header header) {
    return checkSplit(split)
        .or(
            () ->
                require(
                    fits(header, split.header()),
                    "split-contradicted",
                    "Block %s contradicts block %s, in which an upgrade changed the committee.",
                    header.height(),
                    split.header().height()));
  }

  /** Returns whether one chain can contain both a header and the header of its split. */
  private boolean fits(Header header, Header split) {
    if (header.height() == split.height()) {
      return header.equals(split);
    }
    boolean later = header.height() > split.height();
    return header.upgrade().isEmpty()
        && header.nextCommittee().equals(later ? split.nextCommittee() : founders.hash())
        && (!later || anchorHeight(header) >= anchorHeight(split));
  }

  private static long anchorHeight(Header header) {
    return header.anchor().map(Anchor::height).orElse(0L);
  }

  private Optional<Rejection> checkCertified(
      Header header, CommitCertificate certificate, Committee committee) {
    return require(
            header.committee().equals(committee.hash()),
            "wrong-committee",
            "Block %s names committee %s, but only committee %s may certify that height.",
            header.height(),
            header.committee().brief(),
            committee.hash().brief())
        .or(
            () ->
                require(
                    certificate.height() == header.height()
                        && certificate.value().equals(header.hash()),
                    "other-block-certified",
                    "The commit certificate is for block %s at height %s, not for block %s at"
                        + " height %s.",
                    certificate.value(),
                    certificate.height(),
                    header.hash(),
                    header.height()))
        .or(() -> Certificates.verify(certificate, chain, committee, verifier));
  }

  private Optional<Rejection> checkTrees(Header header, List<Hash> trees) {
    return require(
        trees.size() == Mappings.of(chain.kind()).size()
            && Mappings.root(Mappings.program(chain.kind()), trees).equals(header.stateRoot()),
        "other-state",
        "The state does not match the state root of block %s.",
        header.height());
  }

  /** Compares all trees but the first, which holds the accounts. */
  private static Optional<Rejection> checkGovernance(SplitProof split, List<Hash> trees) {
    return require(
        trees.subList(1, trees.size()).equals(split.trees().subList(1, trees.size())),
        "governance-rewritten",
        "The proposals or votes differ from those that the genesis committee certified in block"
            + " %s. The validators that remained after that block may not change them.",
        split.header().height());
  }

  private static Optional<Rejection> require(
      boolean holds, String code, String message, Object... values) {
    return holds
        ? Optional.empty()
        : Optional.of(Rejection.of(code, lenientFormat(message, values)));
  }
}
