package org.alphadelta.core.crypto;

import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKF_USER_PIN_COUNT_LOW;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKF_USER_PIN_FINAL_TRY;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKF_USER_PIN_LOCKED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_EXPIRED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_INCORRECT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_INVALID;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_LEN_RANGE;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_LOCKED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_USER_ALREADY_LOGGED_IN;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.OperatorError;
import org.xipki.pkcs11.wrapper.PKCS11Exception;

/**
 * Never offers a token a PIN that it has rejected, for any of its keys, because a token locks after
 * a few attempts. Not thread-safe.
 */
final class PinGuard {
  private static final String WRONG =
      "is wrong. Correct it before you try again, because a token locks after a few attempts.";
  private static final Map<Long, String> VERDICTS =
      Map.of(
          CKR_PIN_INCORRECT, WRONG,
          CKR_PIN_INVALID, WRONG,
          CKR_PIN_LEN_RANGE, WRONG,
          CKR_PIN_EXPIRED, "has expired. Change it with the vendor's tool.",
          CKR_PIN_LOCKED, "is locked. Unlock it with the vendor's tool, and start again.");

  /** Calls {@code C_Login}. */
  interface Login {
    void attempt(char[] pin) throws PKCS11Exception;
  }

  /** Reads the flags of {@code C_GetTokenInfo}. */
  interface Flags {
    long read() throws PKCS11Exception;
  }

  /** The verdicts by the token's label, its serial number and the PIN. */
  private final Map<List<String>, String> rejected = new HashMap<>();

  /**
   * Logs in.
   *
   * @throws OperatorError with exit code 2 if the token rejects this PIN, or has done so before
   * @throws PKCS11Exception for a failure after which another attempt is safe
   */
  void logIn(String label, String serial, Passphrase pin, Login login, Flags flags)
      throws PKCS11Exception {
    List<String> offer = List.of(label, serial, new String(pin.characters()));
    if (!rejected.containsKey(offer)) {
      try {
        login.attempt(pin.characters());
        return;
      } catch (PKCS11Exception failure) {
        long code = failure.getErrorCode();
        if (code == CKR_USER_ALREADY_LOGGED_IN) {
          return;
        }
        if (!VERDICTS.containsKey(code) && !showsFailedAttempts(flags.read())) {
          throw failure;
        }
        rejected.put(
            offer,
            VERDICTS.getOrDefault(
                code,
                "may be wrong: the token reports "
                    + failure.getErrorName()
                    + " and a failed attempt. Check the PIN, and start again."));
      }
    }
    throw OperatorError.usage("The PIN of token '" + label + "' " + rejected.get(offer));
  }

  /** A module may report a wrong PIN with a code of its own. */
  private static boolean showsFailedAttempts(long flags) {
    return (flags & (CKF_USER_PIN_COUNT_LOW | CKF_USER_PIN_FINAL_TRY | CKF_USER_PIN_LOCKED)) != 0;
  }
}
