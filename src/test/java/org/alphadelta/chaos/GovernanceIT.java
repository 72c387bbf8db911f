package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Takes one proposal from submission to withdrawal on a validator, using operator commands. */
@NotInMainnetBuild
@Simulated
class GovernanceIT {
  private static final ChainTiming TIMING = ChainTiming.running(100);
  private static final long VOTING_PERIOD = TIMING.votingPeriod();
  private static final String MAPPINGS = "/network/program/credits.alpha/mapping/";

  @TempDir private Path directory;
  private LiveNetwork network;
  private LiveMember node;
  private String id;

  @BeforeEach
  void propose() throws IOException {
    network = LiveNetwork.found(directory, 1, TIMING);
    node = network.members().getFirst();
    Files.writeString(
        new HomeLayout(node.home()).config(),
        "\nadn.state.keep-heights = " + VOTING_PERIOD + "\n",
        StandardOpenOption.APPEND);
    network.start(node);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
    upgrade.awaitRebuild(node);
    id = upgrade.id();
  }

  @Test
  void aProposalGoesFromSubmissionToWithdrawal() throws IOException {
    aProposalIsReadableByKeyWithAProofAgainstACertifiedBlock();
    proposalVerifyRebuildsBothGenesisBlocksBeforeAnyoneVotes();
    preflightFindsMissingParametersAndAWrongHashLongBeforeTheHeight();
    theNodeItselfWarnsOfAnObstacleBeforeItsVoteAndStaysReady();
    theTallySaysWhatIsMissingWhoStaysAndWhatBothChainsWillTolerate();
    abstainMayBecomeYesAndYesIsFinal();
    submittingAndVotingAreFree();
    anEarlierStateIsReadableWithAProofAgainstItsBlock();
    aProposalCanBeWithdrawnByItsProposerAndNothingStaysPreparedForIt();
  }

  private void aProposalIsReadableByKeyWithAProofAgainstACertifiedBlock() throws IOException {
    JsonNode stored = get(MAPPINGS + "network_upgrade_proposals/" + id + "?proof=true");
    JsonNode block = get("/network/alpha/block/" + stored.path("height").asString());
    Path answers = Files.writeString(directory.resolve("answers"), stored + "\n" + block);

    assertThat(stored.path("value").path("proposal_id").asString()).isEqualTo(id);
    adn(0, "verify", "proof", answers, "--genesis", directory.resolve("genesis/genesis.pair"));
    adn(3, "verify", "proof", answers, "--genesis", directory.resolve("successor/genesis.pair"));
  }

  private void proposalVerifyRebuildsBothGenesisBlocksBeforeAnyoneVotes() {
    assertThat(adn(0, "proposal", "show", "--verify", id, "--home", node.home()))
        .contains(proposal("alpha_expected_hash"), proposal("delta_expected_hash"));
  }

  private void preflightFindsMissingParametersAndAWrongHashLongBeforeTheHeight()
      throws IOException {
    Path file = node.home().resolve("params").resolve(proposal("delta_params_hash"));
    byte[] right = Files.readAllBytes(file);

    Files.delete(file);
    assertThat(preflight(31)).containsPattern("not.yet +delta parameters");
    // The node's own preflight may quarantine the damaged file first.
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .untilAsserted(
            () -> {
              replace(file, Bytes.utf8("something else").toArray());
              assertThat(preflight(30)).containsPattern("fails +delta parameters");
            });
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .untilAsserted(
            () -> {
              replace(file, right);
              preflight(0);
            });
    assertThat(preflight(0)).contains("home", "disk", "clock", "build", "genesis", "split");
    assertThat(adn(0, "upgrade", "preflight", "--home", node.home(), "-o", "json"))
        .as("without an id")
        .contains(id);
  }

  /** Replaces a file atomically, so that the node never reads partial content. */
  private static void replace(Path file, byte[] content) {
    new AtomicFile(new FileDisk(), file).replace(Bytes.of(content));
  }

