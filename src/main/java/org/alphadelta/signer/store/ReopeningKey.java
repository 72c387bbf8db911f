package org.alphadelta.signer.store;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.log.LogCode;

/**
 * A key in a token that may go away and return. A request that finds the session broken opens a new
 * one. If that fails too, {@link #sign} throws {@link SignerRefused} with the reason. Thread-safe.
 */
public final class ReopeningKey implements Signer {
  /** How long a failure is repeated without asking the token. */
  static final Duration PAUSE = Duration.ofSeconds(1);

  /** Opens a session. Like the session, it fails with exit code 13 if the token is away. */
  public interface Opener {
    Signer open() throws KeyFileException;
  }

  private record Outage(Rejection reason, String details, long lastTriedMillis) {}

  private final PublicKey publicKey;

  /** Names the token in public, so without the paths of its module and its PIN. */
  private final String token;

  private final Opener opener;
  private final MonotonicClock clock;
  private Optional<Signer> session = Optional.empty();
  private volatile Optional<Outage> outage = Optional.empty();

  /** Tries the token once. Fails for a wrong PIN or key, but not for a token that is away. */
  public ReopeningKey(PublicKey publicKey, String token, Opener opener, MonotonicClock clock)
      throws KeyFileException {
    this.publicKey = publicKey;
    this.token = token;
    this.opener = opener;
    this.clock = clock;
    try {
      session = Optional.of(opener.open());
    } catch (OperatorError failure) {
      if (!isTokenUnavailable(failure)) {
        throw failure;
      }
      recordOutage(failure);
    }
  }

  @Override
  public PublicKey publicKey() {
    return publicKey;
  }

  @Override
  public synchronized Signature sign(Bytes message) {
    if (session.isPresent()) {
      try {
        return session.get().sign(message);
      } catch (OperatorError broken) {
        session = Optional.empty();
      }
    }
    if (outage.isEmpty() || clock.millis() - outage.get().lastTriedMillis() >= PAUSE.toMillis()) {
      try {
        return reopenAndSign(message);
      } catch (OperatorError | KeyFileException failure) {
        recordOutage(failure);
      }
    }
    throw new SignerRefused(outage.orElseThrow().reason());
  }

  @Override
  public Optional<Rejection> reasonUnableToSign() {
    return outage.map(Outage::reason);
  }

  private Signature reopenAndSign(Bytes message) throws KeyFileException {
    Signer opened = opener.open();
    Signature signature = opened.sign(message);
    if (outage.isPresent()) {
      LogCode.SIGNER_SERVING.log("the token of the key {} signs again", publicKey.hex());
    }
    session = Optional.of(opened);
    outage = Optional.empty();
    return signature;
  }

  private void recordOutage(Exception failure) {
    Rejection reason =
        Rejection.of(
            isTokenUnavailable(failure) ? SignerRefused.TOKEN_AWAY : SignerRefused.UNKNOWN_KEY,
            "The signer cannot use its token " + token + ". The signer's log says why.");
    String details = String.valueOf(failure.getMessage());
    // A node shows the reason in public, so only the log gets the module's words.
    if (!outage.map(Outage::details).equals(Optional.of(details))) {
      LogCode.SIGNER_KEY_UNUSABLE.log(
          "cannot sign with the key {} for now: {}", publicKey.hex(), details);
    }
    outage = Optional.of(new Outage(reason, details, clock.millis()));
  }

  private static boolean isTokenUnavailable(Exception failure) {
    return failure instanceof OperatorError error && error.exitCode() == ExitCode.NOT_READY;
  }
}
