package org.alphadelta.operator.wallet;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Signs a sender's transactions and hands them to the node. */
public sealed interface Payer {
  PublicKey key();

  /** Returns whether a person must approve the transfer, and then repeats the command. */
  default boolean needsApproval() {
    return false;
  }

  /** Returns the keys under which an idempotency key may have paid. */
  default List<PublicKey> keys() {
    return List.of(key());
  }

  /**
   * Sends a transaction, which may be repeated. Fails with exit code 3 if the node refuses it.
   *
   * @param query ends the request's path
   */
  void send(Transaction transaction, String query);

  /** Signs in this process. The node can keep a transaction that it claims to refuse. */
  record Local(ProvenChains chains, PublicKey key, Function<Transaction, SignedTransaction> signer)
      implements Payer {
    @Override
    public void send(Transaction transaction, String query) {
      chains
          .node()
          .post(
              "/network/transaction/broadcast" + query,
              "application/octet-stream",
              signer.apply(transaction).canonical());
    }
  }

  /**
   * Has the operator's own node sign. Its refusals are believed, because it could sign anyway.
   *
   * @param namesKey false leaves the key to the node, which refuses if the validator has had
   *     another
   */
  record Validator(
      NodeLink admin, PublicKey key, List<PublicKey> keys, boolean needsApproval, boolean namesKey)
      implements Payer {
    @Override
    public void send(Transaction transaction, String query) {
      var request =
          TransferRequestJson.of(
              transaction.chain(),
              Optional.of(key).filter(any -> namesKey),
              transaction.sequence(),
              (TransferPublic) transaction.payload());
      admin.sendRequest(node -> node.postAndReturnId("/v1/admin/transfers" + query, request));
    }
  }
}
