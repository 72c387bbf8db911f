package org.alphadelta.harness.simulator;

import java.security.Provider;
import java.security.Security;
import org.alphadelta.crypto.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * Lets the TLS handshakes of simulated threads sign and verify in native code. The JDK's own
 * Ed25519 gives the same signatures, but took 6 % of a life's time. Other threads do not see this
 * provider.
 */
final class NativeTlsSignatures extends Provider {
  private static final long serialVersionUID = 1;

  private NativeTlsSignatures() {
    super("adn-simulator", "1", "native Ed25519 for simulated threads");
  }

  /** Call this outside the sandbox, after the native library has been loaded. */
  static void install() {
    Security.insertProviderAt(new NativeTlsSignatures(), 1);
  }

  @Override
  public @Nullable Service getService(String type, String algorithm) {
    return type.equals("Signature")
            && algorithm.equalsIgnoreCase("Ed25519")
            && Sandbox.runs(Thread.currentThread())
        ? Ed25519.nativeProvider().getService(type, algorithm)
        : null;
  }
}
