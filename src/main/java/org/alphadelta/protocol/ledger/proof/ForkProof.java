package org.alphadelta.protocol.ledger.proof;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Multimaps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.proof.Fork.Culprit;
import org.alphadelta.protocol.ledger.proof.Fork.Misconduct;

/**
 * Signed data that may prove a fork, from any sources and in any order. Anybody who has the genesis
 * can {@link #findFork} it, so it is also the content of a saved file. Nothing in it is believed.
 *
 * <p>Neither history is taken for the true one, because an honest validator follows the one that it
 * was shown. These signatures therefore prove nothing against a key:
 *
 * <ul>
 *   <li>Precommits for two blocks in different rounds. A polka between them unlocks an honest
 *       validator, and no signature shows that there was none (an amnesia attack).
 *   <li>A precommit for a header whose committee, epoch or ancestor root is false by the other
 *       history, or by an older ancestor. The validator may have begun from a forged snapshot.
 *   <li>A vote after the key has left. In the history that it follows, it may still be a member.
 * </ul>
 *
 * @param changes the validator changes and splits of all histories
 * @param evidence what nodes have recorded while the rounds ran
 */
@Encoded(maxBytes = ForkProof.MAX_BYTES)
public record ForkProof(
    @Field(value = 1, max = MAX_ITEMS) List<CommitteeChange> changes,
    @Field(value = 2, max = MAX_ITEMS) List<Header> headers,
    @Field(value = 3, max = MAX_ITEMS) List<CommitCertificate> certificates,
    @Field(value = 4, max = MAX_ITEMS) List<Evidence> evidence)
    implements Canonical {

  /** Enough for two histories of both chains. */
  private static final int MAX_ITEMS = 4 * (History.MAX_CHANGES + 1);

  /** The size limit of an encoded proof, in bytes. */
  public static final int MAX_BYTES = 256 << 20;

  public static final Codec<ForkProof> CODEC = Codec.of(ForkProof.class);

  public ForkProof {
    changes = List.copyOf(changes);
    headers = List.copyOf(headers);
    certificates = List.copyOf(certificates);
    evidence = List.copyOf(evidence);
  }

  /** Returns the proof that has only these changes and splits. */
  public static ForkProof of(List<CommitteeChange> changes, Optional<CommitteeChange> split) {
    return new ForkProof(union(changes, split.stream().toList()), List.of(), List.of(), List.of());
  }

  /** Returns the data of both proofs. */
  public ForkProof merge(ForkProof other) {
    return new ForkProof(
        union(changes, other.changes),
        union(headers, other.headers),
        union(certificates, other.certificates),
        union(evidence, other.evidence));
  }

  private static <T> List<T> union(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  /** Returns the headers of one chain, with those of its changes. */
  public List<Header> headersOf(ChainId chain) {
    return union(changes.stream().map(CommitteeChange::header).toList(), headers).stream()
        .filter(header -> header.chain().equals(chain))
        .toList();
  }

  /**
   * Returns the fork of a chain, or empty if none is proven. A block is final if a committee that
   * descends from the founders has certified it, or if hashes link it to such a block. Data of
   * other chains is ignored, so an upgrade or a restart contradicts nothing. So is all junk.
   *
   * @param founders the committee in the chain's genesis
   */
  public Optional<Fork> findFork(ChainId chain, Committee founders, SignatureVerifier verifier) {
    Map<Hash, Header> shown = new HashMap<>();
    headersOf(chain).forEach(header -> shown.put(header.hash(), header));
    List<CommitCertificate> commits =
        union(changes.stream().map(CommitteeChange::certificate).toList(), certificates).stream()
            .filter(commit -> shown.containsKey(commit.value()))
            .toList();
    var commitsByEpoch =
        Multimaps.index(commits, commit -> requireNonNull(shown.get(commit.value())).epoch());
    var changesByEpoch = Multimaps.index(changes, change -> change.header().epoch());
    List<Committee> committees = new ArrayList<>();
    SortedMap<Hash, Header> finalBlocks = new TreeMap<>();
    List<ChainTrust> branches = List.of(new ChainTrust(chain, founders, verifier));
    for (int epoch = 0; !branches.isEmpty(); epoch++) {
      branches.forEach(branch -> committees.add(branch.committees().current()));
      for (CommitCertificate commit : commitsByEpoch.get(epoch)) {
        Header header = requireNonNull(shown.get(commit.value()));
        if (branches.stream()
            .anyMatch(branch -> branch.checkHeader(header, commit, Optional.empty()).isEmpty())) {
          Header next = header;
          while (next != null && finalBlocks.put(next.hash(), next) == null) {
            next = shown.get(next.previous());
          }
        }
      }
      branches = extendBranches(branches, changesByEpoch.get(epoch));
    }
    List<Header> blocks =
        finalBlocks.values().stream().sorted(Comparator.comparingLong(Header::height)).toList();
    // Anybody can make a key and sign twice with it, so only committee members count.
    List<Culprit> culprits =
        findCulprits(chain, shown, commits, verifier).stream()
            .filter(culprit -> committees.stream().anyMatch(one -> one.contains(culprit.key())))
            .toList();
    return IntStream.range(1, blocks.size())
        .filter(i -> !canPrecede(blocks.get(i - 1), blocks.get(i)))
        .mapToObj(i -> buildFork(blocks.get(i - 1), blocks.get(i), culprits, committees))
        .findFirst();
  }

  /** Returns the histories that these changes or splits prove, after those of one epoch. */
  private static List<ChainTrust> extendBranches(
      List<ChainTrust> branches, List<CommitteeChange> changes) {
    SortedMap<Hash, ChainTrust> next = new TreeMap<>();
    for (CommitteeChange change : changes) {
      for (ChainTrust branch : branches) {
        if (branch.verifyChanges(List.of(change)) instanceof ChainTrust.Followed.Proven
            || branch.checkSplit(change.header(), change.certificate(), change.next()).isEmpty()) {
          next.putIfAbsent(change.header().hash(), branch.withUnverifiedChange(change));
        }
      }
    }
    return List.copyOf(next.values());
  }

  /** Returns whether one chain can have both headers in this order, as far as the two show. */
  private static boolean canPrecede(Header earlier, Header later) {
    boolean isParent = later.height() - earlier.height() == 1;
    return earlier.height() < later.height()
        && isParent == later.previous().equals(earlier.hash())
        && (later.epoch() == earlier.nextEpoch()
            ? later.committee().equals(earlier.nextCommittee())
            : later.epoch() > earlier.nextEpoch() && !isParent);
  }

  /** Judges each signature by itself, so that junk in a certificate neither frames nor hides. */
  private List<Culprit> findCulprits(
      ChainId chain,
      Map<Hash, Header> shown,
      List<CommitCertificate> commits,
      SignatureVerifier verifier) {
    record Step(PublicKey key, long height, int round) {}
    Map<Step, Hash> precommitted = new HashMap<>();
    SortedMap<PublicKey, Culprit> found = new TreeMap<>();
    for (CommitCertificate commit : commits) {
      boolean isFalse =
          Optional.ofNullable(shown.get(commit.value()))
              .flatMap(
                  header ->
                      Optional.ofNullable(shown.get(header.previous()))
                          .filter(parent -> !canPrecede(parent, header)))
              .isPresent();
      for (VoteSignature signed : commit.signatures()) {
        PublicKey key = signed.validator();
        if (verifier.verify(key, commit.precommitOf(key).signingBytes(chain), signed.signature())) {
          Step step = new Step(key, commit.height(), commit.round());
          boolean isSecond =
              !precommitted.computeIfAbsent(step, first -> commit.value()).equals(commit.value());
          if (isSecond || isFalse) {
            Misconduct misconduct = isSecond ? Misconduct.SIGNED_TWICE : Misconduct.FALSE_HEADER;
            found.putIfAbsent(key, new Culprit(key, misconduct, step.height(), step.round()));
          }
        }
      }
    }
    for (Evidence held : evidence) {
      if (held.isDoubleSigning() && held.verify(chain, verifier)) {
        found.putIfAbsent(
            held.offender(),
            new Culprit(held.offender(), Misconduct.SIGNED_TWICE, held.height(), held.round()));
      }
    }
    return List.copyOf(found.values());
  }

  private static Fork buildFork(
      Header one, Header other, List<Culprit> culprits, List<Committee> committees) {
    boolean namesEnough =
        committees.stream()
            .filter(committee -> committee.hash().equals(one.committee()))
            .anyMatch(
                committee ->
                    Quorum.exceedsOneThird(
                        culprits.stream().map(Culprit::key).filter(committee::contains).count(),
                        committee.size()));
    return new Fork(one, other, culprits, namesEnough);
  }
}
