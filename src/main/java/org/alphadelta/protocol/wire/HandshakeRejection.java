package org.alphadelta.protocol.wire;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.NetworkId;

/** The reason why a handshake failed. */
public sealed interface HandshakeRejection extends Rejection {
  /**
   * The peer violated the handshake protocol. It receives a refusal with the code {@code refusal}.
   */
  record Fault(RefusalCode refusal, String code, String found, String expected)
      implements HandshakeRejection {}

  /**
   * This node refused an incoming connection, because its {@link Admission} policy did not accept
   * the dialer.
   */
  record NotAdmitted(HandshakeMessage.Refusal refusal) implements HandshakeRejection {
    @Override
    public String code() {
      return refusal.code().toString();
    }

    @Override
    public String found() {
      return refusal.found();
    }

    @Override
    public String expected() {
      return refusal.expected();
    }
  }

  /**
   * The peer refused this node's handshake. The refusal is not signed, so only the upgrade
   * certificates in it can be verified.
   */
  record RefusedByPeer(HandshakeMessage.Refusal refusal) implements HandshakeRejection {
    @Override
    public String code() {
      return "refused-by-peer";
    }

    @Override
    public String found() {
      return refusal.code() + ": " + Rejection.describe(refusal.found(), refusal.expected());
    }
  }

  static Fault wrongNetwork(NetworkId found, NetworkId expected) {
    return fault(RefusalCode.WRONG_NETWORK, found.label(), expected.label());
  }

  /** Rejects a peer that has no protocol version in common with this node. */
  static Fault wrongProtocol(int peerMin, int peerMax, int ownMin, int ownMax) {
    return fault(
        RefusalCode.WRONG_PROTOCOL,
        "protocol versions " + peerMin + " to " + peerMax,
        "a version from " + ownMin + " to " + ownMax);
  }

  /** Rejects a hello whose node key differs from the key proven in TLS. */
  static Fault wrongNodeKey(PublicKey named, PublicKey proven) {
    return fault(
        RefusalCode.WRONG_NODE_KEY,
        "node key " + named,
        "the key of the TLS certificate, " + proven);
  }

  static Fault selfConnection(PublicKey nodeKey) {
    return fault(RefusalCode.SELF_CONNECTION, "this node's own key " + nodeKey, "another node");
  }

  /** Rejects the peer's proof of its keys, because a signature in it is invalid. */
  static Fault badProof(String key) {
    return fault(
        RefusalCode.BAD_PROOF,
        "an invalid signature",
        "the " + key + " key's signature over this connection's transcript");
  }

  /**
   * The dialer's rejection of a welcome message. The listener has granted a scope (the set of
   * allowed messages) that does not fit what the dialer asked for.
   */
  static Fault wrongScope(Scope scope, Wanted wanted) {
    return new Fault(
        RefusalCode.UNEXPECTED_MESSAGE, "wrong-scope", scope.toString(), "a scope for " + wanted);
  }

  static Fault unexpectedMessage(FrameKind kind, FrameKind awaited) {
    return fault(RefusalCode.UNEXPECTED_MESSAGE, kind.toString(), awaited.toString());
  }

  private static Fault fault(RefusalCode refusal, String found, String expected) {
    return new Fault(refusal, refusal.toString(), found, expected);
  }
}
