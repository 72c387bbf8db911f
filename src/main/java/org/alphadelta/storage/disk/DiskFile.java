package org.alphadelta.storage.disk;

import org.alphadelta.core.Bytes;

/** One open file of a {@link Disk}. Positions and sizes are in bytes. */
public interface DiskFile extends AutoCloseable {
  long size();

  /** Reads {@code length} bytes from {@code position}, or fewer if the file ends first. */
  Bytes read(long position, int length);

  /** Writes all bytes at {@code position}, growing the file where needed. */
  void write(long position, Bytes content);

  void truncate(long size);

  /**
   * Blocks until the content and size are durable. After a failure the content on disk is unknown,
   * so the caller must not retry the sync and continue.
   */
  void sync();

  @Override
  void close();

  default void append(Bytes content) {
    write(size(), content);
  }
}
