package org.alphadelta.app;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code adn upgrade propose}, {@code adn proposal vote} and their review on whole nodes. */
@Simulated
class TwoCommandsIT {
  private static final ChainTiming TIMING = ChainTiming.running(1_000);
  private static final ChainTiming SHORT_VOTE = new ChainTiming(1_000, 16);

  @TempDir private Path directory;

  @Test
  void everyReviewNamesTheRivalThatWouldWin() throws IOException {
    LiveNetwork network = start(2);
    LiveMember careless = network.members().getFirst();
    LiveMember careful = network.members().getLast();
    String propose = "upgrade propose --activation-height 200000 --transfer-fee %s";
    String mistyped = json(careless, propose + " --yes --wait", 200).path("proposal_id").asString();
    network.members().forEach(one -> json(one, "proposal vote %s yes --yes --wait", mistyped));
    await(
        "the readiness",
        () -> json(careful, "proposal show %s --votes", mistyped).path("committed").size() == 2);

    Path draft = directory.resolve("draft");
    assertWins(mistyped, json(careful, propose + " --out %s", 2, draft));
    assertWins(mistyped, json(careful, "proposal show %s", draft));
    Adn.Outcome unconfirmed = type(careful, propose, 2);
    assertThat(unconfirmed.exitCode()).isEqualTo(ExitCode.NOT_CONFIRMED);
    assertThat(unconfirmed.err()).contains("adn proposal withdraw " + mistyped.substring(0, 8));
    JsonNode submitted = json(careful, "proposal submit %s --yes --wait", draft);
    assertWins(mistyped, submitted);

    String corrected = submitted.path("proposal_id").asString();
    assertThat(type(careful, "proposal vote %s yes --yes --wait", corrected).err())
        .contains(mistyped.substring(0, 8));
    json(careless, "proposal vote %s yes --yes --wait", corrected);
    for (String command : List.of("proposal show --votes", "proposal show", "upgrade preflight")) {
      assertWins(mistyped, json(careful, command + " %s", corrected));
      assertThat(type(careful, command + " %s", corrected).out())
          .contains(mistyped.substring(0, 8));
    }

    json(careless, "proposal withdraw %s --yes --wait", mistyped);
    assertThat(json(careless, "proposal show %s --votes", corrected).path("rivals")).isEmpty();
  }

  @Test
  void nobodyIsAskedAboutARequestThatTheChainRefuses() throws IOException {
    LiveNetwork network = start(2);
    LiveMember proposer = network.members().getFirst();
    LiveMember other = network.members().getLast();
    String propose = "upgrade propose --activation-height 200000";
    String id = json(proposer, propose + " --yes --wait").path("proposal_id").asString();
    await("the proposal", () -> other.ask("/v1/proposals/" + id).isPresent());

    assertRefusedAtOnce(type(proposer, propose), "open-proposal");
    assertRefusedAtOnce(type(other, "proposal withdraw %s", id), "not-the-proposer");

    json(proposer, "proposal withdraw %s --yes --wait", id);
    assertRefusedAtOnce(type(proposer, "proposal withdraw %s", id), "proposal-not-open");
    assertRefusedAtOnce(type(proposer, "proposal vote %s yes", id), "proposal-not-open");
    assertThat(type(proposer, "proposal show %s", id).out()).contains("--verify");
    assertThat(type(proposer, "proposal show %s --verify", id).out()).doesNotContain("--verify");
  }

