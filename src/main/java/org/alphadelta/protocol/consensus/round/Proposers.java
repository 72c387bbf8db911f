package org.alphadelta.protocol.consensus.round;

import java.util.List;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Selects the proposer of a round, as a pure function of height, round and committee (consensus
 * rule 26).
 */
@FunctionalInterface
public interface Proposers {
  /**
   * Selects proposers round-robin in the order of their keys. Each new height and each new round
   * moves on to the next committee member.
   */
  Proposers ROTATING =
      (height, round, committee) -> {
        List<PublicKey> keys = committee.keys();
        return keys.get((int) ((height % keys.size() + round) % keys.size()));
      };

  PublicKey proposer(long height, int round, Committee committee);
}
