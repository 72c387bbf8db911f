package org.alphadelta.chaos.sim;

import java.util.List;

/**
 * Schedules faults during a simulated upgrade. Storms (periods with network and disk faults)
 * alternate with calms (periods without). During a calm, one node may be restored from an old disk
 * backup.
 */
final class FaultSchedule {
  private static final int STORMS_MILLIS = 40_000;
  private static final int POLL_MILLIS = 100;
  private static final int COPY_MILLIS = 400;
  private static final int CALM_AFTER_RESTORE_MILLIS = 2_000;

  /**
   * The average length of a fault-free period, in steps of {@link #POLL_MILLIS}. The period is
   * short because an undisturbed upgrade takes only about a second.
   */
  private static final int CALM_POLLS = 5;

  private static final int STORM_POLLS = 40;

  /**
   * The average time between new partitions or disk faults during a fault period, in steps of
   * {@link #POLL_MILLIS}.
   */
  private static final int FAULT_POLLS = 4;

  /**
   * The average length of a fault-free period, in steps of {@link #POLL_MILLIS}, while a node is
   * still due to be restored from a backup. These periods are longer than usual, because a restore
   * can only happen during one.
   */
  private static final int LONG_CALM_POLLS = 20;

  private static final int RESTORE_POLLS = 8;

  /**
   * How many blocks before an upgrade's activation height the Byzantine validators start the new
   * chains. Starting them that early is a deliberate violation.
   */
  private static final int EARLY = 2;

  private final SplitPlan plan;
  private final SimWorld first;
  private final SplitChains worlds;
  private final SplitOperators operators;
  private final List<LivenessOracle> livenessOracles;
  private long stormsEnd;
  private long calmUntil;
  private boolean restored;

  FaultSchedule(
      SplitPlan plan,
      SplitChains worlds,
      SplitOperators operators,
      List<LivenessOracle> livenessOracles) {
    this.plan = plan;
    this.worlds = worlds;
    this.first = worlds.alpha;
    this.operators = operators;
    this.livenessOracles = List.copyOf(livenessOracles);
    this.restored = plan.restored() < 0;
  }

  void start() {
    stormsEnd = first.random.nextInt(STORMS_MILLIS);
    first.time.after(POLL_MILLIS, this::poll);
  }

  private void poll() {
    if (first.network.storming()) {
      storming();
    } else if (!restored && first.random.nextInt(RESTORE_POLLS) == 0 && settled()) {
      restore(operators.honest().get(plan.restored()));
    } else if (first.random.nextInt(restored ? CALM_POLLS : LONG_CALM_POLLS) == 0) {
      storm();
    }
    if (first.oracle.head().height() >= plan.activation() - EARLY) {
      operators.startNextByzantineNodes();
    }
    first.time.after(POLL_MILLIS, this::poll);
  }

  private boolean over() {
    return first.time.now() > stormsEnd;
  }

  private void storm() {
    if (!over() && first.time.now() > calmUntil && !first.network.storming()) {
      first.network.storm();
    }
  }

  /**
   * May start a period of faults, chosen at random. It is called at a chain's first or last block,
   * when faults are most dangerous.
   */
  void milestone() {
    if (restored && first.random.nextInt(3) == 0) {
      storm();
      strike();
    }
  }

  private void storming() {
    if (over() || first.random.nextInt(STORM_POLLS) == 0) {
      first.network.heal();
      first.clocks.calm(0);
      worlds.all().forEach(SimWorld::relink);
      operators.honest().forEach(HonestNode::calm);
    } else if (first.random.nextInt(FAULT_POLLS) == 0) {
      if (first.random.nextInt(3) == 0) {
        first.network.repartition();
      }
      first.clocks.storm();
      strike();
    }
  }

  private void strike() {
    for (HonestNode node : operators.honest()) {
      if (first.network.storming() && first.random.nextInt(100) < plan.faults().crashPercent()) {
        node.scheduleFault();
      }
    }
  }

  /**
   * Returns whether every height that the last fault period affected has been decided. Peers then
   * know all messages that were signed during that period.
   */
  private boolean settled() {
    return livenessOracles.stream().allMatch(LivenessOracle::settled);
  }

  private void restore(HonestNode node) {
    if (node.runs()) {
      node.home().backUp();
      restored = true;
      calmUntil = first.time.now() + CALM_AFTER_RESTORE_MILLIS;
      first.time.after(1 + first.random.nextInt(COPY_MILLIS), node::restore);
    }
  }
}
