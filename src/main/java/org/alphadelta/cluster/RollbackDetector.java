package org.alphadelta.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;

/**
 * What a machine last saw of the database. One that has less, or another history, was restored from
 * an older copy, or failed over to a server that lacked the last writes.
 *
 * @param system PostgreSQL's identifier of the server's data
 * @param timeline of its write-ahead log
 * @param log where that ended. Bytes
 * @param signed the last signature of each sign-state, as "name position"
 * @param machines names of the validator's machines
 */
public record RollbackDetector(
    String system,
    String timeline,
    long epoch,
    long log,
    List<String> signed,
    List<String> machines)
    implements Canonical {
  private static final int MAX = 1_000;
  private static final int LIMIT = 1 << 20;

  static final Codec<RollbackDetector> CODEC =
      Codec.of(
          "witness",
          LIMIT,
          Field.of(1, "system", FieldType.TEXT, RollbackDetector::system),
          Field.of(2, "timeline", FieldType.TEXT, RollbackDetector::timeline),
          Field.of(3, "epoch", FieldType.UINT64, RollbackDetector::epoch),
          Field.of(4, "log", FieldType.UINT64, RollbackDetector::log),
          Field.list(5, "signed", MAX, FieldType.TEXT, RollbackDetector::signed),
          Field.list(6, "machines", MAX, FieldType.TEXT, RollbackDetector::machines),
          RollbackDetector::new);

  public RollbackDetector {
    signed = List.copyOf(signed);
    machines = List.copyOf(machines);
  }

  /** Where a machine keeps it. */
  static AtomicFile file(Disk disk, HomeLayout home) {
    return new AtomicFile(disk, home.follower().records().resolve("database.seen"));
  }

  /** Empty before a machine's first look; damage is a {@link StoreDamage}. */
  static Optional<RollbackDetector> read(AtomicFile file) {
    return file.read(LIMIT)
        .map(
            bytes ->
                switch (CODEC.decode(bytes)) {
                  case Decoded.Ok<RollbackDetector> ok -> ok.value();
                  case Decoded.Malformed<RollbackDetector> malformed ->
                      throw new StoreDamage(file.path(), 0, malformed.rejection().sentence());
                });
  }

  /** The last signatures that a machine has seen in the database, whichever made them. */
  public static List<String> seen(Disk disk, HomeLayout home) {
    return read(file(disk, home)).map(RollbackDetector::signed).orElse(List.of());
  }

  /** What the database has forgotten since, if anything. */
  Optional<String> forgotten(RollbackDetector now) {
    if (!system.equals(now.system)) {
      return differs("system identifier", now.system, system);
    } else if (!timeline.equals(now.timeline)) {
      return differs("timeline", now.timeline, timeline);
    } else if (now.log < log) {
      return differs("end of its log", String.valueOf(now.log), log + " or later");
    } else if (now.epoch < epoch) {
      return differs("epoch", String.valueOf(now.epoch), epoch + " or later");
    }
    return now.lacks(signed);
  }

  /** That one of these signatures is later than the last that the database has, if so. */
  Optional<String> lacks(List<String> known) {
    return newest(List.of(known, signed)).equals(newest(List.of(signed)))
        ? Optional.empty()
        : Optional.of("signatures are missing that it had");
  }

  private static Optional<String> differs(String what, String found, String expected) {
    return Optional.of(what + ": found " + found + ", expected " + expected);
  }

  /** By sign-state, the last signature that any of these knows. */
  static Map<String, String> newest(List<List<String>> all) {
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

  /** The lines of a text, none of an empty one. */
  static List<String> lines(String text) {
    return Arrays.stream(text.split("\n", -1)).filter(line -> !line.isEmpty()).toList();
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
