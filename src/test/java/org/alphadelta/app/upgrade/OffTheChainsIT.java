package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Puts nodes into each state in which they are off their network's current chains. Each test takes
 * the command from the output of {@code adn status}, types it, and waits for the node to arrive.
 */
@NotInMainnetBuild
@Simulated
class OffTheChainsIT {
  private static final ChainTiming TIMING = new ChainTiming(1_000, 12);

  private static final Map<String, String> STAYS = Map.of("ADN_GENESIS_FOLLOW", "chain");
  private static final Pattern COMMAND = Pattern.compile("'(?:ADN_BUILD=(\\S+) )?adn ([^']+)'");

  @TempDir private Path directory;
  private LiveNetwork network;
  private GenesisPairId target;

  @AfterEach
  void stopAll() {
    network.close();
  }

  @Test
  void observersOfChainsThatHaveEndedReachMainnet() throws IOException {
    found(NetworkId.TESTNET, 1);
    LiveMember ranThrough = observer("ran-through", Map.of());
    LiveMember staying = observer("staying", STAYS);
    LiveMember slept = observer("slept", Map.of());
    network.stop(List.of(slept));
    upgrade(network.members(), network.members(), List.of());

    followAdvice(ranThrough, ConditionCode.LEFT_BEHIND);
    followAdvice(staying, ConditionCode.STAYING_BEHIND);
    network.start(slept);
    followAdvice(slept, ConditionCode.LEFT_BEHIND);
    assertThat(Adn.run("upgrade", "follow", "--home", slept.home().toString()).exitCode()).isZero();
  }

