package org.alphadelta.cluster;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SharedBlocks;

/**
 * Port to the validator's database under one epoch of the seat. Calls block. Each throws {@link
 * SeatLost} when it fails or an earlier one did; a write that failed may have happened.
 */
public interface SharedStore extends SharedBlocks {
  /** Bytes of a block of a file. */
  int BLOCK = 8192;

  /** What the database has of a file; {@code position}: of the last signature in a sign-state. */
  record Entry(long size, Optional<String> position) {}

  /** New bytes of a file. {@code whole}: it has no others. */
  record Change(
      long size, Optional<String> position, boolean whole, SortedMap<Integer, Bytes> blocks) {
    /** A whole file. */
    static Change whole(Bytes content, Optional<String> position) {
      SortedMap<Integer, Bytes> blocks = new TreeMap<>();
      for (int at = 0; at < content.length(); at += BLOCK) {
        blocks.put(at / BLOCK, content.slice(at, Math.min(content.length(), at + BLOCK)));
      }
      return new Change(content.length(), position, true, blocks);
    }
  }

  /** Number of the block in which a file of this size ends. */
  static int lastBlock(long size) {
    return Math.toIntExact(Math.max(0, size - 1) / BLOCK);
  }

  /** Every file, by name; later writes follow what was seen here. */
  SortedMap<String, Entry> entries();

  Bytes read(String name, Entry entry);

  /** Durable on return, whole or not at all. */
  void write(String name, Change change);

  /** Whether every final block above one height and up to another is here. */
  boolean hasBlocks(ChainId chain, long above, long upTo);

  SigningRecovery recollection();

  /** Ends this epoch, and leaves the seat to whichever machine asks first. */
  void giveUp();

  /** Ends this epoch because the database has forgotten a signature; returns what to throw. */
  SeatLost doubt(String reason);

  /** Ends this epoch and the doubt. */
  void trust();
}
