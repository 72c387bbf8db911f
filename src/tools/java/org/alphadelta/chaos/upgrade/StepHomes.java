package org.alphadelta.chaos.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Snapshots of a node's home directory, taken before each step of an upgrade that runs without
 * faults. Fault tests start from these snapshots. Each snapshot is named after the number of {@link
 * FaultPoint}s that the node had passed.
 */
record StepHomes(Path folder) {
  /**
   * A shell script that suspends a node's process, copies its home directory and resumes the
   * process. The copy holds the same files as a kill at that moment would leave.
   */
  private static final String COPY_FROZEN =
      """
      kill -STOP "$1" || exit
      trap 'kill -CONT "$1"' EXIT
      while grep -qs '^State:.[RSD]' /proc/"$1"/task/*/status; do :; done
      mkdir -p "${3%/*}" && cp -a "$2" "$3"
      """;

  /**
   * The starting point of one fault test: a snapshot of the node's home directory, and the
   * operation at which to inject the fault. {@link FaultPoint#occurrence} is renumbered to count
   * only the operations that the node performs after it starts from this snapshot.
   */
  record Entry(Path home, FaultPoint point) {}

  /**
   * Returns the home directory snapshots that belong to a fault-free run. {@code points} is the
   * file in which that run lists its fault points.
   */
  static StepHomes beside(Path points) {
    return new StepHomes(points.resolveSibling(points.getFileName() + ".steps"));
  }

  /**
   * Takes a snapshot of the home directory of the node that runs in this process. {@code passed} is
   * the number of fault points that the node has passed so far.
   */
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

  /**
   * Chooses the snapshot from which to start a test that injects a fault at {@code point}. Each
   * snapshot was taken when some actor began a series of file changes. The result is the latest
   * snapshot before {@code point} that was taken for the same actor.
   *
   * @param passed the points that the node passed in the run without faults, in order
   */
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
