package org.alphadelta.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.CharSource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the list of a large home while it is written, so that it is never stored. */
class ChecksumsTest {
  private static final long TABLE_BYTES = 2_000_000;
  private static final int LINES_AT_ONCE = 1_000;
  private static final Hash HASH = Sha256.plain();

  @Test
  @Tag("full")
  void readsTheListOfAHomeOfOneTerabyte() throws IOException {
    readsWhatItWrites(1_000_000_000_000L / TABLE_BYTES);
  }

  @Test
  @Tag("full")
  @Tag("long")
  void readsTheListOfAHomeOfTenTerabytes() throws IOException {
    readsWhatItWrites(10_000_000_000_000L / TABLE_BYTES);
  }

  private static void readsWhatItWrites(long tables) throws IOException {
    StringWriter out = new StringWriter();
    Checksums.Sink<Checksums.Entry> lines = Checksums.beginWriting(out, HASH);
    CharSource list =
        CharSource.concat(
            () ->
                LongStream.range(0, tables / LINES_AT_ONCE)
                    .mapToObj(part -> write(part * LINES_AT_ONCE, lines, out))
                    .iterator());
    AtomicLong read = new AtomicLong();
    try (BufferedReader in = list.openBufferedStream()) {
      assertThat(Checksums.verifyManifestLine(in, HASH)).isTrue();
      Checksums.read(in, tables, entry -> read.addAndGet(entry.equals(table(read.get())) ? 1 : 0));
    }
    assertThat(read).hasValue(tables);
  }

  private static CharSource write(
      long from, Checksums.Sink<Checksums.Entry> lines, StringWriter out) {
    try {
      for (long number = from; number < from + LINES_AT_ONCE; number++) {
        lines.accept(table(number));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String written = out.toString();
    out.getBuffer().setLength(0);
    return CharSource.wrap(written);
  }

  private static Checksums.Entry table(long number) {
    return new Checksums.Entry(
        "chains/mainnet-g2-1671f884/alpha/blocks/" + (10_000_000 + number) + ".sst", HASH);
  }
}
