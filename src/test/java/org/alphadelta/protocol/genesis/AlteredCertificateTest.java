package org.alphadelta.protocol.genesis;

import static org.alphadelta.protocol.genesis.TestGenesis.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.node.runtime.Pairs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Alters the bytes of an upgrade certificate, then decodes and verifies them as a joining node
 * does.
 */
class AlteredCertificateTest {
  /** Caches results, because an altered certificate shares most signatures with the original. */
  private static final SignatureVerifier VERIFIER = new VerifiedSignatures(Ed25519.verifier());

  private static final UpgradeCertificate CERTIFICATE = TestGenesis.UPGRADE.certificate();

  /** Flips one bit in each byte in turn, varying the bit position. */
  @Test
  @Tag("slow")
  void oneFlippedBitInAnyByteFails() {
    byte[] bytes = CERTIFICATE.canonical().toArray();
    for (int at = 0; at < bytes.length; at++) {
      byte mask = (byte) (1 << (at % 8));
      bytes[at] ^= mask;
      assertThat(proves(bytes)).as("byte %d of %d", at, bytes.length).isFalse();
      bytes[at] ^= mask;
    }
    assertThat(proves(bytes)).isTrue();
  }

  @Test
  void missingOrAddedBytesFail() {
    Bytes bytes = CERTIFICATE.canonical();
    assertThat(proves(bytes.toArray())).isTrue();
    for (int length = 0; length < bytes.length(); length += 97) {
      assertThat(proves(bytes.slice(0, length).toArray())).isFalse();
    }
    byte[] longer = Arrays.copyOf(bytes.toArray(), bytes.length() + 1);
    assertThat(proves(longer)).isFalse();
  }

  private static boolean proves(byte[] bytes) {
    return UpgradeCertificate.CODEC
        .decode(Bytes.of(bytes))
        .toOptional()
        .map(c -> UpgradeCertificates.verify(c, Pairs.pins(SOURCE), VERIFIER))
        .filter(UpgradeVerdict.Verified.class::isInstance)
        .isPresent();
  }
}
