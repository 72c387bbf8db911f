package org.alphadelta.actor.machine;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.wire.ListenAddress;

/**
 * Which cluster a machine joins. Any machine may found one, so that the loss of none keeps the
 * others apart; the database keeps two from doing so, and shows it when they have.
 */
record JoinRule(ListenAddress self, List<MachinePort.Listed> listed) {
  private static final Comparator<ListenAddress> ORDER = Comparator.comparing(String::valueOf);

  /**
   * Whom to ask. A machine that is the first of its own seeds founds a cluster when nobody answers.
   */
  List<ListenAddress> seeds(List<ListenAddress> configured) {
    List<ListenAddress> running =
        listed.stream().map(MachinePort.Listed::address).sorted(ORDER).toList();
    boolean founds = running.indexOf(self) == 0 && joined().allMatch(self::equals);
    return Stream.concat(running.stream(), configured.stream())
        .filter(seed -> founds || !seed.equals(self))
        .distinct()
        .toList();
  }

  /** Whether a cluster of these members has to give way to another one. */
  boolean givesWay(Set<ListenAddress> members) {
    List<ListenAddress> outside =
        joined().filter(other -> !other.equals(self) && !members.contains(other)).toList();
    return outside.size() == members.size()
        ? joined().min(ORDER).filter(outside::contains).isPresent()
        : outside.size() > members.size();
  }

  boolean othersRun() {
    return listed.stream().anyMatch(other -> !other.address().equals(self));
  }

  private Stream<ListenAddress> joined() {
    return listed.stream().filter(MachinePort.Listed::joined).map(MachinePort.Listed::address);
  }
}
