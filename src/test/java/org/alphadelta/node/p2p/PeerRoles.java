package org.alphadelta.node.p2p;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;
import org.alphadelta.protocol.wire.TunnelMessage;

/** Gives a fake connection the standing that the peer actors would give it. */
public final class PeerRoles {
  private PeerRoles() {}

  public static PeerConnection sentryOf(PublicKey member, PeerConnection peer) {
    peer.standing()
        .set(new PeerClassification.SentryRole(false, false, List.of(member), List.of()));
    peer.standing()
        .setRoutes(
            new TunnelMessage.Routes(List.of(member), List.of(), List.of(member), List.of()),
            member);
    return peer;
  }

  /** Sets the members that name a peer as their sentry, and those that it says it guards. */
  public static void name(PeerConnection peer, List<PublicKey> namedBy, List<PublicKey> guarded) {
    peer.standing().set(new PeerClassification.SentryRole(false, false, namedBy, List.of()));
    peer.standing()
        .setRoutes(
            new TunnelMessage.Routes(guarded, List.of(), List.of(), List.of()), peer.nodeKey());
  }

  public static void makePrivate(PeerConnection peer) {
    peer.standing().set(new PeerClassification.SentryRole(false, true, List.of(), List.of()));
  }

  public static void says(Verdict verdict, PeerConnection peer) {
    peer.standing().setRecognition(verdict);
  }

  public static void setRelay(PeerConnection tunnel, PeerConnection relay) {
    tunnel.standing().setRelayAndAddress(Optional.of(relay), Optional.empty());
  }
}
