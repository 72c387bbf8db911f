package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SECOND;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.store.MemoryRegister.listOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.signer.serve.SigningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The signers check which etcd answers, what it says, and who is listed in it. */
class KnownEtcdTest extends TwoSigners {
  private static final String MEMBER_LOST = ConditionCode.ETCD_MEMBER_LOST.label();

  private void follow(MemberList list) {
    register.list = list;
    first = restart(first);
    first.service.poll();
  }

  static Stream<MemberList> otherEtcds() {
    return Stream.of(
        listOf("cluster", "a"), listOf("cluster", "a", "d", "e"), listOf("other", "a", "b", "c"));
  }

  @ParameterizedTest
  @MethodSource("otherEtcds")
  void nothingIsSignedThroughAnotherEtcdUntilTheOwnReturns(MemberList other) {
    MemberList own = register.list;
    follow(other);
    assertThat(List.of(prevote(first, TARGET), prevote(second, TARGET))).containsOnly(BUSY);
    assertThat(problems(first)).containsExactly(ROLLED_BACK);

    follow(own);
    assertThat(prevote(first, TARGET)).isEqualTo(DONE);
  }

  @Test
  void aSignerThatWasDownFollowsAllReplacements() {
    follow(listOf("cluster", "a", "b", "d"));
    follow(listOf("cluster", "a", "d", "e"));
    assertThat(prevote(second, TARGET)).isEqualTo(DONE);
  }

  @Test
  void aSignerThatHasMissedTheGrowthRefusesTheForcedFirstMember() {
    register.list = listOf("cluster", "a");
    first = recover(first);
    assertThat(prevote(second, TARGET)).isEqualTo(DONE);
    follow(listOf("cluster", "a", "d", "e"));

    register.list = listOf("cluster", "a");
    assertThat(prevote(second, TARGET)).isEqualTo(BUSY);
  }

  @Test
  void theMembersThatARecoveryHasLeftBehindSuspendNobody() {
    MemberList old = register.list;
    Runnable restoreOld = register.takeSnapshot();
    register.list = listOf("cluster", "a");
    first = recover(first);
    Runnable restoreNew = register.takeSnapshot();

    restoreOld.run();
    follow(old);
    restoreNew.run();
    follow(listOf("cluster", "a"));
    assertThat(prevote(first, TARGET)).isEqualTo(DONE);
  }

  /** Founds and recovers another etcd at the first signer, and lets the old one return. */
  private void returnBesideARecovery() {
    MemberList old = register.list;
    Runnable restoreOld = register.takeSnapshot();
    register.values.clear();
    register.list = listOf("new", "c");
    first = recover(first);
    register.foreign = Map.copyOf(register.values);
    restoreOld.run();
    register.list = old;
    register.states = Map.of("c", MemberStates.State.FOREIGN);
  }

  @Test
  void aSignerThatBootsBesideARecoveryLeavesItsOldMajority() {
    returnBesideARecovery();
    second = restart(second);
    Map<String, Bytes> before = Map.copyOf(register.values);
    assertThat(prevote(second, TARGET)).isEqualTo(BUSY);
    second.service.poll();
    assertThat(prevote(second, TARGET)).isEqualTo(BUSY);
    assertThat(register.values).isEqualTo(before);
  }

  @Test
  void aSignerThatHasSignedBesideARecoverySuspendsItsOldEtcd() {
    returnBesideARecovery();
    assertThat(prevote(second, TARGET)).isEqualTo(DONE);
    second.service.poll();
    second.service.poll();
    assertThat(readShared().validator().state().suspension()).isPresent();
  }

  @Test
  void threeSignersOnOneMemberAreNoRedundancy() {
    register.list = listOf("cluster", "a");
    first = recover(first);
    first.service.poll();
    assertThat(problems(first)).isEmpty();

    SharedHomes.list(first.home, register, new SharedName("third", ""));
    follow(register.list);
    assertThat(problems(first)).containsExactly(MEMBER_LOST);
  }

  @Test
  void aStaleReadSuspendsNobody() {
    Map<String, Bytes> old = Map.copyOf(register.values);
    prevote(first, TARGET);
    register.staleRead = Optional.of(old);
    first = restart(first);
    assertThat(register.staleRead).isEmpty();
    assertThat(List.of(prevote(first, TARGET), prevote(second, TARGET))).containsOnly(DONE);
  }

  @Test
  void aRestoredStateThatHasOvertakenTheFloorStillLacksItsYes() throws IOException {
    Runnable restore = register.takeSnapshot();
    assertThat(first.answer(typed(YES))).isEqualTo(DONE);
    restore.run();
    second.approve(NO);
    assertThat(second.answer(NO)).isEqualTo(DONE);

    assertThat(prevote(first, TARGET)).isEqualTo(BUSY);
    assertThat(problems(first)).containsExactly(ROLLED_BACK);
  }

  static Stream<Consumer<SigningService>> repeatedNoes() {
    return Stream.of(service -> service.sign(typed(NO)), SignerStage::revokeYes);
  }

