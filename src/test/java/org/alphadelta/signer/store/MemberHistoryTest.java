package org.alphadelta.signer.store;

import static org.alphadelta.signer.etcd.MemberStates.State.SLOW;
import static org.alphadelta.signer.etcd.MemberStates.State.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.signer.etcd.MemberStates;
import org.junit.jupiter.api.Test;

class MemberHistoryTest {
  private final MemberHistory history = new MemberHistory();
  private long slowCalls;

  private static MemberStates members(String leader, MemberStates.State ofB) {
    return new MemberStates(
        List.of(
            new MemberStates.Member("a", WORKS, leader.equals("a")),
            new MemberStates.Member("b", ofB, leader.equals("b"))),
        Optional.empty(),
        0,
        0);
  }

  private boolean movesAt(int second, String leader, int newSlowCalls) {
    slowCalls += newSlowCalls;
    history.add(members(leader, WORKS), slowCalls);
    return history.takeTurnToMoveLeader(1000L * second);
  }

  @Test
  void aMemberIsSlowWhileTwoOfItsLastAnswersAre() {
    assertThat(Stream.of(SLOW, WORKS, SLOW, WORKS, WORKS, WORKS))
        .map(state -> history.add(members("a", state), 0).each().getLast().state())
        .containsExactly(WORKS, WORKS, SLOW, SLOW, SLOW, WORKS);
  }

  @Test
  void aLeaderThatStaysSlowIsMovedOnceAMinute() {
    assertThat(IntStream.range(0, 70).filter(second -> movesAt(second, "a", 2)).toArray())
        .containsExactly(2, 62);
  }

  @Test
  void singleSlowCallsMoveNoLeader() {
    assertThat(IntStream.range(0, 10).filter(second -> movesAt(second, "a", 1)).toArray())
        .isEmpty();
  }

  @Test
  void aLeaderThatAnotherSignerHasJustChosenIsNotBlamed() {
    assertThat(
            List.of(movesAt(0, "a", 2), movesAt(1, "a", 2), movesAt(2, "b", 2), movesAt(3, "b", 2)))
        .containsOnly(false);
  }
}
