package org.alphadelta.actor.peer;

import java.util.Optional;
import org.alphadelta.wire.PeerClass;

/**
 * What changes about one connected peer: its class, with the committees that this node serves, and
 * the upgrade that it announces. Any thread may read it.
 */
public final class PeerClassification {
  private final Optional<AddressRange> range;
  private volatile PeerClass current;
  private volatile Optional<Long> activation = Optional.empty();

  /** {@code range}: where an incoming connection came from. */
  public PeerClassification(PeerClass first, Optional<AddressRange> range) {
    this.range = range;
    this.current = first;
  }

  Optional<AddressRange> range() {
    return range;
  }

  PeerClass current() {
    return current;
  }

  void become(PeerClass next) {
    current = next;
  }

  /** The height at which the peer says that its Alpha activates an upgrade. */
  public Optional<Long> activation() {
    return activation;
  }

  void announces(Optional<Long> height) {
    activation = height;
  }
}
