package org.alphadelta.chaos.behavior;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;

/** What a Byzantine node remembers about one chain. All of its rules share this memory. */
final class ChainMemory {
  private final List<Forger> forgers;
  private final Sightings sightings = new Sightings();
  private final SelfFilter filter;
  private final List<Committee> expected;
  private Forger forger;
  private Committee committee;
  private long height;

  /**
   * Creates an empty memory.
   *
   * @param forgers one for each key of the node, oldest first
   * @param expected the committees to which the scenario's changes and upgrade lead
   */
  ChainMemory(List<Forger> forgers, Committee committee, List<Committee> expected) {
    this.expected = expected;
    this.forgers = new ArrayList<>(forgers);
    this.forger = forgers.getFirst();
    this.committee = committee;
    this.filter = new SelfFilter(Lists.transform(this.forgers, Forger::key));
    follow(committee);
  }

  /** Returns the forger of the key that the committee has named last. */
  Forger forger() {
    return forger;
  }

  List<Forger> forgers() {
    return forgers;
  }

  /** Adds a key of the node, unless it is known. */
  void hold(Signer key) {
    if (forgers.stream().noneMatch(one -> one.key().equals(key.publicKey()))) {
      forgers.add(new Forger(forger.chain(), key));
    }
  }

  void follow(Committee next) {
    committee = next;
    forger = forgers.stream().filter(one -> next.contains(one.key())).findFirst().orElse(forger);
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
    if (!expected.isEmpty() && message instanceof ProposalMessage m) {
      sightings
          .block(m.height(), m.proposal().proposal().value())
          .flatMap(
              block ->
                  expected.stream()
                      .filter(one -> one.hash().equals(block.header().committee()))
                      .findFirst())
          .ifPresent(this::follow);
    }
  }
}
