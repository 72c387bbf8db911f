package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** The bodies of POST requests, the response to an accepted request, and the error response. */
public interface RequestApi {
  /** Submits a signed transaction in its canonical encoding. */
  record BroadcastRequestJson(Bytes transaction) {}

  /** Submits several signed transactions, each in its canonical encoding. */
  record BatchRequestJson(List<Bytes> transactions) {}

  /** The response to a batch: one result for each transaction, in the order of the request. */
  record BatchJson(List<BatchResultJson> results) {}

  /**
   * Either an accepted transaction, as in {@link AcceptedJson}, or the reason why it was refused.
   */
  record BatchResultJson(
      Optional<Hash> id,
      Optional<ProblemJson> problem,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit,
      @JsonInclude(NON_ABSENT) Optional<Long> height,
      @JsonInclude(NON_ABSENT) Optional<ChainApi.DropJson> dropped) {
    public BatchResultJson(
        Optional<Hash> id, Optional<ProblemJson> problem, Optional<Boolean> afterSplit) {
      this(id, problem, afterSplit, Optional.empty(), Optional.empty());
    }
  }

  /** Asks the node to sign and submit a vote. */
  record VoteRequestJson(Hash proposal, Ballot ballot) {}

  /**
   * The response to a vote that the node has journaled. It has either the {@code id} of the vote's
   * transaction, or says what the vote waits for. The node resends a Yes until a block holds it.
   *
   * @param needsApproval whether the vote waits for the operator of a remote signer
   */
  record RecordedVoteJson(
      @JsonInclude(NON_ABSENT) Optional<Hash> id,
      Address voter,
      @JsonInclude(NON_ABSENT) Optional<String> waitsFor,
      @JsonInclude(NON_ABSENT) Optional<Boolean> needsApproval) {}

  /**
   * Asks the node to sign and submit an upgrade proposal. {@code terms} is the content of the
   * proposal in its canonical encoding.
   */
  record ProposalRequestJson(Bytes terms) {}

  /**
   * Asks the node to sign and submit a transfer. {@code to} is an address or a hexadecimal key. So
   * is {@code from}, which chooses another of the validator's keys than the current one. The
   * request must be {@code idempotent}, or have {@code from}, {@code sequence}, {@code maxFee} and
   * {@code genesisHash}.
   *
   * @param maxFee the highest fee to accept, in credits; by default, the fee at the next height
   * @param sequence the only number to sign. Without it, the node chooses a number, and signs again
   *     with another until the order is paid.
   * @param genesisHash the chain for which the order is meant. An order without {@code sequence}
   *     and {@code lastValidHeight} also holds for later chains of that network that inherit its
   *     accounts.
   * @param firstSequence in place of {@code sequence}: the number to try first
   */
  record TransferRequestJson(
      ChainKind chain,
      String to,
      long amount,
      Optional<String> from,
      Optional<Bytes> memo,
      Optional<Bytes> nonce,
      Optional<Long> lastValidHeight,
      Optional<Boolean> idempotent,
      Optional<Long> maxFee,
      Optional<Long> sequence,
      Optional<Hash> genesisHash,
      @JsonInclude(NON_ABSENT) Optional<Long> firstSequence) {
    /** Asks for this transaction. If it {@code isKept}, the node may sign successors too. */
    public static TransferRequestJson of(Transaction transaction, boolean isKept) {
      ChainId chain = transaction.chain();
      var transfer = (Payload.TransferPublic) transaction.payload();
      Optional<Long> sequence = Optional.of(transaction.sequence());
      var json = ChainApi.TransferJson.of(chain.network(), transfer);
      return new TransferRequestJson(
          chain.kind(),
          json.recipient().toString(),
          json.amount(),
          Optional.of(transaction.sender().hex()),
          json.memo(),
          json.nonce(),
          json.lastValidHeight(),
          json.idempotent(),
          Optional.of(transfer.maxFee()),
          isKept ? Optional.empty() : sequence,
          Optional.of(chain.genesis()),
          isKept ? sequence : Optional.empty());
    }
  }

  /**
   * The keys from which a validator pays.
   *
   * @param key the key that pays an order without {@code from}
   * @param keys all keys of the validator that the node knows of, also lost ones
   * @param doubt present if an idempotent order must have {@code from}, and says why
   * @param upgrading whether the node is on its way from chains that have split to the new ones
   */
  record SenderJson(
      PublicKey key,
      List<PublicKey> keys,
      @JsonInclude(NON_ABSENT) Optional<String> doubt,
      boolean upgrading) {}

  /**
   * The response to an accepted POST request. {@code id} identifies what was submitted, usually a
   * transaction that is not in a block yet. Only a client that has waited gets the {@code height}
   * of the final block, or the reason why the transaction was {@code dropped}.
   */
  record AcceptedJson(
      Hash id,
      @JsonInclude(NON_ABSENT) Optional<Boolean> afterSplit,
      @JsonInclude(NON_ABSENT) Optional<Long> height,
      @JsonInclude(NON_ABSENT) Optional<ChainApi.DropJson> dropped) {
    public AcceptedJson(Hash id, Optional<Boolean> afterSplit) {
      this(id, afterSplit, Optional.empty(), Optional.empty());
    }
  }

  /** An error response (RFC 9457). Programs should test {@code code}; the wording may change. */
  record ProblemJson(
      String type,
      String title,
      int status,
      String detail,
      String code,
      Optional<String> actual,
      Optional<String> expected,
      Optional<String> hint) {}
}
