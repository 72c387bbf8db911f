package org.alphadelta.protocol.ledger.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;

class SignedTransactionTest {
  private final SignedTransaction signed = new Samples(1).of(SignedTransaction.class);
  private final AtomicInteger calls = new AtomicInteger();

  private SignatureVerifier answering(boolean valid) {
    return (key, message, signature) -> {
      calls.incrementAndGet();
      return valid;
    };
  }

  @Test
  void aVerifierThatAcceptedTheSignatureIsNotAskedAgain() {
    SignatureVerifier accepting = answering(true);
    assertThat(signed.verify(accepting)).isTrue();
    assertThat(signed.verify(accepting)).isTrue();
    assertThat(calls).hasValue(1);
  }

  @Test
  void theVerdictOfOneVerifierDoesNotCountForAnother() {
    SignatureVerifier refusing = answering(false);
    assertThat(signed.verify(answering(true))).isTrue();
    assertThat(signed.verify(refusing)).isFalse();
    assertThat(signed.verify(refusing)).isFalse();
  }

  /**
   * Encoding a decoded transaction proves nothing, so this test builds it again from its fields.
   */
  @Test
  void theBytesKeptFromDecodingAreTheEncodingOfTheFields() {
    for (int seed = 0; seed < 12; seed++) {
      byte[] bytes = new Samples(seed).of(SignedTransaction.class).canonical().toArray();
      for (int bit = 0; bit < Math.min(bytes.length, 160) * Byte.SIZE; bit++) {
        byte[] changed = bytes.clone();
        changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
        Optional<SignedTransaction> decoded =
            SignedTransaction.CODEC.decode(Bytes.of(changed)).toOptional();
        if (decoded.isPresent()) {
          Transaction kept = decoded.get().transaction();
          var built = new Transaction(kept.chain(), kept.sender(), kept.sequence(), kept.payload());
          assertThat(kept.canonical()).isEqualTo(built.canonical());
          assertThat(decoded.get().size()).isEqualTo(bytes.length);
        }
      }
    }
  }
}
