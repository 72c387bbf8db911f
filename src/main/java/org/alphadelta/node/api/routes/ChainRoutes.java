package org.alphadelta.node.api.routes;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.ChainApi.AncestorProofJson;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.AcceptedJson;
import org.alphadelta.node.api.json.RequestApi.BatchJson;
import org.alphadelta.node.api.json.RequestApi.BatchRequestJson;
import org.alphadelta.node.api.json.RequestApi.BroadcastRequestJson;
import org.alphadelta.node.api.json.StateApi.AvailableJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.metrics.MempoolMetrics;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Routes that read blocks, committees and transactions, and that submit signed transactions. */
public record ChainRoutes(NodeClient client) {
  public static final String BINARY = "application/octet-stream";
  private static final String LATEST = "latest";

  /** The size limit of a JSON body that holds one transaction in hexadecimal. */
  public static final int BROADCAST_BYTES = 2 * BlockLimits.MAX_TRANSACTION_BYTES + 256;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/{network}/{chain}/block/{block}",
                "Get a block, and its certificate if the node has one, by height, by hash, or as 'latest'",
                this::serveBlock)
            .withOperationId("getBlock", BlockJson.class)
            .withResponseMediaType(BINARY)
            .withQuery("canonical", "If true, the response is the canonical bytes instead of JSON.")
            .withGenerationQuery(),
        HttpOperation.get(
                "/{network}/{chain}/block/{height}/proof",
                "Get a Merkle proof that a block precedes a later one",
                this::serveAncestorProof)
            .withOperationId("getAncestorProof", AncestorProofJson.class)
            .withQuery(
                "under",
                "The later height. Default: the next validator change or split, or else the latest.")
            .withGenerationQuery(),
        HttpOperation.get(
                "/{network}/{chain}/height/latest",
                "Get the latest height",
                this::serveLatestHeight)
            .withOperationId("getLatestHeight", HeadJson.class)
            .withGenerationQuery(),
        HttpOperation.get(
                "/{network}/{chain}/committee/{height}",
                "Get the validators of a height; 'latest' means the next block",
                this::serveCommittee)
            .withOperationId("getCommittee", CommitteeAtJson.class)
            .withGenerationQuery(),
        HttpOperation.get(
                "/{network}/{chain}/transaction/{id}",
                "Get a transaction's status: pending, included, dropped, pruned or after-split",
                this::serveTransaction)
            .withOperationId("getTransaction", TransactionStatusJson.class)
            .withQuery("proof", "If true, a transaction in a stored block comes with a proof.")
            .withQuery(
                "generation", "Search only this generation. Default: all that this node stores."),
        HttpOperation.get(
                "/{network}/{chain}/mempool/account/{address}",
                "Get an account as it will be after its pending transactions",
                this::serveAvailableAccount)
            .withOperationId("getAvailableAccount", AvailableJson.class)
            .withGenerationQuery(),
        LeftBehind.withAfterSplitQuery(
                HttpOperation.post(
                    "/{network}/transaction/broadcast",
                    "Submit a signed transaction to the mempool",
                    new HttpOperation.Body(List.of(BINARY, Answer.JSON), BROADCAST_BYTES),
                    this::broadcast))
            .withOperationId("broadcastTransaction", AcceptedJson.class)
            .withRequestType(BroadcastRequestJson.class),
        LeftBehind.withAfterSplitQuery(
                HttpOperation.post(
                    "/{network}/transaction/batch",
                    "Submit up to 100 signed transactions, and get a result for each",
                    new HttpOperation.Body(List.of(BINARY, Answer.JSON), BROADCAST_BYTES),
                    call -> new BatchSubmission(client).handle(call)))
            .withOperationId("broadcastBatch", BatchJson.class)
            .withRequestType(BatchRequestJson.class));
  }

  private Answer serveBlock(Call call) {
    String which = call.pathParam("block");
    boolean canonical = call.queryFlag("canonical");
    if (which.equals(LATEST)) {
      LedgerView view = client.requireChain(call);
      CommittedBlock latest = latestBlock(view);
      return canonical
          ? Answer.of(Status.OK, BINARY, latest.canonical())
          : Answer.ok(toJson(view, latest));
    }
    if (which.length() == 2 * Hash.LENGTH) {
      Hash hash = call.pathHash("block");
      LedgerView view = client.requireChain(call);
      CommittedBlock found = requireExecutedBlock(view, hash);
      return canonical
          ? Answer.immutable(BINARY, found.canonical())
          : Answer.immutable(toJson(view, found));
    }
    long height = Call.parseNumber("height", which, 1, Long.MAX_VALUE);
    LedgerView view = client.requireChain(call);
    return canonical
        ? Answer.immutable(BINARY, requireStored(view, view.encodedBlock(height), height))
        : Answer.immutable(toJson(view, requireStored(view, view.block(height), height)));
  }

  /** A view also finds blocks that were stored later, but cannot tell whether they count. */
  private static CommittedBlock requireExecutedBlock(LedgerView view, Hash hash) {
    return view.block(hash)
        .filter(found -> found.block().height() <= view.height())
        .orElseThrow(
            () ->
                NodeClient.notFoundError("block", hash.hex(), "the hash of a block on this chain"));
  }

  private static BlockJson toJson(LedgerView view, CommittedBlock committed) {
    return BlockJson.of(committed, view.isAfterSplit(committed.block().height()));
  }

  private static CommittedBlock latestBlock(LedgerView view) {
    return view.block(view.height())
        .orElseThrow(
            () ->
                Problem.of(Status.NOT_FOUND, "no-block-yet", "height 0", "height 1 or more")
                    .withDetail("The chain has no blocks yet. Try again in a few seconds.")
                    .toException());
  }

  private static <T> T requireStored(LedgerView view, Optional<T> found, long height) {
    return found.orElseThrow(
        () -> NodeClient.missingHeightError(view, height, "block", "adn.ledger.keep-blocks"));
  }

  private Answer serveAncestorProof(Call call) {
    long height = Call.parseNumber("height", call.pathParam("height"), 1, Long.MAX_VALUE - 1);
    Optional<Long> wanted =
        call.queryParam("under")
            .map(text -> Call.parseNumber("under", text, height + 1, Long.MAX_VALUE));
    LedgerView view = client.requireChain(call);
    long under =
        wanted.orElseGet(() -> Math.max(height + 1, nextChangeOrLatestHeight(view, height)));
    long missing = under > view.height() ? under : height;
    return Answer.ok(
        AncestorProofJson.of(requireStored(view, view.proveAncestor(height, under), missing)));
  }

  /** Returns the height of the next block that changes the committee, or else of the latest. */
  private static long nextChangeOrLatestHeight(LedgerView view, long height) {
    return LongStream.concat(
            view.committeeChanges(view.countValidatorChangesUpTo(height), 1).stream()
                .mapToLong(change -> change.header().height()),
            view.splitHeight().stream().filter(split -> split > height))
        .findFirst()
        .orElse(view.height());
  }

  private Answer serveLatestHeight(Call call) {
    LedgerView view = client.requireChain(call);
    Optional<Boolean> afterSplit = Json.trueOrAbsent(view.isAfterSplit(view.height()));
    return Answer.ok(
        new HeadJson(ChainIdJson.of(view.chain()), view.height(), view.headHash(), afterSplit));
  }

  private Answer serveCommittee(Call call) {
    String which = call.pathParam("height");
    boolean latest = which.equals(LATEST);
    long wanted = latest ? 0 : Call.parseNumber("height", which, 1, Long.MAX_VALUE);
    LedgerView view = client.requireChain(call);
    long next = view.height() + 1;
    long height = latest ? next : wanted;
    Committee committee =
        height == next
            ? view.nextCommittee()
            : requireStored(view, findPastCommittee(view, height), height);
    CommitteeJson members = CommitteeJson.of(view.chain().network(), committee);
    var json =
        new CommitteeAtJson(ChainIdJson.of(view.chain()), height, members, committee.canonical());
    return latest ? Answer.ok(json) : Answer.immutable(json);
  }

  private static Optional<Committee> findPastCommittee(LedgerView view, long height) {
    return height < 1 || height > view.height()
        ? Optional.empty()
        : Optional.of(view.committees().at(height));
  }

  /**
   * Looks in the chain, then in the mempool, and then in the chain again and in its predecessors,
   * because a block may have taken the transaction out of the mempool in between. It says "dropped"
   * or "unknown" only if every chain is sure that it lacks the transaction.
   */
  private Answer serveTransaction(Call call) {
    Hash id = call.pathHash("id");
    boolean withProof = call.queryFlag("proof");
    Optional<TransactionStatusJson> found = Optional.empty();
    try {
      found = findInChain(client.requireChain(call), id, withProof);
    } catch (IndexUnavailable unknown) {
      // The mempool or another chain may know it. If not, the second lookup fails likewise.
    }
    // An order whose transaction came after the split may have a successor.
    if (found.filter(status -> status.status() != TransactionStatus.AFTER_SPLIT).isPresent()) {
      return toAnswer(found.get());
    }
    Optional<TransactionStatusJson> unconfirmed =
        call.turn()
            .await(client.node().findTransactionFate(call.chain(), id))
            .flatMap(this::toMempoolStatus);
    return found
        .or(() -> unconfirmed.filter(status -> status.dropped().isEmpty()))
        .or(() -> findInAnyChain(call, id, withProof))
        .or(() -> unconfirmed)
        .map(
            status ->
                status.status() == TransactionStatus.AFTER_SPLIT
                    ? status.withSuccessor(unconfirmed.flatMap(TransactionStatusJson::successor))
                    : status)
        .map(ChainRoutes::toAnswer)
        .orElseThrow(() -> unknownTransaction(id));
  }

  private static Answer toAnswer(TransactionStatusJson status) {
    return status.index().isPresent() ? Answer.immutable(status) : Answer.ok(status);
  }

  private Optional<TransactionStatusJson> findInAnyChain(Call call, Hash id, boolean withProof) {
    return IndexUnavailable.firstFoundOrRethrow(
        client.viewsNewestFirst(call).map(view -> () -> findInChain(view, id, withProof)));
  }

  private static Optional<TransactionStatusJson> findInChain(
      LedgerView view, Hash id, boolean withProof) {
    return view.heightOf(id)
        .filter(height -> height <= view.height())
        .map(height -> readInclusion(view, height, id, withProof));
  }

  private Optional<TransactionStatusJson> toMempoolStatus(TransactionFate fate) {
    return switch (fate) {
      case TransactionFate.Pending pending ->
          Optional.of(
              TransactionStatusJson.pending(
                      TransactionJson.of(pending.transaction()), pending.remainingMillis())
                  .withAfterSplit(client.isTransactionAfterSplit(pending.transaction())));
      case TransactionFate.Dropped dropped ->
          Optional.of(TransactionStatusJson.dropped(dropped.reason()));
      case TransactionFate.SignedAgain again ->
          Optional.of(
              TransactionStatusJson.dropped(DropReasons.SIGNED_AGAIN)
                  .withSuccessor(Optional.of(again.successor())));
      case TransactionFate.Included included -> Optional.empty();
    };
  }

  private static ProblemException unknownTransaction(Hash id) {
    return Problem.of(Status.NOT_FOUND, "unknown-transaction", id.hex(), "the id of a transaction")
        .withDetail(
            "This node has no record of transaction "
                + id.hex()
                + " in the chains that it has searched.")
        .withHint(
            "It may not have reached this node, or be older than the node's records. The sender's next_sequence shows whether its sequence number is used.")
        .toException();
  }

  private static TransactionStatusJson readInclusion(
      LedgerView view, long height, Hash id, boolean withProof) {
    boolean afterSplit = view.isAfterSplit(height);
    Optional<CommittedBlock> committed = view.block(height);
    TransactionStatusJson status =
        committed
            .map(one -> includedStatus(view, one.block(), id))
            .orElseGet(() -> TransactionStatusJson.pruned(height, view.hash(height)))
            .withAfterSplit(afterSplit);
    Optional<InclusionProofJson> proof =
        committed
            .filter(one -> withProof)
            .map(one -> InclusionProofJson.of(one).apply(status.index().orElseThrow()));
    return status.withChainAndProof(view.chain(), proof);
  }

  private static TransactionStatusJson includedStatus(LedgerView view, Block block, Hash id) {
    int index = Json.mapList(block.transactions(), SignedTransaction::id).indexOf(id);
    if (index < 0) {
      throw new IllegalStateException(
          "the transaction index points to block " + block.height() + ", which lacks " + id);
    }
    TransactionJson transaction = TransactionJson.of(block.transactions().get(index));
    return TransactionStatusJson.included(
        block.height(), block.hash(), index, transaction, findPaidFee(view, block, index));
  }

  /** Is empty for a block of an early release, whose store did not note new accounts. */
  private static Optional<Long> findPaidFee(LedgerView view, Block block, int index) {
    Payload payload = block.transactions().get(index).transaction().payload();
    if (!(payload instanceof Payload.TransferPublic transfer)) {
      return Optional.of(0L);
    }
    ChainParameters prices = view.parametersAt(block.height());
    return prices.newAccountFee() == 0
        ? Optional.of(transfer.fee(prices, false))
        : view.findTransfersCreatingAccounts(block.height())
            .map(creating -> transfer.fee(prices, creating.get(index)));
  }

  private Answer serveAvailableAccount(Call call) {
    LedgerView view = client.requireState(call, call.chain());
    PublicKey owner = Call.parseKey("address", view.chain().network(), call.pathParam("address"));
    Account stored = view.state().account(owner);
    Account after =
        call.turn().await(client.node().accountAfterPending(view.chain(), owner)).orElse(stored);
    boolean hasSplit = view.isAfterSplit(view.height() + 1);
    return Answer.ok(
        new AvailableJson(after.balance(), after.nextSequence(), Json.trueOrAbsent(hasSplit)));
  }

  private Answer broadcast(Call call) {
    MempoolMetrics metrics = client.node().metrics().mempool();
    SignedTransaction transaction;
    try {
      transaction = parseTransaction(call);
    } catch (ProblemException e) {
      metrics.recordMalformed();
      throw e;
    }
    client.requireNetwork(call);
    if (LeftBehind.refuses(client.node(), call, transaction)) {
      metrics.recordRejected(
          transaction.transaction().chain().kind(), MempoolMetrics.Origin.CLIENT, LeftBehind.CODE);
      return LeftBehind.paymentProblem().toAnswer();
    }
    CommandResult result =
        call.turn().submit(1, () -> client.node().broadcast(transaction, call.source()));
    if (result instanceof CommandResult.Refused refused) {
      metrics.recordRejected(
          transaction.transaction().chain().kind(), MempoolMetrics.Origin.CLIENT, refused.code());
      return Problem.of(Refusals.status(refused.code()), refused).toAnswer();
    }
    return Finality.awaitableResponse(client, transaction);
  }

  private static SignedTransaction parseTransaction(Call call) {
    Bytes bytes =
        call.contentType().equals(BINARY)
            ? call.body()
            : call.parseBody(BroadcastRequestJson.class).transaction();
    return requireDecoded(SignedTransaction.CODEC.decode(bytes));
  }

  /**
   * Returns the value that was decoded from a request's bytes. If decoding failed, throws an
   * exception that becomes an HTTP error response and says what is malformed.
   */
  public static <T> T requireDecoded(Decoded<T> result) {
    return result.orThrow(why -> Refusals.malformed(why).toException());
  }

  /**
   * Converts the node's answer to a submission into an HTTP response. The response is 202 with the
   * id of the submitted item, or an error if the node refused the item.
   */
  public static Answer toResponse(CommandResult result, Predicate<Hash> missedSplit) {
    return switch (result) {
      case CommandResult.Accepted(Hash id) ->
          Answer.accepted(new AcceptedJson(id, Json.trueOrAbsent(missedSplit.test(id))));
      case CommandResult.Recorded recorded ->
          throw new IllegalArgumentException("only a journaled decision can wait: " + recorded);
      case CommandResult.Refused refused ->
          Problem.of(Refusals.status(refused.code()), refused).toAnswer();
    };
  }
}
