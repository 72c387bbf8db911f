package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The marks on data that comes after a split. See {@link RemovedDefence}. */
final class SplitViewDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "VIEW_SPLIT_STATUS",
              "api.AfterSplitTest#aTransferIsNeitherIncludedNorPruned",
              edit("api.json.ChainApi", "afterSplit && height.isPresent()", "false")),
          row(
              "VIEW_SPLIT_BLOCK_COUNTS",
              "api.AfterSplitTest#theBlockOfTheSplitIsTheLastThatCounts",
              edit("actor.chain.LedgerView", "height > splitHeight()", "height >= splitHeight()")),
          row(
              "VIEW_SPLIT_TOPIC",
              "api.EventTopicsTest#aTransferAfterTheSplitIsNoTransactionEvent",
              edit("api.routes.BlockEvents", "afterSplit ? Topic.AFTER_SPLIT : ", "")),
          row(
              "VIEW_SPLIT_MARK_IN_FILE",
              "cli.node.ProofCommandTest#theMarkOfDataAfterTheSplitCannotBeRemoved",
              edit("cli.node.SavedResponses", "requireMark(shown, proven);", "")));

  private SplitViewDefences() {}
}
