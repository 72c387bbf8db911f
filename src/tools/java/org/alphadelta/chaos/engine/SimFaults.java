package org.alphadelta.chaos.engine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.alphadelta.chaos.fault.Machines;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.HostFault;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Trigger;

/** Injects host faults into simulated nodes. */
final class SimFaults implements Machines {
  private static final Duration STORM_EVERY = Duration.ofSeconds(2);
  private static final Duration JUMP_BY = Duration.ofHours(1);
  private static final Duration FSYNC_DELAY = Duration.ofMillis(300);

  /** A crash strikes at one of this many next disk operations, which make about one height. */
  private static final int SOON_OPERATIONS = 30;

  /** A crash that has found no disk operation within this time strikes the idle process. */
  private static final int SOON_MILLIS = 250;

  private static final int SOON_WRITES = 6;
  private static final int RETRY_MILLIS = 50;

  /** The number of bytes at the start of each half of a signing state that are always in use. */
  private static final int RECORD_BYTES = 64;

  private final World world;
  private final Map<String, Occurrence> active = new HashMap<>();

  SimFaults(World world) {
    this.world = world;
  }

  @Override
  public void inject(HostFault fault, Rule rule, Draws draws) {
    Occurrence occurrence = new Occurrence(fault, rule, draws);
    active.put(rule.id(), occurrence);
    occurrence.injectWhenRunning();
  }

  @Override
  public void lift(HostFault fault, Rule rule) {
    Optional.ofNullable(active.remove(rule.id())).ifPresent(Occurrence::end);
  }

  /** One occurrence of a fault, from its injection to its end. */
  private final class Occurrence {
    private final HostFault fault;
    private final Rule rule;
    private final Draws draws;
    private final SimNode node;
    private final SimulatedHome home;
    private Runnable undo = () -> {};
    private int operations;
    private boolean over;

    Occurrence(HostFault fault, Rule rule, Draws draws) {
      this.fault = fault;
      this.rule = rule;
      this.draws = draws;
      this.node = world.node(rule.node().orElseThrow());
      this.home = targetsSigner() ? node.remoteSigner().orElseThrow().home() : node.home();
    }

    private boolean targetsSigner() {
      return fault == HostFault.SIGNER_KILL || fault == HostFault.SIGNER_POWER_LOSS;
    }

    /** Strikes as soon as the node runs. */
    void injectWhenRunning() {
      if (over) {
        return;
      }
      if (node.process().isRunning() || targetsSigner()) {
        injectNow();
      } else if (fault == HostFault.KILL || fault == HostFault.POWER_LOSS) {
        home.blockStart(rule.id());
        recordFired("keeps the node down");
      } else {
        world.time.schedule(RETRY_MILLIS, this::injectWhenRunning);
      }
    }

    private void injectNow() {
      switch (fault) {
        case KILL, SIGNER_KILL -> scheduleCrash(Event.StopCause.KILLED);
        case POWER_LOSS, SIGNER_POWER_LOSS -> scheduleCrash(Event.StopCause.POWER_LOSS);
        case PAUSE -> pause();
        case RESTART_STORM -> killRepeatedly();
        case CLOCK_JUMP -> jumpClock(rule.arguments().duration("by").orElse(JUMP_BY).toMillis());
        case FULL_DISK ->
            failDiskOperations(
                FaultyDisk.Fault.FULL, op -> op.equals("write") || op.equals("create"));
        case IO_ERROR -> failDiskOperations(FaultyDisk.Fault.IO_ERROR, op -> true);
        case FAILED_FSYNC ->
            failDiskOperations(FaultyDisk.Fault.IO_ERROR, op -> op.startsWith("sync"));
        case SLOW_FSYNC ->
            delaySyncs(rule.arguments().duration("by").orElse(FSYNC_DELAY).toMillis());
        case TORN_WRITE -> scheduleTornWrite();
        case FLIPPED_BIT -> node.process().queueKillAction(this::killAndFlipBit);
        case RESTORED_DISK -> copyDiskAndArmRestore();
        case LOST_DISK -> node.process().queueKillAction(this::killAndEraseDisk);
        default -> throw new IllegalStateException(fault.label() + " needs whole nodes");
      }
    }

    void end() {
      undo.run();
      over = true;
      home.removeDiskFaultHook(rule.id());
      home.unblockStart(rule.id());
      node.scheduleStartIfDown(1);
    }

    private void recordFired(String action) {
      world.record(new Event.RuleFired(rule.id(), node.name(), action, Optional.empty()));
    }

    /**
     * Ends the process. A trigger that names a signature is obeyed exactly. Otherwise the crash
     * waits for a disk operation, because a crash between two writes is the dangerous one.
     */
    private void scheduleCrash(Event.StopCause cause) {
      if (rule.arguments().flag("after-next-signature")) {
        armCrashAtDiskOperation(
            cause, FaultyDisk.Fault.CRASH_AFTER, this::armDataLossIfSignStateSync);
      } else if (rule.at().flatMap(Trigger::signs).isPresent()) {
        kill(cause);
        return;
      } else {
        int nth = 1 + draws.below(SOON_OPERATIONS);
        boolean before = draws.of("before").chance(0.5);
        armCrashAtDiskOperation(
            cause,
            before ? FaultyDisk.Fault.CRASH_BEFORE : FaultyDisk.Fault.CRASH_AFTER,
            (operation, file) -> ++operations == nth);
        world.time.schedule(SOON_MILLIS, () -> killIfCrashStillPending(cause));
      }
      undo = () -> killIfCrashStillPending(cause);
    }

