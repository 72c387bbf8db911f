package org.alphadelta.protocol.governance.governor;

import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceContext;
import org.alphadelta.protocol.governance.GovernanceState;

/** The commands that {@link GovernorState#decide} handles. */
public sealed interface GovernorCommand {
  /**
   * Reports a chain's governance state after block {@code height}, so that its changes can be
   * written to the journal. {@code chain} is Alpha's genesis hash. A voter's role is the one that
   * it had in {@code committees} when it voted.
   */
  record Observe(Hash chain, long height, GovernanceState state, CommitteeHistory committees)
      implements GovernorCommand {}

  /**
   * Asks this validator to vote on an upgrade proposal, on behalf of the operator.
   *
   * @param context describes the earliest block that can include the vote
   * @param rebuilt the hashes of the proposed genesis blocks, which only a Yes vote needs. The
   *     caller must compute them from the local parameter files for each vote, to prove that the
   *     node still has those files.
   * @param obstacle why the proposal's accounts or genesis are missing, if that is known
   * @param uncertifiable why this node could not build the upgrade's certificate, which forbids a
   *     Yes
   */
  record CastVote(
      GovernanceContext context,
      GovernanceState state,
      PublicKey self,
      Hash proposal,
      Ballot ballot,
      Optional<GenesisPairId> rebuilt,
      Optional<Rejection> obstacle,
      Optional<Rejection> uncertifiable)
      implements GovernorCommand {}

  /** Reports the last vote that the signer has signed, for whichever machine. */
  record RecordSignedVote(Hash chain, PublicKey self, Hash proposal, Ballot ballot)
      implements GovernorCommand {}

  /**
   * Asks this validator to report on chain that it is ready for an upgrade, by publishing the
   * genesis hashes that it computed. {@code context} is the earliest block that can include the
   * report.
   */
  record AttestReadiness(
      GovernanceContext context, GovernanceState state, PublicKey self, Hash proposal)
      implements GovernorCommand {}

  /**
   * Reports that this node has stored a parameter file, from which an upgrade's genesis is
   * generated. {@code cid} is the file's content id (a hash), and {@code size} is in bytes.
   */
  record PinParameters(Hash chain, Cid cid, long size) implements GovernorCommand {}

  /**
   * Reports the Alpha and Delta genesis hashes that this node computed for an upgrade proposal from
   * its local copies of the parameter files.
   */
  record RecordRebuild(Hash chain, Hash proposal, Hash alpha, Hash delta)
      implements GovernorCommand {}
}
