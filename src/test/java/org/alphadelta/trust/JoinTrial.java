package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;

/**
 * One node joins among Byzantine nodes. With a recent pin it must finish, however late the honest
 * peer is. With an older pin the honest peer is in time, and the node may ask for a pin instead,
 * with which it must finish.
 */
final class JoinTrial {
  static final int PATIENCE_TICKS = 3_000;
  private static final int LATE_TICKS = 200;
  private static final Remote.Identity HONEST =
      new Remote.Identity("honest", PeerClass.PINNED, List.of());

  private final KeyHolder adversary;
  private final Veteran veteran;
  private final NetworkStory truth;
  private final NamedRandom dice;
  private final DurableNode victim;
  private final boolean follows;
  private final boolean snapshots;

  /** Whether the honest peer lacks the first blocks, so that only a snapshot helps. */
  private final boolean prunes;

  private final int target;
  private final List<Remote> byzantine;
  private Pin pin;

  JoinTrial(KeyHolder adversary, Veteran veteran) {
    this.adversary = adversary;
    this.veteran = veteran;
    truth = adversary.truth();
    dice = adversary.dice();
    victim = new DurableNode(truth, dice);
    pin = Pin.any(truth, adversary.anyIndex(), dice);
    follows = dice.chance(60);
    snapshots = dice.chance(60);
    prunes = snapshots && dice.chance(40);
    target =
        IntStream.rangeClosed(pin.index(), follows ? truth.lastIndex() : pin.index())
            .filter(index -> truth.get(index).id().network() == pin.pins().network())
            .max()
            .orElseThrow();
    byzantine = new ArrayList<>(adversary.peers(dice.chance(85) ? pin.index() : 0, target));
  }

  void run() {
    truth
        .generations()
        .forEach(one -> veteran.offerSnapshot(one.atDelta(dice.between(1, one.delta().height()))));
    if (snapshots && dice.chance(70)) {
      byzantine.add(
          adversary.peer(
              new Remote.Identity("snapshot forger", PeerClass.UNTRUSTED, List.of()),
              2,
              adversary.forger(target)::forgeSnapshot));
    }
    if (!prunes && dice.chance(30)) {
      runEarlier();
    }
    if (!joins()) {
      adversary.coverage().saw("asked for a pin");
      pin =
          dice.pick(
              IntStream.rangeClosed(pin.index(), target)
                  .mapToObj(index -> Pin.recent(truth, index, dice))
                  .filter(one -> adversary.keys().isRecent(one, target))
                  .toList());
      assertThat(joins()).as("finishes with the new pin").isTrue();
    }
    NodeRun alone = victim.start(settings(), byzantine);
    assertThat(alone.runUntil(() -> alone.runs(truth.get(target).id()), PATIENCE_TICKS))
        .as("%s starts again without an honest peer", alone)
        .isTrue();
    alone.runFor(15);
    assertThat(alone.asksForPin()).as("a dispute on a node that has run the chains").isFalse();
    boolean begun =
        new SnapshotFiles(victim.disk(), DurableNode.HOME)
            .readDownloaded(truth.get(target).id())
            .isPresent();
    adversary.coverage().saw(begun ? "joined from a snapshot" : "joined from block 1");
  }

  /**
   * Lets the node follow the pinned generation up to some block. It is then away for all later
   * changes.
   */
  private void runEarlier() {
    PairVersion whole = truth.get(pin.index());
    PairVersion then = whole.atDelta(dice.between(1, whole.delta().height() / 2 + 1));
    NetworkStory past = truth.continued(pin.index(), List.of(then));
    Remote peer = HonestPeer.telling(() -> past, HONEST, dice);
    NodeRun node =
        victim.start(
            new DurableNode.Settings(Pins.of(whole.pair()), false, false, Optional.empty()),
            List.of(peer));
    assertThat(node.runUntil(() -> victim.hasReached(then), PATIENCE_TICKS))
        .as("%s has finished without Byzantine peers", node)
        .isTrue();
    byzantine.add(
        adversary.peer(
            new Remote.Identity("former member", PeerClass.PINNED, List.of()),
            2,
            () -> adversary.forger(pin.index()).forgeSequel(then)));
    adversary.coverage().saw("returned after an absence");
  }

  /** Returns false if the node asks for a pin, and may do so. */
  private boolean joins() {
    boolean recent = adversary.keys().isRecent(pin, target);
    while (dice.chance(35)) {
      victim.crash(start(recent), dice.between(1, 80));
    }
    NodeRun node = start(recent);
    PairVersion goal = truth.get(target);
    BooleanSupplier done = () -> node.runs(goal.id()) && victim.hasReached(goal);
    node.runUntil(() -> done.getAsBoolean() || node.asksForPin(), PATIENCE_TICKS);
    // Neither the end nor a dispute may give way to a lie.
    node.runFor(node.asksForPin() ? 80 : 15);
    if (node.asksForPin()) {
      assertThat(recent).as("a dispute despite a recent pin").isFalse();
      return false;
    }
    assertThat(node.runUntil(done, PATIENCE_TICKS / 10)).as("%s has finished", node).isTrue();
    node.environment().trust().get().undisputedCertificates().stream()
        .filter(one -> !UpgradeCertificates.source(one).isLaterThan(goal.id()))
        .forEach(one -> victim.assertTrue(one.activation(), "passes on a certificate of"));
    adversary.coverage().saw(recent ? "joined with a recent pin" : "joined with an old pin");
    return true;
  }

  private NodeRun start(boolean recent) {
    Remote honest =
        new HonestPeer(
            HONEST,
            this::honestAnswer,
            recent && !prunes && dice.chance(60) ? LATE_TICKS : HonestPeer.IN_TIME_TICKS,
            dice);
    return victim.start(settings(), Stream.concat(byzantine.stream(), Stream.of(honest)).toList());
  }

  private DurableNode.Settings settings() {
    return new DurableNode.Settings(pin.pins(), follows, snapshots, Optional.empty());
  }

  private List<PeerMessage> honestAnswer(PeerMessage message, Optional<GenesisPairId> pair) {
    return prunes && message instanceof PeerMessage.BlocksRequest ask && ask.from() == 1
        ? List.of(new PeerMessage.BlocksResponse(ask.chain(), List.of()))
        : veteran.answer(message, pair);
  }

  @Override
  public String toString() {
    return "a joiner of "
        + truth.get(target).id()
        + (snapshots ? " from a snapshot" : "")
        + " with "
        + pin;
  }
}
