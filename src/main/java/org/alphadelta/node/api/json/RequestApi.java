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
   */
  record RecordedVoteJson(
      @JsonInclude(NON_ABSENT) Optional<Hash> id,
      Address voter,
      @JsonInclude(NON_ABSENT) Optional<String> waitsFor) {}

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
   * @param sequence by default, the number after the sender's pending transactions
   * @param genesisHash if given, the node signs only for the chain with this genesis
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
      Optional<Hash> genesisHash) {
    /** Asks for exactly one transaction, however often it is sent. */
    public static TransferRequestJson of(
        ChainId chain, Optional<PublicKey> sender, long sequence, Payload.TransferPublic transfer) {
      var json = ChainApi.TransferJson.of(chain.network(), transfer);
      return new TransferRequestJson(
          chain.kind(),
          json.recipient().toString(),
          json.amount(),
          sender.map(PublicKey::hex),
          json.memo(),
          json.nonce(),
          json.lastValidHeight(),
          json.idempotent(),
          Optional.of(transfer.maxFee()),
          Optional.of(sequence),
          Optional.of(chain.genesis()));
    }
  }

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
