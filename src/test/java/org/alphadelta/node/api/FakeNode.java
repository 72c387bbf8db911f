package org.alphadelta.node.api;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.api.admin.AccessRoutes;
import org.alphadelta.node.api.admin.AdminTokens;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.TransactionWatch;
import org.alphadelta.node.health.ClusterHealth;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.root.NodeFeed;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorState;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A node that serves the fixed chains of a {@link SmallWorld} and records the commands that it
 * receives.
 */
public final class FakeNode implements NodePort {
  public final Map<ChainKind, ChainStanding> standings = new ConcurrentHashMap<>();
  volatile Function<List<AdminEvent>, CompletionStage<Boolean>> auditing =
      events -> CompletableFuture.completedFuture(true);
  final List<AdminEvent> audited = new CopyOnWriteArrayList<>();

  volatile Optional<Hang> hang = Optional.empty();

  /** The sequence number of the next own transaction, which is ahead of the state. */
  static final long POOLED_SEQUENCE = 3;

  final SmallWorld world = new SmallWorld();
  volatile Optional<DisabledReason> alphaDisabled = Optional.empty();
  final List<Integer> batchSizes = new CopyOnWriteArrayList<>();
  private final NodeMetrics metrics = new NodeMetrics();
  final List<String> commands = new ArrayList<>();
  private final NodeFeed feed = new NodeFeed();
  final List<TransactionWatch> watches = new CopyOnWriteArrayList<>();
  volatile boolean genesisAccepted = true;
  volatile Optional<Exception> failure = Optional.empty();
  volatile List<Condition> conditions = List.of();
  volatile Draft lastDraft;
  public volatile Optional<ClusterHealth> cluster = Optional.empty();

  /** The number of votes that follow the proposal in the stream {@code governor}. */
  public volatile int votes = 1;

  volatile Optional<CommandResult.Refused> refusal = Optional.empty();

  /** The pending and dropped transactions. */
  volatile List<TransactionFate> fates = List.of();

  public volatile JournalView shown = new OwnJournal();

  /** The records that replace the usual journal. */
  volatile Optional<List<JournalRecord>> journal = Optional.empty();

  /** Whether the node's peer does not know of the scheduled upgrade. */
  volatile boolean stalePeer;

  /** Whether the node has pruned all its blocks. */
  volatile boolean pruned;

  /** Whether only the newest block has a certificate. */
  volatile boolean hasCaughtUp;

  /** The ledger that replaces the fixed chains. */
  volatile Optional<LedgerView> ledger = Optional.empty();

  /** Clears the recorded commands and restores the state of a running node. */
  void forget() {
    commands.clear();
    audited.clear();
    auditing = events -> CompletableFuture.completedFuture(true);
    fates = List.of();
    pruned = false;
    stalePeer = false;
    ledger = Optional.empty();
    genesisAccepted = true;
    failure = Optional.empty();
    refusal = Optional.empty();
  }

  @Override
  public NetworkId network() {
    return SmallWorld.NETWORK;
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return failure.isPresent()
        ? CompletableFuture.failedFuture(failure.get())
        : CompletableFuture.completedFuture(
            genesisAccepted ? running() : FakeStatus.waiting(world));
  }

  @Override
  public Optional<ValidatorKeys> keys() {
    // The key v6 is no member, so it can apply.
    ValidatorKeys keys = new ValidatorKeys(List.of(world.key(6), world.key(1), world.key(7)));
    keys.setRotation(() -> world.key(7));
    return Optional.of(keys);
  }

  @Override
  public ValidatorNames names() {
    return new ValidatorNames(
        new TreeMap<>(Map.of(world.key(4).publicKey(), new DisplayName("dave"))));
  }

  @Override
  public Optional<Hang> findHang() {
    return hang;
  }

  @Override
  public ProcessorDemand processorDemand() {
    return ProcessorDemand.alwaysBusy();
  }

  @Override
  public NodeMetrics metrics() {
    return metrics;
  }

  private NodeStatus running() {
    NodeStatus status = FakeStatus.running(world);
    NodeStatus.ChainProgress alpha =
        Records.with(status.chains().getFirst(), "disabled", alphaDisabled);
    status = Records.with(status, "chains", List.of(alpha, status.chains().getLast()));
    status = Records.with(status, "cluster", cluster);
    if (!conditions.isEmpty()) {
      status = Records.with(status, "conditions", conditions);
    }
    return Records.with(
        status, "peers", List.of(Records.with(status.peers().getFirst(), "stale", stalePeer)));
  }

