package org.alphadelta.chaos.behavior;

import java.util.Optional;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/** What a Byzantine node remembers about one chain. All of its rules share this memory. */
final class ChainMemory {
  private final Forger forger;
  private final Sightings sightings = new Sightings();
  private final SelfFilter filter;
  private final Optional<Committee> remaining;
  private Committee committee;
  private long height;

  /**
   * Creates an empty memory.
   *
   * @param remaining the committee that continues the chain if the scenario's upgrade is approved
   */
  ChainMemory(Forger forger, Committee committee, Optional<Committee> remaining) {
    this.remaining = remaining;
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
    if (remaining.isPresent() && message instanceof ProposalMessage m) {
      sightings
          .block(m.height(), m.proposal().proposal().value())
          .filter(block -> block.header().committee().equals(remaining.get().hash()))
          .ifPresent(block -> committee = remaining.get());
    }
  }
}
