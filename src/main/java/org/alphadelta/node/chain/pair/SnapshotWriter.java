package org.alphadelta.node.chain.pair;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Signal;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.OpenStores;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Periodically writes a snapshot of the Alpha and Delta states, from which new nodes can start.
 * This actor may block, and shares nothing with consensus except the stores.
 *
 * <p>A snapshot is due when Alpha has passed a multiple of the configured interval since the last
 * one. It is written as soon as a Delta block refers to that Alpha height or a later height. On a
 * node that prunes blocks, Delta's multiples count too, because Delta may grow much faster than
 * Alpha. A child actor writes, for as long as it takes, while both states are held in their stores.
 *
 * <p>The actor also writes the validator changes for joining nodes, and the accounts that cross an
 * upgrade ({@link InheritedTrees}). It cuts those into chunks only when a peer asks for them, and
 * only once, so that peers cannot make the node repeat the work.
 */
final class SnapshotWriter extends AbstractOnMessageBehavior<SnapshotWriter.Command> {
  sealed interface Command extends LocalMessage {}

  /** The heights from which the writer needs to know even of {@link RoutineBlocks}. Thread-safe. */
  static final class Alarm {
    private volatile Map<ChainKind, Long> heights = Map.of();

    boolean isDue(ChainViews views) {
      return isDue(views, ChainKind.ALPHA) || isDue(views, ChainKind.DELTA);
    }

    private boolean isDue(ChainViews views, ChainKind kind) {
      return views
          .get(kind)
          .filter(view -> view.height() >= heights.getOrDefault(kind, 0L))
          .isPresent();
    }
  }

  /** A chain's newest head, which may be repeated. */
  record Advanced(ChainKind kind, ChainLedger.View view) implements Command {}

  private record InheritanceDue(InheritedTrees.Tree tree, boolean isRequested) implements Command {}

  /** The child that writes a snapshot has stopped. */
  private record Written() implements Command {}

  /** A head whose state the store keeps until it is released. */
  private record Held(ChainLedger.View view, BlockStore.Hold hold) {
    static Optional<Held> of(ChainLedger.View view) {
      return view.store().protectStateFromPruning(view.height()).map(hold -> new Held(view, hold));
    }

    long height() {
      return view.height();
    }

    /** A joiner needs the snapshot's block, its proof and all later blocks. */
    boolean isPruned() {
      return view.store().prunedHeight() >= height();
    }
  }

  /** Ends a write that cannot be finished now. A later one may succeed. */
  private static final class Abandoned extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient PublicText reason;

