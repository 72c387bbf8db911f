package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How nodes of another build are started. */
class OtherBuildsTest {
  private static final Path HOME = Path.of("homes/v1");

  private final OtherBuilds others =
      OtherBuilds.of(
          new Launch(
              "/opt/adn/adn",
              Path.of("java"),
              List.of("-Xmx160m", "-Dlogback.configurationFile=a file"),
              "adn.jar",
              Optional.empty()));

  @Test
  void theMainnetBuildIsAskedForByName() {
    assertThat(others.mainnetCommand("start", "--home", HOME.toString()))
        .containsExactly(
            "env",
            "ADN_BUILD=mainnet",
            "ADN_JAVA_OPTS=-Xmx160m",
            "/opt/adn/adn",
            "start",
            "--home",
            "homes/v1");
  }
}
