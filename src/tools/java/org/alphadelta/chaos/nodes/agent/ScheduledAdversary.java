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
import org.alphadelta.wire.PeerMessage;

/**
 * The adversary of a real node, with a schedule of its own. The schedule follows the node's
 * messages, so that a rule already applies to the message that triggers it. It also follows the
 * run, which sees the steps of an upgrade and outlives a restart.
 */
final class ScheduledAdversary implements Interceptor {
  static final RuleSchedule.Listener NOBODY =
      new RuleSchedule.Listener() {
        @Override
        public void started(Rule rule) {}

        @Override
        public void ended(Rule rule) {}
      };

  private final Scenario scenario;
  private final String actor;
  private final List<Rule> rules;
  private final RuleSchedule schedule;
  private final Adversary adversary;

  ScheduledAdversary(
      Host host, Scenario scenario, Behaviors behaviors, RuleSchedule.Listener listener) {
    this.scenario = scenario;
    this.actor = actor(scenario, host.name());
    this.rules = scenario.rulesOf(actor);
    this.schedule = new RuleSchedule(rules, host.scheduler(), listener);
    this.adversary = new Adversary(host, scenario, behaviors, schedule);
  }

  /** Returns the name under which the scenario lists a node's rules. Twins share them. */
  static String actor(Scenario scenario, String node) {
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

  void follow(Event event) {
    if (event instanceof Event.RuleStarted(String id)) {
      rule(id).ifPresent(schedule::start);
      schedule.reached(ChainName.ALPHA, 1);
    } else if (event instanceof Event.RuleEnded(String id)) {
      rule(id).ifPresent(schedule::finish);
    } else if (event instanceof Event.OperationStarted(int number)) {
      schedule.operating(number);
    } else if (event instanceof Event.CalmStarted) {
      schedule.calm();
    } else if (event instanceof Event.RunEnded) {
      adversary.stop();
    }
  }

  private Optional<Rule> rule(String id) {
    return rules.stream().filter(rule -> rule.id().equals(id)).findFirst();
  }

  @Override
  public void sending(Transmission outgoing) {
    if (outgoing.message() instanceof PeerMessage.ChainStatus status && status.height() > 0) {
      reached(outgoing.chain().orElseThrow(), status.height() + 1);
    }
    outgoing
        .position()
        .ifPresent(
            position -> {
              reached(outgoing.chain().orElseThrow(), position.height());
              schedule.signed(actor, outgoing.chain().orElseThrow(), position);
            });
    adversary.sending(outgoing);
  }

  private void reached(ChainName chain, long height) {
    if (chain == ChainName.ALPHA && height == 1) {
      return; // Other nodes may still be starting. The run says when the first rules begin.
    }
    if (chain == ChainName.ALPHA
        && scenario.calm().filter(calm -> height >= calm.height()).isPresent()) {
      schedule.calm();
    }
    schedule.reached(chain, height);
  }

  @Override
  public void receiving(Transmission incoming) {
    incoming
        .position()
        .filter(position -> !incoming.from().equals(actor))
        .ifPresent(
            position -> schedule.signed(incoming.from(), incoming.chain().orElseThrow(), position));
    adversary.receiving(incoming);
  }
}
