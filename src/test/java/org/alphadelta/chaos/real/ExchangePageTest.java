package org.alphadelta.chaos.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Keeps the page for exchanges and the scenario "payments" on the same commands. */
class ExchangePageTest {
  @Test
  void theScenarioTypesEveryCommandOfThePage() throws IOException {
    String page = Files.readString(Path.of("docs/tasks/run-an-exchange.md"));
    assertThat(
            page.replaceAll("\\\\\n *", "")
                .lines()
                .filter(line -> line.startsWith("$ adn "))
                .map(
                    line ->
                        line.substring("$ adn ".length())
                            .replaceAll("\\$[A-Z]+|pins\\.json|hot\\.key|\\d+s?", "%s")))
        .containsOnly(
            Cashier.HISTORY + " " + Cashier.CURSOR,
            Cashier.TRANSFER + " " + Cashier.KEY,
            Cashier.BALANCE);
  }
}
