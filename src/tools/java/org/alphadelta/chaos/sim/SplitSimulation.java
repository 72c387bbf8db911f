package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.PublicKey;

/**
 * Simulates an upgrade for one seed, with real genesis blocks, transactions and ledger rules.
 *
 * <p>An upgrade proposal is submitted and approved. The validators that voted Yes leave the old
 * Alpha and Delta chains and start the new chains. The other validators continue the old chains.
 * Byzantine validators sign on both the old and the new chains. Faults are injected for a while,
 * and afterwards every honest node must reach its final heights.
 */
final class SplitSimulation implements Listener {
  private static final long TIMEOUT_MILLIS = 20 * 60 * 1_000;
  private static final long MAX_EVENTS = 4_000_000;

  private final SplitPlan plan;
  private final SplitChains worlds;
  private final SplitOracle oracle;
  private final SuccessorOracle successorOracle;
  private final SplitOperators operators;
  private final List<LivenessOracle> livenessOracles = new ArrayList<>();
  private final FaultSchedule faults;

  private SplitSimulation(
      SplitPlan plan, VerificationCache cache, Engines engines, EventLog events) {
    this.plan = plan;
    worlds = new SplitChains(plan, cache, engines, events);
    oracle = new SplitOracle(plan.members(), plan.activation());
    operators = new SplitOperators(plan, worlds, this);
    successorOracle =
        new SuccessorOracle(
            plan.leavers(), worlds.alpha.honest(), plan.nextMin(), operators::hasLeft);
    for (SimWorld world : worlds.all()) {
      livenessOracles.add(
          new LivenessOracle(
              world, worlds.alphaOf(world), operators.honest(), plan::sound, oracle));
    }
    faults = new FaultSchedule(plan, worlds, operators, livenessOracles);
    worlds.delta.tap =
        (author, message) ->
            oracle.onDelta(author, isHonest(author), message, Packet.block(message, cache));
    worlds.nextAlpha.tap = successorOracle::onWire;
    worlds.nextDelta.tap = successorOracle::onWire;
  }

  static Simulation.Outcome run(SplitPlan plan, boolean caching, Engines engines) {
    return run(plan, caching, engines, EventLog.NONE);
  }

  /** Runs one seed and writes its events to the log. */
  static Simulation.Outcome run(SplitPlan plan, boolean caching, Engines engines, EventLog events) {
    events.add(0, () -> "seed " + plan.faults().seed() + ": " + plan.describe());
    var simulation = new SplitSimulation(plan, new VerificationCache(caching), engines, events);
    Simulation.Outcome outcome = simulation.run();
    outcome.end(events, simulation.worlds.alpha.time.now());
    return outcome;
  }

  private boolean isHonest(PublicKey key) {
    return !worlds.alpha.byzantine(worlds.alpha.index(key));
  }

  private Simulation.Outcome run() {
    SimWorld first = worlds.alpha;
    operators.start();
    faults.start();
    livenessOracles.forEach(LivenessOracle::poll);
    List<String> undecided = new ArrayList<>();
    long events = 0;
    while (!done() && undecided.isEmpty() && clean() && first.time.step()) {
      events++;
      livenessOracles.forEach(r -> undecided.addAll(r.late()));
      if (first.time.now() > TIMEOUT_MILLIS || events > MAX_EVENTS) {
        undecided.add(
            "gave up after " + first.time.now() + " ms and " + events + " events: " + standing());
      }
    }
    if (undecided.isEmpty() && clean()) {
      end();
    }
    return new Simulation.Outcome(
        plan.faults().seed(),
        violations(),
        List.copyOf(undecided),
        worlds.all().stream().mapToInt(w -> w.observer.doubleSignatures()).sum(),
        worlds.all().stream().mapToLong(w -> w.oracle.head().height()).sum(),
        events,
        oracle.approved() ? 1 : 0,
        (int) operators.honest().stream().filter(HonestNode::wasRestored).count(),
        (int) operators.honest().stream().filter(HonestNode::gone).count(),
        operators.honest().stream().mapToInt(HonestNode::takeovers).sum(),
        first.trace.hex());
  }

  private void end() {
    List<Integer> arrived = operators.present().map(HonestNode::index).toList();
    oracle.end(worlds.alpha, worlds.delta, arrived, plan.sound(oracle.stayers()));
    if (oracle.approved() && plan.sound(plan.leavers())) {
      successorOracle.end(worlds.nextAlpha, worlds.nextDelta, arrived);
    }
  }

  private String standing() {
    List<String> heights = new ArrayList<>();
    for (SimWorld world : worlds.all()) {
      heights.add(world.label() + " " + operators.chains(world).map(HonestChain::height).toList());
    }
    return lenientFormat(
        "%s, closing block %s, %s", plan.describe(), oracle.closing(), String.join(", ", heights));
  }

  private boolean clean() {
    return oracle.clean()
        && successorOracle.clean()
        && worlds.all().stream().allMatch(w -> w.observer.clean());
  }

  private List<String> violations() {
    List<String> all = new ArrayList<>(oracle.violations());
    all.addAll(successorOracle.violations());
    for (SimWorld world : worlds.all()) {
      world.observer.violations().forEach(v -> all.add(world.label() + ": " + v));
    }
    return all;
  }

  /**
   * Returns whether every honest node has reached its final height on all its chains. If the
   * upgrade was not approved, only the Alpha chain is considered.
   */
  private boolean done() {
    if (worlds.alpha.oracle.head().height() < plan.activation()) {
      return false;
    }
    Stream<SimWorld> needed =
        !oracle.approved()
            ? Stream.of(worlds.alpha)
            : plan.sound(plan.leavers())
                ? worlds.all().stream()
                : Stream.of(worlds.alpha, worlds.delta);
    return needed.flatMap(operators::chains).allMatch(HonestChain::done);
  }

  @Override
  public void decided(HonestNode node, SimWorld world, CommitCertificate certificate) {
    oracle.poll(worlds.alpha.oracle.store(), worlds.delta.oracle.store());
    successorOracle.poll(worlds.nextAlpha.oracle.store(), worlds.nextDelta.oracle.store());
    livenessOracles.get(worlds.all().indexOf(world)).decided(node, certificate);
    boolean last = world == worlds.alpha && certificate.height() >= plan.activation() - 1;
    if (world != worlds.alpha && certificate.height() == 1 || last) {
      faults.milestone();
    }
  }
}
