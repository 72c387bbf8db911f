package org.alphadelta.harness;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.ChainApi.HeaderJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.node.api.json.StateApi.ProofJson;
import org.alphadelta.node.api.json.StateApi.StateEntryJson;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;

/**
 * Reads one chain through the public port of one node, also after the node has left that chain. A
 * query throws an {@link OperatorError} if the node is down or does not store the chain.
 */
public record ChainProbe(NodeHttpClient node, ChainId chain) {
  public boolean isServed() {
    try {
      return height() >= 0;
    } catch (OperatorError notServed) {
      return false;
    }
  }

  public long height() {
    return node.get(path(chain.kind().label() + "/height/latest"), HeadJson.class).height();
  }

  public SupplyJson supply() {
    return node.get(path(chain.kind().label() + "/supply"), SupplyJson.class);
  }

  public TransactionStatusJson status(Hash transaction) {
    return node.get(
        path(chain.kind().label() + "/transaction/" + transaction.hex()),
        TransactionStatusJson.class);
  }

  /** Returns all blocks, from height 1 to the latest. */
  public List<BlockJson> blocks() {
    return LongStream.rangeClosed(1, height())
        .mapToObj(h -> node.get(path(chain.kind().label() + "/block/" + h), BlockJson.class))
        .toList();
  }

  /** Returns an account in the latest state, together with the height of that state. */
  public StateEntryJson<AccountJson> account(PublicKey owner) {
    return readAccountWithProof(owner, "");
  }

  /**
   * Returns those of the owners' accounts that exist after the block at {@code height}. Height 0
   * stands for the latest state.
   */
  public Map<PublicKey, Account> accounts(Collection<PublicKey> owners, long height) {
    Map<PublicKey, Account> found = new TreeMap<>();
    for (PublicKey owner : owners) {
      readAccountWithProof(owner, height == 0 ? "" : "&height=" + height)
          .value()
          .ifPresent(a -> found.put(owner, new Account(a.balance(), a.nextSequence())));
    }
    return found;
  }

  /**
   * Returns the root of the accounts tree that a header commits to.
   *
   * @throws MissionFailed if the node's proof does not lead to the header's state root
   */
  public Hash accountsRoot(HeaderJson header) {
    ProofJson proof =
        readAccountWithProof(header.proposer().key(), "&height=" + header.height())
            .proof()
            .orElseThrow();
    StateProof decoded = StateProof.CODEC.decode(proof.canonical()).orThrow();
    if (!decoded.verify(header.stateRoot())) {
      throw new MissionFailed(
          node + " has no valid proof for block " + header.height() + " of " + chain);
    }
    return decoded.mappings().getFirst();
  }

  /** Asks for a proof, because only then is an absent account no error. */
  private StateEntryJson<AccountJson> readAccountWithProof(PublicKey owner, String query) {
    String key =
        "program/%s/mapping/account/%s"
            .formatted(Mappings.program(chain.kind()), new Address(chain.network(), owner));
    return Json.readEntry(
        node.get(path(key) + "&proof=true" + query).toString(), AccountJson.class);
  }

  private String path(String rest) {
    return "/" + chain.network().label() + "/" + rest + "?generation=" + chain.generation();
  }
}
