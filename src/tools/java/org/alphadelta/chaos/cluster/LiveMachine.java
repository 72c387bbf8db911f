package org.alphadelta.chaos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SmallDisk;

/**
 * One machine of a clustered validator: its node and the parts around it that can fail. Its
 * connections to the database, to other validators and from other machines all pass through relays.
 */
record LiveMachine(
    LiveMember member,
    Relay toDatabase,
    List<Relay> toPeers,
    Relay fromMachines,
    Optional<SettableClock> clock,
    Optional<SmallDisk> disk) {
  LiveMachine {
    toPeers = List.copyOf(toPeers);
  }

  String name() {
    return member.name();
  }

  Map<String, String> environment() {
    return clock.map(SettableClock::environment).orElse(Map.of());
  }

  /** Releases the relays and the disk. The node must have exited. */
  void close() {
    toDatabase.close();
    fromMachines.close();
    toPeers.forEach(Relay::close);
    disk.ifPresent(SmallDisk::close);
  }
}