    Abandoned(PublicText reason) {
      super(reason.detailed());
      this.reason = reason;
    }
  }

  /** The pause before inherited accounts are written again after a failure. */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /**
   * The disk space, in MiB, that must stay free while a snapshot is written. Otherwise the snapshot
   * is abandoned, because a full disk would stop the node.
   */
  private static final int SPARE_MIB = 512;

  /**
   * How many Alpha blocks a pending snapshot waits for Delta before a newer snapshot may replace
   * it. The wait is needed because a snapshot of an Alpha height can be written only once a Delta
   * block refers to that height or a later one.
   */
  private static final int ANCHOR_LAG = 10;

  /**
   * Ensures that only one snapshot is written at a time, even when the node runs both old and new
   * chains after an upgrade. Finishing a snapshot deletes all chunk files that no snapshot refers
   * to, which would include the chunks of another unfinished snapshot.
   */
  private static final Object ONE_AT_A_TIME = new Object();

  private static final String PRUNED =
      "its blocks were pruned before it was written; raise adn.ledger.keep-blocks";

  private final GenesisPairId pair;
  private final Alarm alarm;
  private final long every;
  private final boolean prunes;
  private final SnapshotFiles files;
  private final FreeSpaceCheck room;
  private final Upkeep upkeep;
  private final CoordinatedShutdown shutdown;
  private final TimerScheduler<Command> timers;
  private final InheritedTrees inherited = new InheritedTrees();
  private final InheritanceFiles inheritances;
  private final OpenStores stores;

  /** For each chain, the height of the newest change that peers are offered. */
  private final Map<ChainKind, Long> offeredChanges = new EnumMap<>(ChainKind.class);

  /** The chains whose newest change could not be written. */
  private final Set<ChainKind> unoffered = EnumSet.noneOf(ChainKind.class);

  private Optional<ChainLedger.View> newestAlpha = Optional.empty();

  /**
   * The Alpha state for the next snapshot, held until Delta has caught up with it. Empty if no
   * snapshot is due.
   */
  private Optional<Held> due = Optional.empty();

  /** For each chain, the height of the last snapshot that was offered or attempted. */
  private final Map<ChainKind, Long> lastHeights = new EnumMap<>(ChainKind.class);

  private boolean isWriting;

  /**
   * Creates the actor. It restarts after a failure, because a failed snapshot must not stop the
   * validator or prevent later snapshots.
   */
  static Behavior<Command> create(GenesisPairId pair, ChainEnvironment environment, Alarm alarm) {
    return Behaviors.supervise(
            WithTimers.<Command>setup(
                (context, timers) -> new SnapshotWriter(context, timers, environment, pair, alarm)))
        .onFailure(SupervisorStrategy.restart());
  }

  private SnapshotWriter(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainEnvironment environment,
      GenesisPairId pair,
      Alarm alarm) {
    super(context);
    this.timers = timers;
    this.inheritances = new InheritanceFiles(environment.node().disk(), environment.node().home());
    this.stores = environment.node().stores();
    this.pair = pair;
    this.every = environment.settings().retention().snapshots();
    this.prunes = environment.settings().retention().blocks() > 0;
    this.files = new SnapshotFiles(environment.node().disk(), environment.node().home());
    this.room = new FreeSpaceCheck(environment.node().home().state(), SPARE_MIB);
    this.upkeep = environment.node().upkeep();
    this.alarm = alarm;
    alarm.heights = Map.of();
    this.shutdown = CoordinatedShutdown.get(context.getSystem());
    files
        .readServed(pair)
        .ifPresent(
            offered -> {
              for (ChainKind kind : ChainKind.values()) {
                lastHeights.put(kind, offered.of(kind).header().height());
              }
            });
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PreRestart || signal instanceof PostStop) {
      replacePendingSnapshot(Optional.empty());
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    return switch (command) {
      case Advanced now -> onChainAdvanced(now);
      case InheritanceDue inheritance -> writeInheritance(inheritance);
      case Written done -> {
        isWriting = false;
        yield this;
      }
    };
  }

  private Behavior<Command> onChainAdvanced(Advanced now) {
    inherited.collectNewTrees(now.kind(), now.view()).forEach(this::saveProofAndExportOnRequest);
    ChainHead head = now.view().head();
    writeValidatorChanges(now.view());
    boolean possible = every > 0 && head.height() > 0 && !head.hasEnded();
    boolean passed = possible && !isWriting && head.height() >= nextSnapshotHeight(head.kind());
    switch (now.kind()) {
      case ALPHA -> {
        newestAlpha = possible ? Optional.of(now.view()) : Optional.empty();
        if (passed && !shouldKeepPendingSnapshot(head)) {
          replacePendingSnapshot(Held.of(now.view()));
        }
      }
      case DELTA -> {
        if (passed && due.isEmpty()) {
          replacePendingSnapshot(newestAlpha.flatMap(Held::of));
        }
        long anchor = head.anchor().map(BlockId::height).orElse(0L);
        if (!possible) {
          replacePendingSnapshot(Optional.empty());
        } else if (due.filter(alpha -> alpha.height() <= anchor).isPresent()) {
          Held.of(now.view()).ifPresent(this::startWriting);
        }
      }
    }
    alarm.heights =
        due.isPresent() || !unoffered.isEmpty()
            ? Map.of()
            : Maps.toMap(List.of(ChainKind.values()), this::nextSnapshotHeight);
    return this;
  }

  /** Returns the height at which a chain makes the next snapshot due. */
  private long nextSnapshotHeight(ChainKind kind) {
    return every > 0 && (prunes || kind == ChainKind.ALPHA)
        ? (lastHeights.getOrDefault(kind, 0L) / every + 1) * every
        : Long.MAX_VALUE;
  }

  private void replacePendingSnapshot(Optional<Held> next) {
    due.ifPresent(old -> old.hold().release());
    next.ifPresent(alpha -> lastHeights.put(ChainKind.ALPHA, alpha.height()));
    due = next;
  }

  private void startWriting(Held delta) {
    Held alpha = due.orElseThrow();
    due = Optional.empty();
    lastHeights.put(ChainKind.DELTA, delta.height());
    isWriting = true;
    Behavior<Void> writing =
        Behaviors.setup(
            child -> {
              try {
                synchronized (ONE_AT_A_TIME) {
                  writeSnapshot(alpha, delta);
                }
              } finally {
                alpha.hold().release();
                delta.hold().release();
              }
              return Behaviors.stopped();
            });
    getContext()
        .watchWith(
            getContext().spawnAnonymous(writing, DispatcherSelector.blocking()), new Written());
  }

  /**
   * Writes each validator change at once, not only with the next snapshot. A joining node then
   * learns that keys have left, and refuses the snapshots that those keys sign.
   */
  private void writeValidatorChanges(ChainLedger.View view) {
    ChainHead head = view.head();
    long last = head.committees().lastChangeHeight();
    if (offeredChanges.getOrDefault(head.kind(), 0L) == last) {
      return;
    }
    try {
      files.changes().write(head.chain(), view.store().changes(), view.store().splitProof());
      offeredChanges.put(head.kind(), last);
      unoffered.remove(head.kind());
      upkeep.clear(UpkeepTask.VALIDATOR_CHANGES, head.chain());
    } catch (IllegalArgumentException | StoreDamage | DiskFailure unfinished) {
      unoffered.add(head.kind());
      upkeep.reportFailure(UpkeepTask.VALIDATOR_CHANGES, head.chain(), unfinished);
    }
  }

  private void saveProofAndExportOnRequest(InheritedTrees.Tree tree) {
    ActorRef<Command> self = getContext().getSelf();
    stores.addTreeRequestListener(
        tree.proof().root(), () -> self.tell(new InheritanceDue(tree, true)));
    writeInheritance(new InheritanceDue(tree, false));
  }

  /**
   * Writes the proof of inherited accounts, and their chunks if those are requested and missing.
   */
  private Behavior<Command> writeInheritance(InheritanceDue inheritance) {
    InheritedTrees.Tree tree = inheritance.tree();
    StateFiles trees = inheritances.trees();
    try {
      inheritances.saveProof(tree.heir(), tree.proof());
      if (inheritance.isRequested()) {
        synchronized (ONE_AT_A_TIME) {
          trees.markInherited(tree.proof().root());
          if (!trees.hasCompleteTree(tree.proof().root())) {
            StateFiles.runWithCleanupBlocked(
                () -> trees.write(tree.accounts(), this::requireRunningAndFreeSpace));
            LogCode.STORAGE_INHERITANCE_WRITTEN.log(
                "wrote the accounts that {} inherits", tree.heir());
          }
        }
      }
      upkeep.clear(UpkeepTask.INHERITANCE, tree.heir());
    } catch (Abandoned | IllegalArgumentException | DiskFailure unfinished) {
      reportFailure(UpkeepTask.INHERITANCE, tree.heir(), unfinished);
      timers.startSingleTimer(
          List.of(tree.heir(), inheritance.isRequested()), inheritance, RETRY_DELAY);
    }
    return this;
  }

  /**
   * Returns whether a pending snapshot should be kept, although a newer Alpha height is due for a
   * snapshot. A snapshot is written only once Delta has caught up with its Alpha height. Delta
   * always lags a little, so it might never catch up if that height were raised every time.
   */
  private boolean shouldKeepPendingSnapshot(ChainHead alpha) {
    return due.filter(earlier -> alpha.height() - earlier.height() < ANCHOR_LAG).isPresent();
  }

  /** Runs in the child, so it touches none of this actor's variables. */
  private void writeSnapshot(Held alpha, Held delta) {
    try {
      PairSnapshot snapshot =
          new PairSnapshot(buildSnapshot(alpha.view()), buildSnapshot(delta.view()));
      files.markUnfinished(pair, snapshot);
      StateFiles.runWithCleanupBlocked(
          () -> {
            writeStateTrees(alpha.view().state());
            writeStateTrees(delta.view().state());
            if (alpha.isPruned() || delta.isPruned()) {
              throw new Abandoned(PublicText.of(PRUNED));
            }
            files.replaceServed(pair, snapshot);
          });
      upkeep.clear(UpkeepTask.SNAPSHOT, files.trees().directory());
      LogCode.STORAGE_SNAPSHOT_WRITTEN.log(
          "snapshot written: alpha {}, delta {}", alpha.height(), delta.height());
    } catch (Abandoned
        | IllegalArgumentException
        | IllegalStateException
        | DiskFailure unfinished) {
      // All pairs report one place, because a pair that has ended never tries again.
      reportFailure(UpkeepTask.SNAPSHOT, files.trees().directory(), unfinished);
      files.deleteUnfinishedTrees(
          pair,
          Stream.of(alpha, delta)
              .flatMap(held -> held.view().state().trees().stream())
              .map(tree -> tree.root().hash())
              .toList());
    }
  }

  private void reportFailure(UpkeepTask task, Object place, RuntimeException failure) {
    if (failure instanceof Abandoned abandoned) {
      upkeep.reportFailure(task, place, abandoned.reason);
    } else {
      upkeep.reportFailure(task, place, failure);
    }
  }

  private static StateSnapshot buildSnapshot(ChainLedger.View view) {
    CertifiedBlock block =
        view.certifiedBlock(view.height()).orElseThrow(() -> new Abandoned(PublicText.of(PRUNED)));
    Optional<SplitProof> split =
        view.head().split().isEmpty() ? Optional.empty() : view.store().splitProof();
    if (split.isPresent() != view.head().split().isPresent()) {
      throw new Abandoned(PublicText.of("the store has no proof of the committee split"));
    }
    return StateSnapshot.of(block, view.state(), split, view.head().ancestors());
  }

  private void writeStateTrees(ChainState state) {
    state.trees().forEach(tree -> files.trees().write(tree, this::requireRunningAndFreeSpace));
  }

  /**
   * Aborts the snapshot if the disk is nearly full or the node is stopping. A long snapshot would
   * delay a restart, because the block stores cannot be reopened until this actor has stopped.
   */
  private void requireRunningAndFreeSpace() {
    if (shutdown.getShutdownReason().isPresent()) {
      throw new Abandoned(PublicText.of("the node is stopping"));
    }
    Optional<String> full = room.findLowSpaceWarning();
    if (full.isPresent()) {
      throw new Abandoned(
          PublicText.of("the disk has too little free space").withDetails(full.get()));
    }
  }
}
