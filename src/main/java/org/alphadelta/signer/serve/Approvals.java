package org.alphadelta.signer.serve;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The requests that await the operator, and the operator's approvals. The running signer and the
 * operator's commands share only these files, so nothing can be approved over the network.
 *
 * <ul>
 *   <li>{@code requests/ID} is what a node has asked for, in the signer's words.
 *   <li>{@code approved/ID} is an approval that can still be withdrawn.
 *   <li>{@code used/ID} is the same file after its first signature. The signer renames it before it
 *       answers, and a withdrawal deletes it, so only one of the two succeeds.
 *   <li>{@code dismissed/ID} is a Yes that the operator has refused. Only an approval removes it.
 *   <li>{@code signed/ID} is a Yes that may have been signed. It outlasts the approval.
 *   <li>{@code certificates/ID} is an upgrade certificate that the operator has brought in a file.
 * </ul>
 */
public final class Approvals {
  private final InstantSource clock;
  private final SignerLog log;
  private final HashedFiles<Permission> requests;
  private final HashedFiles<Permission> dismissed;
  private final HashedFiles<Permission> signed;
  private final HashedFiles<ApprovalFile> unused;
  private final HashedFiles<ApprovalFile> used;
  private final HashedFiles<UpgradeCertificate> certificates;

  /**
   * An approval in force.
   *
   * @param expires empty for a signed Yes, which lasts until its proposal has closed
   */
  public record Approved(Permission permission, boolean isUsed, Optional<Instant> expires) {}

  public Approvals(SignerHome home) {
    this.clock = home.clock();
    this.log = new SignerLog(home);
    this.requests = new HashedFiles<>(home, "requests", Permission.CODEC);
    this.dismissed = new HashedFiles<>(home, "dismissed", Permission.CODEC);
    this.signed = new HashedFiles<>(home, "signed", Permission.CODEC);
    this.unused = new HashedFiles<>(home, "approved", ApprovalFile.CODEC);
    this.used = new HashedFiles<>(home, "used", ApprovalFile.CODEC);
    this.certificates = new HashedFiles<>(home, "certificates", UpgradeCertificate.CODEC);
  }

  HashedFiles<Permission> requests() {
    return requests;
  }

  public List<Permission> listPending() {
    return requests.ids().stream().flatMap(id -> findPending(id).stream()).toList();
  }

  /** Returns the permission with this id, if a node has asked for it. */
  public Optional<Permission> findPending(Hash id) {
    return requests.read(id);
  }

  /** Returns the Yes with this id, if the operator has dismissed it and not approved it since. */
  public Optional<Permission> findDismissed(Hash id) {
    return dismissed.read(id);
  }

  /**
   * Forgets a request, and a node may ask again. A Yes stays refused until it is approved. Fails
   * with exit code 3 for a Yes that has been approved meanwhile, or signed earlier.
   */
  public void dismiss(Permission request) {
    Hash id = request.id();
    if (request.isAnyYes()) {
      if (isApprovedOrSigned(id)) {
        requests.delete(id);
        throw OperatorError.no(
            "This Yes is approved or signed. If 'adn signer approvals' lists it as unused, run 'adn signer withdraw' again.");
      }
      dismissed.write(id, request);
    }
    log.appendDecision(SignerLog.Event.DISMISSED, request);
    requests.delete(id);
  }

  /**
   * Returns whether a Yes is dismissed and unsigned. An approval that has raced the dismissal wins.
   */
  synchronized boolean isDismissed(Hash id) {
    return dismissed.has(id) && !isApprovedOrSigned(id);
  }

  /** Returns whether the signer may have signed a Yes. A damaged file counts here. */
  boolean isSigned(Hash id) {
    return used.has(id) || signed.has(id);
  }

  /** Looks in the order in which the signer moves an approval. */
  private boolean isApprovedOrSigned(Hash id) {
    return read(unused, id).filter(this::isInForce).isPresent() || isSigned(id);
  }

