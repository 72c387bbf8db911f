package org.alphadelta.app.release;

import static org.alphadelta.app.Mainnet.MEMO_BYTES;
import static org.alphadelta.core.condition.ConditionCode.RULES_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Mainnet;
import org.alphadelta.app.Runbook;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.TransferLoad;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A mainnet of four validators changes a fee and then a rule, under load. The second release has
 * exactly the edit that CONTRIBUTING.md shows, and the commands are those of the runbook.
 */
@NotInMainnetBuild
@Tag("full")
class NewRulesIT {
  private static final Runbook RUNBOOK =
      Runbook.named("new-binary").section("start-a-new-version-of-the-rules");
  private static final int FREE_MEMO_BYTES = 16;

  @TempDir private Path directory;
  private Mainnet mainnet;
  private List<LiveMember> validators;
  private LiveMember v1;
  private Release first;
  private Release second;

  @Test
  @Timeout(900)
  void aFeeAndARuleChangeByVoteAndOneBuildReplaysBoth() throws IOException {
    first = Release.install(directory.resolve("first"), "");
    second =
        Release.install(directory.resolve("second"), Release.diffIn(Path.of("CONTRIBUTING.md")));
    try (Mainnet running = Mainnet.found(directory.resolve("network"), 4);
        TransferLoad load = new TransferLoad(running.network().members(), 300)) {
      mainnet = running;
      validators = running.network().members();
      v1 = validators.getFirst();
      LiveMember observer = mainnet.joiner("observer");
      validators.forEach(node -> mainnet.start(node, first));
      mainnet.start(observer, first);
      mainnet.awaitCaughtUp(observer, v1);
      load.start();
      assertFee(1 + MEMO_BYTES);

      approve(first, "adn proposal set-parameters --transfer-fee 5 --home node1");
      awaitInForce("transfer_fee", 5);
      assertFee(5 + MEMO_BYTES);

      String change = approve(first, command("adn proposal set-parameters"));
      mainnet.await(observer, "the condition", () -> Mainnet.has(observer, RULES_UNKNOWN));
      assertThat(second.run(typed(command("adn version"), v1, "")))
          .contains("rules up to version 2");
      long sent = load.accepted();
      rollOut(change);
      awaitInForce("rules_version", 2);
      assertFee(5 + MEMO_BYTES - FREE_MEMO_BYTES);
      assertThat(load.accepted()).isGreaterThan(sent);

      LiveMember joiner = mainnet.joiner("joiner");
      mainnet.start(joiner, second);
      theOldBuildStopsAndTheNewOneGoesOn(observer);
      hasReplayedBothVersions(joiner);
      assertThat(v1.status().orElseThrow().evidence()).isZero();
    }
  }

  /** Proposes a change, and lets three governors vote Yes. Returns its id. */
  private String approve(Release release, String proposal) throws IOException {
    String out = release.run(typed(proposal + " -o json", v1, ""));
    String id = new JsonMapper().readTree(out).at("/change/change_id").asString();
    for (LiveMember voter : validators.subList(0, 3)) {
      mainnet.await(
          voter, "the proposal", () -> voter.ask("/v1/validators/changes/" + id).isPresent());
      Mainnet.adn(typed(command("adn proposal vote") + " --yes", voter, id));
    }
    return id;
  }

  /** In a committee of four, the version waits for the last validator, whatever the vote says. */
  private void rollOut(String id) {
    for (LiveMember node : validators.subList(0, 3)) {
      mainnet.await(node, "the condition", () -> Mainnet.has(node, RULES_UNKNOWN));
      mainnet.start(node, second);
      mainnet.awaitCaughtUp(node, validators.getLast());
      assertThat(Mainnet.has(node, RULES_UNKNOWN)).isFalse();
    }
    mainnet.await(v1, "three confirmations", () -> change(id).path("confirmed").size() == 3);
    assertFee(5 + MEMO_BYTES);
    assertThat(change(id).path("status").asString()).isEqualTo("open");
    assertThat(change(id).path("notice_ends_height").asLong())
        .isBetween(1L, v1.height(ChainKind.ALPHA));
    assertThat(Mainnet.adn(typed("adn status --home node1", validators.getLast(), id)).out())
        .contains(RULES_UNKNOWN.label());
    assertThat(Mainnet.adn(typed(command("adn proposal show"), v1, id)).out())
        .contains("unconfirmed");
    mainnet.start(validators.getLast(), second);
  }

  private void theOldBuildStopsAndTheNewOneGoesOn(LiveMember observer) throws IOException {
    String line = mainnet.awaitExit(observer, ExitCode.WRONG_BUILD);
    System.out.println(line);
    assertThat(line).contains(RULES_UNKNOWN.label(), RULES_UNKNOWN.runbookPath());
    mainnet.start(observer, second);

    LiveMember wentBack = validators.getLast();
    mainnet.start(wentBack, first);
    assertThat(mainnet.awaitExit(wentBack, ExitCode.WRONG_BUILD))
        .contains(RULES_UNKNOWN.runbookPath());
    mainnet.awaitCaughtUp(observer, v1);
    mainnet.network().stop(List.of(observer));
  }

  private void hasReplayedBothVersions(LiveMember joiner) throws IOException {
    mainnet.awaitCaughtUp(joiner, v1);
    for (ChainKind kind : ChainKind.values()) {
      assertThat(joiner.ask("/mainnet/" + kind.label() + "/block/1")).isPresent();
      assertThat(mainnet.payer(joiner, kind)).isPresent().isEqualTo(mainnet.payer(v1, kind));
    }
    System.out.println(Mainnet.adn(typed(command("adn validator list"), joiner, "")).out());

    String[] history =
        Typed.words(
            "account history %s --chain alpha --home %s --pins %s",
            Mainnet.payerAddress(), joiner.home(), new HomeLayout(joiner.home()).pins());
    assertThat(second.run(history)).isNotEmpty();
    new Cli().run((Object[]) history).exitsWith(ExitCode.WRONG_BUILD);
  }

  private void assertFee(long credits) {
    for (ChainKind kind : ChainKind.values()) {
      assertThat(mainnet.fee(v1, kind)).as("the fee on %s", kind).isEqualTo(credits);
    }
  }

  /** Delta is the second to take new parameters. */
  private void awaitInForce(String parameter, long value) {
    mainnet.await(
        v1,
        parameter,
        () ->
            v1.ask("/v1/validators")
                .filter(now -> now.at("/delta/parameters/" + parameter).asLong() == value)
                .isPresent());
  }

  private JsonNode change(String id) {
    return v1.ask("/v1/validators/changes/" + id).orElseThrow().path("change");
  }

  private static String command(String start) {
    return RUNBOOK.commands().stream()
        .filter(line -> line.startsWith(start))
        .findFirst()
        .orElseThrow();
  }

  private static String[] typed(String command, LiveMember node, String id) {
    return Runbook.arguments(
        command.replace(" ID", " " + id).replace("node1", node.home().toString()));
  }
}
