package org.alphadelta.bench.load;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import tools.jackson.databind.JsonNode;

/**
 * Asks the node to answer each post when its transfers are final (RFC 7240). An older node ignores
 * that, and the client goes on reading blocks.
 */
public final class WaitingChannel implements SubmitChannel {
  private static final Pattern HEIGHT = Pattern.compile("\"height\": ?\"?[0-9]");
  private static final Duration POLL = Duration.ofMillis(50);

  private final RestConnection connection;
  private final boolean inBatches;
  private final AtomicBoolean isOffered;
  private boolean hasAwaited;

  /**
   * All channels of a load share {@code isOffered}, which says whether any node has waited so far.
   */
  public WaitingChannel(RestConnection connection, boolean inBatches, AtomicBoolean isOffered) {
    this.connection = connection;
    this.inBatches = inBatches;
    this.isOffered = isOffered;
  }

  @Override
  public int maxBatchSize() {
    return inBatches ? BatchBody.MAX_TRANSACTIONS : 1;
  }

  @Override
  public boolean waitsToFillBatch() {
    return inBatches;
  }

  @Override
  public boolean areLastSentTransactionsFinal() {
    return hasAwaited;
  }

  @Override
  public List<SignedTransaction> send(List<SignedTransaction> transactions) throws IOException {
    RestConnection.Response response =
        inBatches
            ? connection.post(BatchSubmitChannel.PATH, BatchBody.encode(transactions), true)
            : connection.post(RestSubmitChannel.PATH, transactions.getFirst().canonical(), true);
    if (response.status() / 100 != 2) {
      return transactions;
    }
    if (response.hasWaited()) {
      isOffered.set(true);
    }
    hasAwaited = isOffered.get();
    String text = response.body().utf8();
    if (!text.contains("urn:adn:problem")
        && (!hasAwaited || HEIGHT.matcher(text).results().count() == transactions.size())) {
      return List.of(); // Parsing would take CPU time from the nodes.
    }
    JsonNode answer = Json.parse(text);
    List<SignedTransaction> refused = new ArrayList<>();
    for (int i = 0; i < transactions.size(); i++) {
      JsonNode result = inBatches ? answer.path("results").path(i) : answer;
      boolean isDone =
          result.hasNonNull("height")
              || (hasAwaited
                  ? awaitIncludedOrDropped(transactions.get(i))
                  : !result.hasNonNull("problem"));
      if (!isDone) {
        refused.add(transactions.get(i));
      }
    }
    return refused;
  }

  /** Waits while a transaction is pending, and returns whether it is then in a block. */
  private boolean awaitIncludedOrDropped(SignedTransaction signed) throws IOException {
    String path =
        "/network/"
            + signed.transaction().chain().kind().label()
            + "/transaction/"
            + signed.id().hex();
    while (true) {
      String status = Json.parse(connection.get(path).body().utf8()).path("status").asString("");
      if (!status.equals("pending")) {
        return status.equals("included");
      }
      Uninterruptibles.sleepUninterruptibly(POLL);
    }
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }
}
