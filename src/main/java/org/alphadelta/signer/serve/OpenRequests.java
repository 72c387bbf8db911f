package org.alphadelta.signer.serve;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.SignerMessage;

/**
 * The running signer's list of requests for its operator. If it is full, the oldest is dropped.
 * Thread-safe.
 */
final class OpenRequests {
  private final HashedFiles<Permission> files;
  private final RefusalLog refusals;

  /** Oldest first. */
  private final Map<Hash, Permission> open = new LinkedHashMap<>();

  OpenRequests(Approvals approvals, RefusalLog refusals) {
    this.files = approvals.requests();
    this.refusals = refusals;
    approvals.listPending().forEach(asked -> open.put(asked.id(), asked));
  }

  /** Returns the requests that the operator has neither approved nor dismissed. */
  synchronized List<Permission> all() {
    open.keySet().removeIf(id -> !files.has(id));
    return List.copyOf(open.values());
  }

  /** Keeps a request, and returns the refusal that names it. */
  synchronized Rejection requestApproval(Permission permission) {
    Hash id = permission.id();
    List<Permission> kept = all();
    if (!open.containsKey(id)) {
      if (kept.size() >= SignerMessage.MAX_AWAITING) {
        files.delete(kept.getFirst().id());
      }
      files.write(id, permission);
      open.put(id, permission);
      LogCode.SIGNER_APPROVAL_NEEDED.log(
          "request {} awaits approval: {}", id.hex(), permission.sentence());
    }
    refusals.add(
        Rejection.of(
            SignerMessage.Refused.NEEDS_APPROVAL, id.hex() + ": " + permission.sentence()));
    return SignerRejections.needsApproval(permission);
  }

  synchronized void drop(Permission request) {
    files.delete(request.id());
  }
}
