package org.alphadelta.node.api.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;

/**
 * Holds back the response to an accepted request with {@code Prefer: wait=SECONDS} (RFC 7240, 4.3)
 * until its outcome is known. The request has left all queues by then, and its time is not charged.
 * It keeps its place in {@link RequestSlots}, so only half of the port's requests, and half of a
 * remote client's, may wait. Any other request is answered at once. This class is thread-safe.
 */
public final class WaitingRequests {
  public static final String PREFER = "Prefer";
  public static final String APPLIED = "Preference-Applied";

  /** The longest wait. Common proxies give up on a response after a minute. */
  public static final int MAX_SECONDS = 30;

  /** How often a waiting request checks its connection. The outcome wakes it at once. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  private static final Pattern WAIT =
      Pattern.compile("(?i)(?:^|,)\\s*+wait\\s*+=\\s*+(\"?)(\\d{1,18})\\1\\s*+(?:[,;]|$)");

  private final int total;
  private final int perClient;
  private final Map<Client, List<Awaitable.Wait>> waits = new HashMap<>();
  private int count;

  WaitingRequests(ClientPolicy policy) {
    this.total = policy.requests() / 2;
    this.perClient = policy.requestsPerClient() / 2;
  }

  /**
   * Returns the seconds to wait for a {@code Prefer} header. A preference that is not understood
   * gives 0.
   */
  static long parseSeconds(Optional<String> header) {
    return header
        .map(WAIT::matcher)
        .filter(Matcher::find)
        .map(found -> Math.min(MAX_SECONDS, Digits.toLong(found.group(2))))
        .orElse(0L);
  }

  /**
   * Returns the response to send in place of {@code first}, after waiting if the client asks and
   * may.
   */
  Answer awaitOutcomeIfRequested(Answer first, Exchange exchange) throws IOException {
    // A large response holds one of the few places in LargeAnswers.
    if (first.awaitable().isEmpty() || first.body().length() > LargeAnswers.BYTES) {
      return first;
    }
    long seconds = parseSeconds(exchange.header(PREFER));
    ClientConnection connection = exchange.connection();
    Optional<Awaitable.Wait> admitted =
        seconds == 0
            ? Optional.empty()
            : tryBeginWait(connection.client(), first.awaitable().get());
    if (admitted.isEmpty()) {
      return first;
    }
    try (Awaitable.Wait wait = admitted.get()) {
      connection.setActivity(Activity.STREAMING);
      long deadline = MonotonicClock.system().nanos() + TimeUnit.SECONDS.toNanos(seconds);
      while (!wait.await(CHECK_INTERVAL.toNanos())) {
        if (MonotonicClock.system().nanos() - deadline >= 0
            || connection.isDismissed()
            || connection.isPortClosing()
            || exchange.detectAbandonment()) {
          break;
        }
      }
      connection.setActivity(Activity.SERVED);
      return responseAfterWait(wait, first, seconds);
    } catch (InterruptedException e) {
      throw new InterruptedIOException("the connection was closed");
    } finally {
      removeWait(connection.client(), admitted.get());
    }
  }

  /** Like {@link #awaitOutcomeIfRequested}, for a request that has not come over a connection. */
  static Answer awaitOutcomeWithoutConnection(Answer first, Optional<String> prefer) {
    long seconds = parseSeconds(prefer);
    if (first.awaitable().isEmpty() || seconds == 0) {
      return first;
    }
    try (Awaitable.Wait wait = first.awaitable().get().beginWait()) {
      wait.await(TimeUnit.SECONDS.toNanos(seconds));
      return responseAfterWait(wait, first, seconds);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return first;
    }
  }

  private static Answer responseAfterWait(Awaitable.Wait wait, Answer first, long seconds) {
    return wait.answer().orElse(first).withHeader(APPLIED, "wait=" + seconds);
  }

  /**
   * At the total limit, the client with the most waits gives up its oldest, so that a few addresses
   * cannot make all others poll.
   */
  private synchronized Optional<Awaitable.Wait> tryBeginWait(Client client, Awaitable outcome) {
    int own = waits.getOrDefault(client, List.of()).size();
    if (!client.isLocal() && own >= perClient) {
      return Optional.empty();
    }
    if (count >= total) {
      List<Awaitable.Wait> most =
          waits.values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
      if (most.size() <= own + 1) {
        return Optional.empty();
      }
      most.removeFirst().end();
      count--;
    }
    Awaitable.Wait wait = outcome.beginWait();
    waits.computeIfAbsent(client, any -> new ArrayList<>()).add(wait);
    count++;
    return Optional.of(wait);
  }

  private synchronized void removeWait(Client client, Awaitable.Wait wait) {
    List<Awaitable.Wait> own = waits.get(client);
    if (own != null && own.remove(wait)) {
      count--;
      if (own.isEmpty()) {
        waits.remove(client);
      }
    }
  }
}
