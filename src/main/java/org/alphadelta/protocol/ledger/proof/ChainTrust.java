package org.alphadelta.protocol.ledger.proof;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.pcollections.TreePMap;

/**
 * Verifies the signatures of one claimed history of a chain, without executing its blocks. Values
 * are immutable. Each check returns empty on success.
 *
 * <ol>
 *   <li>The genesis committee certifies every block up to the first {@link CommitteeChange}, which
 *       names the committee that certifies every block up to the second, and so on. A change alters
 *       either one member or the parameters, and a key that has left never returns.
 *   <li>The last of these committees may certify a <em>split</em>, in which an upgrade takes
 *       validators away. On Alpha this is the activation block, and on Delta the closing block.
 *   <li>The validators that remain certify the later blocks, and no others. They cannot change the
 *       committee again or approve an upgrade.
 *   <li>The remaining validators decide accounts only. Proposals, votes and all other governance
 *       state stay as they were certified at the split.
 * </ol>
 *
 * <p>Keys that have left can sign a history that passes all these checks. Callers must therefore
 * put the resulting {@link #history} to {@code genesis.Trust}, which compares it with all else that
 * is known.
 */
public final class ChainTrust {
  /** The rejection code for a block whose committee no known change or split leads to. */
  public static final String SPLIT_UNKNOWN = "split-unknown";

  /** The rejection code for a block of another chain, generation or network. */
  public static final String OTHER_CHAIN = "other-chain";

  private final ChainId chain;
  private final CommitteeHistory committees;
  private final SignatureVerifier verifier;

  /** The hash of each block that changed the committee, by height. */
  private final TreePMap<Long, Hash> changes;

  public sealed interface Followed {
    /** Every change is proven, and {@code trust} knows them. */
    record Proven(ChainTrust trust) implements Followed {}

    record Refused(Rejection rejection) implements Followed {}

    /** Returns the rejection of a change, or else the result of a further check. */
    default Optional<Rejection> check(Function<ChainTrust, Optional<Rejection>> next) {
      return switch (this) {
        case Proven(ChainTrust trust) -> next.apply(trust);
        case Refused(Rejection rejection) -> Optional.of(rejection);
      };
    }

    default <X extends Exception> ChainTrust orThrow(Function<Rejection, X> failure) throws X {
      return switch (this) {
        case Proven(ChainTrust trust) -> trust;
        case Refused(Rejection rejection) -> throw failure.apply(rejection);
      };
    }
  }

  /** Trusts {@code founders}, the committee in the chain's genesis, and knows of no change yet. */
  public ChainTrust(ChainId chain, Committee founders, SignatureVerifier verifier) {
    this(chain, CommitteeHistory.of(founders), verifier, TreePMap.empty());
  }

  private ChainTrust(
      ChainId chain,
      CommitteeHistory committees,
      SignatureVerifier verifier,
      TreePMap<Long, Hash> changes) {
    this.chain = chain;
    this.committees = committees;
    this.verifier = verifier;
    this.changes = changes;
  }

  public ChainId chain() {
    return chain;
  }

  /** Returns the committees that the followed changes prove. The split is not among them. */
  public CommitteeHistory committees() {
    return committees;
  }

  /** Returns the hash of the block of each followed change, by height. */
  public SortedMap<Long, Hash> changes() {
    return changes;
  }

  /** Returns the history of the followed changes. The caller must have verified {@code split}. */
  public History history(Optional<SplitProof> split) {
    List<BlockId> blocks = new ArrayList<>();
    changes.forEach((height, hash) -> blocks.add(new BlockId(height, hash)));
    History followed = new History(chain, blocks, Optional.empty());
    return split
        .map(SplitProof::header)
        .map(followed::withHeaderIfCommitteeChanges)
        .orElse(followed);
  }

  /** Returns the verifier that has followed at most the first {@code count} of these changes. */
  public ChainTrust withFirstChanges(int count) {
    if (count >= changes.size()) {
      return this;
    }
    long end = List.copyOf(changes.keySet()).get(count);
    return new ChainTrust(
        chain, committees.withoutChangesFrom(end), verifier, changes.headMap(end));
  }

  /**
   * Verifies the changes that come after those already followed, oldest first. A long list may be
   * followed in several calls.
   */
  public Followed verifyChanges(List<CommitteeChange> next) {
    ChainTrust trust = this;
    for (CommitteeChange change : next) {
      Optional<Rejection> wrong = trust.checkNextChange(change);
      if (wrong.isPresent()) {
        return new Followed.Refused(wrong.get());
      }
      trust = trust.withUnverifiedChange(change);
    }
    return new Followed.Proven(trust);
  }

