package org.alphadelta.chaos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SmallDisk;

/**
 * One of the machines on which a clustered validator runs, together with the clock, disk and
 * connections that the test can break. All connections pass through TCP relays that the test can
 * cut.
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

  /**
   * Closes the machine's TCP relays and unmounts its test disk. The machine's node must already
   * have exited.
   */
  void close() {
    toDatabase.close();
    fromMachines.close();
    toPeers.forEach(Relay::close);
    disk.ifPresent(SmallDisk::close);
  }
}
