package org.alphadelta.chaos.supervisor;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;

/**
 * Holds the chain at the start of an attack that must first sign messages or open connections. The
 * attack then covers the heights that its rule names, however slow the machine is.
 */
final class SlowStarters {
  /** A fault may keep the attack from ever beginning. */
  private static final long PATIENCE_MILLIS = 20_000;

  private final RunContext run;
  private final HeightBarrier barrier;
  private final RuleSchedule schedule;
  private final Map<String, Rule> waiting = new HashMap<>();

  SlowStarters(RunContext run, HeightBarrier barrier, RuleSchedule schedule) {
    this.run = run;
    this.barrier = barrier;
    this.schedule = schedule;
    run.scenario().rules().stream()
        .filter(rule -> Attacks.needsBackgroundPreparation(rule.does()))
        .forEach(rule -> waiting.put(rule.id(), rule));
  }

  void onEvent(Event event) {
    if (event instanceof Event.RuleStarted e) {
      Optional.ofNullable(waiting.remove(e.rule())).ifPresent(this::holdChain);
    } else if (event instanceof Event.RuleFired e) {
      releaseChain(e.rule());
    } else if (event instanceof Event.DefenceTested e) {
      releaseChain(e.rule());
    } else if (event instanceof Event.RuleEnded e) {
      releaseChain(e.rule());
    }
  }

  private void holdChain(Rule rule) {
    ChainName chain = rule.window().heightChain();
    barrier.hold(reason(rule.id()), new HeightBarrier.AtHeight(chain, schedule.height(chain) - 1));
    run.loop().schedule(PATIENCE_MILLIS, () -> releaseChain(rule.id()));
  }

  private void releaseChain(String rule) {
    barrier.release(reason(rule));
  }

  private static String reason(String rule) {
    return "the start of " + rule;
  }
}
