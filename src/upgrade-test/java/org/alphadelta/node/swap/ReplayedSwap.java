package org.alphadelta.node.swap;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.UpgradeProtocol;

/**
 * One run of {@link ChainSwap} without its actor. Unlike {@link Saga}, it takes no step unasked.
 */
public final class ReplayedSwap {
  private final SwapWork work;
  private final List<ChainSwapEvent> journal;
  private final Consumer<UpgradeProtocol.Notification> node;
  private ChainSwapState state = ChainSwapState.EMPTY;

  /** Recovers from the journal, to which it will append. */
  public ReplayedSwap(
      NodeEnvironment environment,
      List<ChainSwapEvent> journal,
      Consumer<UpgradeProtocol.Notification> node) {
    this.work = new SwapWork(environment, network -> true);
    this.journal = journal;
    this.node = node;
    journal.forEach(event -> state = state.withEvent(event));
    work.restoreAfterReplay(state).forEach(node);
  }

  public void handle(UpgradeProtocol.Command command) {
    SwapDecision decision =
        work.performIoForCommand(state, command)
            .map(question -> state.decide(question, work.lastRetryTrigger()))
            .orElseGet(SwapDecision::nothing);
    if (decision instanceof SwapDecision.Decided(List<ChainSwapEvent> events)) {
      journal.addAll(events);
      events.forEach(event -> state = state.withEvent(event));
      work.onEventsPersisted(state, events).forEach(node);
    }
  }

  public Optional<Upgrade> upgrade() {
    return state.activatedUpgrades().stream().findFirst();
  }
}
