package org.alphadelta.cluster;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SharedBlocks;

/**
 * The validator's shared files and blocks under one epoch of the seat. All calls block. A call
 * throws {@link SeatLost} if it or an earlier call has failed. A failed write may still have been
 * committed.
 */
public interface SharedStore extends SharedBlocks {
  /** The size in bytes of the blocks into which files are split. */
  int BLOCK = 8192;

  /** A file's size and, for a signing state, the position of its last signature. */
  record Entry(long size, Optional<String> position) {}

  /** The changed blocks of a file. If {@code whole} is set, they replace the entire file. */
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

  /** Returns the index of the last block of a file with this size. */
  static int lastBlock(long size) {
    return Math.toIntExact(Math.max(0, size - 1) / BLOCK);
  }

  /** Returns every file by name. Later writes must follow the versions that this call saw. */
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

  /** Ends this epoch and releases the seat. */
  void giveUp();

  /** Ends this epoch and marks the database as rolled back. Returns the exception to throw. */
  SeatLost doubt(String reason);

  /** Ends this epoch and clears the rollback mark. */
  void trust();
}
