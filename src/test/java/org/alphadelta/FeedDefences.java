package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of an account's feed. See {@link RemovedDefence}. */
final class FeedDefences {
  private static final String FEED = "api.FeedTest#";
  private static final String CHAIN = "api.feed.ChainFeed";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "FEED_ENDS_AT_THE_SPLIT",
              FEED + "listsEachTransferThatCountsOnceInEitherOrder",
              edit(CHAIN, "view.splitHeight().orElse(view.height())", "view.height()")),
          row(
              "FEED_AWAITS_BOTH_SPLITS",
              FEED + "waitsForTheClosingBlockAndTellsWhereTheFeedContinues",
              edit("api.feed.FeedPage", "shortfall.isPresent()", "false")),
          row(
              "FEED_REFUSES_PRUNED",
              FEED + "pruningRefusesAnOldCursorButDoesNotOvertakeAQuietAccount",
              edit(CHAIN, "requireKept(first);", "")),
          row(
              "FEED_REFUSES_BEHIND",
              FEED + "aNodeThatIsBehindOrHasSkippedOldBlocksSaysSo",
              edit(CHAIN, "Position.after(last).isBefore(position)", "false")),
          row(
              "FEED_AWAITS_THE_INDEX",
              FEED + "anIndexThatWasOffCatchesUpWithTheRightFees",
              edit(CHAIN, "index.height() < last", "false")),
          row(
              "FEED_CURSOR_SCOPE",
              FEED + "refusesTheCursorOfAnotherFeedAndTheAddressOfALaterNetwork",
              edit("api.feed.FeedCursor", "cursor.text(scope).equals(text)", "true")));

  private FeedDefences() {}
}
