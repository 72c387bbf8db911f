package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;

/**
 * Checks that a simulated chain decides each height within 2f + 2 rounds, provided that at most f
 * committee members are faulty. It samples the nodes every 50 ms of virtual time.
 *
 * <p>Rounds do not count while faults are injected, or while an honest committee member is not
 * running the chain. On Delta, rounds also do not count while an honest member lags behind on Alpha
 * for about a propose timeout. Such a member prevotes nil, because it cannot validate a Delta block
 * that refers to an Alpha block it lacks.
 */
final class LivenessOracle {
  private static final int POLL_MILLIS = 50;

  /**
   * For how many consecutive polls a validator may lag behind on Alpha before the lag excuses slow
   * rounds on Delta. These polls together take less time than the propose timeout, so a shorter lag
   * cannot make a Delta round fail.
   */
  private static final int TOLERATED_POLLS = 3;

  private final SimWorld world;
  private final List<HonestNode> honest;
  private final Optional<SimWorld> alpha;
  private final Predicate<Committee> sound;
  private final SplitOracle oracle;
  private final List<String> late = new ArrayList<>();
  private long hinderedHeight;
  private int hinderedRound;
  private int laggingPolls;

  LivenessOracle(
      SimWorld world,
      Optional<SimWorld> alpha,
      List<HonestNode> honest,
      Predicate<Committee> sound,
      SplitOracle oracle) {
    this.world = world;
    this.alpha = alpha;
    this.honest = honest;
    this.sound = sound;
    this.oracle = oracle;
  }

  List<String> late() {
    return List.copyOf(late);
  }

  void poll() {
    Committee committee = world.oracle.head().committee();
    List<HonestNode> members =
        honest.stream()
            .filter(n -> !n.wasRestored() && committee.contains(world.key(n.index())))
            .toList();
    laggingPolls = level(members) ? 0 : laggingPolls + 1;
    if (laggingPolls > TOLERATED_POLLS || world.network.storming() || !allRun(members)) {
      hinderedHeight = world.oracle.head().nextHeight();
      hinderedRound = members.stream().mapToInt(n -> round(n, hinderedHeight)).max().orElse(0);
    }
    world.time.after(POLL_MILLIS, this::poll);
  }

  private boolean allRun(List<HonestNode> members) {
    return members.stream().allMatch(n -> n.chain(world).filter(HonestChain::runs).isPresent());
  }

  private int round(HonestNode node, long height) {
    return node.chain(world).map(c -> c.round(height)).orElse(0);
  }

  /**
   * Returns whether the given validators are all at the same Alpha height, so that each can
   * validate the others' Delta blocks. Alpha blocks that Delta may not refer to yet are ignored.
   * Always true if the checked chain is itself Alpha.
   */
  private boolean level(List<HonestNode> members) {
    return alpha.isEmpty()
        || members.stream()
                .mapToLong(n -> oracle.capped(n.chain(alpha.get()).orElseThrow()))
                .distinct()
                .count()
            <= 1;
  }

  /**
   * Returns whether the chain has recovered from the injected faults. Each honest node must have
   * decided the last height that a fault disturbed, or have no more blocks to decide.
   */
  boolean settled() {
    return world.time.now() < world.opensAtMillis
        || honest.stream().flatMap(n -> n.chain(world).stream()).allMatch(this::settled);
  }

  private boolean settled(HonestChain chain) {
    return chain.done() || (chain.runs() ? chain.height() >= hinderedHeight : !chain.due());
  }

  void decided(HonestNode node, CommitCertificate certificate) {
    Committee committee = committee(certificate.height());
    boolean stormy = world.network.storming() || certificate.height() < hinderedHeight;
    if (stormy || node.wasRestored() || !sound.test(committee)) {
      return;
    }
    boolean first = certificate.height() == hinderedHeight;
    late(node, certificate, first ? hinderedRound : 0, committee.size())
        .ifPresent(what -> late.add(world.label() + ": " + what));
  }

  /**
   * Returns a violation message if the height took more than 2f + 2 rounds.
   *
   * @param from the round that the height had reached when the faults stopped
   * @param members the committee size
   */
  static Optional<String> late(
      HonestNode node, CommitCertificate certificate, int from, int members) {
    int bound = Math.max(0, from) + 2 * ((members - 1) / 3) + 2;
    return certificate.round() <= bound
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "node %s decided height %s in round %s, expected at most %s",
                node.index(), certificate.height(), certificate.round(), bound));
  }

  private Committee committee(long height) {
    SimStore store = world.oracle.store();
    Hash hash = store.header(height).orElseThrow().committee();
    return store.committee(hash).orElseThrow();
  }
}
