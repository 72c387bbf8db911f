package org.alphadelta.health;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.journal.MissCause;
import org.alphadelta.runtime.Hang;

/**
 * The recent observations that could explain missed heights. An episode lasts until nothing has
 * been observed for a while, so catching up after an outage belongs to that outage. Values are
 * immutable.
 *
 * @param untilMillis the monotonic time at which the episode ends without a further observation
 */
public record Episode(List<Seen> seen, long untilMillis) {
  public static final Episode NONE = new Episode(List.of(), Long.MIN_VALUE);

  /** How long a node may take to vote again after an obstacle has gone. */
  public static final long AFTERMATH_MILLIS = 5_000;

  /** The same for the database, after which a machine must first take the seat. */
  private static final long DATABASE_AFTERMATH_MILLIS = 15_000;

  /** A longer stretch is more than bad timing. */
  private static final int MAX_LATE_HEIGHTS = 3;

  /** An obstacle, and for how long it was observed. */
  public record Seen(MissCause cause, String detail, long millis) {}

  /**
   * Returns what keeps this node from voting now. A cause comes before its possible effects.
   *
   * @param isolation a sentence if the node receives messages from too few validators
   * @param millis the time that this sample stands for
   */
  public static Optional<Seen> obstacle(
      HealthSnapshot facts, Optional<String> isolation, long millis) {
    Optional<HealthSnapshot.Signer> signer = facts.machine().signer();
    Map<MissCause, Optional<String>> found = new LinkedHashMap<>();
    found.put(MissCause.DISK, facts.machine().hang().filter(Hang::isOfDisk).map(Hang::sentence));
    found.put(MissCause.DATABASE, facts.seat().flatMap(HealthSnapshot.Seat::trouble));
    found.put(MissCause.UNKNOWN, facts.machine().hang().filter(Hang::isStuck).map(Hang::sentence));
    found.put(MissCause.PEERS, isolation);
    found.put(
        MissCause.SIGNER,
        signer
            .filter(remote -> !remote.connected())
            .map(away -> "the remote signer is not connected")
            .or(() -> signer.flatMap(HealthSnapshot.Signer::refusal).map(Rejection::sentence)));
    found.put(
        MissCause.BEHIND,
        Optional.of("it was switching to new chains")
            .filter(any -> facts.upgrades().pending().isPresent() || facts.awaited().isPresent()));
    return found.entrySet().stream()
        .flatMap(one -> one.getValue().map(why -> new Seen(one.getKey(), why, millis)).stream())
        .findFirst();
  }

  /** Adds an observation that ends at a monotonic time. */
  public Episode with(Seen next, long nowMillis) {
    Seen sum =
        find(next.cause())
            .map(old -> new Seen(next.cause(), next.detail(), old.millis() + next.millis()))
            .orElse(next);
    long aftermath =
        next.cause() == MissCause.DATABASE ? DATABASE_AFTERMATH_MILLIS : AFTERMATH_MILLIS;
    return new Episode(
        Stream.concat(without(next.cause()).seen.stream(), Stream.of(sum)).toList(),
        Math.max(untilMillis, nowMillis + aftermath));
  }

  Episode without(MissCause cause) {
    return new Episode(seen.stream().filter(one -> one.cause() != cause).toList(), untilMillis);
  }

  Optional<Seen> find(MissCause cause) {
    return seen.stream().filter(one -> one.cause() == cause).findFirst();
  }

  /** Keeps the main cause for the aftermath, but lets any new obstacle outweigh it. */
  Episode reported() {
    return new Episode(
        ranked().limit(1).map(main -> new Seen(main.cause(), main.detail(), 0)).toList(),
        untilMillis);
  }

  boolean isReported(MissCause cause) {
    return find(cause).filter(one -> one.millis() == 0).isPresent();
  }

  /** Returns the obstacle that lasted longest. Its detail names the others. */
  Seen verdict(long heights) {
    Seen main =
        ranked()
            .findFirst()
            .orElse(
                new Seen(heights > MAX_LATE_HEIGHTS ? MissCause.UNKNOWN : MissCause.LATE, "", 0));
    Stream<String> others =
        ranked()
            .skip(1)
            .filter(one -> one.cause() != MissCause.BEHIND && one.millis() > 0)
            .map(one -> "also seen: " + one.cause().label());
    String detail =
        Stream.concat(Stream.of(main.detail()), others)
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    return new Seen(main.cause(), detail, main.millis());
  }

  private Stream<Seen> ranked() {
    return seen.stream()
        .sorted(
            Comparator.comparingLong(one -> one.cause() == MissCause.BEHIND ? 1 : -one.millis()));
  }
}
