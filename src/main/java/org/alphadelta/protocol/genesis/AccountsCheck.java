package org.alphadelta.protocol.genesis;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateChunk;

/**
 * Validates genesis accounts that are downloaded in chunks instead of being listed in the parameter
 * file. Each account must have a public key of 32 bytes and sequence number 0. The number of
 * accounts must match the {@link AccountsRoot}, and their total balance must be below 2^63. The
 * caller must first verify the hash of each chunk.
 *
 * <p>The accounts of a relaunch may have any sequence number, and the declared number of receipts.
 */
public final class AccountsCheck {
  private final AccountsRoot expected;
  private long count;
  private long receipts;
  private long supply;

  public AccountsCheck(AccountsRoot expected) {
    this.expected = expected;
  }

  /** Validates the accounts of one chunk, and returns a rejection for the first invalid account. */
  public Optional<Rejection> checkAndCount(StateChunk chunk) {
    for (StateChunk.Entry entry : chunk.entries()) {
      Optional<Rejection> wrong = checkAndCount(entry);
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return Optional.empty();
  }

  private Optional<Rejection> checkAndCount(StateChunk.Entry entry) {
    boolean isRelaunch = expected.restart().isPresent();
    if (isRelaunch && Receipt.isTreeKey(entry.key())) {
      receipts++;
      return Receipt.CODEC.decode(entry.value()).toOptional().isPresent()
          ? Optional.empty()
          : reject("a malformed receipt " + entry.key().hex(), "a receipt");
    }
    count++;
    if (entry.key().length() != PublicKey.LENGTH) {
      return reject(
          "an account with a key of " + entry.key().length() + " bytes",
          "a public key of 32 bytes");
    }
    if (!(Account.CODEC.decode(entry.value()) instanceof Decoded.Ok<Account>(Account account))
        || (account.nextSequence() != 0 && !isRelaunch)) {
      return reject(
          "account " + entry.key().hex() + " with a value of " + entry.value().length() + " bytes",
          "a balance with sequence number 0");
    }
    return addSupply(account.balance());
  }

  /** Adds the count and the total balance of accounts that another check has found valid. */
  public Optional<Rejection> addTotals(AccountsCheck other) {
    count += other.count;
    receipts += other.receipts;
    return addSupply(other.supply);
  }

  private Optional<Rejection> addSupply(long credits) {
    if (credits > Long.MAX_VALUE - supply) {
      return reject("a total balance that overflows", "at most 2^63 - 1 credits");
    }
    supply += credits;
    return Optional.empty();
  }

  /**
   * Checks that the number of accounts seen equals the number that the genesis declares. Call it
   * after the last chunk.
   */
  public Optional<Rejection> checkFinalCount() {
    return count == expected.count() && receipts == expected.receipts()
        ? Optional.empty()
        : reject(count + " accounts", expected.toString());
  }

  /** Returns the rejection of a tree that has more accounts than the genesis declares. */
  public Optional<Rejection> tooManyAccountsRejection() {
    return reject("more than " + expected.count() + " accounts", expected.toString());
  }

  private static Optional<Rejection> reject(String found, String wanted) {
    return Optional.of(Rejection.of("genesis-impossible-accounts", found, wanted));
  }
}
