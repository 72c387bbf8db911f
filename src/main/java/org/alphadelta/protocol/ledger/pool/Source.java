package org.alphadelta.protocol.ledger.pool;

/**
 * The peer or client that delivered a transaction.
 *
 * @param member whether it is another committee member, which gossips to all members itself
 */
public record Source(String name, boolean member, Share share) {
  public static final Source LOCAL = ofClients("local", Share.Kind.LOCAL_CLIENTS);
  public static final Source OWN = ofClients("own", Share.Kind.OWN);
  public static final Source RESTORED = ofClients("restored", Share.Kind.RESTORED);

  /** Returns the source for all clients of one subnet, which may have any unique name. */
  public static Source ofRemoteClients(String subnet) {
    return ofClients("clients of " + subnet, Share.Kind.REMOTE_CLIENTS);
  }

  private static Source ofClients(String name, Share.Kind kind) {
    return new Source(name, false, new Share(kind, name));
  }

  // Written out, because the generated methods are slow with the launcher's limits on inlining.
  @Override
  public boolean equals(Object other) {
    return other instanceof Source that
        && name.equals(that.name)
        && member == that.member
        && share.equals(that.share);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  /** Returns whether this is a client of this node or its own validator, and not a peer. */
  public boolean isClient() {
    return switch (share.kind()) {
      case VALIDATOR, CONFIGURED, UNTRUSTED -> false;
      case REMOTE_CLIENTS, LOCAL_CLIENTS, OWN, RESTORED -> true;
    };
  }

  /** Returns whether this is a committee member or the node's operator. */
  boolean isTrusted() {
    return member || (isClient() && share.kind() != Share.Kind.REMOTE_CLIENTS);
  }
}
