package org.alphadelta.operator.founding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.TestVolumes;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Directories;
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
    governor = Cli.init(template.resolve("home"), "testnet");
  }

  private Cli.Outcome verify(Path pair) {
    return cli.type("genesis show %s --pins %s", pair, directory.resolve("genesis/pins.json"));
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
    create("one", lines(ACCOUNTS)).exitsWith(0);
    create("other", shuffled).exitsWith(0);
    assertThat(Files.readAllBytes(directory.resolve("one/genesis.pair")))
        .isEqualTo(Files.readAllBytes(directory.resolve("other/genesis.pair")))
        .hasSizeLessThan(1_000);
    assertThat(cli.type("genesis show %s", directory.resolve("one/genesis.pair")).out())
        .containsPattern("accounts +" + Quantities.formatNumber(ACCOUNTS));
  }

  @Test
  void theAddressesOfAnotherNetworkAreConvertedOnlyOnRequest() throws IOException {
    List<String> old =
        lines(3).stream()
            .map(line -> Address.parse(NetworkId.TESTNET, line.replace("=7", "")).key())
            .map(owner -> new Address(NetworkId.DEVNET, owner) + "=7")
            .toList();
    create("refused", old).isRefused(ExitCode.USAGE, "--addresses-of devnet");

    create("converted", old, "--addresses-of", "devnet").exitsWith(0);
    create("plain", lines(3)).exitsWith(0);
    assertThat(directory.resolve("converted/genesis.pair"))
        .hasSameBinaryContentAs(directory.resolve("plain/genesis.pair"));
  }

  @Test
  void theAccountsGoIntoAHomeAndOutOfItWithTheGenesis() throws IOException {
    Directories.copy(template, directory);
    Path home = directory.resolve("home");
    create("genesis", lines(ACCOUNTS), "--account", governor + "=1000");
    Path pins = directory.resolve("genesis/pins.json");
    Files.copy(pins, home.resolve("config/pins.json"));
    Path pair = directory.resolve("genesis/genesis.pair");
    Path out = Files.createDirectory(directory.resolve("out"));
    cli.run("genesis", "import", pair, "--home", home).exitsWith(0);
    cli.type("genesis export %s --home %s", out.resolve("pair"), home).exitsWith(0);
    Cli.Outcome verified = verify(out.resolve("pair")).exitsWith(0);
    assertThat(verified.err()).isEmpty();
    assertThat(TestFiles.contents(out.resolve("state")))
        .isEqualTo(TestFiles.contents(home.resolve("state")))
        .isEqualTo(TestFiles.contents(directory.resolve("genesis/state")));
  }

  /** Flips a bit in one chunk, and returns that chunk's file. */
  private static Path damage(Path state) throws IOException {
    Path chunk;
    try (Stream<Path> files = Files.list(state)) {
      chunk = files.filter(file -> file.getFileName().toString().length() == 64).findAny().get();
    }
    TestFiles.flipBit(chunk, Files.size(chunk) / 2);
    return chunk;
  }

  /** A governor can attest only one genesis, so a bad import must not use up the attestation. */
  @Test
  void aGenesisWithWrongAccountsIsNotAttested() throws IOException {
    Directories.copy(template, directory);
    Path home = directory.resolve("home");
    create("wrong", lines(ACCOUNTS));
    damage(directory.resolve("wrong/state"));
    create("right", lines(10));
    Files.copy(directory.resolve("right/pins.json"), home.resolve("config/pins.json"));
    Path wrong = directory.resolve("wrong/genesis.pair");
    Path right = directory.resolve("right/genesis.pair");
    cli.run("genesis", "import", wrong, "--home", home).exitsWith(3);
    cli.run("genesis", "import", right, "--home", home).exitsWith(0);
  }

  @Test
  void oneFlippedBitInTheAccountsIsFound() throws IOException {
    create("genesis", lines(ACCOUNTS));
    Path chunk = damage(directory.resolve("genesis/state"));

    verify(directory.resolve("genesis/genesis.pair")).isRefused(3, "chunk " + chunk.getFileName());
  }

  @Test
  void aPairWithoutItsAccountsIsNotCalledVerified() throws IOException {
    create("genesis", lines(10));
    Path alone = Files.copy(directory.resolve("genesis/genesis.pair"), directory.resolve("alone"));

    verify(alone).isRefused(4, "state directory");
  }

  @Test
  void rejectsAnAccountsFileThatIsNotUtf8Text() throws IOException {
    Path wide =
        Files.writeString(
            directory.resolve("wide"), lines(1).getFirst(), StandardCharsets.UTF_16LE);
    Path out = Files.createDirectory(directory.resolve("out"));

    create(out, wide).isRefused(2, "wide line 1:");
    create(out, directory).isRefused(2, "is a directory");
    assertThat(out).isEmptyDirectory();
  }

  @Test
  void commentsAndBlanksDoNotChangeTheGenesis() throws IOException {
    List<String> plain = lines(3);
    String text =
        "\uFEFF# founders\r\n\r\n \t"
            + plain.get(0).replace("=", " = ")
            + " # Ann\r\n   \n"
            + plain.get(1)
            + "\u00A0\n  # others\n"
            + plain.get(2);
    create("plain", plain).exitsWith(0);
    Path out = directory.resolve("edited");
    Files.createDirectories(out.resolve("lost+found"));
    create(out, Files.writeString(directory.resolve("edited.txt"), text)).exitsWith(0);

    assertThat(out.resolve("genesis.pair"))
        .hasSameBinaryContentAs(directory.resolve("plain/genesis.pair"));
  }

  @Test
  void anAmountOrSumThatIsTooLargeIsReportedWithItsLineAndTheLimit() throws IOException {
    String limit = String.valueOf(Long.MAX_VALUE);
    String largest = governor + "=" + limit;
    create("largest", List.of(largest)).exitsWith(0);

    Cli.Outcome amount = create("bad", List.of("# one", governor + "=9223372036854775808"));
    Cli.Outcome sum = create("bad", List.of(largest, "", lines(1).getFirst()));
    Cli.Outcome withOption = create("bad", lines(1), "--account", largest);

    assertThat(amount.exitsWith(2).err()).contains("line 2", limit);
    assertThat(sum.exitsWith(2).err()).contains("line 3", limit);
    assertThat(withOption.exitsWith(2).err()).contains("line 1", limit);
  }

  @Test
  void theAccountsAreNotSortedOnANearlyFullVolume() throws IOException {
    try (TestVolumes volumes = new TestVolumes()) {
      volumes.mount(directory.resolve("small"), "size=30m");
      create("small/out", lines(1)).isRefused(12, "small");
    }
  }

  @Test
  void aBadLineIsNamedAndNothingIsLeftBehind() throws IOException {
    List<String> none = new ArrayList<>(lines(20));
    none.set(16, "somebody");
    create("bad", none).isRefused(2, "accounts.txt line 17: 'somebody'");
    List<String> twice = new ArrayList<>(lines(20));
    twice.set(16, twice.get(3));
    create("bad", twice).isRefused(2, "accounts.txt line 4");
    create("bad", List.of()).isRefused(2, "no accounts");
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(directory.resolve("accounts.txt"));
    }
  }
}