  @ParameterizedTest
  @MethodSource("repeatedNoes")
  void aDelayedYesCannotOverrideARepeatedNo(Consumer<SigningService> repeat) throws IOException {
    assertThat(first.answer(typed(NO))).isEqualTo(DONE);
    register.holdsWrites = true;
    assertThat(first.answer(typed(YES))).isEqualTo(BUSY);
    register.holdsWrites = false;
    first.service.poll();

    repeat.accept(first.service);
    register.lateWrites.forEach(Runnable::run);
    assertThat(readShared().validator().state().signed()).noneMatch(Permission::isAnyYes);
  }

  @Test
  void aDelayedApprovalCannotOutlastItsWithdrawal() {
    Permission permission = Permission.forGenesis(RIVAL.id());
    register.holdsWrites = true;
    assertThatThrownBy(() -> second.approve(permission)).isInstanceOf(OperatorError.class);
    register.holdsWrites = false;
    second.service.poll();

    assertThatThrownBy(() -> second.approvals.withdraw(permission.id()))
        .isInstanceOf(OperatorError.class);
    register.lateWrites.forEach(Runnable::run);
    assertThat(readShared().validator().state().approvals())
        .noneMatch(one -> one.permission().equals(permission));
  }

  @Test
  void aVoteRecognizesItsOwnWrite() throws IOException {
    register.sendsTwice = true;
    assertThat(first.answer(typed(NO))).isEqualTo(DONE);
  }

  @Test
  void aRemovedSignerStaysUnlistedAndSignsNothing() {
    new SharedStateStore(register, first.home, Optional.empty())
        .changeRoster(
            known ->
                new SharedStateStore.Listing(
                    known.validator().state().edit(next -> next.signers.remove("second")),
                    known.roster()));
    assertThat(prevote(second, TARGET)).isEqualTo(BUSY);
    second = restart(second);
    second.service.poll();
    assertThat(readShared().validator().state().lists("second")).isFalse();
    assertThat(second.service.pong().unusable())
        .allMatch(key -> key.code().equals("signer-unlisted"))
        .isNotEmpty();

    second = recover(second);
    assertThat(prevote(second, TARGET)).isEqualTo(DONE);
  }

  @Test
  void aReplacedSignerSignsNothing() {
    SharedHomes.list(first.home, register, new SharedName("second", "its successor"));
    assertThat(prevote(second, TARGET)).isEqualTo(BUSY);
  }

  @Test
  void namesTheMemberThatDoesNotWork() {
    register.states = Map.of("b", MemberStates.State.SILENT);
    follow(register.list);
    assertThat(first.service.pong().etcd().orElseThrow().problems())
        .anyMatch(
            one -> one.code().equals(MEMBER_LOST) && one.text().contains("b does not answer"));
  }

  @Test
  void twoMembersAreNoRedundancy() {
    follow(listOf("cluster", "a", "b"));
    assertThat(problems(first)).containsExactly(MEMBER_LOST);
  }

  @Test
  void membersThatHaveNotBeenAskedDoNotCountAsWorking() {
    assertThat(first.service.pong().etcd().orElseThrow().problems())
        .anyMatch(one -> one.code().equals(MEMBER_LOST));
  }

  /** Stores the state as release 0.5.0 does, and starts a signer that has seen nothing else. */
  private void updateFirstOfAnOldCluster() {
    Snapshot now = readShared();
    register.values.clear();
    register.values.putAll(
        first
            .home
            .sharedValues()
            .encode(
                new SharedValues.Change(
                    Optional.of(now.validator().state()),
                    Optional.empty(),
                    now.chains().values().stream().map(Snapshot.Value::state).toList()),
                now.incarnation() + 1,
                Optional.empty(),
                false));
    follow(register.list);
  }

  @Test
  void valuesKeepTheOldFormUntilEverySignerIsUpdated() {
    updateFirstOfAnOldCluster();
    assertThat(prevote(first, TARGET)).isEqualTo(DONE);
    assertThat(readShared().validator().head().parts()).isEmpty();
    assertThat(readShared().chains().values()).allMatch(chain -> chain.head().parts().isEmpty());

    second = restart(second);
    second.service.poll();
    assertThat(readShared().isCut()).isTrue();
    assertThat(List.of(prevote(first, RIVAL), prevote(second, TARGET)))
        .containsExactly(OTHER_CONTENT, DONE);
  }

  @Test
  void aRecoveryKeepsTheOldFormForASignerThatIsNotUpdated() {
    updateFirstOfAnOldCluster();
    first = recover(first);
    assertThat(readShared().isCut()).isFalse();
  }

  @Test
  void anOldEtcdIsAdoptedOnlyWithAllItsMembers() {
    register.states = Map.of("b", MemberStates.State.SILENT);
    updateFirstOfAnOldCluster();
    assertThat(readShared().roster().etcd()).isEmpty();

    register.states = Map.of();
    follow(register.list);
    assertThat(readShared().roster().etcd()).contains(register.list);
  }

  @Test
  void aPartThatWasChangedIsForged() {
    String part = first.home.sharedValues().validatorName() + "/0";
    register.values.put(
        part, readShared().validator().state().edit(next -> next.keys.add(SECOND)).canonical());
    first = restart(first);
    assertThat(problems(first)).containsExactly(FORGED);
  }
}
