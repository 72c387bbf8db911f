package org.alphadelta.node.p2p.mesh;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.wire.ForeignChain;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Tells the operator once that a configured peer cannot be reached, and once that it has been
 * reached again. Times are in monotonic milliseconds.
 */
final class UnreachablePeers {
  /** Shorter outages are not reported, because nodes restart and never start at the same moment. */
  static final long PATIENCE_MILLIS = 3_000;

  private final Set<ListenAddress> configured;
  private final Predicate<ListenAddress> connected;
  private final BiConsumer<LogCode, String> log;
  private final Map<ListenAddress, Long> failingSinceMillis = new HashMap<>();
  private final Set<ListenAddress> reported = new HashSet<>();
  private final Set<ListenAddress> own = new HashSet<>();
  private final Map<ListenAddress, ForeignChain> foreign = new HashMap<>();

  /** {@code connected} tests whether this node has a working connection to an address's node. */
  UnreachablePeers(
      Set<ListenAddress> configured,
      Predicate<ListenAddress> connected,
      BiConsumer<LogCode, String> log) {
    this.configured = configured;
    this.connected = connected;
    this.log = log;
  }

  void onDialFailed(ListenAddress address, String reason, long nowMillis) {
    if (!configured.contains(address) || own.contains(address) || connected.test(address)) {
      return;
    }
    long since = failingSinceMillis.computeIfAbsent(address, first -> nowMillis);
    if (nowMillis - since >= PATIENCE_MILLIS && reported.add(address)) {
      log.accept(
          LogCode.PEER_UNREACHABLE,
          lenientFormat(
              "cannot reach the configured peer %s (adn.p2p.peers): %s. The node keeps trying.",
              address, reason));
    }
  }

  /** Records which other network or genesis a peer has named in the dial that has just failed. */
  void recordForeignChain(ListenAddress address, Optional<ForeignChain> other) {
    foreign.remove(address);
    if (failingSinceMillis.containsKey(address)) {
      other.ifPresent(what -> foreign.put(address, what));
    }
  }

  /** Returns what each configured peer of another network or genesis runs. */
  List<ForeignChain> listForeignChains() {
    return foreign.values().stream()
        .sorted(Comparator.comparing(ForeignChain::description))
        .toList();
  }

  /**
   * Records that an address leads to this node, which is no fault: operators give all their nodes
   * the same peer list. Returns whether this is news about a configured peer.
   */
  boolean tryRecordOwnAddress(ListenAddress address) {
    return configured.contains(address) && own.add(address);
  }

  /** Reports the peers that are connected again. */
  void reportReconnected() {
    for (ListenAddress address : failingSinceMillis.keySet().stream().filter(connected).toList()) {
      failingSinceMillis.remove(address);
      foreign.remove(address);
      if (reported.remove(address)) {
        log.accept(LogCode.PEER_REACHED, "reached the configured peer " + address);
      }
    }
  }
}
