package org.alphadelta.node.api.admin;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * Decides whether the node may fill in the sender and the genesis of an idempotent order. A receipt
 * belongs to one key, and ends with an upgrade that does not inherit the accounts. So the node
 * fills them in only if it knows that no earlier attempt can have meant others. Orders from the
 * admin port and from {@code adn tx transfer} pass the same checks.
 *
 * @param alpha the newest Alpha that the node has open
 */
record OrderGuard(NodePort node, ValidatorKeys keys, LedgerView alpha) {
  /** Returns the guard, or empty if the node has no validator key, or no Alpha yet. */
  static Optional<OrderGuard> of(NodePort node) {
    return node.keys()
        .flatMap(
            own ->
                findNewestView(node, ChainKind.ALPHA).map(view -> new OrderGuard(node, own, view)));
  }

  /** Returns the running chain, or its source while an upgrade has yet to open it. */
  static Optional<LedgerView> findNewestView(NodePort node, ChainKind kind) {
    return await(node.view(PairSelector.RUNNING, kind)).or(() -> node.feed().findLastRun(kind));
  }

  PublicKey currentKey() {
    return keys.current().publicKey();
  }

  /** Returns every key of the validator that this node knows of, also lost ones. */
  List<PublicKey> listKeys() {
    Stream<PublicKey> named =
        findIdentity().stream()
            .flatMap(
                id ->
                    Stream.concat(
                        Stream.of(id.firstKey()),
                        listCommittees().stream().flatMap(one -> one.key(id).stream())));
    return Stream.concat(named, keys.all().stream().map(Signer::publicKey)).distinct().toList();
  }

  private List<Committee> listCommittees() {
    return alpha.committees().committeesFrom(0);
  }

  private Optional<ValidatorId> findIdentity() {
    return listCommittees().reversed().stream()
        .flatMap(one -> keys.findSignerIn(one).map(key -> one.id(key.publicKey())).stream())
        .findFirst();
  }

  /**
   * Returns why another key of the validator may have paid an order unseen, and what to add.
   *
   * @param since the generation of the running network before which the order did not exist
   */
  Optional<String> findDoubtAboutSender(Optional<Integer> since) {
    if (keys.mayBeIncomplete()) {
      return Optional.of("The signer has not named its keys yet. Try again when it is connected.");
    }
    Optional<ValidatorId> identity = findIdentity();
    if (identity.isEmpty()) {
      return demandSender(
          "This node's key is in no committee that the node knows, so it may replace a key that has paid this order.",
          "the earlier key");
    }
    PublicKey first = identity.get().firstKey();
    if (!first.equals(currentKey()) && !seesPaymentsOfAllKeys()) {
      return demandSender(
          "This validator has changed its key, and each key could pay this order once.",
          new Address(node.network(), first));
    }
    return hasSameIdentitySince(identity.get(), since)
        ? Optional.empty()
        : demandSender(
            "An upgrade or a relaunch may have given this validator a new key, and each key could pay this order once.",
            "the earlier key");
  }

  private Optional<String> demandSender(String reason, Object earlier) {
    return Optional.of(
        lenientFormat(
            "%s Add \"from\" (in a command, --from): %s for a new order, or %s if any machine may have taken it before.",
            reason, new Address(node.network(), currentKey()), earlier));
  }

  /**
   * A lone node that has rotated its key has signed every attempt itself, and its newest blocks
   * have all receipts. With a shared signer, an attempt may wait on another machine.
   */
  private boolean seesPaymentsOfAllKeys() {
    if (keys.maySignElsewhere() || !listKeys().stream().allMatch(keys::holds)) {
      return false;
    }
    NodeStatus status = await(node.status());
    return status.chains().stream()
            .filter(chain -> status.pair().equals(Optional.of(chain.pair())))
            .filter(chain -> chain.freshness().isCurrent())
            .count()
        == ChainKind.values().length;
  }

  /** Follows the upgrades back, as far as an order can come from. */
  private boolean hasSameIdentitySince(ValidatorId identity, Optional<Integer> since) {
    GenesisHeader origin = alpha.genesis().header();
    while (!isFirstChainOfOrder(origin, since)) {
      if (origin.predecessor().isEmpty()) {
        // A relaunch gives every validator a new key.
        return node.isKnownFounding(origin.hash());
      }
      Optional<UpgradeCertificate> upgrade = findUpgradeTo(origin);
      if (upgrade.isEmpty()) {
        return false;
      }
      if (upgrade.get().source().network() != origin.network() && !origin.inheritsAccounts()) {
        return true; // Other credits have paid there.
      }
      if (upgrade.get().committee().key(identity).isEmpty()) {
        // A newcomer may replace a validator that the upgrade has left out.
        return upgrade.get().terms().successor().key(identity).isEmpty();
      }
      origin = upgrade.get().source();
    }
    return true;
  }

  private boolean isFirstChainOfOrder(GenesisHeader genesis, Optional<Integer> since) {
    return genesis.network() == alpha.chain().network()
        && since.filter(first -> genesis.generation() <= first).isPresent();
  }

  /**
   * Returns why the running chain may lack the receipt of an order without a genesis hash, and what
   * to add.
   */
  Optional<String> findDoubtAboutChain(ChainId running) {
    GenesisHeader origin = alpha.genesis().header();
    while (origin.inheritsAccounts()) {
      Optional<UpgradeCertificate> upgrade = findUpgradeTo(origin);
      if (upgrade.isEmpty()) {
        break;
      }
      origin = upgrade.get().source();
    }
    return origin.predecessor().isEmpty()
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "The node cannot tell whether an earlier chain has paid this order. Add \"genesis_hash\": %s for a new order. If the order was sent before this chain began, first look for its receipt on the earlier chain.",
                running.genesis().hex()));
  }

  private Optional<UpgradeCertificate> findUpgradeTo(GenesisHeader target) {
    return await(node.genesis()).map(ServedGenesis::certificates).orElse(List.of()).stream()
        .filter(upgrade -> target.predecessor().equals(Optional.of(upgrade.source().hash())))
        .findFirst();
  }
}
