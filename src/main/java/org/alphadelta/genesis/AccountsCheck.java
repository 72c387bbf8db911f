package org.alphadelta.genesis;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.tree.StateChunk;

/**
 * Checks the accounts behind an {@link AccountsRoot}, chunk by chunk: each is an unused account of
 * the network, and together they are as many as the genesis says and hold less than 2^63 credits.
 * That the chunks belong to the root is proven before.
 */
public final class AccountsCheck {
  private final NetworkId network;
  private final AccountsRoot expected;
  private long count;
  private long supply;

  public AccountsCheck(NetworkId network, AccountsRoot expected) {
    this.network = network;
    this.expected = expected;
  }

  /** Why one of these is no account of a genesis. */
  public Optional<Rejection> add(StateChunk chunk) {
    for (StateChunk.Entry entry : chunk.entries()) {
      Optional<Rejection> wrong = add(entry);
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return Optional.empty();
  }

  private Optional<Rejection> add(StateChunk.Entry entry) {
    count++;
    try {
      Address.parse(network, entry.key().utf8());
    } catch (IllegalArgumentException e) {
      return impossible("account " + count + ": " + e.getMessage(), "an address of " + network);
    }
    if (!(Account.CODEC.decode(entry.value()) instanceof Decoded.Ok<Account>(Account account))
        || account.nextSequence() != 0) {
      return impossible("account " + entry.key().utf8() + " with " + entry.value(), "a balance");
    }
    if (account.balance() > Long.MAX_VALUE - supply) {
      return impossible("balances of more than 2^63 - 1 together", "less");
    }
    supply += account.balance();
    return Optional.empty();
  }

  /** After the last chunk. */
  public Optional<Rejection> end() {
    return count == expected.count()
        ? Optional.empty()
        : impossible(count + " accounts", expected.toString());
  }

  private static Optional<Rejection> impossible(String found, String wanted) {
    return Optional.of(Rejection.of("genesis-impossible-accounts", found, wanted));
  }
}
