package org.alphadelta.operator.wallet;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.api.json.RequestApi.SenderJson;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Signs a sender's transactions and hands them to the node. */
public sealed interface Payer {
  PublicKey key();

  /** Returns whether a person must approve the transfer, and then repeats the command. */
  default boolean needsApproval() {
    return false;
  }

  /** Returns whether the node keeps an idempotent order, and signs it again until it is paid. */
  default boolean keepsOrders() {
    return false;
  }

  /** Returns whether a kept order should wait for the chains to which the node is moving. */
  default boolean awaitsUpgrade() {
    return false;
  }

  /** Returns the keys under which an earlier run of the command may have paid. */
  default List<PublicKey> fetchKeys() {
    return List.of(key());
  }

  /** Returns whether the command would have made an earlier attempt from this key. */
  default boolean mayHaveUsed(PublicKey earlier) {
    return key().equals(earlier);
  }

  /** Returns the payer for a key that it {@link #mayHaveUsed}. */
  default Payer withKey(PublicKey earlier) {
    return this;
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
   * @param isNamed whether the user has chosen the key. Otherwise an idempotent order is sent only
   *     if the node's guard would take it without a sender.
   * @param keySince the generation before which the order did not exist, if the user says so
   */
  record Validator(
      NodeLink admin,
      PublicKey key,
      boolean isNamed,
      Optional<Integer> keySince,
      boolean needsApproval,
      boolean keepsOrders)
      implements Payer {
    static SenderJson fetchSender(NodeLink admin, Optional<Integer> keySince) {
      String query = keySince.map(generation -> "?key_since=" + generation).orElse("");
      return admin.sendRequest(
          node -> node.get("/v1/admin/transfers/sender" + query, SenderJson.class));
    }

    @Override
    public List<PublicKey> fetchKeys() {
      return Stream.concat(Stream.of(key), fetchSender(admin, keySince).keys().stream())
          .distinct()
          .toList();
    }

    @Override
    public boolean awaitsUpgrade() {
      return keepsOrders && fetchSender(admin, keySince).upgrading();
    }

    @Override
    public boolean mayHaveUsed(PublicKey earlier) {
      return key.equals(earlier) || (!isNamed && fetchKeys().contains(earlier));
    }

    @Override
    public Payer withKey(PublicKey earlier) {
      return new Validator(admin, earlier, true, keySince, needsApproval, keepsOrders);
    }

    @Override
    public void send(Transaction transaction, String query) {
      if (!isNamed && OutcomeProver.idempotencyNonce(transaction).isPresent()) {
        Optional<String> doubt = fetchSender(admin, keySince).doubt();
        if (doubt.isPresent()) {
          throw OperatorError.no("Nothing was sent: unsafe-to-repeat: " + doubt.get());
        }
      }
      var request = TransferRequestJson.of(transaction, keepsOrders);
      admin.sendRequest(node -> node.postAndReturnId("/v1/admin/transfers" + query, request));
    }
  }
}
