package org.alphadelta.actor.genesis;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Cid;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.PeerClass;

/**
 * Requests missing parameter files from peers. Each file has its own schedule, so a file that
 * nobody has cannot delay another. A few peers are asked at a time, and a peer that lacks a file is
 * asked again after a second. After {@link #EAGER_TICKS}, that pause grows to five seconds.
 */
final class ParameterRequests {
  /** The interval between calls of {@link #tick}. */
  static final int TICK_MILLIS = 500;

  private static final int EAGER_TICKS = 20;

  private record Missing(ChunkRequests<PeerConnection, Cid> requests, long since) {}

  private final Map<Cid, Missing> missing = new LinkedHashMap<>();
  private final Set<PeerConnection> peers = new LinkedHashSet<>();
  private long ticks;

  boolean contains(Cid cid) {
    return missing.containsKey(cid);
  }

  List<Cid> files() {
    return List.copyOf(missing.keySet());
  }

  /** Starts requesting a file, unless it is already being requested. */
  void add(Cid cid) {
    if (!contains(cid)) {
      Missing file =
          new Missing(
              new ChunkRequests<>(List.of(cid), peer -> peer.peerClass() != PeerClass.UNTRUSTED),
              ticks);
      missing.put(cid, file);
      ask(file);
    }
  }

  void removeIf(Predicate<Cid> unwanted) {
    missing.keySet().removeIf(unwanted);
  }

  void opened(PeerConnection peer) {
    peers.add(peer);
    missing.values().forEach(this::ask);
  }

  void closed(PeerConnection peer) {
    peers.remove(peer);
    missing.values().forEach(file -> file.requests().forget(peer));
  }

  /** Records that a peer's response did not supply the file, and asks the next peer. */
  void lacks(PeerConnection peer, Cid cid) {
    Missing file = missing.get(cid);
    if (file != null && file.requests().expects(peer, cid)) {
      file.requests().lacks(peer, cid);
      ask(file);
    }
  }

  void tick() {
    ticks++;
    for (Missing file : missing.values()) {
      int steps = ticks - file.since() <= EAGER_TICKS ? TICK_MILLIS / ChunkRequests.TICK_MILLIS : 1;
      for (int step = 0; step < steps; step++) {
        send(file.requests().tick(List.copyOf(peers)));
      }
    }
  }

  private void ask(Missing file) {
    send(file.requests().request(List.copyOf(peers)));
  }

  private static void send(List<ChunkRequests.Request<PeerConnection, Cid>> requests) {
    requests.forEach(one -> one.peer().send(new GenesisMessage.ParametersRequest(one.piece())));
  }
}