  /**
   * Adds the next change without verifying it. Use this only for a change of the node's own chain.
   */
  public ChainTrust withUnverifiedChange(CommitteeChange change) {
    long height = change.header().height();
    return new ChainTrust(
        chain,
        committees.withChange(height, change.next()),
        verifier,
        changes.plus(height, change.header().hash()));
  }

  private Optional<Rejection> checkNextChange(CommitteeChange change) {
    Header header = change.header();
    boolean passes =
        header.upgrade().isEmpty()
            && header.nextCommittee().equals(change.next().hash())
            && differsByOneChange(change.next());
    return checkChain(header)
        .or(
            () ->
                rejectUnless(
                    header.height() > committees.lastChangeHeight(),
                    "change-out-of-order",
                    "The validator change in block %s cannot follow the one in block %s.",
                    header.height(),
                    committees.lastChangeHeight()))
        .or(() -> checkCertified(header, change.certificate(), committees.current()))
        .or(
            () ->
                rejectUnless(
                    passes,
                    "change-wrong",
                    "Block %s does not change one validator, or only the parameters, to give the claimed committee.",
                    header.height()))
        .or(() -> checkEpoch(header, changes.size()));
  }

  /**
   * Returns whether adding, removing, replacing or re-assigning one member, or else setting the
   * parameters, gives this committee.
   */
  private boolean differsByOneChange(Committee next) {
    Committee now = committees.current();
    if (!next.parameters().equals(now.parameters())) {
      return next.parameters().map(now::with).equals(Optional.of(next));
    }
    Set<Member> before = Set.copyOf(now.members());
    List<Member> added = next.members().stream().filter(one -> !before.contains(one)).toList();
    int removed = before.size() + added.size() - next.size();
    return Math.max(added.size(), removed) == 1
        && added.stream().allMatch(one -> committees.lastHeightOf(one.key()).isEmpty());
  }

  /** Verifies that the newest committee passed the chain to {@code remaining} in this block. */
  public Optional<Rejection> checkSplit(
      Header header, CommitCertificate certificate, Committee remaining) {
    return checkSplit(header, certificate, remaining, changes.size());
  }

  private Optional<Rejection> checkSplit(
      Header header, CommitCertificate certificate, Committee remaining, int epoch) {
    boolean splits =
        header.nextCommittee().equals(remaining.hash())
            && !remaining.equals(committees.current())
            && header.upgrade().isPresent()
            && header.height() > committees.lastChangeHeight();
    return checkChain(header)
        .or(
            () ->
                rejectUnless(
                    splits,
                    "split-wrong",
                    "Block %s does not pass the chain to the claimed committee.",
                    header.height()))
        .or(() -> checkCertified(header, certificate, committees.current()))
        .or(() -> checkEpoch(header, epoch));
  }

  /** Verifies the block of a split, and that the proof's tree roots are the state after it. */
  public Optional<Rejection> checkSplit(SplitProof split) {
    return checkSplit(split.header(), split.certificate(), split.stayers())
        .or(() -> checkTreesMatchStateRoot(split.header(), split.trees()));
  }

  /**
   * Verifies the split of a Delta that has made the same changes as this Alpha, without their
   * proofs.
   */
  public Optional<Rejection> checkDeltaSplit(ChainId delta, SplitProof closing) {
    ChainTrust last = new ChainTrust(delta, committees.current(), verifier);
    return last.checkSplit(
            closing.header(), closing.certificate(), closing.stayers(), changes.size())
        .or(() -> last.checkTreesMatchStateRoot(closing.header(), closing.trees()));
  }

  /**
   * Verifies that the committee of a block's height certified its header.
   *
   * @param split the claimed split of this chain, which is verified too; required for later blocks
   */
  public Optional<Rejection> checkHeader(
      Header header, CommitCertificate certificate, Optional<SplitProof> split) {
    return checkConsistentWithHistory(header, split)
        .or(() -> checkCertified(header, certificate, committee(header.height(), split)))
        .or(() -> checkEpoch(header, epoch(header.height(), split)));
  }

  /**
   * Checks only that this history has room for a header. That proves nothing: the header also needs
   * a certificate ({@link #checkHeader}) or an {@link AncestorProof}.
   */
  public Optional<Rejection> checkConsistentWithHistory(Header header, Optional<SplitProof> split) {
    return checkChain(header)
        .or(
            () ->
                split.isPresent()
                    ? checkAgainstSplit(split.get(), header)
                    : checkCommitteeKnown(header))
        .or(() -> checkAgainstChanges(header));
  }

  /**
   * Verifies a header like {@link #checkHeader}, and that its signers had the right to certify a
   * state with these tree roots, which are in the order of {@link Mappings#of}.
   */
  public Optional<Rejection> checkState(
      Header header, CommitCertificate certificate, List<Hash> trees, Optional<SplitProof> split) {
    return checkHeader(header, certificate, split)
        .or(() -> checkTreesMatchStateRoot(header, trees))
        .or(
            () ->
                findSplitBefore(header.height(), split)
                    .flatMap(at -> checkGovernanceUnchangedSinceSplit(at, trees)));
  }

