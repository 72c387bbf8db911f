package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.ledger.BlockContext;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.LedgerRejections;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.ledger.pool.TransactionPool;
import org.alphadelta.ledger.pool.TransactionPool.Check;
import org.alphadelta.ledger.pool.TransactionPool.Source;

/**
 * One chain's transactions that wait for a block, for its proposer. It also signs this validator's
 * own, and determines when a proposer builds: at once when a transaction waits, otherwise after a
 * rest. Under load it lingers for as many as there were, as a database does for a group commit:
 * senders answer a block with new transactions, and a second block for them costs more than
 * waiting.
 *
 * <p>Peers do not reach it: {@link TransactionRelay} hands over what they send, a little at a time.
 */
public final class Mempool extends AbstractOnMessageBehavior<Mempool.Command> {

  public sealed interface Command extends LocalMessage {}

  /** Transactions that came together, each to apply after those before it. */
  record Batch(List<SignedTransaction> transactions, Source source) {}

  /** What of each batch would apply, if its signatures are valid? */
  record Screen(List<Batch> batches, ActorRef<Screened> replyTo) implements Command {}

  /** Of each batch one result for each transaction; none while the chain is not open. */
  record Screened(List<List<Check>> checks) implements LocalMessage {}

  /**
   * Hold these. Their signatures were checked a moment ago, so that costs nothing here. {@code
   * then} takes the result of each, and only sends messages.
   */
  record Add(Batch batch, Consumer<List<Check>> then) implements Command {}

  /** Sign this with the validator's key and next sequence number. */
  record Submit(Payload payload, Optional<ActorRef<CommandResult>> replyTo) implements Command {}

  /** The proposer of this height and round needs candidates. */
  record Gather(long height, int round, ActorRef<Gathered> replyTo) implements Command {}

  /** Candidates for the block of this height and round, in the order to try them. */
  record Gathered(long height, int round, List<SignedTransaction> candidates)
      implements LocalMessage {
    Gathered {
      candidates = List.copyOf(candidates);
    }
  }

  /** New state of the chain, after a block with these transactions. */
  record Advanced(ChainState state, BlockContext next, List<SignedTransaction> included)
      implements Command {}

  /** Tell this one from now on what is new. */
  record Listen(ActorRef<Fresh> listener) implements Command {}

  /** Transactions that wait since now; {@code alone} when no others do. */
  record Fresh(List<SignedTransaction> transactions, Source source, boolean alone)
      implements LocalMessage {}

  /** From now on wait so long after a block before an empty one is built. */
  record Rest(Duration duration) implements Command {}

  private record GatherDue() implements Command {}

  static final Source OWN = new Source("own", true);
  static final Source PORT = new Source("port", false);

  /**
   * New transfers of the public port are refused while so many transactions wait, and for so long
   * no block has come. More would make the next block too slow for its round, and each later one
   * slower still.
   */
  static final int CONGESTED = 256;

  static final Duration CONGESTED_AFTER = Duration.ofMillis(500);

  /** A proposer lingers for half of the time that the last block took, and no longer than this. */
  static final Duration MOST_LINGER = Duration.ofMillis(100);

  /** What a start takes off the first pause; a chain that rests longer goes on resting. */
  private static final Duration MOST_SKIPPED = Duration.ofMinutes(1);

  private final SignatureVerifier verifier;
  private final Optional<Signer> self;
  private final MonotonicClock clock;
  private final int maxTransactions;
  private final TimerScheduler<Command> timers;
  private Optional<ActorRef<Fresh>> listener = Optional.empty();
  private Optional<TransactionPool> pool = Optional.empty();
  private Optional<BlockContext> next = Optional.empty();
  private Optional<Gather> gathering = Optional.empty();
  private Duration rest;
  private long advancedAtMillis;
  private long lingerMillis;

  /** The last block, or the first transaction after it. */
  private long waitingSinceMillis;

  /** Those that an empty block left waiting: no proposer may have them, so they delay no block. */
  private int passedOver;

  /** The transactions of the last block and those that it left. */
  private int expected;

