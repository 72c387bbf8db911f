package org.alphadelta.node.api.admin;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.node.api.http.RouteTable.await;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.RequestApi.SenderJson;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.node.api.routes.ChainRoutes;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Takes payment orders on the admin port. An order pays at most once, however often it is sent, and
 * to whichever machine of the validator. No node need remember it for that, because it has one of
 * two forms:
 *
 * <ul>
 *   <li>It names every field of its transaction, which the chain executes once.
 *   <li>It is idempotent, so the chain keeps a receipt. The {@link OrderGuard} decides whether it
 *       may leave out the sender and the genesis. Unless it fixes its sequence number, the node
 *       keeps it until it is paid.
 * </ul>
 */
record AdminPayments(NodePort node) {
  private static final String UNSAFE = "unsafe-to-repeat";

  /** A refusal cannot speak for an attempt that another machine, or a peer, still holds. */
  private static final String EARLIER_ATTEMPT =
      "if this order was sent before, that attempt may still pay, so repeat it only unchanged";

  private static final CommandResult.Refused KEYS_UNKNOWN =
      new CommandResult.Refused(
          Rejection.of(
              CommandResult.NOT_READY,
              "This node has no validator key, has not opened Alpha, or its signer has not connected yet."));

  AdminCommand.Transfer parseOrder(Call call) {
    TransferRequestJson transfer = call.parseBody(TransferRequestJson.class);
    Optional<PublicKey> sender =
        transfer.from().map(text -> Call.parseKey("from", node.network(), text));
    Optional<Long> sequence =
        transfer.sequence().map(number -> requireAtLeast(0, "sequence", number));
    Optional<Long> firstSequence =
        transfer.firstSequence().map(number -> requireAtLeast(0, "first_sequence", number));
    TransferPublic terms = parsePayload(transfer);
    if (firstSequence.isPresent() && (sequence.isPresent() || !terms.idempotent())) {
      throw Problem.malformed(
              "first_sequence",
              "an order that is signed once",
              "an idempotent order without sequence")
          .toException();
    }
    if (!terms.idempotent()) {
      requireAllFields(transfer);
    }
    // An order that is meant for the old chain must never be carried to the new one.
    boolean afterSplit = call.queryFlag(LeftBehind.AFTER_SPLIT);
    return new AdminCommand.Transfer(
        transfer.chain(),
        new Address(node.network(), terms.recipient()),
        terms,
        transfer.maxFee().isPresent(),
        sender,
        sequence.or(() -> firstSequence),
        transfer.genesisHash(),
        terms.idempotent() && sequence.isEmpty() && !afterSplit,
        afterSplit);
  }

  private static void requireAllFields(TransferRequestJson transfer) {
    List<String> missing = new ArrayList<>();
    ImmutableMap.of(
            "from",
            transfer.from(),
            "sequence",
            transfer.sequence(),
            "max_fee",
            transfer.maxFee(),
            "genesis_hash",
            transfer.genesisHash())
        .forEach(
            (name, value) -> {
              if (value.isEmpty()) {
                missing.add(name);
              }
            });
    if (!missing.isEmpty()) {
      throw unsafe(
          "This order would pay again if it were repeated. Add \"idempotent\": true and a \"nonce\" of 32 hexadecimal digits that names this payment, or add %s.",
          String.join(", ", missing));
    }
  }

  Answer pay(AdminCommand.Transfer order, RequestDeadline deadline) {
    // A node that starts knows its split only once it has a view.
    Optional<LedgerView> newest = OrderGuard.findNewestView(node, order.chain());
    if (newest.isPresent() && !order.afterSplit() && LeftBehind.isLeft(node, order.chain())) {
      return LeftBehind.paymentProblem().toAnswer();
    }
    CommandResult result =
        newest
            .map(view -> submitUnlessPaid(order, view, deadline))
            .orElseGet(() -> CommandResult.notReady("The chain is not open on this node yet."));
    return result instanceof CommandResult.Refused refused
        ? Problem.of(Refusals.status(refused.code()), refused).withHint(EARLIER_ATTEMPT).toAnswer()
        : ChainRoutes.toResponse(result, id -> isPaidAfterSplit(order, id));
  }

  /** Says from which key the validator pays, and whether an idempotent order must name it. */
  Answer serveSender(Call call) {
    Optional<Integer> since =
        call.queryParam("key_since")
            .map(text -> (int) Call.parseNumber("key_since", text, 0, Integer.MAX_VALUE));
    if (node.keys().isEmpty()) {
      throw Problem.of(
              Status.CONFLICT,
              new CommandResult.Refused(
                  Rejection.of(
                      "no-validator-key", "This node has no validator key. Pay with --key FILE.")))
          .toException();
    }
    OrderGuard guard =
        OrderGuard.of(node)
            .orElseThrow(() -> Problem.of(Status.UNAVAILABLE, KEYS_UNKNOWN).toException());
    return Answer.ok(
        new SenderJson(
            guard.currentKey(),
            guard.listKeys(),
            guard.findDoubtAboutSender(since),
            isUpgrading(ChainKind.ALPHA)));
  }

