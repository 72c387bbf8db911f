package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Snapshots of a node's home, taken at the start of each step of a run without faults. Each is
 * named after the number of {@link FaultPoint}s that the node had passed.
 */
record StepHomes(Path folder) {
  /**
   * Copies the home while all threads are suspended, which yields the files that a kill would
   * leave.
   */
  private static final String COPY_FROZEN =
      """
      kill -STOP "$1" || exit
      trap 'kill -CONT "$1"' EXIT
      while grep -qs '^State:.[RSD]' /proc/"$1"/task/*/status; do :; done
      mkdir -p "${3%/*}" && cp -a "$2" "$3"
      """;

  /** A snapshot, and a fault point whose occurrence is counted from that snapshot. */
  record Entry(Path home, FaultPoint point) {}

  /** Returns the snapshots of the run whose fault points are listed in the given file. */
  static StepHomes beside(Path points) {
    return new StepHomes(points.resolveSibling(points.getFileName() + ".steps"));
  }

  /** Saves the home of the node in this process. */
  void save(Path home, int passed) {
    String self = String.valueOf(ProcessHandle.current().pid());
    try {
      Process copy =
          new ProcessBuilder(
                  "sh", "-c", COPY_FROZEN, "sh", self, home.toString(), after(passed).toString())
              .inheritIO()
              .start();
      if (copy.onExit().join().exitValue() != 0) {
        throw new IllegalStateException("cannot save " + home + " in " + folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the snapshot from the start of the step that contains this fault point. */
  Entry before(FaultPoint point, List<FaultPoint> passed) {
    int occurrence = 0;
    for (int i = passed.indexOf(point); i >= 0; i--) {
      FaultPoint earlier = passed.get(i);
      if (earlier.at(point.occurrence()).equals(point)) {
        occurrence++;
      }
      if (earlier.actor().equals(point.actor()) && Files.isDirectory(after(i))) {
        return new Entry(after(i), point.at(occurrence));
      }
    }
    throw new IllegalStateException("no snapshot precedes '" + point + "' in " + folder);
  }

  private Path after(int passed) {
    return folder.resolve(String.valueOf(passed));
  }
}
