package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Awaitable;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.AcceptedJson;
import org.alphadelta.node.api.json.RequestApi.BatchJson;
import org.alphadelta.node.api.json.RequestApi.BatchResultJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.TransactionWatch;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.disk.StoreClosed;
import org.alphadelta.storage.disk.StoreDamage;

/** One request's wait until its accepted transactions are final or dropped. */
final class Finality implements Awaitable.Wait {
  private final NodeClient client;
  private final List<TransactionWatch> watches = new ArrayList<>();
  private final Function<Map<Hash, AcceptedJson>, Object> toJson;

  /** Returns the response to one accepted transaction, for whose block the client may wait. */
  static Answer awaitableResponse(NodeClient client, SignedTransaction accepted) {
    var first =
        new AcceptedJson(
            accepted.id(), Json.trueOrAbsent(client.isTransactionAfterSplit(accepted)));
    return Answer.accepted(first)
        .withAwaitable(
            () ->
                new Finality(
                    client, List.of(accepted), known -> known.getOrDefault(first.id(), first)));
  }

  /**
   * Returns the response to a batch. The client may wait for the blocks of the {@code accepted}
   * transactions.
   */
  static Answer awaitableBatchResponse(
      NodeClient client, List<BatchResultJson> results, List<SignedTransaction> accepted) {
    Function<Map<Hash, AcceptedJson>, Object> toJson =
        known ->
            new BatchJson(
                Json.mapList(
                    results,
                    first -> first.id().map(known::get).map(Finality::asResult).orElse(first)));
    return Answer.accepted(new BatchJson(results))
        .withAwaitable(() -> new Finality(client, accepted, toJson));
  }

  private static BatchResultJson asResult(AcceptedJson one) {
    return new BatchResultJson(
        Optional.of(one.id()), Optional.empty(), one.afterSplit(), one.height(), one.dropped());
  }

  private Finality(
      NodeClient client,
      List<SignedTransaction> accepted,
      Function<Map<Hash, AcceptedJson>, Object> toJson) {
    this.client = client;
    this.toJson = toJson;
    Map<ChainId, List<Hash>> byChain = new LinkedHashMap<>();
    for (SignedTransaction signed : accepted) {
      byChain
          .computeIfAbsent(signed.transaction().chain(), any -> new ArrayList<>())
          .add(signed.id());
    }
    byChain.forEach((chain, ids) -> watches.add(new TransactionWatch(chain, ids)));
    watches.forEach(client.node()::watch);
  }

  @Override
  public boolean await(long nanos) throws InterruptedException {
    long deadline = MonotonicClock.system().nanos() + nanos;
    for (TransactionWatch watch : watches) {
      if (!watch.await(deadline - MonotonicClock.system().nanos())) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Optional<Answer> answer() {
    Map<Hash, AcceptedJson> known = new HashMap<>();
    try {
      for (TransactionWatch watch : watches) {
        client
            .findSiblingChain(watch.chain(), watch.chain().kind())
            .ifPresent(
                view -> watch.ids().forEach(id -> known.put(id, readOutcome(id, watch, view))));
      }
    } catch (CompletionException | IndexUnavailable | StoreClosed | StoreDamage unknown) {
      // A client that gets an error for an accepted transfer may pay again.
      return Optional.empty();
    }
    return Optional.of(Answer.accepted(toJson.apply(known)));
  }

  /**
   * Gives a height only if the view has it, because an older view cannot tell whether that block
   * counts.
   */
  private static AcceptedJson readOutcome(Hash id, TransactionWatch watch, LedgerView view) {
    Optional<TransactionWatch.Exit> exit = watch.findExit(id);
    Optional<Long> stored = exit.flatMap(left -> left.height().or(() -> view.heightOf(id)));
    Optional<Long> height = stored.filter(at -> at <= view.height());
    return new AcceptedJson(
        id,
        Json.trueOrAbsent(
            height.map(view::isAfterSplit).orElseGet(() -> view.wasNotIncludedBySplit(id))),
        height,
        exit.filter(left -> stored.isEmpty())
            .flatMap(TransactionWatch.Exit::drop)
            .flatMap(reason -> TransactionStatusJson.dropped(reason).dropped()));
  }

  @Override
  public void end() {
    watches.forEach(TransactionWatch::endWait);
  }

  @Override
  public void close() {
    watches.forEach(client.node()::unwatch);
  }
}
