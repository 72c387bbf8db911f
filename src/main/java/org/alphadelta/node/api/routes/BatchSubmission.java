package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.BatchRequestJson;
import org.alphadelta.node.api.json.RequestApi.BatchResultJson;
import org.alphadelta.node.metrics.MempoolMetrics;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** One request to the batch route. */
final class BatchSubmission {
  private final NodeClient client;
  private final MempoolMetrics metrics;
  private final List<BatchResultJson> results = new ArrayList<>();
  private final List<SignedTransaction> accepted = new ArrayList<>();

  BatchSubmission(NodeClient client) {
    this.client = client;
    this.metrics = client.node().metrics().mempool();
  }

  Answer handle(Call call) {
    client.requireNetwork(call);
    List<SignedTransaction> decoded = new ArrayList<>();
    for (Bytes item : splitBody(call)) {
      SignedTransaction signed;
      try {
        signed = ChainRoutes.requireDecoded(SignedTransaction.CODEC.decode(item));
      } catch (ProblemException e) {
        submit(decoded, call);
        metrics.recordMalformed();
        results.add(refusal(e.problem()));
        continue;
      }
      if (LeftBehind.refuses(client.node(), call, signed)) {
        submit(decoded, call);
        metrics.recordRejected(
            signed.transaction().chain().kind(), MempoolMetrics.Origin.CLIENT, LeftBehind.CODE);
        results.add(refusal(LeftBehind.paymentProblem()));
      } else {
        decoded.add(signed);
      }
    }
    submit(decoded, call);
    return Finality.awaitableBatchResponse(client, results, accepted);
  }

  private static List<Bytes> splitBody(Call call) {
    List<Bytes> all =
        call.contentType().equals(ChainRoutes.BINARY)
            ? BatchBody.split(call.body())
            : call.parseBody(BatchRequestJson.class).transactions();
    if (all.isEmpty() || all.size() > BatchBody.MAX_TRANSACTIONS) {
      throw Problem.malformed(
              "transactions",
              all.isEmpty() ? "none" : "too many",
              "1 to " + BatchBody.MAX_TRANSACTIONS + " transactions")
          .toException();
    }
    return all;
  }

  /**
   * Empties {@code waiting} and records the results. The node stops at a forged transaction, so the
   * rest is submitted again. It goes in smaller parts, or a batch of forgeries would cause
   * quadratic work.
   */
  private void submit(List<SignedTransaction> waiting, Call call) {
    int most = waiting.size();
    while (!waiting.isEmpty()) {
      List<SignedTransaction> part =
          List.copyOf(waiting.subList(0, Math.min(most, waiting.size())));
      List<CommandResult> verdicts =
          call.turn().submit(part.size(), () -> client.node().broadcastBatch(part, call.source()));
      most = 2 * verdicts.size();
      for (CommandResult verdict : verdicts) {
        results.add(recordResult(waiting.removeFirst(), verdict));
      }
    }
  }

  private BatchResultJson recordResult(SignedTransaction signed, CommandResult verdict) {
    if (verdict instanceof CommandResult.Refused refused) {
      metrics.recordRejected(
          signed.transaction().chain().kind(), MempoolMetrics.Origin.CLIENT, refused.code());
      return refusal(Problem.of(Refusals.status(refused.code()), refused));
    }
    accepted.add(signed);
    return new BatchResultJson(
        Optional.of(signed.id()),
        Optional.empty(),
        Json.trueOrAbsent(client.isTransactionAfterSplit(signed)));
  }

  private static BatchResultJson refusal(Problem problem) {
    return new BatchResultJson(Optional.empty(), Optional.of(problem.toJson()), Optional.empty());
  }
}
