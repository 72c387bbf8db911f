package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.NodeLink;

/** Asks a validator's node for the key from which it pays. */
public final class ValidatorPayers {
  private ValidatorPayers() {}

  /**
   * Returns the payer. Fails with exit code 3 if the node has no validator key.
   *
   * @param from the address or public key of one of its keys, as typed; empty for the present key
   * @param keepsOrders whether the order is idempotent, and leaves the sequence number open
   */
  public static Payer fetchPayer(
      NodeLink admin,
      Optional<String> from,
      Optional<Integer> keySince,
      boolean keepsOrders,
      Deadline deadline)
      throws InterruptedException {
    PublicKey current = awaitCurrentKey(admin, deadline);
    NodeHttpClient node = admin.client();
    PublicKey key =
        from.map(text -> parseKey(text, node.get("/v1/admin/status", StatusJson.class).network()))
            .orElse(current);
    boolean needsApproval =
        node.get("/v1/admin/home", AccessApi.HomeFactsJson.class).remoteSigner();
    return new Payer.Validator(admin, key, from.isPresent(), keySince, needsApproval, keepsOrders);
  }

  /** A node that has just started learns its current key from Alpha. */
  private static PublicKey awaitCurrentKey(NodeLink admin, Deadline deadline)
      throws InterruptedException {
    while (true) {
      try {
        return Payer.Validator.fetchSender(admin, Optional.empty()).key();
      } catch (OperatorError failure) {
        if (!failure.hasCode(CommandResult.NOT_READY) || !deadline.awaitNextPoll()) {
          throw failure;
        }
      }
    }
  }

  private static PublicKey parseKey(String text, NetworkId network) {
    try {
      return text.matches("[0-9a-fA-F]{64}")
          ? PublicKey.ofHex(text)
          : Address.parse(network, text).key();
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.usage(
          lenientFormat(
              "--from: '%s' is neither a %s address nor a public key. See 'adn keys list'.",
              text, network));
    }
  }
}
