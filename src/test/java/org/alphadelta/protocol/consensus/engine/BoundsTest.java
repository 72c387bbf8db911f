package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.engine.EngineStage.BODY_A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.DriverStage;
import org.alphadelta.protocol.consensus.message.KeeperTraces;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.ProposalKeeper;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.consensus.round.VoteKeeper;
import org.junit.jupiter.api.Test;

/**
 * Tests that every collection a peer can grow is bounded (consensus rule 13). The stories cover
 * future-round votes, double votes and next-height messages; this class covers the rest.
 */
class BoundsTest {
  private static final int MANY = 1_000;

  @Test
  void aRoundHoldsTwoProposalsThatNoQuorumNames() {
    DriverStage stage = DriverStage.ofFour();
    for (int i = 0; i < MANY; i++) {
      stage.proposal(0, value(i));
    }
    assertThat(stage.driver().proposals.inRound(0)).hasSize(ProposalKeeper.MAX_PER_ROUND);
  }

  @Test
  void aProposerFillsAFewLaterRounds() {
    DriverStage stage = DriverStage.ofFour();
    for (int i = 1; i < MANY; i++) {
      stage.proposal(4 * i, value(i));
    }
    assertThat(stage.driver().proposals.rounds())
        .hasSize(VoteKeeper.MAX_FUTURE_ROUNDS)
        .containsKey(4 * (MANY - 1));
  }

  @Test
  void aRoundHoldsTwoPolkas() {
    DriverStage stage = DriverStage.ofFour();
    for (int i = 0; i < MANY; i++) {
      stage.polka(0, value(i), 0, 1, 2);
    }
    assertThat(stage.driver().polkas.getOrDefault(0, List.of()))
        .hasSize(Driver.MAX_POLKAS_PER_ROUND);
  }

  @Test
  void aBodyThatNobodyProposedIsNotKept() {
    EngineStage stage = new EngineStage(4, 3).ready();
    int before = stage.durable.size() + stage.buffered.size();
    stage.hears(0, new ConsensusMessage.ValueResponse(1, EngineStage.A, BODY_A));
    assertThat(stage.durable.size() + stage.buffered.size()).isEqualTo(before);
    assertThat(stage.effects()).isEmpty();
  }

