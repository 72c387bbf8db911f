package org.alphadelta.journal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The record that replaces all earlier records of a journal stream when the stream is pruned. It
 * keeps a Merkle tree over the hashes of the deleted records, so that signed checkpoints of the
 * stream can still be verified. Deleted records that the node still needs are copied back in after
 * this record, with their original times.
 *
 * @param size the number of records that the stream had, so this record has number {@code size + 1}
 * @param kept the number of copied records that follow
 * @param first the hash of the stream's original first record
 * @param subtrees the Merkle tree in compact form, see {@link MerkleTree.Growing#subtrees}
 * @param deletedAtMillis the time of pruning in Unix milliseconds; for information only
 */
@Encoded(maxBytes = Codec.SMALL_BYTES + Long.SIZE * Hash.LENGTH)
public record StreamPruned(
    @Field(1) long size,
    @Field(2) long kept,
    @Field(3) Hash first,
    @Field(value = 4, max = Long.SIZE) List<Hash> subtrees,
    @Field(5) long deletedAtMillis)
    implements Canonical {
  /**
   * The manifest (event type name) of this event. Only the stream {@code governor} is ever pruned.
   */
  public static final String MANIFEST = "governor.stream-pruned.1";

  public static final Codec<StreamPruned> CODEC = Codec.of(StreamPruned.class);

  static final EventCodec<StreamPruned> EVENT =
      new EventCodec<>(
          MANIFEST,
          StreamPruned.class,
          e ->
              "On "
                  + Instant.ofEpochMilli(e.deletedAtMillis()).truncatedTo(ChronoUnit.SECONDS)
                  + " the operator pruned the "
                  + e.size()
                  + " earlier records, which a checkpoint covers. Copies of the "
                  + e.kept()
                  + " records that are still needed follow.");

  public StreamPruned {
    subtrees = List.copyOf(subtrees);
  }

  /**
   * Returns whether this event can replace exactly {@code records} records of a stream. Its {@code
   * size} must equal that number, and {@code kept} and {@code subtrees} must be possible for that
   * size.
   */
  public boolean follows(long records) {
    return size == records && kept <= size && subtrees.size() == Long.bitCount(size);
  }

  /**
   * Decodes the {@link StreamPruned} event in a journal record. Returns empty if the record holds
   * another event, or if the event does not fit the record's sequence number.
   */
  public static Optional<StreamPruned> of(JournalRecord record) {
    return record.manifest().equals(MANIFEST)
        ? CODEC
            .decode(record.payload())
            .toOptional()
            .filter(deleted -> deleted.follows(record.sequence() - 1))
        : Optional.empty();
  }

  /**
   * Returns the Merkle tree over the hashes of the records that pruning deleted. The caller can
   * append the hashes of later records to it.
   */
  public MerkleTree.Growing tree() {
    return MerkleTree.Growing.of(size, subtrees);
  }
}
