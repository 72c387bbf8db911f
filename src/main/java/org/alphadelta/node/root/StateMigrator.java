package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.health.AwaitedAccounts;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Underway;

/**
 * Gets the accounts that a pair inherits, first Alpha's and then Delta's, and creates the stores
 * from which {@link ChainPair} opens the chains. The actor blocks while it builds a store.
 *
 * <p>The node's own source chains come first. If it has none, or they are stuck before the block
 * after which the accounts are inherited, peers are asked as well. A node that prunes blocks and
 * comes late first looks for a snapshot, because its peers may have pruned the new chains' first
 * blocks. The stores are the actor's only durable state.
 */
final class StateMigrator extends AbstractOnMessageBehavior<StateMigrator.Command> {
  sealed interface Command extends LocalMessage {}

  /** A source chain's newest view. */
  record SourceAdvanced(ChainLedger.View view) implements Command {}

  /** The search for a snapshot has ended, with or without one. */
  record Searched() implements Command {}

  private record Found(GenesisFetcher.InheritanceFound found) implements Command {}

  private record Tick() implements Command {}

  /**
   * Sent to the node whenever the wait changes. All chains before {@code awaited} can open.
   *
   * @param awaited empty once both chains have their accounts
   */
  record Progress(GenesisPair pair, Optional<AwaitedAccounts> awaited) implements LocalMessage {}

  record Links(ActorRef<Progress> node, ActorRef<GenesisFetcher.Command> fetcher) {}

  /**
   * What the actor works on.
   *
   * @param hasSource whether the node runs the pair's source chains
   */
  record Task(GenesisPair pair, boolean hasSource, ChainEnvironment environment) {}

  private enum Search {
    NOT_BEGUN,
    RUNNING,
    ENDED
  }

  static final Duration TICK = Duration.ofSeconds(1);

  /** After a failed write, such as on a full disk, the next attempt waits this many ticks. */
  static final int RETRY_TICKS = 10;

  private final GenesisPair pair;
  private final NodeEnvironment node;
  private final ChainSettings settings;
  private final Links links;
  private final TimerScheduler<Command> timers;
  private final InheritedStores stores;
  private final SourceProgress source;
  private final ActorRef<GenesisFetcher.InheritanceFound> replies;
  private final Map<ChainKind, Inheritance> fetched = new EnumMap<>(ChainKind.class);
  private Search search = Search.NOT_BEGUN;
  private Optional<Long> activationHeight = Optional.empty();
  private Optional<Progress> reported = Optional.empty();
  private int pausedTicks;

  static Behavior<Command> create(Task task, Links links) {
    return WithTimers.setup((context, timers) -> new StateMigrator(context, timers, task, links));
  }

