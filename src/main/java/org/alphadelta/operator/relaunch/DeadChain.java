package org.alphadelta.operator.relaunch;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.function.Predicate.not;

import com.google.common.collect.Streams;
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
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.StateFiles;

/**
 * One chain of a network that has lost its quorum: a scratch copy of somebody's store, and what the
 * stop reports show of the chain's end (docs/design.md#relaunch). Only what a wallet would count is
 * believed, so the chain ends at its split, unless the founders relaunch the remaining validators'
 * network.
 */
public final class DeadChain {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();

  private final LightClient client;
  private final LevelBlockStore store;
  private final DeadChain alpha;
  private final boolean ofRemaining;
  private final Map<Hash, Block> bodies = new HashMap<>();
  private final Map<Hash, Path> shownBy = new HashMap<>();
  private final List<SignedVote> votes = new ArrayList<>();
  private final List<Path> damaged = new ArrayList<>();

  /** The votes that each stopped key has declared to be complete, once for each of its reports. */
  private final List<Map.Entry<PublicKey, List<SignedVote>>> declared = new ArrayList<>();

  /** Votes for block 1 of the chain that an upgrade has put in this one's place. */
  private final List<SignedVote> successorVotes = new ArrayList<>();

  /** The newest block of the copy, which may be after {@link #lastKeptBlock}. */
  private ChainHead head;

  /** The copy's validator changes, verified. */
  private ChainTrust changes;

  private record Candidate(long height, Hash block) {
    static final Comparator<Candidate> ORDER =
        Comparator.comparingLong(Candidate::height).thenComparing(Candidate::block);
  }

  /**
   * The last certified block, and what may follow it.
   *
   * @param stopped the members of the last committee that have signed a stop report
   */
  public record End(
      ChainKind chain,
      long height,
      Hash hash,
      List<Address> stopped,
      List<Address> notStopped,
      List<LaterBlock> laterBlocks) {}

  /**
   * A block without a known certificate, which may be final all the same.
   *
   * @param height at most that of the last block only for block 1 of an upgrade's chain
   * @param precommits empty if a validator is only known to be locked on the block
   * @param transfers empty unless a report has the block's content, and that is valid after the
   *     last block. One Byzantine node could otherwise invent payments.
   */
  public record LaterBlock(
      long height, Hash hash, List<Address> precommits, Optional<List<Transfer>> transfers) {}

  /**
   * A payment in a block that may be final, but is not in the new genesis. The amount is in
   * credits.
   */
  public record Transfer(Hash id, Address sender, Address recipient, long amount) {}

  /**
   * Verifies the signatures of a store's validator changes, split and newest block. Fails with exit
   * code 3 if one is missing or false.
   *
   * @param alpha present if this is Delta
   */
  DeadChain(
      LightClient client,
      ChainOrigin origin,
      LevelBlockStore store,
      Optional<DeadChain> alpha,
      boolean ofRemaining) {
    this.client = client;
    this.store = store;
    this.alpha = alpha.orElse(this);
    this.ofRemaining = ofRemaining;
    this.changes =
        client
            .createGenesisChainTrust(origin.chain().kind())
            .verifyChanges(store.changes())
            .orThrow(why -> ForeignHome.forgedHomeError(why.sentence()));
    requireHeadCertified();
    this.head = ChainHead.restore(origin, store);
  }

  private void requireHeadCertified() {
    long height = store.height();
    if (changes.history(store.splitProof()).blocks().anyMatch(block -> block.height() > height)) {
      throw ForeignHome.forgedHomeError("Its chain ends before one of its own validator changes.");
    }
    if (height == 0) {
      if (store.splitProof().isPresent()) {
        throw ForeignHome.forgedHomeError("Its chain has a split, but no block.");
      }
      return;
    }
    String block = changes.chain().kind() + " block " + height;
    CertifiedBlock newest =
        store
            .certifiedBlock(height)
            .filter(one -> one.block().height() == height)
            .orElseThrow(
                () -> ForeignHome.forgedHomeError("Its " + block + " has no certificate."));
    List<Hash> trees = store.state().trees().stream().map(tree -> tree.root().hash()).toList();
    Optional<Rejection> wrong =
        changes.checkState(
            newest.block().header(), newest.certificate(), trees, store.splitProof());
    if (wrong.isPresent()) {
      throw ForeignHome.forgedHomeError(
          "Its " + block + " is not final. " + wrong.get().sentence());
    }
  }

