package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.Signer;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;

/**
 * One period of a flood attack. All attackers start when this object is constructed and stop at
 * {@link #close}.
 *
 * <p>Attackers outside the committee connect from 127.0.1.0/24, and the Byzantine validator
 * connects from 127.0.2.4. Honest nodes use other addresses.
 */
final class FloodBurst implements AutoCloseable {
  private static final long RECONNECT_MILLIS = 20;
  private static final int UNTRUSTED_ADDRESSES = 254;
  private static final long STACK_BYTES = 256 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final CountDownLatch over = new CountDownLatch(1);
  private final AtomicLong handled = new AtomicLong();
  private final List<AttackSession> sessions = new ArrayList<>();

  FloodBurst(FloodResources resources, FloodKind kind, FloodAttack attack) throws IOException {
    for (LiveMember victim : resources.victims()) {
      for (int i = 0; i < kind.untrustedPeers(); i++) {
        byte last = (byte) (1 + sessions.size() % UNTRUSTED_ADDRESSES);
        sessions.add(session(resources, victim, new byte[] {127, 0, 1, last}, Optional.empty()));
      }
      for (int i = 0; i < kind.members(); i++) {
        Optional<Signer> member = Optional.of(resources.fourth().validatorKeys());
        sessions.add(session(resources, victim, new byte[] {127, 0, 2, 4}, member));
      }
    }
    Thread.Builder threads = Thread.ofPlatform().daemon().name("flood").stackSize(STACK_BYTES);
    sessions.forEach(session -> threads.start(() -> attack(attack, session)));
  }

  private AttackSession session(
      FloodResources resources, LiveMember victim, byte[] from, Optional<Signer> validator)
      throws IOException {
    return new AttackSession(
        victim,
        resources.pair(),
        new AttackSession.Attacker(
            InetAddress.getByAddress(from), KeyPair.generate(RANDOM), validator),
        over,
        handled);
  }

  private static void attack(FloodAttack attack, AttackSession session) {
    try {
      while (session.isActive()) {
        try {
          attack.at(session);
        } catch (IOException refused) {
          session.pause(RECONNECT_MILLIS);
        } finally {
          session.disconnect();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the number of messages or connections that the attacked nodes have handled so far. */
  long handled() {
    return handled.get();
  }

  /** Closes all connections. Bytes that the attacked nodes have not read yet are discarded. */
  @Override
  public void close() {
    over.countDown();
    sessions.forEach(AttackSession::disconnect);
  }
}
