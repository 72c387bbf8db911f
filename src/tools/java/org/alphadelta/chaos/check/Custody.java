package org.alphadelta.chaos.check;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.alphadelta.chaos.history.Event;

/**
 * The one rule for all that a node has accepted: an honest node with an intact disk still has it.
 * No restart, Byzantine peer or fault of the network excuses a loss. A power cut excuses the
 * transfers of its last seconds, and no order, because a node syncs an order before it answers.
 *
 * <p>All times are on the history's clock.
 */
public final class Custody {
  /** A mempool syncs a transfer that has waited for 3 s, and looks for those once a second. */
  private static final long SYNC_MILLIS = 5_000;

  /** A working node reports its health once a second. A longer gap means that it stood still. */
  private static final long REPORT_GAP_MILLIS = 2_000;

  private static final class Disk {
    long lostMillis = -1;
    long powerCutMillis = -1;

    /** The times of acceptance that the node has had the time to sync. */
    final RangeSet<Long> synced = TreeRangeSet.create();

    /** The times of acceptance that a power cut has put in doubt. */
    final RangeSet<Long> cutOff = TreeRangeSet.create();

    long startMillis;
    long reportMillis;
    OptionalLong workingSinceMillis = OptionalLong.empty();
  }

  private final RunFacts run;
  private final Map<String, Disk> disks = new HashMap<>();

  Custody(RunFacts run) {
    this.run = run;
  }

  void onEvent(Event event) {
    switch (event) {
      case Event.NodeRebuilt e -> onDiskLost(e.node());
      case Event.DiskDamaged e -> onDiskLost(e.node());
      case Event.NodeStopped e when e.cause() == Event.StopCause.DISK_FAULT -> onPowerCut(e.node());
      case Event.NodeStopped e when e.cause() == Event.StopCause.POWER_LOSS -> onPowerCut(e.node());
      case Event.WritesLost e when !e.signer() -> onPowerCut(e.node());
      // A move leaves the old disk behind.
      case Event.CommandEnded e when e.command().equals("backup restore") -> onDiskLost(e.node());
      case Event.NodeStarted e -> {
        diskOf(e.node()).startMillis = run.millis();
        diskOf(e.node()).workingSinceMillis = OptionalLong.empty();
      }
      case Event.HealthReported e -> onHealthReported(e.node());
      default -> {}
    }
  }

  private Disk diskOf(String machine) {
    return disks.computeIfAbsent(machine, first -> new Disk());
  }

  private void onDiskLost(String machine) {
    diskOf(machine).lostMillis = run.millis();
  }

  /** A disk that fails loses the writes since its last sync too. */
  private void onPowerCut(String machine) {
    Disk disk = diskOf(machine);
    disk.powerCutMillis = run.millis();
    disk.cutOff.addAll(disk.synced.complement().subRangeSet(Range.atMost(run.millis())));
  }

  /** A process syncs only what it has written itself, and only while it runs and its disk works. */
  private void onHealthReported(String machine) {
    Disk disk = diskOf(machine);
    long now = run.millis();
    if (disk.workingSinceMillis.isEmpty()
        || now - disk.reportMillis > REPORT_GAP_MILLIS
        || run.faults().isOnAt(machine)) {
      disk.workingSinceMillis = OptionalLong.of(now);
    } else if (now - disk.workingSinceMillis.getAsLong() >= SYNC_MILLIS) {
      disk.synced.add(Range.closed(disk.startMillis, now - SYNC_MILLIS));
    }
    disk.reportMillis = now;
  }

  /** Returns whether a machine must still have what it has accepted and synced at this time. */
  public boolean keepsSynced(String machine, long acceptedMillis) {
    return run.isHonest(machine) && diskOf(machine).lostMillis < acceptedMillis;
  }

  /** Returns whether a node must still have a transfer, if it has accepted it and it has waited. */
  public boolean keeps(TransferFacts.Request request) {
    String machine = request.sent.node();
    return keepsSynced(machine, request.millis)
        && !diskOf(machine).cutOff.intersects(Range.closed(request.millis, request.answerMillis));
  }

  /** Returns whether a node may have lost unsynced writes since a request. */
  public boolean hadPowerCutSince(TransferFacts.Request request) {
    return diskOf(request.sent.node()).powerCutMillis >= request.millis;
  }
}
