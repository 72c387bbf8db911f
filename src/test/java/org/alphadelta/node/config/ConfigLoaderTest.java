package org.alphadelta.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the precedence of configuration sources and every kind of configuration error. */
class ConfigLoaderTest {
  private static final String HEX = "a".repeat(64);

  @TempDir Path directory;
  private HomeLayout home;

  @BeforeEach
  void makesTheDirectory() throws Exception {
    home = new HomeLayout(directory);
    Files.createDirectories(home.configDirectory());
  }

  @Test
  void usesDefaultsForUnsetKeys() throws Exception {
    NodeConfig config = load("adn.network = testnet");

    assertThat(config.network()).isEqualTo(NetworkId.TESTNET);
    assertThat(config.role()).isEqualTo(NodeConfig.NodeRole.VALIDATOR);
    assertThat(config.passphraseFile()).isEqualTo(home.passphrase());
    assertThat(config.rest()).isEqualTo(new NodeConfig.Rest("127.0.0.1", 4180, false));
    assertThat(config.p2p().peers()).isEmpty();
    assertThat(config.p2p().dialableHost()).isEmpty();
    assertThat(config.settings().get(ConfigKeys.GENESIS_FOLLOW))
        .isEqualTo(NodeConfig.Follow.SUCCESSION);
    assertThat(config.settings().get(ConfigKeys.TIMEOUT_GROWTH)).isEqualTo(Duration.ofMillis(500));
  }

  @Test
  void theFileIsReadInEveryWayHoconWritesIt() throws Exception {
    NodeConfig config =
        load(
            """
            adn {
              network = devnet
              p2p { port = 5000, peers = ["%s@10.0.0.1:4130", "peer.example:4131"], advertised-host = me, advertised-port = 443 }
              consensus.propose-timeout = 1500 ms
            }
            adn.rest.port = 0
            """
                .formatted(HEX));

    assertThat(config.p2p().port()).isEqualTo(5000);
    assertThat(config.p2p().peers()).hasSize(2);
    assertThat(config.p2p().peers().get(0).nodeKey().orElseThrow().hex()).isEqualTo(HEX);
    assertThat(config.p2p().peers().get(1)).hasToString("peer.example:4131");
    assertThat(config.p2p().advertisedAddress(5000)).map(String::valueOf).contains("me:443");
    assertThat(config.settings().get(ConfigKeys.PROPOSE_TIMEOUT))
        .isEqualTo(Duration.ofMillis(1500));
    assertThat(config.rest().port()).isZero();
  }

