package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Restarts a validator after it has upgraded its network to the next generation. */
@NotInMainnetBuild
@Simulated
class UpgradedCacheIT {
  private static final String GENESIS = "/network/genesis/hash?chain=alpha";

  @TempDir private Path directory;

  @Test
  void aCacheOfAnOlderGenerationNeverWinsOverANewerCertificate() throws IOException {
    try (SoleValidator validator = SoleValidator.onDemand(directory)) {
      validator.start();
      String first = genesis(validator.get(GENESIS));
      JsonNode proposed = validator.approve();
      String proposal = proposed.path("proposal_id").asString();
      validator.runTo(proposed.path("activation_height").asLong());
      String second =
          genesis(
              validator.until(
                  GENESIS, answer -> answer.status() == 200 && !genesis(answer).equals(first)));
      Path cache = validator.home().resolve("genesis.cache");
      assertThat(cache).as("that of the first generation").exists();

      validator.stop();
      validator.start();
      assertThat(genesis(validator.get(GENESIS))).isEqualTo(second);
      assertThat(Files.size(cache)).isPositive();
      requireEarlierChain(validator, proposal, proposed.path("activation_height").asLong());
    }
  }

  /**
   * Asserts that the upgraded node still serves the earlier chain, on which the upgrade was
   * approved.
   */
  private static void requireEarlierChain(
      SoleValidator validator, String proposal, long activation) {
    String block = "/devnet/alpha/block/" + activation;
    assertThat(validator.get("/v1/proposals/" + proposal).status()).isEqualTo(404);
    assertThat(validator.get("/v1/proposals/" + proposal + "?generation=0").status())
        .isEqualTo(200);
    assertThat(
            validator.get(block + "?generation=0").body().path("header").path("upgrade").asString())
        .isEqualTo(proposal);
    assertThat(validator.get(block + "?generation=2").status()).isEqualTo(404);
  }

  private static String genesis(SoleValidator.Answer answer) {
    return answer.body().path("genesis_hash").asString();
  }
}
