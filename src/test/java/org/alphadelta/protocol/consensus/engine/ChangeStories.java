package org.alphadelta.protocol.consensus.engine;

import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.junit.jupiter.api.Test;

/** Stories of an engine whose committee changes after height 1: key 4 takes the place of key 3. */
class ChangeStories {
  private static final int OLD = 3;
  private static final int NEW = 4;

  private static EngineStage startChanged(EngineStage stage) {
    Committee changed =
        Committee.of(
            Stream.of(0, 1, 2, NEW)
                .map(i -> new Member(stage.keys.get(i), Role.GOVERNOR))
                .toList());
    stage.on(membership(Map.of(stage.keys.get(OLD), 1L), Set.of()));
    return stage.start(2, changed);
  }

  private static EngineInput membership(Map<PublicKey, Long> departed, Set<PublicKey> joining) {
    return new EngineInput.Membership(new TreeMap<>(departed), new TreeSet<>(joining));
  }

  /** Returns a validator that has prevoted at height 1, and got its next key while it ran. */
  private static EngineStage rotating() {
    EngineStage stage = new EngineStage(4, OLD).ready().hearsProposal(0, EngineStage.BODY_A);
    assertThat(stage.votesSaid()).extracting(Vote::validator).containsExactly(stage.keys.get(OLD));
    stage.held.add(EngineStage.signer(stage.keys.get(NEW)));
    return stage;
  }

  /** Lets the round reach a vote of this validator, whoever the proposer is. */
  private static List<Vote> votes(EngineStage stage) {
    stage.on(new EngineInput.ValueBuilt(2, 0, EngineStage.A, EngineStage.BODY_A));
    return stage.votesSaid().isEmpty()
        ? stage.elapses(TimeoutKind.PROPOSE, 0).votesSaid()
        : stage.votesSaid();
  }

  @Test
  void aRotatedValidatorSignsWithItsNewKeyAtOnceAndKeepsItsWatermark() {
    EngineStage stage = startChanged(rotating());
    assertThat(votes(stage)).extracting(Vote::validator).containsExactly(stage.keys.get(NEW));
    assertThat(stage.record().validator()).isEqualTo(new ValidatorId(stage.keys.get(OLD)));
    assertThat(stage.record().watermark().height()).isEqualTo(2);
    assertThat(stage.record().lastHeight()).isEmpty();
  }

  @Test
  void aVoteOfTheNewKeyIsRestoredAfterAPowerLoss() {
    EngineStage stage = startChanged(rotating());
    List<Vote> before = votes(stage);
    startChanged(stage.powerLossAfterSignature()).doesNotStop();
    assertThat(stage.answers(2, 0, List.of()).answers(2, 1, List.of()).votesSaid())
        .containsAll(before);
  }

  @Test
  void aThiefWhoSignsWithTheOldKeyLeavesEvidenceAndStopsNothing() {
    EngineStage stage = startChanged(rotating());
    SignedVote stolen = stage.vote(PRECOMMIT, 2, 7, Optional.empty(), OLD);
    stage.hears(0, new ConsensusMessage.VoteMessage(stolen)).doesNotStop();
    assertThat(stage.effects())
        .contains(
            new Effect.EvidenceFound(new Evidence.DepartedSignature(EngineStage.CHAIN, stolen, 1)));
    assertThat(votes(stage)).hasSize(1);
  }

  @Test
  void aSignatureOfTheNewKeyFromElsewhereStopsTheValidator() {
    startChanged(rotating())
        .hearsVotes(PRECOMMIT, 7, Optional.empty(), NEW)
        .stops("signer-state-behind");
  }

  @Test
  void aNewcomerSignsOnlyAfterTheMembersHaveAnswered() {
    EngineStage stage = startChanged(new EngineStage(4, NEW));
    assertThat(votes(stage)).isEmpty();
    stage.answers(2, 0, List.of()).answers(2, 1, List.of());
    assertThat(votes(stage)).extracting(Vote::validator).containsExactly(stage.keys.get(NEW));
  }

  @Test
  void aNewcomersEarlyMessagesAreKeptOnlyIfItIsExpected() {
    for (boolean expected : List.of(true, false)) {
      EngineStage stage = new EngineStage(4, 0).ready();
      stage.on(membership(Map.of(), expected ? Set.of(stage.keys.get(NEW)) : Set.of()));
      SignedVote early = stage.vote(PREVOTE, 2, 0, Optional.empty(), NEW);
      stage.hears(NEW, new ConsensusMessage.VoteMessage(early));
      assertThat(startChanged(stage).verified.contains(stage.keys.get(NEW))).isEqualTo(expected);
    }
  }
}