  private void theNodeItselfWarnsOfAnObstacleBeforeItsVoteAndStaysReady() throws IOException {
    Path file = node.home().resolve("params").resolve(proposal("alpha_params_hash"));
    byte[] right = Files.readAllBytes(file);

    Files.delete(file);
    ProposedUpgrade.await(
        "warning", () -> warnings().contains("blocked on this machine: parameters-missing"));
    assertThat(node.ask("/readyz")).isPresent();
    assertThat(node.upgradeStep()).isEmpty();

    replace(file, right);
    vote("no");
    ProposedUpgrade.await(
        "end of the warning", () -> !warnings().contains("blocked on this machine"));
  }

  private void theTallySaysWhatIsMissingWhoStaysAndWhatBothChainsWillTolerate() {

    assertThat(adn(0, "proposal", "show", "--votes", id, "--home", node.home()))
        .contains("needed 1, missing 1, can still pass", "tolerates none")
        .contains(
            "stays "
                + node.name()
                + " ("
                + Address.ofAnyNetwork(node.address()).orElseThrow().brief()
                + ", this node) governor, last signed height");
  }

  private void abstainMayBecomeYesAndYesIsFinal() {
    vote("abstain");
    vote("yes");

    adn(3, "proposal", "vote", id, "no", "--home", node.home(), "--yes");
    assertThat(adn(0, "proposal", "show", "--votes", id, "--home", node.home()))
        .contains("yes 1, no 0, abstain 0, not voted 0 of 1")
        .containsPattern("governor +yes +at height");
  }

  private void submittingAndVotingAreFree() throws IOException {
    long given =
        network.genesis().alpha().parameters().accounts().stream()
            .filter(account -> account.owner().equals(node.key()))
            .findFirst()
            .orElseThrow()
            .balance();

    assertThat(get(MAPPINGS + "account/" + node.address()).at("/value/balance").asLong())
        .isEqualTo(given);
  }

  private void anEarlierStateIsReadableWithAProofAgainstItsBlock() throws IOException {
    long created = Long.parseLong(proposal("created_at_height"));
    String key = MAPPINGS + "network_upgrade_proposals/" + id + "?proof=true&height=";
    JsonNode then = get(key + created);
    JsonNode block = get("/network/alpha/block/" + created);
    Path answers = Files.writeString(directory.resolve("answers"), then + "\n" + block);

    assertThat(then.path("height").asLong()).isEqualTo(created);
    assertThat(then.at("/proof/value"))
        .isNotEqualTo(get(key + node.height(ChainKind.ALPHA)).at("/proof/value"));
    assertThat(get(key + (created - 1)).path("value").isNull()).isTrue();
    assertThat(node.node().getIfFound(key + 10 * VOTING_PERIOD)).isEmpty();
    adn(0, "verify", "proof", answers, "--genesis", directory.resolve("genesis/genesis.pair"));
  }

  private void aProposalCanBeWithdrawnByItsProposerAndNothingStaysPreparedForIt() {
    adn(0, "proposal", "withdraw", id, "--home", node.home(), "--yes");

    ProposedUpgrade.await("withdrawal", () -> proposal("status").equals("withdrawn"));
    ProposedUpgrade.await("end of the preparation", () -> node.upgradeStep().isEmpty());
    assertThat(preflight(30)).containsPattern("fails +split");
  }

  private void vote(String ballot) {
    adn(0, "proposal", "vote", id, ballot, "--home", node.home(), "--yes");
    ProposedUpgrade.await(
        ballot + " in the tally",
        () -> get("/v1/proposals/" + id + "/tally").path("governors").path(ballot).asInt() == 1);
  }

  private String warnings() {
    return get("/v1/node/status").path("conditions").toString();
  }

  private String preflight(int exitCode) {
    return adn(exitCode, "upgrade", "preflight", id, "--home", node.home());
  }

  private String proposal(String field) {
    return get("/v1/proposals/" + id).path(field).asString();
  }

  private JsonNode get(String path) {
    return node.node().get(path);
  }

  private static String adn(int exitCode, Object... words) {
    Typed typed = new Typed();
    int found =
        Main.run(typed.shell(), Stream.of(words).map(String::valueOf).toArray(String[]::new));
    assertThat(found).as("%s%s", typed.out(), typed.err()).isEqualTo(exitCode);
    return typed.out();
  }
}
