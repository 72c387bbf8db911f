package org.alphadelta.operator.founding;

import com.google.common.collect.Iterators;
import com.google.common.io.Closer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;

/**
 * Sorts accounts by their path in the state tree with an external merge sort, so that they need not
 * fit in memory.
 */
final class AccountSorter implements AutoCloseable {
  /**
   * The number of accounts that the external merge sort sorts in memory at a time (one run). Each
   * account takes about 100 bytes.
   */
  static final int RUN = 100_000;

  private static final int RECORD = Hash.LENGTH + PublicKey.LENGTH + 2 * Long.BYTES;
  private static final Comparator<byte[]> BY_PATH =
      (one, other) -> Arrays.compareUnsigned(one, 0, Hash.LENGTH, other, 0, Hash.LENGTH);

  /** An account with its line number in the input file. */
  record Account(Hash path, PublicKey owner, long balance, long line) {
    private byte[] encode() {
      return ByteBuffer.allocate(RECORD)
          .put(path.bytes().toArray())
          .put(owner.bytes().toArray())
          .putLong(balance)
          .putLong(line)
          .array();
    }

    private static Account decode(byte[] record) {
      ByteBuffer bytes = ByteBuffer.wrap(record);
      byte[] path = new byte[Hash.LENGTH];
      byte[] owner = new byte[PublicKey.LENGTH];
      bytes.get(path).get(owner);
      return new Account(
          Hash.of(path), new PublicKey(Bytes.of(owner)), bytes.getLong(), bytes.getLong());
    }
  }

  private final Path directory;
  private final List<byte[]> records = new ArrayList<>();
  private final List<Path> files = new ArrayList<>();
  private final Closer runs = Closer.create();

  /**
   * Creates a sorter that writes its temporary files to {@code directory}. The caller deletes the
   * files.
   */
  AccountSorter(Path directory) {
    this.directory = directory;
  }

  void add(Account account) throws IOException {
    records.add(account.encode());
    if (records.size() == RUN) {
      spillSortedRun();
    }
  }

  private void spillSortedRun() throws IOException {
    records.sort(BY_PATH);
    Path file = Files.createTempFile(directory, "accounts", ".run");
    files.add(file);
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      for (byte[] record : records) {
        out.write(record);
      }
    }
    records.clear();
  }

  /**
   * Returns all accounts, sorted by their path in the state tree. Call this method once, after
   * adding the last account.
   */
  Iterator<Account> mergeRuns() throws IOException {
    spillSortedRun();
    List<Iterator<byte[]>> sorted = new ArrayList<>();
    for (Path file : files) {
      sorted.add(readRecords(runs.register(new BufferedInputStream(Files.newInputStream(file)))));
    }
    return Iterators.transform(Iterators.mergeSorted(sorted, BY_PATH), Account::decode);
  }

  private static Iterator<byte[]> readRecords(InputStream run) {
    return Stream.generate(() -> readRecord(run))
        .takeWhile(record -> record.length == RECORD)
        .iterator();
  }

  private static byte[] readRecord(InputStream run) {
    try {
      return run.readNBytes(RECORD);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    runs.close();
  }
}
