package org.alphadelta.node.runtime;

/**
 * The account to which a peer's CPU and memory use is charged. A budget is first divided equally
 * among groups of accounts, and then among the accounts in each group. An attacker therefore gains
 * nothing from having many addresses in one subnet.
 *
 * @param group the group that the account belongs to, such as a subnet
 * @param holder identifies the account within its group, such as an IP range
 */
public record CostAccount(Object group, Object holder) {
  /**
   * Returns an account that forms a group of its own. CPU and memory budgets are divided equally
   * among groups, so this account gets a whole group's part. {@code holder} identifies the account,
   * for example by a node key.
   */
  public static CostAccount single(Object holder) {
    return new CostAccount(holder, holder);
  }
}
