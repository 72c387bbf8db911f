package org.alphadelta.inspect.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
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
import org.alphadelta.core.codec.Codec;
import org.alphadelta.journal.JournalRecord;

/**
 * An exported journal: a file with one record a line, as {@link RecordJson#exported} writes them. A
 * line is in memory at a time.
 */
public final class ExportFile implements RecordSource {
  /** The bytes of the largest record in hexadecimal, and its other fields. */
  private static final int MAX_LINE = 2 * JournalRecord.MAX_PAYLOAD + Codec.SMALL_BYTES;

  private static final int PIECE = 64 * 1024;
  private static final JsonMapper JSON = new JsonMapper();

  /** Takes a line and where it begins, in bytes; returns whether to go on. */
  private interface Lines {
    boolean take(long offset, byte[] line);
  }

  /** Where the lines of a stream are, so that a page is read without all those before it. */
  private static final class Index {
    private static final int LINES_APART = 500;

    /** No line before an offset has a sequence number above its key. */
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

    private long begin(long from) {
      return Objects.requireNonNull(offsets.lowerEntry(Math.max(1, from))).getValue();
    }
  }

  private final Path file;
  private final SortedMap<String, Index> streams = new TreeMap<>();
  private final List<Finding> findings = new ArrayList<>();

  private ExportFile(Path file) {
    this.file = file;
  }

  /** Reads the file once, to find its streams and the lines that are no records. */
  public static ExportFile open(Path file) throws IOException {
    ExportFile export = new ExportFile(file);
    export.lines(
        0,
        (offset, line) -> {
          try {
            JournalRecord record = record(line);
            export
                .streams
                .computeIfAbsent(record.stream(), name -> new Index())
                .add(record.sequence(), offset);
          } catch (IllegalArgumentException e) {
            export.add(offset, "no journal record: " + e.getMessage());
          }
          return true;
        });
    return export;
  }

  private void add(long offset, String what) {
    if (findings.size() < Findings.MOST_OF_A_KIND) {
      findings.add(Finding.of(Finding.Kind.DAMAGED, file, offset, what));
    }
  }

  /** The lines that are no records. */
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
      lines(
          index.begin(from),
          (offset, line) -> take(line, stream, from, visitor) && offset < index.lastOffset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean take(byte[] line, String stream, long from, Visitor visitor) {
    JournalRecord record;
    try {
      record = record(line);
    } catch (IllegalArgumentException e) {
      return true; // a finding already
    }
    return !record.stream().equals(stream)
        || record.sequence() < from
        || visitor.take(new StoredEntry.Recorded(record.sequence(), record));
  }

  private static JournalRecord record(byte[] line) {
    try {
      return RecordJson.read(JSON.readTree(line));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("found text that is no JSON", e);
    } catch (IOException e) {
      throw new IllegalStateException("reading from memory does not fail", e);
    }
  }

  private void lines(long from, Lines lines) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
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
            if (!lines.take(begin, line.toByteArray())) {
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
        lines.take(begin, line.toByteArray());
      }
    }
  }
}
