package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.function.Predicate.not;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.StopReport;
import org.alphadelta.ledger.AlphaView;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockRules;
import org.alphadelta.ledger.BlockVerdict;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Receipt;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.StoredAlphaView;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePartitioner;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.chain.StateFiles;

/**
 * One chain of a network that has lost its quorum: a scratch copy of this founder's store, and what
 * the stop reports show of the chain's end (ADR 167). Only valid votes of its committees count.
 */
final class DeadChain {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();

  private final LevelBlockStore store;
  private final Map<Hash, Block> bodies = new HashMap<>();
  private final Map<Hash, Path> shownBy = new HashMap<>();
  private final List<SignedVote> votes = new ArrayList<>();
  private final List<Path> damaged = new ArrayList<>();

  /** The votes that each stopped key has declared to be complete, once for each of its reports. */
  private final List<Map.Entry<PublicKey, List<SignedVote>>> declared = new ArrayList<>();

  private ChainHead head;

  private record Candidate(long height, Hash block) {
    static final Comparator<Candidate> ORDER =
        Comparator.comparingLong(Candidate::height).thenComparing(Candidate::block);
  }

  /**
   * The last certified block, and what may follow it.
   *
   * @param stopped the members of the last committee that have signed a stop report
   */
  record End(
      ChainKind chain,
      long height,
      Hash hash,
      List<Address> stopped,
      List<Address> notStopped,
      List<LaterBlock> laterBlocks) {}

  /**
   * A block without a known certificate, which may be final all the same.
   *
   * @param precommits empty if a validator is only known to be locked on the block
   * @param transfers empty unless a report has the block's content, and that is valid after the
   *     last block. One liar could otherwise invent payments.
   */
  record LaterBlock(
      long height, Hash hash, List<Address> precommits, Optional<List<Transfer>> transfers) {}

  record Transfer(Hash id, Address sender, Address recipient, long amount) {}

  DeadChain(ChainOrigin origin, LevelBlockStore store) {
    this.store = store;
    this.head = ChainHead.restore(origin, store);
  }

  ChainHead head() {
    return head;
  }

  Anchor last() {
    return new Anchor(head.height(), head.hash());
  }

  AlphaView asAlpha() {
    return new StoredAlphaView(head.origin(), store);
  }

  void show(Path file, StopReport.ChainEnd end) {
    List<SignedVote> valid = end.votes().stream().filter(this::isValid).toList();
    votes.addAll(valid);
    valid.forEach(one -> shownBy.putIfAbsent(one.vote().value().orElseThrow(), file));
    end.blocks().stream().filter(Block::matchesHeader).forEach(one -> bodies.put(one.hash(), one));
    List<PublicKey> stopped = end.stoppedKeys(VERIFIER);
    stopped.forEach(key -> declared.add(Map.entry(key, valid)));
    if (valid.size() < end.votes().size()
        || stopped.size() < end.stopped().size()
        || !end.blocks().stream().allMatch(Block::matchesHeader)) {
      damaged.add(file);
    }
  }

  /** Returns the reports with a part that does not verify. Their other parts count. */
  List<Path> damaged() {
    return List.copyOf(damaged);
  }

  private boolean isValid(SignedVote signed) {
    return signed.vote().value().isPresent() && signed.isGenuine(head.chain(), VERIFIER);
  }

  private Committee committee(long height) {
    return head.committees().at(height);
  }

  private Stream<SignedVote> ofMembers(List<SignedVote> all) {
    return all.stream()
        .filter(one -> committee(one.vote().height()).contains(one.vote().validator()));
  }

  /** Groups the members' precommits by block and round. Most groups are no quorum. */
  private Stream<CommitCertificate> precommits(List<SignedVote> all) {
    return StopReport.precommits(ofMembers(all));
  }

  private boolean isQuorum(CommitCertificate group) {
    return Quorum.agreement(group.signatures().size(), committee(group.height()).size());
  }

