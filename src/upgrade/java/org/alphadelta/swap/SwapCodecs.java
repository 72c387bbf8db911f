package org.alphadelta.swap;

import java.util.List;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.swap.ChainSwapEvent.Activated;
import org.alphadelta.swap.ChainSwapEvent.AlphaGenesisVerified;
import org.alphadelta.swap.ChainSwapEvent.AlphaStable;
import org.alphadelta.swap.ChainSwapEvent.AlphaStarted;
import org.alphadelta.swap.ChainSwapEvent.Blocked;
import org.alphadelta.swap.ChainSwapEvent.Completed;
import org.alphadelta.swap.ChainSwapEvent.DeltaGenesisVerified;
import org.alphadelta.swap.ChainSwapEvent.DeltaStarted;
import org.alphadelta.swap.ChainSwapEvent.Dropped;
import org.alphadelta.swap.ChainSwapEvent.HandedOver;
import org.alphadelta.swap.ChainSwapEvent.Preflighted;
import org.alphadelta.swap.ChainSwapEvent.Resumed;
import org.alphadelta.swap.ChainSwapEvent.SourceClosed;

/** Codecs of stream {@code succession}. */
public final class SwapCodecs {
  public static final List<EventCodec<?>> ALL =
      EventCodec.family(
          (ChainSwapEvent event) -> Correlation.upgrade(event.proposal()),
          List.of(
              new EventCodec<>(
                  "succession.preflighted.1",
                  Preflighted.class,
                  Preflighted.CODEC,
                  e ->
                      "Both genesis blocks of proposal "
                          + e.proposal().brief()
                          + " were rebuilt and match. The upgrade to "
                          + e.target()
                          + " is due at height "
                          + e.activationHeight()
                          + "."),
              new EventCodec<>(
                  "succession.activated.1",
                  Activated.class,
                  Activated.CODEC,
                  e ->
                      "Block "
                          + e.block().brief()
                          + " at height "
                          + e.height()
                          + " of "
                          + e.source()
                          + " activated proposal "
                          + e.proposal().brief()
                          + ", proven by a certificate with "
                          + e.certificate().yesVotes().size()
                          + " YES votes."),
              new EventCodec<>(
                  "succession.alpha-genesis-verified.1",
                  AlphaGenesisVerified.class,
                  AlphaGenesisVerified.CODEC,
                  e ->
                      "The new Alpha genesis "
                          + e.alpha().brief()
                          + " was rebuilt and matches proposal "
                          + e.proposal().brief()
                          + "."),
              new EventCodec<>(
                  "succession.alpha-started.1",
                  AlphaStarted.class,
                  AlphaStarted.CODEC,
                  e ->
                      "Alpha of "
                          + e.target()
                          + " started on this node. The source chain's files are kept."),
              new EventCodec<>(
                  "succession.alpha-stable.1",
                  AlphaStable.class,
                  AlphaStable.CODEC,
                  e ->
                      "The new Alpha finalized height "
                          + e.height()
                          + ", block "
                          + e.head().brief()
                          + ", which is enough to start Delta."),
              new EventCodec<>(
                  "succession.delta-genesis-verified.1",
                  DeltaGenesisVerified.class,
                  DeltaGenesisVerified.CODEC,
                  e ->
                      "The new Delta genesis "
                          + e.delta().brief()
                          + " matches the proposal and refers to the running Alpha."),
              new EventCodec<>(
                  "succession.delta-started.1",
                  DeltaStarted.class,
                  DeltaStarted.CODEC,
                  e -> "Delta of " + e.target() + " started on this node."),
              new EventCodec<>(
                  "succession.completed.1",
                  Completed.class,
                  Completed.CODEC,
                  e ->
                      "The new Delta executed height "
                          + e.height()
                          + ", block "
                          + e.block().brief()
                          + ". The upgrade of proposal "
                          + e.proposal().brief()
                          + " is complete."),
              new EventCodec<>(
                  "succession.source-closed.1",
                  SourceClosed.class,
                  SourceClosed.CODEC,
                  e ->
                      "The old Delta closed with block "
                          + e.block().brief()
                          + " at height "
                          + e.height()
                          + "."),
              new EventCodec<>(
                  "succession.blocked.1",
                  Blocked.class,
                  Blocked.CODEC,
                  e ->
                      "The upgrade of proposal "
                          + e.proposal().brief()
                          + " is blocked: "
                          + e.obstacle().sentence()
                          + "."),
              new EventCodec<>(
                  "succession.resumed.1",
                  Resumed.class,
                  Resumed.CODEC,
                  e ->
                      "The upgrade of proposal "
                          + e.proposal().brief()
                          + " resumed "
                          + UpgradeStatusText.of(e.occasion())
                          + ". It had been blocked by "
                          + e.obstacle().sentence()
                          + "."),
              new EventCodec<>(
                  "succession.dropped.1",
                  Dropped.class,
                  Dropped.CODEC,
                  e ->
                      "Proposal "
                          + e.proposal().brief()
                          + " can no longer be approved, so this node stopped preparing for it."),
              new EventCodec<>(
                  "succession.handed-over.1",
                  HandedOver.class,
                  HandedOver.CODEC,
                  e ->
                      "This home has all files for "
                          + e.target()
                          + " and was handed over to the build for that network.")));

  private SwapCodecs() {}
}
