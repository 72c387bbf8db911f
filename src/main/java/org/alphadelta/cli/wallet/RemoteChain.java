package org.alphadelta.cli.wallet;

import java.util.Optional;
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
import org.alphadelta.ledger.Transaction;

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

  /**
   * Returns the fee of a transfer.
   *
   * @param height its block, or empty if it has none yet
   */
  Fee fee(Payload.TransferPublic transfer, Optional<Long> height) {
    String account = path(id, Balance.path(id.kind(), address(transfer.recipient())));
    String before = height.map(at -> "&height=" + (at - 1)).orElse("");
    boolean mayCreate =
        prices.newAccountFee() > 0
            && (height.orElse(2L) < 2 || node.find(account + before).isEmpty());
    return Fee.of(prices, transfer, mayCreate);
  }

  /** Returns the fee of a transaction, if it is a transfer on this chain. */
  Optional<Fee> fee(Transaction transaction, Optional<Long> height) {
    return transaction.chain().equals(id)
            && transaction.payload() instanceof Payload.TransferPublic transfer
        ? Optional.of(fee(transfer, height))
        : Optional.empty();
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
    if (!next.hash().equals(founders)) {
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
