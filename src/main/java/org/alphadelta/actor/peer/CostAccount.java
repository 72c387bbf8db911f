package org.alphadelta.actor.peer;

/**
 * What use of this node is counted against: a holder, which belongs to a group. Groups share
 * equally, and so do the holders of a group, so that many holders in one group get no more than one
 * holder in another.
 */
public record CostAccount(Object group, Object holder) {
  /** Addresses of a stranger, in the network that they are part of. */
  public static CostAccount of(AddressRange range) {
    return new CostAccount(range.network(), range);
  }

  /** A holder that is a group by itself. */
  static CostAccount single(Object holder) {
    return new CostAccount(holder, holder);
  }
}
