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
 * The attackers of one kind at work, from construction until it is closed. Strangers dial from
 * 127.0.1.0/24, the member from 127.0.2.4; honest nodes have other addresses.
 */
final class FloodBurst implements AutoCloseable {
  private static final long AGAIN_MILLIS = 20;
  private static final int STRANGER_ADDRESSES = 254;
  private static final long STACK_BYTES = 256 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final CountDownLatch over = new CountDownLatch(1);
  private final AtomicLong handled = new AtomicLong();
  private final List<AttackSession> visits = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  FloodBurst(FloodResources arena, FloodKind kind, FloodAttack attack) throws IOException {
    for (LiveMember victim : arena.victims()) {
      for (int i = 0; i < kind.strangers(); i++) {
        byte last = (byte) (1 + visits.size() % STRANGER_ADDRESSES);
        visits.add(visit(arena, victim, new byte[] {127, 0, 1, last}, Optional.empty()));
      }
      for (int i = 0; i < kind.members(); i++) {
        Optional<Signer> member = Optional.of(arena.fourth().validatorKeys());
        visits.add(visit(arena, victim, new byte[] {127, 0, 2, 4}, member));
      }
    }
    for (AttackSession visit : visits) {
      Thread thread = new Thread(null, () -> attack(attack, visit), "flood", STACK_BYTES);
      thread.setDaemon(true);
      threads.add(thread);
    }
    threads.forEach(Thread::start);
  }

  private AttackSession visit(
      FloodResources arena, LiveMember victim, byte[] from, Optional<Signer> validator)
      throws IOException {
    return new AttackSession(
        victim,
        arena.pair(),
        new AttackSession.Attacker(
            InetAddress.getByAddress(from), KeyPair.generate(RANDOM), validator),
        over,
        handled);
  }

  private static void attack(FloodAttack attack, AttackSession visit) {
    try {
      while (visit.goesOn()) {
        try {
          attack.at(visit);
        } catch (IOException refused) {
          visit.pause(AGAIN_MILLIS);
        } finally {
          visit.hangUp();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** What the victims have handled so far. */
  long handled() {
    return handled.get();
  }

  /** Hangs up everywhere; bytes that no victim has read are lost. */
  @Override
  public void close() {
    over.countDown();
    visits.forEach(AttackSession::hangUp);
  }
}
