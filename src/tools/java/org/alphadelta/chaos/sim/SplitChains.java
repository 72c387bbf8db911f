package org.alphadelta.chaos.sim;

import java.util.List;
import java.util.Optional;
import org.alphadelta.ledger.ChainHead;

/**
 * The four chains of a simulated upgrade: Alpha and Delta before the upgrade (source), and after it
 * (target).
 */
final class SplitChains {
  final SimWorld alpha;
  final SimWorld delta;
  final SimWorld nextAlpha;
  final SimWorld nextDelta;

  SplitChains(SplitPlan plan, VerificationCache cache, Engines engines, EventLog events) {
    SimulatedGenesis genesis = plan.genesis();
    long last = plan.activation() + SplitPlan.HEIGHTS_AFTER;
    alpha =
        new SimWorld(
            plan.faults(),
            genesis,
            head -> head.height() >= last || head.split().isPresent() && !trusted(plan, head),
            new SimWorld.Instruments(cache, engines, events));
    delta =
        new SimWorld(
            alpha,
            genesis,
            Optional.of(alpha),
            head ->
                head.split().isPresent()
                    && (head.height() >= head.split().getAsLong() + SplitPlan.HEIGHTS_AFTER
                        || !trusted(plan, head)));
    SimulatedGenesis next = genesis.next();
    long nextLast = Math.max(SplitPlan.HEIGHTS_AFTER, plan.nextMin());
    nextAlpha =
        new SimWorld(
            alpha,
            next,
            Optional.empty(),
            head -> head.height() >= nextLast || !trusted(plan, head));
    nextDelta =
        new SimWorld(
            alpha,
            next,
            Optional.of(nextAlpha),
            head -> head.height() >= SplitPlan.HEIGHTS_AFTER || !trusted(plan, head));
  }

  /**
   * Returns whether less than a third of the committee for the chain's next height is faulty. If
   * more are faulty, the simulation does not continue the chain.
   */
  private static boolean trusted(SplitPlan plan, ChainHead head) {
    return plan.sound(head.committee());
  }

  List<SimWorld> all() {
    return List.of(alpha, delta, nextAlpha, nextDelta);
  }

  Optional<SimWorld> alphaOf(SimWorld world) {
    return world == delta
        ? Optional.of(alpha)
        : world == nextDelta ? Optional.of(nextAlpha) : Optional.empty();
  }
}