  /** Returns the committee that certifies a height. The caller must have verified {@code split}. */
  public Committee committee(long height, Optional<SplitProof> split) {
    return findSplitBefore(height, split)
        .map(SplitProof::stayers)
        .orElseGet(() -> committees.at(height));
  }

  private static Optional<SplitProof> findSplitBefore(long height, Optional<SplitProof> split) {
    return split.filter(at -> at.header().height() < height);
  }

  private int epoch(long height, Optional<SplitProof> split) {
    return changes.headMap(height).size() + (findSplitBefore(height, split).isPresent() ? 1 : 0);
  }

  private static Optional<Rejection> checkEpoch(Header header, int epoch) {
    return rejectUnless(
        header.epoch() == epoch,
        "wrong-epoch",
        "Block %s follows %s changes of the committee, but %s were shown.",
        header.height(),
        header.epoch(),
        epoch);
  }

  private Optional<Rejection> checkChain(Header header) {
    return rejectUnless(
        header.chain().equals(chain),
        OTHER_CHAIN,
        "Block %s belongs to %s, not to %s.",
        header.height(),
        header.chain(),
        chain);
  }

  private Optional<Rejection> checkCommitteeKnown(Header header) {
    return rejectUnless(
        header.height() <= committees.lastChangeHeight()
            || header.committee().equals(committees.current().hash()),
        SPLIT_UNKNOWN,
        "Block %s names committee %s, and nothing proves that a validator change or an upgrade led"
            + " to that committee.",
        header.height(),
        header.committee().brief());
  }

  /** Up to the last change, only the blocks of the changes may name another committee. */
  private Optional<Rejection> checkAgainstChanges(Header header) {
    Hash change = changes.get(header.height());
    boolean fits =
        change != null
            ? change.equals(header.hash())
            : header.height() > committees.lastChangeHeight()
                || (header.upgrade().isEmpty()
                    && header.nextCommittee().equals(header.committee()));
    return rejectUnless(
        fits,
        "change-contradicted",
        "Block %s contradicts the proven validator changes.",
        header.height());
  }

  private Optional<Rejection> checkAgainstSplit(SplitProof split, Header header) {
    return checkSplit(split)
        .or(
            () ->
                rejectUnless(
                    isConsistentWithSplit(header, split.header()),
                    "split-contradicted",
                    "Block %s contradicts block %s, in which an upgrade changed the committee.",
                    header.height(),
                    split.header().height()));
  }

  /** Returns whether one chain can contain both a header and the header of its split. */
  private boolean isConsistentWithSplit(Header header, Header split) {
    if (header.height() == split.height()) {
      return header.equals(split);
    }
    boolean later = header.height() > split.height();
    Hash next = later ? split.nextCommittee() : committees.at(header.height() + 1).hash();
    return header.upgrade().isEmpty()
        && header.nextCommittee().equals(next)
        && (!later || anchorHeight(header) >= anchorHeight(split));
  }

  private static long anchorHeight(Header header) {
    return header.anchor().map(BlockId::height).orElse(0L);
  }

  private Optional<Rejection> checkCertified(
      Header header, CommitCertificate certificate, Committee committee) {
    return rejectUnless(
            header.committee().equals(committee.hash()),
            "wrong-committee",
            "Block %s names committee %s, but only committee %s may certify that height.",
            header.height(),
            header.committee().brief(),
            committee.hash().brief())
        .or(
            () ->
                rejectUnless(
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

  private Optional<Rejection> checkTreesMatchStateRoot(Header header, List<Hash> trees) {
    return rejectUnless(
        trees.size() == Mappings.of(chain.kind()).size()
            && Mappings.stateRoot(Mappings.program(chain.kind()), trees).equals(header.stateRoot()),
        "other-state",
        "The state does not match the state root of block %s.",
        header.height());
  }

  /** Compares all trees but the first, which holds the accounts. */
  private static Optional<Rejection> checkGovernanceUnchangedSinceSplit(
      SplitProof split, List<Hash> trees) {
    return rejectUnless(
        trees.subList(1, trees.size()).equals(split.trees().subList(1, trees.size())),
        "governance-rewritten",
        "The proposals or votes differ from those that were certified in block"
            + " %s. The validators that remained after that block may not change them.",
        split.header().height());
  }

  private static Optional<Rejection> rejectUnless(
      boolean holds, String code, String message, Object... values) {
    return holds
        ? Optional.empty()
        : Optional.of(Rejection.of(code, lenientFormat(message, values)));
  }
}