  /**
   * Executes the next blocks, as far as the precommits of all reports together certify them. Fails
   * with exit code 3 at an invalid block, and with 11 if this build lacks its rules.
   */
  void catchUp(AlphaView alpha) {
    for (Optional<CertifiedBlock> next = next(); next.isPresent(); next = next()) {
      RulesVersion.check(head.parameters().rulesVersion())
          .ifPresent(
              why -> {
                throw OperatorError.of(ExitCode.WRONG_BUILD, why);
              });
      requireAnchor(next.get().block().header().anchor(), alpha);
      head =
          switch (Ledger.apply(head, next.get(), alpha, VERIFIER)) {
            case LedgerStep.Applied applied -> applied.storeIn(store);
            case LedgerStep.Refused refused -> throw invalid(refused.rejection());
            case LedgerStep.Contradicted wrong -> throw invalid(wrong.rejection());
            case LedgerStep.Waits waits -> throw lacks(head.nextHeight(), "A report certifies");
          };
    }
    requireAnchor(head.anchor(), alpha);
  }

  private Optional<CertifiedBlock> next() {
    return precommits(votes)
        .filter(one -> one.height() == head.nextHeight() && bodies.containsKey(one.value()))
        .filter(this::isQuorum)
        .map(one -> new CertifiedBlock(Objects.requireNonNull(bodies.get(one.value())), one))
        .findFirst();
  }

  private OperatorError invalid(Rejection why) {
    return OperatorError.no(
        lenientFormat(
            "A stop report certifies %s block %s, which is invalid (%s). See docs/runbooks/faulty-release.md.",
            head.kind(), head.nextHeight(), why.sentence()));
  }

