package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Printable;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.text.UserText;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.apache.commons.io.IOUtils;

/**
 * Streams the accounts of a list: an address and an amount in each row, with {@code =} between them
 * or as CSV. The first address shows which separator the file has. A comment runs from {@code #} to
 * the end of its line. Every mistake fails with exit code 2, and names its line.
 */
final class AccountRows implements Closeable {
  private static final int MAX_ROW_CHARS = 64 * 1024;
  private static final int MAX_TITLE_ROWS = 100;

  /**
   * A spreadsheet may write a million empty rows. A file without accounts must end much sooner than
   * at 2 GB.
   */
  private static final int MAX_CHARS_WITHOUT_ACCOUNT = 16 << 20;

  /** Is in no text. As separator and quote, these make the library read whole lines. */
  private static final char NO_SEPARATOR = '\uFFFF';

  private static final char NO_QUOTE = '\uFFFE';

  private static final Pattern FIRST_SEPARATOR =
      Pattern.compile(
          "(?im)^[^#\\r\\n]{0,256}?ax[a-z]{0,4}1[a-z0-9]{50,70}(?:[\" ]*([,;\\t])(?!\\s*=))?");
  private static final Pattern LIKE_ADDRESS =
      Pattern.compile("(?i)ax[a-z]{0,4}1[a-z0-9]{6}|[a-z0-9]{32}");
  private static final Pattern LIKE_AMOUNT =
      Pattern.compile(
          "(?i)[-+(\\p{Sc}\\h]*[0-9][0-9.,'_\\h]*+(?:e[-+]?[0-9]+)?[)\\p{Sc}\\h]*(?:credits?)?");

  /**
   * Such as #N/A or #REF!, which a spreadsheet writes in place of an address that it lacks. Each
   * language has its own words, so this matches any short one in capitals before an amount.
   */
  private static final Pattern FAILED_FORMULA =
      Pattern.compile("[^\\s\\p{Ll}#,;=]{2,16}[,;\\t=][\" ]*[0-9].*");

  private static final CharMatcher BLANK =
      CharMatcher.whitespace().or(CharMatcher.anyOf("\uFEFF\""));

  private static final Splitter EQUALS = Splitter.on('=').trimResults(BLANK);

  private final Path file;
  private final NetworkId network;
  private final Consumer<String> notes;
  private final boolean isCsv;
  private final CsvReader<CsvRecord> reader;
  private final Iterator<CsvRecord> records;
  private final ExportCheck export = new ExportCheck(this::describeLine);
  private long line;
  private int titleRows;
  private boolean hasAccount;

  private AccountRows(Path file, NetworkId network, Consumer<String> notes, BufferedReader text)
      throws IOException {
    this.file = file;
    this.network = network;
    this.notes = notes;
    Optional<Character> separator = peekSeparator(text);
    this.isCsv = separator.isPresent();
    this.reader =
        CsvReader.builder()
            .fieldSeparator(separator.orElse(NO_SEPARATOR))
            .quoteCharacter(isCsv ? '"' : NO_QUOTE)
            .commentStrategy(CommentStrategy.READ)
            .skipEmptyLines(false)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .allowUnclosedQuote(false)
            .maxBufferSize(MAX_ROW_CHARS)
            .build(
                CsvRecordHandler.of(
                    row -> row.maxFieldSize(MAX_ROW_CHARS).maxRecordSize(MAX_ROW_CHARS)),
                text);
    this.records = reader.iterator();
  }

