package org.alphadelta.node.chain.blocksync;

import static org.assertj.core.api.Assertions.assertThat;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberClocksTest {
  private static final long NOON = 1_800_000_000_000L;

  private final MemberClocks clocks = new MemberClocks();

  private void announce(PublicKey member, long aheadMillis) {
    clocks.recordClock(member, member, NOON - aheadMillis, NOON, 0);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1000    | 13000   | 130      | a delay of 12 s is not a wrong clock
          1000    | 3613000 | 3600130  | this clock jumps forwards
          -60000  | 13000   | 73000    | the member's clock is set back
          3613000 | 13000   | -3600000 | the member's clock jumps forwards
          """)
  void tellsDelaysFromJumps(long announced, long wall, long expected, String why) {
    Committee committee = Actors.committee(2, 0);
    PublicKey member = committee.keys().getFirst();
    clocks.recordClock(member, member, NOON, NOON, 0);
    clocks.recordClock(member, member, NOON + announced, NOON + wall, 13_000);
    assertThat(clocks.localClockAheadMillis(committee)).as(why).contains(expected);
  }

  @ParameterizedTest(name = "{3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4 | 900 901 902         | 901  | ahead
          4 | -900 -901 -902      | -901 | behind
          4 | -900 0 0            | 0    | one member cannot accuse
          4 | 900                 | 0    | not even as the only one connected
          4 | 900 0               | 0    | nor as one of two
          4 | -900 -900 0         | -900 | one member cannot hide a difference
          4 | 900 0 -900          | 0    | opposite differences do not add up
          7 | 900 900 900 0 0 0   | 0    | half of the members are not most of them
          2 | 900                 | 900  | two validators cannot tell who is wrong
          """)
  void believesWhatMostMembersConfirm(int size, String aheadMillis, long expected, String why) {
    Committee committee = Actors.committee(size, 0);
    String[] samples = aheadMillis.split(" ", -1);
    for (int i = 0; i < samples.length; i++) {
      announce(committee.keys().get(i), Long.parseLong(samples[i]));
    }
    assertThat(clocks.localClockAheadMillis(committee)).as(why).contains(expected);
  }

  @Test
  void oneMachineWithAWrongClockDoesNotSpeakForItsValidator() {
    Committee committee = Actors.committee(2, 0);
    announce(Actors.v(1), 0);
    clocks.recordClock(Actors.v(1), Actors.v(9), NOON + 60_000, NOON, 0);
    assertThat(clocks.localClockAheadMillis(committee)).contains(0L);
    clocks.removeMachine(Actors.v(1));
    assertThat(clocks.localClockAheadMillis(committee)).contains(-60_000L);
  }

  @Test
  void forgetsClocksThatWereCorrectedOrAreGone() {
    Committee committee = Actors.committee(4, 0);
    committee.keys().subList(0, 3).forEach(member -> announce(member, -86_400_000));
    announce(committee.keys().get(0), 0);
    clocks.removeMachine(committee.keys().get(1));
    assertThat(clocks.localClockAheadMillis(committee)).contains(0L);
  }
}
