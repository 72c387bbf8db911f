package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;

/** Judges a scenario by its text alone. It names the violated property, or none. */
record FakeRunner(Function<Scenario, Optional<String>> violation) implements Runner {
  static FakeRunner failingIf(Predicate<Scenario> fails) {
    return new FakeRunner(
        scenario -> fails.test(scenario) ? Optional.of("agreement") : Optional.empty());
  }

  static Scenario read(String text) {
    Stream<CatalogEntry> faults =
        Stream.concat(
            Stream.of(NetworkFault.values()).map(NetworkFault::entry),
            Stream.of(HostFault.values()).map(HostFault::entry));
    return ScenarioReader.read(
        "test", text, new Catalog(Stream.concat(faults, behaviours().stream()).toList()));
  }

  static List<CatalogEntry> behaviours() {
    return Stream.of("mute", "amnesia", "equivocate-votes")
        .map(
            name ->
                new CatalogEntry(
                    name,
                    CatalogEntry.Category.BEHAVIOUR,
                    "",
                    "",
                    CatalogEntry.EVERYWHERE,
                    List.of(),
                    Set.of()))
        .toList();
  }

  static boolean has(Scenario scenario, String does) {
    return scenario.rules().stream().anyMatch(rule -> rule.does().equals(does));
  }

  @Override
  public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
    reader.accept(new Entry(0, 0, new Event.CalmStarted()));
    List<Result.PropertyResult> violated =
        violation.apply(scenario).stream()
            .map(name -> new Result.PropertyResult(name, "", Verdict.INVALID, 1, List.of()))
            .toList();
    return new Result(
        violated.isEmpty() ? Verdict.VALID : Verdict.INVALID, "", violated, List.of());
  }
}
