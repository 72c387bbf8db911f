package org.alphadelta.operator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.TestFiles;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the output and exit codes of the init, keys, config, status and version commands. */
@Tag("slow")
class HomeCommandsTest {
  /** A home with keys, created once because key derivation is slow by design. */
  @TempDir static Path template;

  @TempDir Path directory;

  private final Cli cli = new Cli();

  @BeforeAll
  static void makesAHome() throws IOException {
    Cli.init(template.resolve("home"), "testnet");
  }

  @Test
  void initMakesAHomeWithKeysOnlyTheOwnerCanRead() throws Exception {
    Path home = directory.resolve("new/home");

    String line = "init --home %s --network testnet --peer 10.0.0.1:4130 --rest-port 7001 -o json";
    JsonNode json = cli.type(line, home).json();
    assertThat(json.path("validator").path("address").asString()).startsWith("axtest1");
    assertThat(json.path("node_key").asString()).hasSize(64);
    for (String secret : List.of("keys/node.key", "keys/validator.key", "keys/passphrase")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve(secret))))
          .isEqualTo("rw-------");
    }
    Cli.Outcome shown = cli.run("config", "--home", home, "--origin");
    assertThat(shown.out())
        .contains("adn.network = \"testnet\"")
        .containsPattern("adn.rest.port = \"7001\"  # .*adn.conf:\\d+")
        .contains("adn.p2p.peers = [\"10.0.0.1:4130\"]")
        .contains("adn.p2p.port = 4130  # default");
    assertThat(cli.run("keys", "list", "--home", home).out())
        .contains(
            json.path("node_key").asString(), json.path("validator").path("address").asString());
  }

  @Test
  void anObserverHasNoValidatorKey() throws Exception {
    Path home = directory.resolve("home");

    Cli.Outcome made =
        cli.type("init --home %s --network devnet --observer -o json", home).exitsWith(0);
    assertThat(made.json().path("validator").isNull()).isTrue();
    assertThat(made.err()).contains("To join a network").doesNotContain("validator apply");
    assertThat(home.resolve("keys/validator.key")).doesNotExist();
    assertThat(cli.run("keys", "list", "--home", home).out().lines()).hasSize(1);
  }

  @Test
  void initTouchesNothingInAnExistingHome() throws Exception {
    Path home = home();
    Map<String, Hash> before = TestFiles.contents(home);

    cli.run("init", "--home", home, "--network", "testnet").isRefused(2, "already a node's home");
    assertThat(TestFiles.contents(home)).isEqualTo(before);
  }

  @Test
  void initTouchesNothingInADirectoryWithContent() throws Exception {
    Files.writeString(directory.resolve("letter"), "dear");

    cli.run("init", "--home", directory, "--network", "testnet").isRefused(2, "not empty");

    cli.type("init --home %s --network testnet", directory.resolve("letter"))
        .isRefused(2, "is a file");
    assertThat(TestFiles.contents(directory)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --network tastnet                         | mainnet, testnet, devnet
          --network testnet --rest-port 70000       | adn.rest.port
          --network testnet --peer nowhere          | adn.p2p.peers
          --network testnet --rest-port 4130        | adn.p2p.port
          --network testnet --set adn.rest.prot=1   | adn.rest.port
          --network testnet --pins none.json        | none.json
          --network testnet --passphrase-file none  | passphrase
          --network testnet --frobnicate            | --frobnicate
          """)
  void initChecksEverythingBeforeItWritesAnything(String options, String says) throws Exception {
    Path home = directory.resolve("home");

    cli.type("init --home %s " + options, home).isRefused(2, says);
    assertThat(home).doesNotExist();
  }

  @Test
  void emptyPinsAreAUsageError() throws Exception {
    Path pins =
        Files.writeString(
            directory.resolve("pins.json"),
            "{\"network\":\"testnet\",\"generation\":0,\"governors\":[]}");

    cli.type("init --home %s --network testnet --pins %s", directory.resolve("home"), pins)
        .isRefused(2, "governors");
  }

  @Test
  void pinsOfAnotherNetworkAreAUsageError() throws Exception {
    Path home = home();
    String address =
        cli.run("keys", "list", "--home", home, "-o", "json")
            .json()
            .path("keys")
            .path(1)
            .path("address")
            .asString();
    Path pins =
        Files.writeString(
            directory.resolve("pins.json"),
            "{\"network\":\"testnet\",\"generation\":0,\"governors\":[\"" + address + "\"]}");

    cli.type("init --home %s --network devnet --pins %s", directory.resolve("other"), pins)
        .isRefused(2, "pin file for testnet");

    cli.type("init --home %s --network testnet --pins %s", directory.resolve("third"), pins)
        .exitsWith(0);
    assertThat(cli.type("start --check --home %s", directory.resolve("third")).out())
        .contains("1 governor of testnet g0");
  }

  @Test
  void aCheckReportsAllErrorsAtOnce() throws Exception {
    Path home = home();
    Files.writeString(
        home.resolve("config/adn.conf"),
        "adn.network = testnet\nadn.rest.prot = 1\nadn.p2p.port = x\n");

    Cli.Outcome outcome = cli.run("start", "--check", "--home", home).exitsWith(2);
    assertThat(outcome.errLines())
        .hasSize(2)
        .anyMatch(l -> l.startsWith("adn: adn.rest.prot") && l.endsWith("adn.conf:2)"))
        .anyMatch(l -> l.startsWith("adn: adn.p2p.port") && l.endsWith("adn.conf:3)"));
  }

  @Test
  void anInvalidEnvironmentVariableIsAUsageError() throws Exception {
    Path home = home();

    cli.with("ADN_REST_PORT", "x").run("config", "--home", home).isRefused(2, "ADN_REST_PORT");
  }

  @Test
  void aFileNameThatTheLocaleCannotExpressIsNamedAsSuch() {
    assumeFalse(
        System.getProperty("sun.jnu.encoding", "").equals("UTF-8"),
        "UTF-8 can encode every file name");

    cli.run("status", "--home", "B\u00fccher").isRefused(2, "LC_ALL");
  }

  @Test
  void aWrongPassphraseIsAUsageError() throws Exception {
    Path home = home();
    Path wrong = secret("wrong", "something else\n");

    cli.type("keys list %s --passphrase-file %s", home.resolve("keys/node.key"), wrong)
        .isRefused(2, "passphrase");
    Files.writeString(home.resolve("keys/passphrase"), "something else\n");
    cli.run("keys", "list", "--home", home).isRefused(2, "passphrase");
  }

  @Test
  void aKeyFileIsNeverOverwritten() throws Exception {
    Path secret = secret("passphrase", "correct horse\n");
    Path file = directory.resolve("validator.key");

    Cli.Outcome first =
        cli.type("keys generate %s --passphrase-file %s --network mainnet -o json", file, secret);
    Cli.Outcome second = cli.run("keys", "generate", file, "--passphrase-file", secret);

    String key = first.json().path("key").asString();
    second.isRefused(2, file.toString());
    assertThat(cli.run("keys", "list", file, "--passphrase-file", secret).out())
        .contains(key, "ax1", "axtest1", "axdev1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"config", "keys list", "status"})
  void aDirectoryThatIsNotAHomeIsAUsageError(String command) {
    cli.type(command + " --home %s", directory).isRefused(2, "config/adn.conf");
  }

  @Test
  void aPathThatCannotNameAFileIsAUsageError() throws IOException {
    Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
    for (Path impossible : List.of(directory.resolve("a".repeat(300)), loop.resolve("home"))) {
      cli.type("init --network devnet --home %s", impossible).isRefused(2, "Check the path");
    }
    cli.type("journal verify --file %s", directory).isRefused(2, "Check the path");
  }

  @Test
  void aCheckTakesAMissingHomeForAnAbsentVolumeAsTheStartDoes() {
    cli.type("start --check --home %s", directory).isRefused(13, "config/adn.conf");
  }

  @Test
  void statusOfAStoppedNodeReadsItsHome() throws Exception {
    Path home = home();

    assertThat(cli.run("status", "--home", home).exitsWith(5).out())
        .contains("stopped", "none yet");
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.tryAcquire(new HomeLayout(home))).lock()) {
      assertThat(lock).isNotNull();
      assertThat(cli.run("status", "--home", home).exitsWith(5).out())
          .contains("starting or offline work");
    }
  }

  @Test
  void statusRequiresExactlyOneOfNodeAndHome() throws Exception {
    cli.run("status").isRefused(2, "--node and --home");

    cli.type("status --node http://127.0.0.1:1 --home %s", home())
        .isRefused(2, "--node and --home");
    cli.run("status", "--node", "nonsense").isRefused(2, "'nonsense'");
    cli.run("status", "--node", "127.0.0.1:1").isRefused(2, "http://");
  }

  @Test
  void anUnreachableNodeIsExitCodeFive() {
    cli.run("status", "--node", "http://127.0.0.1:1").isRefused(5, "http://127.0.0.1:1");
  }

  @Test
  void versionSaysWhichBuildAndWhatIsAbsent() {
    assertThat(cli.run("version").out().strip())
        .isEqualTo(
            "adn 1.2.3 (network-upgrades build, rules up to version "
                + RulesVersion.newest()
                + ")");
    assertThat(new Cli().build(BuildInfo.Kind.MAINNET).run("version", "--verbose").out())
        .contains("mainnet build", "networks  mainnet", "java ", "absent");
  }

  @Test
  void aMistypedCommandIsAUsageError() {
    cli.run("statsu").isRefused(2, "statsu");
    cli.run("keys", "shwo").isRefused(2, "shwo");
    cli.run("keys").isRefused(2, "Missing required subcommand");
  }

  @Test
  void onlyTheOwnerCanReadTheAdminToken(@TempDir Path run) throws Exception {
    Path file = run.resolve("admin.json");

    AdminFile.write(file, 1, "token", URI.create("http://127.0.0.1:1"), Optional.empty());

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  private Path home() throws IOException {
    Directories.copy(template, directory);
    return directory.resolve("home");
  }

  private Path secret(String name, String text) throws IOException {
    Path file = Files.writeString(directory.resolve(name), text);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }
}
