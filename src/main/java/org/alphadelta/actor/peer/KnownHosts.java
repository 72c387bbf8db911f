package org.alphadelta.actor.peer;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.wire.PeerClass;

/**
 * Tracks the hosts whose connections share no thread or queue with untrusted peers. These are the
 * hosts of configured peers, pinned governors and members, and other hosts from which a member has
 * connected.
 */
final class KnownHosts {
  /**
   * The maximum number of hosts per validator that are learned from its connections instead of its
   * advertised address. It equals the number of connection slots reserved for a validator.
   */
  static final int MAX_PER_VALIDATOR = ConnectionSlots.RESERVED_PER_VALIDATOR;

  /** How long a learned host is remembered. It is learned again when it next connects. */
  static final long STAY_MILLIS = Duration.ofHours(1).toMillis();

  private final AddressBook book;
  private final Map<PublicKey, Map<AddressRange, Long>> learned = new HashMap<>();
  private Set<AddressRange> named = Set.of();

  KnownHosts(AddressBook book, long nowMillis) {
    this.book = book;
    renew(nowMillis);
  }

  final void renew(long nowMillis) {
    named = book.knownHosts(nowMillis);
    learned.values().forEach(hosts -> hosts.values().removeIf(at -> nowMillis - at > STAY_MILLIS));
    learned.values().removeIf(Map::isEmpty);
  }

  boolean isNamed(AddressRange range) {
    return named.contains(range);
  }

  boolean isKnown(AddressRange range) {
    return isNamed(range) || learned.values().stream().anyMatch(hosts -> hosts.containsKey(range));
  }

  /**
   * Remembers the host of a member that connected from an unknown host. Returns whether the host
   * was added.
   */
  boolean learn(PeerConnection peer, long nowMillis) {
    Optional<AddressRange> range = peer.standing().range().filter(from -> !isKnown(from));
    if (peer.peerClass() != PeerClass.MEMBER || range.isEmpty()) {
      return false;
    }
    Map<AddressRange, Long> hosts =
        learned.computeIfAbsent(peer.validator().orElseThrow(), key -> new HashMap<>());
    return hosts.size() < MAX_PER_VALIDATOR && hosts.put(range.get(), nowMillis) == null;
  }
}
