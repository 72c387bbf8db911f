package org.alphadelta.core.crypto;

import static com.google.common.base.Preconditions.checkArgument;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;

/**
 * The place of an Ed25519 key in a seed's tree of keys (SLIP-0010).
 *
 * @param indexes each from 0 to 2^31 - 1. All are hardened, because Ed25519 has no other children.
 */
public record DerivationPath(List<Integer> indexes) {
  private static final int HARDENED = 1 << 31;

  public DerivationPath {
    indexes = List.copyOf(indexes);
    checkArgument(indexes.stream().allMatch(index -> index >= 0), "an index is negative");
  }

  /**
   * Returns {@code m/44'/1'/account'/0'/0'}. adn has no coin type of its own in SLIP-0044. The path
   * is the same on every network, because an upgrade can carry an account to the next network.
   */
  public static DerivationPath ofAccount(int account) {
    return new DerivationPath(List.of(44, 1, account, 0, 0));
  }

  /**
   * Parses a path such as {@code m/44'/1'} or {@code m/44h/1h}.
   *
   * @throws IllegalArgumentException if it is malformed, or an index is too large or not hardened
   */
  public static DerivationPath parse(String text) {
    checkArgument(text.matches("m(/[0-9]+['hH]){0,255}"), "not a path of hardened indexes");
    return new DerivationPath(
        Stream.of(text.replaceAll("['hH]", "").split("/")).skip(1).map(Digits::toInt).toList());
  }

  /** A node of the tree is a private key followed by its chain code. */
  KeyPair derive(byte[] seed) {
    byte[] node = hmac(Bytes.utf8("ed25519 seed").toArray(), seed);
    for (int index : indexes) {
      ByteBuffer child = ByteBuffer.allocate(1 + KeyPair.SEED_LENGTH + Integer.BYTES);
      child.put((byte) 0).put(node, 0, KeyPair.SEED_LENGTH).putInt(HARDENED | index);
      node = hmac(Arrays.copyOfRange(node, KeyPair.SEED_LENGTH, node.length), child.array());
    }
    return KeyPair.ofSeed(Bytes.of(Arrays.copyOf(node, KeyPair.SEED_LENGTH)));
  }

  private static byte[] hmac(byte[] key, byte[] message) {
    try {
      Mac mac = Mac.getInstance("HmacSHA512");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac.doFinal(message);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support HMAC-SHA512", e);
    }
  }

  @Override
  public String toString() {
    return indexes.stream()
        .map(index -> "/" + index + "'")
        .collect(Collectors.joining("", "m", ""));
  }
}
