package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Checks that each mistake of an operator or untrusted client gives the right message and exit
 * code, and changes no file. One real node runs throughout.
 */
@NotInMainnetBuild
class BadInputIT {
  private static final int USAGE = 2;
  private static final int NO = 3;
  private static final int SAFETY_STOP = 10;
  private static final int WRONG_BUILD = 11;
  private static final int NOT_READY = 13;

  @TempDir private static Path directory;
  private static Optional<SoleValidator> founded = Optional.empty();

  @BeforeAll
  static void runOneNode() {
    SoleValidator validator = SoleValidator.onDemand(directory.resolve("network"));
    founded = Optional.of(validator);
    Directories.copy(validator.home(), directory.resolve("untouched"));
    validator.start();
    validator.startDelta();
  }

  @AfterAll
  static void stop() {
    founded.ifPresent(SoleValidator::close);
  }

  private static SoleValidator validator() {
    return founded.orElseThrow();
  }

  /** Returns a new copy of the validator's home as it was before the first start. */
  private static Path home(String name) {
    Path home = directory.resolve(name);
    Directories.copy(directory.resolve("untouched"), home);
    return home;
  }

  /**
   * Asserts that the command exits with this code, prints the expected error lines, and leaves the
   * home unchanged.
   */
  private static void refuses(Path home, int exitCode, List<String> lines, String... command) {
    HomeTree before = HomeTree.of(home);
    says(Adn.run(command), exitCode, lines);
    assertThat(HomeTree.of(home)).isEqualTo(before);
  }

