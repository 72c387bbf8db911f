package org.alphadelta.journal.inspect.read;

import java.util.Optional;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.signing.JournalAnchorFile;

/**
 * Reads and decodes the file {@code signing/journal.anchor}. The file keeps the newest record hash
 * of each journal stream outside the journal, so that a shortened or rewritten journal can be
 * detected.
 */
public final class StoredJournalAnchor {
  private StoredJournalAnchor() {}

  /**
   * Returns the journal anchor (the newest record hash of each stream), or empty if the home has no
   * anchor file.
   *
   * @throws StoreDamage if the file is damaged
   */
  public static Optional<JournalAnchor> read(HomeLayout home) {
    try {
      return JournalAnchorFile.read(home)
          .map(content -> JournalAnchor.CODEC.decode(content).orThrow());
    } catch (IllegalArgumentException e) {
      throw new StoreDamage(home.journalAnchor(), 0, String.valueOf(e.getMessage()));
    }
  }
}
