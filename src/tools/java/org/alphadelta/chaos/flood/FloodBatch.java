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
 * @param forged the offsets of the signatures in {@code bytes}. These signatures are randomized
 *     before each send, so that the receiver cannot reuse a cached verification result.
 */
record FloodBatch(byte[] bytes, int messages, int[] forged) {
  /**
   * The number of leading bytes that are randomized to forge an Ed25519 signature. These bytes
   * belong to the signature's point R, so the receiver needs a full verification to reject the
   * forgery.
   */
  private static final int ALTERED_BYTES = 8;

  /**
   * Returns a batch of these messages whose bytes are the same on every send. No signatures are
   * forged.
   */
  static FloodBatch of(List<? extends PeerMessage> messages) {
    return new FloodBatch(encoded(messages), messages.size(), new int[0]);
  }

  /**
   * Returns a batch that consists of one message with {@code items} entries. The given signatures
   * in the message are randomized each time the batch is sent.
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
