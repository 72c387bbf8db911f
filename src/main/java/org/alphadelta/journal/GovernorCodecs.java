package org.alphadelta.journal;

import java.util.List;
import java.util.Optional;
import org.alphadelta.governance.BallotCount;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorEvent.GenesisRebuilt;
import org.alphadelta.governance.GovernorEvent.ParametersPinned;
import org.alphadelta.governance.GovernorEvent.ProposalRecorded;
import org.alphadelta.governance.GovernorEvent.ReadinessAttested;
import org.alphadelta.governance.GovernorEvent.ReadinessRecorded;
import org.alphadelta.governance.GovernorEvent.StatusRecorded;
import org.alphadelta.governance.GovernorEvent.TallyRecorded;
import org.alphadelta.governance.GovernorEvent.VoteCast;
import org.alphadelta.governance.GovernorEvent.VoteRecorded;

/** Codecs of stream {@code governor}. */
final class GovernorCodecs {
  static final List<EventCodec<?>> ALL =
      EventCodec.family(
          GovernorCodecs::subject,
          List.of(
              new EventCodec<>(
                  "governor.proposal-recorded.1",
                  ProposalRecorded.class,
                  ProposalRecorded.CODEC,
                  GovernorCodecs::sentence),
              new EventCodec<>(
                  "governor.vote-recorded.1",
                  VoteRecorded.class,
                  VoteRecorded.CODEC,
                  (e, names) ->
                      "Block "
                          + e.cast().height()
                          + " recorded the vote "
                          + e.cast().ballot()
                          + " by "
                          + e.role()
                          + " "
                          + names.on(e.chain()).of(e.voter())
                          + " on proposal "
                          + e.proposal().brief()
                          + "."),
              new EventCodec<>(
                  "governor.readiness-recorded.1",
                  ReadinessRecorded.class,
                  ReadinessRecorded.CODEC,
                  (e, names) ->
                      "Block "
                          + e.readiness().height()
                          + " recorded that "
                          + names.on(e.chain()).of(e.voter())
                          + " computed alpha "
                          + e.readiness().alpha().brief()
                          + " and delta "
                          + e.readiness().delta().brief()
                          + " for proposal "
                          + e.proposal().brief()
                          + "."),
              new EventCodec<>(
                  "governor.tally-recorded.1",
                  TallyRecorded.class,
                  TallyRecorded.CODEC,
                  e ->
                      "At height "
                          + e.height()
                          + " proposal "
                          + e.proposal().brief()
                          + " has these votes: governors "
                          + count(e.governors())
                          + "; public validators "
                          + count(e.publics())
                          + "."),
              new EventCodec<>(
                  "governor.status-recorded.1",
                  StatusRecorded.class,
                  StatusRecorded.CODEC,
                  e ->
                      "At height "
                          + e.height()
                          + " proposal "
                          + e.proposal().brief()
                          + " became "
                          + e.status()
                          + "."),
              new EventCodec<>(
                  "governor.parameters-pinned.1",
                  ParametersPinned.class,
                  ParametersPinned.CODEC,
                  e ->
                      "Parameter file "
                          + e.cid()
                          + " of "
                          + e.size()
                          + " bytes was verified and stored."),
              new EventCodec<>(
                  "governor.genesis-rebuilt.1",
                  GenesisRebuilt.class,
                  GenesisRebuilt.CODEC,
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
                  VoteCast.CODEC,
                  e ->
                      "This validator voted "
                          + e.ballot()
                          + " on proposal "
                          + e.proposal().brief()
                          + "."),
              new EventCodec<>(
                  "governor.readiness-attested.1",
                  ReadinessAttested.class,
                  ReadinessAttested.CODEC,
                  e ->
                      "This validator attested that it is ready for proposal "
                          + e.proposal().brief()
                          + ": alpha "
                          + e.alpha().brief()
                          + ", delta "
                          + e.delta().brief()
                          + ".")));

  private GovernorCodecs() {}

  /**
   * Returns an event's proposal. A pinned parameter file has none, because several proposals may
   * share it.
   */
  private static Optional<Correlation> subject(GovernorEvent event) {
    return switch (event) {
      case ProposalRecorded e -> Correlation.proposal(e.proposal().id());
      case VoteRecorded e -> Correlation.proposal(e.proposal());
      case ReadinessRecorded e -> Correlation.proposal(e.proposal());
      case TallyRecorded e -> Correlation.proposal(e.proposal());
      case StatusRecorded e -> Correlation.proposal(e.proposal());
      case GenesisRebuilt e -> Correlation.proposal(e.proposal());
      case VoteCast e -> Correlation.proposal(e.proposal());
      case ReadinessAttested e -> Correlation.proposal(e.proposal());
      case ParametersPinned e -> Optional.empty();
    };
  }

  private static String sentence(ProposalRecorded event, Names names) {
    return "Block "
        + event.proposal().createdAtHeight()
        + " recorded proposal "
        + event.proposal().id().brief()
        + " by "
        + names.on(event.chain()).of(event.proposal().proposer())
        + ": upgrade to "
        + event.proposal().terms().targetNetwork()
        + " generation "
        + event.proposal().terms().targetGeneration()
        + " at height "
        + event.proposal().terms().activationHeight()
        + ", with voting until height "
        + event.proposal().votingEndsHeight()
        + ".";
  }

  static String count(BallotCount count) {
    return count.yes() + " yes, " + count.no() + " no, " + count.abstain() + " abstain";
  }
}
