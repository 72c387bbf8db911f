package org.alphadelta.node.p2p;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.log.LogCode;

/**
 * Makes the signatures of validator keys that connections need. It has its own threads, because a
 * remote signer may be slow or away. Each connection has at most one request under way.
 */
public record KeySigning(Executor threads) {
  /** The delay before a signer that was away is asked again. */
  static final Duration RETRY = Duration.ofMillis(200);

  /** The delay before a signer that has refused is asked again. */
  static final Duration RETRY_REFUSED = Duration.ofSeconds(5);

  /**
   * The outcome of a request.
   *
   * @param retry the time after which to ask again; empty if everything is signed
   */
  public record Signed<T>(List<T> results, Optional<Duration> retry) {}

  public static KeySigning of(ActorSystem<?> system) {
    return new KeySigning(
        system.dispatchers().lookup(DispatcherSelector.fromConfig("adn-key-signing-dispatcher")));
  }

  /**
   * Runs each signing task, and passes the results to {@code then} on another thread.
   *
   * @param isNeeded is asked before each task, so that closed connections cost no signature
   */
  public <T> void signInBackground(
      List<Supplier<T>> tasks, BooleanSupplier isNeeded, Consumer<Signed<T>> then) {
    threads.execute(
        () -> {
          List<T> results = new ArrayList<>();
          Duration retry = RETRY_REFUSED;
          try {
            for (Supplier<T> task : tasks) {
              if (!isNeeded.getAsBoolean()) {
                break;
              }
              try {
                results.add(task.get());
              } catch (SignerUnavailable away) {
                retry = RETRY;
              } catch (SignerRefused refused) {
                LogCode.PEER_DETAIL.log(
                    "the signer has refused to prove a key: {}", refused.getMessage());
              }
            }
          } finally {
            then.accept(
                new Signed<>(
                    results,
                    results.size() < tasks.size() ? Optional.of(retry) : Optional.empty()));
          }
        });
  }
}
