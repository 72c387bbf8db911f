package org.alphadelta.cli.wallet;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.StateApi.ProofJson;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.SplitProof;

/** Asks a node what became of a transaction, also on its chains from before an upgrade. */
record TransactionLookup(NodeHttpClient node) {
  /** Returns the status on one chain, or empty if the node has no record. */
  Optional<TransactionStatusJson> on(ChainId chain, Hash id) {
    return node.find(
        RemoteChain.path(chain, "/" + chain.kind() + "/transaction/" + id),
        TransactionStatusJson.class);
  }

  /** A status, and the chain on which the node was asked for it. */
  record Found(ChainId chain, TransactionStatusJson status) {}

  /**
   * Searches all of the node's chains. A mempool answers for every generation, so a block counts
   * before any other answer.
   */
  Optional<Found> anywhere(Hash id) {
    PairJson now = node.get("/network/genesis/hash", PairJson.class);
    GenesisPairId pair =
        new GenesisPairId(now.network(), now.generation(), now.alpha(), now.delta());
    Stream<ChainId> open =
        node.get("/v1/node/status", StatusJson.class).chains().stream()
            .map(at -> new ChainId(at.network(), at.generation(), at.chain(), at.genesisHash()));
    return Stream.concat(Stream.of(ChainKind.values()).map(pair::chain), open)
        .distinct()
        .flatMap(chain -> on(chain, id).map(status -> new Found(chain, status)).stream())
        .min(Comparator.comparing(found -> found.status().height().isEmpty()));
  }

  /** Returns the transaction in a status. Fails with exit code 3 if it has another id. */
  Optional<SignedTransaction> content(Hash id, TransactionStatusJson status) {
    Optional<SignedTransaction> content =
        status
            .transaction()
            .map(json -> RemoteGenesis.decoded(json.canonical(), SignedTransaction.CODEC));
    if (content.filter(signed -> !signed.id().equals(id)).isPresent()) {
      throw OperatorError.no(node + " sent another transaction than " + id + ". Try another node.");
    }
    return content;
  }

  /**
   * Returns whether a block comes after the one in which an upgrade split its chain. The new chain
   * does not inherit the effect of such a block. Any state proof brings the split with it.
   */
  boolean isAfterSplit(ChainId chain, long height) {
    record Entry(ProofJson proof) {}
    Address anybody = new Address(chain.network(), PublicKey.of(new byte[PublicKey.LENGTH]));
    String path = RemoteChain.path(chain, Balance.path(chain.kind(), anybody)) + "&proof=true";
    return node.get(path, Entry.class)
        .proof()
        .split()
        .map(bytes -> RemoteGenesis.decoded(bytes, SplitProof.CODEC))
        .filter(split -> split.header().height() < height)
        .isPresent();
  }
}
