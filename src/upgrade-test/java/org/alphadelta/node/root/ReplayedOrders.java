package org.alphadelta.node.root;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.runtime.UpgradeProtocol;

/** The swap's orders, which pass through {@link DeferredUpgradeCommands} as in {@link Node}. */
public final class ReplayedOrders {
  private final DeferredUpgradeCommands deferred = new DeferredUpgradeCommands();
  private final Map<String, UpgradeProtocol.Notification> received = new TreeMap<>();

  public void receive(UpgradeProtocol.Notification order) {
    if (order instanceof UpgradeProtocol.RetireSource retire) {
      deferred.markLeaving(retire.source());
      received.put("leave", order);
    } else if (order instanceof UpgradeProtocol.StartAlpha) {
      received.put("alpha", order);
    } else if (order instanceof UpgradeProtocol.StartDelta) {
      received.put("delta", order);
    }
  }

  public void alphaLastHeightStored(GenesisPairId source) {
    deferred.onLastSignableHeightStored(source);
  }

  /** Returns the specification's names of the orders so far. */
  public Set<String> names() {
    return Set.copyOf(received.keySet());
  }

  /** Returns whether the order to start a target chain has come and need not wait. */
  public boolean hasStarted(ChainKind kind) {
    UpgradeProtocol.Notification start = received.get(kind.label());
    return start != null && !deferred.mustDefer(start, true);
  }
}
