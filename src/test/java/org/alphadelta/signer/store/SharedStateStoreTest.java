package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.guard.GuardState;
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
  void aVoteSendsOnlyWhatHasChanged() {
    var change =
        Optional.of(
            new CommitteeChange(
                CERTIFICATE.activation(), CERTIFICATE.commit(), CERTIFICATE.stayers()));
    var memory = HeightMemory.EMPTY.forHeightAfter(CERTIFICATE.commit());
    commit(read(ALPHA), new GuardState(at(ALPHA, 1).record().with(memory), change));
    int withAllParts = register.lastCommitBytes;

    var next = new GuardState(at(ALPHA, 2).record().with(memory), change);
    commit(read(ALPHA), next);
    assertThat(register.lastCommitBytes)
        .isLessThan(withAllParts - change.get().canonical().length());
    reopen();
    assertThat(store.readChain(ALPHA)).contains(next);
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
