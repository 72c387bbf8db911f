package org.alphadelta.node.swap;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol.Activate;
import org.alphadelta.node.runtime.UpgradeProtocol.ChainAdvanced;
import org.alphadelta.node.runtime.UpgradeProtocol.Command;
import org.alphadelta.node.runtime.UpgradeProtocol.DeltaClosed;
import org.alphadelta.node.runtime.UpgradeProtocol.HandOver;
import org.alphadelta.node.runtime.UpgradeProtocol.Notification;
import org.alphadelta.node.runtime.UpgradeProtocol.Prepare;
import org.alphadelta.node.runtime.UpgradeProtocol.RetireSource;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeProtocol.StartAlpha;
import org.alphadelta.node.runtime.UpgradeProtocol.StartDelta;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;

/**
 * Simulates one process that carries out an upgrade, with the real logic but without actors. Its
 * journal is in memory, and the simulated node follows every instruction. The process can be killed
 * after any event.
 */
final class Saga {
  private static final int MAX_COMMANDS = 200;

  private final SwapWorld world;
  private final SwapWork work;
  private final SwapFiles files;
  private final List<ChainSwapEvent> journal;
  private final int killAfter;
  private final Deque<Command> mailbox = new ArrayDeque<>();
  private ChainSwapState state = ChainSwapState.EMPTY;
  private int retries;
  private boolean obeyed = true;

  /** The notifications sent to the node, in order. */
  final List<Notification> orders = new ArrayList<>();

  /**
   * Starts from the events in {@code journal}. The process is killed when the journal reaches the
   * given length.
   */
  Saga(SwapWorld world, NodeEnvironment environment, List<ChainSwapEvent> journal, int killAfter) {
    this.world = world;
    this.work = new SwapWork(environment, network -> true);
    this.files = new SwapFiles(environment);
    this.journal = journal;
    this.killAfter = killAfter;
  }

  Saga(SwapWorld world, NodeEnvironment environment, List<ChainSwapEvent> journal) {
    this(world, environment, journal, Integer.MAX_VALUE);
  }

  /** Runs from startup until no work is left. */
  Saga run() {
    for (ChainSwapEvent event : journal) {
      state = state.withEvent(event);
    }
    tell(work.restoreAfterReplay(state));
    mailbox.add(new Prepare(world.sourceId(), world.proposal));
    goOn(SwapWork.canContinueImmediately(state, List.of()));
    drain();
    mailbox.add(new Activate(world.sourceId(), world.certificate));
    drain();
    mailbox.add(new DeltaClosed(world.sourceId(), 41, SwapWorld.hash("D")));
    drain();
    return this;
  }

  /** Runs only the recovery. The caller then plays the part of the node. */
  Saga alone() {
    obeyed = false;
    journal.forEach(event -> state = state.withEvent(event));
    tell(work.restoreAfterReplay(state));
    return this;
  }

  ChainSwapState state() {
    return state;
  }

  Duration lastPreflight() {
    return work.lastPreflightDuration(state);
  }

  Upgrade upgrade() {
    return state.findUpgrade(world.proposal.id()).orElseThrow();
  }

  /** Delivers one command and all commands that result from it. */
  void deliver(Command command) {
    mailbox.add(command);
    drain();
  }

  private void drain() {
    for (int handled = 0; !mailbox.isEmpty(); handled++) {
      if (handled > MAX_COMMANDS) {
        throw new AssertionError("the upgrade runs in circles at " + state);
      }
      handle(mailbox.remove());
    }
  }

  private void handle(Command command) {
    SwapDecision decision =
        work.performIoForCommand(state, command)
            .map(question -> state.decide(question, work.lastRetryTrigger()))
            .orElseGet(SwapDecision::nothing);
    switch (decision) {
      case SwapDecision.Refused refused -> throw new AssertionError(refused.rejection().sentence());
      case SwapDecision.Contradicted both -> throw new AssertionError(both.sentence());
      case SwapDecision.Decided(List<ChainSwapEvent> events) when events.isEmpty() -> {
        if (command instanceof Retry) {
          tell(work.prepareNotificationsToResend(state));
          mailbox.addAll(work.resetAndListPendingPreflights(state));
        }
      }
      case SwapDecision.Decided(List<ChainSwapEvent> events) -> persist(events);
    }
  }

  private void persist(List<ChainSwapEvent> events) {
    for (ChainSwapEvent event : events) {
      journal.add(event);
      state = state.withEvent(event);
      if (journal.size() == killAfter) {
        throw new FaultyDisk.Crash(
            "after event " + killAfter + ", " + event.getClass().getSimpleName());
      }
    }
    tell(work.onEventsPersisted(state, events));
    goOn(SwapWork.canContinueImmediately(state, events));
    boolean blocked = events.stream().anyMatch(e -> e instanceof ChainSwapEvent.Blocked);
    if (blocked && retries++ == 0) {
      mailbox.add(new Retry(Occasion.TIME));
    }
  }

  private void goOn(boolean due) {
    if (due) {
      mailbox.add(new Retry(Occasion.TIME));
    }
  }

  private void tell(List<Notification> told) {
    orders.addAll(told);
    for (Notification notification : obeyed ? told : List.<Notification>of()) {
      if (notification instanceof RetireSource) {
        state
            .activatedUpgrades()
            .forEach(files::writeAlphaLastSignableHeight); // as the old chain's signer does
      }
      if (notification instanceof StartAlpha) {
        for (long height = 1; height <= SwapWorld.MIN_ALPHA_BLOCKS; height++) {
          mailbox.add(
              new ChainAdvanced(
                  world.targetId(), ChainKind.ALPHA, height, SwapWorld.hash("alpha " + height)));
        }
      } else if (notification instanceof StartDelta) {
        mailbox.add(
            new ChainAdvanced(world.targetId(), ChainKind.DELTA, 1, SwapWorld.hash("delta 1")));
      } else if (notification instanceof HandOver) {
        mailbox.clear();
      }
    }
  }

  /** Returns the content of every file below a directory, except scratch files. */
  static SortedMap<Path, Bytes> files(Disk disk, Path directory) {
    SortedMap<Path, Bytes> files = new TreeMap<>();
    for (String name : disk.list(directory)) {
      Path path = directory.resolve(name);
      if (name.equals("run")) {
        continue;
      }
      Optional<Bytes> content = content(disk, path);
      if (content.isPresent()) {
        files.put(path, content.get());
      } else {
        files.putAll(files(disk, path));
      }
    }
    return files;
  }

  private static Optional<Bytes> content(Disk disk, Path path) {
    try {
      return disk.read(path, Integer.MAX_VALUE - 64);
    } catch (DiskFailure directory) {
      return Optional.empty();
    }
  }
}
