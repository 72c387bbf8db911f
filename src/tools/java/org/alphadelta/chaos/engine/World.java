package org.alphadelta.chaos.engine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.fault.FaultPlan;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.round.Timeouts;

/** Everything that the nodes of one simulated run share. */
final class World {
  /** The real node makes empty Delta blocks at most this often. */
  private static final long MIN_DELTA_INTERVAL_MILLIS = 1_000;

  final Scenario scenario;
  final VirtualTime time = new VirtualTime();
  final RunHistory history;
  final VerificationCache cache;
  final Engines engines;
  final Draws draws;
  final SimGenesis genesis;
  final Roster roster;
  final FaultPlan plan;
  final Links links;
  private final Map<String, SimNode> nodes = new LinkedHashMap<>();

  World(Scenario scenario, RunHistory history, Simulator.Options options) {
    this.scenario = scenario;
    this.history = history;
    this.cache = options.cache();
    this.engines = options.engines();
    this.draws = new Draws(scenario.seed()).of("simulator");
    this.genesis = new SimGenesis(scenario.network());
    this.roster = createRoster(scenario);

    this.plan = new FaultPlan(scenario, time, history, new SimFaults(this));
    this.links = new Links(this);
    history.setClock(time);
    roster.nodes().forEach(node -> nodes.put(node.name(), new SimNode(this, node)));
  }

  private static Roster createRoster(Scenario scenario) {
    Map<String, Roster.Part> parts = new LinkedHashMap<>();
    scenario.network().governors().forEach(name -> parts.put(name, Roster.Part.GOVERNOR));
    scenario.network().validators().forEach(name -> parts.put(name, Roster.Part.VALIDATOR));

    scenario.byzantine().forEach(name -> parts.putIfAbsent(name, Roster.Part.OUTSIDER));
    List<Roster.Node> all = new ArrayList<>();
    parts.forEach(
        (name, part) -> {
          PublicKey key = Roster.deriveKeys(name).publicKey();
          all.add(new Roster.Node(name, part, key, scenario.byzantine().contains(name)));
          if (scenario.rulesOf(name).stream()
              .anyMatch(rule -> rule.does().equals(Adversary.TWIN))) {
            all.add(new Roster.Node(name + Adversary.TWIN_SUFFIX, part, key, true));
          }
        });
    return new Roster(all);
  }

  Collection<SimNode> nodes() {
    return nodes.values();
  }

  SimNode node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  void record(Event event) {
    history.record(event);
  }

  /** Returns how long a proposer waits for a transaction before it builds an empty block. */
  long emptyBlockWaitMillis(ChainName chain) {
    long interval = scenario.network().blockInterval().toMillis();
    return chain.kind() == ChainKind.ALPHA
        ? interval
        : Math.max(interval, MIN_DELTA_INTERVAL_MILLIS);
  }

  /** Returns the timeouts that a real node has by default. */
  Timeouts timeouts(ChainName chain) {
    long least =
        chain.kind() == ChainKind.ALPHA ? scenario.network().minBlockInterval().toMillis() : 0;
    return Timeouts.STANDARD.withBlockInterval(least, emptyBlockWaitMillis(chain));
  }
}
