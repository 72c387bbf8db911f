package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Uses a local network and rehearses its upgrade, through the launcher of an installation. */
@Tag("full")
class LocalNetworkIT {
  private static final Path CHECKOUT = Path.of(System.getProperty("adn.basedir", "."));
  private static final String BUILD = System.getProperty("adn.build", "dev");
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String BOB =
      "axdev1g53mex3cd3k5q5ynrhsxv50nzcmsawlm6xld8dtegu78ema6m2lsqxtsn7";

  private final CommandTree tree = new CommandTree();
  private final Map<String, String> variables = new HashMap<>();
  private final List<Process> typed = new ArrayList<>();
  private final int archivePort = Ports.free(1, 30_000).getFirst();
  @TempDir private Path directory;
  @TempDir private Path scratch;

  @BeforeEach
  void install() throws IOException {
    Files.copy(
        CHECKOUT.resolve("deploy/packaging/adn"),
        directory.resolve("adn"),
        StandardCopyOption.COPY_ATTRIBUTES);
    Files.createSymbolicLink(directory.resolve("conf"), CHECKOUT.resolve("conf"));
    Files.createSymbolicLink(directory.resolve("deploy"), CHECKOUT.resolve("deploy"));
    for (String build : List.of(BUILD, "mainnet")) {
      Files.createSymbolicLink(directory.resolve(build), CHECKOUT.resolve("target").resolve(build));
    }
    variables.putAll(
        Map.of(
            "ADN_BUILD",
            BUILD,
            "JAVA_HOME",
            System.getProperty("java.home"),
            "TMPDIR",
            scratch.toString()));
  }

  @AfterEach
  void killAll() throws IOException {
    typed.forEach(Process::destroyForcibly);
    for (Path base : List.of(base(), directory.resolve("copy"))) {
      Processes.terminateOrKill(
          nodes(base).stream().filter(ProcessHandle::destroyForcibly).toList(), PATIENCE);
    }
  }

  /** Returns the commands that a page shows with their output, from this heading on. */
  private static List<String> readCommands(String page, String heading) throws IOException {
    return Files.readString(CHECKOUT.resolve(page))
        .replace("\\\n", "")
        .lines()
        .dropWhile(line -> !line.equals(heading))
        .filter(line -> line.startsWith("$ ./adn "))
        .map(line -> line.substring(2))
        .toList();
  }

  @Test
  void theFirstExamplesOfTheReadmeWork() throws Exception {
    List<String> readme = readCommands("README.md", "# adn");

    assertThat(type(readme.get(0))).contains("VALID");
    assertThat(type(readme.get(1))).contains("ok  v4/equivocate-votes");
    assertThat(type(readme.get(2))).contains("evidence against v4", "[evidence-alpha 1]");
  }

  @Test
  void theUpgradeOfTheTutorialWorks() throws Exception {
    List<String> steps = readCommands("docs/tutorials/tutorial.md", "## 5. Upgrade by hand");

    type(steps.get(0));
    String id = valueOf("proposal", type(steps.get(1) + " --yes"));
    int exit = start(steps.get(2).replaceFirst("vote \\w+", "vote " + id) + " --yes").waitFor();

    assertThat(output()).contains("both rebuilt genesis blocks match");
    // The preflight stops a Yes in the dev build, which cannot run a testnet.
    assertThat(exit).as(output()).isEqualTo(BUILD.equals("dev") ? 30 : 0);
  }

  private static String valueOf(String label, String output) {
    return output
        .lines()
        .filter(line -> line.startsWith(label + "  "))
        .map(line -> line.substring(label.length()).strip())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aNetworkPaysContinuesAndIsRehearsed() throws Exception {
    String started = type("./adn testnet up");
    assertThat(started).contains(BOB, "genesis/pins.json");
    type(valueOf("pay", started).replaceFirst("^\\S+", "./adn"));
    assertThat(balance(home())).contains("1,000,000,100 credits");

    adn("testnet stop --dir %s", base());
    assertThat(nodes(base())).isEmpty();
    tree.type("adn testnet up --validators 2 --dir " + base()).isRefused(2, "--reset");
    assertThat(adn("testnet up --dir %s", base()).path("created").asBoolean()).isFalse();
    assertThat(balance(home())).contains("1,000,000,100");

    String id = propose("--transfer-fee 2");
    String rehearse = "./adn upgrade rehearse " + id.substring(0, 8) + " --home " + home();
    anInterruptionLeavesNothing(rehearse);
    nothingRealIsTouched(rehearse);
  }

  private void anInterruptionLeavesNothing(String rehearse) throws Exception {
    Process command = start(rehearse);
    Supplier<List<ProcessHandle>> standIns =
        () ->
            command
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("/java"))
                .toList();
    assertThat(Waiting.until(PATIENCE, () -> !command.isAlive() || !standIns.get().isEmpty()))
        .isTrue();
    List<ProcessHandle> started = standIns.get();

    command.destroy();

    assertThat(command.waitFor()).as(output()).isEqualTo(143);
    assertThat(started).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    assertThat(scratch).isEmptyDirectory();
  }

