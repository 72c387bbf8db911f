package org.alphadelta.chaos.fault;

import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * Switches rules on and off as the network advances. A rule waits for its trigger or for the first
 * height of its window. It ends after its duration, after its last height, or when the calm period
 * begins.
 */
public final class RuleSchedule {
  /** Is told when a rule is switched on or off. */
  public interface Listener {
    void onRuleStarted(Rule rule);

    void onRuleEnded(Rule rule);
  }

  private enum State {
    WAITING,
    ON,
    OVER
  }

  private final List<Rule> rules;
  private final List<Rule> awaitingSignatures;
  private final Scheduler scheduler;
  private final Listener listener;
  private final Map<String, State> states = new HashMap<>();
  private final Map<String, Position> lastTriggers = new HashMap<>();
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
  private final Multimap<ChainName, Long> changeHeights = TreeMultimap.create();
  private boolean calm;
  private int operation;

  public RuleSchedule(List<Rule> rules, Scheduler scheduler, Listener listener) {
    this.rules = List.copyOf(rules);
    this.awaitingSignatures = rules.stream().filter(RuleSchedule::hasSignatureTrigger).toList();
    this.scheduler = scheduler;
    this.listener = listener;
    rules.forEach(rule -> states.put(rule.id(), State.WAITING));
  }

  private static boolean hasSignatureTrigger(Rule rule) {
    return rule.at().filter(at -> at.signs().isPresent() || at.round().isPresent()).isPresent();
  }

  /** Returns the height that a chain is deciding, or 0 if the chain has not started. */
  public long height(ChainName chain) {
    return heights.getOrDefault(chain, 0L);
  }

  public boolean isOn(Rule rule) {
    return states.get(rule.id()) == State.ON;
  }

  /** Returns whether a rule has not started yet, and still can. */
  public boolean isWaiting(Rule rule) {
    return states.get(rule.id()) == State.WAITING;
  }

  public boolean isCalm() {
    return calm;
  }

  /**
   * Returns whether a rule applies to a message now, leaving its chance aside. A consensus message
   * is judged by its own height, so that a window is exact even for a node that is ahead or behind.
   */
  public boolean applies(Rule rule, Transmission transmission) {
    if (!mayApply(rule)) {
      return false;
    }
    Window window = rule.window();
    Optional<ChainName> chain = transmission.chain();
    if (window.chain().isPresent() && !window.chain().equals(chain)) {
      return false;
    }
    OptionalInt round = transmission.round();
    boolean inRound =
        round.isPresent()
            ? window.rounds().contains(round.getAsInt())
            : window.rounds().equals(Span.ALL);
    long height =
        transmission
            .consensus()
            .filter(message -> chain.equals(Optional.of(window.heightChain())))
            .map(ConsensusMessage::height)
            .orElseGet(() -> height(window.heightChain()));
    return inRound && window.heights().contains(height);
  }

  /**
   * Returns whether a rule can apply to any message. That changes only when a rule starts or ends,
   * or the calm period begins.
   */
  boolean mayApply(Rule rule) {
    boolean timed =
        rule.at().isPresent() || rule.duration().isPresent() || rule.during().isPresent();
    return (!calm || rule.outlastsCalm()) && (!timed || isOn(rule));
  }

  /** Reports that a chain is deciding this height. Lower heights than before are ignored. */
  public void onHeightReached(ChainName chain, long height) {
    if (height <= height(chain)) {
      return;
    }
    heights.put(chain, height);
    startAndEndRules(chain, height);
  }

  /** Reports the first Alpha height of the committee that a change brings. */
  public void onChangeScheduled(ChainName chain, long effectiveHeight) {
    if (changeHeights.put(chain, effectiveHeight)) {
      startAndEndRules(chain, height(chain));
    }
  }

  /** Reports that an operation of the scenario has begun. */
  public void onOperationStarted(int number) {
    operation = number;
    rules.stream()
        .filter(rule -> rule.duration().isEmpty() && number > rule.during().orElse(Span.ALL).last())
        .forEach(this::endForGood);
    heights.forEach(this::startAndEndRules);
  }

