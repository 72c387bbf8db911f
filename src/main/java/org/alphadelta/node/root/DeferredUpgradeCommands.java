package org.alphadelta.node.root;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.runtime.UpgradeProtocol;

/**
 * Queues the upgrade actor's instructions that the node cannot carry out yet.
 *
 * <p>An instruction to start an upgraded chain waits until the node has started its first chains.
 * It also waits until this validator has persisted the last height at which it may sign on the old
 * chain. An instruction to hand over to the mainnet build waits for that write too.
 */
final class DeferredUpgradeCommands {
  /**
   * The maximum number of queued instructions. An upgrade needs only two per chain pair, so a
   * longer queue indicates a bug.
   */
  static final int MAX_WAITING = 16;

  private final List<UpgradeProtocol.Notification> waiting = new ArrayList<>();

  private final Set<GenesisPairId> leaving = new LinkedHashSet<>();

  /**
   * Records that this validator is leaving a chain pair, but has not yet persisted the last height
   * at which it may sign there.
   */
  void markLeaving(GenesisPairId source) {
    leaving.add(source);
  }

  /**
   * Records that this validator has persisted the last height at which it may sign on a chain pair
   * that it is leaving.
   */
  void onLastSignableHeightStored(GenesisPairId source) {
    leaving.remove(source);
  }

  /**
   * Returns whether an instruction from the upgrade actor must be queued instead of being carried
   * out now.
   *
   * @param running whether the node has started its first chain pair
   */
  boolean mustDefer(UpgradeProtocol.Notification order, boolean running) {
    return switch (order) {
      case UpgradeProtocol.StartAlpha start -> !running || !leaving.isEmpty();
      case UpgradeProtocol.StartDelta start -> !running || !leaving.isEmpty();
      case UpgradeProtocol.HandOver over -> !leaving.isEmpty();
      case UpgradeProtocol.Recovered recovered -> false;
      case UpgradeProtocol.RetireSource retire -> false;
      case UpgradeProtocol.FetchParameters fetch -> false;
      case UpgradeProtocol.FindClosing find -> false;
      case UpgradeProtocol.Progress progress -> false;
      case UpgradeProtocol.Foreseen foreseen -> false;
      case UpgradeProtocol.NoUpgrade none -> false;
    };
  }

  /**
   * Queues an instruction, unless it is already queued.
   *
   * @throws UnsafeState if the queue is full, because dropping an instruction would lose a
   *     journaled step
   */
  void defer(UpgradeProtocol.Notification order) {
    if (waiting.contains(order)) {
      return;
    }
    if (waiting.size() >= MAX_WAITING) {
      throw new UnsafeState(
          lenientFormat(
              "Cannot defer the upgrade instruction %s behind %s: the queue holds at most %s",
              order, waiting, MAX_WAITING));
    }
    waiting.add(order);
  }

  /** Removes and returns all queued instructions. */
  List<UpgradeProtocol.Notification> drain() {
    List<UpgradeProtocol.Notification> all = List.copyOf(waiting);
    waiting.clear();
    return all;
  }
}
