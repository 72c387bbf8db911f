package org.alphadelta.actor.peer;

/**
 * The account to which a peer's resource use is charged: a holder (such as an IP range) within a
 * group (such as a subnet). Groups get equal shares, and each group's share is divided among its
 * holders. An attacker therefore gains nothing from many addresses in one subnet.
 */
public record CostAccount(Object group, Object holder) {
  /** Returns the account of an untrusted peer's IP range, grouped by its subnet. */
  public static CostAccount of(AddressRange range) {
    return new CostAccount(range.network(), range);
  }

  /** Returns an account that forms its own group. */
  static CostAccount single(Object holder) {
    return new CostAccount(holder, holder);
  }
}
