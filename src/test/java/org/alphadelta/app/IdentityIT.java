package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Cli;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Rotations;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A validator rotates its key and upgrades its network, and stays the same validator. */
@NotInMainnetBuild
@Simulated
class IdentityIT {
  @TempDir private Path directory;

  @Test
  void namesAndMetricsOutliveARotationAndAnUpgrade() throws IOException, InterruptedException {
    try (SoleValidator sole = SoleValidator.onDemand(directory)) {
      String first = sole.address();

      sole.start();
      sole.startDelta();
      type(sole, "validator rotate-key --yes --saved " + Rotations.writeNextKey(sole.home()));
      sole.runTo(sole.get("/network/alpha/height/latest").body().path("height").asLong() + 15);
      sole.until(
          "/v1/validators", all -> !all.body().findValuesAsString("address").contains(first));
      assertThat(type(sole, "proposal list")).contains(", earlier key) to v1 (");

      upgrade(sole);
      sole.stop();
      SoleValidator.command("journal", "verify", "--home", sole.home().toString());
      sole.start();

      sole.until(
          "/v1/validators",
          all -> all.body().findValuesAsString("identity").equals(List.of(first, first)));
      assertThat(type(sole, "validator list")).contains("v1 (", ", this node)");
      assertThat(sole.metrics())
          .contains(
              "adn_validator_info{validator=\"" + first,
              "adn_signatures_made_total{chain=\"alpha\",validator=\"" + first);
      new Cli()
          .type("proposal set-role v1 public --home %s", sole.home())
          .isRefused(3, "no-governor-left");
    }
  }

  private void upgrade(SoleValidator sole) {
    long activation =
        5
            + ChainTiming.ON_DEMAND.activationHeight(
                sole.get("/network/alpha/height/latest").body().path("height").asLong());
    type(sole, "upgrade propose --yes --block-interval-ms 100 --activation-height " + activation);
    String id = sole.newestProposal(0).path("proposal_id").asString();
    type(sole, "proposal vote " + id + " yes --yes");
    sole.until(
        "/v1/proposals/" + id + "/tally", tally -> !tally.body().path("committed").isEmpty());
    assertThat(type(sole, "proposal show --votes " + id)).contains("v1 (", ", this node)");
    sole.runTo(activation);
    sole.until(
        "/network/delta/height/latest?generation=1",
        answer -> answer.body().path("height").asLong() > 0);
  }

  private static String type(SoleValidator sole, String command) {
    return new Cli().type(command + " --home %s", sole.home()).exitsWith(0).out();
  }
}
