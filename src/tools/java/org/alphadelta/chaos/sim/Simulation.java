package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.PublicKey;

/**
 * Simulates one chain for one seed. Periods with faults alternate with fault-free periods until
 * every honest node has decided all heights.
 *
 * <p>After each period with faults, honest nodes must decide within 2f + 2 rounds. The {@link
 * Observer} checks safety after every event.
 */
public final class Simulation implements Listener {
  /** A run that decides nothing for this long in virtual time is reported as undecided. */
  private static final long TIMEOUT_MILLIS = 20 * 60 * 1_000;

  private static final int FAULTS_MILLIS = 400;
  private static final int CALM_AFTER_RESTORE = 10;

  /** A power loss on all nodes at once is this many times rarer than a crash of one node. */
  private static final int BLACKOUT_RARER = 4;

  /**
   * In the scenario that tries to make a validator forget its lock, one in this many prevotes for a
   * block is followed by a power loss. See {@link SimulationPlan#hidesLocks}.
   */
  private static final int HIDDEN_LOCK_EVERY = 2;

  /**
   * The event limit per height, above which a run counts as livelocked. It is ten times what a
   * height needs under heavy faults.
   */
  private static final long EVENTS_PER_HEIGHT = 20_000;

  /**
   * The result of simulating one seed.
   *
   * @param undecided the liveness failures
   * @param splits 1 if an upgrade was approved, otherwise 0
   * @param restored the number of nodes that were restored from a backup
   * @param stopped the number of restored nodes that refused to continue
   */
  public record Outcome(
      long seed,
      List<String> violations,
      List<String> undecided,
      int doubleSignatures,
      long heights,
      long events,
      int splits,
      int restored,
      int stopped,
      int takeovers,
      String traceHash) {
    Outcome violating(String what) {
      List<String> more = new ArrayList<>(violations);
      more.add(what);
      return new Outcome(
          seed,
          List.copyOf(more),
          undecided,
          doubleSignatures,
          heights,
          events,
          splits,
          restored,
          stopped,
          takeovers,
          traceHash);
    }

    /** Writes the result to the end of the event log. */
    void end(EventLog log, long millis) {
      violations.forEach(v -> log.add(millis, () -> "violation: " + v));
      undecided.forEach(u -> log.add(millis, () -> "undecided: " + u));
      log.add(millis, () -> "ends after " + events + " events with " + heights + " heights");
    }

    boolean good() {
      return violations.isEmpty() && undecided.isEmpty();
    }
  }

  private final SimWorld world;
  private final List<HonestNode> honest = new ArrayList<>();
  private final List<String> undecided = new ArrayList<>();
  private long recoveryHeight;
  private int recoveryRound;
  private long calmUntilHeight;
  private long deadline;
  private boolean recovering;
  private boolean restored;

  private Simulation(
      SimulationPlan plan, VerificationCache cache, Engines engines, EventLog events) {
    SimulatedGenesis genesis = SimulatedGenesis.quiet(SimWorld.committee(plan.validators()), 0);
    world =
        new SimWorld(
            plan,
            genesis,
            head -> head.height() >= plan.heights(),
            new SimWorld.Instruments(cache, engines, events));
    if (plan.hidesLocks()) {
      world.tap = this::losePowerAfterLocking;
    }
    world.network.watch(
        i -> honest.stream().anyMatch(n -> n.index() == i && n.height() > lowest()));
    for (int i = 0; i < plan.validators(); i++) {
      if (world.byzantine(i)) {
        int order = i - (plan.validators() - plan.byzantine().size());
        world.peers.add(new ByzantineNode(world, i, plan.byzantine().get(order), Optional.empty()));
      } else {
        honest.add(new HonestNode(world, this, i));
      }
    }
  }

  /**
   * Tries to make a validator lose power just as it locks. When the validator has prevoted a block,
   * this method may schedule a power loss for right after its next signature. If the validator sees
   * a polka, that next signature is the locking precommit.
   */
  private void losePowerAfterLocking(PublicKey author, ConsensusMessage message) {
    boolean prevoted =
        message instanceof ConsensusMessage.VoteMessage(SignedVote signed)
            && signed.vote().type() == VoteType.PREVOTE
            && signed.vote().value().isPresent();
    if (prevoted && world.network.storming() && world.random.nextInt(HIDDEN_LOCK_EVERY) == 0) {
      honest.stream()
          .filter(node -> world.key(node.index()).equals(author))
          .forEach(node -> node.home().strikeAfterSignature(world.chain, author));
    }
  }

  public static Outcome run(SimulationPlan plan, boolean caching, Engines engines) {
    return run(plan, caching, engines, EventLog.NONE);
  }

  /** Runs one seed and writes its events to the log. */
  static Outcome run(SimulationPlan plan, boolean caching, Engines engines, EventLog events) {
    events.add(0, () -> "seed " + plan.seed() + ": " + plan.describe());
    Simulation simulation = new Simulation(plan, new VerificationCache(caching), engines, events);
    Outcome outcome = simulation.run();
    outcome.end(events, simulation.world.time.now());
    return outcome;
  }