  /** {@code rest}: the time between a block and an empty one. */
  static Behavior<Command> create(ChainEnvironment environment, Duration rest) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Mempool(context, timers, environment, rest)));
  }

  private Mempool(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      Duration rest) {
    super(context);
    this.verifier = environment.node().verifier();
    this.self = environment.node().validator();
    this.clock = environment.monotonic();
    this.rest = rest;
    this.maxTransactions = environment.settings().mempoolMaxTransactions();
    this.timers = timers;
    this.advancedAtMillis = clock.millis();
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Screen(List<Batch> batches, ActorRef<Screened> replyTo) ->
          replyTo.tell(new Screened(batches.stream().map(this::screen).toList()));
      case Add(Batch batch, Consumer<List<Check>> then) ->
          then.accept(add(batch.transactions(), batch.source()));
      case Submit submit -> submit(submit);
      case Gather gather -> gather(gather);
      case Advanced advanced -> advanced(advanced);
      case Listen listen -> listener = Optional.of(listen.listener());
      case Rest(Duration duration) -> {
        rest = duration;
        gathering.ifPresent(this::gather);
      }
      case GatherDue due -> deliver();
    }
    return this;
  }

  private List<Check> screen(Batch batch) {
    List<Check> checks =
        pool.isEmpty() ? List.of() : pool.get().check(batch.transactions(), batch.source());
    int waiting = pool.map(TransactionPool::size).orElse(0) - passedOver;
    if (!batch.source().equals(PORT)
        || waiting < CONGESTED
        || clock.millis() - waitingSinceMillis <= CONGESTED_AFTER.toMillis()) {
      return checks;
    }
    Check overloaded =
        new Check.Refused(
            Rejection.of(
                LedgerRejections.MEMPOOL_FULL,
                waiting + " transactions that wait for a late block",
                "fewer; try again"));
    return IntStream.range(0, checks.size())
        .mapToObj(
            i ->
                checks.get(i) instanceof Check.Applies && isTransfer(batch.transactions().get(i))
                    ? overloaded
                    : checks.get(i))
        .toList();
  }

  private static boolean isTransfer(SignedTransaction signed) {
    return signed.transaction().payload() instanceof Payload.TransferPublic;
  }

  /** What the sender of a transaction is told. */
  static CommandResult result(SignedTransaction transaction, Check check) {
    return switch (check) {
      case Check.Applies applies -> new CommandResult.Accepted(transaction.id());
      case Check.Known known -> new CommandResult.Accepted(transaction.id());
      case Check.Refused refused -> new CommandResult.Refused(refused.rejection());
    };
  }

  private void submit(Submit submit) {
    CommandResult result =
        self.isEmpty() || pool.isEmpty()
            ? new CommandResult.Refused(
                "not-ready", "a node that cannot sign yet", "a validator on an open chain")
            : submit(self.get(), pool.get(), submit.payload());
    submit.replyTo().ifPresent(to -> to.tell(result));
  }

  private CommandResult submit(Signer signer, TransactionPool held, Payload payload) {
    SignedTransaction signed =
        SignedTransaction.sign(
            new Transaction(
                next.orElseThrow().chain(),
                signer.publicKey(),
                held.nextSequence(signer.publicKey()),
                payload),
            signer);
    return result(signed, add(List.of(signed), OWN).getFirst());
  }

  private List<Check> add(List<SignedTransaction> batch, Source source) {
    List<Check> checks = new ArrayList<>();
    List<SignedTransaction> fresh = new ArrayList<>();
    for (SignedTransaction transaction : batch) {
      Check check = pool.orElseThrow().add(transaction, source, verifier);
      checks.add(check);
      if (check instanceof Check.Applies) {
        fresh.add(transaction);
      }
    }
    if (!fresh.isEmpty()) {
      boolean alone = pool.orElseThrow().size() == fresh.size();
      waitingSinceMillis = alone ? clock.millis() : waitingSinceMillis;
      listener.ifPresent(to -> to.tell(new Fresh(fresh, source, alone)));
      gathering.ifPresent(this::gather);
    }
    return checks;
  }

  private void gather(Gather gather) {
    gathering = Optional.of(gather);
    int waiting = pool.map(TransactionPool::size).orElse(0);
    long most = waiting == 0 ? rest.toMillis() : Math.min(rest.toMillis(), lingerMillis);
    long pause = advancedAtMillis + most - clock.millis();
    if (waiting >= Math.max(1, expected) || pause <= 0 || gather.round() > 0) {
      deliver();
    } else {
      timers.startSingleTimer(new GatherDue(), Duration.ofMillis(pause));
    }
  }

  private void deliver() {
    gathering.ifPresent(
        g ->
            g.replyTo()
                .tell(
                    new Gathered(
                        g.height(),
                        g.round(),
                        pool.map(TransactionPool::candidates).orElse(List.of()))));
    gathering = Optional.empty();
    timers.cancel(new GatherDue());
  }

  private void advanced(Advanced advanced) {
    if (next.filter(now -> now.height() >= advanced.next().height()).isPresent()) {
      return;
    }
    // The others have counted the pause since before this start, and would time out.
    boolean resumed = next.isEmpty() && advanced.next().height() > 1;
    next = Optional.of(advanced.next());
    lingerMillis = Math.min(MOST_LINGER.toMillis(), (clock.millis() - advancedAtMillis) / 2);
    waitingSinceMillis = clock.millis();
    advancedAtMillis =
        waitingSinceMillis - (resumed ? Math.min(rest.toMillis(), MOST_SKIPPED.toMillis()) : 0);
    gathering = gathering.filter(g -> g.height() >= advanced.next().height());
    pool.ifPresentOrElse(
        held -> held.advance(advanced.state(), advanced.next(), advanced.included()),
        () ->
            pool =
                Optional.of(
                    new TransactionPool(maxTransactions, advanced.state(), advanced.next())));
    int included = advanced.included().size();
    int left = pool.orElseThrow().size();
    passedOver = included == 0 ? left : Math.min(passedOver, left);
    // What waits after a block of one may be its sender's answer already, and nothing more comes.
    expected = included > 1 ? included + left : 0;
  }
}
