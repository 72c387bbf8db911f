package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of keys in PKCS#11 tokens. See {@link RemovedDefence}. */
final class TokenDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "TOKEN_WRONG_PIN_ONCE",
              "crypto.PinGuardTest#aRejectedPinReachesTheTokenOnce",
              edit("crypto.PinGuard", "!rejected.containsKey(offer)", "true")),
          row(
              "TOKEN_RETRY_PAUSE",
              "cli.keyload.ReopeningKeyTest#aTokenThatIsAwayAtTheStartIsAskedOncePerPause",
              edit("cli.keyload.ReopeningKey", ">= PAUSE.toMillis()", ">= 0")));

  private TokenDefences() {}
}
