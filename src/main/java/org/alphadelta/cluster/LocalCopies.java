package org.alphadelta.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.consensus.Position;
import org.alphadelta.consensus.SignRecord;
import org.alphadelta.core.ChainId;
import org.alphadelta.core.ChainKind;
import org.alphadelta.store.Disk;
import org.alphadelta.store.DiskFile;
import org.alphadelta.store.FileSignState;
import org.alphadelta.store.HomeLayout;

/**
 * This machine's copies of the files that the database has. Nothing walks the home: a node that
 * follows deletes files beside them.
 */
record LocalCopies(Disk disk, HomeLayout home) {
  /** Logs first, then what is in {@code signing/}. */
  List<Path> all() {
    return Stream.of(logs(), in(home.signing()), in(home.certificates()))
        .flatMap(files -> files)
        .filter(file -> SharedDisk.isShared(home, file) && !file.equals(home.certificates()))
        .toList();
  }

  List<Path> signStates() {
    return in(home.signing())
        .filter(file -> file.toString().endsWith(SharedDisk.SIGN_STATE))
        .toList();
  }

  /** The last signature of each sign-state, as "name position". */
  List<String> signed() {
    return signStates().stream()
        .filter(copy -> !record(copy).watermark().equals(Position.NONE))
        .map(copy -> name(copy) + " " + position(copy).orElseThrow())
        .toList();
  }

  Optional<Path> log(ChainId chain) {
    String pair = chain.network().label() + "-g" + chain.generation() + "-";
    return logs()
        .filter(log -> home.chains().relativize(log).toString().startsWith(pair))
        .filter(log -> log.endsWith(Path.of(chain.kind().label(), SharedDisk.LOG)))
        .findFirst();
  }

  SignRecord record(Path signState) {
    try (DiskFile open = disk.open(signState)) {
      return FileSignState.read(signState, open);
    }
  }

  Optional<String> position(Path file) {
    try (DiskFile open = disk.open(file)) {
      return SharedDisk.position(file, open);
    }
  }

  /** As the database names a file. */
  String name(Path file) {
    return home.home().relativize(file).toString();
  }

  private Stream<Path> logs() {
    return in(home.chains())
        .filter(pair -> !String.valueOf(pair.getFileName()).contains("current"))
        .flatMap(
            pair ->
                Stream.of(ChainKind.values())
                    .map(kind -> pair.resolve(kind.label()).resolve(SharedDisk.LOG)))
        .filter(disk::exists);
  }

  private Stream<Path> in(Path directory) {
    return disk.list(directory).stream().map(directory::resolve);
  }
}
