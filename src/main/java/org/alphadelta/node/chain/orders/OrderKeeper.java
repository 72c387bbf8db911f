package org.alphadelta.node.chain.orders;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.OwnTransactions;
import org.alphadelta.node.chain.mempool.OwnTransactions.Outcome;
import org.alphadelta.node.chain.mempool.OwnTransactions.Request;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Predecessor;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Takes the validator's idempotent orders, and keeps each until the chain has its receipt. An order
 * leaves a mempool unpaid if another machine takes its sequence number, if it expires there, or if
 * the chain is upgraded. This actor then has it signed again for the running chain. The receipt
 * lets only one attempt pay, so that needs no proof that the earlier ones are lost.
 *
 * <p>An order ends unpaid only if its height, balance or fee limit rules it out, if its key is
 * gone, or if the node moves to a chain that lacks the receipts of the order's own.
 */
public final class OrderKeeper extends AbstractOnMessageBehavior<OrderKeeper.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Signs and submits an idempotent transfer. If it is kept, it is durable before the reply. */
  public record Place(
      ChainKind kind, Draft draft, RequestDeadline deadline, ActorRef<CommandResult> replyTo)
      implements Command {}

  private record Placed(Place place, Outcome outcome) implements Command {}

  private record SweepDue() implements Command {}

  private record SignerDue() implements Command {}

  /** The orders that a mempool lacks, or empty if it has not answered. */
  private record Compared(ChainId chain, Optional<Mempool.Missing> missing) implements Command {}

  /** The first of {@code missing} has been signed again at a height, or was refused. */
  private record Renewed(
      ChainId chain, long height, List<Transaction> missing, Optional<Outcome> outcome)
      implements Command {}

  private static final Duration SWEEP_INTERVAL = Duration.ofMillis(250);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

  /** The refusals of a signed attempt whose sequence number another machine has just taken. */
  private static final Set<String> OVERTAKEN =
      Set.of(LedgerRejections.SEQUENCE_TAKEN, LedgerRejections.WRONG_SEQUENCE);

  /** The refusals that say nothing about one order. */
  private static final Set<String> UNANSWERED =
      Set.of(CommandResult.NOT_READY, RequestDeadline.PASSED.code());

  private static final Rejection KEY_GONE =
      Rejection.of(
          "not-own-key",
          "This node no longer has the sender's key, and cannot sign the order again.");

  private final TimerScheduler<Command> timers;
  private final ChainEnvironment environment;
  private final ValidatorKeys keys;
  private final RunningChains chains;
  private final OrderBook book;
  private final KnownUpgrades upgrades;
  private final RefusedOrders refused;

  /** Signs the orders for each target chain that has taken any before it opened. */
  private final Map<ChainId, OwnTransactions> paused = new LinkedHashMap<>();

  /** The chains whose sweep awaits an answer of the mempool. */
  private final Set<ChainKind> sweeping = EnumSet.noneOf(ChainKind.class);

  /** Creates the actor of a node that has validator keys. It blocks on the disk. */
  public static Behavior<Command> create(
      ChainEnvironment environment, RunningChains chains, OrderBook book) {
    return WithTimers.setup(
        (context, timers) -> new OrderKeeper(context, timers, environment, chains, book));
  }

  private OrderKeeper(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      RunningChains chains,
      OrderBook book) {
    super(context);
    this.timers = timers;
    this.environment = environment;
    this.keys = environment.node().keys().orElseThrow();
    this.chains = chains;
    this.book = book;
    this.upgrades = new KnownUpgrades(environment.node());
    this.refused = new RefusedOrders(environment.monotonicClock());
    book.restore();
    scheduleSweep();
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      book.close();
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Place place -> submitOrRefuse(place).ifPresent(place.replyTo()::tell);
      case Placed(Place place, Outcome outcome) ->
          place.replyTo().tell(place.draft().isKept() ? keep(outcome) : outcome.result());
      case SignerDue due -> signPausedOrders();
      case SweepDue due -> Stream.of(ChainKind.values()).forEach(this::sweep);
      case Compared(ChainId chain, Optional<Mempool.Missing> missing) ->
          renewFirst(chain, missing.map(Mempool.Missing::transfers).orElse(List.of()));
      case Renewed renewed -> onRenewed(renewed);
    }
    scheduleSweep();
    return this;
  }

  private void scheduleSweep() {
    if (book.countOpen() > 0 && !timers.isTimerActive(new SweepDue())) {
      timers.startSingleTimer(new SweepDue(), SWEEP_INTERVAL);
    }
  }

  /** Returns the answer, or empty if a {@link Placed} will bring it. */
  private Optional<CommandResult> submitOrRefuse(Place place) {
    Draft draft = place.draft();
    Optional<ChainId> running = chains.findRunning(place.kind());
    if (running.isEmpty()) {
      return Optional.of(notOpen(place.kind()));
    }
    Optional<KeptOrder> open =
        book.findOpen(KeptOrder.nameOf(place.kind(), draft.payload()))
            .filter(order -> !closeIfEnded(order, running.get()));
    if (open.isPresent()) {
      return Optional.of(answerRepeat(draft, open.get()));
    }
    if (book.countOpen() >= OrderBook.MAX_OPEN) {
      return Optional.of(new CommandResult.Refused(LedgerRejections.NO_ROOM));
    }
    ActorRef<Command> self = getContext().getSelf();
    var request =
        new Request(
            carryOver(draft, running.get()),
            place.deadline(),
            true,
            Optional.empty(),
            outcome -> self.tell(new Placed(place, outcome)));
    Optional<ActorRef<Mempool.Command>> mempool = chains.findMempool(running.get());
    mempool.ifPresent(to -> to.tell(new Mempool.Sign(request)));
    return mempool.isPresent() || trySignInPause(request, running.get())
        ? Optional.empty()
        : Optional.of(notOpen(place.kind()));
  }

  private static CommandResult notOpen(ChainKind kind) {
    return CommandResult.notReady(
        "The " + kind + " chain is not open on this node yet. Try again later.");
  }

  /** A draft that names every field of the open attempt is that attempt. */
  private static CommandResult answerRepeat(Draft draft, KeptOrder open) {
    boolean isSame =
        draft.payload().equals(open.terms())
            && draft.sender().equals(Optional.of(open.sender()))
            && draft.genesis().equals(Optional.of(open.chain().genesis()))
            && draft.sequence().equals(Optional.of(open.signed().transaction().sequence()));
    return isSame
        ? new CommandResult.Accepted(open.id())
        : new CommandResult.Refused(LedgerRejections.noncePending(open.id()));
  }

  /**
   * Redirects an order for an earlier chain to the running one, if it may cross the upgrades. A
   * caller that names a sequence number expects that very transaction.
   */
  private Draft carryOver(Draft draft, ChainId running) {
    return draft.sequence().isEmpty()
            && draft.genesis().filter(genesis -> mayPayOn(running, genesis, draft)).isPresent()
        ? new Draft(
            Optional.of(running.genesis()), draft.sender(), draft.sequence(), draft.payload(), true)
        : draft;
  }

  private boolean mayPayOn(ChainId running, Hash genesis, Draft draft) {
    return draft.isKept()
        && upgrades.findWay(genesis, (TransferPublic) draft.payload(), running).isPresent();
  }

  /** Returns false unless the chain is the target of an upgrade that the order may cross. */
  private boolean trySignInPause(Request request, ChainId target) {
    Optional<LedgerView> source =
        chains
            .findLastRun(target.kind())
            .filter(view -> mayPayOn(target, view.chain().genesis(), request.draft()));
    if (source.isPresent()) {
      paused
          .computeIfAbsent(
              target, chain -> new OwnTransactions(new PausedPool(chain, source.get())))
          .enqueueOrRefuse(keys, request);
      signPausedOrders();
    }
    return source.isPresent();
  }

  private void signPausedOrders() {
    paused.values().removeIf(queue -> !queue.signQueuedDrafts());
    if (!paused.isEmpty()) {
      timers.startSingleTimer(new SignerDue(), ChainSettings.SIGNER_POLL);
    }
  }

  /** A signature shows the operator's approval, so an order that was overtaken is kept too. */
  private CommandResult keep(Outcome outcome) {
    if (!(outcome.result() instanceof CommandResult.Accepted) && !isOvertaken(outcome)) {
      return outcome.result();
    }
    KeptOrder order = new KeptOrder(outcome.signed().orElseThrow());
    Optional<KeptOrder> rival = book.findOpen(order.name()).filter(open -> !open.equals(order));
    if (rival.isPresent()) {
      return new CommandResult.Refused(LedgerRejections.noncePending(rival.get().id()));
    }
    book.put(order);
    book.sync();
    return new CommandResult.Accepted(order.id());
  }

  private static boolean isOvertaken(Outcome outcome) {
    return outcome.signed().isPresent()
        && outcome.result() instanceof CommandResult.Refused refusal
        && OVERTAKEN.contains(refusal.code());
  }

  /** Closes the orders that have ended, and asks the mempool which of the others it lacks. */
  private void sweep(ChainKind kind) {
    Optional<ChainId> running = chains.findRunning(kind);
    if (running.isEmpty() || sweeping.contains(kind) || keys.mayBeIncomplete()) {
      return;
    }
    ChainId chain = running.get();
    refused.forgetExpired();
    List<Transaction> open = new ArrayList<>();
    for (KeptOrder order : book.listOpen()) {
      if (order.chain().kind() == kind && !closeIfEnded(order, chain)) {
        open.add(order.signed().transaction());
      }
    }
    book.sync();
    Optional<ActorRef<Mempool.Command>> mempool = chains.findMempool(chain);
    if (!open.isEmpty() && mempool.isPresent() && findPayingView(chain).isPresent()) {
      sweeping.add(kind);
      Replies.<Mempool.Command, Mempool.Missing, Command>askAndPipeToSelf(
          getContext(),
          mempool.get(),
          replyTo -> new Mempool.FindMissing(open, replyTo),
          ASK_TIMEOUT,
          missing -> new Compared(chain, missing));
    }
  }

  /** Ends an order that has a receipt, or that the running chain must not pay. */
  private boolean closeIfEnded(KeptOrder order, ChainId running) {
    Optional<LedgerView> view = chains.findView(running);
    if (order.chain().isLaterThan(running)) {
      return false; // The home was restored, and has yet to follow the upgrade again.
    }
    if (upgrades.findWay(order.chain().genesis(), order.terms(), running).isEmpty()) {
      chains
          .findView(order.chain())
          .flatMap(old -> findReceipt(order, old))
          .ifPresentOrElse(
              receipt -> book.closeByReceipt(order, receipt),
              () -> book.closeUnpaid(order, DropReasons.CHAIN_LEFT));
      return true;
    }
    Optional<Receipt> receipt = view.flatMap(now -> findReceipt(order, now));
    receipt.ifPresent(found -> book.closeByReceipt(order, found));
    return receipt.isPresent();
  }

  /** A receipt after the split counts only for an operator who has chosen the old chain. */
  private Optional<Receipt> findReceipt(KeptOrder order, LedgerView view) {
    return Stream.concat(Stream.of(order.sender()), keys.all().stream().map(Signer::publicKey))
        .distinct()
        .flatMap(key -> view.state().receipt(key, order.terms().nonce()).stream())
        .filter(found -> KeptOrder.counts(found, view) || chains.isStaying(view.chain().kind()))
        .findFirst();
  }

  /** Returns a chain's view, unless orders must wait for the chain after its split. */
  private Optional<LedgerView> findPayingView(ChainId chain) {
    return chains
        .findView(chain)
        .filter(view -> view.splitHeight().isEmpty() || chains.isStaying(chain.kind()));
  }

  /** Has the first missing order signed again that can be paid. One at a time keeps their order. */
  private void renewFirst(ChainId chain, List<Transaction> missing) {
    Optional<ActorRef<Mempool.Command>> mempool = chains.findMempool(chain);
    long height = chains.findView(chain).map(LedgerView::height).orElse(0L);
    for (int i = 0; i < missing.size() && mempool.isPresent(); i++) {
      List<Transaction> rest = missing.subList(i, missing.size());
      Optional<KeptOrder> order =
          book.findOpen(KeptOrder.nameOf(chain.kind(), rest.getFirst().payload()));
      Optional<Predecessor> proof = order.flatMap(open -> prepareRenewalOrClose(open, chain));
      if (proof.isPresent() && !refused.isHeld(order.orElseThrow().name(), height)) {
        Draft draft = order.orElseThrow().draftFor(chain);
        RequestDeadline deadline = RequestDeadline.after(ASK_TIMEOUT);
        Replies.<Mempool.Command, Outcome, Command>askAndPipeToSelf(
            getContext(),
            mempool.get(),
            replyTo -> new Mempool.Sign(new Request(draft, deadline, false, proof, replyTo::tell)),
            ASK_TIMEOUT,
            outcome -> new Renewed(chain, height, List.copyOf(rest), outcome));
        return;
      }
    }
    book.sync();
    sweeping.remove(chain.kind());
  }

  /** Returns what the signer must see, or empty if the order cannot be paid now. */
  private Optional<Predecessor> prepareRenewalOrClose(KeptOrder order, ChainId chain) {
    Optional<LedgerView> view = findPayingView(chain);
    if (view.isEmpty() || findReceipt(order, view.get()).isPresent()) {
      return Optional.empty();
    }
    Optional<Rejection> obstacle =
        keys.get(order.sender()).filter(key -> !(key instanceof MissingKey)).isEmpty()
            ? Optional.of(KEY_GONE)
            : order.checkPayable(view.get());
    if (obstacle.isEmpty()) {
      return upgrades
          .findWay(order.chain().genesis(), order.terms(), chain)
          .map(way -> new Predecessor(order.signed(), way));
    }
    if (!order.chain().isLaterThan(chain)
        && KeptOrder.isCurrent(view.get(), environment.clock().instant())) {
      book.closeUnpaid(order, obstacle.get());
    }
    return Optional.empty();
  }

  /** If the signer or the mempool is away, the other orders wait for the next sweep too. */
  private void onRenewed(Renewed renewed) {
    List<Transaction> rest =
        renewed.outcome().map(outcome -> recordRenewal(renewed, outcome)).orElse(List.of());
    renewFirst(renewed.chain(), rest);
  }

  /** Returns the orders with which the sweep goes on. */
  private List<Transaction> recordRenewal(Renewed renewed, Outcome outcome) {
    List<Transaction> missing = renewed.missing();
    List<KeptOrder.Name> names =
        Lists.transform(missing, one -> KeptOrder.nameOf(renewed.chain().kind(), one.payload()));
    if (!(outcome.result() instanceof CommandResult.Refused refusal)) {
      if (book.findOpen(names.getFirst()).isPresent()) {
        book.put(new KeptOrder(outcome.signed().orElseThrow()));
      }
    } else if (UNANSWERED.contains(refusal.code())) {
      return List.of();
    } else if (refusal.code().equals(LedgerRejections.MEMPOOL_FULL)) {
      names.forEach(name -> refused.holdUntilBlockAfter(name, renewed.height()));
      return List.of();
    } else if (!isOvertaken(outcome)) {
      if (outcome.signed().isPresent() || refusal.code().equals(LedgerRejections.NONCE_PENDING)) {
        refused.holdUntilBlockAfter(names.getFirst(), renewed.height());
      } else {
        refused.hold(names.getFirst());
      }
    }
    return missing.subList(1, missing.size());
  }
}
