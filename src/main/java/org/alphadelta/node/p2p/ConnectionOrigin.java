package org.alphadelta.node.p2p;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.tunnel.Neighbor;
import org.alphadelta.node.p2p.tunnel.TunnelPlan;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Side;
import org.alphadelta.protocol.wire.Wanted;

/** Describes whether a connection is inbound or outbound, and its remote address. */
public sealed interface ConnectionOrigin {
  /** Returns the remote address, for logs and status. */
  String address();

  /**
   * Returns the key under which this connection's CPU and memory use is counted if the peer is
   * untrusted. The key is derived from the peer's address.
   */
  CostAccount costAccount();

  Side side();

  /**
   * Returns what this node asks for in its first handshake message: specific chains, or help in
   * finding a genesis.
   */
  Wanted wanted(Pins pins);

  /** Returns the node key that the operator configured for the remote address, if any. */
  Optional<PublicKey> expected();

  record Listened(String address, AddressRange range) implements ConnectionOrigin {
    @Override
    public CostAccount costAccount() {
      return range.costAccount();
    }

    @Override
    public Side side() {
      return Side.LISTENER;
    }

    /**
     * Returns a placeholder, because this node asks for nothing on an inbound connection. There it
     * is the dialing peer that says, in its first handshake message, which chains or genesis it
     * wants.
     */
    @Override
    public Wanted wanted(Pins pins) {
      return new Wanted.Unknown(pins.network(), pins.generation());
    }

    @Override
    public Optional<PublicKey> expected() {
      return Optional.empty();
    }
  }

  /**
   * An outbound connection.
   *
   * @param source the configured or learned address that has led to this dial. It differs from the
   *     dialed address only for an archive.
   */
  record Dialed(Dialing.Attempt attempt, Optional<PublicKey> expected, ListenAddress source)
      implements ConnectionOrigin {
    @Override
    public String address() {
      return attempt.address().toString();
    }

    @Override
    public CostAccount costAccount() {
      return CostAccount.single(attempt.address().host());
    }

    @Override
    public Side side() {
      return Side.DIALER;
    }

    @Override
    public Wanted wanted(Pins pins) {
      return attempt.wanted();
    }
  }

  /**
   * A connection through a tunnel.
   *
   * @param opened present if this node has opened the tunnel
   */
  record Tunneled(Neighbor relay, Optional<TunnelPlan.Opened> opened) implements ConnectionOrigin {
    @Override
    public String address() {
      return "tunnel via " + relay.nodeKey().brief();
    }

    @Override
    public CostAccount costAccount() {
      return new CostAccount(Tunneled.class, relay.quotaKey());
    }

    @Override
    public Side side() {
      return opened.isPresent() ? Side.DIALER : Side.LISTENER;
    }

    @Override
    public Wanted wanted(Pins pins) {
      return opened.isPresent()
          ? new Wanted.Pair(opened.get().target().pair())
          : new Wanted.Unknown(pins.network(), pins.generation());
    }

    @Override
    public Optional<PublicKey> expected() {
      return Optional.empty();
    }
  }
}
