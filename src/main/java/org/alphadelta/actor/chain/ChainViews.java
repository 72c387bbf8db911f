package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.chain.ChainPair.Look;
import org.alphadelta.core.chain.ChainKind;

/** Holds the newest view of each chain of a pair, and answers requests for these views. */
final class ChainViews {
  private static final int MOST_EARLY_LOOKS = 64;
  private final Map<ChainKind, ChainLedger.View> views = new EnumMap<>(ChainKind.class);
  private final List<Look> earlyLooks = new ArrayList<>();

  /** Stores a chain's new view, and sends the waiting requests back to the pair. */
  void update(ChainKind kind, ChainLedger.View view, ActorRef<ChainPair.Command> pair) {
    views.put(kind, view);
    earlyLooks.forEach(pair::tell);
    earlyLooks.clear();
  }

  Optional<ChainLedger.View> get(ChainKind kind) {
    return Optional.ofNullable(views.get(kind));
  }

  /**
   * Replies with a chain's view. If the ledger has started but not reported yet, the request waits,
   * because an empty reply would mean that the chain is not open.
   */
  void answer(Look look, boolean started) {
    if (started && get(look.kind()).isEmpty() && earlyLooks.size() < MOST_EARLY_LOOKS) {
      earlyLooks.add(look);
    } else {
      look.replyTo().tell(get(look.kind()).map(view -> view));
    }
  }
}
