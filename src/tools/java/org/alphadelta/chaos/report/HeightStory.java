package org.alphadelta.chaos.report;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.chaos.report.MessageLog.Copy;
import org.alphadelta.chaos.report.MessageLog.Flight;
import org.alphadelta.chaos.report.MessageLog.Place;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;

/** What happened at one height, as the rows of a message diagram. */
final class HeightStory {
  /** Copies of a statement that leave a node within this time are one broadcast. */
  private static final int BROADCAST_MILLIS = 20;

  /** What became of a message on its way to one node. */
  enum Fate {
    DELIVERED,
    LOST,
    WITHHELD,
    UNDER_WAY
  }

  /** {@code explanation} says when the message arrived, or which rule stopped it. */
  record Arrow(String to, Fate fate, String explanation) {}

  sealed interface Row {
    long millis();
  }

  /** A statement that one node sent to several. {@code lie} is what a behaviour did to it. */
  record Broadcast(
      long millis,
      String from,
      MessageLog.Statement statement,
      List<Arrow> arrows,
      Optional<String> lie)
      implements Row {}

  record Decision(long millis, String node, Hash block) implements Row {}

  record Remark(long millis, String node, String text) implements Row {}

  private final Set<String> behaviours;
  private final RunTimeline timeline;
  private final MessageLog messages;

  HeightStory(Scenario scenario, RunTimeline timeline, MessageLog messages) {
    this.behaviours =
        scenario.rules().stream()
            .filter(rule -> rule.actor().isPresent())
            .map(Rule::id)
            .collect(Collectors.toSet());
    this.timeline = timeline;
    this.messages = messages;
  }

  /**
   * Returns the decided height at which the most rules acted. Among equals, it is the one with the
   * fewest messages.
   */
  Optional<Place> findHeightWithMostRules() {
    SetMultimap<Place, String> rules = HashMultimap.create();
    messages.tamperings().forEach((copy, what) -> rules.put(copy.place(), what.rule()));
    Multiset<Place> traffic = HashMultiset.create();
    messages.flights().forEach(flight -> traffic.add(flight.copy.place()));
    return timeline.blocks.stream()
        .map(block -> new Place(block.chain(), block.height()))
        .distinct()
        .filter(traffic::contains)
        .min(
            Comparator.comparingInt((Place at) -> -rules.get(at).size())
                .thenComparing(Place::chain)
                .thenComparingInt(
                    at -> rules.containsKey(at) ? traffic.count(at) : -traffic.count(at)));
  }

  /**
   * Returns the rows of a height in the order of time. A message that repeats a delivered one is
   * left out.
   */
  List<Row> rows(Place place) {
    List<Broadcast> broadcasts = new ArrayList<>();
    Set<Copy> sent = new HashSet<>();
    Set<Copy> delivered = new HashSet<>();
    for (Flight flight : messages.flights().filter(f -> f.copy.place().equals(place)).toList()) {
      sent.add(flight.copy);
      if (!delivered.contains(flight.copy)) {
        addToBroadcast(broadcasts, flight.sentMillis, flight.copy, toArrow(flight));
      }
      flight.deliveredMillis.ifPresent(millis -> delivered.add(flight.copy));
    }
    for (var tampered : messages.tamperings().entrySet()) {
      Copy copy = tampered.getKey();
      MessageLog.Tampering what = tampered.getValue();
      if (copy.place().equals(place)
          && !sent.contains(copy)
          && !timeline.roster.isHonest(copy.from())) {
        Arrow withheld = new Arrow(copy.to(), Fate.WITHHELD, "withheld by " + what.rule());
        addToBroadcast(broadcasts, what.millis(), copy, withheld);
      }
    }
    List<Row> rows = new ArrayList<>(broadcasts);
    timeline.blocks.stream()
        .filter(block -> block.chain() == place.chain() && block.height() == place.height())
        .forEach(block -> rows.add(new Decision(block.millis(), block.node(), block.block())));
    long first = rows.stream().mapToLong(Row::millis).min().orElse(0);
    long last = rows.stream().mapToLong(Row::millis).max().orElse(0);
    timeline.notes.stream()
        .filter(note -> first <= note.millis() && note.millis() <= last)
        .forEach(note -> rows.add(new Remark(note.millis(), note.node(), note.text())));
    rows.sort(Comparator.comparingLong(Row::millis));
    return rows;
  }

  private static Arrow toArrow(Flight flight) {
    String to = flight.copy.to();
    if (flight.deliveredMillis.isPresent()) {
      long millis = flight.deliveredMillis.getAsLong() - flight.sentMillis;
      return new Arrow(to, Fate.DELIVERED, "arrived after " + millis + " ms");
    }
    return flight
        .lostTo
        .map(rule -> new Arrow(to, Fate.LOST, "lost to " + rule))
        .orElseGet(() -> new Arrow(to, Fate.UNDER_WAY, "still under way at the end"));
  }

  /** Adds an arrow to the broadcast that it belongs to, or starts a new broadcast. */
  private void addToBroadcast(List<Broadcast> broadcasts, long millis, Copy copy, Arrow arrow) {
    Optional<String> lie =
        Optional.ofNullable(messages.tamperings().get(copy))
            .filter(what -> behaviours.contains(what.rule()))
            .map(MessageLog.Tampering::rule);
    for (Broadcast earlier : broadcasts.reversed()) {
      if (earlier.from().equals(copy.from())
          && earlier.statement().equals(copy.statement())
          && earlier.lie().equals(lie)
          && Math.abs(millis - earlier.millis()) <= BROADCAST_MILLIS) {
        earlier.arrows().add(arrow);
        return;
      }
    }
    broadcasts.add(
        new Broadcast(millis, copy.from(), copy.statement(), new ArrayList<>(List.of(arrow)), lie));
  }
}
