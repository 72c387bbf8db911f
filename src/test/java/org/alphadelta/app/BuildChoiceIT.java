package org.alphadelta.app;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.node.config.Launcher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which build the launcher runs, with a Java that only prints its arguments. */
class BuildChoiceIT {
  @TempDir private Path directory;

  @BeforeEach
  void install() throws IOException {
    Path checkout = Path.of(System.getProperty("adn.basedir", "."));
    Files.copy(checkout.resolve("deploy/packaging/adn"), directory.resolve("adn"));
    Files.createSymbolicLink(directory.resolve("conf"), checkout.resolve("conf").toRealPath());
    write("runtime/release", "JAVA_VERSION=\"25\"");
    write("runtime/bin/java", "#!/bin/sh\necho \"$*\"").toFile().setExecutable(true);
    for (String jar :
        List.of("mainnet/adn", "network-upgrades/adn", "network-upgrades/adn-tools")) {
      write(jar + ".jar", "");
    }
    write("handed/chains/current", "mainnet 0");
    write("handed/chains/testnet-g0-1234/genesis", "");
    write("handed/config/adn.conf", "adn.network = testnet");
    write("founded/chains/current", "mainnet 0");
    write("testnet/chains/current", "testnet 0");
    write("testnet/config/adn.conf", "adn.network = mainnet");
    write("new home/config/adn.conf", "adn.network = \"mainnet\"");
    write("nested/config/adn.conf", "adn { role = observer, \"network\" : mainnet } # devnet");
    write("changed/config/adn.conf", "adn.network = mainnet\nadn {\n\tnetwork = testnet\n}");
    write("noted/config/adn.conf", "adn.network = testnet // adn.network = mainnet");
    Files.writeString(write("wide/config/adn.conf", ""), "adn.network = mainnet\r\n", UTF_16);
    write("damaged/chains/current", "lainnet 0");
    write("damaged/config/adn.conf", "adn.network = mainnet");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          adn start --home handed                                    | mainnet
          adn start --wait-for-space --home=handed                   | mainnet
          ADN_HOME=handed adn status                                 | mainnet
          ADN_HOME=handed adn start --home testnet                   | network-upgrades
          adn start --home 'new home'                                | mainnet
          adn start --check --home nested                            | mainnet
          adn start --check --home wide                              | mainnet
          adn start --home changed                                   | network-upgrades
          adn start --home noted                                     | network-upgrades
          adn start --home damaged                                   | mainnet
          ADN_NETWORK=testnet adn start --home damaged               | network-upgrades
          adn start --home nowhere                                   | network-upgrades
          adn init --home nowhere --network mainnet                  | mainnet
          adn genesis create --network mainnet                       | network-upgrades
          adn upgrade status --home handed                           | network-upgrades
          ADN_HOME=handed adn testnet up                             | network-upgrades
          adn start --archive --home handed                          | network-upgrades
          adn start --archive --home founded                         | mainnet
          adn start --check --after-handover --home testnet          | mainnet
          adn start --as-mainnet --home=testnet                      | mainnet
          ADN_BUILD=network-upgrades adn start --home handed         | network-upgrades
          rm -r network-upgrades && adn start --home testnet         | mainnet
          """)
  void theHomeChoosesUnlessTheOperatorDoes(String line, String build) {
    String java = type(line);

    assertThat(java).contains("/" + build + "/adn.jar");
    assertThat(java.contains("-D" + Launcher.CHOSEN + "=true"))
        .isEqualTo(!line.contains("ADN_BUILD"));
  }

  private String type(String line) {
    String script = "unset ADN_BUILD && cd \"$0\" && " + line.replace("adn ", "sh ./adn ");
    return SystemCommand.run(List.of("sh", "-c", script, directory.toString()));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    return Files.writeString(directory.resolve(name), text + "\n");
  }
}
