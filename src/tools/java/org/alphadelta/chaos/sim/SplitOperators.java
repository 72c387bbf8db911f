package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;

/**
 * Creates and starts the honest and Byzantine nodes of a simulated upgrade. It also decides for
 * each node when it runs the old Alpha and Delta chains and when it runs the new chains.
 */
final class SplitOperators {
  private static final int LATE_MILLIS = 8_000;
  private static final int SOON_MILLIS = 50;

  /**
   * The time scale of the random delay between the start of Alpha and the start of Delta. The delay
   * is often so long that Alpha passes the upgrade's activation height before Delta has started.
   */
  private static final int LAG_MILLIS = 12_000;

  private final SplitPlan plan;
  private final SplitChains worlds;
  private final List<HonestNode> honest = new ArrayList<>();
  private final List<ByzantineNode> byzantineNodes = new ArrayList<>();
  private final List<ByzantineNode> nextByzantineNodes = new ArrayList<>();

  SplitOperators(SplitPlan plan, SplitChains worlds, Listener listener) {
    this.plan = plan;
    this.worlds = worlds;
    for (int i = 0; i < plan.faults().validators(); i++) {
      if (worlds.alpha.byzantine(i)) {
        addByzantine(i);
      } else {
        addHonest(i, listener);
      }
    }
  }

  private void addHonest(int i, Listener listener) {
    HonestNode node = new HonestNode(worlds.alpha, listener, i);
    node.add(worlds.delta, node.chain(worlds.alpha), n -> true);
    honest.add(node);
    if (plan.stays(i)) {
      sitsOut();
    } else {
      HonestChain next = node.add(worlds.nextAlpha, Optional.empty(), this::mayBegin);
      node.add(worlds.nextDelta, Optional.of(next), this::mayBeginDelta);
    }
  }

  /**
   * Adds an inactive peer to each of the upgrade's new chains, in place of a validator that stays
   * on the old chains. Every node thus has the same index on all chains.
   */
  private void sitsOut() {
    worlds.nextAlpha.peers.add(new Bystander());
    worlds.nextDelta.peers.add(new Bystander());
  }

  private void addByzantine(int i) {
    int order = i - (plan.faults().validators() - plan.faults().byzantine().size());
    Misbehavior misbehavior = plan.faults().byzantine().get(order);
    addByzantine(i, misbehavior, worlds.alpha, worlds.delta, byzantineNodes);
    if (plan.stays(i)) {
      sitsOut();
    } else {
      addByzantine(i, misbehavior, worlds.nextAlpha, worlds.nextDelta, nextByzantineNodes);
    }
  }

  private void addByzantine(
      int i, Misbehavior misbehavior, SimWorld alpha, SimWorld delta, List<ByzantineNode> among) {
    ByzantineNode onAlpha = new ByzantineNode(alpha, i, misbehavior, Optional.empty());
    ByzantineNode onDelta = new ByzantineNode(delta, i, misbehavior, Optional.of(onAlpha));
    among.addAll(List.of(onAlpha, onDelta));
    alpha.peers.add(replayer(alpha, i, onAlpha));
    delta.peers.add(replayer(delta, i, onDelta));
  }

  private SimPeer replayer(SimWorld world, int i, ByzantineNode byzantine) {
    List<SimWorld> others = worlds.all().stream().filter(w -> w != world).toList();
    return plan.replays() ? new Replayer(world, i, byzantine, others) : byzantine;
  }

  List<HonestNode> honest() {
    return List.copyOf(honest);
  }

  /** Returns the honest nodes, except those that stopped after being restored from a backup. */
  Stream<HonestNode> present() {
    return honest.stream().filter(n -> !n.gone());
  }

  /** Returns the honest nodes' instances of the given chain. */
  Stream<HonestChain> chains(SimWorld world) {
    return present().flatMap(n -> n.chain(world).stream());
  }

  private boolean left(HonestNode node, SimWorld world) {
    return node.chain(world).filter(HonestChain::left).isPresent();
  }

  /**
   * Returns whether the node may start the new Alpha chain of the upgrade. The node must have left
   * the old Alpha chain. If a different build of the node runs the new chains, the node must also
   * have left the old Delta chain.
   */
  private boolean mayBegin(HonestNode node) {
    return left(node, worlds.alpha) && (!plan.handover() || left(node, worlds.delta));
  }

  private boolean mayBeginDelta(HonestNode node) {
    return node.chain(worlds.nextAlpha)
        .filter(c -> c.runs() && c.height() >= plan.nextMin())
        .isPresent();
  }

  /**
   * Returns whether this honest validator has permanently stopped signing on the old chains. An
   * upgrade requires this before the validator signs on the new chains.
   */
  boolean hasLeft(PublicKey key) {
    HonestNode node = honest.get(worlds.alpha.index(key));
    boolean atH = marked(node, worlds.alpha).filter(h -> h == plan.activation()).isPresent();
    return atH && (!plan.handover() || marked(node, worlds.delta).isPresent());
  }

  private static Optional<Long> marked(HonestNode node, SimWorld world) {
    return node.chain(world).flatMap(HonestChain::mark);
  }

  /**
   * Starts the nodes. Most start together, some start late, and Delta may start long after Alpha.
   */
  void start() {
    SimWorld first = worlds.alpha;
    honest.forEach(n -> first.time.after(startMillis(), n::boot));
    byzantineNodes.forEach(n -> first.time.after(first.random.nextInt(SOON_MILLIS), n::boot));
    long lag =
        switch (first.random.nextInt(4)) {
          case 0 -> first.random.nextInt(LAG_MILLIS);
          case 1 -> LAG_MILLIS + first.random.nextInt(LAG_MILLIS);
          default -> 0;
        };
    worlds.delta.opensAtMillis = lag;
    first.time.after(lag, () -> chains(worlds.delta).forEach(HonestChain::wake));
  }

  private long startMillis() {
    boolean late = worlds.alpha.random.nextInt(8) == 0;
    return worlds.alpha.random.nextInt(late ? LATE_MILLIS : SOON_MILLIS);
  }

  /**
   * Starts the Byzantine validators on the new chains of the upgrade. Unlike honest validators,
   * they do not wait until they have left the old chains.
   */
  void startNextByzantineNodes() {
    nextByzantineNodes.forEach(ByzantineNode::boot);
    nextByzantineNodes.clear();
  }
}
