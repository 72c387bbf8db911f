package org.alphadelta.node.api;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi;
import org.alphadelta.node.cluster.machine.AdminRequest;
import org.alphadelta.node.cluster.machine.HolderPort;
import org.alphadelta.node.cluster.machine.HolderPort.AdminResponse;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Gives a standby's mempool each transfer that the holder has signed and stored for it, before the
 * client has its answer. The client can then follow the transfer on the machine that it has asked.
 * A failure here never changes that answer.
 */
record ForwardedTransfers(NodePort node) {
  private static final List<String> PATH = List.of("v1", "admin", "transfers");

  /** Adds an accepted transfer to the holder's response, unless a block already has it. */
  AdminResponse withPendingTransfer(AdminRequest request, AdminResponse response) {
    if (!request.segments().equals(PATH) || response.status() != Status.ACCEPTED.code()) {
      return response;
    }
    ChainKind chain =
        Json.read(request.body().utf8(), RequestApi.TransferRequestJson.class).chain();
    Hash id = Json.read(response.body().utf8(), RequestApi.AcceptedJson.class).id();
    Optional<SignedTransaction> transfer =
        await(node.findTransactionFate(chain, id).exceptionally(late -> Optional.empty()))
            .filter(TransactionFate.Pending.class::isInstance)
            .map(fate -> ((TransactionFate.Pending) fate).transaction());
    return new AdminResponse(response.status(), response.contentType(), response.body(), transfer);
  }

  HolderPort copyingTransfersToMempool(HolderPort holder) {
    return (request, deadline) -> {
      HolderPort.Outcome outcome = holder.forward(request, deadline);
      if (outcome instanceof AdminResponse response && response.transfer().isPresent()) {
        await(node.broadcast(response.transfer().get(), true).handle((result, late) -> true));
      }
      return outcome;
    };
  }
}
