package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.operator.relaunch.DeadChain;
import org.alphadelta.operator.relaunch.Relaunch;

/** Describes the old network to the founders of a relaunch. */
record RelaunchText(Relaunch.Result result) {
  /** Describes who has stopped, and every later block that may be final. */
  void addRowsTo(Table table) {
    for (Relaunch.OldChain chain : result.chains()) {
      DeadChain.End end = chain.end();
      table
          .row("old " + end.chain(), "ends with block " + end.height() + " of " + chain.id())
          .row("  stopped", formatNames(end.stopped()))
          .row("  not stopped", formatNames(end.notStopped()));
      int all = end.stopped().size() + end.notStopped().size();
      if (Quorum.isConsensusQuorum(end.notStopped().size(), all)) {
        table.row("  warning", "those are a quorum, and can certify blocks that no founder sees");
      }
      end.laterBlocks().forEach(block -> addPossiblyFinalBlockRows(block, end, table));
      table.rowIfPresent("  warning", chain.behind());
      String advice = " without proof; ask its sender for the blocks before it";
      table.rowIfPresent(
          "  warning", chain.unproven().map(at -> "a report claims block " + at + advice));
    }
    if (result.hasSplit()) {
      table.row(
          "warning",
          result.endsAtSplit()
              ? "an upgrade has activated; if its chains have a block, relaunch from those instead"
              : "this relaunches the remaining validators' network, with transfers that no wallet has counted");
    }
  }

  private void addPossiblyFinalBlockRows(
      DeadChain.LaterBlock block, DeadChain.End end, Table table) {
    String chain = block.height() > end.height() ? "" : " of the upgrade's chain";
    table.row("  MAY BE FINAL", "block " + block.height() + chain + ", " + block.hash().hex());
    if (block.precommits().isEmpty()) {
      table.row("    locked", "a validator has seen a quorum prevote for it");
    } else {
      table.row("    precommitted by", formatNames(block.precommits()));
    }
    table.row(
        "    transfers",
        block.transfers().map(all -> "" + all.size()).orElse("unknown, or invalid"));
    for (DeadChain.Transfer paid : block.transfers().orElse(List.of())) {
      table.row(
          lenientFormat(
              "      %s: %s from %s to %s",
              paid.id().hex(),
              Quantities.formatCredits(paid.amount()),
              paid.sender(),
              paid.recipient()));
    }
  }

  private String formatNames(List<Address> validators) {
    return validators.isEmpty()
        ? "nobody"
        : validators.stream()
            .map(one -> result.names().nameAddressesIn(one.toString()))
            .sorted()
            .collect(Collectors.joining(", "));
  }
}
