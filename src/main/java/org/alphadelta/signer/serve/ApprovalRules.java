package org.alphadelta.signer.serve;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.store.RefusalLog;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;

/**
 * The life of a permission, within one transaction.
 *
 * <ul>
 *   <li>A node's request awaits the operator, who approves or dismisses it.
 *   <li>With a built-in signer, a request that an operator's command has caused is approved when it
 *       is first used.
 *   <li>An approval can be withdrawn until the signer uses it.
 *   <li>A Yes whose approval was used counts as signed for ever.
 * </ul>
 */
final class ApprovalRules {
  /** How long a command's approval lets the machines finish what the command has begun. */
  static final Duration COMMAND_LIFETIME = Duration.ofDays(1);

  private final StateTransaction state;
  private final SignerHome home;
  private final Instant now;
  private final boolean isCommand;

  /** {@code isCommand} says whether the operator's command approves what this attempt uses. */
  ApprovalRules(StateTransaction state, SignerHome home, boolean isCommand) {
    this.isCommand = isCommand;
    this.state = state;
    this.home = home;
    this.now = home.clock().instant();
  }

  static Optional<Permission> find(List<Permission> permissions, Hash id) {
    return permissions.stream().filter(one -> one.id().equals(id)).findFirst();
  }

  List<Permission> listPending() {
    return state.validator().requests();
  }

  /** Returns the approvals in force. */
  List<Approved> listApproved() {
    return state.validator().approvals().stream().filter(one -> one.isInForce(now)).toList();
  }

  Optional<Approved> findApproved(Hash id) {
    return listApproved().stream().filter(one -> one.permission().id().equals(id)).findFirst();
  }

  /** Returns whether the signer may have signed a Yes. */
  boolean isSigned(Hash yes) {
    return find(state.validator().signed(), yes).isPresent();
  }

  /** Keeps a request, and returns the refusal that names it. A full list drops its oldest. */
  Rejection requestApproval(Permission permission, RefusalLog refusals) {
    Hash id = permission.id();
    // A request that 0.4.0 has stored lacks its vote.
    find(listPending(), id)
        .filter(old -> old.vote().isEmpty() && permission.vote().isPresent())
        .ifPresent(this::dropRequest);
    if (find(listPending(), id).isEmpty()) {
      if (listPending().size() >= SignerMessage.MAX_AWAITING) {
        dropRequest(listPending().getFirst());
      }
      state.edit(next -> next.requests.put(id, permission));
      state.afterCommit(
          () ->
              LogCode.SIGNER_APPROVAL_NEEDED.log(
                  "request {} awaits approval: {}", id.hex(), permission.sentence()));
    }
    state.afterCommit(
        () ->
            refusals.add(
                Rejection.of(
                    SignerMessage.Refused.NEEDS_APPROVAL,
                    id.hex() + ": " + permission.sentence())));
    return SignerRejections.needsApproval(permission);
  }

  void dropRequest(Permission request) {
    state.edit(next -> next.requests.remove(request.id()));
  }

  void approve(Permission permission, Instant expires) {
    Hash id = permission.id();
    boolean isUsed = findApproved(id).filter(Approved::isUsed).isPresent();
    state.edit(
        next -> {
          next.requests.remove(id);
          next.approvals.put(id, new Approved(permission, expires.toEpochMilli(), isUsed));
        });
  }

  /** Forgets a request. Returns false for a Yes that is approved or signed, and so still stands. */
  boolean tryDismiss(Permission request) {
    Hash id = request.id();
    dropRequest(request);
    if (findApproved(id).isPresent() || isSigned(id)) {
      return false;
    }

    log(SignerLog.Event.DISMISSED, request);
    return true;
  }

  /** Returns the approval in force, which may be the operator's command. */
  Optional<Approved> findOrTakeCommand(Permission wanted) {
    if (isCommand && findApproved(wanted.id()).isEmpty()) {
      approve(wanted, now.plus(COMMAND_LIFETIME));
      log(SignerLog.Event.APPROVED, wanted);
    }
    return findApproved(wanted.id());
  }

  /** Returns whether an approval is in force. If so, it can no longer be withdrawn. */
  boolean tryUse(Permission wanted) {
    Hash id = wanted.id();
    Optional<Approved> approval = findOrTakeCommand(wanted);
    if (approval.isPresent() && !approval.get().isUsed()) {
      Permission permission = approval.get().permission();
      state.edit(next -> next.approvals.put(id, approval.get().asUsed()));
      if (permission.isAnyYes()) {
        state.edit(next -> next.signed.put(id, permission));
      }
      log(SignerLog.Event.USED, permission);
    }
    return approval.isPresent();
  }

  void removeApproval(Permission permission, SignerLog.Event why) {
    state.edit(next -> next.approvals.remove(permission.id()));
    log(why, permission);
    state.afterCommit(() -> home.certificates().delete(permission.id()));
  }

  void removeExpired() {
    state.validator().approvals().stream()
        .filter(approval -> !approval.isInForce(now))
        .forEach(approval -> removeApproval(approval.permission(), SignerLog.Event.EXPIRED));
  }

  private void log(SignerLog.Event event, Permission permission) {
    state.afterCommit(() -> new SignerLog(home).appendDecision(event, permission));
  }
}
