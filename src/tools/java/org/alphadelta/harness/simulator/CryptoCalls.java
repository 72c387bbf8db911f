package org.alphadelta.harness.simulator;

import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.crypto.Ed25519;

/**
 * Real cryptography, whose results the processes of a run share. Each node would otherwise repeat
 * the same computations.
 */
public final class CryptoCalls {
  private CryptoCalls() {}

  @Replaces(Ed25519.class)
  public static SignatureVerifier verifier() {
    SignatureVerifier real = Ed25519.verifier();
    return (key, message, signature) ->
        memoize(List.of(key, message, signature), () -> real.verify(key, message, signature));
  }

  @Replaces(Ed25519.class)
  public static boolean isValid(PublicKey key) {
    return memoize(key, () -> Ed25519.isValid(key));
  }

  @Replaces(GenesisHeader.class)
  public static Hash hash(GenesisHeader self) {
    return memoize(self, self::hash);
  }

  @Replaces(SecretKeyFactory.class)
  public static SecretKey generateSecret(SecretKeyFactory self, KeySpec spec)
      throws InvalidKeySpecException {
    return spec instanceof PBEKeySpec from
        ? memoize(
            List.of(
                self.getAlgorithm(),
                new String(from.getPassword()),
                Bytes.of(from.getSalt()),
                from.getIterationCount(),
                from.getKeyLength()),
            () -> self.generateSecret(spec))
        : self.generateSecret(spec);
  }

  private interface Computation<T, E extends Exception> {
    T run() throws E;
  }

  @SuppressWarnings("unchecked")
  private static <T, E extends Exception> T memoize(Object input, Computation<T, E> computation)
      throws E {
    Map<Object, Object> known = Simulation.current().computed;
    Object result = known.get(input);
    if (result == null) {
      result = computation.run();
      known.put(input, result);
    }
    return (T) result;
  }
}
