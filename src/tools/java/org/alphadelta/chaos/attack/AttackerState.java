package org.alphadelta.chaos.attack;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.governance.Ballot;

/**
 * What the Alpha chain records about the attacker, as of a moment ago.
 *
 * @param open the open proposals, the one with the lowest activation height first
 */
record AttackerState(long nextSequence, List<OpenProposal> open) {
  /**
   * An open upgrade proposal.
   *
   * @param alpha the expected hash of the new Alpha genesis
   * @param ballot the attacker's recorded vote
   */
  record OpenProposal(
      Hash id, PublicKey proposer, long votingEndsHeight, Hash alpha, Optional<Ballot> ballot) {
    boolean hasYes() {
      return ballot.equals(Optional.of(Ballot.YES));
    }
  }

  /** Keeps the state up to date. Neither method blocks. */
  interface Source {
    void refreshInBackground(Context context);

    Optional<AttackerState> latest();
  }

  AttackerState {
    open = List.copyOf(open);
  }
}
