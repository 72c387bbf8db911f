package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.HostFault;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.Labeled;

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
  static List<Kind> kinds(int count, Dice dice) {
    List<Kind> general = List.copyOf(EnumSet.complementOf(EnumSet.of(Kind.RIVAL_LOCKS)));
    List<Kind> kinds = new ArrayList<>(dice.some(count, general));
    if (dice.oneIn(2)) {
      // Most rules of consensus matter only when locks outlive their round.
      kinds.set(0, Kind.RIVAL_LOCKS);
    }
    return kinds;
  }

  List<Rule> rules(Kind kind) {
    List<RuleDraft> rules =
        switch (kind) {
          case LOSS -> List.of(ongoing(NetworkFault.DROP).percent(5 * dice.between(1, 8)));
          case LOST_PROPOSALS -> List.of(aimed(MessageKind.PROPOSAL));
          case HIDDEN_POLKAS ->
              List.of(
                  dice.oneIn(3)
                      ? aimed(MessageKind.PREVOTE)
                      : aimed(MessageKind.PREVOTE, MessageKind.POLKA));
          case RIVAL_LOCKS ->
              List.of(
                  drop(MessageKind.POLKA),
                  drop(MessageKind.PROPOSAL, MessageKind.PREVOTE, MessageKind.REPAIR)
                      .percent(5 * dice.between(6, 10)));
          case LOST_PRECOMMITS -> List.of(aimed(MessageKind.PRECOMMIT));
          case LOST_REPAIRS ->
              List.of(
                  drop(MessageKind.POLKA, MessageKind.REPAIR, MessageKind.BLOCKS)
                      .percent(5 * dice.between(6, 17)));
          case LONE_DECISION -> loneDecision();
          case HIDDEN_PROGRESS -> List.of(ongoing(NetworkFault.DROP).flag("ahead"));
          case JITTER ->
              List.of(ongoing(NetworkFault.REORDER).with("within", dice.millis(300, 3_000)));
          case DELAYS -> List.of(delay());
          case NOISE -> List.of(noise());
          case PARTITION -> network.members().size() > 1 ? List.of(partition()) : List.of();
          case CRASHES -> dice.part(honest).stream().map(this::crash).toList();
          case CRASHES_AT_LOCKS -> crashesAtLocks();
          case BLACKOUT -> blackout();
          case DISK_ERRORS -> List.of(diskError(dice.among(honest)));
          case WRONG_CLOCKS -> wrongClocks();
        };
    return rules.stream().map(RuleDraft::build).toList();
  }

  private RuleDraft ongoing(Labeled fault) {
    RuleDraft rule = new RuleDraft(fault).in(window);
    length.ifPresent(rule::lasting);
    return rule;
  }

  private RuleDraft drop(MessageKind... kinds) {
    return ongoing(NetworkFault.DROP).of(kinds);
  }

  /** Drops these kinds of message at random, or on chosen links, in the first rounds or in all. */
  private RuleDraft aimed(MessageKind... kinds) {
    RuleDraft rule = drop(kinds);
    if (window.rounds().equals(Span.ALL) && dice.oneIn(2)) {
      rule.rounds(new Span(0, dice.between(0, 3)));
    }
    return switch (dice.between(1, 4)) {
      case 1 -> rule.with("to", dice.part(network.members())).percent(dice.oneIn(2) ? 100 : 75);
      case 2 -> rule.with("from", dice.part(network.members())).percent(dice.oneIn(2) ? 100 : 75);
      default -> rule.percent(5 * dice.between(4, 14));
    };
  }

  private List<RuleDraft> loneDecision() {
    List<String> others = dice.some(Math.max(1, network.members().size() - 1), network.members());
    return List.of(
        drop(MessageKind.PRECOMMIT).with("to", others).rounds(new Span(0, 0)).percent(85),
        ongoing(NetworkFault.DROP).flag("ahead"));
  }

  private RuleDraft delay() {
    if (dice.oneIn(3)) {
      return ongoing(NetworkFault.REORDER)
          .with("within", Duration.ofSeconds(90))
          .percent(dice.between(1, 5));
    }
    MessageKind kind =
        dice.among(List.of(MessageKind.PROPOSAL, MessageKind.PREVOTE, MessageKind.PRECOMMIT));
    return ongoing(NetworkFault.DELAY)
        .of(kind)
        .with("by", dice.millis(300, 4_000))
        .percent(10 * dice.between(3, 8));
  }

  private RuleDraft noise() {
    return switch (dice.between(1, 4)) {
      case 1 -> ongoing(NetworkFault.CORRUPT).percent(dice.between(1, 5));
      case 2 ->
          ongoing(NetworkFault.LIMIT_BANDWIDTH)
              .with("per-second", new Arguments.Amount(1_024L * dice.between(2, 16)));
      default -> ongoing(NetworkFault.DUPLICATE).percent(5 * dice.between(1, 6));
    };
  }

  private RuleDraft partition() {
    List<String> side =
        dice.oneIn(2) ? dice.some(1, network.members()) : dice.part(network.members());
    RuleDraft rule =
        ongoing(NetworkFault.PARTITION).with("sides", new Arguments.Sides(List.of(side)));
    if (dice.oneIn(3)) {
      rule.flag("one-way");
    }
    return dice.oneIn(3) ? rule : rule.with("flaps-every", dice.millis(500, 5_000));
  }

  private RuleDraft crash(String node) {
    return switch (dice.between(1, 10)) {
      case 1 ->
          ongoing(HostFault.RESTART_STORM)
              .rounds(Span.ALL)
              .on(node)
              .with("every", dice.millis(200, 5_000));
      case 2 -> afterVotes(HostFault.TORN_WRITE, node);
      case 3 -> afterVotes(dice.oneIn(2) ? HostFault.KILL : HostFault.PAUSE, node);
      // Without a signature in its trigger, the fault strikes at a random disk operation.
      case 4, 5 ->
          afterVotes(HostFault.POWER_LOSS, node).at(inRound(dice.between(0, 2))).percent(100);
      case 6, 7 -> afterVotes(HostFault.POWER_LOSS, node);
      default -> afterVotes(HostFault.POWER_LOSS, node).flag("after-next-signature");
    };
  }

  /**
   * Also restarts one validator after its prevote. Its questions make the others sync their logs,
   * so that only the last prevote of the polka is in danger.
   */
  private List<RuleDraft> crashesAtLocks() {
    List<RuleDraft> rules = new ArrayList<>();
    for (String node : dice.shuffled(dice.some(3, honest))) {
      rules.add(
          rules.isEmpty() && honest.size() > 1
              ? afterPrevotes(HostFault.KILL, node).lasting(dice.millis(50, 300))
              : afterPrevotes(HostFault.POWER_LOSS, node)
                  .lasting(dice.millis(600, 1_400))
                  .flag("after-next-signature"));
    }
    return rules;
  }

  private RuleDraft afterPrevotes(HostFault fault, String node) {
    Trigger prevote = Trigger.ANY.signing(Optional.of(SigningStep.PREVOTE));
    return afterVotes(fault, node).at(prevote).percent(70);
  }

  private Trigger inRound(int later) {
    return Trigger.ANY.fromRound((int) window.rounds().first() + later);
  }

  private RuleDraft diskError(String node) {
    List<HostFault> faults =
        List.of(
            HostFault.FULL_DISK, HostFault.IO_ERROR, HostFault.FAILED_FSYNC, HostFault.SLOW_FSYNC);
    return afterVotes(dice.among(faults), node);
  }

  /** Strikes again and again, each time just after a vote has left the node. */
  private RuleDraft afterVotes(HostFault fault, String node) {
    return new RuleDraft(fault)
        .in(new Window(window.chain(), window.heights(), Span.ALL))
        .on(node)
        .at(signature(OptionalLong.empty(), Optional.empty()))
        .lasting(dice.millis(100, 3_000))
        .percent(10 * dice.between(2, 6));
  }

  /** Cuts the power of all honest validators at the same moment. */
  private List<RuleDraft> blackout() {
    Trigger moment =
        signature(
            OptionalLong.of(Math.max(1, window.heights().first())),
            Optional.of(dice.among(honest)));
    Window chain = new Window(window.chain(), Span.ALL, Span.ALL);
    return honest.stream()
        .map(
            node ->
                new RuleDraft(HostFault.POWER_LOSS)
                    .in(chain)
                    .on(node)
                    .at(moment)
                    .lasting(dice.millis(100, 5_000)))
        .toList();
  }

  private Trigger signature(OptionalLong height, Optional<String> by) {
    int round = (int) window.rounds().first();
    Trigger any = Trigger.ANY.fromHeight(height).signing(Optional.of(dice.among(VOTES))).by(by);
    return round == 0 ? any : any.fromRound(round);
  }

  /** Sets some clocks, or all, an hour wrong. They agree with each other. */
  private List<RuleDraft> wrongClocks() {
    Duration by = dice.oneIn(3) ? HOUR.negated() : HOUR;
    return (dice.oneIn(2) ? network.members() : dice.part(network.members()))
        .stream()
            .map(node -> ongoing(HostFault.CLOCK_JUMP).rounds(Span.ALL).on(node).with("by", by))
            .toList();
  }
}