  /** Returns the approvals in force. */
  public List<Approved> listApproved() {
    return ids().flatMap(id -> findApproved(id).stream()).toList();
  }

  /** Returns the approval with this id, unless it has expired or ended. */
  public synchronized Optional<Approved> findApproved(Hash id) {
    return read(used, id)
        .filter(this::isInForce)
        .or(() -> read(unused, id).filter(this::isInForce));
  }

  /** Approves a permission, and returns when the approval expires. */
  public Instant approve(Permission permission, Duration lifetime) {
    Instant expires = clock.instant().plus(lifetime);
    log.appendDecision(SignerLog.Event.APPROVED, permission);
    dismissed.delete(permission.id());
    unused.write(permission.id(), new ApprovalFile(permission, expires.toEpochMilli()));
    requests.delete(permission.id());
    return expires;
  }

  /** Leaves an approved certificate for the signer, in case its node does not have it. */
  public void storeCertificate(UpgradeCertificate certificate) {
    certificates.write(Permission.forCertificate(certificate).id(), certificate);
  }

  Optional<UpgradeCertificate> findCertificate(Hash id) {
    return certificates.read(id);
  }

  /**
   * Withdraws an approval. Fails with exit code 3 if there is none, or if the signer has used it.
   */
  public Permission withdraw(Hash id) {
    Permission permission =
        findApproved(id)
            .orElseThrow(
                () ->
                    OperatorError.no(
                        "No request or approval has this id. 'adn signer log' shows whether it has expired or taken effect."))
            .permission();
    unused.delete(id);
    if (findApproved(id).isPresent()) {
      throw OperatorError.no(
          permission.isUpgradeYes()
              ? "This Yes is signed and cannot be taken back. Its approval ends when the chain has passed the activation height."
              : "The signer has already used this approval, and cannot take back a signature.");
    }
    certificates.delete(id);
    log.appendDecision(SignerLog.Event.WITHDRAWN, permission);
    return permission;
  }

  /** Returns whether an approval is in force. If so, it can no longer be withdrawn. */
  synchronized boolean tryUse(Hash id) {
    Optional<Approved> approval = findApproved(id);
    if (approval.isPresent() && !approval.get().isUsed()) {
      if (!unused.move(id, used)) {
        return false;
      }
      log.appendDecision(SignerLog.Event.USED, approval.get().permission());
    }
    approval
        .map(Approved::permission)
        .filter(one -> one.isAnyYes() && !signed.has(id))
        .ifPresent(yes -> signed.write(id, yes));
    return approval.isPresent();
  }

  /** Removes an approval that can allow nothing more. */
  synchronized void removeApproval(Permission permission, SignerLog.Event why) {
    log.appendDecision(why, permission);
    Stream.of(certificates, unused, used).forEach(files -> files.delete(permission.id()));
  }

  /** Removes the files of expired approvals. They have allowed nothing since they expired. */
  synchronized void removeExpired() {
    ids()
        .filter(id -> findApproved(id).isEmpty())
        .flatMap(id -> read(unused, id).or(() -> read(used, id)).stream())
        .filter(approval -> !isInForce(approval))
        .forEach(approval -> removeApproval(approval.permission(), SignerLog.Event.EXPIRED));
  }

  private Stream<Hash> ids() {
    return Stream.concat(unused.ids().stream(), used.ids().stream()).distinct();
  }

  private Optional<Approved> read(HashedFiles<ApprovalFile> files, Hash id) {
    boolean isUsed = files.equals(used);
    return files
        .read(id)
        .map(
            file ->
                new Approved(
                    file.permission(),
                    isUsed,
                    isUsed && file.permission().isUpgradeYes()
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(file.expiresMillis()))));
  }

  private boolean isInForce(Approved approval) {
    return approval.expires().map(clock.instant()::isBefore).orElse(true);
  }
}
