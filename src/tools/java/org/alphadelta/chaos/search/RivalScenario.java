package org.alphadelta.chaos.search;

import java.util.List;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;

/**
 * Draws a scenario with the attack {@code rival-transfers}. It needs a network of its own: an
 * observer whose peers are all sentries, because a validator among them would put each rival into a
 * block.
 */
final class RivalScenario {
  private static final String SCENARIO =
      """
      network { relays = false, sentries { v1 = [s1], v2 = [s2], v3 = [s3], v4 = [s4] } }
      network.settings = ["adn.mempool.max-transactions=50"]
      operations = [{ does = join, node = n1 }, { does = wait, blocks = %s }]
      load.transfers-per-second = 0
      byzantine.%s = [{ does = rival-transfers, relays = [s1, s2, s3, s4], observer = n1, how = %s, queue = %s, during = 2 }]
      """;

  private RivalScenario() {}

  static Scenario draw(Catalog catalog, long seed) {
    Dice dice = new Dice(seed);
    String text =
        SCENARIO.formatted(
            dice.between(40, 60),
            dice.among(List.of("v1", "v2", "v3", "v4")),
            dice.among(List.of("lasting", "expiring", "claiming")),
            dice.among(List.of(1, 5, 20)));
    return ScenarioReader.read("scenario", text, catalog).withSeed(seed);
  }
}
