package org.alphadelta.chaos.check.verdict;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.check.Thresholds;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.wire.PeerMessage;

/** The situations that a scenario can expect. */
public final class Situations {
  private Situations() {}

  private interface Sign<T> {
    boolean matches(T observation, RunFacts run);
  }

  /** Returns a new instance of every situation. */
  public static List<Property> all() {
    return Stream.concat(nonPaymentSituations(), PaymentSituations.all()).toList();
  }

  private static Stream<Property> nonPaymentSituations() {
    return Stream.of(
        ofSignature(
            "two-proposals-in-a-round",
            "A validator signs two different proposals for one round.",
            (seen, run) ->
                seen.conflictsWith().isPresent()
                    && seen.message() instanceof OwnMessage.OfProposal),
        ofSignature(
            "two-votes-in-a-step",
            "A validator signs two different prevotes or precommits in one round.",
            (seen, run) ->
                seen.conflictsWith().isPresent() && seen.message() instanceof OwnMessage.OfVote),
        new RestartWhileLocked(),
        ofSignature(
            "round-above-zero",
            "An honest validator signs in a round above 0.",
            (seen, run) -> seen.shownBy().isPresent() && seen.message().position().round() > 0),
        ofSignature(
            "re-proposal",
            "An honest validator proposes the block of an earlier round again.",
            (seen, run) ->
                seen.shownBy().isPresent()
                    && seen.message() instanceof OwnMessage.OfProposal m
                    && m.proposal().validRound().isPresent()),
        ofSignature(
            "lock",
            "An honest validator carries a lock into a later round.",
            (seen, run) -> findLockedBlock(seen, run).isPresent()),
        ofSignature(
            "unlock",
            "An honest validator prevotes another block than the one that it is locked on.",
            (seen, run) ->
                seen.value().isPresent()
                    && findLockedBlock(seen, run)
                        .filter(locked -> !locked.equals(seen.value().get()))
                        .isPresent()),
        ofSignature(
            "nil-polka",
            "More than two thirds of a committee prevote nil in one round.",
            Situations::isNilPolka),
        ofEvent(
            "block-sync",
            "An honest node receives blocks that it has missed.",
            (event, run) ->
                event
                        instanceof
                        Event.MessageDelivered(Event.MessageSent(long id, Transmission sent))
                    && sent.message() instanceof PeerMessage.BlocksResponse response
                    && !response.blocks().isEmpty()
                    && run.isHonest(sent.to())),
        ofEvent(
            "evidence-recorded",
            "An honest node records evidence against a validator.",
            (event, run) -> event instanceof Event.EvidenceRecorded e && run.isHonest(e.node())),
        ofEvent(
            "peer-disconnected",
            "An honest node disconnects a peer because of something that the peer sent.",
            (event, run) -> event instanceof Event.PeerDisconnected e && run.isHonest(e.node())),
        ofEvent(
            "transfer-final",
            "A client is told that its transfer is final.",
            (event, run) -> event instanceof Event.ClientAnswered e && e.finalAt().isPresent()),
        ofEvent(
            "genesis-accepted",
            "An honest joiner accepts a genesis.",
            (event, run) -> event instanceof Event.GenesisAccepted e && run.isHonest(e.node())),
        ofEvent(
            "committee-changed",
            "An honest node stores the Delta block that closes a change of the committee.",
            (event, run) ->
                event instanceof Event.BlockStored e
                    && run.isHonest(e.node())
                    && e.chain().kind() == ChainKind.DELTA
                    && e.block().block().header().upgrade().isEmpty()
                    && !e.block()
                        .block()
                        .header()
                        .committee()
                        .equals(e.block().block().header().nextCommittee())),
        ofEvent(
            "upgrade-approved",
            "An honest node stores the block that activates an upgrade.",
            (event, run) ->
                event instanceof Event.BlockStored e
                    && run.isHonest(e.node())
                    && e.block().block().header().upgrade().isPresent()),
        ofEvent(
            "upgrade-rejected",
            "An honest node concludes that an upgrade proposal is rejected.",
            (event, run) ->
                event instanceof Event.ProposalDecided e
                    && run.isHonest(e.node())
                    && !e.approved()),
        ofEvent(
            "feed-pruned",
            "A node refuses an exchange's cursor, because it no longer has those blocks.",
            (event, run) ->
                event instanceof Event.FeedRefused e && e.detail().contains("history-not-kept")));
  }

  /** Returns a situation by its name. A run never reaches a situation of an unknown name. */
  static Property named(String name) {
    return all().stream()
        .filter(situation -> situation.name().equals(name))
        .findFirst()
        .orElseGet(() -> new Situation(name, "The checker does not know this situation."));
  }

  private static Situation ofEvent(String name, String description, Sign<Event> sign) {
    return new Situation(name, description) {
      @Override
      public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
        markReachedIf(sign.matches(event, run), findings);
      }
    };
  }

  private static Situation ofSignature(String name, String description, Sign<Sighting> sign) {
    return new Situation(name, description) {
      @Override
      public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
        markReachedIf(sign.matches(sighting, run), findings);
      }
    };
  }

  /** Returns the block on which an honest validator is locked when it prevotes. */
  private static Optional<Hash> findLockedBlock(Sighting prevote, RunFacts run) {
    Position at = prevote.message().position();
    if (prevote.shownBy().isEmpty() || at.step() != SigningStep.PREVOTE) {
      return Optional.empty();
    }
    return run.chain(prevote.chain())
        .votes()
        .findLastPrecommittedBlock(prevote.message().author(), at.height(), at.round() - 1);
  }

  private static boolean isNilPolka(Sighting seen, RunFacts run) {
    Position at = seen.message().position();
    ObservedChain chain = run.chain(seen.chain());
    return at.step() == SigningStep.PREVOTE
        && seen.value().isEmpty()
        && Thresholds.moreThanTwoThirds(
            chain.votes().prevoters(at.height(), at.round(), Optional.empty()).size(),
            chain.committee(at.height()));
  }
}
