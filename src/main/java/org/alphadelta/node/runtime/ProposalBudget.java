package org.alphadelta.node.runtime;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.math.LongMath;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.protocol.governance.GovernanceRejections;

/**
 * The resources that this node spends on one open upgrade proposal. A member has at most one open
 * proposal, so this is also the budget of a proposer. The budget is local: it never affects whether
 * a block is valid.
 *
 * @param mib the disk space for the two parameter files and the accounts that they name, in MiB
 * @param isDiskLow whether the disk is too full for downloads
 */
public record ProposalBudget(int mib, BooleanSupplier isDiskLow) {
  /** The default budget, on a disk that never fills up. */
  public static final ProposalBudget STANDARD =
      new ProposalBudget(ConfigKeys.STANDARD_PROPOSAL_MIB, () -> false);

  /** An upper bound on the disk space of one valid account, in bytes, including file overhead. */
  private static final long ACCOUNT_BYTES = 128;

  private static final long MIB = 1L << 20;

  /** Returns the most bytes that this many valid accounts take, or {@link Long#MAX_VALUE}. */
  public static long maxAccountBytes(long accounts) {
    return LongMath.saturatedMultiply(accounts, ACCOUNT_BYTES);
  }

  /**
   * Returns the reason not to download a proposal's accounts, or empty if they fit.
   *
   * @param fileBytes the total size of the proposal's parameter files
   * @param accounts the number of accounts that the files declare and that must be downloaded
   */
  public Optional<Rejection> checkDownload(long fileBytes, long accounts) {
    long needed = Math.ceilDiv(LongMath.saturatedAdd(fileBytes, maxAccountBytes(accounts)), MIB);
    return needed <= mib
        ? Optional.empty()
        : overBudgetRejection(
            lenientFormat(
                "The proposal's %s accounts need up to %s MiB, and this node allows %s MiB for a"
                    + " proposal. To vote Yes, set %s to at least %s and restart the node.",
                accounts, needed, mib, ConfigKeys.PROPOSAL_MIB.key(), needed));
  }

  /** Returns the reason to pause the download of accounts, or empty if the disk has room. */
  public Optional<Rejection> checkDisk() {
    return isDiskLow.getAsBoolean()
        ? overBudgetRejection(
            lenientFormat(
                "The download of the proposal's accounts is paused because the disk of state/ is filling up. Free some"
                    + " space, or lower %s and restart the node.",
                ConfigKeys.DISK_WARN.key()))
        : Optional.empty();
  }

  private static Optional<Rejection> overBudgetRejection(String message) {
    return Optional.of(Rejection.of(GovernanceRejections.OVER_BUDGET, message));
  }
}
