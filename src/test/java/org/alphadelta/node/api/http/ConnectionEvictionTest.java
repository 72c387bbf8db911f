package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.ConnectionEviction.Activity;
import org.alphadelta.node.api.http.ConnectionEviction.Slot;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.junit.jupiter.api.Test;

class ConnectionEvictionTest {
  private static final AddressRange A = new AddressRange(Bytes.of((byte) 1));
  private static final AddressRange B = new AddressRange(Bytes.of((byte) 2));
  private static final AddressRange C = new AddressRange(Bytes.of((byte) 3));

  private final ConnectionEviction places = new ConnectionEviction(4, 3);
  private final Map<String, Slot> taken = new LinkedHashMap<>();

  @Test
  void evictsNothingWhileASlotIsFree() {
    take("a1", A, Activity.AWAITING_CLIENT, 1);
    take("a2", A, Activity.AWAITING_CLIENT, 2);
    take("b1", B, Activity.AWAITING_CLIENT, 3);

    assertThat(places.findVictim(taken, A)).isEmpty();
  }

  @Test
  void anAddressAtItsLimitLosesItsOwnConnection() {
    take("b1", B, Activity.AWAITING_CLIENT, 0);
    take("a1", A, Activity.AWAITING_CLIENT, 2);
    take("a2", A, Activity.AWAITING_CLIENT, 1);
    take("a3", A, Activity.AWAITING_CLIENT, 3);

    assertThat(places.findVictim(taken, A)).contains("a2");
  }

  @Test
  void aFullPortEvictsFromTheBusiestAddress() {
    take("b1", B, Activity.AWAITING_CLIENT, 0);
    take("c1", C, Activity.AWAITING_CLIENT, 0);
    take("a1", A, Activity.SERVED, 1);
    take("a2", A, Activity.QUEUED, 2);

    assertThat(places.findVictim(taken, B)).contains("a2");
  }

  @Test
  void evictsTheOldestQueuedRequestLast() {
    take("a1", A, Activity.QUEUED, Long.MAX_VALUE);
    take("a2", A, Activity.QUEUED, Long.MIN_VALUE + 5); // later: the clock has passed its end
    take("a3", A, Activity.SERVED, 0);

    assertThat(places.findVictim(taken, A)).contains("a2");
  }

  @Test
  void evictsAuthorizedClientsLast() {
    take("known", A, Activity.AWAITING_CLIENT, 0);
    taken.replaceAll((name, slot) -> slot.asTrusted());
    take("a2", A, Activity.SERVED, 1);
    take("a3", A, Activity.SERVED, 2);

    assertThat(places.findVictim(taken, A)).contains("a2");
  }

  @Test
  void usesOnlyAFractionOfTheFileDescriptors() {
    ConnectionEviction standard = new ConnectionEviction(256, 64);

    assertThat(standard.cappedByDescriptors(65536)).isEqualTo(standard);
    assertThat(standard.cappedByDescriptors(1024)).isEqualTo(new ConnectionEviction(128, 64));
    assertThat(standard.cappedByDescriptors(200)).isEqualTo(new ConnectionEviction(25, 25));
    assertThat(standard.cappedByDescriptors(10)).isEqualTo(new ConnectionEviction(8, 8));
  }

  private void take(String name, AddressRange from, Activity activity, long since) {
    taken.put(name, new Slot(from, false, activity, since));
  }
}