  private StateMigrator(
      ActorContext<Command> context, TimerScheduler<Command> timers, Task task, Links links) {
    super(context);
    this.pair = task.pair();
    this.node = task.environment().node();
    this.settings = task.environment().settings();
    this.links = links;
    this.timers = timers;
    this.stores = new InheritedStores(node.disk(), node.home());
    this.source = new SourceProgress(task.hasSource() && trustsSource());
    this.replies = context.messageAdapter(GenesisFetcher.InheritanceFound.class, Found::new);
    timers.startTimerWithFixedDelay(new Tick(), Duration.ZERO, TICK);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case SourceAdvanced(ChainLedger.View view) -> {
        if (trustsSource()) {
          source.onChainAdvanced(view);
        }
      }
      case Searched searched -> search = search == Search.RUNNING ? Search.ENDED : search;
      case Found(GenesisFetcher.InheritanceFound found) ->
          fetched.put(found.proof().kind(), found.proof());
      case Tick tick -> onTick();
    }
    try (Underway migrating = Underway.beginLongWork("the migration of accounts")) {
      for (ChainKind kind : ChainKind.values()) {
        if (!stores.hasStoreOrSnapshot(pair.id(), kind)
            && !tryObtainAccounts(kind, command instanceof Tick)) {
          return this;
        }
      }
    }
    timers.cancelAll();
    reportIfChanged(Optional.empty());
    return this;
  }

  /**
   * No checkpoint protects chains before the pinned generation, so keys that have left may have
   * supplied their last blocks. Only a member relies on them, while block 1 may need its vote.
   */
  private boolean trustsSource() {
    Pins pins = node.pins();
    boolean isRetired =
        pins.matchesGeneration(pair.id()) || pins.isBeforePinnedGeneration(pair.id());
    return !isRetired
        || (pins.blocks().isEmpty() && node.validatorIn(pair.committee()).isPresent());
  }

  private void onTick() {
    source.tick();
    pausedTicks = Math.max(0, pausedTicks - 1);
    if (activationHeight.isEmpty() && reported.isPresent()) {
      activationHeight =
          node.trust().get().undisputedCertificates().stream()
              .filter(upgrade -> upgrade.terms().alphaExpectedHash().equals(pair.id().alpha()))
              .map(upgrade -> upgrade.activation().height())
              .findFirst();
    }
  }

  /** Takes the next step for a chain, and returns whether its store now exists. */
  private boolean tryObtainAccounts(ChainKind kind, boolean resend) {
    Optional<SourceAccounts> own = source.findAccounts(pair, kind, node.verifier());
    if (search == Search.NOT_BEGUN && kind == ChainKind.ALPHA && needsSnapshot(own.isPresent())) {
      search = Search.RUNNING;
    }
    if (search == Search.RUNNING) {
      // No store may be built meanwhile, because both chains must begin from the same snapshot.
      askFetcher(kind, AwaitedAccounts.Stage.SNAPSHOT, new GenesisFetcher.FindState(pair), resend);
      return false;
    }
    if (own.isPresent()) {
      return tryCopyAccounts(kind, () -> stores.createFromSource(pair, own.get()));
    }
    Inheritance proof = fetched.get(kind);
    if (proof != null) {
      return tryCopyAccounts(kind, () -> buildStoreFromChunks(proof));
    }
    if (source.isStuck()) {
      askFetcher(
          kind,
          AwaitedAccounts.Stage.PEERS,
          new GenesisFetcher.FindInheritance(pair, kind, replies),
          resend);
    } else {
      reportIfChanged(kind, AwaitedAccounts.Stage.SOURCE);
    }
    return false;
  }

  private boolean needsSnapshot(boolean hasOwn) {

    long ageMillis = source.activatedMillis().map(at -> settings.clock().millis() - at).orElse(0L);
    return hasOwn
        ? settings.retention().mayPeersHavePruned(ageMillis, pair.alpha())
        : settings.retention().blocks() > 0 && source.isStuck();
  }

  private void askFetcher(
      ChainKind kind, AwaitedAccounts.Stage stage, GenesisFetcher.Command request, boolean resend) {
    if (reportIfChanged(kind, stage) || resend) {
      links.fetcher().tell(request);
    }
  }

  /** Chunks that have been lost since their download are asked for again. */
  private void buildStoreFromChunks(Inheritance proof) {
    try {
      stores.createFromChunks(pair, proof);
    } catch (StoreDamage lost) {
      fetched.remove(proof.kind());
      pauseAfterFailure(lost);
    }
  }

  /** A full disk must not stop the node, whose vote the source Delta may still need. */
  private boolean tryCopyAccounts(ChainKind kind, Runnable writing) {
    reportIfChanged(kind, AwaitedAccounts.Stage.COPY);
    try {
      if (pausedTicks == 0) {
        writing.run();
      }
    } catch (DiskFailure failure) {
      if (failure.isSyncFailure()) {
        throw failure;
      }
      pauseAfterFailure(failure);
    }
    return stores.hasStoreOrSnapshot(pair.id(), kind);
  }

  private void pauseAfterFailure(RuntimeException failure) {
    pausedTicks = RETRY_TICKS;
    node.upkeep().reportFailedAttempt(UpkeepTask.ACCOUNTS, failure);
  }

  private boolean reportIfChanged(ChainKind kind, AwaitedAccounts.Stage stage) {
    return reportIfChanged(
        Optional.of(
            new AwaitedAccounts(
                pair.id().chain(kind), stage, activationHeight, source.height(kind))));
  }

  /** Returns whether this is news. */
  private boolean reportIfChanged(Optional<AwaitedAccounts> awaited) {
    boolean news = reported.filter(last -> last.awaited().equals(awaited)).isEmpty();
    if (news) {
      reported = Optional.of(new Progress(pair, awaited));
      links.node().tell(reported.get());
    }
    return news;
  }
}
