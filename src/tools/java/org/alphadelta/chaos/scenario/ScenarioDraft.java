package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A scenario that is being changed. */
public final class ScenarioDraft {
  public String name;
  public String about;
  public long seed;
  public Scenario.Network network;
  public int transfersPerSecond;
  public List<Rule> rules;
  public List<Scenario.Joiner> joiners;
  public Optional<Scenario.Calm> calm;
  public Scenario.End end;
  public Scenario.Expectations expect;
  public Deployment deployment;
  public List<Operation> life;

  private ScenarioDraft(Scenario original) {
    name = original.name();
    about = original.about();
    seed = original.seed();
    network = original.network();
    transfersPerSecond = original.transfersPerSecond();
    rules = original.rules();
    joiners = original.joiners();
    calm = original.calm();
    end = original.end();
    expect = original.expect();
    deployment = original.deployment();
    life = original.life();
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
        d.rules,
        d.joiners,
        d.calm,
        d.end,
        d.expect,
        d.deployment,
        d.life);
  }
}
