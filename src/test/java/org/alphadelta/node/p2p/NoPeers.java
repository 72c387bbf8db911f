package org.alphadelta.node.p2p;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;

/** A node that dials nobody. */
public final class NoPeers {
  private NoPeers() {}

  public static PeerSettings settings(KeyPair nodeKey) {
    return new PeerSettings(
        nodeKey,
        NodeTls.of(nodeKey),
        new ListenAddress("127.0.0.1", 1),
        Optional.empty(),
        Map.of(),
        SentrySettings.NONE,
        new HeapShare(1 << 30, 40, 10),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        "test",
        InstantSource.system(),
        MonotonicClock.system(),
        PeerInterceptor.NONE);
  }

  /** Acts as if the peer had said whether it counts this node as a member. */
  public static void recognize(PeerConnection by, PeerMessage.Recognition.Verdict verdict) {
    by.standing().setRecognition(verdict);
  }
}
