package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.A;
import static org.alphadelta.chaos.check.HandMadeRun.ACTIVATION;
import static org.alphadelta.chaos.check.HandMadeRun.prevote;
import static org.alphadelta.chaos.check.HandMadeRun.with;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.DELTA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Feeds the checker blocks that break the rules of an upgrade. Only their heights, anchors, ballots
 * and signers are meaningful. The validators v1 to v3 vote Yes, and v2 is Byzantine.
 */
class UpgradePropertiesTest {
  private static final String SPLIT = "split-rules";
  private static final String SUCCESSOR = "successor-rules";
  private static final Hash REMAINING = HandMadeRun.committee("v4").hash();
  private static final String[] EVERYBODY = {"v1", "v2", "v3", "v4"};

  private final HandMadeRun run = new HandMadeRun(Mode.SIM, "v2");
  private long deltaHeight;
  private long anchored;

  UpgradePropertiesTest() {
    run.withOperations(OperationCall.of("upgrade", Arguments.NONE));
    Payload proposal =
        new Payload.SubmitProposal(Pairs.terms(HandMadeRun.SOURCE, HandMadeRun.TARGET, ACTIVATION));
    Payload yes = new Payload.CastVote(A, Ballot.YES);
    alpha(
        run.sketch(
            ALPHA,
            1,
            0,
            run.transaction("v4", 0, proposal),
            run.transaction("v1", 0, yes),
            run.transaction("v2", 0, yes),
            run.transaction("v3", 0, yes)),
        EVERYBODY);
  }

  @Test
  void acceptsACorrectSplit() {
    split();
    alpha(afterSplit(), "v4");
    delta(2, EVERYBODY);
    delta(ACTIVATION, EVERYBODY);
    delta(ACTIVATION, "v4");
    signForPassingBlock("v4");
    delta(ACTIVATION + 1, "v4");
    assertThat(run.verdict(SPLIT)).isEqualTo(Verdict.VALID);
  }

  @Test
  void yesVotersMustNotSignAfterTheActivationHeight() {
    split();
    alpha(afterSplit(), EVERYBODY);
    assertThat(run.violatedAt(SPLIT)).containsExactly(ACTIVATION + 1);
  }

  @Test
  void yesVotersMustNotSignAfterTheClosingBlock() {
    split();
    delta(ACTIVATION, EVERYBODY);
    delta(ACTIVATION, EVERYBODY);
    assertThat(run.violatedAt(SPLIT)).containsExactly(2L);
  }

  @Test
  void onlyYesVotersLeaveTheCommittee() {
    alpha(run.sketch(ALPHA, 2, 0), EVERYBODY);
    alpha(activating(ACTIVATION, HandMadeRun.DEPARTING.hash()), EVERYBODY);
    assertThat(run.violatedAt(SPLIT)).containsExactly(ACTIVATION);
  }

  @Test
  void anUpgradeIsActivatedAtItsHeight() {
    alpha(activating(2, REMAINING), EVERYBODY);
    assertThat(run.violatedAt(SPLIT)).containsExactly(2L);
  }

  @Test
  void noAnchorPassesTheActivationBeforeTheClosingBlock() {
    split();
    alpha(afterSplit(), "v4");
    delta(2, EVERYBODY);
    delta(ACTIVATION + 1, EVERYBODY);
    assertThat(run.violatedAt(SPLIT)).containsExactly(2L);
  }

  @Test
  void theClosingBlockNamesTheUpgrade() {
    split();
    run.store(DELTA, run.certify(DELTA, run.sketch(DELTA, 1, ACTIVATION), 0, EVERYBODY), "v4");
    assertThat(run.violatedAt(SPLIT)).containsExactly(1L);
  }

  @Test
  void thereIsOneClosingBlock() {
    split();
    delta(ACTIVATION, EVERYBODY);
    delta(2, "v4");
    delta(ACTIVATION, "v4");
    assertThat(run.violatedAt(SPLIT)).containsExactly(3L);
  }

  @Test
  void noHonestValidatorSignsForABlockThatPassesTheActivation() {
    split();
    signForPassingBlock("v2");
    assertThat(run.verdict(SPLIT)).isEqualTo(Verdict.VALID);
    signForPassingBlock("v4");
    assertThat(run.violatedAt(SPLIT)).containsExactly(1L, 1L);
  }

