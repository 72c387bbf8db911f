package org.alphadelta.node.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * What one machine of a clustered validator last saw in the shared database. If the database later
 * has less data or a different history, it has been rolled back: it was restored from a backup, or
 * failed over to a server that lacked the last writes.
 *
 * @param system PostgreSQL's system identifier
 * @param timeline the timeline of PostgreSQL's write-ahead log
 * @param log the end position of PostgreSQL's write-ahead log, in bytes
 * @param signed one line per signing state file, with the file's name and the height, round and
 *     step of its last signature
 * @param machines the names of the validator's machines
 */
@Encoded(name = "witness", maxBytes = RollbackDetector.LIMIT)
public record RollbackDetector(
    @Field(1) String system,
    @Field(2) String timeline,
    @Field(3) long epoch,
    @Field(4) long log,
    @Field(value = 5, max = MAX) List<String> signed,
    @Field(value = 6, max = MAX) List<String> machines)
    implements Canonical {
  /** A restore to a point in time and a promoted standby look the same to a client. */
  static final String CAUSE = "failover or restore: ";

  static final int MAX = 1_000;
  static final int LIMIT = 1 << 20;

  static final Codec<RollbackDetector> CODEC = Codec.of(RollbackDetector.class);

  public RollbackDetector {
    signed = List.copyOf(signed);
    machines = List.copyOf(machines);
  }

  /**
   * Returns the local file in which a machine records what it last saw in the database, so that it
   * can detect a rollback after a restart.
   */
  static AtomicFile file(Disk disk, HomeLayout home) {
    return new AtomicFile(disk, home.machineLayout().records().resolve("database.seen"));
  }

  /**
   * Reads from a local file what this machine last saw in the database. Returns empty if the
   * machine has never polled the database.
   *
   * @throws StoreDamage if the file is damaged
   */
  static Optional<RollbackDetector> read(AtomicFile file) {
    return file.read(LIMIT)
        .map(
            bytes ->
                CODEC
                    .decode(bytes)
                    .orThrow(why -> new StoreDamage(file.path(), 0, why.sentence())));
  }

  /**
   * Returns how far the validator had signed when this machine last saw the database, whichever
   * machine made the signatures. Each line gives a signing state file and the position (height,
   * round and step) of its last signature.
   */
  public static List<String> readSeenPositions(Disk disk, HomeLayout home) {
    return read(file(disk, home)).map(RollbackDetector::signed).orElse(List.of());
  }

  /**
   * Compares this earlier observation of the database with {@code now}. If the database has lost
   * data or changed its history in between, returns a description of the change.
   *
   * @param synchronousFailover whether a later timeline is acceptable. The WAL position is then not
   *     compared, because the old primary may have flushed writes that it never confirmed.
   */
  Optional<String> detectRollback(RollbackDetector now, boolean synchronousFailover) {
    boolean failedOver = synchronousFailover && now.timeline.compareTo(timeline) > 0;
    if (!system.equals(now.system)) {
      return describeChange("system identifier changed", system, now.system);
    } else if (!failedOver && !timeline.equals(now.timeline)) {
      return describeChange("timeline changed", timeline, now.timeline);
    } else if (!failedOver && now.log < log) {
      return describeChange("WAL position moved back", log, now.log);
    } else if (now.epoch < epoch) {
      return describeChange("seat epoch moved back", epoch, now.epoch);
    }
    return now.describeLostSignatures(signed);
  }

  /**
   * Returns an error message if this observation of the database lacks a signature in {@code
   * known}. Each entry of {@code known} names a signing state file and the position of its last
   * signature.
   */
  Optional<String> describeLostSignatures(List<String> known) {
    return latestPositions(List.of(known, signed)).equals(latestPositions(List.of(signed)))
        ? Optional.empty()
        : Optional.of(CAUSE + "the database lacks signatures that it had stored");
  }

  /** Returns this observation with other positions of the signing states. */
  RollbackDetector withSignPositions(List<String> lines) {
    return new RollbackDetector(system, timeline, epoch, log, lines, machines);
  }

  RollbackDetector withEpoch(long other) {
    return new RollbackDetector(system, timeline, other, log, signed, machines);
  }

  private static Optional<String> describeChange(String what, Object before, Object now) {
    return Optional.of(CAUSE + "the database's " + what + " from " + before + " to " + now);
  }

  /**
   * Merges lists of "name position" lines, each of which gives a signing state file and the
   * position of its last signature. Returns the latest position for each file name.
   */
  static Map<String, String> latestPositions(List<List<String>> all) {
    return all.stream()
        .flatMap(List::stream)
        .map(line -> line.split(" ", 2))
        .collect(
            Collectors.toMap(
                pair -> pair[0],
                pair -> pair[1],
                (one, other) -> one.compareTo(other) > 0 ? one : other,
                TreeMap::new));
  }

  /** Returns those lines of a text from the database that give the position of a signing state. */
  static List<String> parsePositionLines(String text) {
    return text.lines().filter(RollbackDetector::isValidPositionLine).toList();
  }

  static boolean isValidPositionLine(String line) {
    String[] parts = line.split(" ", 2);
    return parts.length == 2
        && parts[0].endsWith(SharedDisk.SIGN_STATE)
        && FileKey.parse(parts[0]).isPresent()
        && PositionText.isValid(parts[1]);
  }
}