  @Test
  void anAnswerWithTooManyEntriesIsRefusedWhole() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    SignedVote vote = stage.vote(VoteType.PREVOTE, 1, 0, Optional.empty(), 1);
    stage.answers(1, 0, Collections.nCopies(MessageValidator.MAX_ANSWER_VOTES + 1, vote));
    assertThat(Said.refusals(stage)).containsExactly("answer-too-long");
    assertThat(stage.buffered).doesNotContain(new LogEntry.VoteReceived(vote));
  }

  @Test
  void anAnswerCostsNothingMoreAfterItsFirstForgedVote() {
    EngineStage stage = new EngineStage(4, 3).start(1);
    SignedVote genuine = stage.vote(VoteType.PREVOTE, 1, 0, Optional.empty(), 1);
    SignedVote forged =
        new SignedVote(
            stage.vote(VoteType.PRECOMMIT, 1, 0, Optional.empty(), 1).vote(), genuine.signature());
    stage.answers(1, 0, List.of(forged, forged, forged, genuine));
    assertThat(Said.refusals(stage)).containsExactly("bad-signature");
    assertThat(stage.buffered).doesNotContain(new LogEntry.VoteReceived(genuine));
  }

  @Test
  void aPeerAnswersOneQueryOnce() {
    EngineStage stage = new EngineStage(4, 3).start(1).answers(1, 0, List.of());
    SignedVote vote = stage.vote(VoteType.PREVOTE, 1, 0, Optional.empty(), 1);
    stage.answers(1, 0, List.of(vote));
    assertThat(stage.buffered).doesNotContain(new LogEntry.VoteReceived(vote));
  }

  @Test
  void buffersOneLargeBodyForTheNextHeightAndLittleElse() {
    EngineStage stage = new EngineStage(4, 3);
    NextHeightBuffer next = new NextHeightBuffer(Proposers.ROTATING);
    Bytes large = Bytes.of(new byte[NextHeightBuffer.SMALL_BODY_BYTES + 1]);
    for (ConsensusMessage message :
        List.of(forgedPolka(stage), proposalWithBody(stage, large).message())) {
      for (int i = 0; i < MANY; i++) {
        next.offer(new EngineInput.Receive(member(stage.committee, i), message), stage.committee);
      }
    }
    assertThat(next.messages())
        .hasSize(4 * NextHeightBuffer.MAX_MESSAGES)
        .filteredOn(ConsensusMessage.PolkaMessage.class::isInstance)
        .hasSize(4 * NextHeightBuffer.MAX_POLKAS);
    assertThat(next.drain(1))
        .filteredOn(
            in ->
                in.message() instanceof ConsensusMessage.ProposalMessage m && m.body().isPresent())
        .extracting(EngineInput.Receive::peer)
        .containsExactly(member(stage.committee, 1));
  }

  @Test
  void aClosedConnectionLeavesNothingOfTheNextHeight() {
    EngineStage stage = new EngineStage(4, 3).ready();
    NextHeightBuffer next = new NextHeightBuffer(Proposers.ROTATING);
    EngineInput.Receive kept = proposalWithBody(stage, BODY_A);
    next.offer(kept, stage.committee);
    next.forgetPeer(kept.peer().name());
    assertThat(next.drain(1)).isEmpty();
  }

  @Test
  void aValidatorShowsAFewCertificatesInEachRound() {
    EngineStage stage = new EngineStage(4, 3).ready();
    for (int round = 0; round < 2; round++) {
      assertThat(reconnecting(stage, forgedPolka(stage)))
          .hasSize(PeerLimits.MAX_SHOWN)
          .allMatch(
              e ->
                  e instanceof Effect.PeerRefused refused
                      && refused.reason().code().equals("certificate-bad-signature"));
      stage.elapses(TimeoutKind.PRECOMMIT, round);
    }
  }

  @Test
  void newConnectionsBringAValidatorNoNewQuota() {
    EngineStage stage =
        new EngineStage(4, 3).ready().hearsProposal(0, BODY_A).elapses(TimeoutKind.REPAIR, 0);
    assertThat(reconnecting(stage, new ConsensusMessage.ValueRequest(1, EngineStage.A)))
        .hasSize(PeerLimits.MAX_ANSWERS);
    SignedVote foreign = stage.vote(VoteType.PREVOTE, 1, 0, Optional.empty(), 4);
    SignedVote unsigned =
        new SignedVote(
            stage.vote(VoteType.PREVOTE, 1, 0, Optional.empty(), 1).vote(), foreign.signature());
    assertThat(
            reconnecting(
                stage,
                new ConsensusMessage.HeightAnswer(1, List.of(), List.of(unsigned), List.of())))
        .hasSize(PeerLimits.MAX_ANSWERS);
    var forged =
        new SignedProposal(
            stage.proposal(4, EngineStage.B, 0).proposal(), foreign.signature(), Optional.empty());
    assertThat(reconnecting(stage, new ConsensusMessage.ProposalMessage(forged, Optional.empty())))
        .hasSize(PeerLimits.MAX_FUTURE_MESSAGES);
  }

  /** Validator 0 sends a message on many connections, one after the other. */
  private static List<Effect> reconnecting(EngineStage stage, ConsensusMessage message) {
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      PeerIdentity peer = member(stage.committee, 4 * i);
      effects.addAll(stage.on(new EngineInput.Receive(peer, message)).effects());
      stage.on(new EngineInput.ForgetPeer(peer.name()));
    }
    return effects;
  }

  private static ConsensusMessage forgedPolka(EngineStage stage) {
    List<SignedVote> nil =
        IntStream.range(0, 3)
            .mapToObj(i -> stage.vote(VoteType.PREVOTE, 1, 0, Optional.empty(), i))
            .toList();
    return new ConsensusMessage.PolkaMessage(
        PolkaCertificate.of(1, 0, EngineStage.A, Driver.toSignatures(nil)));
  }

  @Test
  void aValidatorThatRestartsOftenIsAnsweredALittleLater() {
    EngineStage stage =
        new EngineStage(4, 3).ready().hearsVotes(VoteType.PREVOTE, MANY, Optional.empty(), 1, 2);
    var query = new ConsensusMessage.HeightQuery(1);
    assertThat(reconnecting(stage, query))
        .hasSize(PeerLimits.MAX_ANSWERS + 1)
        .endsWith(
            new Effect.Schedule(
                new Timeout(1, 0, TimeoutKind.QUOTA), Timeouts.STANDARD.repairMillis()));
    assertThat(stage.hears(0, query).effects()).isEmpty();
    assertThat(stage.hears(1, query).effects()).hasSize(1);
    assertThat(stage.elapses(TimeoutKind.QUOTA, 0).effects())
        .containsExactly(new Effect.Send(stage.peer(0), Said.answer(stage)));
  }

  @Test
  void onlyMembersCountForLaterRounds() {
    Committee committee = DriverStage.committee(4);
    PeerLimits limits = new PeerLimits(committee);
    for (int i = 0; i < MANY; i++) {
      for (PublicKey author : committee.keys()) {
        assertThat(limits.tryAdmitFutureVote(outsider(i), author)).isFalse();
        limits.tryAdmitFutureVote(member(committee, i), author);
      }
    }
    assertThat(limits.used).hasSize(committee.size() * committee.size());
  }

  @Test
  void outsidersShareOneQuota() {
    PeerLimits limits = new PeerLimits(DriverStage.committee(4));
    for (int i = 0; i < MANY; i++) {
      limits.tryAdmitHeightQuery(outsider(i));
    }
    assertThat(limits.used).hasSize(1);
  }

  @Test
  void answersOfAFewOutsidersAreRemembered() {
    HeightState height = height();
    height.enterStartupVoteExchange();
    List<PublicKey> outsiders = new ArrayList<>();
    for (int i = 0; i < MANY; i++) {
      outsiders.add(KeeperTraces.key("outsider " + i));
      height.recordHeightAnswerFrom(outsiders.getLast());
    }
    height.committee.keys().forEach(height::recordHeightAnswerFrom);
    assertThat(outsiders)
        .filteredOn(k -> !height.awaitsHeightAnswerFrom(k))
        .hasSizeLessThan(MANY / 10);
    assertThat(height.committee.keys()).noneMatch(height::awaitsHeightAnswerFrom);
  }

  @Test
  void aFewDoubleVotesOfOneValidatorAreEvidence() {
    EngineStage stage = new EngineStage(4, 3).ready();
    long evidence = 0;
    for (int round = 0; round < 50; round++) {
      stage.hearsVotes(VoteType.PREVOTE, round, Optional.empty(), 0);
      stage.hearsVotes(VoteType.PREVOTE, round, Optional.of(EngineStage.A), 0);
      evidence += stage.effects().stream().filter(Effect.EvidenceFound.class::isInstance).count();
      stage.elapses(TimeoutKind.PRECOMMIT, round);
    }
    assertThat(evidence).isEqualTo(HeightState.MAX_ACCUSATIONS);
  }

  /** Creates the state of a height with four validators. */
  static HeightState height() {
    Committee committee = DriverStage.committee(4);
    Driver.Setup setup = new Driver.Setup(1, committee, Proposers.ROTATING, Optional.empty());
    return new HeightState(1, committee, Driver.of(setup));
  }

  private static EngineInput.Receive proposalWithBody(EngineStage stage, Bytes body) {
    return new EngineInput.Receive(
        stage.peer(0),
        new ConsensusMessage.ProposalMessage(
            stage.proposal(0, Sha256.plain(body), 0), Optional.of(body)));
  }

  private static PeerIdentity member(Committee committee, int name) {
    return new PeerIdentity(
        "member " + name, Optional.of(committee.keys().get(name % committee.size())));
  }

  private static PeerIdentity outsider(int name) {
    return new PeerIdentity("stranger " + name, Optional.of(KeeperTraces.key("stranger " + name)));
  }

  private static Hash value(int of) {
    return Sha256.plain(Bytes.utf8("value " + of));
  }
}
