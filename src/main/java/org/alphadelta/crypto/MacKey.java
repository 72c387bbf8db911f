package org.alphadelta.crypto;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.alphadelta.core.Bytes;

/** A secret key for HMAC-SHA-256 (RFC 2104). Any thread may use it. */
public final class MacKey {
  private final HashFunction hmac;

  private MacKey(byte[] key) {
    this.hmac = Hashing.hmacSha256(key);
  }

  /** Derives a key that reveals neither the private key, nor the key for another purpose. */
  public static MacKey derive(KeyPair secret, String purpose) {
    return new MacKey(
        Hashing.hmacSha256(secret.seed()).hashString(purpose, StandardCharsets.UTF_8).asBytes());
  }

  /**
   * Returns the 32-byte MAC of these fields. Each follows its length (4 bytes, little-endian), so
   * no two lists collide.
   */
  public Bytes authenticate(List<Bytes> fields) {
    Hasher mac = hmac.newHasher();
    fields.forEach(field -> mac.putInt(field.length()).putBytes(field.toArray()));
    return Bytes.of(mac.hash().asBytes());
  }
}
