package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Rejection;
import org.alphadelta.signer.state.StateStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedStateStoreTest extends StateStoreContract {
  private final MemoryRegister register = new MemoryRegister();
  @TempDir private Path directory;

  @Override
  StateStore open() {
    if (register.values.isEmpty()) {
      SharedHomes.initialize(SharedHomes.create(directory, "s1"), register);
    }
    return SharedHomes.open(SignerHome.of(directory.resolve("s1")), register);
  }

  @Test
  void aTornFloorFallsBackToTheOneBefore() throws IOException {
    Runnable restore = register.takeSnapshot();
    commit(read(ALPHA), at(ALPHA, 1));
    commit(read(ALPHA), at(ALPHA, 2));
    Files.writeString(directory.resolve("s1/signing/floor.1"), "torn");
    restore.run();
    reopen();
    assertThat(((SharedStateStore) store).obstacle().map(Rejection::code))
        .contains("etcd-rolled-back");
  }
}
