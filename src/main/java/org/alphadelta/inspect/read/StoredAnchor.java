package org.alphadelta.inspect.read;

import java.util.Optional;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.signing.AnchorFile;

/** Reads a home's {@link JournalAnchor} from its {@link AnchorFile}. */
public final class StoredAnchor {
  private StoredAnchor() {}

  /**
   * Returns the anchor, or empty if the home has none.
   *
   * @throws StoreDamage if the file is damaged
   */
  public static Optional<JournalAnchor> read(HomeLayout home) {
    try {
      return AnchorFile.read(home).map(content -> JournalAnchor.CODEC.decode(content).orThrow());
    } catch (IllegalArgumentException e) {
      throw new StoreDamage(home.journalAnchor(), 0, String.valueOf(e.getMessage()));
    }
  }
}