  @Override
  public CompletionStage<Optional<LedgerView>> view(PairSelector pair, ChainKind kind) {
    boolean here =
        pair.network().filter(named -> named != network()).isEmpty()
            && pair.generation().filter(number -> number != 0).isEmpty();
    return CompletableFuture.completedFuture(
        genesisAccepted && here
            ? ledger.or(() -> Optional.of(view(kind)))
            : Optional.<LedgerView>empty());
  }

  @Override
  public boolean isKnownFounding(Hash alphaGenesis) {
    return true;
  }

  @Override
  public ChainStanding standing(ChainKind kind) {
    return standings.getOrDefault(kind, ChainStanding.CURRENT);
  }

  @Override
  public CompletionStage<List<GenesisPairId>> pairs() {
    return CompletableFuture.completedFuture(
        genesisAccepted ? List.of(world.pair.id()) : List.of());
  }

  @Override
  public CompletionStage<Optional<ServedGenesis>> genesis() {
    return CompletableFuture.completedFuture(
        genesisAccepted
            ? Optional.of(
                new ServedGenesis(world.pair, world.attestations(), List.of(world.certificate())))
            : Optional.empty());
  }

  @Override
  public CompletionStage<List<Offence>> evidence() {
    ChainId alpha = world.pair.id().chain(ChainKind.ALPHA);
    return CompletableFuture.completedFuture(
        List.of(
            new Offence.OnChain(
                ChainKind.ALPHA,
                new Evidence.DoubleVote(
                    vote(alpha, 2, Optional.of(world.pair.alpha().hash())),
                    vote(alpha, 2, Optional.empty()))),
            new Offence.OnChain(
                ChainKind.ALPHA,
                new Evidence.DepartedSignature(
                    alpha, vote(alpha, 9, Optional.of(world.pair.delta().hash())), 8)),
            new Offence.OnGenesis(
                new DoubleAttestation(
                    attestation(world.pair.id()),
                    attestation(Pairs.withFalseDelta(world.pair, "false"))))));
  }

  private SignedAttestation attestation(GenesisPairId pair) {
    return Pairs.attestation(pair, world.key(3));
  }

  private SignedVote vote(ChainId chain, long height, Optional<Hash> value) {
    KeyPair key = world.key(3);
    Vote vote = new Vote(VoteType.PRECOMMIT, height, 0, value, key.publicKey());
    return new SignedVote(vote, key.sign(vote.signingBytes(chain)));
  }

  @Override
  public CompletionStage<CommandResult> broadcast(SignedTransaction transaction, Source source) {
    return verdict(
        (source.equals(Source.LOCAL) ? "broadcast " : "remote broadcast ") + transaction.id(),
        transaction.id());
  }

  @Override
  public CompletionStage<List<CommandResult>> broadcastBatch(
      List<SignedTransaction> transactions, Source source) {
    batchSizes.add(transactions.size());
    return broadcast(transactions.getFirst(), source).thenApply(List::of);
  }

  @Override
  public CompletionStage<Optional<TransactionFate>> findTransactionFate(
      ChainKind kind, Hash transaction) {
    return CompletableFuture.completedFuture(
        fates.stream().filter(fate -> fate.id().equals(transaction)).findFirst());
  }

  @Override
  public CompletionStage<Optional<Account>> accountAfterPending(ChainId chain, PublicKey sender) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public CompletionStage<CommandResult> castVote(
      Hash proposal, Ballot ballot, RequestDeadline deadline) {
    return verdict("vote " + ballot + " on " + proposal, proposal);
  }