  @Test
  void aChainThatIsTooYoungRefusesBeforeTheReviewButAllowsADraft() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 1, ChainTiming.ON_DEMAND);
    LiveMember node = network.members().getFirst();
    network.start(node);
    await("Alpha", () -> node.ask("/network/alpha/height/latest").isPresent());
    Path draft = directory.resolve("draft");

    assertRefusedAtOnce(type(node, "upgrade propose --yes"), "too-early");
    json(node, "upgrade propose --out %s", draft);
    assertRefusedAtOnce(type(node, "proposal submit %s", draft), "too-early");
  }

  @Test
  void aProposerThatMustPauseIsRefusedBeforeTheReview() throws IOException {
    List<String> numbers = new ArrayList<>(TIMING.options(NetworkId.DEVNET));
    numbers.set(numbers.indexOf("--resubmission-pause") + 1, "20blocks");
    List<LiveMember> members = start(LiveNetwork.found(directory, 2, List.of(), numbers)).members();
    LiveMember proposer = members.getFirst();
    String propose = "upgrade propose --activation-height 200000 --yes --wait";
    String id = json(proposer, propose).path("proposal_id").asString();
    long closed = json(proposer, "proposal withdraw %s --yes --wait", id).path("height").asLong();

    assertRefusedAtOnce(type(proposer, propose), "resubmission-pause");
    json(members.getLast(), propose);

    await("the last block of the pause", () -> proposer.newestHeight() >= closed + 19);
    json(proposer, propose);
  }

  @Test
  void aProposerWhoseProposalHasLapsedNeedNotPause() throws IOException {
    List<String> numbers = new ArrayList<>(TIMING.options(NetworkId.DEVNET));
    numbers.set(numbers.indexOf("--resubmission-pause") + 1, "1000blocks");
    LiveMember node =
        start(LiveNetwork.found(directory, 1, List.of(), numbers)).members().getFirst();
    String propose = "upgrade propose --activation-height 200000 --yes --wait";
    String id = json(node, propose).path("proposal_id").asString();
    JsonNode change = json(node, "proposal set-parameters --transfer-fee 7");
    await("the change", () -> node.has("validators", "change-proposed"));
    json(node, "proposal vote %s yes --yes --wait", change.findValue("change_id").asString());
    await(
        "the lapse",
        () ->
            node.ask("/v1/proposals/" + id)
                .orElseThrow()
                .path("status")
                .asString()
                .equals("lapsed"));

    json(node, propose);
  }

  @Test
  void eachStepSaysWhatItMeansAndItsAdviceWorks() throws IOException {
    LiveMember node = start(1).members().getFirst();
    assertThat(type(node, "upgrade propose --yes --activate-in 1blocks").err())
        .contains("impossible-heights", "'adn upgrade propose' none");

    Adn.Outcome proposed = type(node, "upgrade propose --yes --wait");
    assertThat(proposed.err()).contains("warning: this upgrade changes neither");

    String id = proposed.out().lines().findFirst().orElseThrow().replaceFirst("proposal +", "");
    assertThat(type(node, "proposal show %s", id).out()).contains("changes neither");
    assertThat(type(node, "proposal vote %s No --wait", id).err()).contains("vote is no", "stays");
    assertThat(type(node, "proposal show %s --votes", id).out()).doesNotContain("meets all rules");
    assertThat(type(node, "proposal vote %s Yes --yes --wait", id).err()).contains("vote is yes");
    await(
        "the readiness",
        () -> type(node, "proposal show %s --votes", id).out().contains("meets all rules"));
  }

  @Test
  void aForcedYesAndAWithdrawalNeedNoGenesisFile() throws IOException {
    LiveMember node = start(1).members().getFirst();
    String id = json(node, "upgrade propose --yes --wait").path("proposal_id").asString();
    Path genesis;
    try (Stream<Path> pairs = Files.list(new HomeLayout(node.home()).chains())) {
      genesis = pairs.filter(Files::isDirectory).findFirst().orElseThrow().resolve("genesis.pair");
    }

    Files.writeString(genesis, "damaged");
    assertThat(type(node, "proposal vote %s yes --yes", id).err()).contains("Sent no vote");
    json(node, "proposal vote %s yes --force --yes --wait", id);
    assertThat(type(node, "proposal withdraw %s", id).exitCode()).isEqualTo(ExitCode.NOT_CONFIRMED);

    Files.delete(genesis);
    Files.createDirectory(genesis);
    json(node, "proposal vote %s yes --yes", id);
    json(node, "proposal withdraw %s --yes --wait", id);
  }

  @Test
  void theReviewOfMainnetSaysWhatIsFinal() throws IOException {
    try (SoleValidator sole = SoleValidator.inheriting(directory, NetworkId.TESTNET)) {
      sole.start();
      sole.startDelta();
      LiveMember node = LiveMember.in(sole.home());
      String propose =
          "upgrade propose --yes --wait --network mainnet --block-interval-ms 2000 --delta-min-alpha-blocks 10";
      assertThat(type(node, propose).exitCode())
          .as("no word on balances")
          .isEqualTo(ExitCode.USAGE);

      JsonNode proposed = json(node, propose + " --inherit-accounts");
      Adn.Outcome asked =
          type(node, "proposal vote %s yes", proposed.path("proposal_id").asString());

      assertThat(proposed.at("/changes/differences/0").asString()).isEqualTo("network");
      assertThat(asked.exitCode()).isEqualTo(ExitCode.NOT_CONFIRMED);
      assertThat(asked.err())
          .contains(
              "* network",
              "never be upgraded",
              "mainnet build takes over",
              "admin tokens",
              "up to 24 s")
          .contains(
              new Address(NetworkId.TESTNET, sole.key().publicKey()).toString(),
              new Address(NetworkId.MAINNET, sole.key().publicKey()).toString());
    }
  }

  @Test
  void aProposalTakesADateAndAStallDoesNotDelayAYes() throws IOException {
    LiveNetwork network = start(2);
    LiveMember voter = network.members().getFirst();
    Path accounts = Files.writeString(directory.resolve("accounts"), voter.address() + "=7\n");
    Instant date = Instant.ofEpochMilli(System.currentTimeMillis()).plus(Duration.ofDays(2));
    String id =
        json(voter, "upgrade propose --yes --wait --accounts %s --activate-at %s", accounts, date)
            .path("proposal_id")
            .asString();

    Path proposed = directory.resolve("proposed");
    JsonNode shown = json(voter, "proposal show %s --out %s", id, proposed);
    assertThat(shown.path("readiness_required").asBoolean()).isTrue();
    assertThat(shown.path("activation_height").asLong()).isBetween(172_800L, 172_830L);
    assertThat(shown.at("/changes/new/alpha/supply").asLong()).isEqualTo(7);
    assertThat(proposed.resolve("pins.json"))
        .content()
        .contains(shown.path("alpha_hash").asString());
    assertThat(type(voter, "proposal list").out()).contains(date.toString().substring(0, 10));

    network.kill(network.members().getLast());
    long before = System.currentTimeMillis();
    Adn.Outcome voted = type(voter, "proposal vote %s yes --yes --timeout 1s", id);
    assertThat(voted.exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
    assertThat(voted.err()).contains("is final, and may still count");
    assertThat(voted.err()).containsPattern("ok +disk").containsPattern("ok +clock");
    assertThat(System.currentTimeMillis() - before).as("virtual time").isLessThan(5_000);
  }

  @Test
  void aWatchDoesNotTakeAnEarlierUpgradeForARejectedOne() throws IOException {
    LiveMember node = start(1, SHORT_VOTE).members().getFirst();
    String id = proposeSoon(node);
    json(node, "proposal vote %s yes --yes --wait", id);
    await("the preflight", () -> !json(node, "upgrade status").path("upgrades").isEmpty());
    Adn.Outcome completed = type(node, "upgrade status --watch");
    assertThat(completed.exitCode()).isZero();
    assertThat(completed.err()).doesNotContain("Yes");
    Adn.Outcome repeated = type(node, "proposal vote %s yes", id);
    assertThat(repeated.exitCode()).as(repeated.err()).isZero();
    Adn.Outcome nothingOpen = type(node, "upgrade preflight");
    assertThat(nothingOpen.exitCode()).as(nothingOpen.out()).isEqualTo(ExitCode.PREFLIGHT_NOT_YET);

    proposeSoon(node);
    Adn.Outcome watched = type(node, "upgrade status --watch");

    assertThat(watched.exitCode()).as(watched.toString()).isEqualTo(ExitCode.NO);
  }

  @Test
  void aWatchNamesEveryOpenProposal() throws IOException {
    List<LiveMember> members = start(2, SHORT_VOTE).members();
    String first = proposeSoon(members.getFirst()).substring(0, 8);
    String second = proposeSoon(members.getLast()).substring(0, 8);

    Adn.Outcome watched = type(members.getFirst(), "upgrade status --watch");

    assertThat(watched.exitCode()).as(watched.toString()).isEqualTo(ExitCode.NO);
    List<String> lines = watched.err().lines().toList();
    assertThat(String.join(" ", lines.subList(0, lines.size() - 1))).contains(first, second);
    assertThat(lines.getLast()).contains(first, second);
  }

  private static String proposeSoon(LiveMember node) {
    long activation = SHORT_VOTE.activationHeight(node.newestHeight());
    return json(node, "upgrade propose --yes --wait --activation-height %s", activation)
        .path("proposal_id")
        .asString();
  }

  private LiveNetwork start(int validators) throws IOException {
    return start(validators, TIMING);
  }

  private LiveNetwork start(int validators, ChainTiming timing) throws IOException {
    return start(LiveNetwork.found(directory, validators, timing));
  }

  private static LiveNetwork start(LiveNetwork network) {
    network.members().forEach(network::start);
    await(
        "Alpha that accepts proposals",
        () ->
            network.members().stream()
                .allMatch(one -> one.newestHeight() > ChainTiming.DELTA_GATE));
    return network;
  }

  private static void assertRefusedAtOnce(Adn.Outcome outcome, String code) {
    assertThat(outcome.exitCode()).as(outcome.toString()).isEqualTo(ExitCode.NO);
    assertThat(outcome.err()).hasLineCount(1).contains(code);
  }

  private static void assertWins(String rival, JsonNode review) {
    assertThat(review.at("/rivals/0/proposal_id").asString()).isEqualTo(rival);
    assertThat(review.at("/rivals/0/would_win").asBoolean()).isTrue();
  }

  private static Adn.Outcome type(LiveMember node, String line, Object... values) {
    return Adn.run(Typed.words(line + " --home " + node.home(), values));
  }

  private static JsonNode json(LiveMember node, String line, Object... values) {
    Adn.Outcome outcome = type(node, line + " -o json", values);
    assertThat(outcome.exitCode()).as("%s: %s", line, outcome).isZero();
    return Json.parse(outcome.out());
  }
}
