package org.alphadelta.chaos.real.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.OwnSignatures;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningFolder;

/**
 * Makes the signing states of a stopped node cover the signatures that its behaviours or its twin
 * have made. The caller must hold the home's lock.
 */
public record Watermarks(HomeLayout home) {
  /** Covers the key's vote in the newest block of each chain, which a start checks. */
  void coverStoredBlocks() {
    for (GenesisPair pair : ChainDirectory.all(new FileDisk(), home)) {
      for (SignRecord record : records()) {
        if (record.chain().equals(pair.id().chain(record.chain().kind()))) {
          coverNewest(record, home.blocks(pair.id(), record.chain().kind()));
        }
      }
    }
  }

  private void coverNewest(SignRecord record, Path blocks) {
    long newest = StoredBlocks.height(blocks);
    for (CertifiedBlock block : StoredBlocks.read(blocks, Set.of(newest)).blocks().values()) {
      if (new OwnSignatures(Optional.of(record.key()))
          .in(block.certificate()).stream()
              .anyMatch(vote -> record.contradicts(new OwnMessage.OfVote(vote)))) {
        FileSignState.overwrite(new FileDisk(), home, record.covering(newest));
      }
    }
  }

  private List<SignRecord> records() {
    return new SigningFolder(home)
        .entries().stream()
            .filter(SigningFolder.State.class::isInstance)
            .map(entry -> ((SigningFolder.State) entry).record())
            .toList();
  }
}
