package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyPartial;

import java.util.EnumSet;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.storage.leveldb.NativeLibrary;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A node with native Ed25519 and a node without it must never judge a signature differently. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class NativeEd25519Test {
  private static final CraftedSignatures CRAFTED = new CraftedSignatures();
  private static final byte[] SEED = new byte[KeyPair.SEED_LENGTH];

  /** How the native library alone relates to the chain's rule. */
  private enum Outcome {
    BOTH_ACCEPT,
    BOTH_REFUSE,
    ONLY_NATIVE_ACCEPTS,
    ONLY_JAVA_ACCEPTS
  }

  @BeforeAll
  static void theLibraryLoadsOnThisPlatform() {
    assertThat(NativeLibrary.unpack(Ed25519::loadNative)).isTrue();
  }

  @Test
  void bothPathsGiveEqualVerdictsOnCraftedCases() {
    compareVerdicts(500);
  }

  @Test
  @Tag("full")
  @Tag("long")
  void bothPathsGiveEqualVerdictsOn100000CraftedCases() {
    compareVerdicts(100_000);
  }

  /** The check needs no square root, so it passes encodings that are not on the curve. */
  @Test
  void theQuickKeyCheckIsBouncyCastlesForEveryPointOnTheCurve() {
    for (Bytes key : CRAFTED.encodings()) {
      if (CraftedSignatures.isOnCurve(key)) {
        assertThat(Ed25519.isCanonicalAndOfLargeOrder(key.toArray()))
            .as(key.hex())
            .isEqualTo(validatePublicKeyPartial(key.toArray(), 0));
      }
    }
  }

  @Test
  void nativeCodeMakesTheSameSignaturesWhenKeysAlternate() {
    for (int i = 0; i < 20; i++) {
      byte[] seed = SEED.clone();
      seed[0] = (byte) (i % 3);
      Bytes message = Bytes.of(new byte[i * 100]);
      Signature expected = KeyPair.ofSeed(Bytes.of(seed)).signInJava(message.toArray());
      assertThat(NativeEd25519.sign(NativeEd25519.privateKey(seed), message.toArray()))
          .map(Signature::of)
          .contains(expected);
    }
  }

  @Test
  void aLongMessageIsLeftToBouncyCastle() {
    KeyPair pair = KeyPair.ofSeed(Bytes.of(SEED));
    for (int excess = 0; excess <= 1; excess++) {
      Bytes message = Bytes.of(new byte[NativeEd25519.MAX_MESSAGE_BYTES + excess]);
      Signature signature = pair.sign(message);
      assertThat(Ed25519.acceptsNatively(pair.publicKey(), message, signature))
          .isEqualTo(excess == 0);
      assertThat(Ed25519.verifier().verify(pair.publicKey(), message, signature)).isTrue();
    }
  }

  private static void compareVerdicts(int cases) {
    SignatureVerifier fast = Ed25519.verifier();
    SignatureVerifier java = Ed25519.javaVerifier();
    Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
    for (int seed = 0; seed < cases; seed++) {
      CraftedSignatures.Case crafted = CRAFTED.draw(seed);
      assertThat(java.verify(crafted.key(), crafted.message(), crafted.signature()))
          .as("BouncyCastle alone, seed %d", seed)
          .isEqualTo(crafted.valid());
      assertThat(fast.verify(crafted.key(), crafted.message(), crafted.signature()))
          .as("with native code, seed %d", seed)
          .isEqualTo(crafted.valid());
      if (seen.size() < Outcome.values().length) {
        seen.add(outcome(crafted));
      }
    }
    assertThat(seen).as("the cases reach every disagreement").containsExactly(Outcome.values());
  }

  private static Outcome outcome(CraftedSignatures.Case crafted) {
    if (NativeEd25519.accepts(
        crafted.key().bytes().toArray(),
        crafted.message().toArray(),
        crafted.signature().bytes().toArray())) {
      return crafted.valid() ? Outcome.BOTH_ACCEPT : Outcome.ONLY_NATIVE_ACCEPTS;
    }
    return crafted.valid() ? Outcome.ONLY_JAVA_ACCEPTS : Outcome.BOTH_REFUSE;
  }
}
