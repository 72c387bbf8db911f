package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.TestFiles;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreFilesTest {
  @TempDir private Path directory;

  private StoreFiles files() {
    return new StoreFiles(directory.resolve("blocks"));
  }

  @BeforeEach
  void storeOneBlock() {
    TestChains chains = Pairs.chains(Pairs.testnet(4));
    chains.alphaTo(1);
    try (LevelBlockStore store = LevelBlockStore.open(files().directory())) {
      chains.storeAlpha(store);
    }
  }

  @Test
  void namesAPageFileThatCannotBeRead() throws IOException {
    Path pages = TestFiles.first(files().pages(), ".pages");
    Files.delete(pages);
    Files.createDirectory(pages); // Reading it fails, as on a bad sector.

    assertThat(files().auditFilesOutsideLevelDb(file -> false))
        .extracting(LevelFiles.Damage::file)
        .containsExactly(pages);
    assertThat(files().audit(file -> false).damages())
        .extracting(LevelFiles.Damage::file)
        .containsExactly(pages);
  }

  @Test
  void doesNotCopyAStoreWithoutItsLevelDbAsAnEmptyOne() throws IOException {
    for (String name : new FileDisk().list(files().directory())) {
      Path path = files().directory().resolve(name);
      if (Files.isRegularFile(path)) {
        Files.delete(path);
      }
    }
    assertThatThrownBy(() -> files().copyWithHardLinksTo(directory.resolve("copy")))
        .isInstanceOf(StoreDamage.class);
  }
}
