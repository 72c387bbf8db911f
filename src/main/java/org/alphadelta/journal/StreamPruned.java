package org.alphadelta.journal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The first record of a stream whose earlier ones an operator deleted. It takes the place of what
 * it names: a transparency log of {@code size} records, see {@code inspect/Checkpoint}. The records
 * that still count follow it once more, with their times.
 *
 * @param size how many records the stream had; the number of this one is the next
 * @param kept how many of them follow
 * @param first the link of the stream's very first record
 * @param subtrees the Merkle tree over the links of all deleted records, see {@link
 *     MerkleTree.Growing#subtrees}
 * @param deletedAtMillis milliseconds since 1970-01-01 UTC, informative only
 */
public record StreamPruned(
    long size, long kept, Hash first, List<Hash> subtrees, long deletedAtMillis)
    implements Canonical {
  /** Under which it stands in stream {@code governor}, the only one that is ever pruned. */
  public static final String MANIFEST = "governor.stream-pruned.1";

  public static final Codec<StreamPruned> CODEC =
      Codec.of(
          "stream pruned",
          Codec.SMALL_BYTES + Long.SIZE * Hash.LENGTH,
          Field.of(1, "size", FieldType.UINT64, StreamPruned::size),
          Field.of(2, "kept", FieldType.UINT64, StreamPruned::kept),
          Field.of(3, "first", FieldType.HASH, StreamPruned::first),
          Field.list(4, "subtrees", Long.SIZE, FieldType.HASH, StreamPruned::subtrees),
          Field.of(5, "deleted_at_millis", FieldType.UINT64, StreamPruned::deletedAtMillis),
          StreamPruned::new);

  static final EventCodec<StreamPruned> EVENT =
      new EventCodec<>(
          MANIFEST,
          StreamPruned.class,
          CODEC,
          e ->
              "On "
                  + Instant.ofEpochMilli(e.deletedAtMillis()).truncatedTo(ChronoUnit.SECONDS)
                  + " an operator deleted the "
                  + e.size()
                  + " records before this one, which a checkpoint commits to; the "
                  + e.kept()
                  + " that still count follow once more.");

  public StreamPruned {
    subtrees = List.copyOf(subtrees);
  }

  /** Whether it can stand here, after so many records. */
  public boolean follows(long records) {
    return size == records && kept <= size && subtrees.size() == Long.bitCount(size);
  }

  /** What a record says of deleted ones before it; empty for any other record. */
  public static Optional<StreamPruned> of(JournalRecord record) {
    return record.manifest().equals(MANIFEST)
        ? CODEC
            .decode(record.payload())
            .toOptional()
            .filter(deleted -> deleted.follows(record.sequence() - 1))
        : Optional.empty();
  }

  /** The tree over the deleted records, to which later ones are added. */
  public MerkleTree.Growing tree() {
    return MerkleTree.Growing.of(size, subtrees);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