  @Test
  void anOptionOverridesAVariableAndAVariableTheFile() throws Exception {
    write(
        "adn.network = testnet\nadn.rest.port = 1001\nadn.p2p.port = 1002\nadn.admin.port = 1003");
    Map<String, String> options = Map.of("adn.rest.port", "3001");
    Map<String, String> environment =
        Map.of("ADN_REST_PORT", "2001", "ADN_P2P_PORT", "2002", "ADN_P2P_PEERS", "a:1, b:2");

    NodeConfig config = ConfigLoader.load(home, options, environment);

    assertThat(config.rest().port()).isEqualTo(3001);
    assertThat(config.p2p().port()).isEqualTo(2002);
    assertThat(config.settings().get(ConfigKeys.ADMIN_PORT)).isEqualTo(1003);
    assertThat(config.p2p().peers())
        .extracting(PeerAddress::toString)
        .containsExactly("a:1", "b:2");
    assertThat(config.settings().entry(ConfigKeys.REST_PORT).origin()).isEqualTo("command line");
    assertThat(config.settings().entry(ConfigKeys.P2P_PORT).origin())
        .isEqualTo("environment ADN_P2P_PORT");
    assertThat(config.settings().entry(ConfigKeys.ADMIN_PORT).origin()).endsWith("adn.conf:4");
    assertThat(config.settings().entry(ConfigKeys.MEMPOOL_MAX).origin()).isEqualTo("default");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          adn.rest.prot = 1             | adn.rest.prot: found an unknown key, expected a known key such as adn.rest.port
          rest.port = 1                 | rest.port: found an unknown key, expected a known key such as adn.rest.port
          adn.mempol { max-transactions = 1 } | adn.mempol.max-transactions: found an unknown key, expected a known key such as adn.mempool.max-transactions
          adn.netwrok = testnet         | adn.netwrok: found an unknown key, expected a known key such as adn.network
          adn.rest.port.x = 1           | adn.rest.port: found {"x":1}, expected a port from 0 to 65535
          adn.rest = 5                  | adn.rest: found 5, expected a section with adn.rest.host, adn.rest.port
          adn.rest.port = abc           | adn.rest.port: found "abc", expected a port from 0 to 65535
          adn.rest.port = 65536         | adn.rest.port: found 65536, expected a port from 0 to 65535
          adn.rest.port = -1            | adn.rest.port: found -1, expected a port from 0 to 65535
          adn.rest.port = null          | adn.rest.port: found null, expected a port from 0 to 65535
          adn.rest.port = 1.5           | adn.rest.port: found 1.5, expected a port from 0 to 65535
          adn.p2p.peers = ["nowhere"]   | adn.p2p.peers: found ["nowhere"], expected a list of
          adn.p2p.peers = ["a:0"]       | adn.p2p.peers: found ["a:0"], expected a list of
          adn.p2p.peers = ["abc@h:1"]   | adn.p2p.peers: found ["abc@h:1"], expected a list of
          adn.p2p.host = "a b"          | adn.p2p.host: found "a b", expected a host name or address
          adn.p2p.max-peers = 0         | adn.p2p.max-peers: found 0, expected a whole number from 1 to 1024
          adn.genesis.follow = both     | adn.genesis.follow: found "both", expected succession or chain
          adn.role = boss               | adn.role: found "boss", expected validator or observer
          adn.journal.native = maybe    | adn.journal.native: found "maybe", expected true or false
          adn.consensus.prevote-timeout = 500  | adn.consensus.prevote-timeout: found 500, expected a time with unit
          adn.consensus.prevote-timeout = "1x" | adn.consensus.prevote-timeout: found "1x", expected a time with unit
          adn.consensus.prevote-timeout = 0ms  | adn.consensus.prevote-timeout: found "0ms", expected a time with unit
          adn.keys.passphrase-file = "" | adn.keys.passphrase-file: found "", expected the name of a file
          adn.rest.port = 4130          | adn.rest.port: found 4130, expected a different port from adn.p2p.port
          """)
  void anErrorNamesTheKeyTheValuesAndTheLine(String line, String begins) throws Exception {
    List<String> lines = mistakes("adn.network = testnet\n" + line, Map.of(), Map.of());

    assertThat(lines).hasSize(1);
    assertThat(lines.get(0)).startsWith(begins).endsWith("adn.conf:2)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include \"other\"",
        "include \"http://127.0.0.1:1/x.conf\"",
        "include url(\"http://127.0.0.1:1/x.conf\")",
        "include url(\"file:/etc/passwd\")",
        "include required(url(\"http://127.0.0.1:1/x.conf\"))",
        "include classpath(\"reference.conf\")",
        "include file(\"includes.conf\")",
        "include file(\"none.conf\")",
        "adn.p2p.advertised-host = ${HOME}",
        "adn.p2p.advertised-host = ${?HOME}",
        "adn.p2p.advertised-host = ${adn.network}"
      })
  void readsNothingThatIsNotInLocalFiles(String line) throws Exception {
    Files.createDirectories(home.configDirectory());
    Files.writeString(home.configDirectory().resolve("other.conf"), "adn.rest.port = 5001");
    Files.writeString(
        home.configDirectory().resolve("includes.conf"), "include file(\"other.conf\")");

    List<String> lines = mistakes("adn.network = testnet\n" + line, Map.of(), Map.of());

    assertThat(lines).hasSize(1);
    assertThat(lines.get(0)).startsWith("syntax: found ").contains(", expected ");
  }

  @Test
  void readsNoUrlEvenWhereItWouldWork() throws Exception {
    Path other = Files.writeString(home.configDirectory().resolve("other.conf"), "");
    String line = "include url(\"" + other.toUri() + "\")";

    assertThat(mistakes("adn.network = testnet\n" + line, Map.of(), Map.of())).hasSize(1);
  }

  @Test
  void includesALocalFileBesideIt() throws Exception {
    Files.createDirectories(home.configDirectory());
    Files.writeString(home.configDirectory().resolve("ports.conf"), "adn.rest.port = 5001");

    NodeConfig config = load("adn.network = testnet\ninclude file(\"ports.conf\")");

    assertThat(config.rest().port()).isEqualTo(5001);
    assertThat(config.settings().entry(ConfigKeys.REST_PORT).origin()).endsWith("ports.conf:1");
  }

  @Test
  void allMistakesAreReportedAtOnceOneLineEach() throws Exception {
    List<String> lines =
        mistakes(
            "adn.rest.port = x\nadn.p2p.prot = 1",
            Map.of("adn.admin.port", "y"),
            Map.of("ADN_CLUSTER_PORT", "z", "ADN_REST_PROT", "1"));

    assertThat(lines).hasSize(6).allMatch(l -> l.lines().count() == 1);
    assertThat(lines)
        .anyMatch(
            l -> l.startsWith("adn.network: found nothing, expected mainnet or testnet or devnet"))
        .anyMatch(l -> l.startsWith("adn.rest.port: found \"x\""))
        .anyMatch(l -> l.startsWith("adn.p2p.prot: found an unknown key"))
        .anyMatch(l -> l.startsWith("adn.admin.port: found 'y'") && l.endsWith("(command line)"))
        .anyMatch(l -> l.startsWith("adn.cluster.port: found 'z'"))
        .anyMatch(
            l ->
                l.startsWith(
                    "ADN_REST_PROT: found an unknown variable, expected a known variable such as"
                        + " ADN_REST_PORT"));
  }

  @Test
  void anUnknownOptionIsAMistake() throws Exception {
    assertThat(mistakes("adn.network = testnet", Map.of("adn.rest.prt", "1"), Map.of()))
        .containsExactly(
            "adn.rest.prt: found an unknown key, expected a known key such as adn.rest.port (command"
                + " line)");
  }

  @Test
  void ignoresTheLaunchersVariables() throws Exception {
    write("adn.network = testnet");

    NodeConfig config =
        ConfigLoader.load(
            home,
            Map.of(),
            Map.of(
                "ADN_BUILD",
                "dev",
                "ADN_JAVA_OPTS",
                "-Xmx1g",
                "ADN_LOG",
                "WARN",
                "ADN_SIGNER_PIN",
                "1234",
                "HOME",
                "/"));

    assertThat(config.network()).isEqualTo(NetworkId.TESTNET);
  }

  @ParameterizedTest
  @CsvSource({
    "ADN_PORT, tcp://10.0.0.7:4130",
    "ADN_SERVICE_HOST, 10.0.0.7",
    "ADN_SERVICE_PORT_P2P, 4130",
    "ADN_REST_SERVICE_PORT, 80",
    "ADN_PORT_26656_TCP, tcp://10.0.0.7:26656",
    "ADN_PORT_26656_TCP_ADDR, 10.0.0.7",
    "ADN_0_PORT_53_UDP_PROTO, udp",
    "ADN_PORT_4130_TCP_PORT_END, 4131",
    "ADN_P2P_PORT, tcp://10.0.0.7:9",
    "ADN_REST_PORT, tcp://[fd00::7]:80",
    "ADN_LOG_PORT, udp://10.0.0.7:514",
    "ADN_NAME, /web/adn",
    "ADN_CLUSTER_DATABASE_NAME, /web/adn-cluster-database",
    "ADN_ENV_ADN_NETWORK, mainnet"
  })
  void ignoresWhatKubernetesAndDockerInject(String name, String value) throws Exception {
    write("adn.network = testnet");

    NodeConfig config = ConfigLoader.load(home, Map.of(), Map.of(name, value));

    assertThat(config.p2p().port()).isEqualTo(4130);
  }

  @ParameterizedTest
  @CsvSource({"ADN_PORT, 4130", "ADN_P2P_PROT, 4130", "ADN_P2P_PORT, tcp", "ADN_NAME, node1"})
  void stillCatchesAMistypedVariable(String name, String value) {
    Map<String, String> environment = Map.of(name, value, "ADN_SERVICE_HOST", "10.0.0.7");

    assertThatThrownBy(
            () -> {
              write("adn.network = testnet");
              ConfigLoader.load(home, Map.of(), environment);
            })
        .isInstanceOfSatisfying(
            ConfigException.class,
            e -> assertThat(e.lines()).singleElement().asString().contains(name));
  }

  @Test
  void brokenSyntaxIsNamedWithItsLine() throws Exception {
    List<String> lines = mistakes("adn.network = testnet\nadn { rest {", Map.of(), Map.of());

    assertThat(lines).anyMatch(l -> l.startsWith("syntax: found") && l.contains("adn.conf:"));
  }

  @Test
  void aMissingFileIsNamed() throws Exception {
    ConfigException thrown =
        catchThrowableOfType(
            ConfigException.class,
            () -> ConfigLoader.load(new HomeLayout(directory.resolve("no")), Map.of(), Map.of()));

    assertThat(thrown.lines().get(0)).contains("no readable file").contains("adn init");
  }

  @ParameterizedTest
  @CsvSource({"abc, abc, 0", "'', abc, 3", "kitten, sitting, 3", "port, prot, 2"})
  void distanceCountsInsertionsDeletionsAndSubstitutions(String a, String b, int expected) {
    assertThat(NearestKey.distance(a, b)).isEqualTo(expected);
  }

  @Test
  void aNodeCannotBothPruneAndWantAllHistory() {
    assertThatThrownBy(
            () ->
                load(
                    "adn.network = testnet\nadn.ledger.all-history = true\nadn.ledger.keep-blocks = 100"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("adn.ledger.keep-blocks");
  }

  @Test
  void theReferenceFileListsExactlyTheKnownKeys() throws Exception {
    Path file = Path.of(System.getProperty("adn.basedir", "."), "conf", "adn.conf");

    assertThat(Files.readString(file)).isEqualTo(ReferenceConf.render(ConfigKeys.ALL, Map.of()));
    assertThat(Files.readString(file).lines().filter(l -> l.matches("#?adn\\.[^ ]* =.*")))
        .extracting(l -> l.replaceAll("^#|\\s*=.*$", ""))
        .containsExactlyElementsOf(ConfigKeys.ALL.stream().map(Setting::key).toList());
  }

  @Test
  void theReferenceFileWithItsDefaultsSwitchedOnIsTheDefault() throws Exception {
    String on = ReferenceConf.render(ConfigKeys.ALL, Map.of()).replaceAll("(?m)^#adn\\.", "adn.");
    NodeConfig switchedOn = load(on.replace("adn.network =", "adn.network = testnet"));
    NodeConfig standard = load("adn.network = testnet");

    for (Setting<?> setting : ConfigKeys.ALL) {
      assertThat(Optional.of(switchedOn.settings().get(setting)))
          .isEqualTo(Optional.of(standard.settings().get(setting)));
    }
  }

  @Test
  void namesASubstitution() throws Exception {
    assertThat(mistakes("adn.network = ${HOME}", Map.of(), Map.of()))
        .singleElement()
        .asString()
        .contains("found a substitution ${...}, expected plain values");
  }

  private NodeConfig load(String text) throws Exception {
    write(text);
    return ConfigLoader.load(home, Map.of(), Map.of());
  }

  private List<String> mistakes(
      String text, Map<String, String> options, Map<String, String> environment) throws Exception {
    write(text);
    ConfigException thrown =
        catchThrowableOfType(
            ConfigException.class, () -> ConfigLoader.load(home, options, environment));
    assertThat(thrown).isNotNull();
    return thrown.lines();
  }

  private void write(String text) throws Exception {
    Files.writeString(home.config(), text);
  }

  @Test
  void machinesThatShareAKeysDirectoryEachHaveANodeKey() throws ConfigException {
    HomeLayout pod = new HomeLayout(Path.of("/var/lib/adn"));
    String text = "adn.network = devnet\nadn.keys.node-key-file = keys/adn-1.key";

    assertThat(ConfigLoader.loadFromText(pod, text).nodeKeyFile())
        .isEqualTo(pod.keys().resolve("adn-1.key"));
  }
}
