package org.alphadelta.node.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;

/**
 * An open file that is shared through the validator's database. Writes are buffered until {@link
 * #sync}, which commits them to the database and then writes them to the local copy.
 */
final class SharedFile implements DiskFile {
  private final Path path;
  private final DiskFile local;
  private final Consumer<SharedStore.Change> database;
  private final List<Write> pending = new ArrayList<>();
  private long size;

  private record Write(long position, Bytes content) {
    private long end() {
      return position + content.length();
    }
  }

  SharedFile(Path path, DiskFile local, Consumer<SharedStore.Change> database) {
    this.path = path;
    this.local = local;
    this.database = database;
    this.size = local.size();
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public Bytes read(long position, int length) {
    int available = (int) Math.max(0, Math.min(length, size - position));
    byte[] read = new byte[available];
    byte[] durable = local.read(position, available).toArray();
    System.arraycopy(durable, 0, read, 0, durable.length);
    for (Write write : pending) {
      long from = Math.max(position, write.position());
      long to = Math.min(position + available, write.end());
      if (from < to) {
        System.arraycopy(
            write.content().toArray(),
            (int) (from - write.position()),
            read,
            (int) (from - position),
            (int) (to - from));
      }
    }
    return Bytes.of(read);
  }

  @Override
  public void write(long position, Bytes content) {
    pending.add(new Write(position, content));
    size = Math.max(size, position + content.length());
  }

  /**
   * Always fails. Files are truncated only to remove a partial write after a crash, and a file in
   * the database never contains a partial write.
   */
  @Override
  public void truncate(long shorter) {
    throw new DiskFailure("truncate", path, "a shared file cannot be truncated");
  }

  @Override
  public void sync() {
    if (pending.isEmpty()) {
      return;
    }
    Optional<String> signed = SharedDisk.readSignedPosition(path, this);
    database.accept(new SharedStore.Change(size, signed, false, changedPieces()));
    pending.forEach(write -> local.write(write.position(), write.content()));
    pending.clear();
    // Sync the local copy too. After a database rollback, signatures and locks are recovered from
    // it.
    local.sync();
  }

  /**
   * The database stores a file in fixed-size pieces. Returns, by index, the pieces that the
   * buffered writes change. If the file has grown by a new piece, the piece that used to be last is
   * also included.
   */
  private SortedMap<Integer, Bytes> changedPieces() {
    SortedMap<Integer, Bytes> blocks = new TreeMap<>();
    int last = SharedStore.lastPieceIndex(local.size());
    if (last < SharedStore.lastPieceIndex(size)) {
      blocks.put(last, read((long) last * SharedStore.BLOCK, SharedStore.BLOCK));
    }
    for (Write write : pending) {
      for (long at = write.position() / SharedStore.BLOCK;
          at * SharedStore.BLOCK < write.end();
          at++) {
        blocks.computeIfAbsent(
            Math.toIntExact(at),
            number -> read((long) number * SharedStore.BLOCK, SharedStore.BLOCK));
      }
    }
    return blocks;
  }

  @Override
  public void close() {
    local.close();
  }
}
