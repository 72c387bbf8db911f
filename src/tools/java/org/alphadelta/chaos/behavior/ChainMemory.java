package org.alphadelta.chaos.behavior;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;

/** What a Byzantine node remembers about one chain. All of its rules share this memory. */
final class ChainMemory {
  private final List<Forger> forgers;
  private final Sightings sightings = new Sightings();
  private final SelfFilter filter;
  private Forger forger;
  private Committee committee;
  private long height;

  /** Creates an empty memory, with the forger of the node's oldest key. */
  ChainMemory(Forger first, Committee committee) {
    this.forgers = new ArrayList<>(List.of(first));
    this.forger = first;
    this.committee = committee;
    this.filter = new SelfFilter(Lists.transform(this.forgers, Forger::key));
  }

  /** Returns the forger of the key that the committee has named last. */
  Forger forger() {
    return forger;
  }

  List<Forger> forgers() {
    return forgers;
  }

  /** Adds a key of the node, unless it is known. */
  void addKey(Signer key) {
    if (forgers.stream().noneMatch(one -> one.key().equals(key.publicKey()))) {
      forgers.add(new Forger(forger.chain(), key));
    }
  }

  void setCommitteeAndSelectKey(Committee next) {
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

  void raiseHeight(long other) {
    height = Math.max(height, other);
  }

  void rememberMessage(ConsensusMessage message, PublicKey sender) {
    sightings.add(message, sender, height);
  }
}
