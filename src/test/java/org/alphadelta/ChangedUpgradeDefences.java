package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of an upgrade after validator changes. See {@link RemovedDefence}. */
final class ChangedUpgradeDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "LATE_UPGRADE_CHANGES_PROVEN",
              "genesis.UpgradeAfterChangesTest#everyChangeMustBeProven",
              edit("ledger.ChainTrust", "header.epoch() == epoch", "true"),
              edit(
                  "genesis.UpgradeCheck",
                  "certificate.founders(), verifier)",
                  "certificate.committee(), verifier)"),
              edit(
                  "genesis.UpgradeCheck",
                  ".follow(certificate.changes())",
                  ".follow(java.util.List.of())")),
          row(
              "LATE_UPGRADE_HISTORY_FITS",
              "governance.HistoryBudgetTest",
              edit(
                  "governance.ChangeRules",
                  ".or(() -> HistoryBudget.check(context, changes, change))",
                  "")));

  private ChangedUpgradeDefences() {}
}
