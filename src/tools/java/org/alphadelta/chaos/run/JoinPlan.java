package org.alphadelta.chaos.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.supervisor.JoinRun;
import org.alphadelta.chaos.supervisor.OwnValidator;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.consensus.signing.SignRecord;

/** A scenario that a user's own validator can run alone in the user's own network. */
public record JoinPlan(OwnValidator validator, Scenario scenario, ChaosCatalog catalog) {
  /**
   * A finished run.
   *
   * @param raised the signing states that had to be raised above the node's own last signature
   */
  public record Joined(Outcome outcome, List<SignRecord> raised) {}

  /**
   * Reads a scenario for a validator.
   *
   * @throws OperatorError with exit code 2 and a line for each part that the node cannot do alone
   */
  public static JoinPlan read(OwnValidator validator, ScenarioSource source, ChaosCatalog catalog) {
    ChainParameters chain = validator.genesis().alpha().parameters().chain();
    Scenario scenario =
        ScenarioReader.readForOneValidator(
            source.name(),
            source.text(),
            catalog.names(),
            Duration.ofMillis(chain.blockIntervalMillis()),
            read -> new JoinPlan(validator, read, catalog).refusals());
    return new JoinPlan(validator, scenario, catalog);
  }

  private List<String> refusals() {
    Roster roster = validator.roster(scenario);
    List<String> refusals = new ArrayList<>();
    for (Rule rule : scenario.rules()) {
      findRefusal(rule, roster).ifPresent(why -> refusals.add(rule.id() + ": " + why));
    }
    return refusals;
  }

  private Optional<String> findRefusal(Rule rule, Roster roster) {
    CatalogEntry entry = entry(rule);
    if (rule.does().equals(Adversary.TWIN)) {
      return Optional.of("A twin needs a second node. Use 'adn chaos run' for it.");
    }
    if (FloodKind.of(rule).filter(kind -> kind.has(FloodKind.Trait.PUBLIC_PORT)).isPresent()) {
      return Optional.of("The peers' HTTP ports are not known. Use 'adn chaos run' for it.");
    }
    if (!entry.runsOn().contains(Mode.REAL)) {
      return Optional.of("It runs only in the simulator. Use 'adn chaos run' for it.");
    }
    if (entry.needs().contains(CatalogEntry.Need.GOVERNOR)
        && roster.find(rule.actor().orElseThrow()).orElseThrow().part() != Roster.Part.GOVERNOR) {
      return Optional.of("It needs a governor, and this validator is not one.");
    }
    return namedNodes(rule, entry)
        .filter(name -> roster.find(name).isEmpty())
        .findFirst()
        .map(
            name ->
                "No validator of this network is "
                    + name
                    + ". Choose from "
                    + String.join(", ", roster.nodes().stream().map(Roster.Node::name).toList())
                    + ".");
  }

  private CatalogEntry entry(Rule rule) {
    return catalog.names().entryOf(rule);
  }

  private static Stream<String> namedNodes(Rule rule, CatalogEntry entry) {
    List<String> names = new ArrayList<>(rule.at().flatMap(Trigger::by).stream().toList());
    for (Parameter parameter : entry.parameters()) {
      rule.arguments().sides(parameter.name()).forEach(names::addAll);
      if (parameter.type() == Parameter.Type.NODE || parameter.type() == Parameter.Type.NODES) {
        rule.arguments().text(parameter.name()).ifPresent(names::add);
        names.addAll(rule.arguments().list(parameter.name()));
      }
    }
    return names.stream();
  }

  /** Returns whether a behaviour works outside the node's own connections. */
  private boolean opensSockets() {
    return scenario.rules().stream().anyMatch(rule -> !entry(rule).runsOn().contains(Mode.ENGINE));
  }

  /**
   * Runs the validator, and writes all files of the run's directory.
   *
   * @param file the scenario's file or name, for the command line that repeats the run
   */
  public Joined run(String file, RunDirectory directory, BooleanSupplier stop, Consumer<String> say)
      throws IOException, InterruptedException {
    Files.writeString(directory.scenario(), ScenarioWriter.write(scenario));
    Checker checker = catalog.checkerOfOneNode(scenario);
    List<SignRecord> raised;
    try (HistoryFile.Writer out = HistoryFile.openWriter(directory.history())) {
      RunHistory history = new RunHistory();
      history.subscribe(out.andThen(checker));
      JoinRun.Options options =
          new JoinRun.Options(directory.path(), catalog.jars(), opensSockets(), stop, say);
      raised = new JoinRun(validator, scenario, history, options).run();
    }
    List<String> again = List.of("join", "--home", validator.layout().root().toString(), file);
    Outcome outcome =
        new Outcome(
            scenario,
            Mode.REAL,
            checker.result(),
            Optional.of(directory),
            ShellLine.chaos(again, catalog.given()));
    return new Joined(ScenarioRunner.of(catalog).writeReports(outcome), raised);
  }

  /** Checks the history of an earlier run again, as it is on disk. */
  public static Result checkHistory(Scenario scenario, Path history, ChaosCatalog catalog) {
    Checker checker = catalog.checkerOfOneNode(scenario);
    HistoryFile.read(history, checker);
    return checker.result();
  }
}
