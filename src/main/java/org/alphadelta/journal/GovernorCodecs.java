package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent.GenesisRebuilt;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ParametersPinned;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessAttested;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.StatusRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.TallyRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteAbandoned;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteCast;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.YesDismissed;

/**
 * The codecs for the journal stream {@code governor}, which records upgrade proposals, the votes on
 * them and their status.
 */
final class GovernorCodecs {
  static final List<EventCodec<?>> ALL =
      EventCodec.allWithCorrelation(
          GovernorCodecs::correlationOf,
          List.of(
              new EventCodec<>(
                  "governor.proposal-recorded.1", ProposalRecorded.class, GovernorCodecs::describe),
              new EventCodec<>(
                  "governor.vote-recorded.1",
                  VoteRecorded.class,
                  (e, names) ->
                      lenientFormat(
                          "Block %s recorded the vote %s by %s %s on proposal %s.",
                          e.cast().height(),
                          e.cast().ballot(),
                          e.role(),
                          names.forChain(e.chain()).format(e.voter()),
                          e.proposal().brief())),
              new EventCodec<>(
                  "governor.readiness-recorded.1",
                  ReadinessRecorded.class,
                  (e, names) ->
                      lenientFormat(
                          "Block %s recorded that %s computed alpha %s and delta %s for proposal"
                              + " %s.",
                          e.readiness().height(),
                          names.forChain(e.chain()).format(e.voter()),
                          e.readiness().alpha().brief(),
                          e.readiness().delta().brief(),
                          e.proposal().brief())),
              new EventCodec<>(
                  "governor.tally-recorded.1",
                  TallyRecorded.class,
                  e ->
                      lenientFormat(
                          "At height %s proposal %s has these votes: governors %s; public"
                              + " validators %s.",
                          e.height(),
                          e.proposal().brief(),
                          formatBallotCount(e.governors()),
                          formatBallotCount(e.publics()))),
              new EventCodec<>(
                  "governor.status-recorded.1",
                  StatusRecorded.class,
                  e ->
                      lenientFormat(
                          "At height %s proposal %s became %s.",
                          e.height(), e.proposal().brief(), e.status())),
              new EventCodec<>(
                  "governor.parameters-pinned.1",
                  ParametersPinned.class,
                  e ->
                      lenientFormat(
                          "Parameter file %s of %s bytes was verified and stored.",
                          e.cid(), e.size())),
              new EventCodec<>(
                  "governor.genesis-rebuilt.1",
                  GenesisRebuilt.class,
                  e ->
                      "Rebuilt the genesis of proposal "
                          + e.proposal().brief()
                          + ": alpha "
                          + e.alpha().brief()
                          + ", delta "
                          + e.delta().brief()
                          + (e.matches()
                              ? ", as expected."
                              : ", which differs from the proposal.")),
              new EventCodec<>(
                  "governor.vote-cast.1",
                  VoteCast.class,
                  (e, names) ->
                      lenientFormat(
                          "%s cast the vote %s on proposal %s.",
                          nameVoter(e, names), e.ballot(), e.proposal().brief())),
              new EventCodec<>(
                  "governor.vote-abandoned.1",
                  VoteAbandoned.class,
                  e ->
                      lenientFormat(
                          "The vote %s on proposal %s was not cast, because it was refused (%s).",
                          e.ballot(), e.proposal().brief(), e.reason())),
              new EventCodec<>(
                  "governor.yes-dismissed.1",
                  YesDismissed.class,
                  e ->
                      "The signer dismissed this validator's Yes on proposal "
                          + e.proposal().brief()
                          + ", which was never signed."),
              new EventCodec<>(
                  "governor.readiness-attested.1",
                  ReadinessAttested.class,
                  (e, names) ->
                      lenientFormat(
                          "%s attested that it is ready for proposal %s: alpha %s, delta %s.",
                          nameVoter(e, names),
                          e.proposal().brief(),
                          e.alpha().brief(),
                          e.delta().brief()))));

  private GovernorCodecs() {}

  /**
   * Returns the proposal that an event belongs to. The event for storing a parameter file belongs
   * to none, because several proposals may share the file.
   */
  private static Optional<Correlation> correlationOf(GovernorEvent event) {
    return switch (event) {
      case ProposalRecorded e -> Correlation.proposal(e.proposal().id());
      case VoteRecorded e -> Correlation.proposal(e.proposal());
      case ReadinessRecorded e -> Correlation.proposal(e.proposal());
      case TallyRecorded e -> Correlation.proposal(e.proposal());
      case StatusRecorded e -> Correlation.proposal(e.proposal());
      case GenesisRebuilt e -> Correlation.proposal(e.proposal());
      case VoteCast e -> Correlation.proposal(e.proposal());
      case VoteAbandoned e -> Correlation.proposal(e.proposal());
      case YesDismissed e -> Correlation.proposal(e.proposal());
      case ReadinessAttested e -> Correlation.proposal(e.proposal());
      case ParametersPinned e -> Optional.empty();
    };
  }

  private static String describe(ProposalRecorded event, Names names) {
    return lenientFormat(
        "Block %s recorded proposal %s by %s: upgrade to %s generation %s at height %s, with"
            + " voting until height %s.",
        event.proposal().createdAtHeight(),
        event.proposal().id().brief(),
        names.forChain(event.chain()).format(event.proposal().proposer()),
        event.proposal().terms().targetNetwork(),
        event.proposal().terms().targetGeneration(),
        event.proposal().terms().activationHeight(),
        event.proposal().votingEndsHeight());
  }

  private static String nameVoter(GovernorEvent.OwnDecision event, Names names) {
    return event
        .voter()
        .map(key -> "Validator " + names.forChain(event.chain()).format(key))
        .orElse("This validator");
  }

  static String formatBallotCount(BallotCount count) {
    return count.yes() + " yes, " + count.no() + " no, " + count.abstain() + " abstain";
  }
}
