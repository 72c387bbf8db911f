package org.alphadelta.harness.standin;

import com.google.common.collect.Iterators;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.snapshot.StateFiles;

/**
 * The balances of a chain as the accounts of a new genesis. A genesis has no sequence numbers and
 * no receipts, so those are left out. No method holds more than a few chunks in memory.
 *
 * @param stored the copied and the funded accounts
 * @param accounts the number of accounts on the real chain
 * @param supply the credits on the real chain
 * @param receipts the number of receipts on the real chain
 * @param payer the account that has paid for the funded ones, because the supply could not grow
 */
public record BalanceCopy(
    AccountsRoot stored, long accounts, long supply, long receipts, Optional<PublicKey> payer) {

  /**
   * Writes the balances as chunks.
   *
   * @param funded accounts to add, except those that have credits already
   * @param beforeChunk may throw to abort
   */
  static BalanceCopy write(
      ChainState state, List<GenesisAccount> funded, StateFiles files, Runnable beforeChunk) {
    Map<Bytes, Bytes> changes = new HashMap<>();
    long addedAccounts = 0;
    long addedCredits = 0;
    for (GenesisAccount account : funded) {
      if (state.account(account.owner()).balance() == 0) {
        changes.put(account.owner().bytes(), encodeAccount(account.balance()));
        addedAccounts += state.findAccount(account.owner()).isEmpty() ? 1 : 0;
        addedCredits += account.balance();
      }
    }
    BiConsumer<StatePart, StateChunk> writer =
        (part, chunk) -> {
          beforeChunk.run();
          files.write(part, chunk);
        };
    StateTree tree = state.trees().getFirst();
    Walk walk = new Walk();
    StateOutline outline = walk.writeBalanceChunks(tree.with(changes), writer);
    Optional<PublicKey> payer = Optional.empty();
    if (walk.supply < 0) { // beyond 2^63 - 1
      payer = Optional.of(new PublicKey(walk.richest));
      changes.put(walk.richest, encodeAccount(walk.maxBalance - addedCredits));
      outline = new Walk().writeBalanceChunks(tree.with(changes), writer);
    }
    files.write(outline);
    return new BalanceCopy(
        new AccountsRoot(outline.root(), outline.countEntries()),
        outline.countEntries() - addedAccounts,
        walk.supply - addedCredits,
        walk.receipts,
        payer);
  }

  /**
   * Returns the accounts root of a genesis that has exactly the balances of this state, if only
   * these accounts have sent transactions since its own genesis.
   */
  static Hash rootWithSequencesReset(ChainState state, List<GenesisAccount> senders) {
    Map<Bytes, Bytes> unused = new HashMap<>();
    for (GenesisAccount sender : senders) {
      state
          .findAccount(sender.owner())
          .ifPresent(
              account -> unused.put(sender.owner().bytes(), encodeAccount(account.balance())));
    }
    return state.trees().getFirst().with(unused).root().hash();
  }

  private static Bytes encodeAccount(long balance) {
    return new Account(balance, 0).canonical();
  }

  /** One pass over an accounts tree. */
  private static final class Walk {
    private long supply;
    private long receipts;
    private long maxBalance;
    private Bytes richest = Bytes.EMPTY;

    StateOutline writeBalanceChunks(StateTree tree, BiConsumer<StatePart, StateChunk> out) {
      return StatePartitioner.divide(
          Iterators.transform(
              Iterators.filter(tree.leaves(), this::acceptAccountOrCountReceipt),
              this::tallyAndResetSequence),
          out);
    }

    private boolean acceptAccountOrCountReceipt(Leaf leaf) {
      boolean isReceipt = Receipt.isTreeKey(leaf.key());
      receipts += isReceipt ? 1 : 0;
      return !isReceipt;
    }

    private Leaf tallyAndResetSequence(Leaf leaf) {
      Account account = Account.CODEC.decode(leaf.value()).orThrow();
      supply += account.balance();
      if (account.balance() > maxBalance) {
        maxBalance = account.balance();
        richest = leaf.key();
      }
      return account.nextSequence() == 0
          ? leaf
          : Leaf.of(leaf.key(), encodeAccount(account.balance()));
    }
  }
}
