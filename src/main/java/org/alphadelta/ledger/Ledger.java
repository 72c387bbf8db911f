package org.alphadelta.ledger;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;

/**
 * Verifies a certified block and applies it to a chain head. It has no side effects; the caller
 * stores the result.
 */
public final class Ledger {
  private Ledger() {}

  public static LedgerStep apply(
      ChainHead head, CertifiedBlock certified, AlphaView alpha, SignatureVerifier verifier) {
    Optional<Rejection> refused = SyncRule.check(head, certified, verifier);
    if (refused.isPresent()) {
      return new LedgerStep.Refused(
          refused.get(), SyncRule.evidence(head, certified.certificate(), verifier));
    }
    return switch (BlockRules.check(head, certified.block(), alpha.snapshot(), verifier)) {
      case BlockVerdict.Waits waits -> new LedgerStep.Waits(waits.alphaHeight());
      case BlockVerdict.Invalid invalid -> new LedgerStep.Contradicted(invalid.rejection());
      case BlockVerdict.Valid valid -> applied(head, certified, valid.executed());
    };
  }

  /**
   * Applies a decided block that this node has already validated and executed as the child of
   * {@code head}. Nothing is checked again.
   */
  public static LedgerStep.Applied applied(
      ChainHead head, CertifiedBlock certified, Executed executed) {
    return new LedgerStep.Applied(
        head.after(certified.block().header(), executed), certified, executed);
  }
}
