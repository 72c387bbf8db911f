package org.alphadelta.bench.floor;

import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.KeyPair;

/**
 * Creates and verifies the blocks of the baseline benchmark ({@link Floor}). The transactions in
 * these blocks are signed random messages of equal size.
 */
final class FloorBlock {
  /** The size of a transaction's key and signature. */
  private static final int SIGNED_BYTES = PublicKey.LENGTH + Signature.LENGTH;

  private FloorBlock() {}

  /** Returns a block of transactions of {@link Senders#BYTES} each, signed by different keys. */
  static Bytes of(int transactions, long seed) {
    Random random = new Random(seed);
    ByteArrayOutputStream out = new ByteArrayOutputStream(transactions * Senders.BYTES);
    for (int i = 0; i < transactions; i++) {
      byte[] secret = new byte[KeyPair.SEED_LENGTH];
      random.nextBytes(secret);
      byte[] message = new byte[Senders.BYTES - SIGNED_BYTES];
      random.nextBytes(message);
      KeyPair sender = KeyPair.ofSeed(Bytes.of(secret));
      out.writeBytes(sender.publicKey().bytes().toArray());
      out.writeBytes(sender.sign(Bytes.of(message)).bytes().toArray());
      out.writeBytes(message);
    }
    return Bytes.of(out.toByteArray());
  }

  /** Returns whether every transaction has a valid signature. */
  static boolean isSigned(Bytes block, SignatureVerifier verifier) {
    for (int at = 0; at < block.length(); at += Senders.BYTES) {
      int signature = at + PublicKey.LENGTH;
      int message = at + SIGNED_BYTES;
      if (!verifier.verify(
          new PublicKey(block.slice(at, signature)),
          block.slice(message, at + Senders.BYTES),
          new Signature(block.slice(signature, message)))) {
        return false;
      }
    }
    return true;
  }
}
