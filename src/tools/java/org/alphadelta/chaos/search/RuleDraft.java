package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.Labeled;

/** Builds a rule, or a changed copy of one. */
final class RuleDraft {
  private final String does;
  private String id;
  private Optional<String> actor = Optional.empty();
  private Window window = Window.EVERYWHERE;
  private Optional<Trigger> at = Optional.empty();
  private Optional<Duration> duration = Optional.empty();
  private double chance = 1;
  private Arguments arguments = Arguments.NONE;

  RuleDraft(String does) {
    this.does = does;
    this.id = does;
  }

  RuleDraft(Labeled fault) {
    this(fault.label());
  }

  RuleDraft(Rule original) {
    does = original.does();
    id = original.id();
    actor = original.actor();
    window = original.window();
    at = original.at();
    duration = original.duration();
    chance = original.chance();
    arguments = original.arguments();
  }

  /**
   * Returns {@code rules} and {@code more}, behaviours first and grouped by node as in a file. Each
   * new rule gets the first default id that is free.
   */
  static List<Rule> mergeWithFreshIds(List<Rule> rules, List<Rule> more) {
    List<Rule> all = new ArrayList<>(rules);
    Set<String> taken = new HashSet<>();
    rules.forEach(rule -> taken.add(rule.id()));
    for (Rule rule : more) {
      RuleDraft draft = new RuleDraft(rule);
      int ordinal = 0;
      do {
        draft.id = Rule.defaultId(rule.does(), rule.actor(), ++ordinal);
      } while (!taken.add(draft.id));
      all.add(draft.build());
    }
    all.sort(
        Comparator.comparing((Rule rule) -> rule.actor().isEmpty())
            .thenComparing(rule -> rule.actor().orElse("")));
    return all;
  }

  RuleDraft byActor(String node) {
    actor = Optional.of(node);
    return this;
  }

  RuleDraft inWindow(Window where) {
    window = where;
    return this;
  }

  RuleDraft heights(Span heights) {
    return inWindow(new Window(window.chain(), heights, window.rounds()));
  }

  RuleDraft rounds(Span rounds) {
    return inWindow(new Window(window.chain(), window.heights(), rounds));
  }

  RuleDraft at(Trigger trigger) {
    at = Optional.of(trigger);
    return this;
  }

  RuleDraft lasting(Duration time) {
    duration = Optional.of(time);
    return this;
  }

  RuleDraft during(Span operations) {
    return with(Rule.DURING, new Arguments.Range(operations));
  }

  RuleDraft withChancePercent(int percent) {
    chance = percent / 100.0;
    return this;
  }

  RuleDraft with(String name, Arguments.Value value) {
    arguments = arguments.with(name, value);
    return this;
  }

  RuleDraft with(String name, List<String> words) {
    return with(name, new Arguments.Words(words));
  }

  RuleDraft with(String name, Duration time) {
    return with(name, new Arguments.Time(time));
  }

  RuleDraft withFlag(String name) {
    return with(name, new Arguments.Flag(true));
  }

  RuleDraft onNode(String node) {
    return with("node", new Arguments.Text(node));
  }

  RuleDraft ofKinds(MessageKind... kinds) {
    return with("kind", Stream.of(kinds).map(MessageKind::label).toList());
  }

  Rule build() {
    return new Rule(id, does, actor, window, at, duration, chance, arguments);
  }
}
