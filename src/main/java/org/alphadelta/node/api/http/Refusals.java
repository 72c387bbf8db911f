package org.alphadelta.node.api.http;

import java.util.List;
import org.alphadelta.core.codec.DecodingRejection;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ChangeRejections;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.governor.ChangeVoterState;
import org.alphadelta.protocol.ledger.LedgerRejections;

/**
 * Maps rejection codes to HTTP statuses: 409 if the current state of the chain or node prevents the
 * request, 429 if the mempool is full, 503 if it came too late or the node is not ready for it, and
 * 422 if the request is invalid on the chain as this node has it. Clients should rely on the code,
 * which is more precise than the status.
 */
public final class Refusals {
  private static final List<String> CONFLICTS =
      List.of(
          GovernanceRejections.UPGRADE_APPROVED,
          GovernanceRejections.NOT_OPEN,
          GovernanceRejections.TOO_EARLY,
          GovernanceRejections.PROPOSAL_EXISTS,
          GovernanceRejections.OPEN_PROPOSAL,
          GovernanceRejections.PAUSING,
          GovernanceRejections.VOTING_OVER,
          GovernanceRejections.YES_IS_FINAL,
          GovernanceRejections.SAME_BALLOT,
          GovernanceRejections.TOO_MANY_CHANGES,
          GovernanceRejections.READINESS_WITHOUT_YES,
          GovernanceRejections.FROZEN,
          GovernanceRejections.ALREADY_ATTESTED,
          GovernanceRejections.PARAMETERS_NOT_PINNED,
          GovernanceRejections.ACCOUNTS_MISSING,
          GovernanceRejections.ATTESTATIONS_MISSING,
          GovernanceRejections.OVER_BUDGET,
          GovernanceRejections.GENESIS_NOT_REBUILT,
          GovernanceRejections.ALREADY_DECIDED,
          ChangeRejections.CHANGE_SCHEDULED,
          ChangeRejections.NOT_OPEN,
          ChangeRejections.ALREADY_OPEN,
          ChangeRejections.ALREADY_VOTED,
          ChangeRejections.TOO_MANY_ROTATIONS,
          ChangeRejections.COMMITTEE_FULL,
          ChangeOutlook.NO_QUORUM,
          ChangeVoterState.STILL_SENDING,
          LedgerRejections.WRONG_SEQUENCE,
          LedgerRejections.INSUFFICIENT_BALANCE,
          LedgerRejections.FEE_ABOVE_LIMIT,
          LedgerRejections.SEQUENCE_EXHAUSTED,
          LedgerRejections.SEQUENCE_TAKEN,
          LedgerRejections.NONCE_USED,
          LedgerRejections.NONCE_PENDING);

  private Refusals() {}

  /** Returns the problem details for a body that cannot be decoded. */
  public static Problem malformed(DecodingRejection rejection) {
    return switch (rejection.kind()) {
      case TOO_LARGE -> Problem.of(Status.TOO_LARGE, rejection);
      case TOO_MANY, BAD_LAYOUT, IMPOSSIBLE -> Problem.of(Status.BAD_REQUEST, rejection);
    };
  }

  public static Status status(String code) {
    if (code.equals(LedgerRejections.MEMPOOL_FULL)) {
      return Status.TOO_MANY_REQUESTS;
    }
    if (code.equals(CommandResult.NOT_READY) || code.equals(RequestDeadline.PASSED.code())) {
      return Status.UNAVAILABLE;
    }
    return CONFLICTS.contains(code) ? Status.CONFLICT : Status.UNPROCESSABLE;
  }
}