  /**
   * Asserts the exit code and the error output. Each entry of {@code lines} lists the fragments,
   * separated by {@code |}, that one error line must contain.
   */
  private static void says(Adn.Outcome outcome, int exitCode, List<String> lines) {
    assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(exitCode);
    assertThat(outcome.complaints()).as(outcome.err()).hasSameSizeAs(lines);
    for (int i = 0; i < lines.size(); i++) {
      assertThat(outcome.complaints().get(i)).contains(lines.get(i).split("\\|", -1));
    }
    assertThat(outcome.err()).doesNotContain("\tat ");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "unknown key;adn.p2p.prt = 4130;adn.p2p.prt|found an unknown key|expected a known key such as"
            + " adn.p2p.port",
        "malformed number;adn.p2p.max-peers = many;adn.p2p.max-peers|found \"many\"|expected a"
            + " whole number from 1 to 1024",
        "malformed time;adn.consensus.propose-timeout = 3;adn.consensus.propose-timeout|found"
            + " 3|expected a time with unit",
        "unknown section;rest.port = 1;rest.port: found an unknown key|expected a known key such as"
            + " adn.rest.port",
        "no configuration at all;{{;syntax: found|expected a HOCON file|adn.conf",
      })
  void namesTheMistakeInTheConfiguration(String name, String line, String complaint)
      throws IOException {
    Path home = home("configuration-" + name.replace(' ', '-'));
    add(home, line);
    refuses(home, USAGE, List.of(complaint), "start", "--home", home.toString());
  }

  @Test
  void namesAllMistakesInTheConfigurationAtOnce() throws IOException {
    Path home = home("configuration-three");
    add(home, "adn.mempol.max-transactions = 5");
    add(home, "adn.rest.port = 70000");
    add(home, "adn.p2p.peers = [\"nowhere\"]");
    Adn.Outcome outcome = Adn.run("start", "--home", home.toString());
    assertThat(outcome.exitCode()).isEqualTo(USAGE);
    assertThat(outcome.complaints())
        .hasSize(3)
        .anyMatch(
            line ->
                line.contains(
                    "found an unknown key, expected a known key such as adn.mempool.max-transactions"))
        .anyMatch(
            line -> line.contains("adn.rest.port: found 70000, expected a port from 0 to 65535"))
        .anyMatch(line -> line.contains("adn.p2p.peers: found [\"nowhere\"], expected a list"));
  }

  @Test
  void refusesAWrongPassphrase() throws IOException {
    Path home = home("passphrase");
    Files.writeString(home.resolve("keys").resolve("passphrase"), "not the one\n");
    refuses(
        home,
        USAGE,
        List.of("node.key|found|expected|passphrase"),
        "start",
        "--home",
        home.toString());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "no bytes;``;found nothing|expected a JSON object",
        "no governors;{\"network\":\"devnet\",\"generation\":0,\"governors\":[]};governors|found an"
            + " empty list|expected a list with at least one governor's address",
        "pins of another"
            + " network;{\"network\":\"mainnet\",\"generation\":0,\"governors\":[]};governors|found"
            + " an empty list",
      })
  void refusesAnEmptyPinFile(String name, String text, String complaint) throws IOException {
    Path home = home("pins-" + name.replace(' ', '-'));
    Files.writeString(pins(home), text);
    refuses(home, USAGE, List.of(complaint), "start", "--home", home.toString());
  }

  @Test
  void refusesAHomeThatAnotherProcessUses() {
    String pid = String.valueOf(validator().node().pid());
    says(
        Adn.process("start", "--home", validator().home().toString()),
        SAFETY_STOP,
        List.of(validator().home() + " is locked by process " + pid));
    assertThat(validator().node().isAlive()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"adn.p2p.port", "adn.rest.port"})
  void refusesAPortInUse(String key) throws IOException {
    Path home = home(key);
    int taken =
        key.equals("adn.p2p.port")
            ? validator().node().p2pPort()
            : java.net.URI.create(validator().node().rest()).getPort();
    add(home, key + " = " + taken);
    refuses(
        home,
        NOT_READY,
        List.of(key + "|127.0.0.1:" + taken + "|Address already in use"),
        "start",
        "--home",
        home.toString());
  }

  @Test
  void theJournalSaysWhyAStartFailedAtItsLastStep() throws IOException {
    Path home = home("last-step");
    Files.createDirectories(home.resolve("run/admin.json.new/in-the-way"));

    Adn.Outcome start = Adn.process("start", "--home", home.toString());

    assertThat(start.exitCode()).isNotZero();
    assertThat(Adn.run("journal", "show", "--home", home.toString()).out())
        .contains("Stopped with exit code " + start.exitCode() + ": start: a failed disk operation")
        .doesNotContain(home.toString());
    assertThat(start.err()).contains("admin.json");
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"adn.p2p.host", "adn.rest.host"})
  void anAddressThatHasNotAppearedYetAllowsARestart(String key) throws IOException {
    Path home = home(key);
    add(home, key + " = 192.0.2.77");
    refuses(home, NOT_READY, List.of("192.0.2.77"), "start", "--home", home.toString());
  }

  @ParameterizedTest
  @CsvSource({"keys/passphrase", "keys/validator.key", "keys", "config", "''"})
  void aSecretOrHomeThatIsNotMountedYetAllowsARestart(String name) {
    Path home = home("late-" + name.replace('/', '-'));
    Directories.delete(home.resolve(name));
    says(Adn.run("start", "--home", home.toString()), NOT_READY, List.of(home.toString()));
  }

  @Test
  void aDataVolumeThatIsNotMountedYetAllowsARestart() throws IOException {
    Path home = SoleValidator.used(directory.resolve("late-volume")).home();
    for (String name : List.of("signing", "chains", "journal")) {
      Path folder = home.resolve(name);
      Path volume = Files.move(folder, directory.resolve("volume"));
      Files.createDirectory(folder);
      refuses(home, NOT_READY, List.of(folder.toString()), "start", "--home", home.toString());
      Files.delete(folder);
      Files.createSymbolicLink(folder, directory.resolve("unmounted"));
      says(Adn.run("start", "--home", home.toString()), NOT_READY, List.of(folder.toString()));
      Files.delete(folder);
      Files.move(volume, folder);
    }
  }

  @Test
  void refusesAGenesisOfOtherGovernorsThanThePinnedOnes() {
    Path home = directory.resolve("other-governors");
    String address = SoleValidator.initialize(home, SoleValidator.NETWORK);
    HomeSetup.copyPins(validator().genesis(0), home);
    Path other = directory.resolve("other-genesis");
    SoleValidator.genesis(other, SoleValidator.NETWORK, address);
    refuses(
        home,
        NO,
        List.of("genesis.pair|genesis-governors-differ|pins.json"),
        "genesis",
        "import",
        other.resolve("genesis.pair").toString(),
        "--home",
        home.toString());
  }

  @Test
  void refusesAGenesisOfAnotherNetwork() {
    Path home = bare("other-network");
    Path foreign = directory.resolve("foreign");
    String address = SoleValidator.initialize(foreign, NetworkId.MAINNET);
    Path genesis = directory.resolve("foreign-genesis");
    SoleValidator.genesis(genesis, NetworkId.MAINNET, address);
    HomeSetup.copyPins(validator().genesis(0), home);
    refuses(
        home,
        NO,
        List.of("genesis of mainnet|devnet"),
        "genesis",
        "import",
        genesis.resolve("genesis.pair").toString(),
        "--home",
        home.toString());
  }

  static Stream<Arguments> damage() {
    Consumer<byte[]> none = bytes -> {};
    Consumer<byte[]> flip = bytes -> bytes[bytes.length / 2] ^= 1;
    return Stream.of(
        Arguments.of("empty", 0.0, none),
        Arguments.of("half", 0.5, none),
        Arguments.of("one bit", 1.0, flip));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("damage")
  void refusesADamagedGenesisFile(String name, double share, Consumer<byte[]> change)
      throws IOException {
    Path home = bare("damaged-" + name.replace(' ', '-'));
    HomeSetup.copyPins(validator().genesis(0), home);
    Path damaged = directory.resolve("damaged-" + name.replace(' ', '-') + ".pair");
    Files.copy(validator().pair(), damaged);
    damage(damaged, share, change);
    // A file that is cut off is bad input. One that can be read fails the check of its hashes.
    refuses(
        home,
        share < 1 ? USAGE : NO,
        List.of(damaged.getFileName().toString()),
        "genesis",
        "import",
        damaged.toString(),
        "--home",
        home.toString());
  }

  @Test
  void fetchesTheGenesisAgainWhenOneBitOfTheCacheIsFlipped() throws IOException {
    fetchesTheGenesisAgainWhenTheCacheIsDamaged(
        "flipped", 1.0, bytes -> bytes[bytes.length / 2] ^= 1);
  }

  @Tag("full")
  @ParameterizedTest(name = "{0}")
  @MethodSource("damage")
  void fetchesTheGenesisAgainWhenTheCacheIsDamaged(
      String name, double share, Consumer<byte[]> change) throws IOException {
    Path home = joiner("cache-" + name.replace(' ', '-'));
    Files.copy(
        directory.resolve("untouched").resolve("genesis.cache"), home.resolve("genesis.cache"));
    damage(home.resolve("genesis.cache"), share, change);
    Path log = directory.resolve(home.getFileName() + ".log");
    try (Adn.RunningNode node = Adn.RunningNode.start(home, log)) {
      validator()
          .until(
              node, "/v1/node/status", a -> a.body().path("genesis").path("verified").asBoolean());
      assertThat(
              validator()
                  .get(node, "/v1/node/status")
                  .body()
                  .path("genesis")
                  .path("source")
                  .asString())
          .isEqualTo("peers");
      assertThat(node.log()).contains("genesis.cache was damaged").contains("quarantine");
    }
    try (Stream<Path> aside = Files.list(home.resolve("quarantine"))) {
      assertThat(aside).hasSize(1);
    }
    assertThat(home.resolve("genesis.cache")).exists();
  }

  @Test
  void refusesToSignWithoutTheSignStateOfAChainItWorkedOn() throws IOException {
    Path home = SoleValidator.used(directory.resolve("sign-state")).home();
    try (Stream<Path> signing = Files.list(home.resolve("signing"))) {
      for (Path state : signing.filter(f -> f.toString().endsWith(".state")).toList()) {
        Files.delete(state);
      }
    }
    HomeTree before = HomeTree.of(home.resolve("chains"));
    says(
        Adn.process("start", "--home", home.toString()),
        SAFETY_STOP,
        List.of("safety stop: |signing|signing state is missing"));
    assertThat(HomeTree.of(home.resolve("chains"))).isEqualTo(before);
    assertThat(HomeTree.of(home.resolve("signing")).files().keySet())
        .noneMatch(f -> f.endsWith(".state"));
  }

  @Test
  void refusesANetworkThatIsNotOfThisBuild() throws IOException {
    Path home = directory.resolve("other-build");
    SoleValidator.initialize(home, NetworkId.TESTNET);
    Path front = Files.createDirectory(directory.resolve("front"));
    Files.writeString(front.resolve("adn-build.properties"), "build=dev\nversion=1\n");
    HomeTree before = HomeTree.of(home);
    says(
        Adn.process(Optional.of(front), "start", "--home", home.toString()),
        WRONG_BUILD,
        List.of("refused by this build (dev)|devnet|testnet"));
    assertThat(HomeTree.of(home)).isEqualTo(before);
  }

  @Test
  void keepsAskingWithoutGenesisAndPeers() throws IOException {
    Path home = bare("alone");
    SortedSet<PublicKey> governors = new TreeSet<>();
    for (int seed = 1; seed <= 4; seed++) {
      byte[] bytes = new byte[KeyPair.SEED_LENGTH];
      Arrays.fill(bytes, (byte) seed);
      governors.add(KeyPair.ofSeed(Bytes.of(bytes)).publicKey());
    }
    Files.writeString(pins(home), PinFile.format(new Pins(SoleValidator.NETWORK, 0, governors)));
    try (Adn.RunningNode node = Adn.RunningNode.start(home, directory.resolve("alone.log"))) {
      validator()
          .until(
              node,
              "/v1/node/status",
              a -> a.body().path("genesis").path("sentence").asString().equals("0 of 3 needed"));
      Adn.Outcome status = Adn.run("status", "--home", home.toString());
      assertThat(status.exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
      assertThat(status.out()).contains("unknown").contains("0 of 3 needed");
      assertThat(validator().get(node, "/readyz").status()).isEqualTo(503);
      assertThat(node.isAlive()).isTrue();
    }
    assertThat(home.resolve("chains")).doesNotExist();
  }

  @Test
  void refusesAProposalWhoseHeightCannotBe() {
    int before = validator().get("/v1/proposals").body().path("proposals").size();
    says(
        Adn.run(
            Typed.words(
                Typed.DRAFT + " --home %s",
                directory.resolve("never.terms"),
                validator().genesis(1),
                1,
                validator().home())),
        NO,
        List.of("impossible-heights"));
    assertThat(directory.resolve("never.terms")).doesNotExist();
    Path terms = validator().draft("past.terms", 1);
    says(
        Adn.run(
            "proposal",
            "submit",
            "--yes",
            terms.toString(),
            "--params",
            validator().genesis(1).toString(),
            "--home",
            validator().home().toString()),
        NO,
        List.of("impossible-heights"));
    assertThat(validator().get("/v1/proposals").body().path("proposals")).hasSize(before);
  }

  @Test
  void refusesANoAfterAYesAndAVoteAfterTheEnd() {
    Path terms = validator().draft("far.terms", SoleValidator.FAR);
    String proposal = id(validator().propose(terms));
    assertThat(validator().vote(proposal, "yes").status()).isEqualTo(202);
    validator()
        .until(
            "/v1/proposals/" + proposal + "/votes",
            votes -> votes.body().path("votes").path(0).path("readiness").isObject());
    assertThat(validator().vote(proposal, "yes").status()).isEqualTo(202);
    says(vote(proposal, "no"), NO, List.of("refused by the node: yes-is-final"));
    SoleValidator.command(
        "proposal", "withdraw", proposal, "--home", validator().home().toString(), "--yes");
    validator()
        .until(
            "/v1/proposals/" + proposal,
            answer -> answer.body().path("status").asString().equals("withdrawn"));
    refusesAVoteAfterTheEnd(validator().propose(terms));
  }

  @Test
  void refusesATransactionOfAnotherChain() {
    ChainId here = validator().alpha();
    Hash elsewhere = Sha256.tagged("test/another-genesis", Bytes.of(new byte[] {1}));
    for (ChainId chain :
        List.of(
            new ChainId(here.network(), 0, ChainKind.ALPHA, elsewhere),
            new ChainId(here.network(), 1, ChainKind.ALPHA, here.genesis()),
            new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, here.genesis()),
            new ChainId(here.network(), 0, ChainKind.DELTA, here.genesis()))) {
      refusal(validator().broadcast(validator().transfer(chain)), "wrong-chain");
    }
  }

  @Test
  void refusesATransactionThatIsReplayed() {
    SignedTransaction transfer = validator().transfer(validator().alpha());
    assertThat(validator().broadcast(transfer).status()).isEqualTo(202);
    validator().included(transfer.id().hex());
    refusal(validator().broadcast(transfer), "wrong-sequence");
  }

  private static void refusesAVoteAfterTheEnd(JsonNode proposal) {
    long end = proposal.path("voting_ends_height").asLong();
    validator().runTo(end + 1);
    validator().until("/network/alpha/height/latest", a -> a.body().path("height").asLong() > end);
    says(vote(id(proposal), "yes"), NO, List.of("Sent no vote. voting-over"));
  }

  private static String id(JsonNode proposal) {
    return proposal.path("proposal_id").asString();
  }

  private static Adn.Outcome vote(String proposal, String ballot) {
    return Adn.run(
        "proposal", "vote", proposal, ballot, "--home", validator().home().toString(), "--yes");
  }

  private static void refusal(SoleValidator.Answer answer, String code) {
    assertThat(answer.status()).isBetween(400, 499);
    assertThat(answer.contentType()).startsWith("application/problem+json");
    assertThat(answer.body().path("code").asString()).isEqualTo(code);
    assertThat(answer.body().path("actual").asString()).isNotEmpty();
    assertThat(answer.body().path("expected").asString()).isNotEmpty();
  }

  /** Creates a home that has keys but no pin file or genesis. */
  private static Path bare(String name) {
    Path home = directory.resolve(name);
    SoleValidator.initialize(home, SoleValidator.NETWORK);
    return home;
  }

  /** Creates a home that has the pin file and the running node's address, but no genesis. */
  private static Path joiner(String name) {
    Path home = directory.resolve(name);
    SoleValidator.initialize(
        home,
        SoleValidator.NETWORK,
        "--peer",
        "127.0.0.1:" + validator().node().p2pPort(),
        "--observer");
    HomeSetup.copyPins(validator().genesis(0), home);
    return home;
  }

  private static Path pins(Path home) {
    return home.resolve("config").resolve("pins.json");
  }

  private static void add(Path home, String line) throws IOException {
    Files.writeString(
        home.resolve("config").resolve("adn.conf"), "\n" + line + "\n", StandardOpenOption.APPEND);
  }

  private static void damage(Path file, double share, Consumer<byte[]> change) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    byte[] kept = Arrays.copyOf(bytes, (int) (bytes.length * share));
    change.accept(kept);
    Files.write(file, kept);
  }
}