  private void startAndEndRules(ChainName chain, long height) {
    for (Rule rule : rules) {
      if (rule.window().heightChain() != chain) {
        continue;
      }
      boolean byHeight = !hasSignatureTrigger(rule) && rule.at().flatMap(Trigger::step).isEmpty();
      if (byHeight && height >= startHeight(rule) && coversCurrentOperation(rule)) {
        startIfWaiting(rule);
      }
      if (height > rule.window().heights().last()) {
        end(rule, State.OVER);
      }
    }
  }

  /** Reports that a node has sent a proposal or vote of its own. */
  public void onSigned(String node, ChainName chain, Position position) {
    for (Rule rule : awaitingSignatures) {
      if (rule.window().heightChain() == chain
          && rule.window().heights().contains(position.height())
          && states.get(rule.id()) == State.WAITING
          && isTriggeredBy(rule, node, position)) {
        lastTriggers.put(rule.id(), position);
        startIfWaiting(rule);
      }
    }
  }

  private boolean isTriggeredBy(Rule rule, String node, Position position) {
    Trigger at = rule.at().orElseThrow();
    return at.signs().orElse(position.step()) == position.step()
        && position.round() >= at.round().orElse(0)
        && position.height() >= startHeight(rule)
        && position.compareTo(lastTriggers.getOrDefault(rule.id(), Position.NONE)) > 0
        && canBeTriggeredBy(rule, node);
  }

  /** Reports that a node has reached a step of the upgrade. */
  public void onUpgradeStep(String node, UpgradeStep step) {
    for (Rule rule : rules) {
      if (rule.at().flatMap(Trigger::step).equals(Optional.of(step))
          && canBeTriggeredBy(rule, node)) {
        startIfWaiting(rule);
      }
    }
  }

  /** Ends all rules for good, except those that {@linkplain Rule#outlastsCalm outlast the calm}. */
  public void beginCalm() {
    calm = true;
    rules.stream().filter(rule -> !rule.outlastsCalm()).forEach(rule -> end(rule, State.OVER));
  }

  /** Returns the lowest height at which a rule can start. */
  public static long earliestStartHeight(Rule rule) {
    return Math.max(
        rule.window().heights().first(), rule.at().map(at -> at.height().orElse(0)).orElse(0L));
  }

  /** Returns the height at which a rule starts. It is infinite until its change is scheduled. */
  private long startHeight(Rule rule) {
    Optional<Trigger.AtChange> near = rule.at().flatMap(Trigger::change);
    if (near.isEmpty()) {
      return earliestStartHeight(rule);
    }
    return changeHeights.get(rule.window().heightChain()).stream()
        .skip(near.get().number() - 1L)
        .findFirst()
        .map(effective -> Math.max(earliestStartHeight(rule), effective + near.get().offset()))
        .orElse(Long.MAX_VALUE);
  }

  private boolean coversCurrentOperation(Rule rule) {
    return rule.during().orElse(Span.ALL).contains(operation);
  }

  private boolean canBeTriggeredBy(Rule rule, String node) {
    return coversCurrentOperation(rule)
        && rule.at().flatMap(Trigger::by).or(rule::node).orElse(node).equals(node);
  }

  /** Ends a rule for good, for example because the schedule of another process has ended it. */
  public void endForGood(Rule rule) {
    end(rule, State.OVER);
  }

  /** Starts a rule whose trigger has occurred, unless it is on or over. */
  public void startIfWaiting(Rule rule) {
    if (states.get(rule.id()) != State.WAITING) {
      return;
    }
    states.put(rule.id(), State.ON);
    listener.onRuleStarted(rule);
    State next = rule.at().filter(Trigger::repeats).isPresent() ? State.WAITING : State.OVER;
    rule.duration().ifPresent(time -> scheduler.schedule(time.toMillis(), () -> end(rule, next)));
  }

  private void end(Rule rule, State next) {
    State before = states.get(rule.id());
    if (before != State.OVER) {
      states.put(rule.id(), next);
    }
    if (before == State.ON) {
      listener.onRuleEnded(rule);
    }
  }
}
