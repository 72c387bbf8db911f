package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of an account's feed. See {@link RemovedDefence}. */
final class FeedDefences {
  private static final String FEED = "api.FeedTest#";
  private static final String HISTORY = "api.AccountHistoryTest#";
  private static final String CHECK = "cli.wallet.FeedCheck";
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
              edit("api.feed.FeedCursor", "cursor.text(scope).equals(text)", "true")),
          row(
              "HISTORY_OWN_TRANSFERS",
              HISTORY + "refusesFalseEntries",
              edit(CHECK, "AccountIndex.parties(signed).contains(scope.owner())", "true")),
          row(
              "HISTORY_REBUILDS",
              HISTORY + "refusesFalseEntries",
              edit(CHECK, "facts(claimed).equals(facts(rebuilt))", "true")),
          row(
              "HISTORY_BALANCE_PROOF",
              HISTORY + "refusesABalanceOfAnotherHeight",
              edit(CHECK, "proof.verify(root)", "true")),
          row(
              "HISTORY_NO_REPEAT",
              HISTORY + "refusesARepeatAndAnotherOrder",
              edit(CHECK, "scope.awaits(position(chain), at)", "true")),
          row(
              "HISTORY_FORWARDS",
              HISTORY + "refusesANodeThatStartsAnywhereButAtTheCursor",
              edit(CHECK, "at.equals(position(chain))", "true")),
          row(
              "HISTORY_SPLIT",
              HISTORY + "refusesACertifiedTransferAfterTheSplit",
              edit(CHECK, "!chain.isAfterSplit(entry.height())", "true")));

  private FeedDefences() {}
}
