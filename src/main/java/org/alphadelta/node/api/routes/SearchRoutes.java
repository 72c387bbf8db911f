package org.alphadelta.node.api.routes;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.HistoryApi.MatchJson;
import org.alphadelta.node.api.json.HistoryApi.MatchesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.pool.TransactionFate;

/** The route that finds what adn has printed, whole or shortened, by a few lookups per chain. */
public record SearchRoutes(NodeClient client) {
  static final int MAX_MATCHES = 50;
  private static final int MAX_COMPLETIONS = 4;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/v1/search", "Find a block, transaction, proposal or account", this::search)
            .withOperationId("search", MatchesJson.class)
            .withQuery(
                "q",
                "A height, a validator's name, or a hash, id, key or address, whole or as adn shortens it."));
  }

  private Answer search(Call call) {
    SearchTerm term = SearchTerm.parse(Call.truncate(call.queryParam("q").orElse("")));
    List<LedgerView> views =
        client.listViews().stream()
            .filter(view -> term.chain().map(view.chain().kind()::equals).orElse(true))
            .toList();
    List<MatchJson> matches = new ArrayList<>();
    List<IndexUnavailable> unknown = new ArrayList<>();
    AccountSearch accounts = new AccountSearch(client, views);
    for (LedgerView view : views) {
      matches.addAll(searchBlocks(view, term, unknown));
      matches.addAll(searchGenesisAndProposals(view, term));
    }
    if (!views.isEmpty()) {
      accounts.find(term).forEach(key -> matches.add(toAccountJson(views.getFirst(), key)));
      matches.addAll(searchPeers(call, views.getFirst(), term));
    }
    for (ChainKind kind : ChainKind.values()) {
      if (matches.isEmpty()) {
        views.stream()
            .filter(view -> view.chain().kind() == kind)
            .findFirst()
            .flatMap(newest -> searchMempool(newest, term, unknown.isEmpty()))
            .ifPresent(matches::add);
      }
    }
    if (matches.isEmpty() && !unknown.isEmpty()) {
      throw unknown.getFirst();
    }
    return Answer.ok(
        new MatchesJson(
            matches.stream().limit(MAX_MATCHES).toList(),
            Json.trueOrAbsent(matches.size() > MAX_MATCHES || accounts.isIncomplete())));
  }

  private static List<MatchJson> searchBlocks(
      LedgerView view, SearchTerm term, List<IndexUnavailable> unknown) {
    List<Long> heights = new ArrayList<>(term.asHeight().stream().toList());
    List<MatchJson> found = new ArrayList<>();
    for (Hash hash : listCompletions(view, term)) {
      tryIndexLookup(() -> view.block(hash), unknown)
          .ifPresent(one -> heights.add(one.block().height()));
      tryIndexLookup(() -> view.heightOf(hash), unknown)
          .filter(height -> height <= view.height())
          .ifPresent(
              height -> found.add(toJson("transaction", view, hash, view.isAfterSplit(height))));
    }
    heights.stream()
        .filter(height -> height <= view.height())
        .forEach(height -> found.add(toJson("block", view, height, view.isAfterSplit(height))));
    return found;
  }

  /**
   * Returns the hashes that the term is or abbreviates. Fails if an index is incomplete, because
   * one hash of several would look unique.
   */
  private static List<Hash> listCompletions(LedgerView view, SearchTerm term) {
    Stream<Hash> completed =
        term.asHashPrefix().stream()
            .flatMap(prefix -> view.findHashesByPrefix(prefix, MAX_COMPLETIONS).stream())
            .filter(hash -> term.begins(hash.hex()));
    return Stream.concat(term.asHash().stream(), completed).toList();
  }

  /** A whole hash names one thing, so a match elsewhere makes up for an incomplete index. */
  private static <T> Optional<T> tryIndexLookup(
      Supplier<Optional<T>> lookup, List<IndexUnavailable> unknown) {
    try {
      return lookup.get();
    } catch (IndexUnavailable e) {
      unknown.add(e);
      return Optional.empty();
    }
  }

  private static List<MatchJson> searchGenesisAndProposals(LedgerView view, SearchTerm term) {
    if (term.asLowestHash().isEmpty()) {
      return List.of();
    }
    GovernanceState governance = view.state().governance();
    Stream<MatchJson> genesis =
        Stream.of(view.chain().genesis())
            .filter(hash -> term.begins(hash.hex()))
            .map(hash -> toJson("genesis", view, hash, false));
    return Stream.of(
            genesis,
            listIds(governance.proposals(), term).map(id -> toJson("proposal", view, id, false)),
            listIds(governance.changes().all(), term).map(id -> toJson("change", view, id, false)))
        .flatMap(some -> some)
        .toList();
  }

  private static Stream<Hash> listIds(SortedMap<Hash, ?> all, SearchTerm term) {
    return all.tailMap(term.asLowestHash().orElseThrow()).keySet().stream()
        .takeWhile(id -> term.begins(id.hex()))
        .limit(MAX_MATCHES + 1);
  }

  private List<MatchJson> searchPeers(Call call, LedgerView newest, SearchTerm term) {
    return term.asHashPrefix().isEmpty() && term.asHash().isEmpty()
        ? List.of()
        : call.turn().query(client.node()::status).peers().stream()
            .map(peer -> peer.nodeKey().hex())
            .filter(term::begins)
            .map(key -> toJson("peer", newest, key, false))
            .toList();
  }

  private Optional<MatchJson> searchMempool(LedgerView view, SearchTerm term, boolean isInNoBlock) {
    return term.asHash()
        .flatMap(id -> await(client.node().findTransactionFate(view.chain().kind(), id)))
        .filter(fate -> isInNoBlock || fate instanceof TransactionFate.Pending)
        .map(fate -> toJson("transaction", view, fate.id(), view.wasNotIncludedBySplit(fate.id())));
  }

  private static MatchJson toAccountJson(LedgerView newest, PublicKey key) {
    Address address = new Address(newest.chain().network(), key);
    return toJson("account", newest, address, newest.isAfterSplit(newest.height()));
  }

  private static MatchJson toJson(String kind, LedgerView view, Object id, boolean afterSplit) {
    return new MatchJson(
        kind, ChainIdJson.of(view.chain()), id.toString(), Json.trueOrAbsent(afterSplit));
  }
}
