package org.alphadelta.cli;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.alphadelta.app.Adn;
import org.alphadelta.cli.journal.TypedTime;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives commands their files as editors, Windows and mail programs save them. */
class SavedFilesTest {
  private static final List<Function<String, byte[]>> FORMS =
      List.of(
          text -> ("\uFEFF" + text).getBytes(UTF_8),
          text -> text.replace("\n", "\r\n").getBytes(UTF_8),
          text -> text.replace("\n", "\r").getBytes(UTF_8),
          text -> (text + "\n\n").getBytes(UTF_8),
          text -> text.stripTrailing().getBytes(UTF_8),
          text -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE),
          text -> ("\uFEFF" + text).getBytes(UTF_16BE));

  private final Cli cli = new Cli();
  @TempDir private Path directory;
  private Path home;
  private String address;

  @BeforeEach
  void createHome() throws IOException {
    home = directory.resolve("home");
    address = Cli.init(home, "testnet");
  }

  @Test
  void everyFileGivesTheResultOfACleanOne() throws IOException {
    Path transfer = sign("order 17");
    Path signer = directory.resolve("signer");
    cli.type("signer init --home %s --network testnet", signer).exitsWith(0);

    requireSameResult(transfer, "tx show %s", transfer);
    requireSameResult(home.resolve("config/adn.conf"), "config --home %s", home);
    requireSameResult(signer.resolve("signer.conf"), "signer status --home %s", signer);
    requireSameResult(
        home.resolve("keys/validator.key"),
        "keys list %s --passphrase-file %s",
        home.resolve("keys/validator.key"),
        home.resolve("keys/passphrase"));
    requireSameResult(
        directory.resolve("genesis/pins.json"),
        "genesis show %s --pins %s",
        directory.resolve("genesis/genesis.pair"),
        directory.resolve("genesis/pins.json"));
  }

  private void requireSameResult(Path file, String command, Object... values) throws IOException {
    String clean = Files.readString(file);
    Cli.Outcome expected = cli.type(command, values);
    assertThat(expected.exitCode()).as(expected.err()).isNotIn(1, 2);
    for (Function<String, byte[]> form : FORMS) {
      Files.write(file, form.apply(clean));
      assertThat(cli.type(command, values))
          .as("form %s of %s", FORMS.indexOf(form), file)
          .isEqualTo(expected);
    }
    try (RandomAccessFile huge = new RandomAccessFile(file.toFile(), "rw")) {
      huge.setLength(2L << 30);
    }
    assertThat(cli.type(command, values).exitsWith(2).err()).hasLineCount(1);
    for (String deep : List.of("a=" + "[".repeat(100_000), "a.".repeat(400_000) + "a=1")) {
      Files.writeString(file, deep);
      assertThat(cli.type(command, values).exitsWith(2).err()).hasLineCount(1);
    }
    Files.writeString(file, clean);
  }

  @Test
  void everyFormOfASettingGivesTheSameValue() throws Exception {
    Path config = home.resolve("config/adn.conf");
    String clean = Files.readString(config);
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      int minutes = 1 + random.nextInt(600);
      List<String> times =
          List.of(
              minutes + "m",
              minutes + " minutes",
              minutes * 60 + "s",
              minutes / 60 + "h" + minutes % 60 + "min");
      String time = times.get(random.nextInt(times.size()));
      String key = ConfigKeys.MEMPOOL_LIFETIME.key();
      List<String> lines =
          List.of(
              key + "=" + time,
              "  " + key + " : \"" + time + "\" # mine",
              "adn {\n" + key.substring("adn.".length()) + " = " + time + " // mine\n}");
      String text = clean + lines.get(random.nextInt(lines.size())) + "\n";
      Files.write(config, FORMS.get(random.nextInt(FORMS.size())).apply(text));

      assertThat(
              ConfigLoader.load(new HomeLayout(home), Map.of(), Map.of())
                  .settings()
                  .get(ConfigKeys.MEMPOOL_LIFETIME))
          .as(time)
          .isEqualTo(Duration.ofMinutes(minutes))
          .isEqualTo(TimeInput.parseDuration(time));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"500.000", "5e5", "500 000", "\"500,000\""})
  void aNumberWithAnythingButDigitsIsRefused(String number) throws IOException {
    append(
        home.resolve("config/adn.conf"),
        "# f\u00fcr M\u00fcller\nadn.ledger.keep-blocks = " + number);

    cli.type("config --home %s", home).isRefused(2, number);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          include url("http://127.0.0.1:1/more.conf") | include url
          network = ${HOME}                           | substitution
          shared_as = m1                              | shared_as
          """)
  void aSignersSettingsAreAsStrictAsANodes(String line, String cause) throws IOException {
    Path signer = directory.resolve("signer");
    cli.type("signer init --home %s --network testnet", signer).exitsWith(0);
    append(signer.resolve("signer.conf"), line);

    cli.type("signer status --home %s", signer).isRefused(2, cause);
  }

  @Test
  void aStartWaitsForAnIncludedFileThatIsMissing() throws IOException {
    append(home.resolve("config/adn.conf"), "include file(\"secret.conf\")");

    Adn.Outcome missing = Adn.run("start", "--check", "--home", home.toString());
    append(Files.createFile(home.resolve("config/secret.conf")), "adn.role = [");
    Adn.Outcome wrong = Adn.run("start", "--check", "--home", home.toString());

    assertThat(missing.exitCode()).as(missing.err()).isEqualTo(13);
    assertThat(wrong.exitCode()).as(wrong.err()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "genesis show FILE",
        "genesis import FILE --home HOME --pins DIR/genesis/pins.json",
        "verify certificate FILE --pins DIR/genesis/pins.json",
        "verify proof FILE --genesis DIR/genesis/genesis.pair",
        "journal verify --file FILE"
      })
  void aFileOfAnotherKindIsBadInput(String command) throws IOException {
    var unused = sign("unused");
    Path file = Files.writeString(directory.resolve("letter.txt"), "Dear treasurer,\n");

    cli.type(
            command
                .replace("FILE", file.toString())
                .replace("HOME", home.toString())
                .replace("DIR", directory.toString()))
        .isRefused(2, "letter.txt");
  }

  @Test
  void aRefusedListLeavesNoFolderBehind() throws IOException {
    Path accounts = Files.writeString(directory.resolve("accounts.csv"), address + ";1.000");
    String create =
        "genesis create --network testnet --generation 0 --out %s --governor %s --accounts %s";
    Path out = directory.resolve("new/2027/genesis");

    cli.type(create, out, address, accounts).exitsWith(2);
    assertThat(directory.toFile().list()).containsOnly("home", "accounts.csv");

    cli.type(create, out, address, Files.writeString(accounts, address + ";1000")).exitsWith(0);
  }

  @Test
  void aMemoCannotPassForALineOfItsOwn() throws IOException {
    Path transfer = sign("thanks\"" + " ".repeat(60) + "\u2003status       included in block 79");

    String memo =
        cli.type("tx show %s", transfer)
            .out()
            .lines()
            .filter(line -> line.startsWith("memo"))
            .findFirst()
            .orElseThrow();

    assertThat(memo.replaceFirst("memo +", ""))
        .startsWith("\"thanks\\\" \\u0020")
        .endsWith("block 79\"")
        .doesNotContain("  ", "\u2003");
  }

  @Test
  void aCarriageReturnInAValueIsShownInTheWholeSentence() {
    cli.run("tx", "sign", "t", "--amount", "5\r").isRefused(2, "'5\\u000d' is not a whole number");
  }

  @Test
  void aBareDurationLooksAheadForALaterTime() {
    long now = System.currentTimeMillis();

    assertThat(TypedTime.parseLaterTime("--activate-at", "2d", note -> {})).isGreaterThan(now);
    assertThat(TypedTime.parseLaterTime("--activate-at", "2d ago", note -> {})).isLessThan(now);
    assertThat(TypedTime.parseFromNow("--since", "12h", note -> {})).isLessThan(now);
  }

  private static void append(Path file, String line) throws IOException {
    Files.writeString(file, line + "\n", StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);
  }

  private Path sign(String memo) throws IOException {
    Path genesis = directory.resolve("genesis");
    Path accounts =
        Files.writeString(
            directory.resolve("accounts.csv"), "Address;Credits\n" + address + ";1000");
    Cli.Outcome created =
        cli.type(
            "genesis create --network testnet --generation 0 --out %s --governor %s --accounts %s",
            genesis, address, accounts);
    assertThat(created.exitsWith(0).err()).contains("1 account with 1,000 credits");
    Path file = directory.resolve("pay.tx");
    cli.type(
            "tx sign %s --key %s --passphrase-file %s --genesis %s --sequence 0 --chain alpha --amount 5 --to %s --memo %s",
            file,
            home.resolve("keys/validator.key"),
            home.resolve("keys/passphrase"),
            genesis.resolve("genesis.pair"),
            address,
            memo)
        .exitsWith(0);
    return file;
  }
}
