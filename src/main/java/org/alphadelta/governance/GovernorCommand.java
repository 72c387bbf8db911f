package org.alphadelta.governance;

import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;

/** The commands that {@link GovernorState#decide} handles. */
public sealed interface GovernorCommand {
  /**
   * Reports the governance state after block {@code height}. {@code chain} is Alpha's genesis hash,
   * and {@code committee} is the source committee, which determines the voters' roles.
   */
  record Observe(Hash chain, long height, GovernanceState state, Committee committee)
      implements GovernorCommand {}

  /**
   * Asks this validator to vote, on behalf of the operator.
   *
   * @param context the earliest block that can include the vote
   * @param rebuilt the genesis just computed from the local parameter files. Only a Yes needs it.
   *     The journaled result is not enough, because the files may have been lost since.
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
   * Asks this validator to attest the genesis hashes that it computed. {@code context} is the
   * earliest block that can include the attestation.
   */
  record AttestReadiness(
      GovernanceContext context, GovernanceState state, PublicKey self, Hash proposal)
      implements GovernorCommand {}

  /**
   * Reports that the local store holds a parameter file with this content id and {@code size}
   * bytes.
   */
  record PinParameters(Hash chain, Cid cid, long size) implements GovernorCommand {}

  /** Reports the hashes of both genesis blocks, rebuilt from the locally stored parameter files. */
  record RecordRebuild(Hash chain, Hash proposal, Hash alpha, Hash delta)
      implements GovernorCommand {}
}
