package org.alphadelta.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.run.RunDirectory;

/** The history and the logs of a run on real processes, as they concern one rule. */
record AttackRecord(RunDirectory directory, List<Event> events, String rule) {
  static List<Event> read(RunDirectory directory) {
    List<Event> events = new ArrayList<>();
    HistoryFile.read(directory.history(), entry -> events.add(entry.event()));
    return events;
  }

  private <E extends Event> Stream<E> all(Class<E> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  private Stream<Event.RuleFired> fired() {
    return all(Event.RuleFired.class).filter(one -> one.rule().equals(rule));
  }

  void assertFired() {
    assertThat(fired()).as("actions of %s", rule).isNotEmpty();
  }

  /** Asserts that a lie has reached an honest node, and returns all such nodes. */
  Set<String> assertArrived() {
    Roster roster = all(Event.RunStarted.class).findFirst().orElseThrow().roster();
    Set<Transmission> lies =
        fired().flatMap(one -> one.subject().stream()).collect(Collectors.toSet());
    Set<String> victims =
        all(Event.MessageDelivered.class)
            .map(one -> one.sent().transmission())
            .filter(lies::contains)
            .map(Transmission::to)
            .filter(roster::isHonest)
            .collect(Collectors.toSet());
    assertThat(victims).as("nodes that the lies of %s have reached", rule).isNotEmpty();
    return victims;
  }

  /**
   * Asserts that a victim has disconnected the Byzantine node, with a reason that contains a match.
   */
  void assertGoodbye(String pattern) {
    Set<String> victims = assertArrived();
    String byzantine = fired().findFirst().orElseThrow().node();
    assertThat(
            all(Event.PeerDisconnected.class)
                .filter(one -> victims.contains(one.node()) && one.peer().equals(byzantine))
                .map(Event.PeerDisconnected::reason))
        .as("goodbyes for %s, expected %s", rule, pattern)
        .anyMatch(Pattern.compile(pattern).asPredicate());
  }

  /** Asserts that a line of a victim's log contains a match. */
  void assertLogged(String pattern) {
    assertThat(assertArrived().stream().flatMap(this::log))
        .as("logs of the victims of %s, expected %s", rule, pattern)
        .anyMatch(Pattern.compile(pattern).asPredicate());
  }

  /** Like {@link #assertLogged}, for a run without relays, which records no deliveries. */
  void assertLoggedByAddressee(String pattern) {
    assertThat(
            fired()
                .flatMap(one -> one.subject().stream())
                .map(Transmission::to)
                .distinct()
                .flatMap(this::log))
        .anyMatch(Pattern.compile(pattern).asPredicate());
  }

  private Stream<String> log(String node) {
    try {
      return Files.readAllLines(directory.path().resolve("logs").resolve(node + ".log")).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Asserts that the attacker has seen a victim defend itself in this way. */
  void assertDefence(String detail) {
    Set<String> victims = assertArrived();
    assertThat(all(Event.DefenceTested.class).filter(one -> one.rule().equals(rule)))
        .as("defences against %s", rule)
        .anyMatch(
            one -> one.held() && victims.contains(one.node()) && one.detail().contains(detail));
  }

  /**
   * Asserts that an attack through other connections has fired, and that its victim withstood it.
   */
  void assertServed(String detail) {
    assertFired();
    assertThat(all(Event.DefenceTested.class).filter(one -> one.rule().equals(rule)))
        .anyMatch(one -> one.held() && one.detail().contains(detail));
  }
}
