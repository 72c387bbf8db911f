package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.RecipientRef;
import akka.japi.function.Function;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.TransactionRelay;
import org.alphadelta.node.chain.mempool.TransactionWatch;
import org.alphadelta.node.chain.orders.OrderKeeper;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.StreamStates;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * The {@link NodePort} implementation for a node that runs in this process. It sends most requests
 * directly to the responsible actor or to the journal. Requests that depend on which chains are
 * currently running go through the root actor, {@link Node}.
 */
public final class LiveNode implements NodePort {
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

  private final ActorSystem<Node.Command> system;
  private final Supplier<NetworkId> network;
  private final Node.Services services;
  private final Optional<SiblingJournals> siblings;
  private final JournalQueries journal;
  private final JournalView history;
  private final ParameterStore parameters;
  private final ArchivedChains archive;
  private final List<GenesisPairId> dropped;

  /** The files that requests read without an actor. */
  public record Stores(
      ParameterStore parameters,
      ArchivedChains archive,
      UnaryOperator<JournalView> withEarlier,
      List<GenesisPairId> dropped,
      Optional<SiblingJournals> siblings) {}

  public LiveNode(
      ActorSystem<Node.Command> system,
      Supplier<NetworkId> network,
      Node.Services services,
      StreamStates states,
      Stores stores) {
    this.archive = stores.archive();
    this.dropped = stores.dropped();
    this.siblings = stores.siblings();
    this.parameters = stores.parameters();
    this.system = system;
    this.network = network;
    this.services = services;

    this.journal = new JournalQueries(system, states);
    this.history = stores.withEarlier().apply(journal);
  }

  @Override
  public NetworkId network() {
    return network.get();
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return ask(NodeQueries.AskStatus::new);
  }

  @Override
  public Optional<ValidatorKeys> keys() {
    return services.keys();
  }

  @Override
  public ValidatorNames names() {
    return services.names().get();
  }

  @Override
  public Optional<Hang> findHang() {
    return services.watchdog().worstHang();
  }

  @Override
  public ProcessorDemand processorDemand() {
    return services.demand();
  }

  @Override
  public NodeMetrics metrics() {
    return services.metrics();
  }

  @Override
  public CompletionStage<Optional<LedgerView>> view(PairSelector pair, ChainKind kind) {
    Optional<LedgerView> published =
        services
            .current()
            .get()
            .filter(now -> pair.matches(now, now))
            .flatMap(now -> services.relays().view(now.chain(kind)));
    if (published.isPresent() && !isTerminated()) {
      return CompletableFuture.completedFuture(published);
    }
    CompletionStage<Optional<LedgerView>> view =
        askForBlockingCaller(
            system, replyTo -> new Node.Asked(new NodeQueries.AskView(pair, kind, replyTo)));
    return pair.network().filter(network()::isLaterThan).isPresent()
        ? view.thenApplyAsync(
            found -> found.or(() -> archive.findView(pair, kind)), blockingExecutor())
        : view;
  }

  @Override
  public ChainStanding standing(ChainKind kind) {
    return services.standings().of(kind);
  }

  @Override
  public CompletionStage<List<GenesisPairId>> pairs() {
    CompletionStage<List<GenesisPairId>> open = ask(NodeQueries.AskPairs::new);
    return open.thenApplyAsync(
        own ->
            own.isEmpty()
                ? own
                : Stream.concat(
                        own.stream(), archive.pairs().stream().filter(own.getLast()::isLaterThan))
                    .toList(),
        blockingExecutor());
  }

  @Override
  public boolean isDropped(PairSelector pair) {
    return dropped.stream()
        .filter(id -> id.network() == pair.network().orElse(network()))
        .anyMatch(
            id ->
                pair.generation()
                    .map(wanted -> wanted == id.generation())
                    .orElse(id.network() != network()));
  }

  @Override
  public boolean isKnownFounding(Hash alphaGenesis) {
    return services.foundings().isFounding(alphaGenesis);
  }

