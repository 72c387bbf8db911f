package org.alphadelta.operator.wallet;

import java.util.Optional;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.node.api.json.StateApi.ProofJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.protocol.ledger.state.Mappings;

/**
 * An account on one chain, after the newest block that a node has shown.
 *
 * @param account empty if the address has no account
 * @param header the block; empty if the chain has none yet
 * @param isAfterSplit whether an earlier block has changed the committee in an upgrade
 */
public record Balance(
    Optional<AccountJson> account, Optional<Header> header, boolean isAfterSplit) {
  /** Verifies the node's answer from a trusted genesis. Fails with exit code 3 if it is false. */
  static Balance fetchVerified(RemoteProofs proofs, ChainKind kind, Address address) {
    ProvenEntry entry = proofs.fetchProvenEntry(proofs.accountKey(kind, address.key()));
    return new Balance(
        entry.json().value().map(AccountJson.class::cast),
        entry.header(),
        entry.split().filter(split -> split.header().height() < entry.height()).isPresent());
  }

  /** Takes the node's word. It asks for a proof only because that answer also covers absence. */
  static Balance fetchUnverified(NodeHttpClient node, ChainKind kind, Address address) {
    record Entry(long height, Optional<AccountJson> value, ProofJson proof) {}
    Entry entry = node.get("/network" + accountUrlPath(kind, address) + "?proof=true", Entry.class);
    Optional<Header> header =
        Optional.of(entry.height())
            .filter(height -> height > 0)
            .map(height -> node.get("/network/" + kind + "/block/" + height, BlockJson.class))
            .map(block -> RemoteGenesis.decode(block.header().canonical(), Header.CODEC));
    return new Balance(entry.value(), header, entry.proof().split().isPresent());
  }

  /** Returns the path of an account in the REST API, without the network in front. */
  public static String accountUrlPath(ChainKind kind, Address address) {
    return "/program/" + Mappings.program(kind) + "/mapping/" + Mappings.ACCOUNT + "/" + address;
  }

  public long credits() {
    return account.map(AccountJson::balance).orElse(0L);
  }

  public long nextSequence() {
    return account.map(AccountJson::nextSequence).orElse(0L);
  }

  public long height() {
    return header.map(Header::height).orElse(0L);
  }

  /** Returns whether validators have left this chain for a newer one. */
  public boolean isFromUpgradedChain() {
    return isAfterSplit || header.filter(last -> last.upgrade().isPresent()).isPresent();
  }
}
