package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.Labeled;

/**
 * A period with faults. It turns each {@link Kind} of trouble into rules with random settings. No
 * storm can outlast the start of the calm period.
 *
 * @param members the committee
 * @param honest the validators whose machines may fail
 * @param length how long the network faults last at most, or empty for the whole window
 */
record Storm(
    List<String> members,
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
    BLACKOUT,
    DISK_ERRORS,
    WRONG_CLOCKS
  }

  private static final List<SigningStep> VOTES =
      List.of(SigningStep.PREVOTE, SigningStep.PRECOMMIT);
  private static final Duration HOUR = Duration.ofHours(1);

  List<Rule> rules(Kind kind) {
    List<RuleDraft> rules =
        switch (kind) {
          case LOSS -> List.of(network(NetworkFault.DROP).percent(5 * dice.between(1, 8)));
          case LOST_PROPOSALS -> List.of(aimed(MessageKind.PROPOSAL));
          case HIDDEN_POLKAS ->
              List.of(
                  dice.oneIn(3)
                      ? aimed(MessageKind.PREVOTE)
                      : aimed(MessageKind.PREVOTE, MessageKind.POLKA));
          case LOST_PRECOMMITS -> List.of(aimed(MessageKind.PRECOMMIT));
          case LOST_REPAIRS ->
              List.of(
                  drop(MessageKind.POLKA, MessageKind.REPAIR, MessageKind.BLOCKS)
                      .percent(5 * dice.between(6, 17)));
          case LONE_DECISION -> loneDecision();
          case HIDDEN_PROGRESS -> List.of(network(NetworkFault.DROP).flag("ahead"));
          case JITTER ->
              List.of(network(NetworkFault.REORDER).with("within", dice.millis(100, 1_000)));
          case DELAYS -> List.of(delay());
          case NOISE -> List.of(noise());
          case PARTITION -> members.size() > 1 ? List.of(partition()) : List.of();
          case CRASHES -> dice.part(honest).stream().map(this::crash).toList();
          case BLACKOUT -> blackout();
          case DISK_ERRORS -> List.of(diskError(dice.among(honest)));
          case WRONG_CLOCKS -> wrongClocks();
        };
    return rules.stream().map(RuleDraft::build).toList();
  }

  private RuleDraft network(Labeled fault) {
    RuleDraft rule = new RuleDraft(fault).in(window);
    length.ifPresent(rule::lasting);
    return rule;
  }

  private RuleDraft drop(MessageKind... kinds) {
    return network(NetworkFault.DROP)
        .with("kind", Stream.of(kinds).map(MessageKind::label).toList());
  }

  /** Drops these kinds of message at random, or on chosen links, in the first rounds or in all. */
  private RuleDraft aimed(MessageKind... kinds) {
    RuleDraft rule = drop(kinds);
    if (window.rounds().equals(Span.ALL) && dice.oneIn(2)) {
      rule.rounds(new Span(0, dice.between(0, 3)));
    }
    return switch (dice.between(1, 4)) {
      case 1 -> rule.with("to", dice.part(members)).percent(dice.oneIn(2) ? 100 : 75);
      case 2 -> rule.with("from", dice.part(members)).percent(dice.oneIn(2) ? 100 : 75);
      default -> rule.percent(5 * dice.between(4, 14));
    };
  }

  private List<RuleDraft> loneDecision() {
    List<String> others = dice.some(Math.max(1, members.size() - 1), members);
    return List.of(
        drop(MessageKind.PRECOMMIT).with("to", others).rounds(new Span(0, 0)).percent(85),
        network(NetworkFault.DROP).flag("ahead"));
  }

  private RuleDraft delay() {
    if (dice.oneIn(3)) {
      return network(NetworkFault.REORDER)
          .with("within", Duration.ofSeconds(30))
          .percent(dice.between(1, 5));
    }
    MessageKind kind =
        dice.among(List.of(MessageKind.PROPOSAL, MessageKind.PREVOTE, MessageKind.PRECOMMIT));
    return network(NetworkFault.DELAY)
        .with("kind", List.of(kind.label()))
        .with("by", dice.millis(100, 1_500))
        .percent(10 * dice.between(3, 8));
  }

  private RuleDraft noise() {
    return switch (dice.between(1, 4)) {
      case 1 -> network(NetworkFault.CORRUPT).percent(dice.between(1, 5));
      case 2 ->
          network(NetworkFault.LIMIT_BANDWIDTH)
              .with("per-second", new Arguments.Amount(1_024L * dice.between(2, 16)));
      default -> network(NetworkFault.DUPLICATE).percent(5 * dice.between(1, 6));
    };
  }

  private RuleDraft partition() {
    List<String> side = dice.oneIn(2) ? dice.some(1, members) : dice.part(members);
    RuleDraft rule =
        network(NetworkFault.PARTITION).with("sides", new Arguments.Sides(List.of(side)));
    if (dice.oneIn(3)) {
      rule.flag("one-way");
    }
    return dice.oneIn(3) ? rule : rule.with("flaps-every", dice.millis(200, 1_500));
  }

  private RuleDraft crash(String node) {
    if (dice.oneIn(6)) {
      return network(HostFault.RESTART_STORM).on(node).with("every", dice.millis(200, 2_000));
    }
    List<HostFault> faults =
        List.of(
            HostFault.POWER_LOSS,
            HostFault.POWER_LOSS,
            HostFault.TORN_WRITE,
            HostFault.KILL,
            HostFault.PAUSE);
    return afterVotes(dice.among(faults), node);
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
        .lasting(dice.millis(50, 1_000))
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
                    .lasting(dice.millis(50, 2_000)))
        .toList();
  }

  private Trigger signature(OptionalLong height, Optional<String> by) {
    int round = (int) window.rounds().first();
    return new Trigger(
        height,
        round == 0 ? OptionalInt.empty() : OptionalInt.of(round),
        Optional.of(dice.among(VOTES)),
        Optional.empty(),
        by);
  }

  /** Sets some clocks, or all, an hour wrong. They agree with each other. */
  private List<RuleDraft> wrongClocks() {
    Duration by = dice.oneIn(3) ? HOUR.negated() : HOUR;
    return (dice.oneIn(2) ? members : dice.part(members))
        .stream()
            .map(node -> network(HostFault.CLOCK_JUMP).rounds(Span.ALL).on(node).with("by", by))
            .toList();
  }
}
