package org.alphadelta.signer.client;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.signer.SignerMessage;

/**
 * Picks the one of several signers that gets a node's requests. Any choice is safe, because they
 * share their state, so this only keeps the wait short.
 *
 * <p>The choice changes only for a signer that is fitter. It does not depend on how long a request
 * takes, because with a slow etcd no request would ever be awaited to its end. Thread-safe.
 */
final class SignerChoice {
  /** How often each signer is pinged if there are several. */
  static final Duration PING_INTERVAL = Duration.ofMillis(75);

  /** A signer that has sent nothing for this long may be frozen or cut off. */
  private static final Duration SILENCE = Duration.ofMillis(250);

  /** Best first. */
  private enum Fitness {
    FIT,
    SLOW,
    CANNOT_SIGN,
    SILENT
  }

  /** Newest first. */
  private final List<SignerSession> sessions = new CopyOnWriteArrayList<>();

  /**
   * Once a signer has shared its state, one on files is never used. It may be a copy from before,
   * and would sign twice.
   */
  private boolean hasSeenShared;

  private final Supplier<PublicKey> validatorKey;
  private volatile Optional<SignerSession> current = Optional.empty();

  /** {@code validatorKey} supplies the key that the committee names. */
  SignerChoice(Supplier<PublicKey> validatorKey) {
    this.validatorKey = validatorKey;
  }

  Optional<SignerSession> current() {
    return current;
  }

  boolean isCurrent(SignerSession session) {
    return current.equals(Optional.of(session));
  }

  boolean hasSeveral() {
    return sessions.size() > 1;
  }

  /** Returns whether the signer of this name is connected, and can sign. */
  boolean canSignAt(String name) {
    return sessions.stream()
        .filter(one -> one.lastPong().etcd().filter(said -> said.signer().equals(name)).isPresent())
        .anyMatch(one -> judge(one).compareTo(Fitness.CANNOT_SIGN) < 0);
  }

  synchronized void add(SignerSession session) {
    sessions.addFirst(session);
    if (sessions.size() > 2 * SignerMessage.MAX_SIGNERS) {
      sessions.getLast().disconnect("too many signers have connected");
    }
    chooseFittest();
  }

  /** Returns false if the session was removed before. */
  synchronized boolean remove(SignerSession session) {
    boolean wasThere = sessions.remove(session);
    chooseFittest();
    return wasThere;
  }

  synchronized void chooseFittest() {
    Optional<SignerSession> before = current;
    hasSeenShared |= sessions.stream().anyMatch(SignerSession::isShared);
    Map<SignerSession, Fitness> judged =
        Maps.toMap(
            Iterables.filter(sessions, one -> one.isShared() || !hasSeenShared), this::judge);
    current =
        Stream.concat(before.stream(), sessions.stream())
            .filter(judged::containsKey)
            .min(Comparator.comparing(judged::get));
    if (!current.equals(before)) {
      before.ifPresent(SignerSession::abandonRequests);
    }
  }

  private Fitness judge(SignerSession session) {
    if (hasSeveral() && session.silence().compareTo(SILENCE) > 0) {
      return Fitness.SILENT;
    }
    if (!session.canSignWith(validatorKey.get())) {
      return Fitness.CANNOT_SIGN;
    }
    return session.isEtcdSlow() ? Fitness.SLOW : Fitness.FIT;
  }

  synchronized void disconnectAll(String reason) {
    List<SignerSession> all = List.copyOf(sessions);
    sessions.clear();
    current = Optional.empty();
    all.forEach(session -> session.disconnect(reason));
  }
}
