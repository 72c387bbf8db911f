package org.alphadelta.governance;

import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;

/** Commands of {@link GovernorState}. */
public sealed interface GovernorCommand {
  /**
   * The chain {@code chain} (Alpha's genesis hash) has this state after block {@code height}; C
   * determines the roles.
   */
  record Observe(Hash chain, long height, GovernanceState state, Committee committee)
      implements GovernorCommand {}

  /**
   * The operator asks this validator to vote. {@code context.height} is the earliest height that
   * can include it. {@code rebuilt} is the genesis that the parameter files on this machine lead to
   * at this moment, which only a Yes needs: the journal remembers files that a disk may have lost.
   */
  record CastVote(
      GovernanceContext context,
      GovernanceState state,
      PublicKey self,
      Hash proposal,
      Ballot ballot,
      Optional<GenesisPairId> rebuilt)
      implements GovernorCommand {}

  /**
   * Attest the hashes that this validator computed. {@code context.height} is the earliest height
   * that can include it.
   */
  record AttestReadiness(
      GovernanceContext context, GovernanceState state, PublicKey self, Hash proposal)
      implements GovernorCommand {}

  /** The local store has a parameter file of {@code size} bytes with this content id. */
  record PinParameters(Hash chain, Cid cid, long size) implements GovernorCommand {}

  /** Both genesis blocks were rebuilt from pinned parameters, with these hashes. */
  record RecordRebuild(Hash chain, Hash proposal, Hash alpha, Hash delta)
      implements GovernorCommand {}
}
