package org.alphadelta.signer.serve;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.HomeOwner;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.FileStateStore;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;

/**
 * The operator's side of the {@link ApprovalRules}. Each change is one transaction. The running
 * signer and the operator's commands share only the store, so no node can approve anything.
 */
public final class Approvals implements AutoCloseable {
  private final SignerHome home;
  private final StateStore store;
  private final Runnable beforeChange;

  public Approvals(SignerHome home) {
    this(home, home.openStateBesideSigner(), () -> FileStateStore.requireConverted(home));
  }

  Approvals(SignerHome home, StateStore store, Runnable beforeChange) {
    this.home = home;
    this.store = store;
    this.beforeChange = beforeChange;
  }

  /** Stores the approval that an operator's command means to a built-in signer. */
  public static void recordCommand(SignerHome builtIn, Permission permission) {
    try (Approvals approvals = new Approvals(builtIn)) {
      approvals.approve(permission, ApprovalRules.COMMAND_LIFETIME);
    }
  }

  public List<Permission> listPending() {
    return readState().requests();
  }

  /** Returns the permission with this id, if a node has asked for it. */
  public Optional<Permission> findPending(Hash id) {
    return ApprovalRules.find(listPending(), id);
  }

  /** Returns the approvals in force. */
  public List<Approved> listApproved() {
    return readState().approvals().stream()
        .filter(one -> one.isInForce(home.clock().instant()))
        .toList();
  }

  /** Returns the approval with this id, unless it has expired or ended. */
  public Optional<Approved> findApproved(Hash id) {
    return listApproved().stream().filter(one -> one.permission().id().equals(id)).findFirst();
  }

  /**
   * Approves a permission, and returns when the approval expires. The log comes first, so that no
   * crash hides an approval from it.
   *
   * <p>Fails with exit code 3 for a Yes whose request is gone, because a No may have revoked it.
   */
  public Instant approve(Permission permission, Duration lifetime) {
    Instant expires = home.clock().instant().plus(lifetime);
    AtomicBoolean isLogged = new AtomicBoolean();
    boolean isApproved =
        decide(
            rules -> {
              if (permission.isAnyYes()
                  && ApprovalRules.find(rules.listPending(), permission.id()).isEmpty()
                  && rules.findApproved(permission.id()).isEmpty()) {
                return false;
              }
              if (!isLogged.getAndSet(true)) {
                new SignerLog(home).appendDecision(SignerLog.Event.APPROVED, permission);
              }
              rules.approve(permission, expires);
              return true;
            });
    if (!isApproved) {
      throw OperatorError.no(
          "Somebody has withdrawn this Yes or voted otherwise meanwhile. To approve it anyway, first vote Yes again.");
    }
    return expires;
  }

  /** Leaves an approved certificate for the signer, in case its node does not have it. */
  public void storeCertificate(UpgradeCertificate certificate) {
    home.certificates().write(Permission.forCertificate(certificate).id(), certificate);
  }

  /**
   * Forgets a request, and a node may ask again. Fails with exit code 3 if it has been approved
   * meanwhile, or is a Yes that was signed earlier.
   */
  public void dismiss(Permission request) {
    if (!decide(rules -> rules.tryDismiss(request))) {
      throw OperatorError.no(
          "This request is approved or signed. If 'adn signer approvals' lists it as unused, run 'adn signer withdraw' again.");
    }
  }

  /**
   * Withdraws an approval. Fails with exit code 3 if there is none, or if the signer has used it.
   */
  public Permission withdraw(Hash id) {
    Optional<Approved> found =
        decide(
            rules -> {
              Optional<Approved> approval = rules.findApproved(id);
              approval
                  .filter(one -> !one.isUsed())
                  .ifPresent(
                      one -> rules.removeApproval(one.permission(), SignerLog.Event.WITHDRAWN));
              return approval;
            });
    if (found.isEmpty()) {
      throw OperatorError.no(
          "No request or approval has this id. 'adn signer log' shows whether it has expired or taken effect.");
    }
    Permission permission = found.get().permission();
    if (found.get().isUsed()) {
      throw OperatorError.no(
          permission.isUpgradeYes()
              ? "This Yes is signed and cannot be taken back. Its approval ends when the chain has passed the activation height."
              : "The signer has already used this approval, and cannot take back a signature.");
    }
    return permission;
  }

  private ValidatorState readState() {
    try {
      return store.readValidator();
    } catch (StateStore.Busy busy) {
      throw busy.toOperatorError();
    }
  }

  @Override
  public void close() {
    store.close();
  }

  private <T> T decide(Function<ApprovalRules, T> decision) {
    HomeOwner.requireMayWrite(home.root()); // etcd would change before the log is refused
    beforeChange.run();
    return StateTransaction.runCommand(
        store, state -> decision.apply(new ApprovalRules(state, home, false)));
  }
}
