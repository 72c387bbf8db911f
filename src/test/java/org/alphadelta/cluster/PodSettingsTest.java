package org.alphadelta.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.actor.machine.MembershipSettings;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.ConfigLoader;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings that {@code deploy/kubernetes/clustered} gives a pod. */
class PodSettingsTest {
  private static final Home HOME = new Home(Path.of("/var/lib/adn"));
  private static final String POD =
      """
      adn.network = devnet
      adn.cluster.management-port = 8558
      adn.cluster.bootstrap.pod-selector = "app.kubernetes.io/name=adn,tier=validator"
      """;

  @ParameterizedTest
  @ValueSource(strings = {"10.244.1.7", "100.64.0.1", "100.127.255.254", "fd00::7"})
  void podsAreFoundByTheirLabels(String address) throws ConfigException {
    assertThat(membership("adn.cluster.host = \"" + address + "\"").bootstrap())
        .contains(new MembershipSettings.Kubernetes("app.kubernetes.io/name=adn,tier=validator"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adn.cluster.host = \"100.63.255.254\"",
        "adn.cluster.host = \"100.128.0.1\"",
        "adn.cluster.management-port = 0",
        "adn.cluster.bootstrap.dns-name = adn.test",
        "adn.cluster.bootstrap.contact-points = [\"10.0.0.1:8558\"]"
      })
  void aPublicAddressOrAContradictionIsRefused(String line) {
    assertThatThrownBy(() -> membership(line)).isInstanceOf(OperatorError.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"adn", "app=%s", "app=adn,", "app in (adn)"})
  void aSelectorIsAListOfLabels(String selector) {
    assertThatThrownBy(() -> config("adn.cluster.bootstrap.pod-selector = \"" + selector + "\""))
        .isInstanceOf(ConfigException.class);
  }

  @Test
  void eachPodHasItsOwnNodeKeyInOneDirectory() throws ConfigException {
    assertThat(config("").nodeKeyFile()).isEqualTo(HOME.nodeKey());
    assertThat(config("adn.keys.node-key-file = keys/adn-1.key").nodeKeyFile())
        .isEqualTo(HOME.keys().resolve("adn-1.key"));
  }

  private static MembershipSettings membership(String line) throws ConfigException {
    return ClusterSettings.membership(config(line).settings());
  }

  private static NodeConfig config(String line) throws ConfigException {
    return ConfigLoader.check(HOME, POD + line, List.of());
  }
}
