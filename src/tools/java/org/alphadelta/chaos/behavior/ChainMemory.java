package org.alphadelta.chaos.behavior;

import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/** What a Byzantine node remembers about one chain. All of its rules share this memory. */
final class ChainMemory {
  private final Forger forger;
  private final Sightings sightings = new Sightings();
  private final SelfFilter filter;
  private final Committee committee;
  private long height;

  ChainMemory(Forger forger, Committee committee) {
    this.forger = forger;
    this.committee = committee;
    this.filter = new SelfFilter(forger.key());
  }

  Forger forger() {
    return forger;
  }

  Sightings sightings() {
    return sightings;
  }

  SelfFilter filter() {
    return filter;
  }

  Committee committee() {
    return committee;
  }

  long height() {
    return height;
  }

  void reached(long other) {
    height = Math.max(height, other);
  }

  void saw(ConsensusMessage message, PublicKey sender) {
    sightings.add(message, sender, height);
  }
}
