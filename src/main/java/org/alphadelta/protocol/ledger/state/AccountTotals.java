package org.alphadelta.protocol.ledger.state;

import com.google.common.math.LongMath;

/**
 * A number of accounts and the sum of their balances.
 *
 * @param supply in credits; a sum beyond 63 bits, which no valid chain has, is {@code
 *     Long.MAX_VALUE}
 */
public record AccountTotals(long accounts, long supply) {
  public static final AccountTotals NONE = new AccountTotals(0, 0);

  public static AccountTotals of(long balance) {
    return new AccountTotals(1, balance);
  }

  public AccountTotals plus(AccountTotals other) {
    return new AccountTotals(
        accounts + other.accounts, LongMath.saturatedAdd(supply, other.supply));
  }
}
