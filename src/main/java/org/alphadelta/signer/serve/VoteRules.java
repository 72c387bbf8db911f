package org.alphadelta.signer.serve;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.store.RefusalLog;
import org.alphadelta.signer.store.SignerLog;

/**
 * The validator's votes, within one transaction. On each proposal, at most one vote <i>stands</i>.
 * Every machine sends it, and it is signed with any sequence number, because two machines may have
 * used the same one.
 *
 * <ul>
 *   <li>A Yes stands once it is approved. A No or an Abstain revokes it until it is signed, and the
 *       {@code SigningPolicy} refuses them afterwards.
 *   <li>A No or an Abstain stands once it is signed, until the next vote. On a validator change it
 *       is final, as it is on the chain.
 * </ul>
 */
record VoteRules(StateTransaction state, ApprovalRules approvals) {

  /** Returns why a vote is not signed, or else records it. */
  Optional<Rejection> recordOrRefuse(
      Permission permission, boolean isAutomatic, RefusalLog refusals) {
    if (!isAutomatic) {
      state.cancelLateWrites();
    }
    Permission.Vote vote = permission.vote().orElseThrow();
    Optional<Permission> earlier = findSignedNoOrAbstain(vote.subject());
    if (earlier.flatMap(Permission::vote).equals(permission.vote())) {
      return Optional.empty();
    }
    if (earlier.isPresent() && vote.isOnChange()) {
      return Optional.of(SignerRejections.noSigned());
    }
    // A Yes on a change has the same id as a Yes on an upgrade, but its text shows no terms.
    if (approvals
        .findApproved(permission.id())
        .filter(one -> one.permission().forChange() && !vote.isOnChange())
        .isPresent()) {
      return Optional.of(SignerRejections.malformed());
    }
    if (!approvals.tryUse(permission)) {
      return Optional.of(
          isAutomatic
              ? SignerRejections.voteNotStanding()
              : approvals.requestApproval(permission, refusals));
    }
    earlier.ifPresent(replaced -> state.edit(next -> next.signed.remove(replaced.id())));
    if (vote.ballot() != Ballot.YES) {
      dropUnsignedYes(vote.subject());
      state.edit(next -> next.signed.put(permission.id(), permission));
      // Otherwise a late machine could use the approval to bring back a replaced vote.
      approvals.removeApproval(permission, SignerLog.Event.FULFILLED);
    }
    return Optional.empty();
  }

  /** Returns the code {@link SignerMessage.Refused#REVOKED}, or else why a Yes may be signed. */
  Rejection revokeYes(SignerMessage.RevokeYes asked) {
    state.cancelLateWrites();
    Hash yes = Permission.yesId(asked.chain(), asked.proposal());
    if (approvals.isSigned(yes)) {
      return SignerRejections.yesSigned();
    }
    dropUnsignedYes(yes);
    return state.validator().served().chains().contains(asked.chain())
            && state.validator().remembered().stream()
                .anyMatch(
                    since ->
                        since.chain().equals(asked.chain())
                            && since.height() < asked.createdAtHeight())
        ? SignerRejections.yesRevoked()
        : SignerRejections.yesPredatesSignerHistory();
  }

  Optional<SignerMessage.StandingVote> findStandingVote(ChainId chain, Hash proposal) {
    Hash yes = Permission.yesId(chain, proposal);
    // An approval of 0.4.0 names no vote. It must not stand, because no No has revoked it.
    if (!approvals.isSigned(yes)
        && approvals.findApproved(yes).flatMap(one -> one.permission().vote()).isPresent()) {
      return Optional.of(new SignerMessage.StandingVote(proposal, Ballot.YES, false));
    }
    return findSignedNoOrAbstain(yes)
        .flatMap(Permission::vote)
        .map(Permission.Vote::ballot)
        .or(() -> Optional.of(Ballot.YES).filter(any -> approvals.isSigned(yes)))
        .map(ballot -> new SignerMessage.StandingVote(proposal, ballot, true));
  }

  private Optional<Permission> findSignedNoOrAbstain(Hash subject) {
    return state.validator().signed().stream()
        .filter(
            one ->
                !one.isAnyYes()
                    && one.vote().map(Permission.Vote::subject).equals(Optional.of(subject)))
        .findFirst();
  }

  private void dropUnsignedYes(Hash yes) {
    ApprovalRules.find(approvals.listPending(), yes).ifPresent(approvals::tryDismiss);
    approvals
        .findApproved(yes)
        .filter(one -> !one.isUsed())
        .ifPresent(one -> approvals.removeApproval(one.permission(), SignerLog.Event.WITHDRAWN));
  }
}
