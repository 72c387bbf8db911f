package org.alphadelta.core.crypto;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.alphadelta.core.Bytes;

/** A secret key for HMAC-SHA-256 (RFC 2104). Any thread may use it. */
public final class MacKey {
  private static final String ALGORITHM = "HmacSHA256";

  private final SecretKeySpec key;

  private MacKey(byte[] key) {
    this.key = new SecretKeySpec(key, ALGORITHM);
  }

  /** Derives a key that reveals neither the private key, nor the key for another purpose. */
  public static MacKey derive(KeyPair secret, String purpose) {
    return new MacKey(
        new MacKey(secret.seed()).newMac().doFinal(purpose.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Returns the 32-byte MAC of these fields. Each follows its length (4 bytes, little-endian), so
   * no two lists collide.
   */
  public Bytes computeMac(List<Bytes> fields) {
    Mac mac = newMac();
    for (Bytes field : fields) {
      mac.update(
          ByteBuffer.allocate(Integer.BYTES)
              .order(ByteOrder.LITTLE_ENDIAN)
              .putInt(field.length())
              .array());
      mac.update(field.toArray());
    }
    return Bytes.of(mac.doFinal());
  }

  private Mac newMac() {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }
}
