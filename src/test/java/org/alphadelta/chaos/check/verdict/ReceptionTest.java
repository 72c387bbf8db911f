package org.alphadelta.chaos.check.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;

class ReceptionTest {
  private final HandMadeRun run = new HandMadeRun(Mode.SIM, "v4");

  private static Transmission ping(int number) {
    return new Transmission("v4", "v1", PairName.SOURCE, new PeerMessage.Ping(number));
  }

  private void fire(String action, int number) {
    run.add(new Event.RuleFired("v4/liar", "v4", action, Optional.of(ping(number))));
  }

  private void deliver(int number) {
    Event.MessageSent sent = new Event.MessageSent(number, ping(number));
    run.add(sent);
    run.add(new Event.MessageDelivered(sent));
  }

  @Test
  void countsALieThatIsReportedAfterItsArrival() {
    fire("adds a ping", 1);
    deliver(1);
    deliver(2);
    fire("forges a ping", 2);
    fire("adds a ping", 3);
    fire("delays a ping", 4);
    deliver(4);

    assertThat(run.result().reception()).singleElement().asString().contains("3 mess", "2 arr");
  }

  @Test
  void doesNotSayNoneWhereNoArrivalCanBeSeen() {
    fire("adds a ping", 1);

    assertThat(run.result().reception()).singleElement().asString().contains("unknown");
  }

  @Test
  void doesNotCountOnlyThoseArrivalsThatCameBeforeItsLimit() {
    deliver(0);
    for (int number = 0; number < Reception.MAX_MESSAGES; number++) {
      fire("adds a ping", number);
    }
    deliver(1);

    assertThat(run.result().reception()).singleElement().asString().contains("unknown");
  }

  @Test
  void groupsTheDisconnectionsOfAByzantineNodeByTheirCodes() {
    run.add(new Event.PeerDisconnected("v1", "v4", "misbehaved: early: height 1"));
    run.add(new Event.PeerDisconnected("v1", "v4", "misbehaved: late: height 2"));
    run.add(new Event.PeerDisconnected("v1", "v4", "misbehaved: early: height 3"));
    run.add(new Event.PeerDisconnected("v4", "v1", "misbehaved: early: height 4"));

    assertThat(run.result().reception())
        .satisfiesExactly(
            line -> assertThat(line).contains("2 times", "early: height 1"),
            line -> assertThat(line).contains("1 time", "late: height 2"));
  }
}
