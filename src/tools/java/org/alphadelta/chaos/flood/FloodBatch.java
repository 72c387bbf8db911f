package org.alphadelta.chaos.flood;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.primitives.Bytes;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.PeerMessage;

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
    return of(messages.stream().map(FloodBatch::encodeFrame), messages.size());
  }

  /** Returns a batch of these bytes, which need not be valid frames. */
  static FloodBatch of(Stream<byte[]> frames, int messages) {
    return new FloodBatch(Bytes.concat(frames.toArray(byte[][]::new)), messages, new int[0]);
  }

  /**
   * Returns a batch that consists of one message with {@code items} entries. The given signatures
   * in the message are randomized each time the batch is sent.
   */
  static FloodBatch withForgedSignatures(
      PeerMessage message, int items, List<Signature> signatures) {
    byte[] bytes = encodeFrame(message);
    int[] forged = new int[signatures.size()];
    for (int i = 0; i < forged.length; i++) {
      forged[i] = Bytes.indexOf(bytes, signatures.get(i).bytes().toArray());
      checkState(forged[i] >= 0, "the encoded frame does not contain the signature to be forged");
    }
    return new FloodBatch(bytes, items, forged);
  }

  static byte[] encodeFrame(PeerMessage message) {
    return Frames.encode(message).toArray();
  }

  /** Returns the bytes to send next, with newly forged signatures. */
  byte[] nextBytes() {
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
