package org.alphadelta.cli.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.QuickKeys;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests creating, importing and exporting a genesis whose accounts come from a file. */
@Tag("slow")
class GenesisAccountsTest {
  private static final int ACCOUNTS = 5_000;

  @TempDir static Path template;

  @TempDir Path directory;

  private static String governor = "";

  private final Cli cli = new Cli();

  @BeforeAll
  static void makesAHome() throws IOException {
    Path home = template.resolve("home");
    String made = new Cli().run("init", "--home", home, "--network", "testnet", "-o", "json").out();
    QuickKeys.in(home);
    governor = new JsonMapper().readTree(made).path("validator").path("address").asText();
  }

  private static List<String> lines(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new PublicKey(Sha256.plain(Bytes.utf8("account " + i)).bytes()))
        .map(owner -> new Address(NetworkId.TESTNET, owner) + "=7")
        .toList();
  }

  private Cli.Outcome create(String out, List<String> lines, String... more) throws IOException {
    return create(
        directory.resolve(out), Files.write(directory.resolve("accounts.txt"), lines), more);
  }

  private Cli.Outcome create(Path out, Path accounts, String... more) {
    List<Object> arguments =
        new ArrayList<>(List.of("genesis", "create", "--network", "testnet", "--generation", 0));
    arguments.addAll(List.of("--governor", governor, "--out", out));
    arguments.addAll(List.of("--accounts", accounts));
    arguments.addAll(List.of(more));
    return cli.run(arguments.toArray());
  }

  @Test
  void theSameAccountsMakeTheSameGenesisInAnyOrder() throws IOException {
    List<String> shuffled = new ArrayList<>(lines(ACCOUNTS));
    Collections.shuffle(shuffled, new Random(1));
    assertThat(create("one", lines(ACCOUNTS)).exitCode()).isZero();
    assertThat(create("other", shuffled).exitCode()).isZero();
    assertThat(Files.readAllBytes(directory.resolve("one/genesis.pair")))
        .isEqualTo(Files.readAllBytes(directory.resolve("other/genesis.pair")))
        .hasSizeLessThan(1_000);
    assertThat(cli.run("genesis", "show", directory.resolve("one/genesis.pair")).out())
        .containsPattern("alpha.accounts_count +" + ACCOUNTS);
  }

  @Test
  void theAccountsGoIntoAHomeAndOutOfItWithTheGenesis() throws IOException {
    Cli.copy(template, directory);
    Path home = directory.resolve("home");
    create("genesis", lines(ACCOUNTS), "--account", governor + "=1000");
    Path pins = directory.resolve("genesis/pins.json");
    Files.copy(pins, home.resolve("config/pins.json"));
    Path pair = directory.resolve("genesis/genesis.pair");
    Path out = Files.createDirectory(directory.resolve("out"));
    assertThat(cli.run("genesis", "import", pair, "--home", home).exitCode()).isZero();
    assertThat(cli.run("genesis", "export", out.resolve("pair"), "--home", home).exitCode())
        .isZero();
    Cli.Outcome verified = cli.run("genesis", "verify", out.resolve("pair"), "--pins", pins);
    assertThat(verified.exitCode()).isZero();
    assertThat(verified.err()).isEmpty();
    assertThat(content(out.resolve("state")))
        .isEqualTo(content(home.resolve("state")))
        .isEqualTo(content(directory.resolve("genesis/state")));
  }

  private static void refused(Cli.Outcome outcome, int exitCode, String says) {
    assertThat(outcome.exitCode()).describedAs(outcome.toString()).isEqualTo(exitCode);
    assertThat(outcome.errLines()).singleElement().asString().contains(says);
  }

  private static List<String> content(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName() + " " + hash(file)).sorted().toList();
    }
  }

  private static String hash(Path file) {
    try {
      return Sha256.plain(Bytes.of(Files.readAllBytes(file))).hex();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Flips a bit in one chunk, and returns that chunk's file. */
  private static Path damage(Path state) throws IOException {
    Path chunk;
    try (Stream<Path> files = Files.list(state)) {
      chunk = files.filter(file -> file.getFileName().toString().length() == 64).findAny().get();
    }
    byte[] flipped = Files.readAllBytes(chunk);
    flipped[flipped.length / 2] ^= 1;
    Files.write(chunk, flipped);
    return chunk;
  }

  /** A governor can attest only one genesis, so a bad import must not use up the attestation. */
  @Test
  void aGenesisWithWrongAccountsIsNotAttested() throws IOException {
    Cli.copy(template, directory);
    Path home = directory.resolve("home");
    create("wrong", lines(ACCOUNTS));
    damage(directory.resolve("wrong/state"));
    create("right", lines(10));
    Files.copy(directory.resolve("right/pins.json"), home.resolve("config/pins.json"));
    Path wrong = directory.resolve("wrong/genesis.pair");
    Path right = directory.resolve("right/genesis.pair");
    assertThat(cli.run("genesis", "import", wrong, "--home", home).exitCode()).isEqualTo(3);
    assertThat(cli.run("genesis", "import", right, "--home", home).exitCode()).isZero();
  }

  @Test
  void oneFlippedBitInTheAccountsIsFound() throws IOException {
    create("genesis", lines(ACCOUNTS));
    Path chunk = damage(directory.resolve("genesis/state"));
    refused(
        cli.run(
            "genesis",
            "verify",
            directory.resolve("genesis/genesis.pair"),
            "--pins",
            directory.resolve("genesis/pins.json")),
        3,
        "chunk " + chunk.getFileName());
  }

  @Test
  void aPairWithoutItsAccountsIsNotCalledVerified() throws IOException {
    create("genesis", lines(10));
    Path alone = Files.copy(directory.resolve("genesis/genesis.pair"), directory.resolve("alone"));

    refused(
        cli.run("genesis", "verify", alone, "--pins", directory.resolve("genesis/pins.json")),
        4,
        "state directory");
  }

  @Test
  void rejectsAnAccountsFileThatIsNotUtf8Text() throws IOException {
    Path wide =
        Files.writeString(directory.resolve("wide"), lines(1).getFirst(), StandardCharsets.UTF_16);
    Path out = Files.createDirectory(directory.resolve("out"));

    refused(create(out, wide), 2, "wide line 1:");
    refused(create(out, directory), 2, "is a directory");
    assertThat(out).isEmptyDirectory();
  }

  @Test
  void aBadLineIsNamedAndNothingIsLeftBehind() throws IOException {
    List<String> none = new ArrayList<>(lines(20));
    none.set(16, "somebody");
    refused(create("bad", none), 2, "accounts.txt line 17: 'somebody'");
    List<String> twice = new ArrayList<>(lines(20));
    twice.set(16, twice.get(3));
    refused(create("bad", twice), 2, "accounts.txt line 4");
    refused(create("bad", List.of()), 2, "no accounts");
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(directory.resolve("accounts.txt"));
    }
  }
}