  @Test
  @Tag("full")
  void aNewNodeWithThePinFileOfTestnetReachesMainnet() throws IOException {
    found(NetworkId.TESTNET, 1);
    upgrade(network.members(), network.members(), List.of());
    LiveMember late = network.newcomer("late", List.of("--observer"));
    HomeLayout home = new HomeLayout(late.home());
    network.start(late);

    String command = awaitAdvice(late, ConditionCode.LEFT_BEHIND).group(2);
    type(command.replaceAll("\\S+\\.json", home.root() + "/$0"));
    network.stop(List.of(late));
    Files.move(
        home.root().resolve("new-pins.json"), home.pins(), StandardCopyOption.REPLACE_EXISTING);
    Files.writeString(home.config(), "adn.network = mainnet\n", StandardOpenOption.APPEND);
    startAsAdvised(late);
    awaitArrival(late);
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({
    "DEVNET, no, true",
    "DEVNET, abstain, false",
    "TESTNET, no, true",
    "TESTNET, none, false"
  })
  void aValidatorWithoutAYesFollows(NetworkId source, String ballot, boolean isInNewCommittee)
      throws IOException {
    found(source, 4);
    List<LiveMember> others = network.members().subList(0, 3);
    LiveMember stayed = network.members().getLast();
    ProposedUpgrade upgrade = propose(isInNewCommittee ? network.members() : others);
    if (!ballot.equals("none")) {
      upgrade.vote(stayed, ballot);
    }
    upgrade.approve(others);
    activate(upgrade, others);

    followAdvice(
        stayed, ballot.equals("none") ? ConditionCode.LEFT_BEHIND : ConditionCode.STAYING_BEHIND);
  }

  @Test
  @Tag("full")
  void aValidatorThatHasLeftTheCommitteeReachesMainnet() throws IOException {
    found(NetworkId.TESTNET, 2);
    List<LiveMember> rest = network.members().subList(0, 1);
    LiveMember removed = network.members().getLast();
    type("validator leave --yes --force --wait --home " + removed.home());
    upgrade(rest, rest, List.of());

    followAdvice(removed, ConditionCode.LEFT_BEHIND);
  }

  @Test
  @Tag("full")
  void aYesVoterThatWasOfflineAndFindsNoArchiveReachesMainnet() throws IOException {
    found(NetworkId.TESTNET, 4);
    LiveMember offline = network.members().getLast();
    // If mainnet inherited its accounts, its peers could prove the closing block to the node.
    ProposedUpgrade upgrade =
        ProposedUpgrade.submit(
            network, target, TIMING, network.members(), TIMING.options(NetworkId.MAINNET));
    upgrade.approve(network.members());
    network.stop(List.of(offline));
    activate(upgrade, network.members().subList(0, 3));

    network.start(offline);
    followAdvice(offline, ConditionCode.OTHER_NETWORK);
  }

  @Test
  @Tag("full")
  void withAnArchiveAYesVoterThatWasOfflineNeedsNoCommand() throws IOException {
    found(NetworkId.TESTNET, 4);
    LiveMember offline = network.members().getLast();
    upgrade(network.members(), network.members(), List.of(offline));
    String archive = new HomeLayout(witness().home()).archive().root().toString();
    network.setVariables(
        "archive", Map.of("ADN_P2P_PORT", "4131", "ADN_REST_PORT", "4181", "ADN_ADMIN_PORT", "0"));
    network.start(
        "archive",
        Launch.ofBuiltJar().adn(List.of("start", "--archive", "--home", archive), false));

    network.start(offline);
    awaitHandover(offline);
    awaitArrival(offline);
  }

  @Test
  @Tag("full")
  void nodesThatHaveOnlyEachOtherReachMainnet() throws IOException {
    found(NetworkId.TESTNET, 1);
    LiveMember one = observer("one", Map.of());
    LiveMember other =
        network.newcomer("other", List.of("--observer", "--peer", "127.0.0.1:" + one.p2pPort()));
    network.start(other);
    await("a block", () -> other.height(ChainKind.ALPHA) > 0);
    network.stop(List.of(one, other));
    upgrade(network.members(), network.members(), List.of());

    List.of(one, other).forEach(network::start);
    followAdvice(other, ConditionCode.CHAIN_STALLED);
  }

  @Test
  @Tag("full")
  void aValidatorThatSleptThroughTwoUpgradesFollowsBoth() throws IOException {
    found(NetworkId.DEVNET, 4);
    List<LiveMember> others = network.members().subList(0, 3);
    LiveMember slept = network.members().getLast();
    network.stop(List.of(slept));
    upgrade(network.members(), others, List.of());
    upgrade(network.members(), others, List.of());

    network.start(slept);
    type(awaitAdvice(slept, ConditionCode.LEFT_BEHIND).group(2) + " --yes");
    followAdvice(slept, ConditionCode.LEFT_BEHIND); // it has learned of the second upgrade only now
  }

  private void found(NetworkId id, int validators) throws IOException {
    network = LiveNetwork.found(directory, id, validators, List.of(), TIMING.options(id));
    target = network.pair();
    network.members().forEach(network::start);
    network.members().forEach(one -> await("a block", () -> one.height(ChainKind.DELTA) > 0));
  }

  private LiveMember observer(String name, Map<String, String> variables) throws IOException {
    LiveMember node = network.newcomer(name, List.of("--observer"));
    network.start(node, variables);
    awaitAt(node, "a block", () -> node.height(ChainKind.ALPHA) > 0);
    return node;
  }

  private LiveMember witness() {
    return network.members().getFirst();
  }

  private ProposedUpgrade propose(List<LiveMember> committee) {
    return ProposedUpgrade.submit(network, target, TIMING, committee, TIMING.inheritingOptions());
  }

  private void upgrade(
      List<LiveMember> committee, List<LiveMember> voters, List<LiveMember> offline) {
    ProposedUpgrade upgrade = propose(committee);
    upgrade.approve(voters);
    network.stop(offline);
    activate(upgrade, voters.stream().filter(one -> !offline.contains(one)).toList());
  }

  private void activate(ProposedUpgrade upgrade, List<LiveMember> moving) {
    target = upgrade.target();
    if (target.network() == NetworkId.MAINNET) {
      moving.forEach(this::awaitHandover);
    }
    moving.forEach(this::awaitArrival);
  }

  private void followAdvice(LiveMember node, ConditionCode code) {
    type(awaitAdvice(node, code).group(2) + " --yes");
    if (target.network() == NetworkId.MAINNET) {
      awaitHandover(node);
    }
    awaitArrival(node);
  }

  /** Returns the first command that the status names, once all its conditions have started. */
  private Matcher awaitAdvice(LiveMember node, ConditionCode code) {
    awaitAt(node, code.label(), () -> codesOf(node).contains(code.label()));
    assertThat(
            Waiting.until(
                ConditionCode.NODE_BEHIND.delayBeforeRaising().plus(Duration.ofSeconds(2)),
                () ->
                    codesOf(node).contains(ConditionCode.NODE_BEHIND.label())
                        && code != ConditionCode.CHAIN_STALLED))
        .as("advice to wait for blocks")
        .isFalse();
    return findCommandInStatus(node);
  }

  private static Matcher findCommandInStatus(LiveMember node) {
    String status = Adn.run("status", "--home", node.home().toString()).out();
    Matcher command = COMMAND.matcher(status);
    assertThat(command.find()).as(status).isTrue();
    return command;
  }

  private void awaitHandover(LiveMember node) {
    await("the exit of " + node.name(), () -> !network.isAlive(node));
    assertThat(network.exitCode(node)).contains(ExitCode.OTHER_BUILD);
    startAsAdvised(node);
  }

  private void startAsAdvised(LiveMember node) {
    Matcher command = findCommandInStatus(node);
    assertThat(command.group(2)).isEqualTo("start --home " + node.home());
    network.start(node, Map.of("ADN_BUILD", command.group(1)));
  }

  private void awaitArrival(LiveMember node) {
    awaitAt(
        node,
        "blocks of " + target,
        () ->
            node.status().stream()
                .flatMap(status -> status.chains().stream())
                .anyMatch(
                    chain -> chain.genesisHash().equals(target.delta()) && chain.height() > 0));
    assertThat(codesOf(node))
        .doesNotContain(ConditionCode.LEFT_BEHIND.label(), ConditionCode.STAYING_BEHIND.label());
  }

  private static void awaitAt(LiveMember node, String what, BooleanSupplier condition) {
    assertThat(Waiting.until(Duration.ofMinutes(1), condition))
        .as(
            () ->
                what
                    + " at "
                    + node.name()
                    + "\n"
                    + Adn.run("status", "--home", node.home().toString()).out())
        .isTrue();
  }

  private void type(String command) {
    Adn.Outcome outcome =
        Adn.run(command.replace("URL", witness().node().toString()).split(" ", -1));
    assertThat(outcome.exitCode()).as(command + "\n" + outcome.err()).isZero();
  }

  private static List<String> codesOf(LiveMember node) {
    return node.status().stream()
        .flatMap(status -> status.conditions().stream())
        .map(ConditionJson::code)
        .toList();
  }
}