  private CommandResult submitUnlessPaid(
      AdminCommand.Transfer order, LedgerView view, RequestDeadline deadline) {
    Optional<OrderGuard> guard = OrderGuard.of(node);
    if (order.terms().idempotent()) {
      if (guard
          .filter(known -> order.sender().isPresent() || !known.keys().mayBeIncomplete())
          .isEmpty()) {
        return KEYS_UNKNOWN;
      }
      Optional<Rejection> refusal = checkUnpaid(order, guard.get(), view);
      if (refusal.isPresent()) {
        return new CommandResult.Refused(refusal.get());
      }
    }
    PublicKey sender = order.sender().orElseGet(() -> guard.orElseThrow().currentKey());
    Hash genesis = order.genesis().orElse(view.chain().genesis());
    TransferPublic terms =
        order.hasMaxFee() ? order.terms() : order.terms().withMaxFee(fee(order.terms(), view));
    if (order.sequence().isPresent() && genesis.equals(view.chain().genesis())) {
      Hash id = new Transaction(view.chain(), sender, order.sequence().get(), terms).id();
      // A caller that is told of a wrong sequence number would pay again with the next one.
      if (isKnownToBeIncluded(id, view)) {
        return new CommandResult.Accepted(id);
      }
    }
    if (order.isKept() && isUpgrading(order.chain()) && !crossesUpgrade(order)) {
      return CommandResult.notReady(
          "The chain has split, and this order cannot be carried to the new one. Decide again when that runs.");
    }
    Draft draft =
        new Draft(
            Optional.of(genesis), Optional.of(sender), order.sequence(), terms, order.isKept());
    return await(node.signAndSubmit(order.chain(), draft, deadline));
  }

  private static boolean isKnownToBeIncluded(Hash id, LedgerView view) {
    try {
      return view.heightOf(id).isPresent();
    } catch (IndexUnavailable unknown) {
      return false;
    }
  }

  /**
   * Looks for a receipt under all known keys, also lost ones. Without one, it throws if the order
   * lacks a field that the guard demands.
   */
  private Optional<Rejection> checkUnpaid(
      AdminCommand.Transfer order, OrderGuard guard, LedgerView view) {
    Optional<Receipt> receipt =
        guard.listKeys().stream()
            // An exact order may be the paid transaction itself, which is answered as accepted.
            .filter(key -> order.sequence().isEmpty() || !guard.keys().holds(key))
            .flatMap(key -> view.state().receipt(key, order.terms().nonce()).stream())
            .filter(
                found -> !found.chain().equals(view.chain()) || !view.isAfterSplit(found.height()))
            .findFirst();
    if (receipt.isPresent()) {
      return receipt.map(LedgerRejections::nonceUsed);
    }
    Optional<Integer> since =
        order
            .genesis()
            .filter(view.chain().genesis()::equals)
            .map(any -> view.chain().generation());
    Optional<String> doubt =
        order.genesis().isEmpty() ? guard.findDoubtAboutChain(view.chain()) : Optional.empty();
    if (doubt.isEmpty() && order.sender().isEmpty()) {
      doubt = guard.findDoubtAboutSender(since);
    }
    if (doubt.isPresent()) {
      throw unsafe("%s", doubt.get());
    }
    return Optional.empty();
  }

  private boolean isUpgrading(ChainKind kind) {
    return node.standing(kind) == ChainStanding.UPGRADING;
  }

  /** Returns whether the approved upgrade of the newest Alpha lets an order be paid after it. */
  private boolean crossesUpgrade(AdminCommand.Transfer order) {
    return order.terms().lastValidHeight() == 0
        && node.feed()
            .findLastRun(ChainKind.ALPHA)
            .flatMap(alpha -> alpha.state().governance().approvedProposal())
            .map(Proposal::terms)
            .filter(terms -> terms.targetNetwork() == node.network())
            .filter(terms -> terms.alphaHeader().inheritsAccounts())
            .isPresent();
  }

  private static ProblemException unsafe(String advice, Object... values) {
    return Problem.of(Status.BAD_REQUEST, UNSAFE, lenientFormat(advice, values), "").toException();
  }

  private static long fee(TransferPublic transfer, LedgerView view) {
    return transfer.fee(
        view.parameters(), view.state().findAccount(transfer.recipient()).isEmpty());
  }

  /** Asks no actor, because the answer to an accepted transfer must not fail. */
  private boolean isPaidAfterSplit(AdminCommand.Transfer order, Hash id) {
    boolean awaitsNewChain =
        order.isKept() && node.standing(order.chain()) != ChainStanding.STAYING;
    return !awaitsNewChain
        && node.feed()
            .findLastRun(order.chain())
            .filter(view -> view.wasNotIncludedBySplit(id))
            .isPresent();
  }

  private TransferPublic parsePayload(TransferRequestJson transfer) {
    long amount = requireAtLeast(1, "amount", transfer.amount());
    PublicKey recipient = Call.parseKey("to", node.network(), transfer.to());
    Bytes memo = transfer.memo().orElse(Bytes.EMPTY);
    if (memo.length() > TransferPublic.MAX_MEMO_BYTES) {
      throw Problem.malformed(
              "memo",
              memo.length() + " bytes",
              "at most " + TransferPublic.MAX_MEMO_BYTES + " bytes")
          .toException();
    }
    Bytes nonce = transfer.nonce().orElse(Bytes.EMPTY);
    boolean idempotent = transfer.idempotent().orElse(false);
    if ((idempotent || !nonce.isEmpty()) && nonce.length() != TransferPublic.NONCE_BYTES) {
      throw Problem.malformed(
              "nonce", nonce.length() + " bytes", TransferPublic.NONCE_BYTES + " bytes")
          .toException();
    }
    long lastValidHeight =
        requireAtLeast(0, "last_valid_height", transfer.lastValidHeight().orElse(0L));
    long maxFee = requireAtLeast(0, "max_fee", transfer.maxFee().orElse(0L));
    return new TransferPublic(recipient, amount, memo, nonce, lastValidHeight, idempotent, maxFee);
  }

  private static long requireAtLeast(long least, String name, long value) {
    return Call.parseNumber(name, Long.toString(value), least, Long.MAX_VALUE);
  }
}
