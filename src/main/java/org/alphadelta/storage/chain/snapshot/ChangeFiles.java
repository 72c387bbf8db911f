package org.alphadelta.storage.chain.snapshot;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The validator changes that go with the snapshots, in one file for each {@link ChangePage}. Peers
 * are served from these files, and a joining node keeps the changes here until its stores exist.
 * Missing or damaged files are written again when their chain opens.
 */
public record ChangeFiles(Disk disk, HomeLayout home) {
  /** Makes the files hold exactly these changes. Pages that are already right are not written. */
  public void write(ChainId chain, List<CommitteeChange> changes, Optional<SplitProof> split) {
    int page = 0;
    while (page * ChangePage.SIZE < changes.size() + (split.isPresent() ? 1 : 0)) {
      Bytes content = ChangePage.of(changes, split, page).canonical();
      if (!readEncodedPage(chain, page).equals(Optional.of(content))) {
        file(chain, page).replace(content);
      }
      page++;
    }
    for (int last = countPages(chain) - 1; last >= page; last--) {
      disk.delete(file(chain, last).path());
    }
  }

  /** Returns the changes up to the first page that is missing or damaged. */
  public List<CommitteeChange> read(ChainId chain) {
    List<CommitteeChange> changes = new ArrayList<>();
    for (int page = 0; changes.size() == page * ChangePage.SIZE; page++) {
      changes.addAll(readPage(chain, page));
    }
    return changes;
  }

  /** Copies the intact pages of a chain to another home. */
  void copy(ChainId chain, ChangeFiles to) {
    int pages = countPages(chain);
    for (int page = 0; page < pages; page++) {
      readEncodedPage(chain, page).ifPresent(to.file(chain, page)::replace);
    }
  }

  /** Returns the canonical bytes of a page, or empty if it is missing or damaged. */
  public Optional<Bytes> readEncodedPage(ChainId chain, int page) {
    return file(chain, page).readIfIntact();
  }

  private List<CommitteeChange> readPage(ChainId chain, int page) {
    return file(chain, page)
        .readIfIntact(ChangePage.CODEC)
        .map(ChangePage::changes)
        .orElse(List.of());
  }

  private int countPages(ChainId chain) {
    int pages = 0;
    while (disk.exists(file(chain, pages).path())) {
      pages++;
    }
    return pages;
  }

  private CheckedFile file(ChainId chain, int page) {
    String name = chain.genesis().hex() + "." + page + ".changes";
    return new CheckedFile(disk, home.state().resolve(name), ChangePage.MAX_BYTES);
  }
}
