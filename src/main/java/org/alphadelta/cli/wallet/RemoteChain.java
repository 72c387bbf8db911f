package org.alphadelta.cli.wallet;

import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.TransactionJson;
import org.alphadelta.api.json.ChainApi.TransferJson;
import org.alphadelta.api.json.GenesisApi.GenesisJson;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;

/**
 * The Alpha or Delta chain that a node runs now, as a wallet needs it. Requests name the chain's
 * network and generation, so that an upgrade in between cannot switch them to another chain.
 *
 * @param founders the hash of the committee in the chain's genesis
 */
record RemoteChain(NodeHttpClient node, ChainId id, ChainParameters prices, Hash founders) {
  /** Believes the node about its genesis. */
  static RemoteChain of(NodeHttpClient node, ChainKind kind) {
    GenesisJson json = node.get("/network/genesis?chain=" + kind, GenesisJson.class);
    try {
      return new RemoteChain(
          node,
          new ChainId(json.header().network(), json.header().generation(), kind, json.hash()),
          json.parameters().toParameters(),
          json.header().committeeHash());
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(node + " sent an impossible genesis (" + e.getMessage() + ").");
    }
  }

  static RemoteChain of(NodeHttpClient node, Genesis verified) {
    return new RemoteChain(
        node,
        verified.header().chain(),
        verified.parameters().chain(),
        verified.header().committee());
  }

  /** Returns the path of a route below one of a node's chains, with the chain's generation. */
  static String path(ChainId chain, String route) {
    return "/" + chain.network() + route + "?generation=" + chain.generation();
  }

  /** Returns an account as it will be after its transactions in the node's mempool. */
  AccountJson available(PublicKey owner) {
    return node.get(
        path(id, "/" + id.kind() + "/mempool/account/" + address(owner)), AccountJson.class);
  }

  /** Returns the fee of a transfer that is not in a block yet. */
  Fee fee(Payload.TransferPublic transfer) {
    return Fee.of(
        prices, transfer, prices.newAccountFee() > 0 && node.find(recipient(transfer)).isEmpty());
  }

  /**
   * Returns the fee of a transaction, if it is a transfer on this chain.
   *
   * @param height its block, or empty if it has none yet
   */
  Optional<Fee> fee(SignedTransaction signed, Optional<Long> height) {
    return signed.transaction().chain().equals(id)
            && signed.transaction().payload() instanceof Payload.TransferPublic transfer
        ? Optional.of(
            height.map(at -> paid(signed.id(), transfer, at)).orElseGet(() -> fee(transfer)))
        : Optional.empty();
  }

  /** Returns the exact fee, or both possible fees if the node no longer has the earlier state. */
  private Fee paid(Hash transaction, Payload.TransferPublic transfer, long height) {
    Fee most = Fee.of(prices, transfer, true);
    if (most.forNewAccount() == 0) {
      return most;
    }
    // Without a proof, an absent account and a pruned state would both be status 404.
    record Entry(Optional<AccountJson> value) {}
    String before = recipient(transfer) + "&proof=true&height=" + (height - 1);
    try {
      return most.paid(
          node.get(before, Entry.class).value().isEmpty()
              && isFirstToName(address(transfer.recipient()), transaction, height));
    } catch (OperatorError unavailable) {
      return most;
    }
  }

  /** Returns whether no earlier transaction of the same block has created this account. */
  private boolean isFirstToName(Address account, Hash transaction, long height) {
    record Block(List<TransactionJson> transactions) {}
    return node
        .get(path(id, "/" + id.kind() + "/block/" + height), Block.class)
        .transactions()
        .stream()
        .takeWhile(earlier -> !earlier.id().equals(transaction))
        .noneMatch(
            earlier ->
                earlier.sender().equals(account)
                    || (earlier.payload() instanceof TransferJson paid
                        && paid.recipient().equals(account)));
  }

  private String recipient(Payload.TransferPublic transfer) {
    return path(id, Balance.path(id.kind(), address(transfer.recipient())));
  }

  /** Fails with exit code 3 if the chain has ended. Warns if it has been upgraded, but goes on. */
  void requireRunning(Shell shell) {
    record Next(Hash hash, int size) {}
    Next next = node.get(path(id, "/" + id.kind() + "/committee/latest"), Next.class);
    if (next.size() == 0) {
      throw OperatorError.no(
          id
              + " has ended in an upgrade. Sign the transfer for the new chain, once a node runs it.");
    }
    // A validator change also replaces the founders, so only the split shows an upgrade.
    Address anybody = address(PublicKey.of(new byte[PublicKey.LENGTH]));
    if (!next.hash().equals(founders) && Balance.believed(node, id.kind(), anybody).isUpgraded()) {
      shell.say(
          "warning: "
              + id
              + " has been upgraded, and only the validators that stayed continue it. This transfer"
              + " does not count on the new chain.");
    }
  }

  /** Returns whether an upgrade has led from {@code earlier} to this chain. */
  boolean succeeds(ChainId earlier) {
    return earlier.network() == id.network()
        ? earlier.generation() < id.generation()
        : RemoteGenesis.upgrades(node).stream()
            .map(UpgradeCertificates::source)
            .anyMatch(source -> source.chain(earlier.kind()).equals(earlier));
  }

  Address address(PublicKey key) {
    return new Address(id.network(), key);
  }
}
