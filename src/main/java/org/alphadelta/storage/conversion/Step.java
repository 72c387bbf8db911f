package org.alphadelta.storage.conversion;

import java.nio.file.Path;
import org.alphadelta.storage.disk.Disk;

/** One change of format, for one part of a directory. Only {@link #run} changes a file. */
interface Step {
  /** Returns the folder that this step writes to. */
  Path folder();

  /**
   * Returns whether the files show that this step has work left. It must be quick, so it may miss
   * damage that {@link #check} finds.
   */
  boolean isDue();

  /** Returns how many more bytes the step writes before it frees any. */
  long measureBytesToWrite(Progress progress);

  /** Throws {@code StoreDamage} unless the files are fit for {@link #run}. */
  void check(Progress progress);

  /**
   * Converts durably, so that the step is no longer due. After a crash at any point, the files are
   * fit for another run.
   */
  void run(Disk disk, Progress progress);
}
