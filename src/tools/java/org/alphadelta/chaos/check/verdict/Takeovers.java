package org.alphadelta.chaos.check.verdict;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Durations;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Tells who took over in a cluster, and what it cost. The shared journal says when and why a
 * machine took the seat. The cost is measured on the validator's signatures. It judges nothing.
 */
final class Takeovers {
  /** A signature that has left a machine. */
  private record Signed(long millis, ChainName chain, Position at) {}

  private record Voted(String validator, ChainName chain, long height) {}

  private record Stop(long millis, Event.NodeStopped event) {}

  private final Map<String, NavigableMap<Long, Claim.Seat>> seats = new TreeMap<>();
  private final Map<String, List<Signed>> signed = new HashMap<>();
  private final Set<OwnMessage> seen = new HashSet<>();

  /**
   * The heights with a precommit, also one that only a certificate shows, as those of a validator
   * without peers.
   */
  private final Set<Voted> voted = new HashSet<>();

  private final List<Stop> stops = new ArrayList<>();

  void onEntry(Entry entry, RunFacts.News news, RunFacts run) {
    if (run.scenario().network().clustered().isEmpty()) {
      return;
    }
    for (Sighting one : news.sightings()) {
      if (one.message().position().step() == SigningStep.PRECOMMIT) {
        voted.add(new Voted(run.nameOf(one.message().author()), one.chain(), one.height()));
      }
    }
    switch (entry.event()) {
      case Event.JournalRead e when e.shared() -> recordSeatAcquisitions(e.node(), e.claims());
      case Event.JournalExported e -> recordSeatAcquisitions(e.node(), e.seats());
      case Event.NodeStopped e -> stops.add(new Stop(entry.millis(), e));
      case Event.MessageSent e -> {
        for (Sighting one : news.sightings()) {
          String author = run.nameOf(one.message().author());
          if (run.scenario().isInCluster(author) && seen.add(one.message())) {
            signed
                .computeIfAbsent(author, first -> new ArrayList<>())
                .add(new Signed(entry.millis(), one.chain(), one.message().position()));
          }
        }
      }
      default -> {}
    }
  }

  private void recordSeatAcquisitions(String validator, List<? extends Claim> claims) {
    for (Claim claim : claims) {
      if (claim instanceof Claim.Seat seat && seat.taken()) {
        seats.computeIfAbsent(validator, first -> new TreeMap<>()).put(seat.millis(), seat);
      }
    }
  }

  /** Returns each change of a cluster's holder, in the order of time. */
  List<Result.Takeover> results(RunFacts run) {
    List<Result.Takeover> all = new ArrayList<>();
    seats.forEach(
        (validator, taken) -> {
          List<Claim.Seat> terms = List.copyOf(taken.values());
          for (int i = 1; i < terms.size(); i++) {
            if (!terms.get(i).machine().equals(terms.get(i - 1).machine())) {
              all.add(measureTakeover(validator, terms.get(i - 1), terms.get(i), run));
            }
          }
        });
    all.sort(Comparator.comparingLong(Result.Takeover::millis));
    return all;
  }

  private Result.Takeover measureTakeover(
      String validator, Claim.Seat old, Claim.Seat next, RunFacts run) {
    Map<Boolean, List<Signed>> parts =
        signed.getOrDefault(validator, List.of()).stream()
            .collect(Collectors.partitioningBy(one -> one.millis() >= next.millis()));
    List<Signed> before = parts.getOrDefault(false, List.of());
    List<Signed> after = parts.getOrDefault(true, List.of());
    OptionalLong silentMillis = OptionalLong.empty();
    OptionalLong missedHeights = OptionalLong.empty();
    String cost;
    if (!run.recordsPeerMessages()) {
      cost = "Only relays would show what it cost.";
    } else if (before.isEmpty() || after.isEmpty()) {
      cost = "The validator sent no signature " + (after.isEmpty() ? "afterwards." : "before.");
    } else {
      Map<ChainName, Long> missed = countMissedHeights(validator, before, after);
      silentMillis = OptionalLong.of(after.getFirst().millis() - before.getLast().millis());
      missedHeights = OptionalLong.of(missed.values().stream().mapToLong(Long::longValue).sum());
      List<String> counts =
          missed.entrySet().stream()
              .map(
                  one ->
                      FindingPhrases.formatCount(one.getValue(), "height")
                          + " of "
                          + FindingPhrases.describeChain(one.getKey()))
              .toList();
      cost =
          "The validator sent no signature for %s, and missed %s."
              .formatted(
                  Durations.formatSeconds(silentMillis.getAsLong()),
                  counts.isEmpty() ? "no height" : FindingPhrases.formatList(counts));
    }
    String sentence =
        "%s took over from %s at %s, because %s%s. %s"
            .formatted(
                next.machine(),
                old.machine(),
                Durations.formatExact(next.millis()),
                FindingPhrases.withoutFinalPeriod(next.reason()),
                describeStop(old, next),
                cost);
    return new Result.Takeover(
        validator,
        old.machine(),
        next.machine(),
        next.millis(),
        silentMillis,
        missedHeights,
        sentence);
  }

  private String describeStop(Claim.Seat old, Claim.Seat next) {
    return stops.stream()
        .filter(
            stop ->
                stop.event().node().equals(old.machine())
                    && stop.millis() >= old.millis()
                    && stop.millis() <= next.millis())
        .findFirst()
        .map(
            stop ->
                " (%s at %s)"
                    .formatted(
                        stop.event().cause() == Event.StopCause.PLANNED
                            ? "stopped"
                            : stop.event().cause().label().replace('-', ' '),
                        Durations.formatExact(stop.millis())))
        .orElse("");
  }

  /**
   * Counts the heights without a precommit, between the last one sent before and the first after.
   */
  private Map<ChainName, Long> countMissedHeights(
      String validator, List<Signed> before, List<Signed> after) {
    Map<ChainName, Long> missed = new EnumMap<>(ChainName.class);
    for (ChainName chain : ChainName.values()) {
      OptionalLong last = precommittedHeights(before, chain).max();
      OptionalLong first = precommittedHeights(after, chain).min();
      if (last.isPresent() && first.isPresent()) {
        LongStream.range(last.getAsLong() + 1, first.getAsLong())
            .filter(height -> !voted.contains(new Voted(validator, chain, height)))
            .forEach(height -> missed.merge(chain, 1L, Long::sum));
      }
    }
    return missed;
  }

  private static LongStream precommittedHeights(List<Signed> signatures, ChainName chain) {
    return signatures.stream()
        .filter(one -> one.chain() == chain && one.at().step() == SigningStep.PRECOMMIT)
        .mapToLong(one -> one.at().height());
  }
}
