package org.alphadelta.node.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Decides which Akka cluster one of a validator's machines joins. Any of the machines may found the
 * cluster, so there is no single point of failure.
 *
 * <p>The list comes from a {@link MachineDirectory}, in which an address counts for three seconds
 * after its heartbeat. The list normally keeps two machines that start at once from founding
 * separate clusters, and reveals it if they do.
 */
record JoinRule(ListenAddress self, List<MachineDirectory.Listed> listed) {
  private static final Comparator<ListenAddress> ORDER = Comparator.comparing(String::valueOf);

  /**
   * Returns the seed nodes. Akka founds a new cluster if this machine is the first seed and no
   * other seed responds.
   */
  List<ListenAddress> seeds() {
    List<ListenAddress> running =
        listed.stream().map(MachineDirectory.Listed::address).sorted(ORDER).toList();
    boolean founds = running.indexOf(self) == 0 && joinedAddresses().allMatch(self::equals);
    return running.stream().filter(seed -> founds || !seed.equals(self)).distinct().toList();
  }

  /**
   * Returns whether this machine's Akka cluster, which consists of {@code members}, must dissolve
   * because the validator's other machines have formed a separate cluster. The larger cluster
   * survives. In a tie, the cluster with the lowest address survives.
   */
  boolean mustDissolve(Set<ListenAddress> members) {
    List<ListenAddress> outside =
        joinedAddresses().filter(other -> !other.equals(self) && !members.contains(other)).toList();
    return outside.size() == members.size()
        ? joinedAddresses().min(ORDER).filter(outside::contains).isPresent()
        : outside.size() > members.size();
  }

  List<ListenAddress> otherMachines() {
    return listed.stream()
        .map(MachineDirectory.Listed::address)
        .filter(other -> !other.equals(self))
        .toList();
  }

  private Stream<ListenAddress> joinedAddresses() {
    return listed.stream()
        .filter(MachineDirectory.Listed::joined)
        .map(MachineDirectory.Listed::address);
  }
}
