package org.alphadelta.store.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import org.alphadelta.store.disk.StoreDamage;

/** Checks and copies the runs of a store from outside. */
public final class IndexFiles {
  private IndexFiles() {}

  static StoreDamage lost(Path store, IndexRun.Heights gap) {
    return new StoreDamage(
        store.resolve(PrunedIds.FOLDER),
        0,
        lenientFormat(
            "the transaction ids of the pruned blocks %s to %s are missing",
            gap.first(), gap.last()));
  }
}
