package org.alphadelta.actor.machine;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeatCoordinatorTest {
  private final FakeMachine.Tables tables = new FakeMachine.Tables();
  private long nanos;
  private final BehaviorTestKit<SeatCoordinator.Report> coordinator =
      BehaviorTestKit.create(SeatCoordinator.create(new FakeMachine("m2", tables), () -> nanos));
  private final TestInbox<MachineAgent.Command> agent = TestInbox.create();

  private static MachineView holder(long epoch, Optional<Integer> hears) {
    return new MachineView("m1", Optional.of("one"), epoch, true, hears);
  }

  private static MachineView standby(String server, int hears) {
    return new MachineView("m2", Optional.of(server), 7, false, Optional.of(hears));
  }

  private void report(int seconds, MachineView... views) {
    for (int second = 0; second < seconds; second++) {
      nanos += Duration.ofSeconds(1).toNanos();
      Stream.of(views)
          .forEach(view -> coordinator.run(new SeatCoordinator.Report(view, agent.getRef())));
    }
  }

  @Test
  void movesTheSeatFromAHolderThatStaysCutOff() {
    report(5, standby("one", 3), holder(7, Optional.of(0)));
    assertThat(tables.moves()).isEmpty();
    report(1, standby("one", 3), holder(7, Optional.of(0)));
    assertThat(tables.moves()).containsExactly("7 m2");
  }

  @Test
  void everyEpochHasTimeToConnect() {
    report(5, standby("one", 3), holder(7, Optional.of(0)));
    report(5, standby("one", 3), holder(8, Optional.of(0)));
    assertThat(tables.moves()).isEmpty();
  }

  @Test
  void doesNotMoveForASilentMinorityASlowStartOrAnotherDatabase() {
    report(9, standby("one", 4), holder(7, Optional.of(2)));
    report(9, standby("one", 4), holder(7, Optional.empty()));
    report(9, standby("other", 4), holder(7, Optional.of(0)));
    assertThat(tables.moves()).isEmpty();
  }

  @Test
  void aMachineThatFellSilentIsNeitherChosenNorNamed() {
    report(1, standby("one", 3));
    report(9, holder(7, Optional.of(0)));
    assertThat(tables.moves()).isEmpty();
    assertThat(((MachineAgent.Roster) agent.getAllReceived().getLast()).reports()).hasSize(1);
  }
}
