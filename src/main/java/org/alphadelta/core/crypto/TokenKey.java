package org.alphadelta.core.crypto;

import static com.google.common.base.Strings.lenientFormat;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKA_EC_POINT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKA_ID;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKA_KEY_TYPE;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKA_LABEL;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKK_EC_EDWARDS;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKM_EDDSA;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_ARGUMENTS_BAD;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_KEY_FUNCTION_NOT_PERMITTED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_KEY_TYPE_INCONSISTENT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_MECHANISM_INVALID;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.xipki.pkcs11.wrapper.AttributeVector;
import org.xipki.pkcs11.wrapper.Mechanism;
import org.xipki.pkcs11.wrapper.PKCS11Exception;
import org.xipki.pkcs11.wrapper.Session;

/** An Ed25519 key pair in one session with a PKCS#11 token. Not thread-safe. */
final class TokenKey {
  /** Is not the signing bytes of any purpose, so its signature is worthless. */
  private static final Bytes PROBE = Bytes.utf8("adn/probe");

  /** The most public keys with one id that are tried. */
  private static final int MAX_CANDIDATES = 64;

  private static final Set<Long> UNFIT =
      Set.of(
          CKR_ARGUMENTS_BAD,
          CKR_MECHANISM_INVALID,
          CKR_KEY_TYPE_INCONSISTENT,
          CKR_KEY_FUNCTION_NOT_PERMITTED);

  private final TokenUri uri;
  private final Session session;
  private final long handle;
  private final PublicKey publicKey;

  /**
   * Finds both halves. Fails with exit code 2 unless the URI names exactly one Ed25519 pair.
   *
   * @param known the public key that the caller expects. If it fits, the token's is not read,
   *     because ipkcs11wrapper 1.0.9 can spoil that. After another key, it takes the first bytes of
   *     a bare key that begins with {@code 04 1e} for a DER header, and cuts them off.
   */
  TokenKey(TokenUri uri, Session session, Optional<PublicKey> known) throws PKCS11Exception {
    this.uri = uri;
    this.session = session;
    this.handle = requirePrivateKeyHandle(uri, session);
    this.publicKey = findMatchingPublicKey(known);
  }

  private static long requirePrivateKeyHandle(TokenUri uri, Session session)
      throws PKCS11Exception {
    AttributeVector wanted = AttributeVector.newPrivateKey();
    uri.get("object").ifPresent(label -> wanted.label(label.utf8()));
    uri.get("id").ifPresent(id -> wanted.id(id.toArray()));
    long[] found = session.findObjectsSingle(wanted, 2);
    if (found.length != 1) {
      throw OperatorError.usage(
          lenientFormat(
              "The token has %s private key for %s. Check the object and the id.",
              found.length == 0 ? "no" : "more than one", uri));
    }
    return found[0];
  }

  /** The halves share their CKA_ID. Their labels may differ, and count only if there is no id. */
  private PublicKey findMatchingPublicKey(Optional<PublicKey> known) throws PKCS11Exception {
    AttributeVector own = session.getAttrValues(handle, CKA_ID, CKA_LABEL, CKA_KEY_TYPE);
    if (!Objects.equals(own.keyType(), CKK_EC_EDWARDS)) {
      throw unfitKeyError("it is a key of another type");
    }
    AttributeVector wanted =
        own.id() != null && own.id().length > 0
            ? AttributeVector.newPublicKey().id(own.id())
            : AttributeVector.newPublicKey().label(own.label());
    Signature probe = signUnchecked(PROBE);
    if (known.filter(key -> Ed25519.verifier().verify(key, PROBE, probe)).isPresent()) {
      return known.get();
    }
    for (long candidate : session.findObjectsSingle(wanted, MAX_CANDIDATES)) {
      Optional<PublicKey> key = readPoint(candidate);
      if (key.isPresent() && Ed25519.verifier().verify(key.get(), PROBE, probe)) {
        return key.get();
      }
    }
    throw OperatorError.usage(
        "The token has no public key that belongs to "
            + uri
            + ". Store it with the same CKA_ID as the private key.");
  }

  /** Tokens return the point either bare or as a DER octet string, which has two more bytes. */
  private Optional<PublicKey> readPoint(long object) throws PKCS11Exception {
    return Optional.ofNullable(session.getAttrValues(object, CKA_EC_POINT).ecPoint())
        .filter(point -> point.length == PublicKey.LENGTH || point.length == PublicKey.LENGTH + 2)
        .map(
            point ->
                new PublicKey(
                    Bytes.copyOfRange(point, point.length - PublicKey.LENGTH, point.length)));
  }

  PublicKey publicKey() {
    return publicKey;
  }

  /**
   * Verifies the result, because a wrong signature in the signing state could never be replaced.
   */
  Signature sign(Bytes message) throws PKCS11Exception {
    Signature signature = signUnchecked(message);
    if (!Ed25519.verifier().verify(publicKey, message, signature)) {
      throw unfitKeyError("it has made an invalid signature");
    }
    return signature;
  }

  private Signature signUnchecked(Bytes message) throws PKCS11Exception {
    try {
      byte[] signature = session.signSingle(new Mechanism(CKM_EDDSA), handle, message.toArray());
      if (signature.length != Signature.LENGTH) {
        throw unfitKeyError("its signatures have " + signature.length + " bytes");
      }
      return Signature.of(signature);
    } catch (PKCS11Exception failure) {
      if (UNFIT.contains(failure.getErrorCode())) {
        throw unfitKeyError("the module reports " + failure.getErrorName());
      }
      throw failure;
    }
  }

  private OperatorError unfitKeyError(String reason) {
    return OperatorError.usage(
        "Cannot use "
            + uri
            + " for Ed25519: "
            + reason
            + ". Choose another key or token; see docs/tasks/remote-signer.md.");
  }
}
