package org.alphadelta.chaos.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Runs a scenario in virtual time, and records its history. The same scenario always gives the same
 * history. The simulator checks nothing itself.
 */
public final class Simulator {
  /** The largest committee. The cost of a height grows with the square of this number. */
  public static final int MAX_VALIDATORS = 64;

  /** A run with more events counts as livelocked, and ends like one that has run out of time. */
  private static final long MAX_EVENTS = 50_000_000;

  /**
   * The parts of a run that the scenario does not describe.
   *
   * @param cache verifies signatures. Give the same cache to the checker.
   * @param stop is asked after each event whether to end the run early
   */
  public record Options(VerificationCache cache, Engines engines, BooleanSupplier stop) {}

  private final World world;
  private final BooleanSupplier stop;
  private final Finish finish;
  private final List<Adversary> adversaries = new ArrayList<>();
  private boolean progressed;

  private Simulator(World world, BooleanSupplier stop) {
    this.world = world;
    this.stop = stop;
    this.finish = new Finish(world);
    world.history.subscribe(
        entry ->
            progressed |=
                entry.event() instanceof Event.BlockStored
                    || entry.event() instanceof Event.NodeStopped);
  }

  /**
   * Runs a scenario to its end. The history must still be empty.
   *
   * @throws IllegalArgumentException if the scenario has {@link #listUnsupportedFeatures}
   */
  public static void run(
      Scenario scenario, Behaviors behaviors, RunHistory history, Options options) {
    List<String> refusals = listUnsupportedFeatures(scenario);
    if (!refusals.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", refusals));
    }
    Simulator simulator = new Simulator(new World(scenario, history, options), options.stop());
    simulator.start(behaviors);
    Event.EndCause cause = simulator.runEventLoop();
    simulator.adversaries.forEach(Adversary::stop);
    history.record(new Event.RunEnded(cause));
  }

  private void start(Behaviors behaviors) {
    world.record(new Event.RunStarted(Mode.ENGINE, world.roster));
    world.record(new Event.GenesisCreated(PairName.SOURCE, world.genesis.pair()));
    for (SimNode node : world.nodes()) {
      node.scheduleStartIfDown(0);
      if (node.isByzantine()) {
        Adversary adversary =
            new Adversary(
                new SimHost(world, node), world.scenario, behaviors, world.plan.ruleSchedule());
        node.setInterceptor(adversary);
        adversaries.add(adversary);
        world.time.schedule(0, adversary::start);
      }
    }
    world.time.schedule(0, world.plan::begin);
  }

  private Event.EndCause runEventLoop() {
    long limitMillis = world.scenario.end().atMost().toMillis();
    for (long events = 0;
        events < MAX_EVENTS && world.time.tryRunNextEvent(limitMillis);
        events++) {
      if (stop.getAsBoolean()) {
        return Event.EndCause.VIOLATION;
      }
      if (progressed && finish.isReached()) {
        return Event.EndCause.FINISHED;
      }
      progressed = false;
    }
    return Event.EndCause.TIME_LIMIT;
  }

  /** Returns one sentence for each part of the scenario that the simulator cannot run. */
  public static List<String> listUnsupportedFeatures(Scenario scenario) {
    List<String> refusals = new ArrayList<>();
    if (scenario.validators().size() > MAX_VALIDATORS) {
      refusals.add("the simulator runs at most " + MAX_VALIDATORS + " validators");
    }
    if (!scenario.joiners().isEmpty()
        || !scenario.workload().equals(Defaults.WORKLOAD)
        || scenario.expect().sometimes().contains("transfer-final")) {
      refusals.add("Joiners and transfers need whole nodes, and faults that those can have");
    }
    if (!scenario.network().clustered().isEmpty()) {
      refusals.add("A cluster needs whole nodes. Use --on sim.");
    }
    for (Rule rule : scenario.rules()) {
      findUnsupportedReason(scenario, rule).ifPresent(why -> refusals.add(rule.id() + ": " + why));
    }

    for (String name : scenario.byzantine()) {
      if (scenario.network().hasSigner(name)) {
        refusals.add(
            name + " is Byzantine and signs by itself; remove it from network.remote-signers");
      }
    }
    return refusals;
  }

  private static Optional<String> findUnsupportedReason(Scenario scenario, Rule rule) {

    String node = rule.node().orElse("");
    if (HostFault.of(rule).filter(fault -> !fault.runsOn(Mode.ENGINE)).isPresent()) {
      return Optional.of("this fault needs whole nodes");
    }
    if (HostFault.has(rule, Trait.NEEDS_SIGNER) && !scenario.network().hasSigner(node)) {
      return Optional.of(
          "this fault needs a remote signer; add " + node + " to network.remote-signers");
    }
    return Optional.empty();
  }
}
