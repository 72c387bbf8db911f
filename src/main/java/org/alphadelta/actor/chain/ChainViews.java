package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.chain.ChainPair.AskView;
import org.alphadelta.core.chain.ChainKind;

/** Holds the newest view of each chain of a chain pair, and answers requests for these views. */
final class ChainViews {
  private static final int MAX_WAITING_REQUESTS = 64;
  private final Map<ChainKind, ChainLedger.View> views = new EnumMap<>(ChainKind.class);
  private final List<AskView> waitingRequests = new ArrayList<>();

  /**
   * Stores a chain's new view, and resends the requests that were waiting for a view to the {@link
   * ChainPair} actor.
   */
  void update(ChainKind kind, ChainLedger.View view, ActorRef<ChainPair.Command> pair) {
    views.put(kind, view);
    waitingRequests.forEach(pair::tell);
    waitingRequests.clear();
  }

  Optional<ChainLedger.View> get(ChainKind kind) {
    return Optional.ofNullable(views.get(kind));
  }

  /**
   * Replies with a chain's view. If the ledger has started but not reported yet, the request waits,
   * because an empty reply would mean that the chain is not open.
   */
  void answer(AskView request, boolean started) {
    if (started && get(request.kind()).isEmpty() && waitingRequests.size() < MAX_WAITING_REQUESTS) {
      waitingRequests.add(request);
    } else {
      request.replyTo().tell(get(request.kind()).map(view -> view));
    }
  }
}