  /** The real node is frozen with its locks held. Opening one of its key files blocks for ever. */
  private void nothingRealIsTouched(String rehearse) throws Exception {
    type("kill -STOP " + nodes(base()).getFirst().pid());
    type("for key in %s/keys/*; do rm $key && mkfifo -m 600 $key; done".formatted(home()));
    try (ServerSocketChannel trap = ServerSocketChannel.open().bind(HomeSetup.loopback(0))) {
      String address = "127.0.0.1:" + trap.socket().getLocalPort();
      variables.putAll(Map.of("ADN_P2P_PEERS", address, "ADN_HOME", home().toString()));
      Files.writeString(
          new HomeLayout(home()).config(),
          """
          adn.p2p.peers = ["%1$s"]
          adn.ipfs.gateways = ["http://%1$s"]
          adn.signer.link-key = "%2$s"
          """
              .formatted(address, Fixture.address("signer").key().hex()),
          StandardOpenOption.APPEND);
      Map<Path, String> before = Fixture.contents(home());

      assertThat(type(rehearse))
          .contains("every balance is kept", "5 accounts", "pause", "not rehearsed");

      trap.configureBlocking(false);
      assertThat(trap.accept()).isNull();
      assertThat(Fixture.contents(home())).isEqualTo(before);
      assertThat(scratch).isEmptyDirectory();
    }
  }

  @Test
  void aCopyOfTheFolderContinuesItsChains() throws Exception {
    adn("testnet up --dir %s", base());
    adn("tx transfer --home %s --chain alpha --to %s --amount 7 --wait", home(), BOB);
    adn("testnet stop --dir %s", base());
    Path copy = directory.resolve("copy");
    type("cp -a " + base() + " " + copy);

    adn("testnet up --dir %s", copy);

    adn("tx transfer --home %s/local/v1 --chain alpha --to %s --amount 1 --wait", copy, BOB);
    assertThat(balance(copy.resolve("local/v1"))).contains("1,000,000,008");
  }

  @Test
  void aTransferOfACopyIsInvalidOnItsOriginal() {
    adn("testnet up --dir %s", base());
    adn("tx transfer --home %s --chain alpha --to %s --amount 7 --wait", home(), BOB);
    Path copy = directory.resolve("copy");
    JsonNode first = adn("testnet up --from %s --validators 2 --dir %s", home(), copy);
    Path signed = directory.resolve("pay.tx");
    adn(
        "tx sign %s --key %s/local/alice.key --genesis %<s/local/genesis/genesis.pair --chain alpha --to %s --amount 1 --sequence 0",
        signed, copy, BOB);

    tree.type("adn tx send %s --home %s".formatted(signed, home())).isRefused(4, "is signed for");
    adn("tx send %s --home %s/local/v2 --wait", signed, copy);

    assertThat(balance(copy.resolve("local/v2"))).contains("1,000,000,008");
    assertThat(balance(home())).contains("1,000,000,007");
    assertThat(adn("testnet up --reset --yes --dir %s", copy).path("genesis"))
        .isNotEqualTo(first.path("genesis"));

    assertThat(balance(copy.resolve("local/v1"))).doesNotContain("1,000,000,008");
  }

  @Test
  void severalStandInsRehearseAnUpgradeThatDropsTheBalances() throws IOException {
    adn("testnet up --dir %s", base());
    propose("--accounts " + Files.writeString(directory.resolve("accounts"), BOB + "=5"));

    JsonNode report = adn("upgrade rehearse --validators 2 --home %s --dir %s", home(), scratch);

    assertThat(report.path("drops_balances").asBoolean()).isTrue();
    assertThat(report.findValuesAsString("accounts_after")).containsExactly("1", "1");
  }

  @Test
  void theMainnetBuildTakesOverInARehearsal() throws Exception {
    assumeTrue(Files.exists(directory.resolve("mainnet/adn.jar")), "the mainnet build is missing");
    adn("testnet up --dir %s", base());
    propose("--network mainnet --inherit-accounts");

    assertThat(type("./adn upgrade rehearse --validators 2 --home " + home()))
        .contains("to mainnet g0", "every balance is kept");
  }

