package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.journal.ChainSwapEvent.Activated;
import org.alphadelta.journal.ChainSwapEvent.AlphaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.AlphaStable;
import org.alphadelta.journal.ChainSwapEvent.AlphaStarted;
import org.alphadelta.journal.ChainSwapEvent.Blocked;
import org.alphadelta.journal.ChainSwapEvent.Completed;
import org.alphadelta.journal.ChainSwapEvent.DeltaGenesisVerified;
import org.alphadelta.journal.ChainSwapEvent.DeltaStarted;
import org.alphadelta.journal.ChainSwapEvent.Dropped;
import org.alphadelta.journal.ChainSwapEvent.HandedOver;
import org.alphadelta.journal.ChainSwapEvent.Preflighted;
import org.alphadelta.journal.ChainSwapEvent.Resumed;
import org.alphadelta.journal.ChainSwapEvent.SourceClosed;

/**
 * The codecs of the events that record the steps of an upgrade. These events form the journal
 * stream {@code succession}.
 */
final class SwapCodecs {
  static final List<EventCodec<?>> ALL =
      EventCodec.allWithCorrelation(
          (ChainSwapEvent event) -> Correlation.upgrade(event.proposal()),
          List.of(
              new EventCodec<>(
                  "succession.preflighted.1",
                  Preflighted.class,
                  e ->
                      lenientFormat(
                          "Both genesis blocks of proposal %s were rebuilt and match. The upgrade"
                              + " to %s is due at height %s.",
                          e.proposal().brief(), e.target(), e.activationHeight())),
              new EventCodec<>(
                  "succession.activated.1",
                  Activated.class,
                  e ->
                      lenientFormat(
                          "Block %s at height %s of %s activated proposal %s, proven by a"
                              + " certificate with %s YES votes.%s",
                          e.block().brief(),
                          e.height(),
                          e.source(),
                          e.proposal().brief(),
                          e.certificate().yesVotes().size(),
                          e.chosen() ? " The operator chose to follow it." : "")),
              new EventCodec<>(
                  "succession.alpha-genesis-verified.1",
                  AlphaGenesisVerified.class,
                  e ->
                      lenientFormat(
                          "The new Alpha genesis %s was rebuilt and matches proposal %s.",
                          e.alpha().brief(), e.proposal().brief())),
              new EventCodec<>(
                  "succession.alpha-started.1",
                  AlphaStarted.class,
                  e ->
                      "Alpha of "
                          + e.target()
                          + " started on this node. The source chain's files are kept."),
              new EventCodec<>(
                  "succession.alpha-stable.1",
                  AlphaStable.class,
                  e ->
                      lenientFormat(
                          "The new Alpha finalized height %s, block %s, which is enough to start"
                              + " Delta.",
                          e.height(), e.head().brief())),
              new EventCodec<>(
                  "succession.delta-genesis-verified.1",
                  DeltaGenesisVerified.class,
                  e ->
                      "The new Delta genesis "
                          + e.delta().brief()
                          + " matches the proposal and refers to the running Alpha."),
              new EventCodec<>(
                  "succession.delta-started.1",
                  DeltaStarted.class,
                  e -> "Delta of " + e.target() + " started on this node."),
              new EventCodec<>(
                  "succession.completed.1",
                  Completed.class,
                  e ->
                      lenientFormat(
                          "The new Delta executed height %s, block %s. The upgrade of proposal %s"
                              + " is complete.",
                          e.height(), e.block().brief(), e.proposal().brief())),
              new EventCodec<>(
                  "succession.source-closed.1",
                  SourceClosed.class,
                  e ->
                      e.height() == 0
                          ? "The old Delta had closed without this validator, which skipped its last blocks."
                          : lenientFormat(
                              "The old Delta closed with block %s at height %s.",
                              e.block().brief(), e.height())),
              new EventCodec<>(
                  "succession.blocked.1",
                  Blocked.class,
                  e ->
                      lenientFormat(
                          "The upgrade of proposal %s is blocked: %s.",
                          e.proposal().brief(), e.obstacle().sentence())),
              new EventCodec<>(
                  "succession.resumed.1",
                  Resumed.class,
                  e ->
                      lenientFormat(
                          "The upgrade of proposal %s resumed %s. It had been blocked by %s.",
                          e.proposal().brief(), describe(e.occasion()), e.obstacle().sentence())),
              new EventCodec<>(
                  "succession.dropped.1",
                  Dropped.class,
                  e ->
                      "Proposal "
                          + e.proposal().brief()
                          + " can no longer be approved, so this node stopped preparing for it."),
              new EventCodec<>(
                  "succession.handed-over.1",
                  HandedOver.class,
                  e ->
                      "This home has all files for "
                          + e.target()
                          + " and was handed over to the build for that network.")));

  private SwapCodecs() {}

  /**
   * Describes what triggered the retry that unblocked an upgrade, such as "after an automatic
   * retry". The text completes the sentence "The upgrade resumed ...".
   */
  private static String describe(Occasion occasion) {
    return switch (occasion) {
      case TIME -> "after an automatic retry";
      case OPERATOR -> "after the operator requested a retry";
      case PARAMETERS -> "after a parameter file was fetched";
    };
  }
}
