package org.alphadelta.signer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class ReopeningKeyTest {
  private static final Bytes MESSAGE = Bytes.utf8("message");
  private static final Signature SIGNED = Actors.pair(1).sign(MESSAGE);

  private int exitCode = ExitCode.DONE;
  private boolean isBroken;
  private int opened;
  private long nanos;

  private ReopeningKey key() throws KeyFileException {
    return new ReopeningKey(Actors.v(1), "pkcs11:token=adn", this::open, () -> nanos);
  }

  private Signer open() {
    opened++;
    if (exitCode != ExitCode.DONE) {
      throw new OperatorError(exitCode, "The reason.");
    }
    isBroken = false;
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return Actors.v(1);
      }

      @Override
      public Signature sign(Bytes message) {
        if (isBroken) {
          throw new OperatorError(ExitCode.NOT_READY, "Gone.");
        }
        return SIGNED;
      }
    };
  }

  private static void refuses(Signer key, String code) {
    assertThatThrownBy(() -> key.sign(MESSAGE))
        .hasMessageNotContaining("The reason.") // a node shows the refusal in public
        .isInstanceOfSatisfying(
            SignerRefused.class, refused -> assertThat(refused.rejection().code()).isEqualTo(code));
  }

  @Test
  void aTokenThatIsAwayAtTheStartIsAskedOncePerPause() throws KeyFileException {
    exitCode = ExitCode.NOT_READY;
    Signer key = key();
    refuses(key, SignerRefused.TOKEN_AWAY);
    assertThat(opened).isEqualTo(1);
    exitCode = ExitCode.DONE;
    nanos += ReopeningKey.PAUSE.toNanos();
    assertThat(key.sign(MESSAGE)).isEqualTo(SIGNED);
  }

  @Test
  void aBrokenSessionCostsNoSignature() throws KeyFileException {
    Signer key = key();
    isBroken = true;
    assertThat(List.of(key.sign(MESSAGE), key.sign(MESSAGE))).containsOnly(SIGNED);
    assertThat(opened).isEqualTo(2);
  }

  @Test
  void aWrongPinOrKeyEndsOnlyAStart() throws KeyFileException {
    Signer key = key();
    isBroken = true;
    exitCode = ExitCode.USAGE;
    refuses(key, SignerRefused.UNKNOWN_KEY);
    assertThatThrownBy(this::key).isInstanceOf(OperatorError.class);
  }
}
