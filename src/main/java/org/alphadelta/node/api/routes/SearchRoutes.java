package org.alphadelta.node.api.routes;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.HistoryApi.MatchJson;
import org.alphadelta.node.api.json.HistoryApi.MatchesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.Account;

/** The route that finds what a height, a hash or an address names, by a few lookups per chain. */
public record SearchRoutes(NodePort node) {
  private static final int MAX_COMPLETIONS = 4;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/v1/search", "Find a block, transaction, proposal or account", this::search)
            .withOperationId("search", MatchesJson.class)
            .withQuery("q", "A height, a hash, an id, an address or a public key."));
  }

  private Answer search(Call call) {
    String text = Call.truncate(call.queryParam("q").orElse(""));
    List<GenesisPairId> pairs = await(node.pairs());
    List<MatchJson> matches = new ArrayList<>();
    List<IndexUnavailable> unknown = new ArrayList<>();
    for (GenesisPairId pair : pairs.reversed()) {
      for (ChainKind kind : ChainKind.values()) {
        Optional<LedgerView> view = await(node.view(PairSelector.of(pair), kind));
        view.ifPresent(
            open ->
                expandHashPrefix(open, text)
                    .forEach(one -> matches.addAll(searchChain(open, one, unknown))));
        if (matches.isEmpty() && pair.equals(pairs.getFirst())) {
          view.flatMap(open -> searchMempool(open, text, unknown.isEmpty()))
              .ifPresent(matches::add);
        }
      }
    }
    if (matches.isEmpty() && !unknown.isEmpty()) {
      throw unknown.getFirst();
    }
    return Answer.ok(new MatchesJson(matches));
  }

  /**
   * Returns the text itself, and the hashes that it may abbreviate. Fails if an index is
   * incomplete, because one hash of several would look unique.
   */
  private static Stream<String> expandHashPrefix(LedgerView view, String text) {
    List<Hash> hashes =
        text.matches("[0-9a-f]{8,63}")
            ? view.findHashesByPrefix(
                Bytes.ofHex(text.substring(0, text.length() / 2 * 2)), MAX_COMPLETIONS)
            : List.of();
    return Stream.concat(
        Stream.of(text), hashes.stream().map(Hash::hex).filter(hex -> hex.startsWith(text)));
  }

  private static List<MatchJson> searchChain(
      LedgerView view, String text, List<IndexUnavailable> unknown) {
    List<MatchJson> found = new ArrayList<>();
    Optional<Hash> hash = tryParse(() -> Hash.ofHex(text));
    tryParse(() -> Digits.toLong(text))
        .or(
            () ->
                tryIndexLookup(() -> hash.flatMap(view::block), unknown)
                    .map(one -> one.block().height()))
        .filter(height -> height >= 1 && height <= view.height())
        .ifPresent(
            height -> found.add(toMatchJson("block", view, height, view.isAfterSplit(height))));
    tryIndexLookup(() -> hash.flatMap(view::heightOf), unknown)
        .filter(height -> height <= view.height())
        .ifPresent(
            height ->
                found.add(
                    toMatchJson(
                        "transaction", view, hash.orElseThrow().hex(), view.isAfterSplit(height))));
    hash.filter(id -> view.chain().kind() == ChainKind.ALPHA)
        .filter(id -> view.state().governance().proposal(id).isPresent())
        .ifPresent(id -> found.add(toMatchJson("proposal", view, id.hex(), false)));
    tryParse(() -> Address.parse(view.chain().network(), text).key())
        .or(
            () ->
                tryParse(() -> PublicKey.ofHex(text))
                    .filter(key -> isUsedAccountOrValidator(view, key)))
        .map(key -> new Address(view.chain().network(), key))
        .ifPresent(
            address ->
                found.add(toMatchJson("account", view, address, view.isAfterSplit(view.height()))));
    return found;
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

  /** Every hash looks like a key, so a key matches only if the chain knows it. */
  private static boolean isUsedAccountOrValidator(LedgerView view, PublicKey key) {
    Account account = view.state().account(key);
    return account.balance() > 0
        || account.nextSequence() > 0
        || view.nextCommittee().keys().contains(key);
  }

  private Optional<MatchJson> searchMempool(LedgerView view, String text, boolean isInNoBlock) {
    return tryParse(() -> Hash.ofHex(text))
        .flatMap(id -> await(node.findTransactionFate(view.chain().kind(), id)))
        .filter(fate -> isInNoBlock || fate instanceof TransactionFate.Pending)
        .map(
            fate ->
                toMatchJson(
                    "transaction", view, fate.id().hex(), view.wasNotIncludedBySplit(fate.id())));
  }

  private static MatchJson toMatchJson(
      String kind, LedgerView view, Object id, boolean afterSplit) {
    return new MatchJson(
        kind, ChainIdJson.of(view.chain()), id.toString(), Json.trueOrAbsent(afterSplit));
  }

  private static <T> Optional<T> tryParse(Supplier<T> parser) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException otherForm) {
      return Optional.empty();
    }
  }
}
