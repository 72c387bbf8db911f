package org.alphadelta.chaos.real.node;

import java.util.Map;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;

/**
 * Moves a scenario to chains that are already running.
 *
 * @param before for each chain, the height after which the scenario's height 1 follows
 */
record LaterHeights(Map<ChainName, Long> before) {
  Scenario of(Scenario scenario) {
    return ScenarioDraft.of(
        scenario,
        d -> {
          d.rules = d.rules.stream().map(this::of).toList();
          d.calm =
              d.calm.map(
                  calm -> new Scenario.Calm(of(ChainName.ALPHA, calm.height()), calm.atLatest()));
          d.end = d.end.at(of(ChainName.ALPHA, d.end.height()));
        });
  }

  private Rule of(Rule rule) {
    Window window = rule.window();
    ChainName chain = window.counted();
    Span heights =
        new Span(of(chain, window.heights().first()), of(chain, window.heights().last()));
    return new Rule(
        rule.id(),
        rule.does(),
        rule.actor(),
        new Window(window.chain(), heights, window.rounds()),
        rule.at().map(at -> of(chain, at)),
        rule.duration(),
        rule.chance(),
        rule.arguments());
  }

  private Trigger of(ChainName chain, Trigger at) {
    return new Trigger(
        at.height().stream().map(height -> of(chain, height)).findFirst(),
        at.round(),
        at.signs(),
        at.step(),
        at.by());
  }

  private long of(ChainName chain, long height) {
    return height == Long.MAX_VALUE ? height : Math.max(1, height) + before.getOrDefault(chain, 0L);
  }
}
