package org.alphadelta.node.api.feed;

import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.root.NodePort;

/** The route of an account's feed. */
public record FeedRoutes(NodePort node) {
  private static final int DEFAULT_ENTRIES = 100;
  private static final int MAX_ENTRIES = 1_000;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/{network}/account/{address}/transfers",
                "List an account's transfers on both chains and across upgrades",
                this::serveTransfers)
            .withOperationId("listTransfers", FeedJson.class)
            .withQuery(
                "cursor",
                "The cursor of a page or an entry, 'now' or 'genesis'. Default: the start of the feed.")
            .withQuery("limit", "The most entries, from 1 to 1000. Default: 100.")
            .withQuery("order", "'oldest' or 'newest' first. Default: oldest.")
            .withQuery("chain", "Only 'alpha' or 'delta'. Default: both.")
            .withQuery("proof", "If true, transfers and balances come with proofs."));
  }

  private Answer serveTransfers(Call call) {
    Scope scope = new Scope(parseOwner(call), call.chainQuery(), isNewestFirst(call));
    int limit = (int) call.queryNumber("limit", DEFAULT_ENTRIES, 1, MAX_ENTRIES);
    FeedPage page = new FeedPage(node, scope);
    FeedCursor from =
        call.queryParam("cursor")
            .map(text -> parseCursor(text, scope, page))
            .orElseGet(page::startCursor);
    return Answer.ok(page.read(from, limit, call.queryFlag("proof")));
  }

  private static FeedCursor parseCursor(String text, Scope scope, FeedPage page) {
    if (!scope.newestFirst() && text.equals(FeedCursor.NOW)) {
      return page.latestCursor();
    }
    if (!scope.newestFirst() && text.equals(FeedCursor.GENESIS)) {
      return page.genesisCursor();
    }
    return FeedCursor.parse(text, scope)
        .orElseThrow(
            () ->
                Problem.malformed(
                        "cursor",
                        Call.truncate(text),
                        "a cursor from a feed with the same account, chain and order")
                    .toException());
  }

  private static boolean isNewestFirst(Call call) {
    return switch (call.queryParam("order").orElse("oldest")) {
      case "oldest" -> false;
      case "newest" -> true;
      case String other ->
          throw Problem.malformed("order", Call.truncate(other), "oldest or newest").toException();
    };
  }

  /**
   * The URL of an earlier network outlasts a handover. That of a later one must not show test
   * credits.
   */
  private PublicKey parseOwner(Call call) {
    NetworkId running = node.network();
    Predicate<NetworkId> isReached = network -> !network.isLaterThan(running);
    String named = call.pathParam("network");
    if (!named.equals("network") && NetworkId.ofLabel(named).filter(isReached).isEmpty()) {
      throw Problem.of(
              Status.NOT_FOUND, "other-network", Call.truncate(named), "network or " + running)
          .toException();
    }
    return Call.parseKeyUpTo("address", running, call.pathParam("address"));
  }
}
