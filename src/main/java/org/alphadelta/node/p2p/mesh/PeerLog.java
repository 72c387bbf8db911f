package org.alphadelta.node.p2p.mesh;

import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogLine;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.wire.PeerClass;

/** Logs the peers that come and go. */
public record PeerLog(NetworkId network, ValidatorNames names) {
  /** Untrusted peers have their own codes, so they cannot use up the lines of trusted peers. */
  static LogCode codeOf(PeerClass peerClass, boolean hasLeft) {
    if (peerClass == PeerClass.UNTRUSTED) {
      return hasLeft ? LogCode.PEER_UNTRUSTED_DISCONNECTED : LogCode.PEER_UNTRUSTED_CONNECTED;
    }
    return hasLeft ? LogCode.PEER_DISCONNECTED : LogCode.PEER_CONNECTED;
  }

  public void log(PeerChange change) {
    PeerConnection peer = change.peer();
    LogLine line =
        codeOf(peer.peerClass(), change.departure().isPresent())
            // A validator is limited by its own key, because it can make any number of node keys.
            .with("peer", peer.firstMemberKey().orElse(peer.nodeKey()).hex())
            .with("node_key", peer.nodeKey().hex())
            .with("address", peer.address())
            .with("inbound", peer.inbound());
    change
        .departure()
        .ifPresentOrElse(
            why ->
                line.with("reason", why.code())
                    .log("{} is gone: {}", describe(peer), why.sentence()),
            () ->
                line.log(
                    "{} is connected ({})",
                    describe(peer),
                    peer.inbound() ? "inbound" : "outbound"));
  }

  private String describe(PeerConnection peer) {
    return peer.firstMemberKey()
            .map(
                key ->
                    names.isOwn(key)
                        ? "another machine of this validator"
                        : "validator " + names.format(new Address(network, key)))
            .orElse("node " + peer.nodeKey().brief())
        + " at "
        + peer.address();
  }
}
