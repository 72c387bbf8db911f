package org.alphadelta.operator.founding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of balances as spreadsheets, editors and {@code adn account export} write them. */
class AccountRowsTest {
  private static final String EXPORT = "# balances of testnet g0 alpha ca13b0e5 at height 18|";

  private final List<String> notes = new ArrayList<>();
  @TempDir private Path directory;

  @Test
  void everyFormOfAListGivesTheSameAccounts() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      List<GenesisAccount> accounts =
          IntStream.range(0, 1 + random.nextInt(5))
              .mapToObj(i -> new GenesisAccount(owner(i), random.nextLong(1L << 50)))
              .toList();

      assertThat(read(disguise(accounts, random))).as("seed " + seed).isEqualTo(accounts);
    }
  }

  private static byte[] disguise(List<GenesisAccount> accounts, Random random) {
    String separator = pick(random, ",", ";", "\t", "=", " = ", ", ", "\t=\t");
    boolean isCsv = !separator.contains("=");
    String quote = isCsv && separator.length() == 1 ? pick(random, "", "\"") : "";
    String before = isCsv ? pick(random, "", separator) : "";
    String after =
        isCsv ? pick(random, "", separator, separator + separator) : pick(random, "", " ");
    List<String> lines = new ArrayList<>();
    lines.add(pick(random, "", "Balances 2027" + after, "# from M\u00fcller, 5\" disk", "sep=;"));
    lines.add(pick(random, "", before + quote + "Address" + quote + separator + "Credits"));
    for (GenesisAccount one : accounts) {
      String address = new Address(NetworkId.TESTNET, one.owner()).toString();
      String row = before + quote + address + quote + separator + quote + one.balance() + quote;
      lines.add(row + after + (quote.isEmpty() ? pick(random, "", " # Ann, a=\"b") : ""));
      lines.add(pick(random, "", " ", after, "# more"));
    }
    String text = String.join(pick(random, "\n", "\r\n", "\r"), lines);
    Charset charset = pick(random, UTF_8, ISO_8859_1, UTF_16LE, UTF_16BE);
    boolean isMarked = charset.equals(UTF_8) ? random.nextBoolean() : !charset.equals(ISO_8859_1);
    return ((isMarked ? "\uFEFF" : "") + text).getBytes(charset);
  }

  @Test
  void aTitleAndAHeaderArePrinted() throws IOException {
    assertThat(read("\"As of Jan 5, 2027\",|Address,Credits|@0,5|,|")).hasSize(1);

    assertThat(notes).hasSize(2);
    assertThat(notes.getLast()).endsWith("line 2: \"Address, Credits\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '`',
      textBlock =
          """
          @0,1,000,000                        > line 1 > 4 cells
          @0,,5                               > line 1 > 3 cells
          @0,5|@1,                            > line 2 > 1 cell
          @0,5|@1,#N/A                        > line 2 > 1 cell
          @0,5|#N/A,7                         > line 2 > spreadsheet's error
          @0;5|#N/D;7                         > line 2 > spreadsheet's error
          @0;5|#\u00a1REF!;"7"                > line 2 > spreadsheet's error
          @0;5|#\u041d/\u0414;7               > line 2 > spreadsheet's error
          @0;1.000                            > line 1 > only digits
          @0,"1,000"                          > line 1 > only digits
          @0,-5                               > line 1 > only digits
          @0=5|@1=1E+09                       > line 2 > all its digits
          alice,500|@0,5                      > line 1 > alice
          axtest1qqqqqq,many|@0,5             > line 1 > axtest1qqqqqq
          @0,5|Total,5                        > line 2 > Total
          @0,5|@1;5                           > line 2 > 1 cell
          "Title|@0,5|@1,5                    > line 1 > quote
          """)
  void anAmbiguousRowIsRefusedWithItsLineAndCause(String text, String line, String cause) {
    assertThatThrownBy(() -> read(text)).hasMessageContainingAll(line + ":", cause);
  }

  @Test
  void anExportMustAgreeWithItsLastLine() throws IOException {
    String whole = EXPORT + "@0=1000000|@1=2500|" + ExportCheck.formatLastLine(2, 1_002_500);
    assertThat(read(whole + "@2=7|" + whole)).hasSize(5);
    assertThat(read(EXPORT + "@0,1000|\"# 1 accounts with 1,000 credits\",")).hasSize(1);

    for (int end = EXPORT.length(); end < whole.length() - "s\n".length(); end++) {
      String cut = whole.substring(0, end);
      assertThatThrownBy(() -> read(cut), cut).isInstanceOf(OperatorError.class);
    }
    assertThatThrownBy(() -> read(EXPORT + "@0=1000|" + whole)).hasMessageContaining("incomplete");
    assertThatThrownBy(() -> read(whole.replace("2500|", "250|")))
        .hasMessageContaining("1,000,250");
    assertThatThrownBy(() -> read(whole.substring(whole.indexOf("@1"))))
        .hasMessageContaining("1 accounts");
  }

  @ParameterizedTest
  @Tag("campaign")
  @CsvSource({"0, 65536", "10, 16 MiB"})
  void aLargeFileWithoutAccountsIsRefusedEarly(byte filler, String limit) {
    byte[] content = new byte[17 << 20];
    Arrays.fill(content, filler);

    assertThatThrownBy(() -> read(content))
        .satisfies(error -> assertThat(error.getMessage().replace(",", "")).contains(limit));
  }

  /** In the text, | ends a line, and @0 is the first address. */
  private List<GenesisAccount> read(String text) throws IOException {
    String lines = text.replace('|', '\n');
    for (int i = 0; i < 3; i++) {
      lines = lines.replace("@" + i, new Address(NetworkId.TESTNET, owner(i)).toString());
    }
    return read(lines.getBytes(UTF_8));
  }

  private List<GenesisAccount> read(byte[] content) throws IOException {
    Path file = Files.write(directory.resolve("accounts"), content);
    try (AccountRows rows = AccountRows.open(file, NetworkId.TESTNET, notes::add)) {
      return Stream.generate(rows::next).takeWhile(Optional::isPresent).map(Optional::get).toList();
    }
  }

  private static PublicKey owner(int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8("account " + number)).bytes());
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
