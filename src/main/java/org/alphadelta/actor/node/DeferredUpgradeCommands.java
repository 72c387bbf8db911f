package org.alphadelta.actor.node;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * Orders of the upgrade that have to wait, in order: until the start gate is open, and until the
 * terminal marks of the pairs that this validator leaves are durable. Before that no new pair signs
 * anything and no other build takes over.
 */
final class DeferredUpgradeCommands {
  /** An upgrade gives two orders a pair; more of them would be a mistake of ours. */
  static final int MAX_WAITING = 16;

  private final List<UpgradeProtocol.Notification> waiting = new ArrayList<>();

  private final Set<GenesisPairId> leaving = new LinkedHashSet<>();

  /** This validator leaves a pair, whose terminal mark is not durable yet. */
  void leaves(GenesisPairId source) {
    leaving.add(source);
  }

  /** The terminal mark of a pair is durable. */
  void marked(GenesisPairId source) {
    leaving.remove(source);
  }

  /**
   * Whether this order has to wait.
   *
   * @param running whether the start gate is open and a pair runs
   */
  boolean waits(UpgradeProtocol.Notification order, boolean running) {
    return switch (order) {
      case UpgradeProtocol.StartAlpha start -> !running || !leaving.isEmpty();
      case UpgradeProtocol.StartDelta start -> !running || !leaving.isEmpty();
      case UpgradeProtocol.HandOver over -> !leaving.isEmpty();
      case UpgradeProtocol.Recovered recovered -> false;
      case UpgradeProtocol.RetireSource retire -> false;
      case UpgradeProtocol.FetchParameters fetch -> false;
      case UpgradeProtocol.Progress progress -> false;
      case UpgradeProtocol.Foreseen foreseen -> false;
      case UpgradeProtocol.NoUpgrade none -> false;
    };
  }

  /**
   * Keeps one more; one that waits already was only repeated.
   *
   * @throws IllegalStateException above the limit: to drop one would be to lose a decided step
   */
  void keep(UpgradeProtocol.Notification order) {
    if (waiting.contains(order)) {
      return;
    }
    if (waiting.size() >= MAX_WAITING) {
      throw new IllegalStateException(
          "found order " + order + " after " + waiting + ", expected at most " + MAX_WAITING);
    }
    waiting.add(order);
  }

  /** All of them; none waits any more. */
  List<UpgradeProtocol.Notification> take() {
    List<UpgradeProtocol.Notification> all = List.copyOf(waiting);
    waiting.clear();
    return all;
  }
}
