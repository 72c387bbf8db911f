package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.chain.index.PrunedIds;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What lasts until the operator acts is a condition of a running node, and ends with that act. */
@Simulated
@NotInMainnetBuild
class UpkeepIT {
  @TempDir private Path directory;

  private static void awaitCondition(SoleValidator sole, String text, boolean isPresent) {
    sole.until(
        "/v1/node/conditions", answer -> answer.body().toString().contains(text) == isPresent);
  }

  @Test
  void aTokenThatExpiresSoonIsAConditionUntilItIsRevoked() {
    try (SoleValidator sole = SoleValidator.onDemand(directory)) {
      String home = "--home=" + sole.home();
      sole.start();
      Adn.run("token", "create", "later", "--expires=90d", home);
      Adn.run("token", "create", "payroll", "--expires=6d", home);

      awaitCondition(sole, "expiry-near", true);
      assertThat(Adn.run("status", home).out())
          .contains("token payroll")
          .doesNotContain("token later");

      Adn.run("token", "revoke", "payroll", home);
      awaitCondition(sole, "expiry-near", false);
    }
  }

  @Test
  void failedPruningIsAConditionThatNamesNoPath() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      HomeLayout home = new HomeLayout(sole.home());
      Files.writeString(
          home.config(),
          "\nadn.ledger.keep-blocks = 40\nadn.state.snapshot-heights = 0\n",
          StandardOpenOption.APPEND);
      sole.start();
      Path store =
          home.blocks(
              home.pairNamesWithBlocks(new FileDisk()).stream()
                  .filter(name -> !name.equals("current"))
                  .findAny()
                  .orElseThrow(),
              ChainKind.ALPHA);
      Files.createFile(store.resolve(PrunedIds.FOLDER));

      awaitCondition(sole, "task-failed", true);
      assertThat(sole.get("/v1/node/conditions").body().toString())
          .contains("\"pruning\"")
          .doesNotContain(directory.toString());
    }
  }

  @Test
  void aDamagedFileOfTokensIsAConditionUntilItIsReplaced() throws IOException {
    try (SoleValidator sole = SoleValidator.onDemand(directory)) {
      Path tokens = Files.writeString(sole.home().resolve("admin-tokens.json"), "{");
      sole.start();
      awaitCondition(sole, "task-failed", true);

      Files.delete(tokens);
      Adn.run("token", "create", "payroll", "--home=" + sole.home());
      awaitCondition(sole, "task-failed", false);
    }
  }
}
