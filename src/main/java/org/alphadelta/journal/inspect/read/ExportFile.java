package org.alphadelta.journal.inspect.read;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.journal.JournalRecord;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads an exported journal, which has one record per line as written by {@link
 * RecordJson#toExportJson}. Only one line is in memory at a time.
 */
public final class ExportFile implements RecordSource {
  /**
   * The maximum length of a line. It allows for the largest payload in hexadecimal plus the
   * record's other fields.
   */
  private static final int MAX_LINE = 2 * JournalRecord.MAX_PAYLOAD + Codec.SMALL_BYTES;

  /** A small archive can unpack to a billion invalid lines, which would take hours to reject. */
  private static final int MAX_INVALID_LINES = 10_000;

  private static final int PIECE = 64 * 1024;
  private static final JsonMapper JSON = new JsonMapper();

  /** Receives a line and its byte offset. Returns false to stop reading. */
  private interface Lines {
    boolean visit(long offset, byte[] line);
  }

  /**
   * Remembers the file offset of every 500th record of one journal stream, so that reading can
   * start in the middle of the export file.
   */
  private static final class Index {
    private static final int LINES_APART = 500;

    /**
     * Maps a sequence number n to an offset in the export file. All records of this stream with a
     * number above n are at or after that offset.
     */
    private final NavigableMap<Long, Long> offsets = new TreeMap<>();

    private long lines;
    private long highest;
    private long lastOffset;

    private void add(long sequence, long offset) {
      if (sequence > highest && lines++ % LINES_APART == 0) {
        offsets.put(highest, offset);
      }
      highest = Math.max(highest, sequence);
      lastOffset = offset;
    }

    private long startOffset(long from) {
      return Objects.requireNonNull(offsets.lowerEntry(Math.max(1, from))).getValue();
    }
  }

  private final Path file;
  private final Path content;
  private final SortedMap<String, Index> streams = new TreeMap<>();
  private final List<Finding> findings = new ArrayList<>();

  private int invalidLines;

  private ExportFile(Path file, Path content) {
    this.file = file;
    this.content = content;
  }

  /** Scans the file once to index its streams and to find invalid lines. */
  public static ExportFile open(Path file) throws IOException {
    return open(file, file);
  }

  /** Reads {@code content}, which is a copy of {@code file}. Findings name the original. */
  public static ExportFile open(Path file, Path content) throws IOException {
    ExportFile export = new ExportFile(file, content);
    export.forEachLine(
        0,
        (offset, line) -> {
          try {
            JournalRecord record = parseLine(line);
            export
                .streams
                .computeIfAbsent(record.stream(), name -> new Index())
                .add(record.sequence(), offset);
          } catch (IllegalArgumentException e) {
            if (isBlank(line)) {
              export.invalidLines++; // no finding, but it counts towards the limit
            } else {
              export.reportInvalidLine(
                  offset, "the line is not a journal record: " + e.getMessage());
            }
          }
          return export.invalidLines < MAX_INVALID_LINES;
        });
    if (export.invalidLines >= MAX_INVALID_LINES) {
      export.findings.addFirst(
          Finding.of(
              Finding.Kind.DAMAGED,
              file,
              0,
              "the reading ended after " + MAX_INVALID_LINES + " invalid lines"));
    }
    return export;
  }

  private static boolean isBlank(byte[] line) {
    return IntStream.range(0, line.length).allMatch(i -> Character.isWhitespace(line[i]));
  }

  private void reportInvalidLine(long offset, String what) {
    invalidLines++;
    if (findings.size() < Findings.MAX_OF_A_KIND) {
      findings.add(Finding.of(Finding.Kind.DAMAGED, file, offset, what));
    }
  }

  /**
   * Returns one problem report for each line of the export file that is not a valid journal record.
   */
  public List<Finding> findings() {
    return List.copyOf(findings);
  }

  @Override
  public List<String> streams() {
    return List.copyOf(streams.keySet());
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    Index index = streams.get(stream);
    if (index == null) {
      return;
    }
    try {
      forEachLine(
          index.startOffset(from),
          (offset, line) ->
              visitIfWanted(line, stream, from, visitor) && offset < index.lastOffset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean visitIfWanted(byte[] line, String stream, long from, Visitor visitor) {
    JournalRecord record;
    try {
      record = parseLine(line);
    } catch (IllegalArgumentException e) {
      return true; // already reported by open()
    }
    return !record.stream().equals(stream)
        || record.sequence() < from
        || visitor.visit(new StoredEntry.Recorded(record.sequence(), record));
  }

  private static JournalRecord parseLine(byte[] line) {
    try {
      return RecordJson.parse(JSON.readTree(line));
    } catch (JacksonException e) {
      throw new IllegalArgumentException("invalid JSON", e);
    }
  }

  private void forEachLine(long from, Lines lines) throws IOException {
    try (InputStream in = Files.newInputStream(content)) {
      in.skipNBytes(from);
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      long begin = from;
      long at = from;
      byte[] piece = new byte[PIECE];
      for (int size = in.read(piece); size >= 0; size = in.read(piece)) {
        int rest = 0;
        for (int i = 0; i < size; i++) {
          if (piece[i] == '\n' || at + i - begin > MAX_LINE) {
            line.write(piece, rest, i - rest);
            if (!lines.visit(begin, line.toByteArray())) {
              return;
            }
            line.reset();
            rest = i + 1;
            begin = at + rest;
          }
        }
        line.write(piece, rest, size - rest);
        at += size;
      }
      if (line.size() > 0) {
        lines.visit(begin, line.toByteArray());
      }
    }
  }
}
