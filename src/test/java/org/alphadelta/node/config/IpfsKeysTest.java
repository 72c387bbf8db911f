package org.alphadelta.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IpfsKeysTest {
  private static Settings settings(String line) throws ConfigException {
    return ConfigLoader.loadFromText(new HomeLayout(Path.of("h")), "adn.network = devnet\n" + line)
        .settings();
  }

  private static List<String> problems(String line) {
    return catchThrowableOfType(ConfigException.class, () -> settings(line)).lines();
  }

  @Test
  void noGatewayIsConfiguredByDefault() throws ConfigException {
    assertThat(IpfsKeys.gateways(settings(""), Map.of()).isEmpty()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"gateway.example", "127.0.0.1:8080", "ftp://a", "http://", "http://a:70000", ""})
  void aMalformedGatewayIsNamedWithItsKey(String url) {
    assertThat(problems("adn.ipfs.gateways = [\"" + url + "\"]"))
        .singleElement()
        .satisfies(problem -> assertThat(problem).contains("adn.ipfs.gateways", url + "\""));
  }

  @Test
  void theEffectiveConfigurationShowsNoCredentials() throws ConfigException {
    Settings settings =
        settings(
            "adn.ipfs.gateways = [\"https://me:secret@a/secret?secret\", \"http://[::1]:80\"]");

    assertThat(settings.entry(IpfsKeys.GATEWAYS).shown())
        .isEqualTo("[\"https://a\",\"http://[::1]:80\"]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adn.ipfs.gateways = [\"me:secret@a\"]",
        "adn.ipfs.gateways = [\"http://me:secret /@a\"]",
        "adn.ipfs.gateways = [\"http://a/secret\", \"b\"]",
        "adn.ipfs.gateways = \"http://me:secret,secret@a\"",
        "adn.ipfs = [\"http://me:secret@a\"]",
        "adn.p2p.peers = [\"http://a?key=secret\"]",
        "adn.ipfs.gateways = [http://me:secret@a]",
        "adn.ipfs.gateways [\"http://me:secret@a\"]",
        "adn.ipfs.gateways \"http://me:secret@a\""
      })
  void noErrorShowsCredentials(String line) {
    assertThat(problems(line))
        .isNotEmpty()
        .allSatisfy(problem -> assertThat(problem).doesNotContain("secret"));
  }
}
