package org.alphadelta.api.routes;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Sha256;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.AdminEvent.AdminOutcome;
import org.alphadelta.journal.AdminEvent.AdminRequested;
import org.alphadelta.runtime.BoundedMap;
import org.alphadelta.runtime.RateLimiter;

/**
 * Journals every admin request that is not a GET, and refuses it to a read-only token. Thread-safe.
 *
 * <p>The request is durable before it is handled, so a crash can lose only its outcome. While the
 * journal cannot be written, only the {@link #URGENT} requests are handled, and their events wait
 * in memory.
 *
 * <p>Two limits bound the journal. Commands poll, so a request that has got the same answer twice
 * is only counted for a minute, unless the answer changes. And each request that yields no new id
 * uses up a budget, beyond which requests are counted and refused.
 */
public final class RequestAudit {
  /** An operator needs these most when something is wrong. */
  private static final Set<String> URGENT = Set.of(LogRoutes.SET, AccessRoutes.REVOKE);

  static final int BURST = 100;
  static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_REMEMBERED = 1_024;
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

  /** How long a request waits for a write that cannot change its answer. */
  private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

  private record Fingerprint(AdminRequested request, Hash body) {}

  private record Seen(AdminOutcome outcome, boolean isRepeated, long atMillis) {}

  private final Function<List<AdminEvent>, CompletionStage<Boolean>> journal;
  private final MonotonicClock clock;
  private final BoundedMap<Fingerprint, Seen> seen = new BoundedMap<>(MAX_REMEMBERED);
  private final BoundedMap<Call.Caller, Long> skipped = new BoundedMap<>(MAX_REMEMBERED);
  private final RateLimiter<String> budgets = new RateLimiter<>(INTERVAL, BURST);

  /** Takes a function that writes events, and tells whether they are durable. */
  public RequestAudit(
      Function<List<AdminEvent>, CompletionStage<Boolean>> journal, MonotonicClock clock) {
    this.journal = journal;
    this.clock = clock;
  }

  public List<HttpOperation> around(List<HttpOperation> routes) {
    return Json.list(routes, route -> route.handledBy(call -> handle(route, call)));
  }

  private Answer handle(HttpOperation route, Call call) {
    if (call.caller().isEmpty()) {
      return AdminTokens.unauthorized(); // revoked while the request was on its way
    }
    return route.method() == HttpOperation.Method.GET
        ? route.handler().handle(call)
        : change(route, call, call.caller().get());
  }

  private Answer change(HttpOperation route, Call call, Call.Caller caller) {
    PublicRequest request = new PublicRequest(route, call, caller);
    Fingerprint same = new Fingerprint(request.event(), Sha256.plain(call.body()));
    boolean isPoll = isPoll(same);
    if (!isPoll && !admits(caller, request)) {
      return refusal(
              Status.TOO_MANY_REQUESTS,
              "overloaded",
              "This token has repeated this kind of request too often. Try again in a minute.")
          .with("Retry-After", Long.toString(INTERVAL.toSeconds()));
    }
    boolean isUrgent = URGENT.contains(route.contract().id());
    boolean isJournaled =
        isPoll || write(List.of(request.event()), isUrgent ? SHORT_TIMEOUT : WRITE_TIMEOUT);
    Answer answer = Answer.of(Status.UNEXPECTED, "", Bytes.EMPTY); // if the handler throws
    try {
      if (caller.isReadOnly()) {
        answer =
            refusal(
                Status.FORBIDDEN,
                "read-only-token",
                "The token " + caller.name() + " is read-only. Use another token.");
      } else if (isJournaled || isUrgent) {
        answer = route.handler().handle(call);
      } else {
        answer =
            refusal(
                Status.UNAVAILABLE,
                "journal-unavailable",
                "The request cannot be journaled, so nothing was done. See 'adn status', and try again.");
      }
    } catch (ProblemException refused) {
      answer = refused.problem().answer();
    } finally {
      Optional<AdminOutcome> outcome = settle(caller, request, same, answer, isPoll, isJournaled);
      if (outcome.isPresent()) {
        write(
            isPoll ? List.of(request.event(), outcome.get()) : List.of(outcome.get()),
            SHORT_TIMEOUT);
      }
    }
    return answer;
  }

  private synchronized boolean isPoll(Fingerprint same) {
    return seen.get(same)
        .filter(last -> last.isRepeated() && clock.millis() - last.atMillis() < INTERVAL.toMillis())
        .isPresent();
  }

  private synchronized boolean admits(Call.Caller caller, PublicRequest request) {
    budgets.forgetIdle(clock.millis());
    boolean admits = budgets.allows(budget(caller, request), clock.millis());
    if (!admits) {
      skip(caller);
    }
    return admits;
  }

  /** Returns the outcome to journal, or empty if a poll has got its usual answer. */
  private synchronized Optional<AdminOutcome> settle(
      Call.Caller caller,
      PublicRequest request,
      Fingerprint same,
      Answer answer,
      boolean isPoll,
      boolean isJournaled) {
    AdminOutcome outcome = request.outcome(answer, 0);
    // Without an id, an equal answer does not show that nothing more has happened.
    boolean isTelling =
        outcome.isAccepted()
            ? outcome.result().isPresent()
            : !outcome.outcome().equals(AdminEvent.UNKNOWN);
    boolean isRepeated =
        isJournaled && isTelling && seen.get(same).map(Seen::outcome).equals(Optional.of(outcome));
    if (isPoll && isRepeated) {
      skip(caller);
      return Optional.empty();
    }
    seen.put(same, new Seen(outcome, isRepeated, clock.millis()));
    if (outcome.result().isEmpty() || isRepeated) {
      budgets.count(budget(caller, request), clock.millis());
    }
    long count = skipped.get(caller).orElse(0L);
    skipped.remove(caller);
    return Optional.of(request.outcome(answer, count));
  }

  /** Each operation has its own budget, so that a faulty payment script cannot prevent a vote. */
  private static String budget(Call.Caller caller, PublicRequest request) {
    return caller + (caller.isReadOnly() ? "" : request.event().operation());
  }

  private void skip(Call.Caller caller) {
    skipped.put(caller, skipped.get(caller).orElse(0L) + 1);
  }

  private boolean write(List<AdminEvent> events, Duration timeout) {
    try {
      return Boolean.TRUE.equals(
          Uninterruptibles.getUninterruptibly(
              journal.apply(events).toCompletableFuture(), timeout));
    } catch (ExecutionException | TimeoutException unconfirmed) {
      return false;
    }
  }

  private static Answer refusal(Status status, String code, String detail) {
    return Problem.of(status, code, detail, "").answer();
  }
}
