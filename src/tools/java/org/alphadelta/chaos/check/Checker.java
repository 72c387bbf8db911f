package org.alphadelta.chaos.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.SignatureVerifier;

/** Checks a history while it is written or read. */
public final class Checker implements Consumer<Entry> {
  private final Scenario scenario;
  private final Map<String, Long> fired = new HashMap<>();

  public Checker(Scenario scenario, SignatureVerifier verifier, List<Property> more) {
    this.scenario = scenario;
  }

  /** Returns the properties that are always checked, and the situations that can be expected. */
  public static List<CatalogEntry> catalog() {
    return Stream.of("two-proposals-in-a-round", "restart-while-locked")
        .map(
            name ->
                new CatalogEntry(
                    name,
                    CatalogEntry.Category.SOMETIMES,
                    name,
                    "",
                    CatalogEntry.BOTH,
                    List.of(),
                    Set.of()))
        .toList();
  }

  @Override
  public void accept(Entry entry) {
    if (entry.event() instanceof Event.RuleFired rule) {
      fired.merge(rule.rule(), 1L, Long::sum);
    }
  }

  /** Returns whether a property is violated, so that the run should stop. */
  public boolean violated() {
    return false;
  }

  public Result result() {
    return new Result(
        Verdict.UNKNOWN,
        "No property was checked.",
        List.of(),
        scenario.rules().stream()
            .map(r -> new Result.RuleCount(r.id(), r.does(), fired.getOrDefault(r.id(), 0L)))
            .toList());
  }
}
