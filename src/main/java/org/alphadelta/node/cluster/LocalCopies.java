package org.alphadelta.node.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;

/**
 * This machine's local copies of the files that a clustered validator keeps in its database:
 * signing states, consensus logs and upgrade certificates. It lists only the directories that
 * contain such files. Walking the whole home directory could fail, because the running node deletes
 * other files there.
 */
record LocalCopies(Disk disk, HomeLayout home) {
  /**
   * Returns the local copy of every file that is also kept in the validator's database. The
   * consensus logs come first.
   */
  List<Path> listFiles() {
    return Stream.of(
            listConsensusLogs(), listDirectory(home.signing()), listDirectory(home.certificates()))
        .flatMap(files -> files)
        .filter(file -> FileKey.of(home, file).isPresent())
        .toList();
  }

  List<Path> listSignStates() {
    return listDirectory(home.signing())
        .filter(file -> file.toString().endsWith(SharedDisk.SIGN_STATE))
        .filter(file -> FileKey.of(home, file).isPresent())
        .toList();
  }

  /**
   * Returns one line per signing state file, with the file's name and the position (height, round
   * and step) of its last signature.
   */
  List<String> readSignedPositions() {
    return readAllSignPositions().stream()
        .filter(line -> !line.endsWith(PositionText.of(Position.NONE)))
        .toList();
  }

  /**
   * Like {@link #readSignedPositions}, and includes new chains on which nothing has been signed
   * yet.
   */
  List<String> readAllSignPositions() {
    return listSignStates().stream()
        .map(copy -> databaseNameOf(copy) + " " + readSignPosition(copy).orElseThrow())
        .toList();
  }

  Optional<Path> findConsensusLog(ChainId chain) {

    return listConsensusLogs().filter(log -> isLogOf(databaseNameOf(log), chain)).findFirst();
  }

  private static boolean isLogOf(String name, ChainId chain) {
    return isOfPair(name, chain)
        && name.endsWith("/" + chain.kind().label() + "/" + SharedDisk.LOG);
  }

  /**
   * Returns whether a file in the database is the consensus log of a chain with signing disabled.
   */
  boolean isLogOfDisabledChain(String name) {
    return listSignStates().stream()
        .map(this::readSignRecord)
        .anyMatch(signed -> signed.disabledReason().isPresent() && isLogOf(name, signed.chain()));
  }

  /**
   * Returns whether a file is the consensus log of a chain for which this machine has no directory.
   */
  boolean lacksPairDirectory(FileKey file) {
    return file instanceof FileKey.ConsensusLog log
        && !disk.exists(home.chains().resolve(log.pair()));
  }

  /**
   * Returns whether a consensus log belongs to a chain pair that the validator has left through an
   * upgrade, or to a chain with signing disabled.
   */
  boolean isLogOfEndedChain(String log) {
    return isLogOfDisabledChain(log)
        || listSignStates().stream()
            .map(this::readSignRecord)
            .anyMatch(signed -> signed.lastHeight().isPresent() && isOfPair(log, signed.chain()));
  }

  /**
   * Returns whether the consensus log named {@code log} belongs to older chains than {@code pair}.
   * A pair is an Alpha and a Delta chain, and each upgrade creates a newer pair.
   */
  boolean isOfEarlierPair(String log, GenesisPairId pair) {
    return listSignStates().stream()
        .map(copy -> readSignRecord(copy).chain())
        .filter(chain -> isOfPair(log, chain))
        .map(
            chain ->
                new GenesisPairId(chain.network(), chain.generation(), pair.alpha(), pair.delta()))
        .anyMatch(pair::isLaterThan);
  }

  private static boolean isOfPair(String log, ChainId chain) {
    return log.contains("/" + chain.network().label() + "-g" + chain.generation() + "-");
  }

  SignRecord readSignRecord(Path signState) {
    try (DiskFile open = disk.open(signState)) {
      return FileSignState.read(signState, open);
    }
  }

  Optional<String> readSignPosition(Path file) {
    try (DiskFile open = disk.open(file)) {
      return SharedDisk.readSignedPosition(file, open);
    }
  }

  /**
   * Returns the name under which a local file is stored in the database, which is its path relative
   * to the home directory.
   */
  String databaseNameOf(Path file) {
    return home.root().relativize(file).toString();
  }

  private Stream<Path> listConsensusLogs() {
    return listDirectory(home.chains())
        .filter(pair -> !String.valueOf(pair.getFileName()).contains("current"))
        .flatMap(
            pair ->
                Stream.of(ChainKind.values())
                    .map(kind -> pair.resolve(kind.label()).resolve(SharedDisk.LOG)))
        .filter(disk::exists);
  }

  private Stream<Path> listDirectory(Path directory) {
    return disk.list(directory).stream().map(directory::resolve);
  }

  /** Returns the key of one of the files in {@link #listFiles}. */
  FileKey keyOf(Path file) {
    return FileKey.of(home, file).orElseThrow();
  }
}
