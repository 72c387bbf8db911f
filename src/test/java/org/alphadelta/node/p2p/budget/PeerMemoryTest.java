package org.alphadelta.node.p2p.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.p2p.HeapShare;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the budget of a node with the default heap. */
class PeerMemoryTest {
  private static final int MIB = 1 << 20;
  private static final int BLOCK = BlockLimits.MAX_BLOCK_BYTES;

  private final AtomicLong nowNanos = new AtomicLong();
  private final PeerMemory memory = new HeapShare(168L * MIB, 40, 64).createBudget(nowNanos::get);

  private static PublicKey key(int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8("key " + number)).bytes());
  }

  private PeerMemory.Holder member(int number) {
    PeerMemory.Holder holder =
        memory.registerHolder(
            CostOwner.validator(key(number)), PeerMemory.Kind.CONNECTION, () -> {});
    holder.addBuffered(PeerMemory.CONNECTION_BYTES);
    return holder;
  }

  private PeerMemory.Holder outsider(String address) {
    return memory.registerHolder(
        new CostOwner(PeerClass.UNTRUSTED, CostAccount.single(address)),
        PeerMemory.Kind.CONNECTION,
        () -> {});
  }

  private static PeerMemory.Lease frame(PeerMemory.Holder from, long bytes) {
    return from.requestFrameLease(bytes / 2, bytes, () -> false, () -> {});
  }

  private void pass(long millis) {
    nowNanos.addAndGet(millis * 1_000_000);
    memory.tick();
  }

  @ParameterizedTest
  @CsvSource({"4, 64", "40, 64", "100, 79"})
  void aThirdOfTheCommitteeStaysWithinTheBudgetAndCannotKeepOutVotesOrTheProposal(
      int size, int mib) {
    int faulty = (size - 1) / 3;
    List<PeerMemory.Holder> honest = IntStream.range(faulty, size).mapToObj(this::member).toList();
    honest.forEach(one -> one.addBuffered(PeerMemory.RESERVED_BYTES - PeerMemory.CONNECTION_BYTES));
    for (int i = 0; i < 30 * faulty; i++) {
      PeerMemory.Holder byzantine = member(i % faulty);
      byzantine.chargeQueuedBlock(new Object(), BLOCK);
      for (PeerMemory.Holder one : List.of(byzantine, outsider("host " + i))) {
        frame(one, 2 * BLOCK);
        one.requestAnswerLease(BLOCK, () -> {});
        one.addBuffered(MIB);
      }
      PeerMemory.Lease proposal =
          honest.getFirst().requestFrameLease(BLOCK, 2 * BLOCK, () -> true, () -> {});
      assertThat(proposal.isHeld()).isTrue();
      assertThat(memory.usedBytes()).isLessThan((long) mib * MIB);
      proposal.release();
    }
    assertThat(honest).noneMatch(PeerMemory.Holder::isClosed);
    assertThat(memory.exhaustedValidators())
        .isNotEmpty()
        .isSubsetOf(IntStream.range(0, faulty).mapToObj(PeerMemoryTest::key).toList());
  }

  @Test
  void allConnectionsOfAValidatorShareItsQuotaAndItsWaitingHarmsNobody() {
    PeerMemory.Holder slow = member(2);
    assertThat(frame(member(1), 2 * BLOCK).isHeld()).isTrue();
    assertThat(frame(member(1), 2 * BLOCK).isHeld()).isFalse();
    assertThat(frame(slow, 2 * BLOCK).isHeld()).isTrue();
    pass(60_000);
    assertThat(slow.isClosed()).isFalse();
  }

  @Test
  void aSilentMachineGivesWayOnlyWhenItsSiblingWaits() {
    PeerMemory.Holder frozen = member(1);
    frame(frozen, 2 * BLOCK);
    frozen.evictIfBlockingItsOwner();
    assertThat(frozen.isClosed()).isFalse();

    PeerMemory.Lease ofSibling = frame(member(1), 2 * BLOCK);
    frozen.evictIfBlockingItsOwner();

    assertThat(ofSibling.isHeld()).isTrue();
    assertThat(memory.exhaustedValidators()).isEmpty();
  }

  @Test
  void theOwnerThatHoldsTheMostMakesRoomForAProposal() {
    Object block = new Object();
    List<PeerMemory.Holder> honest = IntStream.range(1, 40).mapToObj(this::member).toList();
    honest.forEach(one -> one.chargeQueuedBlock(block, BLOCK));
    PeerMemory.Holder byzantine = member(0);
    assertThat(frame(byzantine, 16 * MIB).isHeld()).isTrue();
    assertThat(member(0).requestFrameLease(2 * BLOCK, 4 * BLOCK, () -> true, () -> {}).isHeld())
        .isTrue();
    assertThat(byzantine.isClosed()).isTrue();
    assertThat(honest).noneMatch(PeerMemory.Holder::isClosed);
  }

  @Test
  void aMemberThatHoldsMoreCannotHaveASlowReaderEvicted() {
    PeerMemory.Holder slow = member(1);
    PeerMemory.Holder byzantine = member(0);
    slow.chargeQueuedAnswer(BLOCK);
    pass(5_000);
    frame(byzantine, 4 * BLOCK);
    assertThat(byzantine.requestAnswerLease(8 * MIB, () -> {}).isHeld()).isFalse();
    pass(1);
    pass(5_000);
    assertThat(byzantine.isClosed()).isTrue();
    assertThat(slow.isClosed()).isFalse();
  }

  @Test
  void aSentryDoesNotWaitForAFrameThatItCarries() {
    frame(
        memory.registerHolder(
            CostOwner.validator(key(1)), PeerMemory.Kind.TUNNELED_CONNECTION, () -> {}),
        2 * BLOCK);
    assertThat(frame(member(1), 2 * BLOCK).isHeld()).isTrue();
  }

  @Test
  void aBlockCountsOnceForAllPeers() {
    Object block = new Object();
    IntStream.range(0, 99).forEach(i -> member(i).chargeQueuedBlock(block, BLOCK));
    assertThat(memory.usedBytes()).isEqualTo(99L * PeerMemory.CONNECTION_BYTES + BLOCK);
  }

  @Test
  void aValidatorThatLeavesFiveBlocksUnreadIsEvictedAndReportedForAMinute() {
    PeerMemory.Holder deaf = member(1);
    IntStream.range(0, 5).forEach(i -> deaf.chargeQueuedBlock(new Object(), BLOCK));
    assertThat(memory.usedBytes()).isZero();
    assertThat(memory.exhaustedValidators()).containsExactly(key(1));
    pass(PeerMemory.REPORT_MILLIS + 1);
    assertThat(memory.exhaustedValidators()).isEmpty();
  }

  @Test
  void reconnectingDoesNotShedUnhandledMessages() {
    PeerMemory.Holder first = member(1);
    first.setUnhandledMessageBytes(8 * MIB);
    first.close();
    assertThat(member(1).isClosed()).isTrue();
    first.setUnhandledMessageBytes(0);
    assertThat(member(1).isClosed()).isFalse();
  }

  @Test
  void untrustedPeersCannotUseTheMembersPart() {
    assertThat(frame(outsider("a"), 16 * MIB).isHeld()).isTrue();
    assertThat(frame(outsider("b"), MIB).isHeld()).isFalse();
    assertThat(frame(member(1), 16 * MIB).isHeld()).isTrue();
  }

  @Test
  void theOwnerThatHasHeldLeastGoesFirst() {
    PeerMemory.Lease all = frame(outsider("greedy"), 16 * MIB);
    PeerMemory.Lease again = frame(outsider("greedy"), 16 * MIB);
    PeerMemory.Lease honest = frame(outsider("honest"), MIB);
    all.release();
    assertThat(honest.isHeld()).isTrue();
    assertThat(again.isHeld()).isFalse();
  }

  @Test
  void aLargeRequestIsNotPassedBySmallOnes() {
    PeerMemory.Lease first = frame(outsider("a"), 10 * MIB);
    PeerMemory.Lease large = frame(outsider("large"), 15 * MIB);
    assertThat(frame(outsider("small"), MIB).isHeld()).isFalse();
    first.release();
    assertThat(large.isHeld()).isTrue();
  }

  @Test
  void ignoresADoubleReleaseAndSkipsCancelledLeases() {
    PeerMemory.Lease first = frame(outsider("a"), 16 * MIB);
    PeerMemory.Lease gone = frame(outsider("b"), 2 * MIB);
    frame(outsider("c"), MIB);
    gone.release();
    first.release();
    first.release();
    assertThat(memory.usedBytes()).isEqualTo(MIB);
  }

  @Test
  void aSlowPeerLosesItsMemoryOnlyWhenOthersWaitForIt() {
    PeerMemory.Holder slow = outsider("slow");
    PeerMemory.Holder busy = outsider("busy");
    frame(slow, 6 * MIB);
    frame(busy, 10 * MIB).markArrived();
    pass(PeerMemory.Use.FRAME.graceMillis() + 1);
    assertThat(slow.isClosed()).isFalse();
    frame(outsider("waits"), MIB);
    pass(1);
    assertThat(slow.isClosed()).isTrue();
    assertThat(busy.isClosed()).isFalse();
  }

  @Test
  void throwsForALeaseLargerThanTheBudget() {
    assertThatThrownBy(() -> frame(outsider("a"), 17 * MIB))
        .isInstanceOf(IllegalStateException.class);
  }
}