  @Test
  void aDepartingValidatorStoresNoLaterBlock() {
    split();
    run.store(ALPHA, run.certify(ALPHA, afterSplit(), 0, "v4"), "v1");
    assertThat(run.violatedAt(SPLIT)).containsExactly(ACTIVATION + 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDepartedKeyMustNotSignWhicheverIsReportedFirst(boolean markFirst) {
    Event left = new Event.ChainLeft("v1", ALPHA, ACTIVATION);
    if (markFirst) {
      run.add(left);
    }
    run.votes(ALPHA, prevote(ACTIVATION + 1, 0), null, "v1");
    if (!markFirst) {
      run.add(left);
    }
    assertThat(run.violatedAt("departed-keys-silent")).containsExactly(ACTIVATION + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "retired-keys, v2, true, VALID, VALID",
    "retired-keys, v1, true, INVALID, VALID",
    "retired-keys, v2, false, INVALID, INVALID",
    "late-stop, v2, true, INVALID, INVALID"
  })
  void onlyTheSignaturesOfAThiefAreNotTheFormerOwners(
      String does, String sender, boolean marked, Verdict silent, Verdict accusation) {
    split();
    run.withBehaviour(does, "v2");
    run.add(new Event.ChainLeft("v1", ALPHA, ACTIVATION));
    SignedVote vote =
        run.vote(
            "v1", ALPHA, prevote(ACTIVATION + 1, 0), marked ? Forger.THIEF_MARK : HandMadeRun.A);
    run.send(sender, ALPHA, new ConsensusMessage.VoteMessage(vote));
    run.add(
        new Event.EvidenceRecorded(
            "v4",
            ALPHA,
            new Evidence.DepartedSignature(
                HandMadeRun.SOURCE.alpha().header().chain(), vote, ACTIVATION)));
    assertThat(run.verdict("departed-keys-silent")).isEqualTo(silent);
    assertThat(run.verdict("no-false-accusation")).isEqualTo(accusation);
  }

  @ParameterizedTest
  @CsvSource({"true, VALID", "false, INVALID"})
  void aFormerOwnerMayPassOnTheVoteOfAThiefInAnAnswer(boolean marked, Verdict silent) {
    split();
    run.withBehaviour("retired-keys", "v2");
    run.add(new Event.ChainLeft("v1", ALPHA, ACTIVATION));
    SignedVote vote =
        run.vote(
            "v1", ALPHA, prevote(ACTIVATION + 1, 0), marked ? Forger.THIEF_MARK : HandMadeRun.A);
    run.send(
        "v1",
        ALPHA,
        new ConsensusMessage.HeightAnswer(ACTIVATION + 1, List.of(), List.of(vote), List.of()));
    assertThat(run.verdict("departed-keys-silent")).isEqualTo(silent);
  }

  @ParameterizedTest
  @CsvSource({"v1, VALID", "v2, NOT_CHECKED", "v4, INVALID"})
  void anHonestValidatorSignsOnTheNewChainsOnlyAsAMember(String node, Verdict verdict) {
    split();
    run.votes(NEW_ALPHA, prevote(1, 0), null, node);
    assertThat(run.verdict(SUCCESSOR)).isEqualTo(verdict);
  }

  @Test
  void nobodySignsOnTheNewChainsWithoutAnApproval() {
    run.add(new Event.ChainLeft("v1", ALPHA, ACTIVATION));
    run.votes(NEW_ALPHA, prevote(1, 0), null, "v1");
    assertThat(run.verdict(SUCCESSOR)).isEqualTo(Verdict.INVALID);
  }

  @Test
  void theNewCommitteeSignsAloneAndChangesOnlyByTheRules() {
    run.grow(NEW_ALPHA, 1);
    run.store(NEW_ALPHA, run.certify(NEW_ALPHA, run.next(NEW_ALPHA), 0, EVERYBODY), "v1");
    run.decide(NEW_ALPHA, with(run.next(NEW_ALPHA), "nextCommittee", REMAINING));
    assertThat(run.violatedAt("committee-rules")).contains(2L, 3L);
  }

  private void signForPassingBlock(String node) {
    Block passing = run.sketch(DELTA, deltaHeight + 1, ACTIVATION + 1);
    run.proposes(node, DELTA, 0, passing);
    run.votes(DELTA, prevote(passing.height(), 0), passing.hash(), node);
  }

  private void split() {
    alpha(run.sketch(ALPHA, 2, 0), EVERYBODY);
    alpha(activating(ACTIVATION, REMAINING), EVERYBODY);
  }

  private Block activating(long height, Hash next) {
    return with(
        with(run.sketch(ALPHA, height, 0), "upgrade", Optional.of(A)), "nextCommittee", next);
  }

  private Block afterSplit() {
    return with(run.sketch(ALPHA, ACTIVATION + 1, 0), "nextCommittee", REMAINING);
  }

  private void alpha(Block block, String... signers) {
    run.store(ALPHA, run.certify(ALPHA, block, 0, signers), "v4");
  }

  private void delta(long anchor, String... signers) {
    Optional<Hash> closes =
        anchor == ACTIVATION && anchored < anchor ? Optional.of(A) : Optional.empty();
    anchored = anchor;
    Block block = with(run.sketch(DELTA, ++deltaHeight, anchor), "upgrade", closes);
    run.store(DELTA, run.certify(DELTA, block, 0, signers), "v4");
  }
}
