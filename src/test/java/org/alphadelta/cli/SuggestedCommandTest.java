package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningHold;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A command in a message can be pasted into a shell. */
class SuggestedCommandTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {"node1, %s/node1", "my node, '%s/my node'", "bob's$HOME, '%s/bob'\\''s$HOME'"})
  void aPathIsQuotedIfTheShellWouldChangeIt(String name, String typed) throws IOException {
    Path home = createHome(name);

    new Cli()
        .type("tx show 0123456789 --home %s", home)
        .isRefused(ExitCode.UNREACHABLE, "adn start --home " + typed.formatted(directory));
  }

  @Test
  void resultsNotesAndErrorsHaveTheHomeThatWasTyped() throws IOException {
    Path home = directory.resolve("my $node");
    String option = " --home '" + home + "'";

    new Cli().type("config --home %s", home).isRefused(ExitCode.USAGE, "adn init" + option);
    assertThat(new Cli().type("init --network devnet --home %s", home).toString())
        .contains("adn validator apply --founding FOUNDING_FILE --name NAME --out FILE" + option);
    Files.createDirectories(new HomeLayout(home).genesisCache());
    assertThat(new Cli().type("status --home %s", home).out()).contains("adn start" + option);
  }

  @Test
  void aHomeFromTheEnvironmentIsNotRepeated() {
    new Cli()
        .with("ADN_HOME", directory.resolve("none").toString())
        .type("config")
        .isRefused(ExitCode.USAGE, "'adn init'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
          node;   Run 'adn journal verify@'.
          node;   Run `adn proposal list@`, then 'adn proposal show ID --votes@'.
          node;   awaits your vote: adn proposal vote 0123abcd yes|no@
          node;   Run 'adn upgrade follow --node URL@'.
          node;   Run 'adn signer recover@'. Ask its operator for `adn validator apply`.
          node;   Run 'adn status --node URL', 'adn start --home DIR' or 'adn genesis pin'.
          node;   Create a new home with 'adn init'.
          node;   Run 'adn signer stop' on your old home first.
          node;   'adn signer stop' has ended its signing
          node;   Stop it, and run 'adn signer recover' on its directory.
          node;   Check that 'adn signer serve' runs.
          node;   Send it to a governor, who runs 'adn proposal add-validator FILE'.
          node;   memo "say \\"'adn status'\\": adn status"
          node;   The proposer says "C:\\": "Run 'adn proposal vote 0123abcd yes'"
          node;   a transfer with the memo "`adn status`\\" needs approval
          node;   Ask for the unchanged output of `adn validator apply`.
          node;   a height and a block hash, as 'adn signer stop' prints them
          signer; On its host, see 'adn signer approvals@'.
          signer; Run 'adn validator rotate-key' on the node.
          signer; Move it to its host, and run 'adn signer serve' there.
          """)
  void onlyACommandForThisHomeGetsIt(String kind, String marked) throws IOException {
    Path home = Files.createDirectories(directory.resolve(kind));
    if (kind.equals("signer")) {
      Files.createFile(SignerHome.of(home).settingsFile());
    }
    SuggestedCommands typed = new SuggestedCommands(Optional.of(home.toString()), Optional.empty());

    assertThat(typed.complete(marked.replace("@", "")))
        .isEqualTo(marked.replace("@", " --home " + home));
  }

  @Test
  void aBackupIsNotSuggestedAsTheTargetOfItsOwnRestore() throws IOException {
    Path backup = createHome("monday");
    Files.createFile(backup.resolve("restoring"));
    String refusal = SigningHold.of(new HomeLayout(backup)).reason().orElseThrow();

    assertThat(
            new SuggestedCommands(Optional.of(backup.toString()), Optional.empty())
                .complete(refusal))
        .contains("adn backup restore")
        .doesNotContain("--home " + backup);
  }

  @Test
  void aUrlGoesOnlyToCommandsThatAskAnyNode() {
    SuggestedCommands typed = new SuggestedCommands(Optional.empty(), Optional.of("http://n:1"));

    assertThat(typed.complete("'adn proposal list', 'adn upgrade follow'"))
        .isEqualTo("'adn proposal list --node http://n:1', 'adn upgrade follow'");
  }

  @ParameterizedTest
  @CsvSource({"proposal list, true", "signer recover, false"})
  void aUrlIsRepeatedOnlyIfItNamesTheCommandsOwnNode(String command, boolean isRepeated) {
    PrintWriter unused = new PrintWriter(Writer.nullWriter());
    CommandLine typed =
        new Cli()
            .with("ADN_HOME", directory.toString())
            .root(unused, unused)
            .parseArgs(Typed.words(command + " --node http://127.0.0.1:1"))
            .asCommandLineList()
            .getLast();

    assertThat(SuggestedCommands.of(typed).node().isPresent()).isEqualTo(isRepeated);
  }

  @ParameterizedTest
  @CsvSource({"adn-testnet", "adn-testnet/local", "adn-testnet/local/v3"})
  void aPathThatIsNoHomeGetsTheHomesNearIt(String typed) throws IOException {
    String homes = createHome("adn-testnet/local/v1") + ", " + createHome("adn-testnet/local/v2");
    Files.createSymbolicLink(directory.resolve("adn-testnet/latest"), Path.of("local"));

    new Cli()
        .type("status --home %s", directory.resolve(typed))
        .isRefused(ExitCode.USAGE, ": " + homes + ".");
  }

  private Path createHome(String name) throws IOException {
    Path home = directory.resolve(name);
    Path config = new HomeLayout(home).config();
    Files.createDirectories(config.getParent());
    Files.writeString(config, "adn.network = testnet\n");
    return home;
  }
}
