package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FailureLatch;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The consensus write-ahead log of one chain, as an append-only file. It holds the current height
 * and a few earlier ones, and reading returns the entries of the last height. Once the file reaches
 * {@link #COMPACT_BYTES}, the next height starts a new file.
 *
 * <p>A record consists of a magic number (4 bytes), a CRC-32C (4), the content length (4), the
 * synced size of the file at the time of writing (8), the kind (1), the content, and the CRC again
 * (4). Numbers are big endian. A record of kind 1 starts a height, and a record of kind 2 holds a
 * log entry. A file's first record is of kind 1 and also holds a random salt (see {@link
 * LogRecords}).
 *
 * <p>An invalid record at the end of the file is normally a write that a crash interrupted, and is
 * cut off. If the record is known to have been written completely or synced, the disk has corrupted
 * it, and the node stops.
 */
public final class FileConsensusLog implements ConsensusLog {
  /**
   * The file size in bytes after which the next height starts a new file. A file of this size holds
   * several minutes of consensus and can be read in milliseconds.
   */
  public static final long COMPACT_BYTES = 256L * 1024;

  /** Records wait in memory for a common write until they have this many bytes. */
  private static final int BUFFER_BYTES = 16 * 1024;

  private static final byte START = 1;
  private static final byte ENTRY = 2;

  private final Disk disk;
  private final Path path;
  private final Optional<TornTail> torn;
  private final FailureLatch use;
  private final List<Bytes> buffer = new ArrayList<>();
  private int bufferedBytes;
  private DiskFile file;
  private LogRecords records;
  private long end;
  private long synced;
  private long height;
  private long heightStart;

  /**
   * An incomplete write that a crash left at the end of the log, and that was cut off when the log
   * was opened. It had {@code bytes} bytes, starting at {@code offset}.
   */
  public record TornTail(Path file, long offset, long bytes) {
    public String sentence() {
      return lenientFormat(
          "%s: removed an incomplete write of %s bytes that a crash left at byte %s",
          file, bytes, offset);
    }
  }

  private FileConsensusLog(Disk disk, Path path, DiskFile file) {
    this.disk = disk;
    this.path = path;
    this.file = file;
    this.use = new FailureLatch(path);
    this.records = LogRecords.unsalted(path, file);
    this.end = scanForLastHeight();
    long tail = file.size() - end;
    this.torn = tail == 0 ? Optional.empty() : Optional.of(new TornTail(path, end, tail));
    if (torn.isPresent()) {
      records.truncateTornWrite(end);
    }
    // Make the surviving records durable before anything relies on them.
    file.sync();
    this.synced = end;
  }

  /**
   * Reads the whole log to find the last height that was started. Returns the offset at which the
   * last complete record ends.
   */
  private long scanForLastHeight() {
    long at = 0;
    for (Optional<LogRecords.Found> next = records.readAt(at);
        next.isPresent();
        next = records.readAt(at)) {
      LogRecords.Found found = next.get();
      if (found.kind() == START) {
        height = decodeHeight(found);
        heightStart = found.end();

        if (at == 0 && found.content().length() > Long.BYTES) {
          records = records.withSalt(found.content().slice(Long.BYTES, found.content().length()));
        }
      }
      at = found.end();
    }
    return at;
  }

  public static FileConsensusLog open(Disk disk, Path path) throws IOException {
    return new FailureLatch(path).call(() -> openWithoutFailureLatch(disk, path));
  }

