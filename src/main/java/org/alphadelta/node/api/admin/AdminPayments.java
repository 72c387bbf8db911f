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
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.node.api.routes.ChainRoutes;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.IndexUnavailable;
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
 *   <li>It is idempotent, so the chain keeps a receipt. A receipt belongs to one sender, and ends
 *       with an upgrade that does not inherit the accounts. The node therefore fills in the sender
 *       and the genesis only where no earlier attempt can have meant others.
 * </ul>
 */
record AdminPayments(NodePort node) {
  private static final String UNSAFE = "unsafe-to-repeat";

  /** A refusal cannot speak for an attempt that another machine, or a peer, still holds. */
  private static final String EARLIER_ATTEMPT =
      "if this order was sent before, that attempt may still pay, so repeat it only unchanged";

  AdminCommand.Transfer parseOrder(Call call) {
    TransferRequestJson transfer = call.parseBody(TransferRequestJson.class);
    Optional<PublicKey> sender =
        transfer.from().map(text -> Call.parseKey("from", node.network(), text));
    Optional<Long> sequence =
        transfer.sequence().map(number -> requireAtLeast(0, "sequence", number));
    TransferPublic terms = parsePayload(transfer);
    if (!terms.idempotent()) {
      requireAllFields(transfer);
    }
    return new AdminCommand.Transfer(
        transfer.chain(),
        new Address(node.network(), terms.recipient()),
        terms,
        transfer.maxFee().isPresent(),
        sender,
        sequence,
        transfer.genesisHash());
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
    CommandResult result =
        await(node.view(PairSelector.RUNNING, order.chain()))
            .map(view -> submitUnlessPaid(order, view, deadline))
            .orElseGet(() -> CommandResult.notReady("The chain is not open on this node yet."));
    return result instanceof CommandResult.Refused refused
        ? Problem.of(Refusals.status(refused.code()), refused).withHint(EARLIER_ATTEMPT).toAnswer()
        : ChainRoutes.toResponse(result, id -> isTransactionAfterSplit(order.chain(), id));
  }

  private CommandResult submitUnlessPaid(
      AdminCommand.Transfer order, LedgerView view, RequestDeadline deadline) {
    Optional<PublicKey> sender = order.sender().or(() -> findOnlySender(view));
    if (sender.isEmpty()) {
      return CommandResult.notReady(
          "This node has no validator key, or its remote signer has not connected yet.");
    }
    Hash genesis = order.genesis().orElseGet(() -> requireAllReceipts(view, sender.get()));
    TransferPublic terms =
        order.hasMaxFee() ? order.terms() : order.terms().withMaxFee(fee(order.terms(), view));
    if (order.sequence().isPresent() && genesis.equals(view.chain().genesis())) {
      Hash id = new Transaction(view.chain(), sender.get(), order.sequence().get(), terms).id();
      // A caller that is told of a wrong sequence number would pay again with the next one.
      if (isKnownToBeIncluded(id, view)) {
        return new CommandResult.Accepted(id);
      }
    }
    Draft draft = new Draft(Optional.of(genesis), sender, order.sequence(), terms);
    return await(node.signAndSubmit(order.chain(), draft, deadline));
  }

  private static boolean isKnownToBeIncluded(Hash id, LedgerView view) {
    try {
      return view.heightOf(id).isPresent();
    } catch (IndexUnavailable unknown) {
      return false;
    }
  }

  /** Returns the validator's key, if it is known. Refuses the order if there was an earlier key. */
  private Optional<PublicKey> findOnlySender(LedgerView view) {
    Optional<ValidatorKeys> keys = node.keys().filter(own -> !own.mayBeIncomplete());
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    PublicKey current = keys.get().current().publicKey();
    PublicKey first = view.nextCommittee().id(keys.get().all().getFirst().publicKey()).firstKey();
    if (!first.equals(current)) {
      throw unsafe(
          "This validator has changed its key, and each key could pay this order once. Add \"from\" (in a command, --from): %s for a new order, or %s if any machine may have taken it before.",
          new Address(node.network(), current), new Address(node.network(), first));
    }
    return Optional.of(current);
  }

  /**
   * Returns a chain's genesis hash. Refuses the order unless the sender's receipts go back to the
   * founding of the network. A relaunch is no founding: it gives every validator a new key.
   */
  private Hash requireAllReceipts(LedgerView view, PublicKey sender) {
    GenesisHeader origin = findOriginOfReceipts(view, sender);
    if (origin.predecessor().isPresent() || isKnownRelaunch(origin)) {
      throw unsafe(
          "The node cannot tell whether an earlier chain or key has paid this order. Add \"genesis_hash\": %s for a new order. If the order was sent before this chain began, first look for its receipt on the earlier chain.",
          view.chain().genesis().hex());
    }
    return view.chain().genesis();
  }

  /** Follows the known upgrades back for as long as they have kept the accounts and the sender. */
  private GenesisHeader findOriginOfReceipts(LedgerView view, PublicKey sender) {
    GenesisHeader origin = view.genesis().header();
    if (!origin.inheritsAccounts()) {
      return origin;
    }
    List<UpgradeCertificate> known =
        await(node.genesis()).map(ServedGenesis::certificates).orElse(List.of());
    for (UpgradeCertificate upgrade : Succession.oldestFirst(known).reversed()) {
      if (origin.inheritsAccounts()
          && origin.predecessor().equals(Optional.of(upgrade.source().hash()))
          && !mayHideEarlierKey(upgrade, sender)) {
        origin = upgrade.source();
      }
    }
    return origin;
  }

  /** A key that an upgrade brings in, or gives a new identity, may have replaced another. */
  private static boolean mayHideEarlierKey(UpgradeCertificate upgrade, PublicKey key) {
    return upgrade
        .terms()
        .successor()
        .member(key)
        .filter(member -> upgrade.committee().key(member.id()).isEmpty())
        .isPresent();
  }

  /** Only its parameters show a relaunch, so the node must still have that chain. */
  private boolean isKnownRelaunch(GenesisHeader genesis) {
    var pair = new PairSelector(Optional.of(genesis.network()), Optional.of(genesis.generation()));
    return await(node.view(pair, genesis.kind()))
        .flatMap(view -> view.genesis().parameters().stored())
        .flatMap(AccountsRoot::restart)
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
  private boolean isTransactionAfterSplit(ChainKind kind, Hash id) {
    return node.feed().chains().reversed().stream()
        .filter(chain -> chain.wasCurrent() && chain.view().chain().kind() == kind)
        .limit(1)
        .anyMatch(chain -> chain.view().wasNotIncludedBySplit(id));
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
