package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** A scenario that is being changed. */
public final class ScenarioDraft {
  public String name;
  public String about;
  public long seed;
  public Scenario.Network network;
  public int transfersPerSecond;
  public String workload;
  public List<Rule> rules;
  public List<Scenario.Joiner> joiners;
  public Optional<Scenario.Calm> calm;
  public Scenario.End end;
  public Scenario.Expectations expect;
  public Deployment deployment;
  public List<OperationCall> operations;

  private ScenarioDraft(Scenario original) {
    name = original.name();
    about = original.about();
    seed = original.seed();
    network = original.network();
    transfersPerSecond = original.transfersPerSecond();
    workload = original.workload();
    rules = original.rules();
    joiners = original.joiners();
    calm = original.calm();
    end = original.end();
    expect = original.expect();
    deployment = original.deployment();
    operations = original.operations();
  }

  /** Returns a changed copy of a scenario. */
  public static Scenario of(Scenario original, Consumer<ScenarioDraft> change) {
    ScenarioDraft d = new ScenarioDraft(original);
    change.accept(d);
    return new Scenario(
        d.name,
        d.about,
        d.seed,
        d.network,
        d.transfersPerSecond,
        d.workload,
        d.rules,
        d.joiners,
        d.calm,
        d.end,
        d.expect,
        d.deployment,
        d.operations);
  }

  /** Gives the new place of a height on a chain. */
  public interface Move {
    long height(ChainName chain, long old);
  }

  /** Moves the heights of the rules, of the calm period and of the end. Open ends stay open. */
  public void moveHeights(Move move) {
    rules =
        rules.stream()
            .map(
                rule ->
                    withMovedHeights(rule, old -> move.height(rule.window().heightChain(), old)))
            .toList();
    calm =
        calm.map(
            old -> new Scenario.Calm(move.height(ChainName.ALPHA, old.height()), old.atLatest()));
    end = end.withHeight(move.height(ChainName.ALPHA, end.height()));
  }

  private static Rule withMovedHeights(Rule rule, LongUnaryOperator move) {
    Window window = rule.window();
    long last = window.heights().last();
    Span heights =
        new Span(
            move.applyAsLong(window.heights().first()),
            last == Long.MAX_VALUE ? last : move.applyAsLong(last));
    return new Rule(
        rule.id(),
        rule.does(),
        rule.actor(),
        new Window(window.chain(), heights, window.rounds()),
        rule.at().map(at -> at.fromHeight(at.height().stream().map(move).findFirst())),
        rule.duration(),
        rule.chance(),
        rule.arguments());
  }
}
