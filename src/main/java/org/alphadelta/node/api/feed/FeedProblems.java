package org.alphadelta.node.api.feed;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.chain.ledger.LedgerView;

/** The reasons why a node cannot continue a feed. Status 503 means that it may be able to later. */
final class FeedProblems {
  private FeedProblems() {}

  static ProblemException indexOff() {
    return of(
        Status.CONFLICT,
        "index-off",
        "This node keeps no index by account.",
        "Ask an observer, or set adn.ledger.account-index = true and restart the node.");
  }

  static ProblemException notKept(String part) {
    return of(
        Status.NOT_FOUND,
        "history-not-kept",
        "This node lacks " + part + ".",
        "Ask a node that keeps more history. To start a new feed without it, use the cursor 'now'.");
  }

  static ProblemException behind(LedgerView view) {
    return of(
        Status.UNAVAILABLE,
        "node-behind",
        lenientFormat(
            "This node has %s only up to block %s, and the feed needs later blocks.",
            view.chain(), view.height()),
        "Wait for it to catch up, or ask another node.");
  }

  static ProblemException notOpen(ChainKind kind) {
    return of(
        Status.UNAVAILABLE,
        "chain-not-open",
        "The node has not opened the " + kind + " chain yet.",
        "GET /v1/node/status shows what the node is waiting for.");
  }

  static ProblemException upgradeNotFollowed(FeedCursor cursor, GenesisPairId running) {
    return of(
        Status.UNAVAILABLE,
        "upgrade-not-followed",
        lenientFormat(
            "The feed continues on %s g%s, but this node runs %s g%s.",
            cursor.network(), cursor.generation(), running.network(), running.generation()),
        "If the node stays on the old chains, give the same cursor to a node of the new ones.");
  }

  static ProblemException otherGenesis(FeedCursor cursor, GenesisPairId own) {
    return of(
        Status.CONFLICT,
        "other-genesis",
        lenientFormat(
            "The cursor is for the genesis %s, but this node has %s.", cursor.genesis(), own),
        "Ask a node of the network that the cursor came from.");
  }

  private static ProblemException of(Status status, String code, String detail, String hint) {
    return new Problem(status, code, detail, Optional.empty(), Optional.empty(), Optional.of(hint))
        .toException();
  }
}
