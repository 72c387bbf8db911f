package org.alphadelta.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransferJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.protocol.ledger.state.Account;

/**
 * The accounts that a chain must have after some blocks. The arithmetic is independent of the
 * node's execution, and uses no clock or network.
 *
 * @param prices the chain parameters, of which only the fees are used
 * @param transfers the number of transfers since the first genesis
 * @param fees the credits that those transfers have paid as fees
 */
public record Balances(
    SortedMap<PublicKey, Account> accounts, ParametersJson prices, long transfers, long fees) {
  /** Returns the accounts that a genesis lists. */
  public static Balances of(GenesisJson genesis) {
    SortedMap<PublicKey, Account> listed = new TreeMap<>();
    genesis.accounts().forEach(a -> listed.put(a.address().key(), new Account(a.balance(), 0)));
    return new Balances(listed, genesis.parameters(), 0, 0);
  }

  /**
   * Applies the transactions of these blocks in order.
   *
   * @throws MissionFailed if a transaction repeats or skips a sequence number, or is not covered
   */
  public Balances after(List<BlockJson> blocks) {
    SortedMap<PublicKey, Account> next = new TreeMap<>(accounts);
    long count = transfers;
    long paid = fees;
    for (BlockJson block : blocks) {
      for (TransactionJson transaction : block.transactions()) {
        if (transaction.payload() instanceof TransferJson transfer) {
          paid += transfer(next, transaction, transfer);
          count++;
        } else {
          charge(next, transaction, 0);
        }
      }
    }
    return new Balances(next, prices, count, paid);
  }

  /** Applies a transfer and returns its fee. */
  private long transfer(
      Map<PublicKey, Account> all, TransactionJson transaction, TransferJson transfer) {
    PublicKey recipient = transfer.recipient().key();
    long fee =
        prices.transferFee()
            + prices.memoByteFee() * transfer.memo().map(Bytes::length).orElse(0)
            + (all.containsKey(recipient) ? 0 : prices.newAccountFee())
            + (transfer.idempotent().orElse(false) ? prices.newAccountFee() : 0);
    charge(all, transaction, transfer.amount() + fee);
    Account before = all.getOrDefault(recipient, Account.EMPTY);
    all.put(recipient, new Account(before.balance() + transfer.amount(), before.nextSequence()));
    return fee;
  }

  private static void charge(Map<PublicKey, Account> all, TransactionJson transaction, long cost) {
    PublicKey sender = transaction.sender().key();
    Account before = all.getOrDefault(sender, Account.EMPTY);
    if (transaction.sequence() != before.nextSequence() || cost > before.balance()) {
      throw new MissionFailed(
          "a block holds transaction %d of %s, which costs %d credits, but the sender has %s"
              .formatted(transaction.sequence(), transaction.sender(), cost, text(before)));
    }
    all.put(sender, new Account(before.balance() - cost, before.nextSequence() + 1));
  }

  /** Returns the sum of all balances, in credits. */
  public long supply() {
    return supply(accounts);
  }

  private static long supply(Map<PublicKey, Account> all) {
    return all.values().stream().mapToLong(Account::balance).sum();
  }

  /**
   * Compares the accounts that a node shows with these. Returns one line for a supply that differs,
   * and one for each account that differs, is missing or should not exist.
   */
  public List<String> differences(Map<PublicKey, Account> shown) {
    List<String> lines = new ArrayList<>();
    if (supply(shown) != supply()) {
      lines.add("found a supply of " + supply(shown) + ", expected " + supply());
    }
    for (PublicKey owner :
        Stream.concat(accounts.keySet().stream(), shown.keySet().stream()).distinct().toList()) {
      Account found = shown.getOrDefault(owner, Account.EMPTY);
      Account expected = accounts.getOrDefault(owner, Account.EMPTY);
      if (!found.equals(expected)) {
        lines.add("account " + owner + " has " + text(found) + ", expected " + text(expected));
      }
    }
    return lines;
  }

  private static String text(Account account) {
    return account.balance() + " credits and next sequence " + account.nextSequence();
  }
}
