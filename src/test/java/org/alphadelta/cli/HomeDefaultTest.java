package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeDefaultTest {
  @TempDir private Path directory;

  @Test
  void theVariableNamesTheHomeUnlessTheCommandLineDoes() {
    Path home = directory.resolve("home");
    Cli cli = new Cli().with("ADN_HOME", home.toString());

    cli.type("init --network devnet --observer").exitsWith(ExitCode.DONE);

    assertThat(home.resolve("config/adn.conf")).exists();
    cli.type("config").exitsWith(ExitCode.DONE);
    assertThat(cli.type("status").out()).contains(home.toString());
    cli.run("config", "--home", directory).exitsWith(ExitCode.USAGE);
  }

  @Test
  void aNodeNamedByItsUrlTakesThePlaceOfTheHome() {
    new Cli()
        .with("ADN_HOME", directory.toString())
        .type("status --node http://127.0.0.1:1")
        .exitsWith(ExitCode.UNREACHABLE);
  }

  @Test
  void aCommandThatNeedsAHomeAndAUrlStillGetsTheHome() {
    new Cli()
        .with("ADN_HOME", directory.toString())
        .type("signer recover --node http://127.0.0.1:1")
        .isRefused(ExitCode.USAGE, directory.toString());
  }

  @Test
  void anEmptyVariableIsNoHome() {
    new Cli().with("ADN_HOME", "").type("config").isRefused(ExitCode.USAGE, "--home");
  }
}