  /** {@code notes} is told each title or header that is skipped. */
  static AccountRows open(Path file, NetworkId network, Consumer<String> notes) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return new AccountRows(file, network, notes, new BufferedReader(UserText.open(in)));
    } catch (IOException | RuntimeException failure) {
      in.close();
      throw failure;
    }
  }

  private static Optional<Character> peekSeparator(BufferedReader text) throws IOException {
    char[] head = new char[MAX_ROW_CHARS];
    text.mark(head.length);
    int length = IOUtils.read(text, head);
    text.reset();
    Matcher first = FIRST_SEPARATOR.matcher(CharBuffer.wrap(head, 0, length));
    return first.find()
        ? Optional.ofNullable(first.group(1)).map(one -> one.charAt(0))
        : Optional.empty();
  }

  /** Returns the next account, or empty at the end of the file. */
  Optional<GenesisAccount> next() {
    long skippedChars = 0;
    while (hasRecord()) {
      CsvRecord record = records.next();
      line = record.getStartingLineNumber();
      List<String> cells = readCells(record);
      if (!cells.isEmpty() && !skipsTitle(cells)) {
        return Optional.of(parseAccount(cells));
      }
      for (int i = 0; i < record.getFieldCount(); i++) {
        skippedChars += record.getField(i).length() + 1;
      }
      if (skippedChars > MAX_CHARS_WITHOUT_ACCOUNT) {
        throw mistake("no account has come for 16 MiB. Check that it is the right file.");
      }
    }
    export.requireClosed();
    return Optional.empty();
  }

  /** Returns the number of the line on which the last row began. */
  long line() {
    return line;
  }

  String describeLine() {
    return file + " line " + line;
  }

  private boolean hasRecord() {
    try {
      return records.hasNext();
    } catch (CsvParseException malformed) {
      line++;
      throw mistake(
          "this row has more than 65,536 characters, or a quote that is misplaced or never closed.");
    }
  }

  /** Returns a row's cells without its comment, and without the empty ones at either end. */
  private List<String> readCells(CsvRecord record) {
    List<String> cells = new ArrayList<>(2);
    if (record.isComment()) {
      readComment(record.getField(0));
      return cells;
    }
    for (int i = 0; i < record.getFieldCount(); i++) {
      String field = record.getField(i);
      int comment = field.indexOf('#');
      String cell = BLANK.trimFrom(comment < 0 ? field : field.substring(0, comment));
      if (!cell.isEmpty() || !cells.isEmpty()) {
        cells.add(cell);
      }
      if (comment >= 0) {
        if (cells.isEmpty()) {
          readComment(
              String.join(",", record.getFields().subList(i, record.getFieldCount()))
                  .substring(comment + 1));
        }
        break;
      }
    }
    while (!cells.isEmpty() && cells.getLast().isEmpty()) {
      cells.removeLast();
    }
    return cells;
  }

  private void readComment(String comment) {
    if (FAILED_FORMULA.matcher(comment).matches()) {
      throw mistake(
          "'#"
              + comment
              + "' has a spreadsheet's error in place of an address. Correct it, or begin a comment with '# '.");
    }
    export.onComment(BLANK.trimFrom(comment));
  }

  private boolean skipsTitle(List<String> cells) {
    if (hasAccount
        || cells.stream()
            .flatMap(EQUALS::splitToStream)
            .anyMatch(
                cell -> LIKE_ADDRESS.matcher(cell).find() || LIKE_AMOUNT.matcher(cell).matches())) {
      return false;
    }
    String text = String.join(", ", cells);
    if (text.indexOf('\0') >= 0) {
      throw mistake("this is not text. Save the file as CSV, in UTF-8.");
    }
    if (++titleRows > MAX_TITLE_ROWS) {
      throw mistake(
          "no account has come for " + MAX_TITLE_ROWS + " rows. Check that it is the right file.");
    }
    notes.accept("skipped " + describeLine() + ": " + Printable.quote(abbreviate(text)));
    return true;
  }

  private GenesisAccount parseAccount(List<String> found) {
    List<String> cells = isCsv ? found : EQUALS.splitToList(found.getFirst());
    if (cells.size() != 2) {
      String shown = "'" + abbreviate(String.join("', '", found)) + "'";
      throw mistake(
          isCsv
              ? lenientFormat(
                  "%s has %s. Give an address and then its credits, without further columns or separators in the amount.",
                  shown, Quantities.formatCount(cells.size(), "cell"))
              : shown
                  + " must have the form ADDRESS=CREDITS, or ADDRESS,CREDITS in every row, with the address first.");
    }
    GenesisAccount account =
        AccountsFile.parse(network, this::describeLine, cells.getFirst(), cells.getLast());
    hasAccount = true;
    export.onAccount(account);
    return account;
  }

  private static String abbreviate(String text) {
    return Ascii.truncate(text, 120, "...");
  }

  private OperatorError mistake(String what) {
    return OperatorError.usage(describeLine() + ": " + what);
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
