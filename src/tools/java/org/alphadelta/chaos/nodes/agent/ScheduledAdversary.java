package org.alphadelta.chaos.nodes.agent;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.behavior.Host;
import org.alphadelta.chaos.behavior.Interceptor;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * The adversary of a real node, with a schedule of its own. The schedule follows the node's
 * messages, so that a rule already applies to the message that triggers it. It also follows the
 * run, which sees the steps of an upgrade and outlives a restart.
 */
final class ScheduledAdversary implements Interceptor {
  static final RuleSchedule.Listener NOBODY =
      new RuleSchedule.Listener() {
        @Override
        public void onRuleStarted(Rule rule) {}

        @Override
        public void onRuleEnded(Rule rule) {}
      };

  private final Scenario scenario;
  private final String actor;
  private final List<Rule> rules;
  private final RuleSchedule schedule;
  private final Adversary adversary;

  ScheduledAdversary(
      Host host, Scenario scenario, Behaviors behaviors, RuleSchedule.Listener listener) {
    this.scenario = scenario;
    this.actor = ruleOwnerName(scenario, host.name());
    this.rules = scenario.rulesOf(actor);
    this.schedule = new RuleSchedule(rules, host.scheduler(), listener);
    this.adversary = new Adversary(host, scenario, behaviors, schedule);
  }

  /** Returns the name under which the scenario lists a node's rules. Twins share them. */
  static String ruleOwnerName(Scenario scenario, String node) {
    return scenario.byzantine().stream()
        .filter(
            name -> node.equals(name + Adversary.TWIN_SUFFIX) && scenario.rulesOf(node).isEmpty())
        .findFirst()
        .orElse(node);
  }

  void start() {
    adversary.start();
  }

  boolean isCalm() {
    return schedule.isCalm();
  }

  void onEvent(Event event) {
    if (event instanceof Event.RuleStarted(String id)) {
      findRule(id).ifPresent(schedule::startIfWaiting);
      schedule.onHeightReached(ChainName.ALPHA, 1);
    } else if (event instanceof Event.RuleEnded(String id)) {
      findRule(id).ifPresent(schedule::endForGood);
    } else if (event instanceof Event.OperationStarted(int number)) {
      schedule.onOperationStarted(number);
    } else if (event instanceof Event.CalmStarted) {
      schedule.beginCalm();
    } else if (event instanceof Event.RunEnded) {
      adversary.stop();
    }
  }

  private Optional<Rule> findRule(String id) {
    return rules.stream().filter(rule -> rule.id().equals(id)).findFirst();
  }

  @Override
  public void onOutgoing(Transmission outgoing) {
    if (outgoing.message() instanceof PeerMessage.ChainStatus status && status.height() > 0) {
      onHeightReached(outgoing.chain().orElseThrow(), status.height() + 1);
    }
    outgoing
        .position()
        .ifPresent(
            position -> {
              onHeightReached(outgoing.chain().orElseThrow(), position.height());
              schedule.onSigned(actor, outgoing.chain().orElseThrow(), position);
            });
    adversary.onOutgoing(outgoing);
  }

  private void onHeightReached(ChainName chain, long height) {
    if (chain == ChainName.ALPHA && height == 1) {
      return; // Other nodes may still be starting. The run says when the first rules begin.
    }
    if (chain == ChainName.ALPHA
        && scenario.calm().filter(calm -> height >= calm.height()).isPresent()) {
      schedule.beginCalm();
    }
    schedule.onHeightReached(chain, height);
  }

  @Override
  public void onIncoming(Transmission incoming) {
    incoming
        .position()
        .filter(position -> !incoming.from().equals(actor))
        .ifPresent(
            position ->
                schedule.onSigned(incoming.from(), incoming.chain().orElseThrow(), position));
    adversary.onIncoming(incoming);
  }
}