  @Test
  void twoUpgradesReachAMainnetThatComesBackWithItsHistory() throws Exception {
    useBothBuilds();
    type("./adn testnet up");
    ProcessHandle node = nodes(base()).getFirst();
    type("./adn journal checkpoint --home " + home() + " >devnet.checkpoint");
    upgradeTo("testnet");
    upgradeTo("mainnet");

    assertThat(nodes(base())).containsExactly(node);
    ProcessHandle archive = awaitArchiveOf(node);
    type("./adn journal verify --checkpoint devnet.checkpoint --home " + home());
    assertThat(type("./adn upgrade status --home " + home())).contains("mainnet g0");
    type("./adn testnet stop");
    assertThat(archive.isAlive()).isFalse();

    assertThat(type("./adn testnet up")).contains("mainnet g0");
    type("./adn testnet stop");
    Process plain = start("./adn start --home " + home());
    ProcessHandle orphan = awaitArchiveOf(plain.toHandle());
    plain.destroyForcibly();
    assertThat(Waiting.until(PATIENCE, () -> !orphan.isAlive())).isTrue();

    assertThat(
            start("ADN_BUILD=network-upgrades; export ADN_BUILD; ./adn start --home " + home())
                .waitFor())
        .isEqualTo(ExitCode.OTHER_BUILD);
  }

  private void useBothBuilds() throws IOException {
    Path upgrades = CHECKOUT.resolve("target/network-upgrades");
    assumeTrue(Files.exists(directory.resolve("mainnet/adn.jar")), "the mainnet build is missing");
    assumeTrue(Files.exists(upgrades.resolve("adn.jar")), "the network-upgrades build is missing");
    if (!Files.exists(directory.resolve("network-upgrades"))) {
      Files.createSymbolicLink(directory.resolve("network-upgrades"), upgrades);
    }
    variables.put("ADN_BUILD", "");
    variables.put("ADN_ARCHIVE", "0 " + archivePort);
  }

  /** The local chains make a block for each transfer, so payments bring the activation. */
  private void upgradeTo(String network) throws Exception {
    LiveMember node = LiveMember.in(home());
    assertThat(Waiting.until(PATIENCE, () -> node.newestHeight() > 5)).isTrue();
    String proposed =
        type(
            "./adn upgrade propose --yes --wait --inherit-accounts --activate-in 200blocks --network %s --home %s"
                .formatted(network, home()));
    type(
        "./adn proposal vote %s yes --yes --home %s"
            .formatted(valueOf("proposal", proposed), home()));
    String delta = "/" + network + "/delta/height/latest";
    BooleanSupplier hasArrived =
        () -> {
          try {
            node.adminClient()
                .post(
                    "/v1/admin/transfers",
                    AdminOrders.next(
                        "alpha", Address.ofAnyNetwork(BOB).orElseThrow().key().hex(), 1));
          } catch (OperatorError | UncheckedIOException duringTheSwap) {
            // The next round tries again.
          }
          return node.ask(delta).filter(head -> head.path("height").asLong() > 0).isPresent();
        };
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(30), hasArrived)).isTrue();
  }

  private ProcessHandle awaitArchiveOf(ProcessHandle node) {
    LiveMember archive = LiveMember.of("archive", home(), 0, archivePort, "");
    assertThat(
            Waiting.until(PATIENCE, () -> archive.ask("/testnet/alpha/height/latest").isPresent()))
        .isTrue();
    return node.children().findFirst().orElseThrow();
  }

  private String propose(String differences) {
    assertThat(Waiting.until(PATIENCE, () -> LiveMember.in(home()).newestHeight() > 1)).isTrue();
    return adn(
            "upgrade propose --home %s --yes --wait --activation-height 100000 --block-interval-ms 200 %s",
            home(), differences)
        .path("proposal_id")
        .asString();
  }

  private String balance(Path home) {
    return tree.type("adn account show " + BOB + " --home " + home).exitsWith(0).out();
  }

  private Path base() {
    return directory.resolve(TestnetCommand.DIRECTORY);
  }

  private Path home() {
    return MissionDirectory.local(base()).home("v1");
  }

  private static List<ProcessHandle> nodes(Path base) throws IOException {
    return MissionDirectory.local(base).listLiveProcesses().stream()
        .flatMap(one -> one.findAlive().stream())
        .toList();
  }

  /** Runs a command in this process. */
  private JsonNode adn(String line, Object... values) {
    return Json.parse(tree.type("adn " + line.formatted(values) + " -o json").exitsWith(0).out());
  }

  /** Runs a line of shell, which must succeed, and returns all its output. */
  private String type(String line) throws IOException, InterruptedException {
    assertThat(start(line).waitFor()).as("%s: %s", line, output()).isZero();
    return output();
  }

  private Process start(String line) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", line.replace("./adn ", "exec ./adn "))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile());
    builder.environment().putAll(variables);
    typed.add(builder.start());
    return typed.getLast();
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("output"));
  }
}
