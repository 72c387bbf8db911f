package org.alphadelta.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The size of a genesis file in bytes and the hashes of its chunks. Every chunk but the last has
 * {@link #CHUNK_BYTES}.
 */
@Encoded(maxBytes = Attestation.MAX_BYTES)
public record Manifest(@Field(1) long size, @Field(value = 2, max = MAX_CHUNKS) List<Hash> chunks)
    implements Canonical {
  public static final int CHUNK_BYTES = 256 * 1024;

  /**
   * The maximum size of a genesis file in bytes. An attestation lists the hash of every chunk of
   * the file, so this limit keeps attestations small enough to be gossiped.
   */
  public static final long MAX_SIZE = 200L << 20;

  public static final int MAX_CHUNKS = (int) (MAX_SIZE / CHUNK_BYTES);

  public Manifest {
    chunks = List.copyOf(chunks);
    checkArgument(
        size >= 1 && size <= MAX_SIZE && chunks.size() == (size + CHUNK_BYTES - 1) / CHUNK_BYTES,
        "a manifest of %s bytes must list one hash per %s bytes, found %s",
        size,
        CHUNK_BYTES,
        chunks.size());
  }

  public static Manifest of(Bytes content) {
    List<Hash> chunks = new ArrayList<>();
    for (int at = 0; at < content.length(); at += CHUNK_BYTES) {
      chunks.add(chunkHash(content.slice(at, Math.min(content.length(), at + CHUNK_BYTES))));
    }
    return new Manifest(content.length(), chunks);
  }

  /** Returns the size of a chunk in bytes. Only the last chunk may be shorter than the others. */
  public int length(int index) {
    return (int) Math.min(CHUNK_BYTES, size - (long) index * CHUNK_BYTES);
  }

  public static Hash chunkHash(Bytes chunk) {
    return Sha256.tagged("adn/genesis-chunk", chunk);
  }
}
