package org.alphadelta.signer.store;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Keeps a signer's <i>floor</i>: the newest shared state that it has seen. If etcd shows an older
 * one later, it has gone back in time. Nothing is signed from the floor, because another signer may
 * have got further, but a recovery begins with it.
 *
 * <p>The files {@code signing/floor.0} and {@code signing/floor.1} are overwritten in turn, so a
 * write takes one sync, and a crash leaves the other file whole. Only the process that has locked
 * the directory may write. Not thread-safe.
 */
final class FloorFile {
  private static final int MAX_BYTES = ValidatorState.MAX_BYTES;
  private static final int MAX_ENTRIES = (FileMessage.MAX_CHAINS + 2) * (ValueParts.MAX_PARTS + 1);

  /** A value as etcd stores it. */
  @Encoded(name = "signer floor value", maxBytes = MAX_BYTES)
  record Entry(@Field(1) String name, @Field(2) Bytes stored) implements Canonical {}

  /**
   * The content of one file.
   *
   * @param isBroken whether etcd has been below this floor. Only a later incarnation ends that,
   *     because other signers may have raised the counters again meanwhile.
   */
  @Encoded(name = "signer floor", maxBytes = MAX_BYTES)
  record Content(
      @Field(1) long sequence,
      @Field(value = 2, max = MAX_ENTRIES) List<Entry> entries,
      @Field(3) boolean isBroken)
      implements Canonical {
    static final Codec<Content> CODEC = Codec.of(Content.class);
  }

  private final SignerHome home;
  private Content newest;

  /** Reads the files. Throws {@code StoreDamage} if there are any, and none is whole. */
  FloorFile(SignerHome home) {
    this.home = home;
    // Beside a running signer, one look may find each file in the middle of a write.
    Optional<Content> found = readNewest().or(this::readNewest);
    if (found.isEmpty() && (home.disk().exists(path(0)) || home.disk().exists(path(1)))) {
      throw new StoreDamage(
          path(0), 0, "this file and floor.1 are damaged; copy both from another signer");
    }
    this.newest = found.orElse(new Content(0, List.of(), false));
  }

  private Optional<Content> readNewest() {
    return Stream.of(path(0), path(1))
        .map(path -> new CheckedFile(new ReadOnlyDisk(), path, MAX_BYTES))
        .flatMap(file -> file.readIfIntact(Content.CODEC).stream())
        .max(Comparator.comparingLong(Content::sequence));
  }

  /** Returns empty if this signer has never seen a shared state. */
  Optional<Snapshot> read(SharedValues values) {
    return values.decode(
        newest.entries().stream().collect(Collectors.toMap(Entry::name, Entry::stored)),
        Optional.empty());
  }

  boolean isBroken() {
    return newest.isBroken();
  }

  /** Stores a floor durably, unless it is the stored one. */
  void write(Snapshot floor, boolean isBroken) {
    List<Entry> entries =
        floor
            .values()
            .flatMap(value -> value.stored().entrySet().stream())
            .map(one -> new Entry(one.getKey(), one.getValue()))
            .sorted(Comparator.comparing(Entry::name))
            .toList();
    if (!entries.equals(newest.entries()) || isBroken != newest.isBroken()) {
      Content next = new Content(newest.sequence() + 1, entries, isBroken);
      new CheckedFile(home.disk(), path(next.sequence() % 2), MAX_BYTES)
          .overwrite(next.canonical());
      newest = next;
    }
  }

  private Path path(long slot) {
    return home.layout().signing().resolve("floor." + slot);
  }
}
