package org.alphadelta.operator.backup;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.alphadelta.core.Bech32m;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningHold;

/**
 * A random name for one move of a validator. The new home makes the ticket, the old home writes it
 * into its last backup, and the restore uses it up. Only one home can therefore take a backup for
 * the validator's newest state, and only once. A ticket is not secret.
 *
 * @param text the ticket in Bech32m, whose checksum reveals a typing error
 */
public record MoveTicket(String text) {
  /** After this time, the validator may have been restored elsewhere from the same backup. */
  static final Duration LIFETIME = Duration.ofHours(24);

  private static final String PREFIX = "move";
  private static final int BYTES = 16;

  /**
   * Parses a ticket.
   *
   * @throws OperatorError with exit code 2 if it is mistyped
   */
  public static MoveTicket parse(String text) {
    if (Bech32m.decode(text).filter(decoded -> decoded.prefix().equals(PREFIX)).isEmpty()) {
      throw OperatorError.usage(
          "'" + text + "' is not a ticket. Copy it from 'adn backup ticket' on the new machine.");
    }
    return new MoveTicket(text.toLowerCase(Locale.ROOT));
  }

  /** Returns the home's unused ticket, or stores a new one. The caller must hold the lock. */
  public static MoveTicket readOrCreate(HomeLayout home, SecureRandom random) {
    SigningHold.Marker stored = SigningHold.of(home).pendingMoveMarker();
    if (stored.readLines().isEmpty()) {

      stored.set(List.of(Bech32m.encode(PREFIX, Bytes.random(BYTES, random))));
    }
    return parse(stored.readLines().getFirst());
  }
}
