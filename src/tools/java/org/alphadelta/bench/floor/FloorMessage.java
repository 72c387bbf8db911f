package org.alphadelta.bench.floor;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;

/**
 * A signed proposal or vote in the minimal consensus protocol of the baseline benchmark ({@link
 * Floor}).
 *
 * @param sender the validator's index
 * @param value the block's hash
 * @param block the block in a proposal; empty in a vote
 */
record FloorMessage(
    Step step, long height, int sender, Hash value, Signature signature, Bytes block) {
  enum Step {
    PROPOSE,
    PREVOTE,
    PRECOMMIT
  }

  static FloorMessage sign(
      Step step, long height, int sender, Hash value, Bytes block, Signer signer) {
    Signature signature = signer.sign(signingBytes(step, height, value));
    return new FloorMessage(step, height, sender, value, signature, block);
  }

  boolean isGenuine(PublicKey key, SignatureVerifier verifier) {
    return verifier.verify(key, signingBytes(step, height, value), signature);
  }

  private static Bytes signingBytes(Step step, long height, Hash value) {
    return Sha256.tagged("adn/floor/" + step + "/" + height, value.bytes()).bytes();
  }

  void write(DataOutputStream out) throws IOException {
    out.writeByte(step.ordinal());
    out.writeLong(height);
    out.writeByte(sender);
    out.write(value.bytes().toArray());
    out.write(signature.bytes().toArray());
    out.writeInt(block.length());
    out.write(block.toArray());
  }

  static FloorMessage read(DataInputStream in) throws IOException {
    Step step = Step.values()[in.readByte()];
    long height = in.readLong();
    int sender = in.readByte();
    Hash value = new Hash(Bytes.of(in.readNBytes(Hash.LENGTH)));
    Signature signature = new Signature(Bytes.of(in.readNBytes(Signature.LENGTH)));
    return new FloorMessage(
        step, height, sender, value, signature, Bytes.of(in.readNBytes(in.readInt())));
  }
}
