package org.alphadelta.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.http.Refusals;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.RequestApi.BatchRequestJson;
import org.alphadelta.api.json.RequestApi.BatchResultJson;
import org.alphadelta.core.Bytes;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.metrics.MempoolMetrics;
import org.alphadelta.runtime.CommandResult;

/**
 * One request to the batch route. A remote client's transactions are decoded and submitted one in
 * each turn, so a batch gains it nothing over other clients. A local client's are submitted
 * together.
 */
final class BatchSubmission implements HttpOperation.Handler {
  private final NodeClient client;
  private final MempoolMetrics metrics;
  private final List<BatchResultJson> results = new ArrayList<>();
  private final List<SignedTransaction> accepted = new ArrayList<>();
  private List<Bytes> items = List.of();

  BatchSubmission(NodeClient client) {
    this.client = client;
    this.metrics = client.node().metrics().mempool();
  }

  @Override
  public Answer handle(Call call) {
    if (items.isEmpty()) {
      client.requireNetwork(call);
      items = items(call);
    }
    int end = call.isLocal() ? items.size() : results.size() + 1;
    List<SignedTransaction> decoded = new ArrayList<>();
    for (Bytes item : items.subList(results.size(), end)) {
      try {
        decoded.add(ChainRoutes.decoded(SignedTransaction.CODEC.decode(item)));
      } catch (ProblemException e) {
        submit(decoded, call.isLocal());
        metrics.malformed();
        results.add(refusal(e.problem()));
      }
    }
    submit(decoded, call.isLocal());
    return end < items.size()
        ? HttpOperation.InTurns.UNFINISHED
        : Finality.ofBatch(client, results, accepted);
  }

  private static List<Bytes> items(Call call) {
    List<Bytes> all =
        call.contentType().equals(ChainRoutes.BINARY)
            ? BatchBody.split(call.body())
            : call.json(BatchRequestJson.class).transactions();
    if (all.isEmpty() || all.size() > BatchBody.MAX_TRANSACTIONS) {
      throw Problem.malformed(
              "transactions",
              all.isEmpty() ? "none" : "too many",
              "1 to " + BatchBody.MAX_TRANSACTIONS + " transactions")
          .exception();
    }
    return all;
  }

  /** Empties {@code waiting} and records the results. The request's thread waits for the node. */
  private void submit(List<SignedTransaction> waiting, boolean isLocal) {
    while (!waiting.isEmpty()) {
      CompletionStage<List<CommandResult>> verdicts =
          isLocal
              ? client.node().broadcastLocal(waiting)
              : client.node().broadcast(waiting.getFirst(), false).thenApply(List::of);
      for (CommandResult verdict : verdicts.toCompletableFuture().join()) {
        results.add(result(waiting.removeFirst(), verdict));
      }
    }
  }

  private BatchResultJson result(SignedTransaction signed, CommandResult verdict) {
    if (verdict instanceof CommandResult.Refused refused) {
      metrics.rejected(
          signed.transaction().chain().kind(), MempoolMetrics.Origin.CLIENT, refused.code());
      return refusal(Problem.of(Refusals.status(refused.code()), refused));
    }
    accepted.add(signed);
    return new BatchResultJson(
        Optional.of(signed.id()), Optional.empty(), Json.flag(client.missedSplit(signed)));
  }

  private static BatchResultJson refusal(Problem problem) {
    return new BatchResultJson(Optional.empty(), Optional.of(problem.json()), Optional.empty());
  }
}
