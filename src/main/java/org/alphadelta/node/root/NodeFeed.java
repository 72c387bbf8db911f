package org.alphadelta.node.root;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.p2p.mesh.PeerChange;

/**
 * What the event stream needs besides the journal: the newest view of each chain, and recent
 * changes of peers and conditions. Only the root actor writes here, and HTTP threads read at their
 * own pace. The feed knows no readers, so its size and the actor's work do not depend on them.
 */
public final class NodeFeed {
  private final Map<ChainId, Chain> chains = new ConcurrentHashMap<>();
  private final RecentChanges<PeerChange> peers;
  private final RecentChanges<ConditionChange> conditions;
  private List<Condition> active = List.of();

  /**
   * A chain that the node has opened.
   *
   * @param openedAt its height when this process opened it
   * @param wasCurrent whether its pair has been the current pair of this process
   */
  public record Chain(GenesisPairId pair, LedgerView view, long openedAt, boolean wasCurrent) {}

  /** Numbers changes from a random origin, so that a number from an earlier process is unknown. */
  public NodeFeed() {
    long origin = ThreadLocalRandom.current().nextLong(1L << 32, 1L << 48);
    this.peers = new RecentChanges<>(origin);
    this.conditions = new RecentChanges<>(origin);
  }

  public void onChainAdvanced(GenesisPairId pair, LedgerView view, boolean isCurrent) {
    chains.merge(
        pair.chain(view.chain().kind()),
        new Chain(pair, view, view.height(), isCurrent),
        (old, now) -> new Chain(pair, view, old.openedAt(), old.wasCurrent() || isCurrent));
  }

  /** Takes the active conditions. Unlike the log and the journal, the feed gets every change. */
  public void updateConditions(List<Condition> now, long nowMillis) {
    ConditionChange.between(active, now, nowMillis).forEach(conditions::add);
    active = now;
  }

  public RecentChanges<ConditionChange> conditions() {
    return conditions;
  }

  /** Returns the open chains of both kinds, those of the oldest pair first. */
  public List<Chain> chains() {
    return chains.values().stream()
        .sorted(Comparator.comparing(Chain::pair, GenesisPairId.BY_SUCCESSION))
        .toList();
  }

  /** Returns the newest view of a chain, or empty if the node has not opened it. */
  public Optional<LedgerView> view(ChainId chain) {
    return Optional.ofNullable(chains.get(chain)).map(Chain::view);
  }

  /** Returns the newest chain of a kind that has been a running chain of this process. */
  public Optional<LedgerView> findLastRun(ChainKind kind) {
    return chains().reversed().stream()
        .filter(chain -> chain.wasCurrent() && chain.view().chain().kind() == kind)
        .map(Chain::view)
        .findFirst();
  }

  public RecentChanges<PeerChange> peers() {
    return peers;
  }
}
