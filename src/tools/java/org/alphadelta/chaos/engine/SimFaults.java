package org.alphadelta.chaos.engine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.Machine;
import org.alphadelta.chaos.fault.Machines;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Trigger;

/** Injects host faults into simulated nodes. */
final class SimFaults implements Machines {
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
  private final class Occurrence implements Machine {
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
      this.home = fault.has(Trait.ON_SIGNER) ? node.guard().home() : node.home();
    }

    /** Strikes as soon as the node runs. */
    void injectWhenRunning() {
      if (over) {
        return;
      }
      if (node.process().isRunning() || fault.has(Trait.ON_SIGNER)) {
        fault.strike(this, rule);
      } else if (fault.has(Trait.KEEPS_DOWN)) {
        home.blockStart(rule.id());
        recordFired("keeps the node down");
      } else {
        world.time.schedule(RETRY_MILLIS, this::injectWhenRunning);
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

    @Override
    public void kill() {
      scheduleCrash(Event.StopCause.KILLED);
    }

    @Override
    public void cutPower() {
      scheduleCrash(Event.StopCause.POWER_LOSS);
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
        crash(cause);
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
        crash(cause);
      }
    }

    private void crash(Event.StopCause cause) {
      home.blockStart(rule.id());
      recordFired(cause == Event.StopCause.KILLED ? "kills the process" : "cuts the power");
      if (fault.has(Trait.ON_SIGNER)) {
        world.time.schedule(0, () -> node.guard().crash(cause));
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

    @Override
    public void tearWrite() {
      int nth = 1 + draws.below(SOON_WRITES);
      armCrashAtDiskOperation(
          Event.StopCause.KILLED,
          FaultyDisk.Fault.CRASH_TORN,
          (operation, file) -> operation.equals("write") && ++operations == nth);
    }

    @Override
    public void fillDisk() {
      failDiskOperations(FaultyDisk.Fault.FULL, op -> op.equals("write") || op.equals("create"));
    }

    /** This disk can only fail changes, so a disk that cannot be written fails all of them. */
    @Override
    public void failDisk(List<DiskCall> calls) {
      failDiskOperations(
          FaultyDisk.Fault.IO_ERROR,
          op ->
              calls.contains(DiskCall.WRITE)
                  || (calls.contains(DiskCall.SYNC) && op.startsWith("sync")));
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

    @Override
    public void delaySyncs(Duration by) {
      home.addDiskFaultHook(
          rule.id(),
          (operation, file) -> {
            if (operation.startsWith("sync") && node.process().isExecutingNodeCode()) {
              recordFired("delays a sync of " + file.getFileName());
              node.process().stall(by.toMillis());
            }
            return Optional.empty();
          });
    }

    @Override
    public void freeze() {
      recordFired("freezes the process");
      node.process().pause(rule.id());
      undo = () -> node.process().resume(rule.id());
    }

    @Override
    public void killEvery(Duration interval) {
      if (over) {
        return;
      }
      if (node.process().isRunning()) {
        recordFired("kills the process");
        node.process()
            .queueKillAction(() -> node.crashAndRestart(Event.StopCause.KILLED, rule.does()));
      }
      world.time.schedule(
          SimNode.RESTART_MILLIS + Math.max(1, interval.toMillis()), () -> killEvery(interval));
    }

    @Override
    public void shiftClock(Duration by) {
      long millis = by.toMillis();
      recordFired("sets the clock by " + millis + " ms");
      node.clock().jump(millis);
      undo = () -> node.clock().jump(-millis);
    }

    @Override
    public void killAndFlipBit() {
      killAndThen(this::flipBit);
    }

    @Override
    public void killAndEraseDisk() {
      killAndThen(
          () -> {
            home.erase();
            recordFired("erases the disk");
            node.recordDiskRollback();
          });
    }

    private void killAndThen(Runnable damage) {
      node.process()
          .queueKillAction(
              () -> {
                if (!over) {
                  home.blockStart(rule.id());
                }
                node.crashAndRestart(Event.StopCause.KILLED, rule.does());
                damage.run();
              });
    }

    /** Flips a bit in a signing state or a consensus log. */
    private void flipBit() {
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

    @Override
    public void copyDiskAndRestoreAtEnd() {
      FaultyDisk backup = home.disk().copy();
      undo = () -> node.process().queueKillAction(() -> killAndRestoreDisk(backup));
    }

    private void killAndRestoreDisk(FaultyDisk backup) {
      node.crashAndRestart(Event.StopCause.KILLED, rule.does());
      home.replaceDisk(backup);
      recordFired("restores the disk from its copy");
      node.recordDiskRollback();
    }
  }
}
