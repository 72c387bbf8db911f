package org.alphadelta.chaos.sim;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.wire.PeerMessage;

/**
 * The connections between simulated nodes. The network alternates between calms (periods without
 * faults) and storms (periods with faults).
 *
 * <p>During a calm, messages arrive within 20 ms. During a storm they may be lost, duplicated or
 * delayed by up to a hundred timeouts, and partitions cut connections in one or both directions. In
 * some storms, messages from Byzantine nodes always get through.
 */
final class SimNetwork {
  static final int CALM_DELAY_MILLIS = 20;
  private static final int TARGETED_LOSS_PERCENT = 85;
  private static final int NOBODY = -1;
  static final int LONG_DELAY_MILLIS = 100 * 300;

  private final SimulationPlan plan;
  private final VirtualTime time;
  private final Random random;
  private final EventLog events;
  private final boolean[][] cut;
  private boolean storm;
  private LossTarget lossTarget = LossTarget.NOTHING;
  private IntPredicate ahead = node -> false;
  private boolean hiding;
  private boolean colluding;
  private int favourite = NOBODY;

  /**
   * The kinds of message that are dropped most often during a fault period. This determines which
   * locks and certificates the nodes miss.
   */
  private enum LossTarget {
    NOTHING,
    PROPOSALS,
    PREVOTES,
    PRECOMMITS,
    PRECOMMITS_AND_ANSWERS,
    ANSWERS,
    /**
     * Prevotes and polka certificates are dropped. Few nodes see a polka and they cannot pass it
     * on, so they hold locks that the other nodes do not know about.
     */
    PREVOTES_AND_POLKAS,
    /**
     * Proposals and precommits are dropped. Many nodes see a polka, but no node sees a decision.
     */
    PROPOSALS_AND_PRECOMMITS;

    boolean hits(Packet packet) {
      return switch (packet) {
        case Packet.Consensus p -> hits(p.message());
        case Packet.Sync p ->
            p.message() instanceof PeerMessage.BlocksResponse
                && (this == ANSWERS || this == PRECOMMITS_AND_ANSWERS);
      };
    }

    private boolean hits(ConsensusMessage message) {
      return switch (message) {
        case ConsensusMessage.ProposalMessage m ->
            this == PROPOSALS || this == PROPOSALS_AND_PRECOMMITS;
        case ConsensusMessage.VoteMessage m ->
            m.vote().vote().type() == VoteType.PREVOTE
                ? this == PREVOTES || this == PREVOTES_AND_POLKAS
                : this == PRECOMMITS
                    || this == PRECOMMITS_AND_ANSWERS
                    || this == PROPOSALS_AND_PRECOMMITS;
        case ConsensusMessage.HeightAnswer m ->
            this == ANSWERS || this == PRECOMMITS_AND_ANSWERS || this == PREVOTES_AND_POLKAS;
        case ConsensusMessage.PolkaMessage m -> this == ANSWERS || this == PREVOTES_AND_POLKAS;
        case ConsensusMessage.ValueRequest m -> false;
        case ConsensusMessage.ValueResponse m -> this == ANSWERS;
        case ConsensusMessage.HeightQuery m -> false;
      };
    }
  }

  SimNetwork(SimulationPlan plan, VirtualTime time, Random random, EventLog events) {
    this.plan = plan;
    this.events = events;
    this.time = time;
    this.random = random;
    this.cut = new boolean[plan.validators()][plan.validators()];
  }

  boolean storming() {
    return storm;
  }

  void storm() {
    storm = true;
    boolean favouring = !plan.hidesLocks() && random.nextInt(3) == 0;
    favourite = favouring ? random.nextInt(plan.validators()) : NOBODY;
    colluding = random.nextInt(3) == 0;
    repartition();
  }

  /**
   * Sets the predicate that identifies the nodes which are at a greater height than the others.
   * Some network partitions isolate exactly these nodes.
   */
  void watch(IntPredicate nodesAhead) {
    ahead = nodesAhead;
  }

  void heal() {
    events.add(time.now(), () -> "the storm is over");
    storm = false;
    for (boolean[] row : cut) {
      java.util.Arrays.fill(row, false);
    }
  }

  /** Picks a new random partition: none, two sides, one isolated node, or one-way cuts. */
  void repartition() {
    lossTarget =
        plan.hidesLocks()
            ? LossTarget.NOTHING
            : LossTarget.values()[random.nextInt(LossTarget.values().length)];
    hiding = !plan.hidesLocks() && random.nextInt(3) == 0;
    int kind = plan.partitions() && favourite == NOBODY ? random.nextInt(4) : 0;
    int alone = random.nextInt(plan.validators());
    boolean[] side = new boolean[plan.validators()];
    for (int i = 0; i < side.length; i++) {
      side[i] = random.nextBoolean();
    }
    for (int from = 0; from < side.length; from++) {
      for (int to = 0; to < side.length; to++) {
        cut[from][to] =
            switch (kind) {
              case 1 -> side[from] != side[to];
              case 2 -> from == alone || to == alone;
              case 3 -> random.nextInt(4) == 0;
              default -> false;
            };
      }
    }
    events.add(time.now(), () -> "storm: " + describe(kind, alone, side));
  }

  private String describe(int kind, int alone, boolean[] side) {
    String links =
        switch (kind) {
          case 1 -> "partition between " + nodes(side, true) + " and " + nodes(side, false);
          case 2 -> "n" + alone + " is isolated";
          case 3 -> "some links are cut in one direction";
          default -> "no partition";
        };
    return links
        + ", mostly drops "
        + lossTarget.name().toLowerCase(Locale.ROOT)
        + (hiding ? ", isolates nodes that are ahead" : "")
        + (favourite == NOBODY ? "" : ", round 0 precommits reach n" + favourite + " only");
  }

  private static List<String> nodes(boolean[] side, boolean which) {
    return IntStream.range(0, side.length)
        .filter(i -> side[i] == which)
        .mapToObj(i -> "n" + i)
        .toList();
  }

  /**
   * Returns whether to drop a packet for the fault in which only one chosen node can decide a
   * block. The precommits of round 0 are dropped on their way to any other node, so those nodes
   * stay locked and undecided.
   */
  private boolean unfavoured(int to, Packet packet) {
    if (favourite == NOBODY || favourite == to || !(packet instanceof Packet.Consensus p)) {
      return false;
    }
    return p.message() instanceof ConsensusMessage.HeightAnswer
        || p.message() instanceof ConsensusMessage.VoteMessage m
            && m.vote().vote().type() == VoteType.PRECOMMIT
            && m.vote().vote().round() == 0;
  }

  /** Schedules the delivery of a packet. Returns false if the packet is lost. */
  boolean send(int from, int to, Packet packet, Runnable delivery) {
    if (!storm || colluding && plan.byzantine(from)) {
      time.after(1 + random.nextInt(CALM_DELAY_MILLIS), delivery);
      return true;
    }
    boolean picked = lossTarget.hits(packet) && random.nextInt(100) < TARGETED_LOSS_PERCENT;
    boolean hidden = (hiding || favourite != NOBODY) && (ahead.test(from) || ahead.test(to));
    if (cut[from][to]
        || hidden
        || picked
        || unfavoured(to, packet)
        || random.nextInt(100) < plan.lossPercent()) {
      return false;
    }
    int copies = random.nextInt(100) < plan.duplicatePercent() ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      int most =
          random.nextInt(1000) < plan.longDelayPermille()
              ? LONG_DELAY_MILLIS
              : 10 * CALM_DELAY_MILLIS;
      time.after(1 + random.nextInt(most), delivery);
    }
    return true;
  }
}
