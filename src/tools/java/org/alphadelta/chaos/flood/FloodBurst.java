package org.alphadelta.chaos.flood;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.wire.Wanted;

/**
 * One period of a flood attack. All attackers start when this object is constructed and stop at
 * {@link #close}.
 *
 * <p>Attackers outside the committee connect from 127.0.1.0/24, and the Byzantine validator
 * connects from 127.0.2.4, or from 127.0.4.1 to 127.0.7.1 to grab slots. Honest nodes use other
 * addresses. A victim on another machine sees this machine's address.
 */
public final class FloodBurst implements AutoCloseable {
  private static final long RECONNECT_MILLIS = 20;
  private static final int UNTRUSTED_ADDRESSES = 254;
  private static final long STACK_BYTES = 256 * 1024;
  private static final SecureRandom RANDOM = new SecureRandom();

  /**
   * How a victim has responded to an attack, or to a {@link Bystander}.
   *
   * @param detail what it did, such as "closed a connection that never finished its handshake"
   */
  public record Defence(String node, boolean held, String detail) {}

  /** The results that all attackers of a burst share. */
  record Score(AtomicLong handled, Set<Defence> defences) {}

  private final CountDownLatch over = new CountDownLatch(1);
  private final Score score = new Score(new AtomicLong(), ConcurrentHashMap.newKeySet());
  private final List<AttackSession> sessions = new ArrayList<>();

  FloodBurst(FloodTarget target, List<Victim> victims, FloodKind kind, FloodAttack attack) {
    Wanted pair = new Wanted.Pair(target.pair());
    for (Victim victim : victims.stream().filter(kind::isTargetPortKnown).toList()) {
      for (int i = 0; i < kind.load().untrustedConnections(); i++) {
        String from = "127.0.1." + (1 + sessions.size() % UNTRUSTED_ADDRESSES);
        sessions.add(createSession(pair, victim, from, Optional.empty()));
      }
      for (int i = 0; i < kind.load().validatorConnections(); i++) {
        sessions.add(createSession(pair, victim, "127.0.2.4", Optional.of(target.key())));
      }
    }
    sessions.forEach(session -> startAttacker(attack, session));
  }

  /**
   * Starts a flood against a network that was not built for floods. Blocks while it signs the
   * messages, which can take seconds. A victim whose attacked port is unknown is left out. A {@link
   * Bystander} visits each victim on this machine, where it can have an address of its own.
   *
   * @param working gives the height that consensus is deciding on each chain, on any thread
   */
  public static FloodBurst start(
      FloodKind kind, FloodTarget target, List<Victim> victims, ToLongFunction<ChainKind> working) {
    FloodBurst burst =
        new FloodBurst(
            target,
            victims,
            kind,
            kind.createAttack(new FloodSupplies(target, Optional.empty(), working)));
    Wanted genesis = new Wanted.Unknown(target.pair().network(), target.pair().generation());
    // A validator that waits for its turn to propose has nothing to count yet.
    BooleanSupplier begun =
        () -> kind == FloodKind.FULL_BLOCKS || burst.countHandledByVictims() > 0;
    for (Victim victim : victims.stream().filter(Victim::isLocal).toList()) {
      AttackSession bystander = burst.createSession(genesis, victim, "127.0.3.1", Optional.empty());
      burst.sessions.add(bystander);
      startAttacker(new Bystander(begun), bystander);
    }
    return burst;
  }

  private static void startAttacker(FloodAttack attack, AttackSession session) {
    Thread.ofPlatform()
        .daemon()
        .name("flood")
        .stackSize(STACK_BYTES)
        .start(() -> attackUntilClosed(attack, session));
  }

  private AttackSession createSession(
      Wanted pair, Victim victim, String from, Optional<Signer> validator) {
    var attacker =
        new AttackSession.Attacker(
            InetAddresses.forString(from), KeyPair.generate(RANDOM), validator);
    return new AttackSession(victim, pair, attacker, over, score);
  }

  private static void attackUntilClosed(FloodAttack attack, AttackSession session) {
    try {
      while (session.isActive()) {
        try {
          attack.run(session);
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
  public long countHandledByVictims() {
    return score.handled().get();
  }

  /** Returns the distinct responses of the victims so far. */
  public Set<Defence> defenceOutcomes() {
    return Set.copyOf(score.defences());
  }

  /** Closes all connections. Bytes that the attacked nodes have not read yet are discarded. */
  @Override
  public void close() {
    over.countDown();
    sessions.forEach(AttackSession::disconnect);
  }
}
