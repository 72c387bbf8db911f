package org.alphadelta.core.crypto;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Ed25519 in native code: AWS-LC, through the Amazon Corretto Crypto Provider. It is only a fast
 * path. Whenever it gives no result, the caller asks BouncyCastle.
 *
 * <p>Each thread has one engine for verifying and one for signing. An engine holds the native copy
 * of its last key and frees it when it gets another key, so native memory does not grow with the
 * number of keys.
 */
final class NativeEd25519 {
  /** Longer messages are left to BouncyCastle, because an engine never shrinks its buffer. */
  static final int MAX_MESSAGE_BYTES = 16 * 1024;

  /** The DER bytes before a raw public key and before a raw private key (RFC 8410, 4 and 7). */
  private static final byte[] X509 = HexFormat.of().parseHex("302a300506032b6570032100");

  private static final byte[] PKCS8 = HexFormat.of().parseHex("302e020100300506032b657004220420");

  private static final ThreadLocal<Signature> VERIFYING = new ThreadLocal<>();
  private static final ThreadLocal<Signature> SIGNING = new ThreadLocal<>();

  private static final AtomicBoolean LOADED = new AtomicBoolean();

  private NativeEd25519() {}

  static synchronized boolean load(Path folder) {
    if (!LOADED.get()
        && "Linux".equals(System.getProperty("os.name"))
        && "amd64".equals(System.getProperty("os.arch"))) {
      System.setProperty("com.amazon.corretto.crypto.provider.tmpdir", folder.toString());
      if (folder.resolve("libamazonCorrettoCryptoProvider.so").toFile().isFile()) {
        System.setProperty("com.amazon.corretto.crypto.provider.useExternalLib", "true");
      }
      try {
        threadEngine(
            VERIFYING); // Fails unless the library is loaded and has passed its self-tests.
        LOADED.set(true);
      } catch (GeneralSecurityException | RuntimeException | LinkageError unavailable) {
        return false;
      }
    }
    return LOADED.get();
  }

  /**
   * Returns true if the key encodes a point A, s is below the group order, and R is the canonical
   * encoding of {@code [s]B - [k]A} (the cofactorless equation). The key may have small order or a
   * non-canonical encoding. False means only that BouncyCastle must decide.
   */
  static boolean accepts(byte[] key, byte[] message, byte[] signature) {
    if (!canHandle(message)) {
      return false;
    }
    try {
      Signature engine = threadEngine(VERIFYING);
      engine.initVerify(new EncodedKey("X.509", X509, key));
      engine.update(message);
      return engine.verify(signature);
    } catch (GeneralSecurityException | RuntimeException failed) {
      VERIFYING.remove(); // The engine may be left with a freed key.
      return false;
    }
  }

  /** Wraps a seed for {@link #sign}, which is fastest if it gets the same object again. */
  static PrivateKey privateKey(byte[] seed) {
    return new EncodedKey("PKCS#8", PKCS8, seed);
  }

  /** Returns the signature, or empty if BouncyCastle must sign. */
  static Optional<byte[]> sign(PrivateKey key, byte[] message) {
    if (!canHandle(message)) {
      return Optional.empty();
    }
    try {
      Signature engine = threadEngine(SIGNING);
      engine.initSign(key);
      engine.update(message);
      return Optional.of(engine.sign());
    } catch (GeneralSecurityException | RuntimeException failed) {
      SIGNING.remove();
      return Optional.empty();
    }
  }

  private static boolean canHandle(byte[] message) {
    return LOADED.get() && message.length <= MAX_MESSAGE_BYTES;
  }

  private static Signature threadEngine(ThreadLocal<Signature> ofThread)
      throws GeneralSecurityException {
    Signature engine = ofThread.get();
    if (engine == null) {
      engine = Signature.getInstance("Ed25519", AmazonCorrettoCryptoProvider.INSTANCE);
      ofThread.set(engine);
    }
    return engine;
  }

  /**
   * A key that is only its encoding, which is all that the provider reads. The JDK's key objects
   * would be parsed and encoded again first.
   */
  private static final class EncodedKey implements PublicKey, PrivateKey {
    private static final long serialVersionUID = 1;

    private final String format;
    private final byte[] prefix;
    private final byte[] raw;

    EncodedKey(String format, byte[] prefix, byte[] raw) {
      this.format = format;
      this.prefix = prefix;
      this.raw = raw;
    }

    @Override
    public String getAlgorithm() {
      return "EdDSA";
    }

    @Override
    public String getFormat() {
      return format;
    }

    @Override
    public byte[] getEncoded() {
      byte[] encoded = Arrays.copyOf(prefix, prefix.length + raw.length);
      System.arraycopy(raw, 0, encoded, prefix.length, raw.length);
      return encoded;
    }
  }
}