  private static void requireAnchor(Optional<Anchor> anchor, AlphaView alpha) {
    long newest = alpha.newest().height();
    if (anchor.filter(one -> one.height() > newest).isPresent()) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "A certified Delta block refers to Alpha block %s, but Alpha ends at block %s here. %s",
              anchor.get().height(), newest, DeadNetwork.FETCH));
    }
  }

  /**
   * Fails with exit code 3 if the reports certify another history, and with 4 if they or the
   * founding file have a block that this copy lacks.
   */
  void requireComplete(Anchor chosen) {
    for (CommitCertificate certificate : precommits(votes).filter(this::isQuorum).toList()) {
      long height = certificate.height();
      String source = shownBy.get(certificate.value()) + " certifies";
      if (height > head.height()) {
        throw lacks(height, source);
      }
      // Keys that have left can certify anything below the last change.
      if (height > head.committees().lastChange()
          && store.hash(height).filter(not(certificate.value()::equals)).isPresent()) {
        throw OperatorError.no(
            lenientFormat(
                "%s another %s block %s than yours. See docs/runbooks/double-signing.md#two-certified-histories.",
                source, head.kind(), height));
      }
    }
    if (chosen.height() > head.height()) {
      throw lacks(chosen.height(), "The founding file names");
    }
  }

  private OperatorError lacks(long height, String source) {
    return OperatorError.cannotTell(
        lenientFormat(
            "%s %s block %s, but the old home ends at block %s. %s",
            source, head.kind(), height, head.height(), DeadNetwork.FETCH));
  }

  /** Returns a sentence for each precommit above a height that its signer's own report omits. */
  List<String> omissions(long above) {
    List<String> found = new ArrayList<>();
    for (Map.Entry<PublicKey, List<SignedVote>> report : declared) {
      long told =
          precommits(report.getValue())
              .filter(this::isQuorum)
              .map(CommitCertificate::height)
              .reduce(above, Math::max);
      List<Vote> listed = report.getValue().stream().map(SignedVote::vote).toList();
      ofMembers(votes)
          .map(SignedVote::vote)
          .filter(vote -> vote.type() == VoteType.PRECOMMIT && vote.height() > told)
          .filter(
              vote ->
                  vote.validator().equals(report.getKey())
                      && listed.stream().noneMatch(own -> covers(own, vote)))
          .map(
              vote ->
                  lenientFormat(
                      "%s has precommitted %s block %s, and its stop report omits that. It has lied, signed on, or lost its records.",
                      address(vote.validator()), head.kind(), vote.height()))
          .forEach(found::add);
    }
    return found.stream().distinct().toList();
  }

  /** An honest validator may forget a precommit once it has made a later one at that height. */
  private static boolean covers(Vote listed, Vote shown) {
    return listed.equals(shown)
        || (listed.type() == VoteType.PRECOMMIT
            && listed.validator().equals(shown.validator())
            && listed.height() == shown.height()
            && listed.round() > shown.round());
  }

  /** Returns the height of a shown block that may be of a later committee, and so is unproven. */
  Optional<Long> unproven() {
    return bodies.values().stream()
        .map(Block::height)
        .filter(at -> at > head.nextHeight())
        .max(Long::compare);
  }

  End end(AlphaView alpha) {
    Predicate<PublicKey> hasStopped =
        key -> declared.stream().anyMatch(report -> report.getKey().equals(key));
    List<PublicKey> members = (head.concluded() ? head.lastBeforeSplit() : head.committee()).keys();
    SortedMap<Candidate, List<Vote>> later = new TreeMap<>(Candidate.ORDER);
    ofMembers(votes)
        .map(SignedVote::vote)
        .filter(vote -> vote.height() > head.height())
        .forEach(
            vote ->
                later
                    .computeIfAbsent(
                        new Candidate(vote.height(), vote.value().orElseThrow()),
                        first -> new ArrayList<>())
                    .add(vote));
    return new End(
        head.kind(),
        head.height(),
        head.hash(),
        members.stream().filter(hasStopped).map(this::address).toList(),
        members.stream().filter(hasStopped.negate()).map(this::address).toList(),
        later.entrySet().stream().map(one -> later(one.getKey(), one.getValue(), alpha)).toList());
  }

  private LaterBlock later(Candidate at, List<Vote> cast, AlphaView alpha) {
    return new LaterBlock(
        at.height,
        at.block,
        cast.stream()
            .filter(vote -> vote.type() == VoteType.PRECOMMIT)
            .map(Vote::validator)
            .sorted()
            .distinct()
            .map(this::address)
            .toList(),
        Optional.ofNullable(bodies.get(at.block))
            .filter(
                block ->
                    BlockRules.check(head, block, alpha, VERIFIER) instanceof BlockVerdict.Valid)
            .map(block -> block.transactions().stream().flatMap(this::transfer).toList()));
  }

  private Stream<Transfer> transfer(SignedTransaction signed) {
    Transaction sent = signed.transaction();
    return sent.payload() instanceof Payload.TransferPublic paid
        ? Stream.of(
            new Transfer(
                sent.id(), address(sent.sender()), address(paid.recipient()), paid.amount()))
        : Stream.empty();
  }

  private Address address(PublicKey key) {
    return new Address(head.chain().network(), key);
  }

  /** Writes the accounts and receipts as chunks, of which only a few are in memory at a time. */
  AccountsRoot write(StateFiles files) {
    AtomicLong receipts = new AtomicLong();
    StateOutline outline =
        StatePartitioner.divide(
            head.state().trees().getFirst().leaves(),
            (part, chunk) -> {
              receipts.addAndGet(
                  chunk.entries().stream().filter(one -> Receipt.isTreeKey(one.key())).count());
              files.write(part, chunk);
            });
    if (outline.entries() == 0 || !outline.isOf(head.state().accountsRoot())) {
      throw OperatorError.no(
          lenientFormat(
              "The old home has no accounts on %s, or not those that block %s certifies. Use another node's copy.",
              head.kind(), head.height()));
    }
    files.write(outline);
    return new AccountsRoot(
        outline.root(),
        outline.entries() - receipts.get(),
        Optional.of(new AccountsRoot.Restart(head.chain(), last(), receipts.get())));
  }
}
