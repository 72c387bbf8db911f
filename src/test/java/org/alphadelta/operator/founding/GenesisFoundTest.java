package org.alphadelta.operator.founding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.protocol.governance.Application;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alice has a node's home. The other founders are only keys, and may be dishonest. */
class GenesisFoundTest {
  private static final String TERMS =
      "network = testnet\ngovernors = alice, bob, carol\npublic = dave\ncredits = 500\n";
  private static final String ALL = "alice bob carol dave";

  @TempDir private static Path homes;
  private static String alice;

  private final KeyPair bob = newKey();
  @TempDir private Path directory;
  private Path file;

  @BeforeAll
  static void aliceCreatesHerHomeAndApplies() throws IOException {
    alice = Cli.init(homes.resolve("node"), "testnet");
    apply(Files.writeString(homes.resolve("terms"), TERMS), "alice", homes.resolve("node"), homes)
        .exitsWith(0);
  }

  @BeforeEach
  void theOthersApply() throws IOException {
    file = Files.writeString(directory.resolve("founding.txt"), TERMS);
    Files.copy(homes.resolve("alice"), directory.resolve("alice"));
    sign("bob", "bob", bob);
    sign("carol", "carol", newKey());
    sign("dave", "dave", newKey());
  }

  @Test
  void neitherOrderNorLayoutChangesTheGenesis() throws IOException {
    String hash = found(ALL, "one").json().path("delta_hash").asString();
    Files.writeString(
        file,
        "\uFEFF# ours\r\ncredits=500\r\npublic=dave\r\ngovernors=carol,bob,alice\r\nnetwork=testnet\r\nvoting-period = 1d # the default");

    assertThat(found("dave carol bob alice", "two").json().path("delta_hash").asString())
        .isEqualTo(hash)
        .hasSize(64);
    assertThat(new Cli().run("genesis", "show", directory.resolve("two")).out())
        .contains(hash, "2,000 credits")
        .containsPattern("governor +alice")
        .containsPattern("public +dave");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "500 | 501",
        "testnet | devnet",
        "dave | erin",
        ", carol;public = | ;public = carol,",
        "500 | 500;credits.bob = 9",
        "500 | 500;credits.ADDRESS = 9",
        "500 | 500;notice = 13h",
        "500 | 500;delta-min-alpha-blocks = 9"
      })
  void everyValueIsSigned(String before, String after) throws IOException {
    ChainId signed = FoundingFile.read(file).placeholderChainIdForSigning();
    edit(before, after);

    assertThat(FoundingFile.read(file).placeholderChainIdForSigning()).isNotEqualTo(signed);
  }

  @Test
  void aPeriodNeedsAUnitAndAShortOneNeedsEveryFoundersConsent() throws IOException {
    Path home = homes.resolve("node");
    edit("500", "500;voting-period = 2");
    apply(file, "alice", home, directory).isRefused(2, "with a unit");
    edit("500", "500;block-interval = 2m");
    Files.delete(directory.resolve("alice"));
    apply(file, "alice", home, directory).exitsWith(ExitCode.NOT_CONFIRMED);
    edit("500", "500;notice = 31d;horizon = 90d");
    apply(file, "alice", home, directory).exitsWith(ExitCode.NOT_CONFIRMED);
    edit("500", "500;voting-period = 2 blocks");
    apply(file, "alice", home, directory).exitsWith(ExitCode.NOT_CONFIRMED);
    String consenting = "validator apply --founding %s --name alice --home %s --out %s --yes";
    new Cli().type(consenting, file, home, directory.resolve("alice")).exitsWith(0);
    for (String name : List.of("bob", "carol", "dave")) {
      sign(name, name, newKey());
    }
    found(ALL, "short").exitsWith(ExitCode.NOT_CONFIRMED);
    assertThat(directory.resolve("short")).doesNotExist();
  }

  @Test
  void anApplicationCannotBeMovedFromOtherTerms() throws IOException {
    String ours = FoundingFile.read(file).placeholderChainIdForSigning().genesis().hex();
    edit("500", "500;credits.bob = 9000");
    String theirs = FoundingFile.read(file).placeholderChainIdForSigning().genesis().hex();
    Path moved = sign("bob", "bob", bob);
    Files.writeString(file, TERMS);
    refused(ALL, "bob was not signed for");

    Files.writeString(moved, Files.readString(moved).replace(theirs, ours));
    refused(ALL, "bob has an invalid signature");
  }

  @Test
  void aFounderNoticesThatHerApplicationWasReplaced() throws IOException {
    sign("alice", "alice", newKey());

    refused(ALL, "No application has the key of");
  }

  @Test
  void theApplicationsAreExactlyThoseOfTheNamedFounders() throws IOException {
    sign("puppet", "mallory", newKey());
    sign("impostor", "bob", newKey());
    sign("twin", "dave", bob);

    refused(ALL + " puppet", "puppet is from nobody");
    refused(ALL + " impostor", "impostor is a second application of bob");
    refused("alice bob carol twin", "twin has the key of another");
    refused("alice bob", "no application of carol, dave");
    found(ALL + " founding.txt", "refused").isRefused(2, "is not an application");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "500 | 500;credits = 9 | line 5 repeats",
        "500 | 500;credits.bob = 9 #CR nothing here | invisible",
        "500 | 500;credits.bop = 9 | credits.bob?",
        "500 | 500;include other | line 5",
        "500 | ${HOME} | line 4",
        "500 | 9223372036854775807 | overflows",
        "500 | 500;block-interval = 2 | line 5",
        "500 | 500;notice = 2h | notice",
        "500 | 500;rules-version = 2000 | Version 2000",
        "dave | b0b | b0b",
        "dave | bob | bob",
        "network | # | network"
      })
  void aMisleadingOrImpossibleFileIsRefusedBeforeAnybodySigns(
      String before, String after, String says) throws IOException {
    edit(before, after);

    assertThatThrownBy(() -> FoundingFile.read(file))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining(says);
  }

  @Test
  void aHomeAppliesOnlyAsANamedFounderOfItsNetworkAndOnlyUntilItHasAGenesis() throws IOException {
    Path home = directory.resolve("node");
    Directories.copy(homes.resolve("node"), home);
    found(ALL, "made").exitsWith(0);
    apply(file, "erin", home, directory).isRefused(2, "alice, bob, carol, dave");
    edit("testnet", "devnet");
    apply(file, "alice", home, directory).isRefused(2, "--network");

    new Cli()
        .type(
            "genesis import %s --pins %s --home %s",
            directory.resolve("made/genesis.pair"), directory.resolve("made/pins.json"), home)
        .exitsWith(0);
    apply(file, "alice", home, directory).isRefused(2, "already belongs");
  }

  @Test
  @Tag("campaign")
  void aSignersKeyAppliesOnItsOwnHost() throws IOException {
    Path signer = directory.resolve("signer");
    new Cli().type("signer init --network testnet --home %s", signer).exitsWith(0);
    Files.delete(directory.resolve("dave"));

    apply(file, "dave", signer, directory).exitsWith(0);

    assertThat(found(ALL, "made", signer).json().path("founder").asString()).isEqualTo("dave");
  }

  private static KeyPair newKey() {
    return KeyPair.generate(new SecureRandom());
  }

  private static Cli.Outcome apply(Path terms, String name, Path home, Path folder) {
    return new Cli()
        .type(
            "validator apply --founding %s --name %s --home %s --out %s",
            terms, name, home, folder.resolve(name));
  }

  /** A semicolon stands for the end of a line. */
  private void edit(String before, String after) throws IOException {
    Files.writeString(
        file,
        TERMS
            .replace('\n', ';')
            .replace(before, after)
            .replace(';', '\n')
            .replace("CR", "\r")
            .replace("ADDRESS", alice));
  }

  private Path sign(String fileName, String name, KeyPair key) throws IOException {
    ChainId id = FoundingFile.read(file).placeholderChainIdForSigning();
    Application signed =
        Application.sign(id, key, Optional.empty(), Optional.of(new DisplayName(name)));
    return Files.write(
        directory.resolve(fileName), Json.write(ApplicationJson.of(id, signed)).toArray());
  }

  private void refused(String applications, String why) {
    found(applications, "refused").isRefused(3, why);
    assertThat(directory.resolve("refused")).doesNotExist();
  }

  private Cli.Outcome found(String applications, String out) {
    return found(applications, out, homes.resolve("node"));
  }

  private Cli.Outcome found(String applications, String out, Path home) {
    return new Cli()
        .run(
            Stream.<Object>concat(
                    Stream.of(
                        "genesis",
                        "found",
                        "-o",
                        "json",
                        "--home",
                        home,
                        "--out",
                        directory.resolve(out),
                        file),
                    Stream.of(applications.split(" ")).map(directory::resolve))
                .toArray());
  }
}
