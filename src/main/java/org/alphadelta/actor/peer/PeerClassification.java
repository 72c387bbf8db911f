package org.alphadelta.actor.peer;

import java.util.Optional;
import org.alphadelta.wire.PeerClass;

/**
 * The facts about a connected peer that can change: its trust level ({@link PeerClass}), which
 * depends on the current committees, the upgrade height that it has announced, how long it has been
 * silent, and why it left. Any thread may read them.
 */
public final class PeerClassification {
  private final Optional<AddressRange> range;
  private final Silence silence = new Silence();
  private volatile PeerClass current;
  private volatile Optional<Long> activation = Optional.empty();
  private Departure departure = Departure.LOST;

  /**
   * Creates the classification of a newly connected peer. {@code first} is the peer's initial trust
   * level. {@code range} is the IP range from which an inbound peer connected.
   */
  public PeerClassification(PeerClass first, Optional<AddressRange> range) {
    this.range = range;
    this.current = first;
  }

  Optional<AddressRange> range() {
    return range;
  }

  Silence silence() {
    return silence;
  }

  PeerClass current() {
    return current;
  }

  void become(PeerClass next) {
    current = next;
  }

  /** Returns the activation height of the upgrade that the peer has announced, if any. */
  public Optional<Long> activation() {
    return activation;
  }

  synchronized Departure departure() {
    return departure;
  }

  /** Notes why the connection ends. The first reason counts. */
  synchronized void departs(Departure why) {
    if (departure.equals(Departure.LOST)) {
      departure = why;
    }
  }

  void announces(Optional<Long> height) {
    activation = height;
  }
}
