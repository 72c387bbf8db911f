package org.alphadelta.harness.standin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.storage.disk.FreeSpaceCheck;

/**
 * The result of a {@link Rehearsal}. It names the real proposal and chains.
 *
 * @param failure why the upgrade did not complete
 */
public record RehearsalReport(
    Hash proposalId,
    PairJson source,
    PairJson target,
    boolean completed,
    Optional<String> failure,
    boolean dropsBalances,
    List<ChainFigures> chains,
    Needs needs,
    List<String> notRehearsed) {

  /**
   * One chain's figures, without the accounts of the stand-ins.
   *
   * @param height the real block after which the balances were copied
   * @param supply the credits at that height
   * @param pauseMillis the time from the activation block to the first block of the target chain
   */
  public record ChainFigures(
      ChainKind chain,
      long height,
      long accounts,
      long supply,
      long accountsAfter,
      Optional<Long> pauseMillis) {}

  /**
   * What one node needed from the proposal to the new chains.
   *
   * @param diskBytes the greatest growth of its home
   * @param freeDiskBytes the free space for the chains of the real home
   * @param residentBytes its greatest resident memory
   * @param heapBytes the limit of its Java heap
   */
  public record Needs(long diskBytes, long freeDiskBytes, long residentBytes, long heapBytes) {
    boolean fitDisk() {
      return diskBytes + (FreeSpaceCheck.FLOOR_MIB << 20) <= freeDiskBytes;
    }
  }

  static List<String> describeNotRehearsed(RealUpgrade real, RehearsalPlan plan, long receipts) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "The vote. So far %s of %s voted Yes, and the rules of approval are %s. See 'adn proposal show --votes'."
            .formatted(
                real.approval().yes().size(),
                real.voters(),
                real.approval().approved() ? "met" : "not met"));
    lines.add(
        "Slow or absent validators, and traffic. %s played the new committee of %s."
            .formatted(
                Quantities.formatCount(plan.standIns().committee().size(), "stand-in"),
                real.target().committee().size()));
    lines.add(
        "Your node's settings, disks, keys, signer, cluster and sentries. Run 'adn upgrade preflight'.");
    if (real.isHandover()) {
      lines.add(
          "Your service's switch to the mainnet build, and the archive of your old blocks. See docs/tasks/handover.md.");
    }
    if (real.inherits() && receipts > 0) {
      lines.add(
          Quantities.formatCount(receipts, "receipt")
              + " of idempotent transfers. Each needs the disk space of three accounts.");
    }
    for (ChainKind kind : ChainKind.values()) {
      if (plan.extraRealPauseMillis(kind) > 0) {
        lines.add(
            "%s of the pause of %s, which were calculated from the proposed parameters."
                .formatted(Durations.formatTenthsOrRounded(plan.extraRealPauseMillis(kind)), kind));
      }
    }
    return lines;
  }

  /** Returns whether the upgrade has completed, and the real home has the disk space for it. */
  public boolean passes() {
    return completed && needs.fitDisk();
  }

  /** Returns the report as text. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "proposal  %s, from %s g%s to %s g%s"
            .formatted(
                proposalId.brief(),
                source.network(),
                source.generation(),
                target.network(),
                target.generation()));
    lines.add(
        "outcome   "
            + failure
                .map(why -> "FAILED: " + why)
                .orElse(
                    dropsBalances
                        ? "completed, and it DROPS ALL BALANCES"
                        : "completed, and every balance is kept"));
    for (ChainFigures one : chains) {
      lines.add(
          "%-9s %s with %s at height %s%s"
              .formatted(
                  one.chain(),
                  Quantities.formatCount(one.accounts(), "account"),
                  Quantities.formatCredits(one.supply()),
                  one.height(),
                  dropsBalances
                      ? ", replaced by " + Quantities.formatCount(one.accountsAfter(), "account")
                      : ""));
    }
    if (completed) {
      lines.add(
          "pause     "
              + chains.stream()
                  .map(
                      one ->
                          one.chain()
                              + " "
                              + Durations.formatTenthsOrRounded(one.pauseMillis().orElseThrow()))
                  .collect(Collectors.joining(", ")));
    }
    lines.add(
        "disk      %s more; your home has %s free%s"
            .formatted(
                Quantities.formatBytes(needs.diskBytes()),
                Quantities.formatBytes(needs.freeDiskBytes()),
                needs.fitDisk() ? "" : ", which is TOO LITTLE"));
    lines.add(
        "memory    %s resident, with a heap of %s"
            .formatted(
                Quantities.formatBytes(needs.residentBytes()),
                Quantities.formatBytes(needs.heapBytes())));
    lines.add("not rehearsed:");
    notRehearsed.forEach(line -> lines.add("  - " + line));
    return lines;
  }
}
