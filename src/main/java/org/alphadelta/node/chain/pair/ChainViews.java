package org.alphadelta.node.chain.pair;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.pair.ChainPair.AskView;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.ChainHead;

/**
 * Holds the newest read-only snapshot ({@link ChainLedger.View}) of Alpha and of Delta, and answers
 * requests for these snapshots.
 */
final class ChainViews {
  private static final int MAX_WAITING_REQUESTS = 64;
  private final Map<ChainKind, ChainLedger.View> views = new EnumMap<>(ChainKind.class);
  private final List<AskView> waitingRequests = new ArrayList<>();

  /**
   * Stores the newest snapshot of a chain. Requests that were waiting for a first snapshot are sent
   * to the {@link ChainPair} actor again, so that it can now answer them.
   */
  void storeAndRetryWaitingRequests(
      ChainKind kind, ChainLedger.View view, ActorRef<ChainPair.Command> pair) {
    views.put(kind, view);
    waitingRequests.forEach(pair::tell);
    waitingRequests.clear();
  }

  Optional<ChainLedger.View> get(ChainKind kind) {
    return Optional.ofNullable(views.get(kind));
  }

  /**
   * Replies with the newest read-only view of the requested chain. If the chain has {@code started}
   * but its ledger has not sent a view yet, the request is held back. An empty reply would wrongly
   * tell the caller that the chain is not open.
   */
  void replyWithView(AskView request, boolean started) {
    if (started && get(request.kind()).isEmpty() && waitingRequests.size() < MAX_WAITING_REQUESTS) {
      waitingRequests.add(request);
    } else {
      request.replyTo().tell(get(request.kind()).map(view -> view));
    }
  }

  void replyWithCertificate(ChainPair.Certify ask) {
    Optional<UpgradeCertificate> certificate =
        get(ChainKind.ALPHA)
            .flatMap(
                alpha ->
                    UpgradeCertificates.assembleFromChain(
                        alpha.head(), alpha.store(), ask.proposal(), ask.attestations()));
    ask.replyTo().tell(certificate);
  }

  Optional<ChainHead> head(ChainKind kind) {
    return get(kind).map(ChainLedger.View::head);
  }
}