  ChainHead head() {
    return head;
  }

  BlockStore store() {
    return store;
  }

  /** Returns the split, if the chain ends there. */
  Optional<Header> splitIfChainEndsThere() {
    return store.splitProof().filter(any -> !ofRemaining).map(SplitProof::header);
  }

  private boolean isHeightKeptByRelaunch(long height) {
    return ofRemaining || height <= head.split().orElse(Long.MAX_VALUE);
  }

  private Optional<Header> lastKeptHeader() {
    return splitIfChainEndsThere().or(() -> store.header(store.height()));
  }

  /** Returns the last block that counts, or the genesis. */
  BlockId lastKeptBlock() {
    return lastKeptHeader().map(BlockId::of).orElse(new BlockId(0, head.hash()));
  }

  private AlphaView alphaView() {
    return new StoredAlphaView(alpha.head.origin(), alpha.store);
  }

  /** Adds what a report says about this chain. */
  void addReportedVotesAndBlocks(Path file, StopReport report) {
    report.chains().stream()
        .filter(end -> end.chain().equals(head.chain()))
        .forEach(end -> addReportedVotesAndBlocks(file, end));
  }

  /** Adds verified votes that do not certify block 1 of the upgrade's chain. */
  void addSuccessorVotes(List<SignedVote> cast) {
    successorVotes.addAll(cast);
  }

