package org.alphadelta.cluster;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SharedBlocks;

/**
 * Gives the signing machine of a clustered validator access to the files and blocks in the shared
 * database. An instance is valid only until the machine loses the seat (the right to sign). All
 * calls block. Once a call has failed, that call and all later calls throw {@link SeatLost}. A
 * failed write may still have been committed.
 */
public interface SharedStore extends SharedBlocks {
  /** The size in bytes of the blocks into which files are split. */
  int BLOCK = 8192;

  /** A file's size and, for a signing state, the position of its last signature. */
  record Entry(long size, Optional<String> position) {}

  /**
   * A write to a file in the database. Files are stored in fixed-size blocks, and {@code blocks}
   * holds the changed ones by index. If {@code whole} is true, they replace the entire file.
   */
  record Change(
      long size, Optional<String> position, boolean whole, SortedMap<Integer, Bytes> blocks) {
    /** Returns a change that replaces the entire file. */
    static Change whole(Bytes content, Optional<String> position) {
      SortedMap<Integer, Bytes> blocks = new TreeMap<>();
      for (int at = 0; at < content.length(); at += BLOCK) {
        blocks.put(at / BLOCK, content.slice(at, Math.min(content.length(), at + BLOCK)));
      }
      return new Change(content.length(), position, true, blocks);
    }
  }

  /**
   * Files are stored in the database in pieces of {@link #BLOCK} bytes. Returns the index of the
   * last piece of a file with this size.
   */
  static int lastBlock(long size) {
    return Math.toIntExact(Math.max(0, size - 1) / BLOCK);
  }

  /**
   * Lists every shared file by name, and remembers each file's version. A later write fails if the
   * file no longer has the expected version.
   */
  SortedMap<String, Entry> entries();

  Bytes read(String name, Entry entry);

  /** Writes a change atomically and durably. */
  void write(String name, Change change);

  /**
   * Returns whether the database has every decided block above {@code above} and up to {@code
   * upTo}.
   */
  boolean hasBlocks(ChainId chain, long above, long upTo);

  SigningRecovery recollection();

  /** Releases the seat (the right to sign). This store cannot be used afterwards. */
  void giveUp();

  /**
   * Records that the database was rolled back, which pauses signing on all machines, and releases
   * the seat (the right to sign). Returns the exception to throw.
   */
  SeatLost doubt(String reason);

  /**
   * Records that recovery from a database rollback is complete, and releases the seat (the right to
   * sign).
   */
  void trust();
}
