package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.Labeled;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * A period with faults. It turns each {@link Kind} of trouble into rules with random settings. No
 * burst can outlast the start of the calm period.
 *
 * @param honest the validators whose machines may fail
 * @param length how long the network faults last at most, or empty for the whole window
 */
record FaultBurst(
    Scenario.Network network,
    List<String> honest,
    Window window,
    Optional<Duration> length,
    Dice dice) {
  /** The kinds of trouble. Each run draws a subset, because kinds that act together mask bugs. */
  enum Kind {
    LOSS,
    /** Only some validators get the proposal, so that prevotes are split. */
    LOST_PROPOSALS,
    /** Few validators see a polka, so they hold locks that the others do not know. */
    HIDDEN_POLKAS,
    /** Votes are split and no polka is passed on, so validators lock on different blocks. */
    RIVAL_LOCKS,
    /** Many validators lock, but few or none decide. */
    LOST_PRECOMMITS,
    LOST_REPAIRS,
    /** One validator decides in round 0, and the others stay locked without hearing of it. */
    LONE_DECISION,
    HIDDEN_PROGRESS,
    JITTER,
    DELAYS,
    NOISE,
    PARTITION,
    CRASHES,
    /** The power fails after a precommit is signed, and before it is sent. */
    CRASHES_AT_LOCKS,
    BLACKOUT,
    DISK_ERRORS,
    WRONG_CLOCKS
  }

  static final List<SigningStep> VOTES = List.of(SigningStep.PREVOTE, SigningStep.PRECOMMIT);
  private static final Duration HOUR = Duration.ofHours(1);

  /** Draws this many kinds. */
  static List<Kind> drawKinds(int count, Dice dice) {
    List<Kind> general = List.copyOf(EnumSet.complementOf(EnumSet.of(Kind.RIVAL_LOCKS)));
    List<Kind> kinds = new ArrayList<>(dice.sample(count, general));
    if (dice.oneIn(2)) {
      // Most rules of consensus matter only when locks outlive their round.
      kinds.set(0, Kind.RIVAL_LOCKS);
    }
    return kinds;
  }

  List<Rule> drawRules(Kind kind) {
    List<RuleDraft> rules =
        switch (kind) {
          case LOSS ->
              List.of(
                  ruleForWholeBurst(NetworkFault.DROP).withChancePercent(5 * dice.between(1, 8)));
          case LOST_PROPOSALS -> List.of(drawTargetedDrop(MessageKind.PROPOSAL));
          case HIDDEN_POLKAS ->
              List.of(
                  dice.oneIn(3)
                      ? drawTargetedDrop(MessageKind.PREVOTE)
                      : drawTargetedDrop(MessageKind.PREVOTE, MessageKind.POLKA));
          case RIVAL_LOCKS ->
              List.of(
                  dropRule(MessageKind.POLKA),
                  dropRule(MessageKind.PROPOSAL, MessageKind.PREVOTE, MessageKind.REPAIR)
                      .withChancePercent(5 * dice.between(6, 10)));
          case LOST_PRECOMMITS -> List.of(drawTargetedDrop(MessageKind.PRECOMMIT));
          case LOST_REPAIRS ->
              List.of(
                  dropRule(MessageKind.POLKA, MessageKind.REPAIR, MessageKind.BLOCKS)
                      .withChancePercent(5 * dice.between(6, 17)));
          case LONE_DECISION -> drawLoneDecision();
          case HIDDEN_PROGRESS -> List.of(ruleForWholeBurst(NetworkFault.DROP).withFlag("ahead"));
          case JITTER ->
              List.of(
                  ruleForWholeBurst(NetworkFault.REORDER).with("within", dice.millis(300, 3_000)));
          case DELAYS -> List.of(drawDelay());
          case NOISE -> List.of(drawNoise());
          case PARTITION -> network.members().size() > 1 ? List.of(drawPartition()) : List.of();
          case CRASHES -> dice.properSubset(honest).stream().map(this::drawCrash).toList();
          case CRASHES_AT_LOCKS -> dice.oneIn(2) ? drawCrashesAtLocks() : drawCrashesAfterLocks();
          case BLACKOUT -> drawBlackout();
          case DISK_ERRORS -> List.of(drawDiskError(dice.among(honest)));
          case WRONG_CLOCKS -> drawWrongClocks();
        };
    return rules.stream().map(RuleDraft::build).toList();
  }

  private RuleDraft ruleForWholeBurst(Labeled fault) {
    RuleDraft rule = new RuleDraft(fault).inWindow(window);
    length.ifPresent(rule::lasting);
    return rule;
  }

  private RuleDraft dropRule(MessageKind... kinds) {
    return ruleForWholeBurst(NetworkFault.DROP).ofKinds(kinds);
  }

  /** Drops these kinds of message at random, or on chosen links, in the first rounds or in all. */
  private RuleDraft drawTargetedDrop(MessageKind... kinds) {
    RuleDraft rule = dropRule(kinds);
    if (window.rounds().equals(Span.ALL) && dice.oneIn(2)) {
      rule.rounds(new Span(0, dice.between(0, 3)));
    }
    return switch (dice.between(1, 4)) {
      case 1 ->
          rule.with("to", dice.properSubset(network.members()))
              .withChancePercent(dice.oneIn(2) ? 100 : 75);
      case 2 ->
          rule.with("from", dice.properSubset(network.members()))
              .withChancePercent(dice.oneIn(2) ? 100 : 75);
      default -> rule.withChancePercent(5 * dice.between(4, 14));
    };
  }

  private List<RuleDraft> drawLoneDecision() {
    List<String> others = dice.sample(Math.max(1, network.members().size() - 1), network.members());
    return List.of(
        dropRule(MessageKind.PRECOMMIT)
            .with("to", others)
            .rounds(new Span(0, 0))
            .withChancePercent(85),
        ruleForWholeBurst(NetworkFault.DROP).withFlag("ahead"));
  }

  private RuleDraft drawDelay() {
    if (dice.oneIn(3)) {
      return ruleForWholeBurst(NetworkFault.REORDER)
          .with("within", Duration.ofSeconds(90))
          .withChancePercent(dice.between(1, 5));
    }
    MessageKind kind =
        dice.among(List.of(MessageKind.PROPOSAL, MessageKind.PREVOTE, MessageKind.PRECOMMIT));
    return ruleForWholeBurst(NetworkFault.DELAY)
        .ofKinds(kind)
        .with("by", dice.millis(300, 4_000))
        .withChancePercent(10 * dice.between(3, 8));
  }

  private RuleDraft drawNoise() {
    return switch (dice.between(1, 4)) {
      case 1 -> ruleForWholeBurst(NetworkFault.CORRUPT).withChancePercent(dice.between(1, 5));
      case 2 ->
          ruleForWholeBurst(NetworkFault.LIMIT_BANDWIDTH)
              .with("per-second", new Arguments.Amount(1_024L * dice.between(2, 16)));
      default ->
          ruleForWholeBurst(NetworkFault.DUPLICATE).withChancePercent(5 * dice.between(1, 6));
    };
  }

  private RuleDraft drawPartition() {
    List<String> side =
        dice.oneIn(2) ? dice.sample(1, network.members()) : dice.properSubset(network.members());
    RuleDraft rule =
        ruleForWholeBurst(NetworkFault.PARTITION).with("sides", new Arguments.Sides(List.of(side)));
    if (dice.oneIn(3)) {
      rule.withFlag("one-way");
    }
    return dice.oneIn(3) ? rule : rule.with("flaps-every", dice.millis(500, 5_000));
  }

  private RuleDraft drawCrash(String node) {
    return switch (dice.between(1, 10)) {
      case 1 ->
          ruleForWholeBurst(HostFault.RESTART_STORM)
              .rounds(Span.ALL)
              .onNode(node)
              .with("every", dice.millis(200, 5_000));
      case 2 -> drawFaultAfterVotes(HostFault.TORN_WRITE, node);
      case 3 -> drawFaultAfterVotes(dice.oneIn(2) ? HostFault.KILL : HostFault.PAUSE, node);
      // Without a signature in its trigger, the fault strikes at a random disk operation.
      case 4, 5 ->
          drawFaultAfterVotes(HostFault.POWER_LOSS, node)
              .at(roundTrigger(dice.between(0, 2)))
              .withChancePercent(100);
      case 6, 7 -> drawFaultAfterVotes(HostFault.POWER_LOSS, node);
      default -> drawFaultAfterVotes(HostFault.POWER_LOSS, node).withFlag("after-next-signature");
    };
  }

  /**
   * Also restarts one validator after its prevote. Its questions make the others sync their logs,
   * so that only the last prevote of the polka is in danger.
   */
  private List<RuleDraft> drawCrashesAtLocks() {
    List<RuleDraft> rules = new ArrayList<>();
    for (String node : dice.shuffled(dice.sample(3, honest))) {
      rules.add(
          rules.isEmpty() && honest.size() > 1
              ? drawFaultAfterPrevotes(HostFault.KILL, node).lasting(dice.millis(50, 300))
              : drawFaultAfterPrevotes(HostFault.POWER_LOSS, node)
                  .lasting(dice.millis(600, 1_400))
                  .withFlag("after-next-signature"));
    }
    return rules;
  }

  /** The precommit has left, and the log keeps an arbitrary part of what has led to it. */
  private List<RuleDraft> drawCrashesAfterLocks() {
    Trigger precommit = Trigger.ANY.signing(Optional.of(SigningStep.PRECOMMIT));
    return dice.sample(3, honest).stream()
        .map(
            node ->
                drawFaultAfterVotes(HostFault.POWER_LOSS, node)
                    .at(precommit)
                    .withChancePercent(70)
                    .lasting(dice.millis(100, 600)))
        .toList();
  }

  private RuleDraft drawFaultAfterPrevotes(HostFault fault, String node) {
    Trigger prevote = Trigger.ANY.signing(Optional.of(SigningStep.PREVOTE));
    return drawFaultAfterVotes(fault, node).at(prevote).withChancePercent(70);
  }

  private Trigger roundTrigger(int later) {
    return Trigger.ANY.fromRound((int) window.rounds().first() + later);
  }

  private RuleDraft drawDiskError(String node) {
    List<HostFault> faults =
        List.of(
            HostFault.FULL_DISK, HostFault.IO_ERROR, HostFault.FAILED_FSYNC, HostFault.SLOW_FSYNC);
    return drawFaultAfterVotes(dice.among(faults), node);
  }

  /** Strikes again and again, each time just after a vote has left the node. */
  private RuleDraft drawFaultAfterVotes(HostFault fault, String node) {
    return new RuleDraft(fault)
        .inWindow(new Window(window.chain(), window.heights(), Span.ALL))
        .onNode(node)
        .at(drawSignatureTrigger(OptionalLong.empty(), Optional.empty()))
        .lasting(dice.millis(100, 3_000))
        .withChancePercent(10 * dice.between(2, 6));
  }

  /** Cuts the power of all honest validators at the same moment. */
  private List<RuleDraft> drawBlackout() {
    Trigger moment =
        drawSignatureTrigger(
            OptionalLong.of(Math.max(1, window.heights().first())),
            Optional.of(dice.among(honest)));
    Window chain = new Window(window.chain(), Span.ALL, Span.ALL);
    return honest.stream()
        .map(
            node ->
                new RuleDraft(HostFault.POWER_LOSS)
                    .inWindow(chain)
                    .onNode(node)
                    .at(moment)
                    .lasting(dice.millis(100, 5_000)))
        .toList();
  }

  private Trigger drawSignatureTrigger(OptionalLong height, Optional<String> by) {
    int round = (int) window.rounds().first();
    Trigger any = Trigger.ANY.fromHeight(height).signing(Optional.of(dice.among(VOTES))).by(by);
    return round == 0 ? any : any.fromRound(round);
  }

  /** Sets some clocks, or all, an hour wrong. They agree with each other. */
  private List<RuleDraft> drawWrongClocks() {
    Duration by = dice.oneIn(3) ? HOUR.negated() : HOUR;
    return (dice.oneIn(2) ? network.members() : dice.properSubset(network.members()))
        .stream()
            .map(
                node ->
                    ruleForWholeBurst(HostFault.CLOCK_JUMP)
                        .rounds(Span.ALL)
                        .onNode(node)
                        .with("by", by))
            .toList();
  }
}