  @Override
  public CompletionStage<CommandResult> signAndSubmit(
      ChainKind kind, Draft draft, RequestDeadline deadline) {
    lastDraft = draft;
    return switch (draft.payload()) {
      case Payload.SubmitProposal p ->
          verdict(
              "submit to " + p.terms().targetNetwork() + " g" + p.terms().targetGeneration(),
              world.proposal.id());
      case Payload.WithdrawProposal p -> verdict("withdraw " + p.proposal(), p.proposal());
      case Payload.TransferPublic p ->
          verdict(
              "transfer "
                  + p.amount()
                  + " on "
                  + kind
                  + " to "
                  + p.recipient()
                  + draft.sender().map(key -> " from " + key).orElse(""),
              world.transfer.id());
      case Payload.CastVote p -> throw new AssertionError(p);
      case Payload.AttestReadiness p -> throw new AssertionError(p);
      case Payload.ProposeChange p ->
          verdict(p.change().kind(), world.signed(kind, 1, POOLED_SEQUENCE, p).id());
      case Payload.VoteOnChange p ->
          verdict("vote " + p.ballot() + " on a change", world.vote.id());
      case Payload.ConfirmSync p -> throw new AssertionError(p);
    };
  }

  @Override
  public CompletionStage<CommandResult> decideChange(
      Payload payload, Optional<Rejection> objection, RequestDeadline deadline) {
    return objection.isPresent()
        ? CompletableFuture.completedFuture(new CommandResult.Refused(objection.get()))
        : signAndSubmit(ChainKind.ALPHA, Draft.of(payload), deadline);
  }

  @Override
  public CompletionStage<CommandResult> pinParameters(
      GenesisParameters file, RequestDeadline deadline) {
    return verdict("pin", file.cid().digest());
  }

  @Override
  public Optional<Bytes> readParameterFile(Cid cid) {
    return Optional.of(world.successor.alpha().parameters().canonical()).filter(cid::matches);
  }

  @Override
  public CompletionStage<CommandResult> followUpgrade(
      UpgradeCertificate certificate, boolean skipsClosing, RequestDeadline deadline) {
    return retryUpgrade(deadline);
  }

  @Override
  public CompletionStage<CommandResult> retryUpgrade(RequestDeadline deadline) {
    return verdict("retry", world.proposal.id());
  }

  @Override
  public JournalView journal() {
    return shown;
  }

  @Override
  public CompletionStage<Boolean> isJournalResponsive() {
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public CompletionStage<Boolean> appendAudit(List<AdminEvent> events) {
    audited.addAll(events);
    return auditing.apply(events);
  }

  /** Returns the tokens of a machine m1 that has no named ones yet. */
  public static AccessRoutes access(String token) {
    return access(token, false);
  }

  public static AccessRoutes access(String token, boolean hasRemoteSigner) {
    Path file = Path.of("target", "tokens", AdminTokens.generateToken()).toAbsolutePath();
    return new AccessRoutes(
        new AdminTokens(token, "m1", file),
        new AccessApi.HomeFactsJson("http://127.0.0.1:1", Optional.empty(), hasRemoteSigner),
        AccessRoutes.forDocumentation().process());
  }

  private final class OwnJournal implements JournalView {
    @Override
    public CompletionStage<List<String>> readStreams() {
      return CompletableFuture.completedFuture(
          journal.isPresent()
              ? List.copyOf(ends().keySet())
              : List.of(Streams.GENESIS, Streams.GOVERNOR));
    }

    @Override
    public CompletionStage<List<JournalRecord>> readRecords(
        String stream, long fromSequence, int limit) {
      return CompletableFuture.completedFuture(
          FakeNode.this.records(stream).stream()
              .filter(r -> r.sequence() >= fromSequence)
              .limit(limit)
              .toList());
    }

    @Override
    public List<Journaled<?, ?>> states() {
      Journaled<GovernorEvent, GovernorState> state = Governor.initialState();
      for (JournalRecord record : FakeNode.this.records(Streams.GOVERNOR)) {
        state =
            state.replay(record, ((EventReading.Known) NodeEvents.codecs().decode(record)).event());
      }
      return List.of(state);
    }

    @Override
    public SortedMap<String, HashChain> ends() {
      SortedMap<String, HashChain> ends = new TreeMap<>();
      journal
          .map(List::stream)
          .orElseGet(
              () ->
                  Stream.of(Streams.GENESIS, Streams.GOVERNOR)
                      .flatMap(name -> FakeNode.this.records(name).stream()))
          .forEach(r -> ends.put(r.stream(), new HashChain(r.stream(), r.sequence(), r.link())));
      return ends;
    }
  }

  @Override
  public boolean isDropped(PairSelector pair) {
    return false;
  }

  @Override
  public void watch(TransactionWatch watch) {
    watches.add(watch);
  }

  @Override
  public void unwatch(TransactionWatch watch) {
    watches.remove(watch);
  }

  @Override
  public NodeFeed feed() {
    return feed;
  }

  List<JournalRecord> records(String stream) {
    if (journal.isPresent()) {
      return journal.get().stream().filter(record -> record.stream().equals(stream)).toList();
    }
    Hash chain = world.pair.alpha().hash();
    List<GovernorEvent> events = new ArrayList<>();
    events.add(new GovernorEvent.ProposalRecorded(chain, world.proposal));
    events.addAll(
        Collections.nCopies(
            stream.equals(Streams.GOVERNOR) ? votes : 1,
            new GovernorEvent.VoteCast(chain, world.proposal.id(), Ballot.YES, Optional.empty())));
    return Histories.linked(stream, events, 1_790_000_000_000L).stream()
        .map(HashLinked::record)
        .toList();
  }

  private CompletionStage<CommandResult> verdict(String wish, Hash id) {
    if (failure.isPresent()) {
      return CompletableFuture.failedFuture(failure.get());
    }
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(refusal.get());
    }
    commands.add(wish);
    return CompletableFuture.completedFuture(new CommandResult.Accepted(id));
  }

