package org.alphadelta.chaos.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;

/** One simulated run of a scenario's text, with its history and the checker's result. */
record Run(List<Entry> entries, Result result) {
  private static final Behaviors BEHAVIORS = Behaviors.consensusAttacks().and(Attacks.behaviors());

  static Scenario scenario(String text) {
    List<CatalogEntry> all = new ArrayList<>(BEHAVIORS.entries());
    all.addAll(Checker.catalog());
    Stream.of(HostFault.values()).map(HostFault::entry).forEach(all::add);
    Stream.of(NetworkFault.values()).map(NetworkFault::entry).forEach(all::add);
    return ScenarioReader.read("test", text, new Catalog(all));
  }

  static Run of(String text) {
    return of(scenario(text), true, Engines.REAL);
  }

  static Run of(Scenario scenario, boolean caching, Engines engines) {
    VerificationCache cache = new VerificationCache(caching);
    Checker checker = new Checker(scenario, cache, List.of());
    List<Entry> entries = new ArrayList<>();
    RunHistory history = new RunHistory();
    history.subscribe(entries::add);
    history.subscribe(checker);
    Simulator.run(
        scenario, BEHAVIORS, history, new Simulator.Options(cache, engines, checker::isViolated));
    return new Run(entries, checker.result());
  }

  <E extends Event> List<E> events(Class<E> type) {
    return entries.stream().map(Entry::event).filter(type::isInstance).map(type::cast).toList();
  }

  /** Asserts that the run has finished and that the checker finds it valid. */
  Run valid() {
    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
    assertThat(entries.getLast().event()).isEqualTo(new Event.RunEnded(Event.EndCause.FINISHED));
    return this;
  }
}
