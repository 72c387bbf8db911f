package org.alphadelta.chaos.clients;

import java.util.Optional;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.ledger.state.Receipt;

/**
 * Posts orders to admin ports, in the two forms that are safe to repeat. No order takes its genesis
 * from the machine, which may have slept through an upgrade.
 */
record AdminOrders(RunContext run, OperatorDriver driver) {
  /** Above every fee that a scenario votes in. */
  private static final long MAX_FEE = 1_000_000;

  /** A sibling may take the sequence number for which an order was approved. */
  private static final int MAX_APPROVALS = 3;

  /** Leaves the sequence number to the node. */
  static TransferRequestJson idempotent(PaymentOrder order, ChainId chain) {
    return toRequest(order, chain, Optional.empty());
  }

  /** Names all fields of the transaction. */
  static TransferRequestJson exact(PaymentOrder order, ChainId chain, long sequence) {
    return toRequest(order, chain, Optional.of(sequence));
  }

  private static TransferRequestJson toRequest(
      PaymentOrder order, ChainId chain, Optional<Long> sequence) {
    return new TransferRequestJson(
        order.chain(),
        order.recipient().hex(),
        order.credits(),
        Optional.of(order.sender().hex()),
        /* memo= */ Optional.empty(),
        order.key().map(Receipt::nonceOf),
        /* lastValidHeight= */ Optional.empty(),
        Optional.of(order.key().isPresent()),
        Optional.of(MAX_FEE),
        sequence,
        Optional.of(chain.genesis()),
        /* firstSequence= */ Optional.empty());
  }

  /**
   * Returns the id with which a machine has accepted an order. The operator of a remote signer
   * approves it.
   *
   * @throws java.io.UncheckedIOException if the machine has no admin port
   * @throws OperatorError if it refuses, or gives no answer
   */
  Hash post(TransferRequestJson request, NodeHome machine) {
    NodeHttpClient admin = machine.member().adminClient();
    try {
      for (int approvals = 0; ; approvals++) {
        try {
          return admin.postAndReturnId("/v1/admin/transfers", request);
        } catch (OperatorError refusal) {
          Optional<String> asked = SignerSetup.findRequestId(String.join(" ", refusal.lines()));
          Optional<SignerHost> signer =
              driver.services().signer(run.scenario().nodeOf(machine.name()));
          if (asked.isEmpty() || signer.isEmpty() || approvals == MAX_APPROVALS) {
            throw refusal;
          }
          signer.get().approve(asked.get());
        }
      }
    } finally {
      admin.shutdown();
    }
  }
}
