package org.alphadelta.chaos.check.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.check.ObservedVotes;
import org.alphadelta.chaos.check.Signatures;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.junit.jupiter.api.Test;

/**
 * Tests which signatures of an honest validator the rules report. Four validators run height 1.
 * Validator 1 proposes in round 0, validator 2 in round 1, and so on. Validator 0 is under test
 * unless a test says otherwise.
 */
class ConductRulesTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Sha256.tagged("conduct/chain"));
  private static final Hash A = Sha256.tagged("conduct/a");
  private static final Hash B = Sha256.tagged("conduct/b");
  private static final Optional<Hash> NIL = Optional.empty();

  private final List<String> wrong = new ArrayList<>();
  private final Committee committee = HandMadeRun.ALL;
  private final ObservedVotes observed =
      new ObservedVotes(ChainName.ALPHA, CHAIN, Ed25519.verifier());
  private final ConductRules rules =
      new ConductRules(observed, Proposers.ROTATING, true, key -> key);

  ConductRulesTest() {
    for (int i = 0; i < 4; i++) {
      answers(i, (i + 1) % 4);
      answers(i, (i + 2) % 4);
    }
  }

  @Test
  void acceptsAHeightOfHonestVotes() {
    proposes(1, 0, A, -1);
    prevotes(0, A, 0, 1, 2);
    precommits(0, Optional.of(A), 0, 1, 2);
    assertThat(wrong).isEmpty();
  }

  @Test
  void acceptsALockedValidatorsPrevoteForAReproposalWithItsPolka() {
    lockOnA();
    precommits(0, NIL, 1, 2, 3);
    proposes(2, 1, A, 0);
    prevotes(1, A, 0, 1, 2, 3);
    assertThat(wrong).isEmpty();
  }

  @Test
  void reportsAPrevoteForAnUnproposedValue() {
    prevotes(0, A, 0);
    assertThat(wrong).singleElement().asString().contains("nobody proposed");
  }

  @Test
  void reportsAPrevoteForAValueFromTheWrongProposer() {
    hear(proposal(3, 0, A, -1, Optional.empty()));
    prevotes(0, A, 0);
    assertThat(wrong).singleElement().asString().contains("nobody proposed");
  }

  @Test
  void reportsAPrevoteAgainstTheLock() {
    lockOnA();
    precommits(0, NIL, 1, 2, 3);
    hear(proposal(2, 1, B, -1, Optional.empty()));
    prevotes(1, B, 0);
    assertThat(wrong).singleElement().asString().contains("it is locked on");
  }

  @Test
  void reportsAPrevoteForAValidRoundWithoutItsPolka() {
    precommits(0, NIL, 0, 1, 2);
    hear(proposal(2, 1, B, 0, Optional.empty()));
    prevotes(1, B, 0);
    assertThat(wrong).singleElement().asString().contains("no polka allows");
  }

  @Test
  void reportsAPrevoteForAPolkaOlderThanTheLock() {
    hearVotes(VoteType.PREVOTE, 0, Optional.of(B), 1, 2, 3);
    precommits(0, NIL, 0, 1, 2);
    hear(proposal(2, 1, A, -1, Optional.empty()));
    prevotes(1, A, 0, 2);
    hearVotes(VoteType.PREVOTE, 1, Optional.of(A), 1);
    precommits(1, Optional.of(A), 0);
    hearVotes(VoteType.PRECOMMIT, 1, NIL, 1, 2, 3);
    sent(0, new ConsensusMessage.PolkaMessage(polka(1, A, 0, 1, 2)));
    hear(proposal(3, 2, B, 0, Optional.empty()));
    prevotes(2, B, 0);
    assertThat(wrong).singleElement().asString().contains("it is locked on");
  }

  @Test
  void reportsAPrecommitWithoutAPolka() {
    proposes(1, 0, A, -1);
    prevotes(0, A, 0, 1);
    precommits(0, Optional.of(A), 0);
    assertThat(wrong).singleElement().asString().contains("there is no polka");
  }

  @Test
  void reportsAPrecommitForAForgedPolka() {
    proposes(1, 0, A, -1);
    prevotes(0, A, 0);
    SignedVote mine = vote(VoteType.PREVOTE, 0, Optional.of(A), 3);
    List<VoteSignature> names =
        committee.keys().stream().map(k -> new VoteSignature(k, mine.signature())).toList();
    hear(new ConsensusMessage.PolkaMessage(PolkaCertificate.of(1, 0, A, names)));
    precommits(0, Optional.of(A), 0);
    assertThat(wrong).singleElement().asString().contains("there is no polka");
  }

  @Test
  void reportsAPrecommitBeforeThePrevote() {
    proposes(1, 0, A, -1);
    hearVotes(VoteType.PREVOTE, 0, Optional.of(A), 1, 2, 3);
    precommits(0, Optional.of(A), 0);
    assertThat(wrong).singleElement().asString().contains("had not prevoted");
  }

  @Test
  void reportsAProposalFromTheWrongProposer() {
    proposes(0, 0, A, -1);
    assertThat(wrong).singleElement().asString().contains("not the proposer");
  }

  @Test
  void reportsAProposalWhoseValidRoundHadNoPolka() {
    precommits(0, NIL, 0, 1, 2);
    proposes(2, 1, A, 0);
    assertThat(wrong).singleElement().asString().contains("there is no polka in round 0");
  }

  @Test
  void reportsANewValueFromALockedProposer() {
    lockOnA();
    precommits(0, NIL, 1, 3);
    proposes(1, 0, A, -1);
    wrong.clear();
    precommits(0, Optional.of(A), 2);
    hearVotes(VoteType.PRECOMMIT, 0, NIL, 1, 3);
    proposes(2, 1, B, -1);
    assertThat(wrong).singleElement().asString().contains("it is locked on");
  }

  @Test
  void reportsAProposalThatDoesNotCarryItsPolka() {
    hearVotes(VoteType.PREVOTE, 0, Optional.of(A), 1, 2, 3);
    precommits(0, NIL, 0, 1, 2);
    sent(2, proposal(2, 1, A, 0, Optional.empty()));
    assertThat(wrong).singleElement().asString().contains("does not carry its polka");
  }

  @Test
  void reportsAnUnjustifiedRoundChange() {
    hearVotes(VoteType.PREVOTE, 5, NIL, 3);
    sign(vote(VoteType.PREVOTE, 5, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("too few votes");
  }

  @Test
  void acceptsSkippingToARoundWithMoreThanAThirdOfTheVotes() {
    hearVotes(VoteType.PREVOTE, 5, NIL, 2, 3);
    sign(vote(VoteType.PREVOTE, 5, NIL, 0));
    assertThat(wrong).isEmpty();
  }

  @Test
  void countsTwoVotesOfOneValidatorOnce() {
    hearVotes(VoteType.PREVOTE, 5, NIL, 3);
    hearVotes(VoteType.PRECOMMIT, 5, NIL, 3);
    sign(vote(VoteType.PREVOTE, 5, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("too few votes");
  }

  @Test
  void reportsASignatureBelowAnEarlierOne() {
    sign(vote(VoteType.PRECOMMIT, 0, NIL, 0));
    sign(vote(VoteType.PREVOTE, 0, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("already signed 1/0/precommit");
  }

  @Test
  void reportsASignatureAtAStoredHeight() {
    rules.history(key(0)).recordStoredHeight(1);
    sign(vote(VoteType.PREVOTE, 0, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("stored height 1");
  }

  @Test
  void reportsASignatureBeforeMoreThanAThirdResponded() {
    rules.history(key(0)).recordStart(0, Optional.empty());
    answers(0, 3);
    sign(vote(VoteType.PREVOTE, 0, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("from only 1");
  }

  @Test
  void ignoresAResponseForAnotherHeight() {
    rules.history(key(0)).recordStart(0, Optional.empty());
    answers(0, 3);
    rules.history(key(0)).recordPeerHeightAnswer(key(2), 2);
    sign(vote(VoteType.PREVOTE, 0, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("from only 1");
  }

  @Test
  void reportsAPolkaOfALaterRoundThatWasNotSent() {
    precommits(0, NIL, 0, 1, 2);
    hear(proposal(2, 1, A, -1, Optional.empty()));
    prevotes(1, A, 0, 1, 2);
    precommits(1, Optional.of(A), 0);
    hearVotes(VoteType.PRECOMMIT, 1, NIL, 1, 2, 3);
    sign(vote(VoteType.PREVOTE, 2, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("not sent the polka of round 1");
  }

  @Test
  void reportsSigningAgainFromAnOutdatedSigningState() {
    sign(vote(VoteType.PREVOTE, 0, NIL, 0));
    rules.history(key(0)).recordStart(0, Optional.empty());
    answers(0, 2);
    answers(0, 3);
    sign(vote(VoteType.PREVOTE, 0, NIL, 0));
    assertThat(wrong).singleElement().asString().contains("before its restart");
  }

  @Test
  void reportsASignatureOfANonMember() {
    sign(vote(VoteType.PREVOTE, 0, NIL, 4));
    assertThat(wrong).singleElement().asString().contains("not a committee member");
  }

  /** Makes validators 0 and 2 precommit A in round 0, which locks validator 0. */
  private void lockOnA() {
    proposes(1, 0, A, -1);
    prevotes(0, A, 0, 1, 2);
    precommits(0, Optional.of(A), 0);
  }

  private void proposes(int who, int round, Hash value, int validRound) {
    Optional<PolkaCertificate> polka =
        validRound < 0 ? Optional.empty() : Optional.of(polka(validRound, value, 0, 1, 2));
    ConsensusMessage.ProposalMessage message = proposal(who, round, value, validRound, polka);
    wrong.addAll(
        rules.recordAndCheckSignature(
            Signatures.primarySignaturesOf(message).getFirst(), committee));
    sent(who, message);
  }

  /** Sends an honest prevote from each of the validators in order. */
  private void prevotes(int round, Hash value, int... who) {
    for (int one : who) {
      sign(vote(VoteType.PREVOTE, round, Optional.of(value), one));
    }
  }

  private void precommits(int round, Optional<Hash> value, int... who) {
    for (int one : who) {
      sign(vote(VoteType.PRECOMMIT, round, value, one));
    }
  }

  private void sign(SignedVote vote) {
    wrong.addAll(rules.recordAndCheckSignature(new OwnMessage.OfVote(vote), committee));
    hear(new ConsensusMessage.VoteMessage(vote));
  }

  private void sent(int who, ConsensusMessage message) {
    hear(message);
    rules.recordAndCheckMessage(key(who), message).ifPresent(wrong::add);
  }

  private void hear(ConsensusMessage message) {
    Stream.concat(
            Signatures.primarySignaturesOf(message).stream(),
            Signatures.attachedPolkaPrevotes(message).stream())
        .forEach(signature -> observed.verifyAndRecord(signature, Optional.empty(), 0));
  }

  /** Adds votes without checking that they are justified, as for Byzantine validators. */
  private void hearVotes(VoteType type, int round, Optional<Hash> value, int... who) {
    for (int one : who) {
      hear(new ConsensusMessage.VoteMessage(vote(type, round, value, one)));
    }
  }

  private void answers(int to, int from) {
    rules.history(key(to)).recordPeerHeightAnswer(key(from), 1);
  }

  private PolkaCertificate polka(int round, Hash value, int... who) {
    List<VoteSignature> signatures = new ArrayList<>();
    for (int one : who) {
      SignedVote vote = vote(VoteType.PREVOTE, round, Optional.of(value), one);
      signatures.add(new VoteSignature(vote.vote().validator(), vote.signature()));
    }
    return PolkaCertificate.of(1, round, value, signatures);
  }

  private SignedVote vote(VoteType type, int round, Optional<Hash> value, int who) {
    Vote vote = new Vote(type, 1, round, value, key(who));
    return new SignedVote(vote, signer(who).sign(vote.signingBytes(CHAIN)));
  }

  private ConsensusMessage.ProposalMessage proposal(
      int who, int round, Hash value, int validRound, Optional<PolkaCertificate> polka) {
    BlockProposal proposal =
        new BlockProposal(1, round, value, Optional.of(validRound).filter(vr -> vr >= 0), key(who));
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(proposal, signer(who).sign(proposal.signingBytes(CHAIN)), polka),
        Optional.of(Bytes.utf8("body")));
  }

  private PublicKey key(int who) {
    return signer(who).publicKey();
  }

  /**
   * Returns a validator by its position in the proposer order. Positions above 3 are not members.
   */
  private Signer signer(int who) {
    return HandMadeRun.KEYS.get(who);
  }
}
