package org.alphadelta.node.p2p.mesh;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.budget.AddressRange;

/**
 * Tracks the hosts that get preferred treatment: their connections share no thread or handshake
 * queue with untrusted peers. These are the hosts of configured peers, trusted validators and
 * committee members. A host from which a committee member has connected counts too, even if the
 * member advertises another address.
 */
final class KnownHosts {
  /**
   * A committee member may connect from hosts other than its advertised address. This is the
   * maximum number of such hosts that are remembered per validator.
   */
  static final int MAX_PER_VALIDATOR = ConnectionSlots.MACHINES;

  /**
   * How long this node remembers a host from which a committee member connected. After that, the
   * host is learned again when the member next connects.
   */
  static final long STAY_MILLIS = Duration.ofHours(1).toMillis();

  private final AddressBook book;
  private final Map<PublicKey, Map<AddressRange, Long>> learned = new HashMap<>();
  private SetMultimap<AddressRange, Object> named = HashMultimap.create();

  KnownHosts(AddressBook book, long nowMillis) {
    this.book = book;
    refresh(nowMillis);
  }

  final void refresh(long nowMillis) {
    named = book.knownHosts(nowMillis);
    learned.values().forEach(hosts -> hosts.values().removeIf(at -> nowMillis - at > STAY_MILLIS));
    learned.values().removeIf(Map::isEmpty);
    learned.keySet().removeIf(book::isRetired);
  }

  boolean isConfiguredOrAdvertised(AddressRange range) {
    return named.containsKey(range);
  }

  /**
   * Returns who pays for the handshakes of a known host: its validator, so that more hosts earn no
   * more handshakes. A host that several name pays for itself, or one could use up the others'
   * quota.
   */
  Object handshakeQuotaOwner(AddressRange range) {
    Set<Object> owners = new HashSet<>(named.get(range));
    learned.forEach(
        (validator, hosts) -> {
          if (hosts.containsKey(range)) {
            owners.add(validator);
          }
        });
    return owners.size() == 1 ? owners.iterator().next() : range;
  }

  boolean isKnown(AddressRange range) {
    return isConfiguredOrAdvertised(range)
        || learned.values().stream().anyMatch(hosts -> hosts.containsKey(range));
  }

  /**
   * If the peer is a committee member or a sentry that connected from an unknown host, adds that
   * host to the known hosts. Returns whether the host was added.
   */
  boolean tryAddHost(PeerConnection peer, long nowMillis) {
    Optional<AddressRange> range = peer.standing().range().filter(from -> !isKnown(from));
    Optional<PublicKey> account = peer.quotaKey();
    if (account.isEmpty() || range.isEmpty()) {
      return false;
    }
    Map<AddressRange, Long> hosts = learned.computeIfAbsent(account.get(), key -> new HashMap<>());
    return hosts.size() < MAX_PER_VALIDATOR && hosts.put(range.get(), nowMillis) == null;
  }
}
