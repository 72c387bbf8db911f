package org.alphadelta.storage.signing;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.SlotFile;

/**
 * The file {@code signing/journal.anchor}. It keeps the newest record hash of each journal stream
 * outside the journal, so that a shortened or rewritten journal is detected. The {@code journal}
 * package defines its content.
 */
public final class JournalAnchorFile implements AutoCloseable {
  private static final int SLOT_BYTES = 16 * 1024;

  private final SlotFile slots;

  private JournalAnchorFile(SlotFile slots) {
    this.slots = slots;
  }

  /**
   * Creates the file with its first content.
   *
   * @throws DiskFailure if the file exists
   */
  public static JournalAnchorFile create(Disk disk, HomeLayout home, Bytes first) {
    return new JournalAnchorFile(SlotFile.create(disk, home.journalAnchor(), SLOT_BYTES, first));
  }

  /**
   * Opens the file, or returns empty if it does not exist.
   *
   * @throws StoreDamage if it is damaged
   */
  public static Optional<JournalAnchorFile> open(Disk disk, HomeLayout home) {
    return SlotFile.open(disk, home.journalAnchor(), SLOT_BYTES).map(JournalAnchorFile::new);
  }

  /**
   * Reads the content of {@code signing/journal.anchor}, or returns empty if the file does not
   * exist. This changes nothing and is safe while the node is running.
   */
  public static Optional<Bytes> read(HomeLayout home) {
    return open(new ReadOnlyDisk(), home).map(JournalAnchorFile::content);
  }

  public Bytes content() {
    return slots.current();
  }

  /** Replaces the content, durably. After a failure all later calls are refused. */
  public void replace(Bytes content) {
    slots.replace(content);
  }

  @Override
  public void close() {
    slots.close();
  }
}
