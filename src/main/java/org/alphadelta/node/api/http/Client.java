package org.alphadelta.node.api.http;

import java.net.InetAddress;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.protocol.ledger.pool.Source;

/**
 * The sender of a request, as the limits see it.
 *
 * @param isLocal whether it is a program on this machine that does not relay for others; no limit
 *     per client applies to it
 */
record Client(AddressRange range, boolean isLocal) {
  static Client remote(InetAddress address) {
    return new Client(AddressRange.of(address), false);
  }

  /** Returns the account in the mempool for this client's transfers. */
  Source source() {
    return isLocal ? Source.LOCAL : Source.ofRemoteClients(range.subnet().hex());
  }
}
