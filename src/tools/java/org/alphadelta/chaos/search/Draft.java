package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/** A scenario that is being changed. */
final class Draft {
  String name;
  String about;
  long seed;
  Scenario.Network network;
  int transfersPerSecond;
  List<Rule> rules;
  List<Change> changes;
  Optional<Scenario.Upgrade> upgrade;
  List<Scenario.Joiner> joiners;
  Optional<Scenario.Calm> calm;
  Scenario.End end;
  Scenario.Expectations expect;
  Deployment deployment;
  List<Operation> life;

  private Draft(Scenario original) {
    name = original.name();
    about = original.about();
    seed = original.seed();
    network = original.network();
    transfersPerSecond = original.transfersPerSecond();
    rules = original.rules();
    changes = original.changes();
    upgrade = original.upgrade();
    joiners = original.joiners();
    calm = original.calm();
    end = original.end();
    expect = original.expect();
    deployment = original.deployment();
    life = original.life();
  }

  /** Returns a changed copy of a scenario. */
  static Scenario of(Scenario original, Consumer<Draft> change) {
    Draft d = new Draft(original);
    change.accept(d);
    return new Scenario(
        d.name,
        d.about,
        d.seed,
        d.network,
        d.transfersPerSecond,
        d.rules,
        d.changes,
        d.upgrade,
        d.joiners,
        d.calm,
        d.end,
        d.expect,
        d.deployment,
        d.life);
  }
}
