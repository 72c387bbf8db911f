package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.ChangeEvent.BallotAbandoned;
import org.alphadelta.protocol.governance.governor.ChangeEvent.BallotCast;
import org.alphadelta.protocol.governance.governor.ChangeEvent.BallotCounted;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeClosed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeEffective;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeProposed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeRequested;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeScheduled;
import org.alphadelta.protocol.governance.governor.ChangeEvent.DeltaFollowed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.RequestAbandoned;
import org.alphadelta.protocol.governance.governor.ChangeEvent.Step;
import org.alphadelta.protocol.governance.governor.ChangeEvent.SyncConfirmed;

/** The codecs for the journal stream {@code validators}, which records validator changes. */
final class ChangeCodecs {
  static final List<EventCodec<?>> ALL =
      EventCodec.allWithCorrelation(
          ChangeCodecs::correlationOf,
          List.of(
              codec("change-requested", ChangeRequested.class),
              codec("request-abandoned", RequestAbandoned.class),
              codec("ballot-cast", BallotCast.class),
              codec("ballot-abandoned", BallotAbandoned.class),
              codec("change-proposed", ChangeProposed.class),
              codec("ballot-counted", BallotCounted.class),
              codec("sync-confirmed", SyncConfirmed.class),
              codec("change-scheduled", ChangeScheduled.class),
              codec("change-closed", ChangeClosed.class),
              codec("change-effective", ChangeEffective.class),
              codec("delta-followed", DeltaFollowed.class)));

  private ChangeCodecs() {}

  private static <E extends ChangeEvent> EventCodec<E> codec(String kind, Class<E> type) {
    return new EventCodec<E>(
        Streams.VALIDATORS + "." + kind + ".1",
        type,
        (event, names) -> describe(event, names.forChain(event.chain())));
  }

  /** A change gets its id only from the transaction that a block includes. */
  private static Optional<Correlation> correlationOf(ChangeEvent event) {
    return switch (event) {
      case ChangeRequested e -> Optional.empty();
      case RequestAbandoned e -> Optional.empty();
      case BallotCast e -> Correlation.change(e.id());
      case BallotAbandoned e -> Correlation.change(e.id());
      case Step e -> Correlation.change(e.id());
      case DeltaFollowed e -> Correlation.change(e.id());
    };
  }

  private static String describe(ChangeEvent event, Names names) {
    return switch (event) {
      case ChangeRequested e ->
          "This validator decided to ask the chain to " + e.change().summary(names::format) + ".";
      case RequestAbandoned e ->
          "This validator stopped asking the chain to "
              + e.change().summary(names::format)
              + ": "
              + withFullStop(e.reason());
      case BallotCast e ->
          "This validator decided to vote " + e.ballot() + " on change " + e.id().brief() + ".";
      case BallotAbandoned e ->
          "This validator stopped sending its vote on change "
              + e.id().brief()
              + ": "
              + withFullStop(e.reason());
      case ChangeProposed e ->
          lenientFormat(
              "%s %s change %s at height %s: %s.",
              names.format(e.proposer()),
              e.change().needsNoVotes() ? "requested" : "proposed",
              e.id().brief(),
              e.height(),
              e.change().summary(names::format));
      case BallotCounted e ->
          lenientFormat(
              "%s voted %s on change %s at height %s.",
              names.format(e.voter()), e.ballot(), e.id().brief(), e.height());
      case SyncConfirmed e ->
          lenientFormat(
              "The new key of change %s showed at height %s that its node has block %s.",
              e.id().brief(), e.height(), e.block().height());
      case ChangeScheduled e ->
          lenientFormat(
              "Change %s was approved at height %s, and takes effect at height %s.",
              e.id().brief(), e.height(), e.effectiveHeight());
      case ChangeClosed e ->
          lenientFormat(
              "Change %s ended at height %s as %s: %s.",
              e.id().brief(), e.height(), e.status(), describeCause(e.status()));
      case ChangeEffective e ->
          lenientFormat(
              "Change %s took effect on Alpha at height %s: %s. Validators now: %s.",
              e.id().brief(), e.height(), e.change().summary(names::format), e.members());
      case DeltaFollowed e ->
          lenientFormat(
              "Delta followed change %s: its block %s is the last one of the old committee.",
              e.id().brief(), e.closingHeight());
    };
  }

  private static String describeCause(ChangeStatus status) {
    return switch (status) {
      case REJECTED -> "too many governors voted no";
      case WITHDRAWN -> "its proposer voted no";
      case EXPIRED -> "it did not get the votes or confirmations in time";
      case LAPSED -> "another change or an upgrade was approved first";
      case OPEN, SCHEDULED, EFFECTIVE -> "this status is not valid here";
    };
  }

  private static String withFullStop(String text) {
    return text.endsWith(".") ? text : text + ".";
  }
}
