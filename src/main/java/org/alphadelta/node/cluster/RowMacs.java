package org.alphadelta.node.cluster;

import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.MacKey;
import org.jspecify.annotations.Nullable;

/**
 * Computes the MACs by which a machine tells the rows that the validator's machines wrote from
 * those that somebody else put into the database (ADR 170). A MAC shows who wrote a row. It cannot
 * show that the row is the newest, or that none is missing.
 */
final class RowMacs {
  /** Completes a sentence about a row that fails. */
  static final String FAILS = "has no valid MAC; see docs/runbooks/forged-records.md";

  /** Why a machine gives up the seat when it reads such a row. */
  static final PublicText FORGERY = PublicText.of("a row of the database " + FAILS);

  private final MacKey key;

  RowMacs(KeyPair clusterKey) {
    this.key = MacKey.derive(clusterKey, "adn/cluster/rows/1");
  }

  /** Returns the MAC of a journal record. The validator's own streams have only history 0. */
  byte[] ofRecord(String stream, int history, long sequence, Bytes record) {
    return compute(Stream.of("record", stream, history, sequence), List.of(record));
  }

  /** Covers the SHA-256 of each piece of a file, so that an append hashes only its own pieces. */
  byte[] ofFile(FileKey file, Optional<String> position, List<Bytes> pieceHashes) {
    return compute(Stream.of("file", file.name(), position.orElse("")), pieceHashes);
  }

  byte[] ofSeatRequest(long epoch, String caller, String machine, String target, long seconds) {
    return compute(Stream.of("seat request", epoch, caller, machine, target, seconds), List.of());
  }

  private byte[] compute(Stream<Object> header, List<Bytes> content) {
    Stream<Bytes> texts = header.map(field -> Bytes.utf8(field.toString()));
    return key.computeMac(Stream.concat(texts, content.stream()).toList()).toArray();
  }

  /** Returns whether a seat was lost for {@link #FORGERY}, whatever the details. */
  static boolean isForgery(PublicText reason) {
    return reason.toString().equals(FORGERY.toString());
  }

  /** Compares in constant time. A row without a MAC does not match. */
  static boolean matches(byte[] expected, byte @Nullable [] stored) {
    return MessageDigest.isEqual(expected, stored);
  }
}