  /**
   * Opens the log like {@link #open}, but throws {@link StoreDamage} directly instead of wrapping
   * it in an {@code IOException}. The startup check uses this method.
   */
  static FileConsensusLog openWithoutFailureLatch(Disk disk, Path path) {
    if (!disk.exists(path)) {
      new AtomicFile(disk, path).replace(emptyLogBytes());
    } else {
      // A killed process may have replaced the log without syncing its name.
      disk.syncDirectory(AtomicFile.parentOf(path));
    }
    DiskFile file = disk.open(path);
    try {
      return new FileConsensusLog(disk, path, file);
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Returns the content of a log in which no height has begun. */
  public static Bytes emptyLogBytes() {
    return encodeFirstRecord(0, LogRecords.newSalt());
  }

  public Optional<TornTail> tornTail() {
    return torn;
  }

  @Override
  public long height() {
    return height;
  }

  @Override
  public Entries entries() {
    return new Entries() {
      private long at = heightStart;

      @Override
      public Optional<LogEntry> next() throws IOException {
        return use.call(
            () -> {
              flush();
              if (at >= end) {
                return Optional.empty();
              }
              LogRecords.Found found =
                  records
                      .readAt(at)
                      .orElseThrow(
                          () ->
                              new StoreDamage(
                                  path,
                                  at,
                                  "a record that was valid when the log was opened is now unreadable"));
              at = found.end();
              return Optional.of(decodeEntry(found));
            });
      }
    };
  }

  @Override
  public void startHeight(long next) throws IOException {
    use.run(
        () -> {
          if (end >= COMPACT_BYTES || !records.isSalted()) {
            startNewFile(next, List.of());
          } else {
            bufferRecord(START, encodeHeight(next));
          }
          height = next;
          heightStart = end;
        });
  }

  @Override
  public void replace(List<LogEntry> entries) throws IOException {
    use.run(() -> startNewFile(height, entries));
  }

  @Override
  public void append(LogEntry entry) throws IOException {
    use.run(
        () -> {
          bufferRecord(ENTRY, entry.canonical());
          // A killed process keeps all that has led to its messages, such as a prevoted block.
          if (entry instanceof LogEntry.Own || bufferedBytes >= BUFFER_BYTES) {
            flush();
          }
        });
  }

  @Override
  public void sync() throws IOException {
    use.run(
        () -> {
          if (synced < end) {
            flush();
            file.sync();
            synced = end;
          }
        });
  }

  /** Writes the buffered entries without a sync, and closes the file. */
  public void close() {
    try {
      use.run(this::flush);
    } catch (IOException unwritable) {
      // A crash would lose these entries too, so no signature depends on them.
    } finally {
      file.close();
    }
  }

  private void bufferRecord(byte kind, Bytes content) {
    Bytes record = records.encodeRecord(synced, kind, content);

    buffer.add(record);
    bufferedBytes += record.length();
    end += record.length();
  }

  /** Writes the buffered records, without a sync. */
  void flush() {
    if (!buffer.isEmpty()) {
      file.write(end - bufferedBytes, Bytes.join(buffer));
      clearBuffer();
    }
  }

  private void clearBuffer() {
    buffer.clear();
    bufferedBytes = 0;
  }

  private void startNewFile(long next, List<LogEntry> entries) {
    Bytes salt = LogRecords.newSalt();
    Bytes start = encodeFirstRecord(next, salt);
    LogRecords salted = records.withSalt(salt);
    new AtomicFile(disk, path)
        .replaceBy(
            fresh -> {
              fresh.append(start);
              // The file appears only when it is synced, so each record vouches for those before
              // it.
              entries.forEach(
                  entry ->
                      fresh.append(salted.encodeRecord(fresh.size(), ENTRY, entry.canonical())));
            });
    clearBuffer();
    file.close();
    file = disk.open(path);
    records = LogRecords.unsalted(path, file).withSalt(salt);
    heightStart = start.length();
    end = file.size();
    synced = end;
  }

  private static Bytes encodeFirstRecord(long height, Bytes salt) {
    ByteBuffer content = ByteBuffer.allocate(Long.BYTES + LogRecords.SALT_BYTES);
    return LogRecords.encodeFirstRecord(
        START, Bytes.of(content.putLong(height).put(salt.toArray()).array()));
  }

  private static Bytes encodeHeight(long height) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(0, height).array());
  }

  private long decodeHeight(LogRecords.Found found) {
    int length = found.content().length();
    boolean salted = found.start() == 0 && length == Long.BYTES + LogRecords.SALT_BYTES;
    if (length != Long.BYTES && !salted) {
      throw new StoreDamage(
          path, found.start(), "the record that starts a height has an invalid length");
    }
    return ByteBuffer.wrap(found.content().toArray()).getLong();
  }

  private LogEntry decodeEntry(LogRecords.Found found) {
    if (found.kind() != ENTRY) {
      throw new StoreDamage(
          path, found.start(), "found a record of kind " + found.kind() + ", expected an entry");
    }
    return LogEntry.CODEC
        .decode(found.content())
        .orThrow(why -> new StoreDamage(path, found.start(), why.sentence()));
  }
}
