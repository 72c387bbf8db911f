package org.alphadelta.chaos.flood;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.alphadelta.core.Signature;
import org.alphadelta.wire.Frames;
import org.alphadelta.wire.PeerMessage;

/**
 * Encoded frames that an attacker sends repeatedly.
 *
 * @param messages the number of messages or items in {@code bytes}
 * @param forged the offsets of signatures that are randomized in every copy. The receiver then
 *     cannot reuse a cached result, and must verify each copy in full.
 */
record FloodBatch(byte[] bytes, int messages, int[] forged) {
  /**
   * The number of bytes to randomize. They belong to the signature's point R, which a verifier
   * cannot reject cheaply.
   */
  private static final int ALTERED_BYTES = 8;

  /** Returns a batch that is sent unchanged every time. */
  static FloodBatch of(List<? extends PeerMessage> messages) {
    return new FloodBatch(encoded(messages), messages.size(), new int[0]);
  }

  /**
   * Returns a batch of one message with {@code items} entries. The given signatures are randomized
   * in every copy.
   */
  static FloodBatch forging(PeerMessage message, int items, List<Signature> signatures) {
    byte[] bytes = encoded(List.of(message));
    int[] forged = new int[signatures.size()];
    int from = 0;
    for (int i = 0; i < forged.length; i++) {
      from = position(bytes, signatures.get(i).bytes().toArray(), from);
      forged[i] = from;
    }
    return new FloodBatch(bytes, items, forged);
  }

  private static byte[] encoded(List<? extends PeerMessage> messages) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    messages.forEach(message -> out.writeBytes(Frames.encode(message).toArray()));
    return out.toByteArray();
  }

  private static int position(byte[] all, byte[] part, int from) {
    for (int at = from; at <= all.length - part.length; at++) {
      if (Arrays.equals(all, at, at + part.length, part, 0, part.length)) {
        return at;
      }
    }
    throw new IllegalStateException(
        "the encoded frame does not contain the signature to be forged");
  }

  /** Returns the bytes to send next, with newly forged signatures. */
  byte[] next() {
    if (forged.length == 0) {
      return bytes;
    }
    byte[] copy = bytes.clone();
    ThreadLocalRandom random = ThreadLocalRandom.current();
    for (int at : forged) {
      for (int i = 0; i < ALTERED_BYTES; i++) {
        copy[at + i] = (byte) random.nextInt();
      }
    }
    return copy;
  }
}
