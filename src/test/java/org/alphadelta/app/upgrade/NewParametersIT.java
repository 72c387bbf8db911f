package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two running validators vote for slower blocks and a higher fee, and neither is restarted. */
@Simulated
class NewParametersIT {
  @TempDir private Path directory;

  @Test
  void timersConditionsAndTheFeedFollowTheVote() throws IOException, InterruptedException {
    LiveNetwork network = LiveNetwork.found(directory, 2, new ChainTiming(500, 40));
    LiveMember one = network.members().getFirst();
    LiveMember other = network.members().getLast();
    network
        .members()
        .forEach(node -> network.start(node, Map.of("ADN_LEDGER_ACCOUNT_INDEX", "true")));
    await("Delta", () -> one.height(ChainKind.DELTA) > 0);
    pay(one, other);

    String id =
        type(
                one,
                "proposal set-parameters --block-interval-ms 20000 --min-block-interval-ms 8000"
                    + " --transfer-fee 7 -o json")
            .json()
            .findValue("change_id")
            .asString();
    for (LiveMember voter : network.members()) {
      await("the proposal", () -> voter.has("validators", "change-proposed"));
      type(voter, "proposal vote " + id + " yes --yes");
    }
    await("new parameters", () -> one.has("validators", "delta-followed"));

    long idle = one.height(ChainKind.ALPHA);
    for (int second = 0; second < 45; second++) {
      Thread.sleep(1_000);
      assertThat(one.status().orElseThrow().conditions())
          .noneMatch(found -> found.code().contains("stalled"));
      assertThat(
              LiveMember.chain(one.status().orElseThrow(), ChainKind.ALPHA).orElseThrow().round())
          .isZero();
    }
    assertThat(one.height(ChainKind.ALPHA) - idle).isEqualTo(2);
    pay(one, other);
    long paid = System.currentTimeMillis();
    pay(one, other);
    assertThat(System.currentTimeMillis() - paid).isBetween(7_000L, 10_000L);
    List<String> fees =
        one.ask("/network/account/" + one.address() + "/transfers?chain=alpha")
            .orElseThrow()
            .findValuesAsString("fee");
    assertThat(fees).containsExactly("1", "7", "7");
  }

  private static void pay(LiveMember from, LiveMember to) {
    type(from, "tx transfer --chain alpha --to " + to.address() + " --amount 1 --wait");
  }

  private static Cli.Outcome type(LiveMember node, String command) {
    return new Cli().type(command + " --home %s", node.home()).exitsWith(0);
  }
}
