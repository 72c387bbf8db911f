package org.alphadelta.chaos.clients;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * A client's requests about one chain of one node. The methods block, and record what the node
 * says.
 */
record ClientPort(RunContext run, NodeHome node, ChainName chain) {
  private static final Pattern REFUSAL = Pattern.compile("refused by the node: ([a-z-]+):");

  /** The refusals of a node that has not shown the transfer to its mempool. */
  private static final String NO_VERDICT = "overloaded|not-ready|body-too-slow";

  /** Submits a transfer. Returns empty if the node gave no verdict on it. */
  Optional<Event.ClientInformed> submit(long id, SignedTransaction transfer, boolean asksHeight) {
    PublicKey sender = transfer.transaction().sender();
    try {
      broadcast(transfer.canonical());
      return Optional.of(
          new Event.ClientInformed(
              id,
              Reply.ACCEPTED,
              "",
              asksHeight ? recordBalanceAndReadHeight(sender) : OptionalLong.empty()));
    } catch (OperatorError error) {
      Matcher refusal = REFUSAL.matcher(error.lines().getFirst());
      return refusal.lookingAt() && !refusal.group(1).matches(NO_VERDICT)
          ? Optional.of(
              new Event.ClientInformed(
                  id, Reply.REFUSED, refusal.group(1), recordBalanceAndReadHeight(sender)))
          : Optional.empty();
    }
  }

  /** Submits a malformed transfer, and records the answer if the node gives one. */
  void submit(Malformed flaw, Bytes transfer) {
    try {
      broadcast(transfer);
      record(new Event.MalformedAnswered(node.name(), flaw.label(), Reply.ACCEPTED));
    } catch (OperatorError error) {
      if (REFUSAL.matcher(error.lines().getFirst()).lookingAt()) {
        record(new Event.MalformedAnswered(node.name(), flaw.label(), Reply.REFUSED));
      }
    }
  }

  private void broadcast(Bytes transfer) {
    node.member()
        .node()
        .post("/network/transaction/broadcast", "application/octet-stream", transfer);
  }

  /** Returns whether the node has said that the transfer is pending. */
  boolean recordTransferStatus(long id, Transaction transfer) {
    try {
      TransactionStatusJson status = probe().status(transfer.id());
      Reply reply =
          switch (status.status()) {
            case PENDING -> Reply.PENDING;
            case DROPPED -> Reply.DROPPED;
            case INCLUDED, PRUNED -> Reply.INCLUDED;
            case AFTER_SPLIT -> Reply.AFTER_SPLIT;
          };
      record(
          new Event.ClientInformed(
              id,
              reply,
              status.dropped().map(drop -> drop.reason()).orElse(""),
              status
                  .height()
                  .map(OptionalLong::of)
                  .orElseGet(() -> recordBalanceAndReadHeight(transfer.sender()))));
      return reply == Reply.PENDING;
    } catch (OperatorError error) {
      if (error.hasCode("unknown-transaction")) {
        record(
            new Event.ClientInformed(
                id, Reply.UNKNOWN, "", recordBalanceAndReadHeight(transfer.sender())));
      }
      return false;
    }
  }

  /** Returns the node's height, or empty if it does not serve the chain now. */
  OptionalLong recordBalanceAndReadHeight(PublicKey owner) {
    try {
      var entry = probe().account(owner);
      AccountJson account = entry.value().orElse(new AccountJson(0, 0));
      record(
          new Event.BalanceServed(
              node.name(),
              chain,
              entry.height(),
              owner,
              account.balance(),
              OptionalLong.of(account.nextSequence())));
      return OptionalLong.of(entry.height());
    } catch (OperatorError notServed) {
      return OptionalLong.empty();
    }
  }

  void readAndRecordSupply() {
    try {
      SupplyJson total = probe().supply();
      record(
          new Event.SupplyServed(
              node.name(), chain, total.height(), total.accounts(), total.supply()));
    } catch (OperatorError notServed) {
      // After a handover, for example, the node no longer has its old chains.
    }
  }

  private ChainProbe probe() {
    return new ChainProbe(node.member().node(), run.homes().id(chain));
  }

  private void record(Event event) {
    run.loop().execute(() -> run.record(event));
  }
}
