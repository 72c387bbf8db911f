package org.alphadelta.chaos.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes and reads {@code history.jsonl}, which has one JSON object for each {@link Entry}. I/O
 * errors are thrown as {@link UncheckedIOException}.
 *
 * <p>Every line has the fields {@code index}, {@code millis}, {@code event} and {@code digest}. The
 * last covers all other fields, so the reader notices any edit of a value. The order of the fields
 * and white space do not matter. The digest has no secret: it does not stop a forger who computes
 * it again, but such a forger still cannot sign for a validator.
 */
public final class HistoryFile {
  private static final String DIGEST = "digest";
  private static final int DIGEST_BYTES = 8;
  private static final ObjectWriter SORTED =
      new JsonMapper().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

  private HistoryFile() {}

  /** Appends each entry to a file as one line. */
  public static final class Writer implements Consumer<Entry>, AutoCloseable {
    private final BufferedWriter out;
    private final EarlierLines earlier = new EarlierLines();

    private Writer(BufferedWriter out) {
      this.out = out;
    }

    @Override
    public void accept(Entry entry) {
      ObjectNode line =
          JsonNodeFactory.instance
              .objectNode()
              .put("index", entry.index())
              .put("millis", entry.millis());
      line.setAll(earlier.encodeNext(entry.event()));
      try {
        out.write(line.put(DIGEST, digest(line)).toString());
        out.write('\n');
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void close() {
      try {
        out.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Creates or replaces the file. */
  public static Writer openWriter(Path file) {
    try {
      return new Writer(
          new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(file), UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Passes the file's entries to a reader, in order. A damaged line is passed on as {@link
   * Event.LineAltered} or {@link Event.LineUnreadable}, and reading continues after it. Deleted
   * lines show as a jump in {@link Entry#index}.
   */
  public static void read(Path file, Consumer<Entry> reader) {
    // Unlike Files.newBufferedReader, this reader does not fail on bytes that are not UTF-8.
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
      EarlierLines earlier = new EarlierLines();
      long nextIndex = 0;
      long millis = 0;
      long number = 0;
      for (String text = in.readLine(); text != null; text = in.readLine()) {
        number++;
        if (!text.isBlank()) {
          Entry entry = parseEntry(earlier, text, number, nextIndex, millis);
          nextIndex = entry.index() + 1;
          millis = entry.millis();
          reader.accept(entry);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads one line. If it is damaged, the entry has the given index and time. */
  private static Entry parseEntry(
      EarlierLines earlier, String text, long number, long index, long millis) throws IOException {
    Optional<ObjectNode> parsed = HistoryJson.parse(text);
    if (parsed.filter(json -> json.has(DIGEST) || json.has(HistoryJson.EVENT)).isEmpty()) {
      return new Entry(index, millis, new Event.LineUnreadable(number, "it is not an entry"));
    }
    ObjectNode line = parsed.orElseThrow();
    String claimed = line.path(DIGEST).asString("");
    line.remove(DIGEST);
    boolean intact = claimed.equals(digest(line));
    try {
      Event event = earlier.decodeNext(line);
      return intact
          ? new Entry(line.path("index").asLong(0), line.path("millis").asLong(0), event)
          : new Entry(index, millis, new Event.LineAltered(number, Optional.of(event)));
    } catch (IllegalArgumentException e) {
      return new Entry(
          index,
          millis,
          intact
              ? new Event.LineUnreadable(number, String.valueOf(e.getMessage()))
              : new Event.LineAltered(number, Optional.empty()));
    }
  }

  private static String digest(ObjectNode fields) {
    Bytes text = Bytes.utf8(SORTED.writeValueAsString(fields));
    return Sha256.plain(text).bytes().slice(0, DIGEST_BYTES).hex();
  }
}
