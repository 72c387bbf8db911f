package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.tree.StateKey;
import tools.jackson.databind.JsonNode;

/** Reads one chain of a node. Requests name the generation, so an upgrade cannot redirect them. */
public record ChainReader(NodeHttpClient node, ChainId id) {
  /** Returns the path of a route below this chain's network. It ends in a query. */
  public String path(String route) {
    return "/" + id.network() + route + "?generation=" + id.generation();
  }

  /** Returns the path of a state entry. It ends in a query. */
  public String path(StateKey at) {
    return path("/program/" + at.program() + "/mapping/" + at.mapping() + "/" + at.key());
  }

  public StateKey accountKey(PublicKey owner) {
    return new StateKey(
        Mappings.program(id.kind()), Mappings.ACCOUNT, new Address(id.network(), owner).toString());
  }

  /** Returns the node's word on an account after its transactions in the mempool. */
  public AccountJson fetchAccountIncludingMempool(PublicKey owner) {
    return node.get(
        path("/" + id.kind() + "/mempool/account/" + new Address(id.network(), owner)),
        AccountJson.class);
  }

  /** Returns the node's word on a transaction, or empty if it has no record. */
  public Optional<TransactionStatusJson> fetchStatus(Hash transaction) {
    return node.getIfFound(
        path("/" + id.kind() + "/transaction/" + transaction), TransactionStatusJson.class);
  }

  /**
   * Like {@link #fetchStatus}, but also empty if the node's index cannot tell. It is for callers
   * that prove the outcome, and conclude nothing from an empty result.
   */
  public Optional<TransactionStatusJson> fetchStatusIfIndexed(Hash transaction) {
    try {
      return fetchStatus(transaction);
    } catch (OperatorError failure) {
      if (NodeHttpClient.isIndexUnavailable(failure)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /**
   * Returns a block whose transactions match its header. The header is not verified.
   *
   * @throws OperatorError with exit code 4 if the node lacks it, or 3 if it sends another
   */
  public CommittedBlock fetchBlock(long height) {
    return findBlock(height).orElseThrow(() -> missingDataError("block " + height));
  }

  /** Like {@link #fetchBlock}, but returns empty if the node lacks it. */
  public Optional<CommittedBlock> findBlock(long height) {
    return node.getBytesIfFound(path("/" + id.kind() + "/block/" + height) + "&canonical=true")
        .map(bytes -> decodeAndCheckBlock(bytes, height));
  }

  private CommittedBlock decodeAndCheckBlock(Bytes bytes, long height) {

    CommittedBlock committed = RemoteGenesis.decode(bytes, CommittedBlock.CODEC);
    if (committed.block().height() != height || !committed.block().matchesHeader()) {
      throw falseAnswerError(
          "wrong-block", "The answer is not block " + height + " with its transactions.");
    }
    return committed;
  }

  /** Returns the header that {@code child} names as its parent. Fails like {@link #fetchBlock}. */
  public Header fetchVerifiedParent(Header child) {
    long height = child.height() - 1;
    // The proof of the block before it has this header, without the transactions.
    Header parent =
        (height > 1 ? findAncestorProof(height - 1, height) : Optional.<AncestorProof>empty())
            .map(AncestorProof::descendant)
            .orElseGet(() -> fetchBlock(height).block().header());
    if (!parent.hash().equals(child.previous())) {
      throw falseAnswerError(AncestorProof.notAncestor(parent, BlockId.of(child)));
    }
    return parent;
  }

  /** Proves that a header is a trusted block, or precedes it. Fails like {@link #fetchBlock}. */
  void requireAncestor(Header header, BlockId known) {
    BlockId proven = known;
    if (header.height() < known.height()) {
      AncestorProof proof =
          findAncestorProof(header.height(), known.height())
              .orElseThrow(() -> missingDataError("a proof of block " + header.height()));
      Optional<Rejection> wrong = proof.check(known);
      if (wrong.isPresent()) {
        throw falseAnswerError(wrong.get());
      }
      proven = proof.ancestor();
    }
    if (!proven.equals(BlockId.of(header))) {
      throw falseAnswerError(AncestorProof.notAncestor(header, known));
    }
  }

  private Optional<AncestorProof> findAncestorProof(long height, long under) {
    return node.getIfFound(
            path("/" + id.kind() + "/block/" + height + "/proof") + "&under=" + under)
        .map(json -> ProvenEntry.decodeCanonicalField(json, AncestorProof.CODEC, node));
  }

  /**
   * Returns a value of the state after a block, proven against its header. Fails like {@link
   * #fetchBlock}.
   */
  public Optional<Bytes> fetchProvenValue(StateKey at, Header after) {
    return fetchProvenValue(at, after.height(), after.stateRoot());
  }

  /** A node proves the state of its genesis only while that is the latest. */
  Optional<Bytes> fetchProvenValue(StateKey at, long height, Hash stateRoot) {
    JsonNode entry =
        node.getIfFound(path(at) + "&proof=true" + (height > 0 ? "&height=" + height : ""))
            .filter(found -> height > 0 || found.path("height").asLong(0) == 0)
            .orElseThrow(() -> missingDataError("the state at height " + height));
    StateProof proof =
        ProvenEntry.decodeCanonicalField(entry.path("proof"), StateProof.CODEC, node);
    if (!proof.at().equals(at) || !proof.verify(stateRoot)) {
      throw falseAnswerError(
          "wrong-proof", "The answer does not prove " + at + " at height " + height + ".");
    }
    return proof.value();
  }

  /** Returns the error, with exit code 4, for data that this node does not have. */
  public OperatorError missingDataError(String data) {
    return OperatorError.cannotTell(
        lenientFormat("%s does not have %s of %s. Ask a node that does.", node, data, id));
  }

  /** Returns the error, with exit code 3, for a false answer. */
  public OperatorError falseAnswerError(String code, String sentence) {
    return OperatorError.no(node + ": " + code + ": " + sentence + " Try another node.");
  }

  private OperatorError falseAnswerError(Rejection why) {
    return OperatorError.no(node + ": " + why.sentence() + " Try another node.");
  }
}
