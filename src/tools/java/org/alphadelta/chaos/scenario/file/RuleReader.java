package org.alphadelta.chaos.scenario.file;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.governance.ChangeRules;

/** Reads the behaviours and faults of a scenario, and checks each against its catalogue entry. */
final class RuleReader {
  private static final List<String> COMMON_KEYS =
      List.of(
          "does",
          "at",
          "for",
          "heights",
          "rounds",
          "chain",
          "chance",
          "name",
          Rule.THROUGH_CALM,
          Rule.DURING);
  private static final List<String> TRIGGER_KEYS =
      List.of("height", "round", "signs", "step", "by", "change", "offset");
  private static final List<SigningStep> SIGNATURES =
      List.of(SigningStep.PROPOSAL, SigningStep.PREVOTE, SigningStep.PRECOMMIT);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9/#._ -]{0,79}");

  private final Catalog catalog;
  private final Cast cast;
  private final Set<Mode> modes;
  private final Map<Rule, ScenarioKey> read = new LinkedHashMap<>();
  private final Set<String> ids = new HashSet<>();

  RuleReader(Catalog catalog, Cast cast, Set<Mode> modes) {
    this.catalog = catalog;
    this.cast = cast;
    this.modes = modes;
  }

  /** Returns the rules that have been read, each with its place in the file. */
  Map<Rule, ScenarioKey> rules() {
    return read;
  }

  /** Reads the behaviours of a node, or the faults if {@code actor} is empty. */
  void readAll(ScenarioKey list, Optional<String> actor) {
    for (ScenarioKey element : list.elements()) {
      if (read.size() == ScenarioLimits.RULES) {
        element.reportProblem("A scenario may have at most " + ScenarioLimits.RULES + " rules.");
        return;
      }
      ScenarioKey rule = element.withKey("");
      if (!element.isBlock()) {
        element.reportWrongValue(
            "a rule such as { does = " + (actor.isPresent() ? "mute" : "drop") + " }");
      } else if (!rule.get("does").isGiven()) {
        rule.reportProblem("This rule needs 'does = NAME'. 'adn chaos list' shows the names.");
      } else {
        readRule(rule, findCatalogEntry(rule.get("does"), actor), actor);
      }
    }
  }

  private Optional<CatalogEntry> findCatalogEntry(ScenarioKey does, Optional<String> actor) {
    List<String> behaviours = catalog.names(Category.BEHAVIOUR);
    List<String> faults = catalog.names(Category.NETWORK_FAULT, Category.HOST_FAULT);
    List<String> own = actor.isPresent() ? behaviours : faults;
    for (String misplaced : actor.isPresent() ? faults : behaviours) {
      if (does.is(misplaced) && !own.contains(misplaced)) {
        does.reportProblem(
            actor.isPresent()
                ? "'" + misplaced + "' is a fault. Move this rule to 'faults'."
                : "'" + misplaced + "' is a behaviour. Move this rule to 'byzantine.NODE'.");
        return Optional.empty();
      }
    }
    for (CatalogEntry entry : catalog.entries()) {
      for (CatalogEntry.Kind kind : entry.kinds()) {
        if (!own.contains(kind.name()) && does.is(kind.name())) {
          does.reportProblem("Write 'does = %s, kind = %s'.".formatted(entry.name(), kind.name()));
          return Optional.empty();
        }
      }
    }
    return does.oneOf(actor.isPresent() ? "behaviour" : "fault", own).flatMap(catalog::find);
  }

  /** Reads a rule. The common keys are checked even if its kind is not known. */
  private void readRule(ScenarioKey field, Optional<CatalogEntry> kind, Optional<String> actor) {
    Window window =
        new Window(
            cast.parseChain(field.get("chain")),
            field.get("heights").span().orElse(Span.ALL),
            field.get("rounds").span().orElse(Span.ALL));
    Optional<Trigger> at = parseTrigger(field.get("at"), window);
    Optional<Duration> duration =
        field.get("for").duration(Duration.ofMillis(1), ScenarioLimits.RULE_DURATION);
    double chance = field.get("chance").probability().orElse(1.0);
    if (kind.isEmpty()) {
      return;
    }
    CatalogEntry entry = kind.get();
    String id = assignId(field, entry.name(), actor);
    Rule rule =
        new Rule(
            id, entry.name(), actor, window, at, duration, chance, parseArguments(field, entry));
    cast.checkNeedsAndModes(
        entry.narrowedBy(rule.arguments()), rule.node(), modes, field.get("does"));
    read.put(rule, field);
  }

