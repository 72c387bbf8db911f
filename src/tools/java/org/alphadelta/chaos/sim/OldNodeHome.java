package org.alphadelta.chaos.sim;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.store.disk.HomeLayout;

/**
 * One machine's simulated disk, which holds the files of all its chains. It supports injected
 * faults and restoring from a backup.
 */
final class OldNodeHome {
  static final Path HOME = Path.of("/home");
  static final HomeLayout LAYOUT = new HomeLayout(HOME);

  /**
   * A disk fault is scheduled to hit a random one of the next disk operations. This is how many
   * operations ahead it can be.
   */
  private static final int SOON = 30;

  /**
   * One kind of injected fault cuts the power right after the n-th fsync of a chosen file. This is
   * the greatest n that is drawn.
   */
  private static final int SOON_SYNCED = 2;

  /** One in this many injected disk faults is a power loss right after a file has been synced. */
  private static final int SYNCED_EVERY = 3;

  private final SimWorld world;
  private FaultyDisk disk = new FaultyDisk();
  private Optional<FaultyDisk> backup = Optional.empty();
  private boolean mayFail;

  OldNodeHome(SimWorld world) {
    this.world = world;
    disk.mkdirs(LAYOUT.signing());
  }

  /** Returns the current disk. Do not keep the result, because a crash replaces it. */
  FaultyDisk disk() {
    return disk;
  }

  /** Schedules a fault at one of the next operations on the disk. */
  void scheduleFault() {
    Random random = world.random;
    List<Path> files = disk.files();
    if (!files.isEmpty() && (world.plan.hidesLocks() || random.nextInt(SYNCED_EVERY) == 0)) {
      disk.strikeAfterSync(
          files.get(random.nextInt(files.size())), 1 + random.nextInt(SOON_SYNCED));
      return;
    }
    boolean fails = random.nextInt(100) < world.plan.diskErrorPercent();
    FaultyDisk.Fault[] kinds = FaultyDisk.Fault.values();
    int kind = fails ? 3 + random.nextInt(2) : random.nextInt(3);
    mayFail = mayFail || fails;
    disk.strike(disk.operations() + 1 + random.nextInt(SOON), kinds[kind]);
  }

  /**
   * Schedules a power loss for the moment right after the key's next signature on this chain has
   * been synced to disk.
   */
  void strikeAfterSignature(ChainId chain, PublicKey key) {
    disk.strikeAfterSync(LAYOUT.signState(chain, key), 1);
  }

  void calm() {
    disk.strikeAfterSync(HOME, 0);
    disk.strike(-1, FaultyDisk.Fault.CRASH_BEFORE);
  }

  /**
   * Returns whether an I/O error or a full disk was scheduled since the last call. It is called
   * when a node stops, to tell whether an injected fault explains the stop.
   */
  boolean mayHaveFailed() {
    boolean asked = mayFail;
    mayFail = false;
    return asked;
  }

  /**
   * Simulates a crash. After a power loss only synced data is certain to survive. After a kill, all
   * written data survives.
   */
  void crash(boolean powerLoss) {
    disk = powerLoss ? disk.afterPowerLoss(world.random) : disk.afterKill();
  }

  /** Takes a backup of the disk for {@link #restore}. */
  void backUp() {
    backup = Optional.of(disk.copy());
  }

  /** Replaces the disk with the backup. Returns false if there is no backup. */
  boolean restore() {
    backup.ifPresent(copy -> disk = copy);
    boolean restored = backup.isPresent();
    backup = Optional.empty();
    return restored;
  }
}
