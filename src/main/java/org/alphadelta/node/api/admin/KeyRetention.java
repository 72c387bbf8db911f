package org.alphadelta.node.api.admin;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.KeyNeedJson;
import org.alphadelta.node.api.json.ValidatorApi.OwnKeyJson;
import org.alphadelta.node.api.json.ValidatorApi.OwnKeysJson;
import org.alphadelta.node.api.routes.NodeClient;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * Finds the reasons to keep each of a validator's private keys. Destroying a key is final, so
 * whatever this node does not know yet counts as a reason.
 *
 * @param own the validator's keys, oldest first
 * @param followed all chains that this node follows, including the source chains of an upgrade
 */
record KeyRetention(
    List<PublicKey> own,
    LedgerView alpha,
    Optional<LedgerView> delta,
    List<LedgerView> followed,
    Optional<ServedGenesis> genesis,
    boolean isBehind) {

  static KeyRetention read(NodeClient client, LedgerView alpha, List<PublicKey> own) {
    NodeStatus status = client.status();
    List<LedgerView> followed =
        status.chains().stream()
            .filter(chain -> !chain.concluded() && chain.activity() != Activity.ARCHIVED)
            .flatMap(chain -> client.findView(PairSelector.of(chain.pair()), chain.kind()).stream())
            .toList();
    return new KeyRetention(
        own,
        alpha,
        client.findSiblingChain(alpha.chain(), ChainKind.DELTA),
        followed,
        await(client.node().genesis()),
        status.conditions().stream().anyMatch(one -> one.code() == ConditionCode.NODE_BEHIND));
  }

  OwnKeysJson toJson() {
    return new OwnKeysJson(Json.mapList(own, key -> new OwnKeyJson(key, reasonsToKeep(key))));
  }

  private List<KeyNeedJson> reasonsToKeep(PublicKey key) {
    if (alpha.nextCommittee().contains(key)) {
      return List.of(membershipReason(alpha));
    }
    if (!isSuperseded(key)) {
      return List.of(
          new KeyNeedJson(
              "unused", "it is in no committee yet, but a change or an upgrade may name it"));
    }
    return Stream.of(
            followed.stream()
                .filter(chain -> chain.nextCommittee().contains(key))
                .map(KeyRetention::membershipReason),
            reasonIf(
                !hasLeftDeltaCommittee(key),
                "delta",
                "Delta has not made the change yet; keep the node running"),
            proposalReasons(key),
            reasonIf(
                !owesNoGenesisAttestation(key),
                "attestation",
                "its attestation of the genesis is not stored; restart the node with this key, and see 'adn status'"),
            Stream.concat(Stream.of(alpha), delta.stream())
                .flatMap(chain -> balanceReasons(chain, key)),
            reasonIf(
                key.equals(own.getLast()),
                "last-key",
                "a validator's node needs one key to start; set adn.role = observer as the last step"),
            reasonIf(isBehind, "behind", "this node is behind; ask again when it has caught up"))
        .flatMap(retention -> retention)
        .toList();
  }

  /** A key that left before an upgrade is known only by a later key that these chains name. */
  private boolean isSuperseded(PublicKey key) {
    return own.subList(own.indexOf(key), own.size()).stream()
        .anyMatch(
            one ->
                alpha.nextCommittee().contains(one)
                    || changes().findChangeThatRemoved(one).isPresent());
  }

  /** Delta's committee does not tell, because Delta may not even have admitted the key yet. */
  private boolean hasLeftDeltaCommittee(PublicKey key) {
    return delta.isPresent()
        && changes().findChangeThatRemoved(key).stream()
            .allMatch(
                end ->
                    changes()
                        .lastDeltaHeightBeforeChange(end, delta.get().committees())
                        .isPresent());
  }

  private boolean owesNoGenesisAttestation(PublicKey key) {
    return genesis
        .filter(
            served ->
                !served.pair().committee().keys(Role.GOVERNOR).contains(key)
                    || served.attestations().stream()
                        .anyMatch(one -> one.attestation().governor().equals(key)))
        .isPresent();
  }

  private Stream<KeyNeedJson> proposalReasons(PublicKey key) {
    GovernanceState state = alpha.state().governance();
    return Stream.concat(state.openProposals().stream(), state.approvedProposal().stream())
        .filter(one -> one.terms().successor().contains(key))
        .map(
            one ->
                new KeyNeedJson(
                    "proposal",
                    "an upgrade names it in the new committee; see 'adn proposal show "
                        + one.id().brief()
                        + "'"));
  }

  private Stream<KeyNeedJson> balanceReasons(LedgerView chain, PublicKey key) {
    Optional<PublicKey> current = own.stream().filter(alpha.nextCommittee()::contains).findFirst();
    boolean isNew = current.map(chain.state()::account).orElse(Account.EMPTY).equals(Account.EMPTY);
    // Credits that do not cover the fee cannot be moved.
    var plain = new Payload.TransferPublic(current.orElse(key), 1);
    long amount = chain.state().account(key).balance() - plain.fee(chain.parameters(), isNew);
    String to =
        current.map(one -> new Address(alpha.chain().network(), one).toString()).orElse("ADDRESS");
    String kind = chain.chain().kind().label();
    return reasonIf(
        amount > 0,
        "credits",
        lenientFormat(
            "it has credits on %s; run: adn tx transfer --home %s --from %s --chain %s --to %s --amount %s --wait",
            kind,
            KeyNeedJson.HOME_DIR,
            new Address(alpha.chain().network(), key),
            kind,
            to,
            amount));
  }

  private ValidatorChanges changes() {
    return alpha.state().governance().changes();
  }

  private static KeyNeedJson membershipReason(LedgerView view) {
    ChainId chain = view.chain();
    return new KeyNeedJson(
        "committee",
        lenientFormat(
            "it is in the committee of %s g%s %s",
            chain.network(), chain.generation(), chain.kind()));
  }

  private static Stream<KeyNeedJson> reasonIf(boolean applies, String code, String sentence) {
    return applies ? Stream.of(new KeyNeedJson(code, sentence)) : Stream.empty();
  }
}
