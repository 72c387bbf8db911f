package org.alphadelta.harness.simulator;

import java.io.ByteArrayOutputStream;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.SignatureSpi;
import java.security.interfaces.EdECKey;
import java.security.interfaces.EdECPrivateKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyPair;
import org.jspecify.annotations.Nullable;

/**
 * Lets the JDK's TLS sign and verify with adn's Ed25519, on simulated threads only. The JDK's own
 * is ten times slower, and took a twelfth of a search's time.
 */
@SuppressWarnings("serial") // A provider is a Hashtable, but this one is never serialized.
final class TlsSignatures extends Provider {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();

  private TlsSignatures() {
    super("adn-simulator", "1", "Ed25519 for simulated TLS");
    putService(
        new Service(this, "Signature", "Ed25519", Engine.class.getName(), List.of(), Map.of()) {
          @Override
          public boolean supportsParameter(Object key) {
            return key instanceof EdECKey && Sandbox.runs(Thread.currentThread());
          }

          @Override
          public Object newInstance(@Nullable Object unused) {
            return new Engine();
          }
        });
  }

  /** Installs the provider for this JVM. A second call does nothing. */
  static void install() {
    Security.insertProviderAt(new TlsSignatures(), 1);
  }

  private static final class Engine extends SignatureSpi {
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    /** The seed for signing, or the public key for verifying. */
    private byte[] key = {};

    @Override
    protected void engineInitSign(PrivateKey given) {
      key = ((EdECPrivateKey) given).getBytes().orElseThrow();
    }

    @Override
    protected void engineInitVerify(java.security.PublicKey given) {
      byte[] encoded = given.getEncoded();
      key = Arrays.copyOfRange(encoded, encoded.length - PublicKey.LENGTH, encoded.length);
    }

    @Override
    protected void engineUpdate(byte one) {
      message.write(one);
    }

    @Override
    protected void engineUpdate(byte[] bytes, int offset, int length) {
      message.write(bytes, offset, length);
    }

    @Override
    protected byte[] engineSign() {
      return KeyPair.ofSeed(Bytes.of(key)).sign(takeMessage()).bytes().toArray();
    }

    @Override
    protected boolean engineVerify(byte[] signature) {
      Bytes signed = takeMessage();
      return signature.length == Signature.LENGTH
          && VERIFIER.verify(PublicKey.of(key), signed, Signature.of(signature));
    }

    private Bytes takeMessage() {
      Bytes all = Bytes.of(message.toByteArray());
      message.reset();
      return all;
    }

    @Override
    @Deprecated
    protected void engineSetParameter(String name, Object value) {
      throw new UnsupportedOperationException();
    }

    @Override
    @Deprecated
    protected Object engineGetParameter(String name) {
      throw new UnsupportedOperationException();
    }
  }
}
