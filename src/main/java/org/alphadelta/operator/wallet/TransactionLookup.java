package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.HistoryApi;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.client.ChainReader;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Takes a node's word on a transaction, also on its chains from before an upgrade. */
public record TransactionLookup(ProvenChains chains) {
  /** What the node says, and about which chain. */
  public record Found(ChainId chain, TransactionReport report) {}

  /** A caller that {@code provesOutcome} can do without the node's index. */
  public Found lookUp(Transaction transaction, boolean provesOutcome) {
    ChainReader reader = chains.reader(transaction.chain());
    return toFound(
        transaction,
        provesOutcome
            ? reader.fetchStatusIfIndexed(transaction.id())
            : reader.fetchStatus(transaction.id()));
  }

  private Found toFound(Transaction transaction, Optional<TransactionStatusJson> status) {
    Optional<Fee> fee = findFee(transaction, status.flatMap(TransactionStatusJson::height));
    return new Found(
        transaction.chain(),
        new TransactionReport(
            transaction.id(),
            Optional.of(transaction),
            status.map(TransactionReport.Status::claimed),
            fee));
  }

  /**
   * Searches all of the node's chains, also those in its archive. A block counts before any other
   * answer.
   *
   * @throws OperatorError with exit code 4 if the node has no record, or 3 if it sends another
   *     transaction
   */
  public Found lookUpById(Hash id) {
    List<Found> answers = new ArrayList<>();
    List<OperatorError> unknown = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      try {
        chains
            .node()
            .getIfFound("/network/" + kind + "/transaction/" + id, TransactionStatusJson.class)
            .ifPresent(status -> answers.add(toFound(id, chainOf(kind, status), status)));
      } catch (OperatorError failure) {
        if (!NodeHttpClient.isIndexUnavailable(failure) && !failure.hasCode("chain-not-open")) {
          throw failure;
        }
        unknown.add(failure);
      }
    }
    if (answers.isEmpty() && !unknown.isEmpty()) {
      throw unknown.getFirst();
    }
    return answers.stream()
        .min(
            Comparator.comparing(found -> found.report().status().orElseThrow().height().isEmpty()))
        .orElseThrow(
            () ->
                OperatorError.cannotTell(
                    lenientFormat(
                        "%s has no record of transaction %s. It may not have reached this node, or be older than its records. Ask the node that it was sent to.",
                        chains.node(), id)));
  }

  /** Returns whether the node says that it still works on the idempotent order of an attempt. */
  public boolean isStillOrdered(Transaction attempt) {
    if (OutcomeProver.idempotencyNonce(attempt).isEmpty()) {
      return false;
    }
    ChainReader reader = chains.reader(attempt.chain());
    Optional<TransactionStatusJson> status = reader.fetchStatusIfIndexed(attempt.id());
    Optional<Hash> successor = status.flatMap(TransactionStatusJson::successor);
    return (successor.isEmpty()
            ? status
            : chains
                .reader(chains.runningChain(attempt.chain().kind()))
                .fetchStatusIfIndexed(successor.get()))
        .filter(
            newest ->
                newest.status() == TransactionStatus.PENDING
                    || (successor.isPresent() && newest.status() != TransactionStatus.DROPPED))
        .isPresent();
  }

  /** Asks the node for the whole id. Fails with exit code 2 if several match, or 4 if none does. */
  public Hash resolvePrefix(HashPrefix id) {
    List<Hash> known =
        chains.node().get("/v1/search?q=" + id, HistoryApi.MatchesJson.class).matches().stream()
            .filter(
                match -> match.kind().equals("transaction") && match.id().matches("[0-9a-f]{64}"))
            .map(match -> Hash.ofHex(match.id()))
            .toList();
    return id.findUniqueMatch(known)
        .orElseThrow(
            () ->
                OperatorError.cannotTell(
                    lenientFormat(
                        "%s has no transaction %s in its blocks. For a pending or dropped one, give the whole id.",
                        chains.node(), id)));
  }

  private ChainId chainOf(ChainKind kind, TransactionStatusJson status) {
    return status
        .chain()
        .filter(at -> at.generation() >= 0)
        .map(at -> new ChainId(at.network(), at.generation(), kind, at.genesisHash()))
        .orElse(chains.runningChain(kind));
  }

  private Found toFound(Hash id, ChainId chain, TransactionStatusJson status) {
    if (status.transaction().isEmpty()) {
      return new Found(
          chain,
          new TransactionReport(
              id,
              Optional.empty(),
              Optional.of(TransactionReport.Status.claimed(status)),
              Optional.empty()));
    }
    SignedTransaction signed =
        RemoteGenesis.decode(status.transaction().get().canonical(), SignedTransaction.CODEC);
    if (!signed.id().equals(id)) {
      throw OperatorError.no(
          chains.node() + " sent another transaction than " + id + ". Try another node.");
    }
    return toFound(signed.transaction(), Optional.of(status));
  }

  private Optional<Fee> findFee(Transaction transaction, Optional<Long> height) {
    if (!chains.isRunning(transaction.chain())) {
      return Optional.empty();
    }
    try {
      ProvenChain chain = chains.fetchProvenHead(transaction.chain());
      return height.isPresent()
          ? Fee.computePaidFee(chain, chain.reader().fetchBlock(height.get()).block(), transaction)
          : Fee.estimate(chain, transaction);
    } catch (OperatorError unavailable) {
      return Optional.empty();
    }
  }

  /** Fails with exit code 4 unless the node runs this chain or a successor. */
  public void requireSameOrSuccessorChain(ChainId signedFor) {
    if (!chains.isRunning(signedFor) && !chains.isSuccessorOf(signedFor)) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "The transaction is signed for %s, but the node runs %s. Nothing was sent. Use a node of that chain. If its network has been relaunched, the file is void: check whether it had paid, and sign a new one.",
              signedFor, chains.runningChain(signedFor.kind())));
    }
  }
}
