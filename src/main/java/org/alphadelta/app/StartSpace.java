package org.alphadelta.app;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Volumes;

/**
 * The free space that a start needs. It is more than a running node needs, because LevelDB begins
 * an interrupted merge again when it is opened. Without room for that merge, the node would stop,
 * free the merge's files, and be restarted for ever.
 */
final class StartSpace {
  private static final long MAX_MERGES_MIB = FreeSpaceCheck.compactionReserveMib(Long.MAX_VALUE);

  private StartSpace() {}

  /** Returns what is lacking and the next step, or empty if the node may start. Writes nothing. */
  static Optional<String> findShortage(HomeLayout home, FreeSpaceCheck space) {
    if (space.freeBytes() >> 20 >= FreeSpaceCheck.FLOOR_MIB + MAX_MERGES_MIB) {
      return Optional.empty();
    }
    return space.folders().stream()
        .flatMap(
            volume ->
                new FreeSpaceCheck(volume, 0)
                    .findShortage(measureCompactionReserveMib(home, volume)).stream())
        .reduce((one, other) -> one + "; " + other);
  }

  /** A merge writes no more than it reads, so a small volume for signing/ needs nothing extra. */
  private static long measureCompactionReserveMib(HomeLayout home, Path volume) {
    long bytes =
        Stream.concat(new HomeView(home).databases().stream(), Stream.of(home.journal()))
            .distinct()
            .filter(Files::isDirectory)
            .filter(database -> Volumes.volumeId(database).equals(Volumes.volumeId(volume)))
            .flatMap(database -> new FileDisk().list(database).stream().map(database::resolve))
            .mapToLong(file -> file.toFile().length())
            .sum();
    return FreeSpaceCheck.compactionReserveMib(bytes);
  }
}
