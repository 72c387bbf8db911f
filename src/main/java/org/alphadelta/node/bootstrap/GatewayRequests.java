package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.core.Cid;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.ipfs.Fault;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.ipfs.IpfsUrl;
import org.alphadelta.node.runtime.RateLimiter;

/**
 * Decides when to ask the IPFS gateways for parameter files that peers have not supplied. A
 * <i>search</i> asks the gateways for one file, outside the actor.
 *
 * <p>Any member can propose files that nobody has, and replace them at will. Searches for such
 * files therefore share a rate limit, and start in the order in which they became due. The files
 * that this validator needs for its own vote or upgrade are <i>urgent</i>. They are exempt from the
 * rate limit, and have their own slots.
 */
final class GatewayRequests {
  private static final int TICKS_PER_SECOND = 1000 / ParameterRequests.TICK_MILLIS;

  /** The head start of the peers. The pause doubles after each failed search for a file. */
  static final int FIRST_PAUSE_TICKS = 5 * TICKS_PER_SECOND;

  static final int LONGEST_PAUSE_TICKS = 60 * TICKS_PER_SECOND;

  /** The rate limit: a burst of {@link #BURST} searches, and then one in this many ticks. */
  static final int TICKS_PER_SEARCH = 10 * TICKS_PER_SECOND;

  static final int BURST = 8;

  /** The most urgent searches at a time, and the most others. Each holds one file in memory. */
  static final int SLOTS = 4;

  /** Starts a search without blocking, and returns an action that cancels it. */
  interface Searcher {
    Runnable start(Cid cid);
  }

  /** What a search reports to the actor. */
  sealed interface Report {}

  record Failed(Gateways.Failure failure) implements Report {}

  record Ended(Cid cid, Optional<Gateways.Fetched> file) implements Report {}

  private record Schedule(long dueTick, int pauseTicks) {}

  private record Search(boolean isUrgent, Runnable cancel) {}

  private record Complaint(IpfsUrl gateway, Fault fault) {}

  private final Optional<Searcher> searcher;
  private final Consumer<Gateways.Failure> log;
  private final Map<Cid, Schedule> schedules = new LinkedHashMap<>();
  private final Map<Cid, Search> running = new HashMap<>();

  /** The faults that have been logged since the last time that no file was missing. */
  private final Set<Complaint> logged = new HashSet<>();

  private final RateLimiter<Searcher> limiter =
      new RateLimiter<>(
          Duration.ofMillis((long) TICKS_PER_SEARCH * ParameterRequests.TICK_MILLIS), BURST);
  private long ticks;

  /**
   * Creates a schedule without any files.
   *
   * @param searcher empty if no gateway is configured
   * @param log receives the failures that are news
   */
  GatewayRequests(Optional<Searcher> searcher, Consumer<Gateways.Failure> log) {
    this.searcher = searcher;
    this.log = log;
  }

  /** Creates the schedule of an actor, which must pass each report on to {@link #onReport}. */
  static GatewayRequests of(Gateways gateways, ActorRef<Report> actor) {
    return new GatewayRequests(
        gateways.isEmpty()
            ? Optional.empty()
            : Optional.of(createThreadedSearcher(gateways, actor)),
        failure ->
            LogCode.GOVERNANCE_GATEWAY_FAILED
                .with("gateway", failure.gateway())
                .with("cid", failure.cid())
                .log("{}; the node keeps trying all its sources", failure.sentence()));
  }

  /**
   * Returns a searcher that gives each search a thread. It reports {@link Ended} even on cancel.
   */
  private static Searcher createThreadedSearcher(Gateways gateways, ActorRef<Report> actor) {
    return cid -> {
      Runnable search =
          () -> {
            Optional<Gateways.Fetched> file = Optional.empty();
            try {
              file = gateways.fetch(cid, failure -> actor.tell(new Failed(failure)));
            } catch (InterruptedException cancelled) {
              Thread.currentThread().interrupt();
            } finally {
              actor.tell(new Ended(cid, file));
            }
          };
      return Thread.ofPlatform().daemon().name("adn-ipfs").start(search)::interrupt;
    };
  }

  /**
   * Advances time by {@link ParameterRequests#TICK_MILLIS}. Starts the searches that are due, and
   * cancels those for files that are no longer missing.
   */
  void tick(List<Cid> missing, Predicate<Cid> isUrgent) {
    ticks++;
    schedules.keySet().retainAll(Set.copyOf(missing));
    running.forEach(
        (cid, search) -> {
          if (!schedules.containsKey(cid)) {
            search.cancel().run();
          }
        });
    if (missing.isEmpty()) {
      logged.clear();
    }
    missing.forEach(cid -> schedules.putIfAbsent(cid, newSchedule(FIRST_PAUSE_TICKS)));
    schedules.entrySet().stream()
        .filter(file -> file.getValue().dueTick() <= ticks && !running.containsKey(file.getKey()))
        .sorted(Comparator.comparingLong(file -> file.getValue().dueTick()))
        .map(Map.Entry::getKey)
        .forEachOrdered(cid -> startIfAllowed(cid, isUrgent.test(cid)));
  }

  private void startIfAllowed(Cid cid, boolean isUrgent) {
    long busy = running.values().stream().filter(other -> other.isUrgent() == isUrgent).count();
    if (searcher.isEmpty() || busy >= SLOTS) {
      return;
    }
    if (isUrgent || limiter.tryAcquire(searcher.get(), ticks * ParameterRequests.TICK_MILLIS)) {
      running.put(cid, new Search(isUrgent, searcher.get().start(cid)));
    }
  }

  /** Handles the report of a search, and returns the file if the report holds one. */
  Optional<Gateways.Fetched> onReport(Report report) {
    return switch (report) {
      case Failed(Gateways.Failure failure) -> {
        if (schedules.containsKey(failure.cid())
            && logged.add(new Complaint(failure.gateway(), failure.fault()))) {
          log.accept(failure);
        }
        yield Optional.empty();
      }
      case Ended(Cid cid, Optional<Gateways.Fetched> file) -> {
        onSearchEnded(cid);
        yield file;
      }
    };
  }

  /** Frees the slot of a search, and schedules the next one in case the file stays missing. */
  private void onSearchEnded(Cid cid) {
    running.remove(cid);
    schedules.computeIfPresent(
        cid, (same, last) -> newSchedule(Math.min(2 * last.pauseTicks(), LONGEST_PAUSE_TICKS)));
  }

  void cancelAll() {
    running.values().forEach(search -> search.cancel().run());
  }

  private Schedule newSchedule(int pauseTicks) {
    return new Schedule(ticks + pauseTicks, pauseTicks);
  }
}
