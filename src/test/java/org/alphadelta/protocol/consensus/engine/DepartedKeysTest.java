package org.alphadelta.protocol.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.junit.jupiter.api.Test;

/**
 * Tests evidence against departed keys. There are four validators, and validator 1 left the chain
 * after block 5.
 */
class DepartedKeysTest {
  private static final int DEPARTED = 1;
  private static final int REMAINING = 2;
  private static final Hash VALUE = EngineStage.A;

  private final EngineStage stage = new EngineStage(4, 4);

  private EngineStage split() {
    return stage.on(
        new EngineInput.Membership(
            new TreeMap<>(Map.of(stage.keys.get(DEPARTED), 5L)), new TreeSet<>()));
  }

  private List<Evidence> found(ConsensusMessage message) {
    return evidence(stage.hears(0, message));
  }

  private List<Evidence> found(SignedVote vote) {
    return found(new ConsensusMessage.VoteMessage(vote));
  }

  private static List<Evidence> evidence(EngineStage stage) {
    return stage.effects().stream()
        .filter(Effect.EvidenceFound.class::isInstance)
        .map(effect -> ((Effect.EvidenceFound) effect).evidence())
        .toList();
  }

  private SignedVote vote(long height, int round, int validator) {
    return vote(VoteType.PRECOMMIT, height, round, validator);
  }

  private SignedVote vote(VoteType type, long height, int round, int validator) {
    return stage.vote(type, height, round, Optional.of(VALUE), validator);
  }

  private SignedProposal proposal(long height, int proposer, Optional<PolkaCertificate> polka) {
    BlockProposal proposal =
        new BlockProposal(
            height, 1, VALUE, polka.map(PolkaCertificate::round), stage.keys.get(proposer));
    Signature signature =
        EngineStage.sign(proposal.proposer(), proposal.signingBytes(EngineStage.CHAIN));
    return new SignedProposal(proposal, signature, polka);
  }

  private PolkaCertificate polka(long height, int... validators) {
    List<VoteSignature> signatures = new ArrayList<>();
    for (int validator : validators) {
      SignedVote prevote = vote(VoteType.PREVOTE, height, 0, validator);
      signatures.add(new VoteSignature(prevote.vote().validator(), prevote.signature()));
    }
    return PolkaCertificate.of(height, 0, VALUE, signatures);
  }

  private static Evidence accusation(SignedVote vote) {
    return new Evidence.DepartedSignature(EngineStage.CHAIN, vote, 5);
  }

  private static Evidence accusation(SignedProposal proposal) {
    return new Evidence.DepartedProposal(
        EngineStage.CHAIN,
        new SignedProposal(proposal.proposal(), proposal.signature(), Optional.empty()),
        5);
  }

  @Test
  void aVoteOfADepartedKeyAboveTheSplitIsEvidenceThoughNoHeightIsAgreedOn() {
    SignedVote late = vote(6, 0, DEPARTED);
    assertThat(found(late)).isEmpty();
    split();
    assertThat(found(late)).containsExactly(accusation(late));
    assertThat(found(late)).isEmpty();
  }

  @Test
  void aVoteThatCameBeforeTheSplitWasKnownIsEvidenceThen() {
    SignedVote early = vote(6, 0, DEPARTED);
    stage.start(5);
    assertThat(found(early)).isEmpty();
    assertThat(evidence(split())).containsExactly(accusation(early));
  }

  @Test
  void aProposalIsEvidenceAndSoAreTheVotesInItsCertificate() {
    split();
    SignedProposal late = proposal(7, DEPARTED, Optional.of(polka(7, REMAINING, DEPARTED)));
    assertThat(found(new ConsensusMessage.ProposalMessage(late, Optional.empty())))
        .containsExactly(accusation(late), accusation(vote(VoteType.PREVOTE, 7, 0, DEPARTED)));
  }

  @Test
  void aVoteInAPolkaIsEvidence() {
    split();
    assertThat(found(new ConsensusMessage.PolkaMessage(polka(6, DEPARTED, REMAINING))))
        .containsExactly(accusation(vote(VoteType.PREVOTE, 6, 0, DEPARTED)));
  }

  @Test
  void everySignatureInAnAnswerAboutAHeightIsEvidence() {
    split();
    SignedVote vote = vote(6, 0, DEPARTED);
    SignedProposal proposal = proposal(6, DEPARTED, Optional.empty());
    ConsensusMessage answer =
        new ConsensusMessage.HeightAnswer(
            6,
            List.of(proposal),
            List.of(vote, vote(6, 0, REMAINING)),
            List.of(polka(6, DEPARTED)));
    assertThat(found(answer))
        .containsExactly(
            accusation(vote),
            accusation(proposal),
            accusation(vote(VoteType.PREVOTE, 6, 0, DEPARTED)));
  }

  @Test
  void votesBelowTheSplitOrOfRemainingValidatorsOrForgedAreNoEvidence() {
    split();
    assertThat(found(vote(5, 0, DEPARTED))).isEmpty();
    assertThat(found(vote(6, 0, REMAINING))).isEmpty();
    assertThat(found(forged())).isEmpty();
  }

  @Test
  void anAnswerFullOfWrongSignaturesCostsOneCheck() {
    split();
    List<SignedVote> forged = Collections.nCopies(1_000, forged());
    stage.verified.clear();
    assertThat(found(new ConsensusMessage.HeightAnswer(6, List.of(), forged, List.of()))).isEmpty();
    assertThat(stage.verified).hasSize(1);
  }

  private SignedVote forged() {
    return new SignedVote(vote(6, 0, DEPARTED).vote(), vote(7, 0, DEPARTED).signature());
  }

  @Test
  void evidencePerKeyIsLimited() {
    split();
    for (int round = 0; round < Evidence.MAX_PER_OFFENDER; round++) {
      assertThat(found(vote(6, round, DEPARTED))).hasSize(1);
    }
    stage.verified.clear();
    assertThat(found(vote(6, Evidence.MAX_PER_OFFENDER, DEPARTED))).isEmpty();
    assertThat(stage.verified).isEmpty();
  }
}
