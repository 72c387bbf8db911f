package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Simulated
@NotInMainnetBuild
class TokensIT {
  @TempDir private Path directory;

  @Test
  void aTokenIsRevokedOnAStoppedNodeAndTheNextStartJournalsThat() {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      String home = "--home=" + sole.home();
      sole.start();
      Adn.run("token", "create", "payroll", "--scope=pay", "--expires=90d", home);
      sole.stop();
      assertThat(Adn.run("token", "list", home).out()).containsPattern("payroll +read,pay ");

      assertThat(Adn.run("token", "revoke", "payroll", home).exitCode()).isZero();

      sole.start();
      sole.awaitBlocks(2);
      assertThat(Adn.run("token", "list", home).out()).contains("owner").doesNotContain("payroll");
      sole.stop();
      assertThat(Adn.run("journal", "show", home).out())
          .contains("revoke-token (name payroll, at ");
    }
  }
}