  LedgerView view(ChainKind kind) {
    List<CertifiedBlock> blocks = kind == ChainKind.ALPHA ? world.alpha : world.delta;
    return new View(
        world.pair.of(kind), world.state(kind), blocks, world.committee, pruned, hasCaughtUp);
  }

  /** Returns Alpha with another state. */
  LedgerView viewWith(ChainState state) {
    return new View(world.pair.alpha(), state, world.alpha, world.committee, pruned, hasCaughtUp);
  }

  private record View(
      Genesis genesis,
      ChainState state,
      List<CertifiedBlock> blocks,
      Committee nextCommittee,
      boolean pruned,
      boolean hasCaughtUp)
      implements LedgerView, AccountIndex {
    private CommittedBlock served(CertifiedBlock one) {
      return hasCaughtUp && one.block().height() < height()
          ? CommittedBlock.withoutCertificate(one.block())
          : CommittedBlock.of(one);
    }

    @Override
    public Optional<AccountIndex> accountIndex() {
      return Optional.of(this);
    }

    @Override
    public long highestUnindexedHeight() {
      return pruned ? height() : 0;
    }

    @Override
    public LongStream heightsUpFrom(PublicKey owner, long least) {
      return LongStream.rangeClosed(least, height());
    }

    @Override
    public LongStream heightsDownFrom(PublicKey owner, long most) {
      return LongStream.iterate(most, at -> at > highestUnindexedHeight(), at -> at - 1);
    }

    @Override
    public List<PublicKey> findOwnersByPrefix(Bytes prefix, int limit) {
      return List.of();
    }

    @Override
    public BitSet transfersCreatingAccounts(long height) {
      return new BitSet();
    }

    @Override
    public long height() {
      return blocks.size();
    }

    @Override
    public Hash headHash() {
      return blocks.get(blocks.size() - 1).block().hash();
    }

    @Override
    public Optional<CommittedBlock> block(long height) {
      return blocks.stream()
          .filter(b -> !pruned && b.block().height() == height)
          .findFirst()
          .map(this::served);
    }

    @Override
    public Optional<CommittedBlock> block(Hash hash) {
      return blocks.stream()
          .filter(b -> b.block().hash().equals(hash))
          .findFirst()
          .map(this::served);
    }

    @Override
    public Optional<AncestorProof> proveAncestor(long height, long under) {
      return block(height)
          .filter(kept -> under <= height())
          .map(kept -> TestChains.prove(blocks, height, under));
    }

    @Override
    public Optional<Long> heightOf(Hash transaction) {
      return blocks.stream()
          .filter(b -> b.block().transactions().stream().anyMatch(t -> t.id().equals(transaction)))
          .map(b -> b.block().height())
          .findFirst();
    }

    @Override
    public Optional<Committee> committee(Hash hash) {
      return Optional.of(nextCommittee).filter(c -> c.hash().equals(hash));
    }
  }
}
