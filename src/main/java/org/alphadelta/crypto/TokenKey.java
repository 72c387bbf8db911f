package org.alphadelta.crypto;

import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKA_EC_POINT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKM_EDDSA;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_CRYPTOKI_ALREADY_INITIALIZED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_INCORRECT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_LEN_RANGE;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_PIN_LOCKED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_USER_ALREADY_LOGGED_IN;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKU_USER;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.xipki.pkcs11.wrapper.AttributeVector;
import org.xipki.pkcs11.wrapper.Mechanism;
import org.xipki.pkcs11.wrapper.PKCS11Exception;
import org.xipki.pkcs11.wrapper.PKCS11Module;
import org.xipki.pkcs11.wrapper.Session;
import org.xipki.pkcs11.wrapper.Slot;
import org.xipki.pkcs11.wrapper.StaticLogger;
import org.xipki.pkcs11.wrapper.Token;

/**
 * An Ed25519 key in a PKCS#11 token, such as a hardware security module. A token knows nothing of
 * heights and signs any message, so the caller must guard against double signing. The session stays
 * open for the life of the process. Thread-safe.
 */
public final class TokenKey implements Signer {
  /** Is not the signing bytes of any purpose, so its signature is worthless. */
  private static final Bytes PROBE = Bytes.utf8("adn/probe");

  /**
   * The place of a key.
   *
   * @param module the vendor's PKCS#11 library
   * @param token the token's label
   * @param label the label of both halves of the key pair
   */
  public record Location(Path module, String token, String label) {
    @Override
    public String toString() {
      return "key '" + label + "' in token '" + token + "'";
    }
  }

  private final Location location;
  private final Session session;
  private final long handle;
  private final PublicKey publicKey;

  private TokenKey(Location location, Session session) throws PKCS11Exception {
    this.location = location;
    this.session = session;
    this.handle = find(AttributeVector.newPrivateKey(), "private");
    byte[] point =
        session
            .getAttrValues(find(AttributeVector.newPublicKey(), "public"), CKA_EC_POINT)
            .ecPoint();
    // Tokens return the point either bare or as a DER octet string, which has two more bytes.
    if (point == null
        || (point.length != PublicKey.LENGTH && point.length != PublicKey.LENGTH + 2)) {
      throw OperatorError.usage(
          "The " + location + " is not an Ed25519 key. Choose or create one that is.");
    }
    this.publicKey =
        new PublicKey(Bytes.between(point, point.length - PublicKey.LENGTH, point.length));
  }

  /**
   * Logs in, finds the key, and checks that its signatures are valid.
   *
   * @throws OperatorError with exit code 2 if the module, PIN or key is wrong, so that a service
   *     manager does not retry until the token locks; with 13 if the token is not present
   */
  public static TokenKey open(Location location, Passphrase pin) {
    try {
      Session session = token(location).openSession(false);
      logIn(session, location, pin);
      TokenKey key = new TokenKey(location, session);
      if (!Ed25519.verifier().verify(key.publicKey, PROBE, key.signInToken(PROBE))) {
        throw OperatorError.usage(
            "The two halves of the "
                + location
                + " do not belong together. Give each key pair its own label.");
      }
      return key;
    } catch (PKCS11Exception failure) {
      throw OperatorError.usage(
          "Cannot use the "
              + location
              + " for Ed25519: the module reports "
              + failure.getErrorName()
              + ".");
    }
  }

  private static Token token(Location location) throws PKCS11Exception {
    List<String> labels = new ArrayList<>();
    for (Slot slot : module(location.module()).getSlotList(true)) {
      Token token = slot.getToken();
      String label = token.getTokenInfo().getLabel().strip();
      if (label.equals(location.token())) {
        return token;
      }
      if (!label.isEmpty()) {
        labels.add("'" + label + "'");
      }
    }
    throw new OperatorError(
        ExitCode.NOT_READY,
        "There is no token '"
            + location.token()
            + "'. The module has "
            + (labels.isEmpty() ? "none" : String.join(", ", labels))
            + ". Check the label, and that the token is present.");
  }

  private static PKCS11Module module(Path library) throws PKCS11Exception {
    StaticLogger.setLogger(new SilentTokenLogger());
    PKCS11Module module;
    try {
      module = PKCS11Module.getInstance(library.toString());
    } catch (IOException | LinkageError | IllegalStateException failure) {
      throw OperatorError.usage(
          "Cannot load "
              + library
              + " as a PKCS#11 module ("
              + reason(failure)
              + "). Give the path of the token's library.");
    }
    try {
      module.initialize();
    } catch (PKCS11Exception failure) {
      if (failure.getErrorCode() != CKR_CRYPTOKI_ALREADY_INITIALIZED) {
        throw OperatorError.usage(
            library
                + " does not start: it reports "
                + failure.getErrorName()
                + ". Check the module's own configuration.");
      }
    }
    return module;
  }

  /** For a library of another kind, the wrapper's message is random bytes and not the loader's. */
  private static String reason(Throwable failure) {
    String text = String.valueOf(failure.getMessage()).strip();
    return failure instanceof IOException && !text.contains(": ")
        ? "it is a library of another kind"
        : text;
  }

  private static void logIn(Session session, Location location, Passphrase pin)
      throws PKCS11Exception {
    try {
      session.login(CKU_USER, pin.characters());
    } catch (PKCS11Exception failure) {
      long code = failure.getErrorCode();
      if (code == CKR_PIN_INCORRECT || code == CKR_PIN_LEN_RANGE) {
        throw OperatorError.usage(
            "The PIN of token '"
                + location.token()
                + "' is wrong. Correct it before you try again, because a token locks after a few attempts.");
      }
      if (code == CKR_PIN_LOCKED) {
        throw OperatorError.usage(
            "The PIN of token '"
                + location.token()
                + "' is locked. Unlock it with the vendor's tool.");
      }
      if (code != CKR_USER_ALREADY_LOGGED_IN) {
        throw failure;
      }
    }
  }

  private long find(AttributeVector kind, String half) throws PKCS11Exception {
    long[] found = session.findObjectsSingle(kind.label(location.label()), 2);
    if (found.length != 1) {
      throw OperatorError.usage(
          "Token '"
              + location.token()
              + "' has "
              + (found.length == 0 ? "no " : "more than one ")
              + half
              + " key with the label '"
              + location.label()
              + "'. Check the label.");
    }
    return found[0];
  }

  @Override
  public PublicKey publicKey() {
    return publicKey;
  }

  /**
   * Signs in the token.
   *
   * @throws OperatorError with exit code 13 if the token fails; a new process opens a new session
   */
  @Override
  public Signature sign(Bytes message) {
    try {
      return signInToken(message);
    } catch (PKCS11Exception failure) {
      throw new OperatorError(
          ExitCode.NOT_READY,
          "Cannot sign with the "
              + location
              + ": the module reports "
              + failure.getErrorName()
              + ". Check the token, and start again.");
    }
  }

  private synchronized Signature signInToken(Bytes message) throws PKCS11Exception {
    return Signature.of(session.signSingle(new Mechanism(CKM_EDDSA), handle, message.toArray()));
  }
}