    private boolean armDataLossIfSignStateSync(String operation, Path file) {
      boolean signature =
          operation.equals("sync") && file.startsWith(SimulatedHome.LAYOUT.signing());
      if (signature) {
        home.disk().loseAllUnsyncedOnPowerLoss();
      }
      return signature;
    }

    private void killIfCrashStillPending(Event.StopCause cause) {
      if (!over && home.removeDiskFaultHook(rule.id())) {
        kill(cause);
      }
    }

    private void kill(Event.StopCause cause) {
      home.blockStart(rule.id());
      recordFired(cause == Event.StopCause.KILLED ? "kills the process" : "cuts the power");
      if (targetsSigner()) {
        world.time.schedule(0, () -> node.remoteSigner().orElseThrow().crash(cause));
      } else {
        node.process().queueKillAction(() -> node.crashAndRestart(cause, rule.does()));
      }
    }

    private void armCrashAtDiskOperation(
        Event.StopCause cause, FaultyDisk.Fault how, BiPredicate<String, Path> when) {
      home.addDiskFaultHook(
          rule.id(),
          (operation, file) -> {
            if (!when.test(operation, file)) {
              return Optional.empty();
            }
            home.removeDiskFaultHook(rule.id());
            return recordFaultAndBlockRestart(
                cause, how, "strikes at a " + operation + " of " + file.getFileName());
          });
    }

    private Optional<FaultyDisk.Fault> recordFaultAndBlockRestart(
        Event.StopCause cause, FaultyDisk.Fault how, String action) {
      home.blockStart(rule.id());
      home.recordStopCause(cause);
      recordFired(action);
      return Optional.of(how);
    }

    private void scheduleTornWrite() {
      int nth = 1 + draws.below(SOON_WRITES);
      armCrashAtDiskOperation(
          Event.StopCause.KILLED,
          FaultyDisk.Fault.CRASH_TORN,
          (operation, file) -> operation.equals("write") && ++operations == nth);
    }

    private void failDiskOperations(FaultyDisk.Fault how, Predicate<String> affected) {
      int spared = draws.below(SOON_WRITES);
      home.addDiskFaultHook(
          rule.id(),
          (operation, file) ->
              affected.test(operation) && operations++ >= spared
                  ? recordFaultAndBlockRestart(
                      Event.StopCause.DISK_FAULT,
                      how,
                      "fails a " + operation + " of " + file.getFileName())
                  : Optional.empty());
    }

    private void delaySyncs(long millis) {
      home.addDiskFaultHook(
          rule.id(),
          (operation, file) -> {
            if (operation.startsWith("sync") && node.process().isExecutingNodeCode()) {
              recordFired("delays a sync of " + file.getFileName());
              node.process().stall(millis);
            }
            return Optional.empty();
          });
    }

    private void pause() {
      recordFired("freezes the process");
      node.process().pause(rule.id());
      undo = () -> node.process().resume(rule.id());
    }

    private void killRepeatedly() {
      if (over) {
        return;
      }
      if (node.process().isRunning()) {
        recordFired("kills the process");
        node.process()
            .queueKillAction(() -> node.crashAndRestart(Event.StopCause.KILLED, rule.does()));
      }
      long every = rule.arguments().duration("every").orElse(STORM_EVERY).toMillis();
      world.time.schedule(SimNode.RESTART_MILLIS + Math.max(1, every), this::killRepeatedly);
    }

    private void jumpClock(long millis) {
      recordFired("sets the clock by " + millis + " ms");
      node.clock().jump(millis);
      undo = () -> node.clock().jump(-millis);
    }

    /** Kills the process, and flips a bit in a signing state or a consensus log. */
    private void killAndFlipBit() {
      if (!over) {
        home.blockStart(rule.id());
      }
      node.crashAndRestart(Event.StopCause.KILLED, rule.does());
      FaultyDisk disk = home.disk();
      List<Path> files =
          disk.files().stream()
              .filter(
                  file -> file.toString().endsWith(".state") || file.toString().endsWith(".log"))
              .filter(file -> disk.open(file).size() > 0)
              .toList();
      if (files.isEmpty()) {
        return;
      }
      Path file = draws.among(files);
      int size = (int) disk.open(file).size();
      int position =
          file.startsWith(SimulatedHome.LAYOUT.signing())
              ? draws.of("half").below(2) * size / 2 + draws.of("byte").below(RECORD_BYTES)
              : draws.of("byte").below(size);
      disk.flipBit(file, Math.min(position, size - 1), draws.of("bit").below(Byte.SIZE));
      recordFired("flips a bit in " + file.getFileName());
      node.recordDiskDamage();
    }

    private void copyDiskAndArmRestore() {
      FaultyDisk backup = home.disk().copy();
      undo = () -> node.process().queueKillAction(() -> killAndRestoreDisk(backup));
    }

    private void killAndRestoreDisk(FaultyDisk backup) {
      node.crashAndRestart(Event.StopCause.KILLED, rule.does());
      home.replaceDisk(backup);
      recordFired("restores the disk from its copy");
      node.recordDiskRollback();
    }

    private void killAndEraseDisk() {
      if (!over) {
        home.blockStart(rule.id());
      }
      node.crashAndRestart(Event.StopCause.KILLED, rule.does());
      home.erase();
      recordFired("erases the disk");
      node.recordDiskRollback();
    }
  }
}
