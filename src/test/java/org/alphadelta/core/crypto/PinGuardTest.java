package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKF_USER_PIN_COUNT_LOW;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_DEVICE_ERROR;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_DEVICE_REMOVED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_INCORRECT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_USER_ALREADY_LOGGED_IN;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.xipki.pkcs11.wrapper.PKCS11Exception;

class PinGuardTest {
  private final PinGuard guard = new PinGuard();
  private final List<String> offered = new ArrayList<>();

  private void logIn(String pin, long code, long flags) throws PKCS11Exception {
    PinGuard.Login login =
        text -> {
          offered.add(new String(text));
          throw new PKCS11Exception(code);
        };
    guard.logIn("adn", "1", Passphrase.of(pin), login, () -> flags);
  }

  @Test
  void aRejectedPinReachesTheTokenOnce() throws PKCS11Exception {
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> logIn("wrong", CKR_PIN_INCORRECT, 0))
          .isInstanceOf(OperatorError.class);
      assertThatThrownBy(() -> logIn("counted", CKR_DEVICE_ERROR, CKF_USER_PIN_COUNT_LOW))
          .isInstanceOf(OperatorError.class);
    }
    logIn("right", CKR_USER_ALREADY_LOGGED_IN, 0);
    assertThat(offered).containsExactly("wrong", "counted", "right");
  }

  @Test
  void aLoginThatAnOutageInterruptsIsRepeated() throws PKCS11Exception {
    assertThatThrownBy(() -> logIn("right", CKR_DEVICE_REMOVED, 0))
        .isInstanceOf(PKCS11Exception.class);
    logIn("right", CKR_USER_ALREADY_LOGGED_IN, 0);
    assertThat(offered).hasSize(2);
  }
}