  private void addReportedVotesAndBlocks(Path file, StopReport.ChainEnd end) {
    List<SignedVote> valid = validVotes(end);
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
  List<Path> damagedReports() {
    return List.copyOf(damaged);
  }

  /** Returns the votes for blocks that have a valid signature, of a member or not. */
  static List<SignedVote> validVotes(StopReport.ChainEnd end) {
    return end.votes().stream()
        .filter(
            one -> one.vote().value().isPresent() && one.hasValidSignature(end.chain(), VERIFIER))
        .toList();
  }

  private Committee committee(long height) {
    return head.committees().at(height);
  }

  private Stream<SignedVote> filterMemberVotes(List<SignedVote> all) {
    return all.stream()
        .filter(one -> committee(one.vote().height()).contains(one.vote().validator()));
  }

  /** Groups the members' precommits by block and round. Most groups are no quorum. */
  private Stream<CommitCertificate> groupPrecommits(List<SignedVote> all) {
    return StopReport.groupPrecommits(filterMemberVotes(all));
  }

  private boolean isQuorum(CommitCertificate group) {
    return isQuorum(group, committee(group.height()));
  }

  static boolean isQuorum(CommitCertificate group, Committee committee) {
    long members =
        group.signatures().stream().filter(one -> committee.contains(one.validator())).count();
    return members > 0 && Quorum.isConsensusQuorum(Math.toIntExact(members), committee.size());
  }

  /**
   * Executes the next blocks, as far as the precommits of all reports together certify them. Fails
   * with exit code 3 at an invalid block, and with 11 if this build lacks its rules.
   */
  void executeCertifiedBlocks() {
    for (Optional<CertifiedBlock> next = findNextCertified();
        next.isPresent();
        next = findNextCertified()) {
      RulesVersion.checkSupported(head.parameters().rulesVersion())
          .ifPresent(
              why -> {
                throw OperatorError.of(ExitCode.WRONG_BUILD, why);
              });
      next.get().block().header().anchor().ifPresent(alpha::requireContainsAlphaAnchor);
      head =
          switch (Ledger.apply(head, next.get(), alphaView(), VERIFIER)) {
            case LedgerStep.Applied applied -> applied.storeIn(store);
            case LedgerStep.Refused refused -> throw invalidBlockError(refused.rejection());
            case LedgerStep.Contradicted wrong -> throw invalidBlockError(wrong.rejection());
            case LedgerStep.Waits waits ->
                throw missingBlockError(head.nextHeight(), "A report certifies");
          };
      changes =
          CommitteeChange.of(next.get(), head.committee())
              .map(changes::withUnverifiedChange)
              .orElse(changes);
    }
    lastKeptHeader().flatMap(Header::anchor).ifPresent(alpha::requireContainsAlphaAnchor);
  }

  private Optional<CertifiedBlock> findNextCertified() {
    return groupPrecommits(votes)
        .filter(one -> one.height() == head.nextHeight() && bodies.containsKey(one.value()))
        .filter(one -> isHeightKeptByRelaunch(one.height()) && isQuorum(one))
        .map(one -> new CertifiedBlock(Objects.requireNonNull(bodies.get(one.value())), one))
        .findFirst();
  }

  private OperatorError invalidBlockError(Rejection why) {
    return OperatorError.no(
        lenientFormat(
            "A stop report certifies %s block %s, which is invalid (%s). See docs/runbooks/nodes-disagree.md#a-release-is-faulty.",
            head.kind(), head.nextHeight(), why.sentence()));
  }

  private void requireContainsAlphaAnchor(BlockId anchor) {
    if (anchor.height() > head.height()) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "A certified Delta block refers to Alpha block %s, but Alpha ends at block %s here. %s",
              anchor.height(), head.height(), DeadNetwork.FETCH));
    }
    var unused = tryProveAncestorOrThrowOnFork(anchor, "Delta");
  }

  /**
   * Fails with exit code 3 if the reports certify another history or the pin file rules this one
   * out, and with 4 if either has a block that this copy lacks.
   *
   * @return a sentence for each certified block that the copy cannot prove to be its own
   */
  List<String> requireNoForkOrMissingBlock() {
    List<String> unchecked = new ArrayList<>();
    for (CommitCertificate group : StopReport.groupPrecommits(votes.stream()).toList()) {
      long height = group.height();
      if (committeesFrom(height).anyMatch(committee -> isQuorum(group, committee))) {
        String source = String.valueOf(shownBy.get(group.value()));
        if (height > head.height()) {
          throw missingBlockError(height, source + " certifies");
        }
        if (!tryProveAncestorOrThrowOnFork(new BlockId(height, group.value()), source)) {
          unchecked.add(
              lenientFormat(
                  "%s certifies %s block %s, which the old home no longer has. Only a home with that block can rule out a fork.",
                  source, head.kind(), height));
        }
      }
    }
    requireHistoryMatchesPins();
    bodies.values().forEach(block -> requireNoRivalCommittee(block.header()));
    return unchecked;
  }

  /**
   * Keys that have left can continue a chain from before their change, and only the blocks of their
   * successors then contradict it. An honest report has no vote of a non-member, so a member cannot
   * cause this failure through somebody else's report.
   */
  private void requireNoRivalCommittee(Header shown) {
    long height = shown.height();
    if (height <= lastKeptBlock().height()
        && !shown.committee().equals(committee(height).hash())
        && client.findTrustedBlockAtOrAbove(head.chain(), height).isEmpty()
        && votes.stream()
            .map(SignedVote::vote)
            .filter(vote -> vote.value().equals(Optional.of(shown.hash())))
            .anyMatch(vote -> !committee(height).contains(vote.validator()))) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "%s has another %s block %s, from validators that the old home does not know. Either that report is invented, or keys that have left have forged the home. Give --old-pins a file with a recent block, or use a survivor's own home.",
              shownBy.get(shown.hash()), head.kind(), height));
    }
  }

  /**
   * Returns the committee of a height and all later ones, which include those that only Alpha has
   * reached. A later one exposes a copy that keys have continued after they left.
   */
  private Stream<Committee> committeesFrom(long height) {
    if (height > head.split().orElse(Long.MAX_VALUE)) {
      return Stream.of(head.committee()).filter(any -> ofRemaining);
    }
    List<Committee> own = changes.committees().committeesFrom(0);
    return Stream.concat(
        changes.committees().committeesFrom(height).stream(),
        alpha.changes.committees().committeesFrom(0).stream().skip(own.size()));
  }

  /**
   * Fails with exit code 3 if the copy has another block at that height. Returns whether hashes
   * link this one to {@link #lastKeptBlock}.
   */
  private boolean tryProveAncestorOrThrowOnFork(BlockId block, String source) {
    long height = block.height();
    Optional<AncestorProof> proof = store.proveAncestor(height, lastKeptBlock().height());
    Optional<Rejection> wrong = proof.flatMap(one -> one.check(lastKeptBlock()));
    if (wrong.isPresent()) {
      throw ForeignHome.forgedHomeError(wrong.get().sentence());
    }
    Optional<Hash> proven =
        Streams.concat(
                Stream.of(lastKeptBlock()),
                changes.history(store.splitProof()).blocks(),
                lastKeptHeader().map(one -> new BlockId(one.height() - 1, one.previous())).stream(),
                proof.map(AncestorProof::ancestor).stream())
            .filter(known -> known.height() == height)
            .map(BlockId::hash)
            .findFirst();
    if (proven
        .or(() -> store.hash(height))
        .or(() -> store.header(height + 1).map(Header::previous))
        .filter(not(block.hash()::equals))
        .isPresent()) {
      throw forkError(source, head.kind(), height);
    }
    return proven.isPresent();
  }

  static OperatorError forkError(String source, ChainKind kind, long height) {
    return OperatorError.no(
        lenientFormat(
            "%s certifies another %s block %s than yours. See docs/runbooks/nodes-disagree.md#two-certified-histories.",
            source, kind, height));
  }

  /** Asks {@code Trust}, which also learns each validator change or split that a report proves. */
  private void requireHistoryMatchesPins() {
    client.addCommitteeHistory(changes, store.splitProof().map(SplitProof::header));
    LightClient.throwIfRejected(client.checkNoConflictingHistories(), "The old home");
    for (Block block :
        bodies.values().stream().filter(one -> one.header().changesCommittee()).toList()) {
      ChainTrust before = changes.withFirstChanges(block.header().epoch());
      Committee signers = before.committees().current();
      if (StopReport.groupPrecommits(
              votes.stream().filter(one -> signers.contains(one.vote().validator())))
          .anyMatch(one -> before.checkHeader(block.header(), one, Optional.empty()).isEmpty())) {
        client.addCommitteeHistory(before, Optional.of(block.header()));
        LightClient.throwIfRejected(
            client.checkNoConflictingHistories(), String.valueOf(shownBy.get(block.hash())));
      }
    }
    Optional<Rejection> wrong =
        lastKeptHeader()
            .map(
                header ->
                    client.checkAgainstKnownHistory(changes.history(store.splitProof()), header))
            .orElseGet(() -> client.checkGenesisNotOutdated(head.chain()));
    if (wrong.isPresent()) {
      throw List.of(Trust.BEFORE_CHECKPOINT, BlockPin.CONTRADICTED).contains(wrong.get().code())
          ? OperatorError.cannotTell(
              "The old home is behind, or false. "
                  + wrong.get().sentence()
                  + " "
                  + DeadNetwork.FETCH)
          : ForeignHome.forgedHomeError(wrong.get().sentence());
    }
  }

  /** Fails with exit code 4 if the founders have chosen a block that may come after this copy. */
  void requireReached(BlockId chosen) {
    if (chosen.height() > head.height() && isHeightKeptByRelaunch(chosen.height())) {
      throw missingBlockError(chosen.height(), "The founding file names");
    }
  }

  /**
   * Says so if this chain has not yet followed a change of the committee that the other has made.
   */
  Optional<String> findCommitteeLagWarning() {
    return client.checkNotBehindOtherChain(head.kind()).map(Rejection::message);
  }

  private OperatorError missingBlockError(long height, String source) {
    return OperatorError.cannotTell(
        lenientFormat(
            "%s %s block %s, but the old home ends at block %s. %s",
            source, head.kind(), height, head.height(), DeadNetwork.FETCH));
  }

  /** Returns a sentence for each precommit above a height that its signer's own report omits. */
  List<String> describeOmittedPrecommits(long above) {
    List<String> found = new ArrayList<>();
    for (Map.Entry<PublicKey, List<SignedVote>> report : declared) {
      long told =
          groupPrecommits(report.getValue())
              .filter(this::isQuorum)
              .map(CommitCertificate::height)
              .reduce(above, Math::max);
      List<Vote> listed = report.getValue().stream().map(SignedVote::vote).toList();
      filterMemberVotes(votes)
          .map(SignedVote::vote)
          .filter(vote -> vote.type() == VoteType.PRECOMMIT && vote.height() > told)
          .filter(vote -> isHeightKeptByRelaunch(vote.height()))
          .filter(
              vote ->
                  vote.validator().equals(report.getKey())
                      && listed.stream().noneMatch(own -> equalsOrSupersedes(own, vote)))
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
  private static boolean equalsOrSupersedes(Vote listed, Vote shown) {
    return listed.equals(shown)
        || (listed.type() == VoteType.PRECOMMIT
            && listed.validator().equals(shown.validator())
            && listed.height() == shown.height()
            && listed.round() > shown.round());
  }

  /** Returns the height of a shown block that may be of another committee, and so is unproven. */
  Optional<Long> findUnprovenHeight() {
    return bodies.values().stream()
        .filter(
            block ->
                block.height() > head.nextHeight()
                    || !block.header().committee().equals(committee(block.height()).hash()))
        .map(Block::height)
        .filter(this::isHeightKeptByRelaunch)
        .max(Long::compare);
  }

  End summarizeEnd() {
    Predicate<PublicKey> hasStopped =
        key -> declared.stream().anyMatch(report -> report.getKey().equals(key));
    List<PublicKey> members =
        (head.hasEnded() || !ofRemaining ? head.committeeBeforeSplit() : head.committee()).keys();
    SortedMap<Candidate, List<Vote>> later = new TreeMap<>(Candidate.ORDER);
    Stream.concat(
            filterMemberVotes(votes)
                .filter(
                    one ->
                        one.vote().height() > head.height()
                            && isHeightKeptByRelaunch(one.vote().height())),
            successorVotes.stream())
        .map(SignedVote::vote)
        .forEach(
            vote ->
                later
                    .computeIfAbsent(
                        new Candidate(vote.height(), vote.value().orElseThrow()),
                        first -> new ArrayList<>())
                    .add(vote));
    return new End(
        head.kind(),
        lastKeptBlock().height(),
        lastKeptBlock().hash(),
        members.stream().filter(hasStopped).map(this::address).toList(),
        members.stream().filter(hasStopped.negate()).map(this::address).toList(),
        later.entrySet().stream()
            .map(one -> toPossiblyFinalBlock(one.getKey(), one.getValue()))
            .toList());
  }

  private LaterBlock toPossiblyFinalBlock(Candidate at, List<Vote> cast) {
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
                    BlockRules.validateAndExecute(head, block, alphaView(), VERIFIER)
                        instanceof BlockVerdict.Valid)
            .map(block -> block.transactions().stream().flatMap(this::toTransfer).toList()));
  }

  private Stream<Transfer> toTransfer(SignedTransaction signed) {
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

  private ChainState stateAt(Header split) {
    ChainState state =
        store
            .state(split.height())
            .orElseThrow(
                () ->
                    OperatorError.cannotTell(
                        lenientFormat(
                            "The old home began from a snapshot after the split, and lacks the accounts of %s block %s. Use the home of a validator that has signed that block.",
                            head.kind(), split.height())));
    if (!state.root().equals(split.stateRoot())) {
      throw ForeignHome.forgedHomeError(
          "Its state is not that of " + head.kind() + " block " + split.height() + ".");
    }
    return state;
  }

  /** Writes the accounts and receipts as chunks, of which only a few are in memory at a time. */
  AccountsRoot writeAccounts(StateFiles files) {
    ChainState state = splitIfChainEndsThere().map(this::stateAt).orElse(head.state());
    AtomicLong receipts = new AtomicLong();
    StateOutline outline =
        StatePartitioner.divide(
            state.trees().getFirst().leaves(),
            (part, chunk) -> {
              receipts.addAndGet(
                  chunk.entries().stream().filter(one -> Receipt.isTreeKey(one.key())).count());
              files.write(part, chunk);
            });
    if (outline.countEntries() == 0 || !outline.matches(state.accountsRoot())) {
      throw OperatorError.no(
          lenientFormat(
              "The old home has no accounts on %s, or not those that block %s certifies. Use another node's copy.",
              head.kind(), lastKeptBlock().height()));
    }
    files.write(outline);
    return new AccountsRoot(
        outline.root(),
        outline.countEntries() - receipts.get(),
        Optional.of(new AccountsRoot.Restart(head.chain(), lastKeptBlock(), receipts.get())));
  }
}
