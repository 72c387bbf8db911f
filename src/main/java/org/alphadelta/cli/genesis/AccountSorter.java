package org.alphadelta.cli.genesis;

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
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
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
    private byte[] bytes() {
      return ByteBuffer.allocate(RECORD)
          .put(path.bytes().toArray())
          .put(owner.bytes().toArray())
          .putLong(balance)
          .putLong(line)
          .array();
    }

    private static Account of(byte[] record) {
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
  private final List<Run> runs = new ArrayList<>();

  /**
   * Creates a sorter that writes its temporary files to {@code directory}. The caller deletes the
   * files.
   */
  AccountSorter(Path directory) {
    this.directory = directory;
  }

  void add(Account account) throws IOException {
    records.add(account.bytes());
    if (records.size() == RUN) {
      spill();
    }
  }

  private void spill() throws IOException {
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
  Iterator<Account> sorted() throws IOException {
    spill();
    PriorityQueue<Run> next = new PriorityQueue<>(Comparator.comparing(run -> run.head, BY_PATH));
    for (Path file : files) {
      Run run = new Run(new BufferedInputStream(Files.newInputStream(file)));
      runs.add(run);
      if (run.advance()) {
        next.add(run);
      }
    }
    return new Merge(next);
  }

  /** Reads one temporary file of sorted accounts during the merge phase of the sort. */
  private static final class Run {
    private final InputStream in;
    private byte[] head = new byte[0];

    Run(InputStream in) {
      this.in = in;
    }

    boolean advance() throws IOException {
      head = in.readNBytes(RECORD);
      return head.length == RECORD;
    }
  }

  private record Merge(PriorityQueue<Run> runs) implements Iterator<Account> {
    @Override
    public boolean hasNext() {
      return !runs.isEmpty();
    }

    @Override
    public Account next() {
      Run run = runs.poll();
      if (run == null) {
        throw new NoSuchElementException();
      }
      Account first = Account.of(run.head);
      try {
        if (run.advance()) {
          runs.add(run);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return first;
    }
  }

  @Override
  public void close() throws IOException {
    for (Run run : runs) {
      run.in.close();
    }
  }
}
