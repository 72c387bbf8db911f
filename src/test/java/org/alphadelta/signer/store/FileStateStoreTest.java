package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.attestation;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileStateStoreTest extends StateStoreContract {
  private final WatchedDisk watched = new WatchedDisk();
  @TempDir private Path directory;

  private SignerHome home() {
    return new SignerHome(watched.disk, directory, InstantSource.system());
  }

  @Override
  StateStore open() {
    if (!home().exists()) {
      home().write(SignerStage.settings());
    }
    return home().openState();
  }

  private SignerStage serve() throws IOException {
    StateMaintenance.declareNeverSigned(store);
    SignerStage signer = new SignerStage(home(), store);
    signer.approve(Permission.forGenesis(SOURCE.id()));
    return signer;
  }

  @Test
  void aVoteTakesOneSyncAndARepeatWritesNothing() throws IOException {
    SignerStage signer = serve();
    signer.vote(TARGET);
    signer.send(SOURCE);
    List<SignerMessage.Sign> repeats =
        List.of(yes(0, TARGET, TARGET), yes(0, RIVAL, RIVAL), attestation(SOURCE, FIRST));
    for (SignerMessage.Sign request : repeats) {
      signer.answer(request);
    }
    List<String> changes = new ArrayList<>();
    watched.watcher = change -> changes.add(change.substring(0, change.indexOf(' ')));

    for (SignerMessage.Sign request : repeats) {
      assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo(DONE);
      signer.answer(request);
      signer.service.applyApprovalsAndListMissingFiles();
    }
    assertThat(changes).containsExactly("write", "sync");
  }

  @Test
  void aStateThatHasGoneWithItsVolumeIsNotEmpty() throws IOException {
    Files.move(home().layout().signing(), directory.resolve("unmounted"));

    assertThatThrownBy(store::readValidator).isInstanceOf(DiskFailure.class);
  }

  @Test
  void deltaVotesDuringASyncOfAlpha() throws IOException {
    SignerStage signer = serve();
    FutureTask<String> delta =
        new FutureTask<>(() -> signer.prevote(SOURCE.delta(), Optional.empty()));
    watched.watcher =
        change -> {
          if (change.startsWith("sync ") && change.contains(ALPHA.genesis().hex())) {
            Thread.ofPlatform().start(delta);
            assertThat(delta).succeedsWithin(Duration.ofSeconds(20));
          }
        };
    assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo(DONE);
    assertThat(delta.resultNow()).isEqualTo(DONE);
  }

  @Test
  @Tag("slow")
  void aCommandThatHangsWithTheLockHoldsUpNoVote() throws IOException {
    SignerStage signer = serve();
    Path folder = home().layout().signing();
    HomeLock hung =
        ((HomeLock.Taken) HomeLock.tryAcquire(folder, folder.resolve("validator.lock"))).lock();
    try (hung) {
      assertThat(signer.answer(yes(0, TARGET, TARGET))).isEqualTo(SignerMessage.Refused.BUSY);
      assertThat(signer.prevote(SOURCE.alpha(), Optional.empty())).isEqualTo(DONE);
      reopen();
      assertThat(new SignerStage(home(), store).prevote(SOURCE.delta(), Optional.empty()))
          .isEqualTo(DONE);
    }
  }

  @Test
  void syncsWhatAnotherProcessHasWrittenBeforeItConfirmsThat() {
    approveFromCommand();
    List<String> changes = new ArrayList<>();
    watched.watcher = changes::add;
    assertThat(List.of(commit(read()), commit(read()))).containsOnly(true);
    assertThat(changes).containsExactly("syncDirectory ");
  }

  @Test
  void anInterruptedCommitIsWholeOrAbsentEvenIfACommandComesBeforeTheRestart() {
    commit(read(ALPHA, DELTA), at(ALPHA, 1), at(DELTA, 1));
    Set<Boolean> outcomes = new HashSet<>();
    for (int step = 0; ; step++) {
      StateStore.Reads before = read(ALPHA, DELTA);
      boolean flipped = !before.validator().keys().contains(MARK);
      long height = step + 2L;
      if (!watched.failsAt(
          step, () -> commit(before, flipped, at(ALPHA, height), at(DELTA, height)))) {
        break;
      }
      assertThatThrownBy(() -> commit(read(ALPHA))).isInstanceOf(DiskFailure.class);
      approveFromCommand();
      reopen();
      boolean isWhole = store.readValidator().keys().contains(MARK) == flipped;
      for (ChainId chain : List.of(ALPHA, DELTA)) {
        assertThat(store.readChain(chain))
            .isEqualTo(isWhole ? Optional.of(at(chain, height)) : before.chains().get(chain));
      }
      outcomes.add(isWhole);
    }
    assertThat(outcomes).hasSize(2);
  }

  @Test
  void aDamagedStateStopsTheSignerAndALostOneNeedsARecovery() throws IOException {
    SignerStage signer = serve();
    Files.writeString(FileStateStore.path(home()), "");
    assertThatThrownBy(() -> signer.prevote(SOURCE.alpha(), Optional.empty()))
        .isInstanceOf(StoreDamage.class);
    assertThatThrownBy(this::approveFromCommand).isInstanceOf(StoreDamage.class);
    assertThatThrownBy(this::reopen).isInstanceOf(StoreDamage.class);

    Files.delete(FileStateStore.path(home()));
    store = open();
    assertThat(store.readValidator().suspension()).isPresent();
    assertThat(store.readValidator().chains()).hasSize(2);
  }

  private void approveFromCommand() {
    new Approvals(home()).approve(Permission.forGenesis(SOURCE.id()), SignerStage.LIFETIME);
  }
}
