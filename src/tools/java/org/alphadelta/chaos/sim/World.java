package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.fault.FaultPlan;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;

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
  final SimOperators operators;
  private final Map<String, SimNode> nodes = new LinkedHashMap<>();
  private final Map<ChainName, List<Final>> finals = new EnumMap<>(ChainName.class);

  /** A block that some node has stored, and the committee of the next height. */
  private record Final(CertifiedBlock block, Committee next) {}

  World(Scenario scenario, RunHistory history, Simulator.Options options) {
    this.scenario = scenario;
    this.history = history;
    this.cache = options.cache();
    this.engines = options.engines();
    this.draws = new Draws(scenario.seed()).of("simulator");
    this.genesis = new SimGenesis(scenario);
    this.roster = roster(scenario);
    this.operators = new SimOperators(this);
    this.plan = new FaultPlan(scenario, time, history, new SimFaults(this));
    this.links = new Links(this);
    history.timeBy(time);
    roster.nodes().forEach(node -> nodes.put(node.name(), new SimNode(this, node)));
  }

  private static Roster roster(Scenario scenario) {
    Map<String, Roster.Part> parts = new LinkedHashMap<>();
    scenario.network().governors().forEach(name -> parts.put(name, Roster.Part.GOVERNOR));
    scenario.network().validators().forEach(name -> parts.put(name, Roster.Part.VALIDATOR));
    scenario.validators().forEach(name -> parts.putIfAbsent(name, Roster.Part.NEWCOMER));
    scenario.joiners().forEach(joiner -> parts.put(joiner.name(), Roster.Part.JOINER));
    scenario.byzantine().forEach(name -> parts.putIfAbsent(name, Roster.Part.OUTSIDER));
    List<Roster.Node> all = new ArrayList<>();
    parts.forEach(
        (name, part) -> {
          List<PublicKey> keys =
              Roster.keysOf(name, scenario).stream().map(KeyPair::publicKey).toList();
          all.add(new Roster.Node(name, part, keys, scenario.byzantine().contains(name)));
          if (scenario.rulesOf(name).stream()
              .anyMatch(rule -> rule.does().equals(Adversary.TWIN))) {
            all.add(new Roster.Node(name + Adversary.TWIN_SUFFIX, part, keys, true));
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
  long emptyBlockMillis(ChainName chain) {
    long interval = scenario.network().blockInterval().toMillis();
    return chain.kind() == ChainKind.ALPHA
        ? interval
        : Math.max(interval, MIN_DELTA_INTERVAL_MILLIS);
  }

  /** Returns the timeouts that a real node has by default. */
  Timeouts timeouts(ChainName chain) {
    long least =
        chain.kind() == ChainKind.ALPHA ? scenario.network().minBlockInterval().toMillis() : 0;
    return Timeouts.STANDARD.withBlockInterval(least, emptyBlockMillis(chain));
  }

  /**
   * Notes that a node has stored a block, and prompts the operators and joiners that wait for it.
   */
  void stored(ChainName chain, CertifiedBlock block, ChainHead head) {
    if (block.block().height() == height(chain) + 1) {
      finals(chain).add(new Final(block, head.committee()));
      if (chain == ChainName.ALPHA) {
        operators.advance(head);
      }
      admitJoiners(chain);
    }
  }

  void admitJoiners(ChainName chain) {
    for (Scenario.Joiner joiner : scenario.joiners()) {
      if (joiner.chain() == chain && joiner.height() <= height(chain)) {
        node(joiner.name()).admit();
      }
    }
  }

  /** Returns the height of the newest block that any node has stored. */
  long height(ChainName chain) {
    return finals(chain).size();
  }

  Optional<CertifiedBlock> block(ChainName chain, long height) {
    return height > height(chain)
        ? Optional.empty()
        : Optional.of(finals(chain).get((int) height - 1).block());
  }

  /** Returns the committee of a height, or empty if no node has stored the block before it. */
  Optional<Committee> committee(ChainName chain, long height) {
    if (height > height(chain) + 1) {
      return Optional.empty();
    }
    return Optional.of(
        height == 1
            ? genesis.origin(chain).founders()
            : finals(chain).get((int) height - 2).next());
  }

  private List<Final> finals(ChainName chain) {
    return finals.computeIfAbsent(chain, any -> new ArrayList<>());
  }
}