  private Outcome run() {
    honest.forEach(n -> world.time.after(world.random.nextInt(50), n::boot));
    world.peers.stream()
        .filter(p -> p instanceof ByzantineNode)
        .forEach(p -> world.time.after(world.random.nextInt(50), ((ByzantineNode) p)::boot));
    calmUntilHeight = world.random.nextInt(3);
    deadline = TIMEOUT_MILLIS;
    world.time.after(FAULTS_MILLIS, this::changeFaults);
    long events = 0;
    while (!done() && world.observer.clean() && world.time.step()) {
      events++;
      if (events > EVENTS_PER_HEIGHT * world.plan.heights()) {
        undecided.add("gave up after " + events + " events; the nodes are at heights " + heights());
      } else if (world.time.now() > deadline) {
        undecided.add(
            "no progress until " + world.time.now() + " ms; the nodes are at heights " + heights());
      }
    }
    return new Outcome(
        world.plan.seed(),
        world.observer.violations(),
        List.copyOf(undecided),
        world.observer.doubleSignatures(),
        lowest(),
        events,
        0,
        (int) honest.stream().filter(HonestNode::wasRestored).count(),
        (int) honest.stream().filter(HonestNode::gone).count(),
        honest.stream().mapToInt(HonestNode::takeovers).sum(),
        world.trace.hex());
  }

  private boolean done() {
    return lowest() >= world.plan.heights() || !undecided.isEmpty();
  }

  /**
   * Returns the lowest height of any honest node. It avoids streams because it runs after every
   * event.
   */
  private long lowest() {
    long lowest = Long.MAX_VALUE;
    for (HonestNode node : honest) {
      lowest = node.gone() ? lowest : Math.min(lowest, node.height());
    }
    return lowest == Long.MAX_VALUE ? 0 : lowest;
  }

  private long highest() {
    return honest.stream().mapToLong(HonestNode::height).max().orElse(0);
  }

  private List<Long> heights() {
    return honest.stream().map(HonestNode::height).toList();
  }

  /** Starts, changes or ends a period of faults. It runs periodically. */
  private void changeFaults() {
    if (world.network.storming()) {
      storming();
    } else if (!recovering && world.plan.restores() && !restored && world.random.nextBoolean()) {
      restore();
    } else if (!recovering && lowest() >= calmUntilHeight && highest() < world.plan.heights()) {
      world.network.storm();
    }
    world.time.after(FAULTS_MILLIS, this::changeFaults);
  }

  /**
   * Backs up one node's disk and restores the backup a moment later, so that the node forgets its
   * latest signatures. The node can detect this only if its peers send those signatures back to it.
   * The method therefore runs only in fault-free periods, when the peers are sure to receive them.
   */
  private void restore() {
    HonestNode node = honest.get(world.random.nextInt(honest.size()));
    if (!node.runs()) {
      return;
    }
    node.home().backUp();
    restored = true;
    calmUntilHeight = highest() + CALM_AFTER_RESTORE;
    world.time.after(1 + world.random.nextInt(FAULTS_MILLIS), node::restore);
  }

  private void storming() {
    if (world.random.nextInt(12) == 0 || highest() >= world.plan.heights()) {
      heal();
      return;
    }
    if (world.random.nextInt(3) == 0) {
      world.network.repartition();
    }
    world.clocks.storm();
    boolean blackout =
        !world.plan.hidesLocks()
            && world.random.nextInt(100) < world.plan.crashPercent() / BLACKOUT_RARER;
    for (HonestNode node : honest) {
      if (blackout && node.runs() && !node.wasRestored()) {
        node.die(true);
      } else if (world.random.nextInt(100) < world.plan.crashPercent()) {
        node.scheduleFault();
      }
    }
  }

  private void heal() {
    world.network.heal();
    world.clocks.calm(world.plan.spared());
    world.relink();
    honest.forEach(HonestNode::calm);
    recoveryHeight = Math.min(world.plan.heights(), highest() + 1);
    recoveryRound = honest.stream().mapToInt(n -> n.round(recoveryHeight)).max().orElse(0);
    recovering = true;
    calmUntilHeight = recoveryHeight + 2 + world.random.nextInt(6);
    deadline = world.time.now() + TIMEOUT_MILLIS;
  }

  @Override
  public void decided(HonestNode node, SimWorld in, CommitCertificate certificate) {
    deadline = world.time.now() + TIMEOUT_MILLIS;
    if (world.network.storming()) {
      return;
    }
    boolean first = recovering && certificate.height() == recoveryHeight;
    boolean later = certificate.height() > recoveryHeight;
    if (first || later) {
      int from = first ? recoveryRound : 0;
      LivenessOracle.late(node, certificate, from, world.plan.validators())
          .ifPresent(undecided::add);
    }
    if (lowest() >= recoveryHeight) {
      recovering = false;
    }
  }
}