  private String assignId(ScenarioKey field, String does, Optional<String> actor) {
    long before =
        read.keySet().stream()
            .filter(rule -> rule.does().equals(does) && rule.actor().equals(actor))
            .count();
    ScenarioKey name = field.get("name");
    Optional<String> given = name.text();
    if (given.filter(text -> !NAME.matcher(text).matches()).isPresent()) {
      name.reportWrongValue("at most 80 letters, digits, spaces and hyphens");
    }
    String id = given.orElse(Rule.defaultId(does, actor, (int) before + 1));
    if (!ids.add(id)) {
      name.reportProblem("Two rules are named '" + id + "'. Give this rule another 'name'.");
    }
    return id;
  }

  private Optional<Trigger> parseTrigger(ScenarioKey at, Window window) {
    if (!at.isBlock()) {
      return at.reportWrongValue("a position such as { height = 20 } or { signs = precommit }");
    }
    at.reportUnknownKeys(TRIGGER_KEYS);
    Optional<Long> height = at.get("height").number(1, ScenarioLimits.HEIGHT);
    Optional<Long> round = at.get("round").number(0, ScenarioLimits.NUMBER);
    Optional<SigningStep> signs = at.get("signs").parseEnumChoice("message", SIGNATURES);
    Optional<UpgradeStep> step =
        at.get("step").parseEnumChoice("step", List.of(UpgradeStep.values()));
    Optional<String> by = at.get("by").oneOf("node", cast.nodes());
    if (at.keys().stream().allMatch("by"::equals)) {
      at.reportProblem("'at' needs a height, a round, 'signs', 'step' or 'change'.");
    }
    if (step.isPresent() && cast.countUpgrades() == 0) {
      at.get("step").reportProblem("'at.step' names a step of an upgrade. " + Cast.UPGRADE_ADVICE);
    }
    if (step.isPresent() && (height.isPresent() || round.isPresent() || signs.isPresent())) {
      at.reportProblem("'at.step' cannot be combined with a height, a round or 'signs'.");
    }
    if (height.filter(first -> first > window.heights().last()).isPresent()) {
      at.reportProblem("'at.height' is above this rule's heights, so the rule would never start.");
    }
    return Optional.of(
        new Trigger(
            height.map(OptionalLong::of).orElse(OptionalLong.empty()),
            round.map(n -> OptionalInt.of(n.intValue())).orElse(OptionalInt.empty()),
            signs,
            step,
            by,
            parseAtChange(at, window)));
  }

  private Optional<Trigger.AtChange> parseAtChange(ScenarioKey at, Window window) {
    ScenarioKey change = at.get("change");
    if (!change.isGiven()) {
      if (at.get("offset").isGiven()) {
        at.reportProblem(
            "'at.offset' counts from a change. Add 'at.change = 1', or use 'at.height'.");
      }
      return Optional.empty();
    }

    if (cast.changes().isEmpty()) {
      change.reportProblem("'at.change' names a change of the committee. Add one to 'operations'.");
      return Optional.empty();
    }
    if (at.get("height").isGiven()
        || at.get("step").isGiven()
        || window.heightChain().kind() != ChainKind.ALPHA) {
      at.reportProblem(
          "'at.change' gives an Alpha height. Remove 'at.height', 'at.step' or 'chain'.");
    }
    // The block that schedules a change is the first to show its height.
    long offset =
        at.get("offset").number(1 - ChangeRules.DELAY_BLOCKS, ScenarioLimits.HEIGHT).orElse(0L);
    return change
        .number(1, cast.changes().size())
        .map(number -> new Trigger.AtChange(number.intValue(), offset));
  }

  private Arguments parseArguments(ScenarioKey rule, CatalogEntry entry) {
    Arguments arguments = new ArgumentReader(cast.nodes()).read(rule, entry, COMMON_KEYS);
    if (rule.get(Rule.THROUGH_CALM).flag().orElse(false)) {
      arguments = arguments.with(Rule.THROUGH_CALM, new Arguments.Flag(true));
    }
    Optional<Span> during = rule.get(Rule.DURING).span();
    if (during
        .filter(span -> span.first() < 1 || span.first() > cast.operations().size())
        .isPresent()) {
      rule.get(Rule.DURING)
          .reportProblem(
              "'during' counts the operations from 1, and this scenario has "
                  + cast.operations().size()
                  + ".");
    }
    return during.isEmpty()
        ? arguments
        : arguments.with(Rule.DURING, new Arguments.Range(during.get()));
  }
}
