package org.alphadelta.harness.standin;

import com.google.common.math.LongMath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.harness.Memory;
import org.alphadelta.storage.disk.Volumes;

/**
 * Ends the work on a copy before it harms a validator on the same machine, or when the user asks.
 *
 * @param directory where the copy is written
 */
public record Headroom(Path directory, BooleanSupplier interrupted) {
  /** A node warns below this free space, and stops at 32 MiB. */
  private static final long SPARE_BYTES = 1L << 30;

  private static final long NODE_MIB = 400;

  /** An account is in a genesis chunk, and in the stores before and after an upgrade. */
  private static final long ACCOUNT_BYTES = 600;

  /** Fails with exit code 4 after Ctrl-C, or with 12 if the disk is nearly full. */
  public void requireCanContinue() {
    if (interrupted.getAsBoolean()) {
      throw new OperatorError(ExitCode.CANNOT_TELL, "Interrupted.");
    }
    requireDisk(0);
  }

  /** Fails with exit code 12 or 4 unless so many nodes fit, each with so many accounts. */
  public void requireRoomForNodes(int nodes, long accounts) throws IOException {
    requireDisk(LongMath.saturatedMultiply(nodes * ACCOUNT_BYTES, accounts));
    long available = Memory.availableMib().orElse(Long.MAX_VALUE);
    if (available < nodes * NODE_MIB) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "The copy needs about %s MiB of memory, but %s MiB are available. Use fewer --validators, or another machine."
              .formatted(nodes * NODE_MIB, available));
    }
  }

  private void requireDisk(long bytes) {
    long free = Volumes.freeBytes(directory);
    if (free - SPARE_BYTES < bytes) {
      throw new OperatorError(
          ExitCode.NO_ROOM,
          "The disk of %s has %s free, but needs %s. Choose another disk with --dir."
              .formatted(
                  directory,
                  Quantities.formatBytes(free),
                  Quantities.formatBytes(LongMath.saturatedAdd(bytes, SPARE_BYTES))));
    }
  }
}
