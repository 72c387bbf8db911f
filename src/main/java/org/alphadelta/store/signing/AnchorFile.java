package org.alphadelta.store.signing;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.SlotFile;

/**
 * The journal's anchor, {@code signing/journal.anchor}: two slots written in turn, durable before
 * {@link #replace} returns. Its content is the journal's to define.
 */
public final class AnchorFile implements AutoCloseable {
  private static final int SLOT_BYTES = 16 * 1024;

  private final SlotFile slots;

  private AnchorFile(SlotFile slots) {
    this.slots = slots;
  }

  /** Creates the file with a first content; an existing one is a {@link DiskFailure}. */
  public static AnchorFile create(Disk disk, HomeLayout home, Bytes first) {
    return new AnchorFile(SlotFile.create(disk, home.journalAnchor(), SLOT_BYTES, first));
  }

  /** Empty when there is none; a damaged one is a {@link StoreDamage}. */
  public static Optional<AnchorFile> open(Disk disk, HomeLayout home) {
    return SlotFile.open(disk, home.journalAnchor(), SLOT_BYTES).map(AnchorFile::new);
  }

  /** The content, while the node that writes it may be running; the file is not touched. */
  public static Optional<Bytes> read(HomeLayout home) {
    return open(new ReadOnlyDisk(), home).map(AnchorFile::content);
  }

  public Bytes content() {
    return slots.current();
  }

  /** After a failure the disk's content is unknown, and later calls are refused. */
  public void replace(Bytes content) {
    slots.replace(content);
  }

  @Override
  public void close() {
    slots.close();
  }
}
