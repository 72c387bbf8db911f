package org.alphadelta.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OnlineCopyTest {
  @TempDir private Path directory;

  @Test
  void leavesOutAStoreWhoseInheritedAccountsAreIncomplete() throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve("home"));
    HomeLayout copy = new HomeLayout(directory.resolve("copy"));
    for (ChainKind kind : ChainKind.values()) {
      LevelBlockStore.open(home.blocks("pair", kind)).close();
    }
    Files.createFile(home.blocks("pair", ChainKind.DELTA).resolve("unfinished"));

    var origin =
        new BackupManifest.Origin(
            "2026-01-01T00:00:00Z", NetworkId.DEVNET, Optional.empty(), false, Optional.empty());
    new OnlineCopy(home, copy, origin, new FileReuse(copy, Optional.empty()))
        .copyBlocks(home, copy);

    assertThat(copy.blocks("pair", ChainKind.ALPHA)).isNotEmptyDirectory();
    assertThat(copy.blocks("pair", ChainKind.DELTA)).doesNotExist();
  }
}
