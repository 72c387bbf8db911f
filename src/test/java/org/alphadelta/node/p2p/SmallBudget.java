package org.alphadelta.node.p2p;

import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.wire.PeerClass;

/** A memory budget with one untrusted connection, and a clock that the test moves. */
final class SmallBudget {
  final AtomicLong nowNanos = new AtomicLong();
  final PeerMemory memory;
  final PeerMemory.Holder holder;

  SmallBudget(long leaseBytes) {
    var size = new PeerMemory.Size(8 << 20, leaseBytes);
    memory = new PeerMemory(size, size, nowNanos::get);
    holder =
        memory.registerHolder(
            new CostOwner(PeerClass.UNTRUSTED, CostAccount.single("peer")),
            PeerMemory.Kind.CONNECTION,
            () -> {});
  }

  /** Returns the bytes of the leases, by dropping those of unhandled messages. */
  long leased() {
    holder.setUnhandledMessageBytes(0);
    return memory.usedBytes();
  }
}