  private Executor blockingExecutor() {
    return system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  @Override
  public CompletionStage<Optional<ServedGenesis>> genesis() {
    return ask(NodeQueries.AskGenesis::new);
  }

  @Override
  public CompletionStage<List<Offence>> evidence() {
    return ask(NodeQueries.AskEvidence::new);
  }

  @Override
  public CompletionStage<CommandResult> broadcast(SignedTransaction transaction, Source source) {
    Optional<ActorRef<TransactionRelay.Command>> relay =
        services.relays().findRelay(transaction.transaction().chain());
    return relay.isPresent()
        ? askForBlockingCaller(
            relay.get(), replyTo -> new TransactionRelay.Submit(transaction, source, replyTo))
        : ask(replyTo -> new NodeQueries.Broadcast(transaction, source, replyTo));
  }

  @Override
  public CompletionStage<List<CommandResult>> broadcastBatch(
      List<SignedTransaction> transactions, Source source) {
    ChainId chain = transactions.getFirst().transaction().chain();
    List<SignedTransaction> ofChain =
        transactions.stream().takeWhile(one -> one.transaction().chain().equals(chain)).toList();
    Optional<ActorRef<TransactionRelay.Command>> relay = services.relays().findRelay(chain);
    return relay.isPresent()
        ? askForBlockingCaller(
            relay.get(), replyTo -> new TransactionRelay.SubmitBatch(ofChain, source, replyTo))
        : broadcast(transactions.getFirst(), source).thenApply(List::of);
  }

  @Override
  public CompletionStage<Optional<TransactionFate>> findTransactionFate(
      ChainKind kind, Hash transaction) {
    CompletionStage<Optional<TransactionFate>> found =
        CompletableFuture.completedFuture(Optional.empty());
    for (ActorRef<Mempool.Command> mempool : services.relays().mempools(kind)) {
      CompletionStage<Optional<TransactionFate>> next =
          ask(mempool, replyTo -> new Mempool.Lookup(transaction, replyTo));
      found = found.thenCombine(next, (one, other) -> one.or(() -> other));
    }
    return found.thenApply(
        fate ->
            services
                .orders()
                .combineFates(
                    kind,
                    transaction,
                    fate.or(() -> services.relays().findDropByStoppedMempool(kind, transaction))));
  }

  @Override
  public CompletionStage<Optional<Account>> accountAfterPending(ChainId chain, PublicKey sender) {
    Optional<ActorRef<Mempool.Command>> mempool = services.relays().mempool(chain);
    return mempool.isPresent()
        ? ask(mempool.get(), replyTo -> new Mempool.AskAvailable(sender, replyTo))
        : CompletableFuture.completedFuture(Optional.empty());
  }

  @Override
  public CompletionStage<CommandResult> castVote(
      Hash proposal, Ballot ballot, RequestDeadline deadline) {
    RequestDeadline due = deadline.atMost(ASK_TIMEOUT);
    return ask(replyTo -> new NodeQueries.Cast(proposal, ballot, due, replyTo));
  }

  @Override
  public CompletionStage<CommandResult> signAndSubmit(
      ChainKind kind, Draft draft, RequestDeadline deadline) {
    RequestDeadline due = deadline.atMost(ASK_TIMEOUT);
    Optional<ActorRef<OrderKeeper.Command>> keeper = services.orders().keeper();
    return draft.isIdempotent() && keeper.isPresent()
        ? ask(keeper.get(), replyTo -> new OrderKeeper.Place(kind, draft, due, replyTo))
        : ask(replyTo -> new NodeQueries.Submit(kind, draft, due, replyTo));
  }

  @Override
  public CompletionStage<CommandResult> decideChange(
      Payload payload, Optional<Rejection> objection, RequestDeadline deadline) {
    RequestDeadline due = deadline.atMost(ASK_TIMEOUT);
    return ask(replyTo -> new NodeQueries.DecideChange(payload, objection, due, replyTo));
  }

  @Override
  public CompletionStage<CommandResult> pinParameters(
      GenesisParameters file, RequestDeadline deadline) {
    RequestDeadline due = deadline.atMost(ASK_TIMEOUT);
    return ask(services.genesisStore(), replyTo -> new GenesisStore.Pin(file, due, replyTo));
  }

  @Override
  public Optional<Bytes> readParameterFile(Cid cid) {
    return parameters.read(cid) instanceof ParameterStore.Found found
        ? Optional.of(found.content())
        : Optional.empty();
  }

  @Override
  public CompletionStage<CommandResult> followUpgrade(
      UpgradeCertificate certificate, boolean skipsClosing, RequestDeadline deadline) {
    RequestDeadline due = deadline.atMost(ASK_TIMEOUT);
    return ask(replyTo -> new NodeQueries.FollowUpgrade(certificate, skipsClosing, due, replyTo));
  }

  @Override
  public CompletionStage<CommandResult> retryUpgrade(RequestDeadline deadline) {
    RequestDeadline due = deadline.atMost(ASK_TIMEOUT);
    return ask(replyTo -> new NodeQueries.RetryUpgrade(due, replyTo));
  }

  @Override
  public JournalView journal() {
    return journal;
  }

  @Override
  public JournalView history() {
    return history;
  }

  @Override
  public Optional<SiblingJournals> siblingJournals() {
    return siblings;
  }

  @Override
  public CompletionStage<Boolean> isJournalResponsive() {
    return journal.readStreams().handle((all, error) -> error == null);
  }

  @Override
  public CompletionStage<Boolean> appendAudit(List<AdminEvent> events) {
    return ask(replyTo -> new NodeQueries.AskAudit(new AuditWriter.Append(events, replyTo)));
  }

  @Override
  public void watch(TransactionWatch watch) {
    services
        .relays()
        .mempool(watch.chain())
        .ifPresentOrElse(to -> to.tell(new Mempool.Watch(watch)), watch::endWait);
  }

  @Override
  public void unwatch(TransactionWatch watch) {
    if (!watch.isComplete()) {
      services.relays().mempool(watch.chain()).ifPresent(to -> to.tell(new Mempool.Unwatch(watch)));
    }
  }

  @Override
  public NodeFeed feed() {
    return services.feed();
  }

  private <T> CompletionStage<T> ask(Function<ActorRef<T>, NodeQueries.Query> query) {
    return ask(system, replyTo -> new Node.Asked(query.apply(replyTo)));
  }

  private <M, T> CompletionStage<T> ask(RecipientRef<M> actor, Function<ActorRef<T>, M> message) {
    return isTerminated()
        ? CompletableFuture.failedFuture(new IllegalStateException("the node is stopping"))
        : Replies.ask(actor, message, ASK_TIMEOUT, system.scheduler());
  }

  private <M, T> CompletionStage<T> askForBlockingCaller(
      RecipientRef<M> actor, Function<ActorRef<T>, M> message) {
    return isTerminated()
        ? ask(actor, message)
        : Replies.askForBlockingCaller(actor, message, ASK_TIMEOUT, system.scheduler());
  }

  private boolean isTerminated() {
    return system.getWhenTerminated().toCompletableFuture().isDone();
  }
}
