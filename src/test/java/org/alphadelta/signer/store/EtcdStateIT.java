package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.Waiting;
import org.alphadelta.operator.cluster.EtcdSetup;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The store's contract, and its failures, on three real members with the shipped settings. */
@Execution(ExecutionMode.SAME_THREAD)
class EtcdStateIT extends StateStoreContract {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static EtcdCluster etcd;
  @TempDir private Path directory;

  @BeforeAll
  static void startEtcd(@TempDir Path folder) throws IOException {
    assumeTrue(EtcdCluster.isInstalled(), "needs etcd and etcdctl");
    etcd = EtcdCluster.start(folder.resolve("etcd"), 3);
  }

  @AfterAll
  static void stopEtcd() {
    Optional.ofNullable(etcd).ifPresent(EtcdCluster::close);
  }

  private static Register connect() {
    return EtcdRegister.connect(EtcdAccess.read(etcd.folder()));
  }

  @Override
  StateStore open() {
    SignerHome home = SignerHome.of(directory.resolve("s1"));
    if (!home.exists()) {
      etcd.startAll();
      etcd.control(0, "del", "--prefix", "adn/");
      SharedHomes.initialize(SharedHomes.create(directory, "s1"), connect());
    }
    return SharedHomes.open(home, connect());
  }

  private Optional<String> refreshAndFindObstacle() {
    ((SharedStateStore) store).refresh();
    return ((SharedStateStore) store).obstacle().map(Rejection::code);
  }

  @Test
  void goesOnWithoutAnyOneMember() {
    for (int member = 0; member < 3; member++) {
      etcd.setFrozen(member, true);
      try {
        assertThat(Waiting.until(PATIENCE, () -> refreshAndFindObstacle().isEmpty())).isTrue();
        commit(read(ALPHA), at(ALPHA, member + 1));
        assertThat(store.readChain(ALPHA)).contains(at(ALPHA, member + 1));
        assertThat(((SharedStateStore) store).register().inspect(Register.Admission.ANY).healthy())
            .isLessThan(3);
      } finally {
        etcd.setFrozen(member, false);
      }
      etcd.startAll();
    }
  }

  @Test
  void aMinorityConfirmsNotEvenARead() {
    StateStore.Reads reads = read(ALPHA);
    etcd.kill(1);
    etcd.kill(2);
    assertThatThrownBy(() -> commit(reads)).isInstanceOf(StateStore.Busy.class);
    etcd.startAll();
    assertThat(Waiting.until(PATIENCE, () -> refreshAndFindObstacle().isEmpty())).isTrue();
  }

  @Test
  void aRestoredSnapshotSuspendsTheSigner() {
    commit(read(ALPHA), at(ALPHA, 1));
    Runnable restore = etcd.takeSnapshot();
    commit(read(ALPHA), at(ALPHA, 2));
    restore.run();
    reopen();
    assertThat(refreshAndFindObstacle()).contains("etcd-rolled-back");
  }

  @Test
  void aStaleReadSuspendsNobody() {
    commit(read(ALPHA), at(ALPHA, 1));
    DelayingRegister register = new DelayingRegister(connect());
    register.staleRead = Optional.of(register.read("adn/", Register.Admission.ANY));
    commit(read(ALPHA), at(ALPHA, 2));
    store.close();

    store = SharedHomes.open(SignerHome.of(directory.resolve("s1")), register);
    assertThat(refreshAndFindObstacle()).isEmpty();
    assertThat(register.staleRead).isEmpty();
    assertThat(store.readChain(ALPHA)).contains(at(ALPHA, 2));
  }

  @Test
  void aDelayedYesCannotOverrideARepeatedNo() throws IOException {
    store.close();
    SignerHome home = SignerHome.of(directory.resolve("s1"));
    try (StateStore empty = SharedHomes.openForRecovery(home, connect())) {
      StateMaintenance.declareNeverSigned(empty);
    }
    DelayingRegister register = new DelayingRegister(connect());
    try (SignerStage signer = new SignerStage(home, SharedHomes.open(home, register), true)) {
      signer.approve(Permission.forGenesis(SignerStage.SOURCE.id()));
      assertThat(signer.answer(TwoSigners.typed(TwoSigners.NO))).isEqualTo(SignerStage.DONE);
      register.holdsWrites = true;
      assertThat(signer.answer(TwoSigners.typed(TwoSigners.YES))).isEqualTo(TwoSigners.BUSY);
      register.holdsWrites = false;
      signer.service.poll();

      assertThat(signer.answer(TwoSigners.typed(TwoSigners.NO))).isEqualTo(SignerStage.DONE);
      assertThat(register.lateWrites).isNotEmpty();
      register.lateWrites.forEach(Runnable::run);
    } finally {
      store = open();
    }
    assertThat(store.readValidator().signed()).noneMatch(Permission::isAnyYes);
  }

  /** etcd's usual rescue, while the other two members may be running beyond a partition. */
  @Test
  void aForcedMemberIsRefusedAndTheOthersAreUsed() throws IOException {
    commit(read(ALPHA), at(ALPHA, 1));
    Path settings = etcd.folder().resolve("e0/etcd.yml");
    String before = Files.readString(settings);
    etcd.close();
    Files.writeString(settings, before + "force-new-cluster: true\n");
    try {
      etcd.start(0);
      assertThat(
              Waiting.until(
                  PATIENCE, () -> refreshAndFindObstacle().equals(Optional.of("etcd-rolled-back"))))
          .isTrue();
      assertThatThrownBy(() -> commit(read(ALPHA), at(ALPHA, 2)))
          .isInstanceOf(StateStore.Busy.class);

      etcd.kill(0);
      etcd.start(1);
      etcd.start(2);
      assertThat(Waiting.until(PATIENCE, () -> refreshAndFindObstacle().isEmpty())).isTrue();
      assertThat(commit(read(ALPHA), at(ALPHA, 2))).isTrue();
    } finally {
      Files.writeString(settings, before);
      etcd.wipe();
    }
  }

  @Test
  void theLeaderIsNamedAndCanBeMoved() {
    Register register = ((SharedStateStore) store).register();
    MemberStates before = register.inspect(Register.Admission.ANY);
    assertThat(before.each()).map(MemberStates.Member::name).containsExactly("e0", "e1", "e2");
    assertThat(before.quotaBytes()).isPositive();
    register.moveLeader();
    assertThat(register.inspect(Register.Admission.ANY).leader())
        .isPresent()
        .isNotEqualTo(before.leader());
  }

  @Test
  void aClientOfAnotherAuthorityIsRefused() throws IOException {
    Path foreign = directory.resolve("foreign");
    new EtcdSetup(foreign, new SecureRandom())
        .write(List.of(EtcdSetup.Member.parse("e=127.0.0.1")), false);
    for (String name : List.of(EtcdAccess.ENDPOINTS, EtcdAccess.AUTHORITY)) {
      Files.copy(
          etcd.folder().resolve(name), foreign.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
    try (Register register = EtcdRegister.connect(EtcdAccess.read(foreign))) {
      assertThatThrownBy(() -> register.read("adn/", Register.Admission.ANY))
          .isInstanceOf(Register.Unavailable.class);
    }
  }
}
