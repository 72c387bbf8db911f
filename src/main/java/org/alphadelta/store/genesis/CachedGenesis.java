package org.alphadelta.store.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.disk.ListFile;
import org.alphadelta.wire.Limits;

/**
 * The Alpha and Delta genesis blocks, with the governors' signatures (attestations) that made this
 * node accept them. The list of attestations is empty if the operator imported the genesis.
 */
public record CachedGenesis(GenesisPair pair, List<SignedAttestation> attestations) {
  public CachedGenesis {
    attestations = List.copyOf(attestations);
    checkArgument(
        attestations.size() <= Limits.MAX_ATTESTATIONS,
        "a genesis pair can have at most %s attestations, found %s",
        Limits.MAX_ATTESTATIONS,
        attestations.size());
  }

  /**
   * Encodes this record for the file {@code genesis.cache}: first the genesis pair, then each
   * signature over it (attestation). Each value is prefixed by its length (4 bytes, big endian).
   */
  Bytes form() {
    List<Bytes> parts = new ArrayList<>(List.of(pair.canonical()));
    attestations.forEach(attestation -> parts.add(attestation.canonical()));
    return ListFile.framed(parts);
  }

  /**
   * Parses the output of {@link #form}.
   *
   * @throws IllegalArgumentException if the bytes have any other form
   */
  static CachedGenesis parse(Bytes form) {
    List<Bytes> parts = new ArrayList<>();
    int at = 0;
    while (at < form.length()) {
      int rest = form.length() - at - Integer.BYTES;
      int length =
          rest < 0 ? -1 : ByteBuffer.wrap(form.slice(at, at + Integer.BYTES).toArray()).getInt();
      if (length < 0 || length > rest || parts.size() > Limits.MAX_ATTESTATIONS) {
        throw new IllegalArgumentException(
            "found a part of " + length + " bytes, expected at most " + rest);
      }
      at += Integer.BYTES;
      parts.add(form.slice(at, at + length));
      at += length;
    }
    checkArgument(!parts.isEmpty(), "the genesis cache is empty");
    return new CachedGenesis(
        GenesisPair.CODEC.decode(parts.get(0)).orThrow(),
        parts.stream().skip(1).map(p -> SignedAttestation.CODEC.decode(p).orThrow()).toList());
  }
}
