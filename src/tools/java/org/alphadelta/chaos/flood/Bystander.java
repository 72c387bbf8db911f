package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A well-behaved newcomer that connects to one victim again and again during a flood. It shows that
 * the victim still answers on its peer port.
 */
final class Bystander implements FloodAttack {
  private static final long START_MILLIS = 50;
  private static final long PAUSE_MILLIS = 2_000;

  /** Each failure is followed by a pause, so this many take a minute or more. */
  private static final int MAX_FAILURES = 30;

  private final BooleanSupplier floodHasBegun;
  private int failures;
  private int visits;

  Bystander(BooleanSupplier floodHasBegun) {
    this.floodHasBegun = floodHasBegun;
  }

  @Override
  public void run(AttackSession session) throws InterruptedException {
    if (!floodHasBegun.getAsBoolean()) {
      session.pause(START_MILLIS);
      return;
    }
    visits++;
    try {
      ping(session);
      failures = 0;
      session.recordDefenceOutcome(true, "answered a new peer during the flood");
    } catch (IOException failure) {
      if (++failures >= MAX_FAILURES) {
        // Equal reports are recorded once, and the checker may excuse an earlier one.
        session.recordDefenceOutcome(
            false,
            "%s (visit %s: %s)"
                .formatted(Event.DefenceTested.UNANSWERED, visits, failure.getMessage()));
      }
    }
    session.pause(PAUSE_MILLIS);
  }

  private static void ping(AttackSession session) throws IOException {
    try (WireClient connection = session.handshake()) {
      connection.send(new PeerMessage.Ping(1));
      while (true) {
        if (connection.next() instanceof PeerMessage.Pong) {
          return;
        }
      }
    }
  }
}
