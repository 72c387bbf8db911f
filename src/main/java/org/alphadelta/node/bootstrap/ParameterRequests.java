package org.alphadelta.node.bootstrap;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.ChunkRequests;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersResponse;

/**
 * Requests missing parameter files from peers. Each file has its own schedule, so a file that
 * nobody has cannot delay another. A few peers are asked at a time. A peer that lacks a file is
 * asked again after a second.
 */
final class ParameterRequests {
  /** The interval between calls of {@link #tick}. */
  static final int TICK_MILLIS = 500;

  private record Missing(ChunkRequests<PeerConnection, Cid> requests, long since) {}

  private final Set<PeerConnection> peers;
  private final Predicate<PeerConnection> preferred;
  private final long eagerTicks;
  private final Map<Cid, Missing> missing = new LinkedHashMap<>();
  private long ticks;

  /**
   * Creates a schedule without any files.
   *
   * @param peers a live view of the peers that may be asked
   * @param preferred selects the peers to ask first
   * @param eagerTicks the time after which the requests for a file become five times rarer
   */
  ParameterRequests(
      Set<PeerConnection> peers, Predicate<PeerConnection> preferred, long eagerTicks) {
    this.preferred = preferred;
    this.peers = peers;
    this.eagerTicks = eagerTicks;
  }

  boolean contains(Cid cid) {
    return missing.containsKey(cid);
  }

  List<Cid> missingFiles() {
    return List.copyOf(missing.keySet());
  }

  /** Starts requesting a file, unless it is already being requested. */
  void startRequesting(Cid cid) {
    if (!contains(cid)) {
      Missing file = new Missing(new ChunkRequests<>(List.of(cid), preferred), ticks);
      missing.put(cid, file);
      requestFile(file);
    }
  }

  void removeIf(Predicate<Cid> unwanted) {
    missing.keySet().removeIf(unwanted);
  }

  /** Sends the requests for which a new peer is free. */
  void onPeerConnected() {
    missing.values().forEach(this::requestFile);
  }

  void onPeerDisconnected(PeerConnection peer) {
    missing.values().forEach(file -> file.requests().forget(peer));
  }

  /**
   * Handles a response, and returns the reason to drop its sender. {@code use} receives the file if
   * it is missing and matches its content id. The file stays missing until {@link #removeIf}.
   */
  Optional<Rejection> onResponse(
      PeerConnection from, ParametersResponse response, Consumer<Bytes> use) {
    Cid cid = response.cid();
    Missing file = missing.get(cid);
    if (file == null) {
      return Optional.empty(); // the response is late
    }
    if (response.content().isEmpty()) {
      if (file.requests().hasUnansweredRequest(from, cid)) {
        file.requests().onChunkUnavailable(from, cid);
        requestFile(file);
      }
    } else if (cid.matches(response.content())) {
      use.accept(response.content());
    } else {
      return Optional.of(
          Rejection.of(
              "parameters-wrong", "The parameter file does not match its content id " + cid + "."));
    }
    return Optional.empty();
  }

  void tick() {
    ticks++;
    for (Missing file : missing.values()) {
      int steps = ticks - file.since() <= eagerTicks ? TICK_MILLIS / ChunkRequests.TICK_MILLIS : 1;
      for (int step = 0; step < steps; step++) {
        send(file.requests().tickTimeoutsAndAssignChunks(List.copyOf(peers)));
      }
    }
  }

  private void requestFile(Missing file) {
    send(file.requests().assignChunksToPeers(List.copyOf(peers)));
  }

  private static void send(List<ChunkRequests.Request<PeerConnection, Cid>> requests) {
    requests.forEach(one -> one.peer().send(new GenesisMessage.ParametersRequest(one.piece())));
  }
}
