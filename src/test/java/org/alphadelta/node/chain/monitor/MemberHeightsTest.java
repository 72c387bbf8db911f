package org.alphadelta.node.chain.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.InheritingChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberHeightsTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));
  private static final ChainId DELTA =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.DELTA, Hash.ofHex("01".repeat(32)));
  private static final List<PublicKey> KEYS =
      IntStream.rangeClosed(1, 4).mapToObj(i -> PublicKey.ofHex(("0" + i).repeat(32))).toList();
  private static final Committee COMMITTEE =
      Committee.of(KEYS.stream().map(key -> new Member(key, Role.GOVERNOR)).toList());
  private static final ValidatorKeys SELF = ValidatorKeys.of(new MissingKey(KEYS.getFirst()));

  private long nanos;
  private final MemberHeights heights = new MemberHeights(() -> nanos);

  private void told(int member, long height) {
    heights.recordAnnouncedHeight(CHAIN, KEYS.get(member), height);
  }

  /** The machine holds only the first key, or only the key that replaced it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void findsAValidatorThatHasANewKey(int held) {
    ValidatorKeys self = ValidatorKeys.of(Actors.pair(held));
    Committee rotated = Actors.rotated(Actors.committee(4, 0), 1, 5);
    heights.recordStoredBlock(CHAIN, rotated, 10);
    assertThat(heights.countActiveValidators(self)).as("cut off").hasValue(0);
    assertThat(heights.whyNotReadyToVote(self, Map.of())).isPresent();

    rotated.keys().forEach(key -> heights.recordAnnouncedHeight(CHAIN, key, 10));
    heights.recordStoredBlock(CHAIN, rotated, 12);

    assertThat(heights.countActiveValidators(self)).hasValue(3);
    assertThat(heights.whyNotReadyToVote(self, Map.of())).isEmpty();
  }

  @Test
  void aMachineNeedsTheKeyThatEachChainNames() {
    ValidatorKeys old = ValidatorKeys.of(Actors.pair(1));
    ValidatorKeys destroyed =
        new ValidatorKeys(List.of(new MissingKey(Actors.v(1)), Actors.pair(5)));
    Committee rotated = Actors.rotated(Actors.committee(4, 0), 1, 5);
    heights.recordStoredBlock(DELTA, Actors.committee(4, 0), 10);
    assertThat(old.findSigningObstacle(heights.committees())).isEmpty();

    heights.recordStoredBlock(CHAIN, rotated, 10);
    assertThat(old.findSigningObstacle(heights.committees())).isPresent();
    assertThat(destroyed.findSigningObstacle(heights.committees())).isPresent();

    heights.recordStoredBlock(DELTA, rotated, 11);
    assertThat(destroyed.findSigningObstacle(heights.committees())).isEmpty();
    assertThat(
            ValidatorKeys.of(new MissingKey(Actors.v(9))).findSigningObstacle(heights.committees()))
        .as("no member")
        .isEmpty();
  }

  @Test
  void countsAPeerOnceWhileDeltaHasItsOldKey() {
    heights.recordStoredBlock(CHAIN, Actors.rotated(Actors.committee(4, 0), 2, 5), 10);
    heights.recordStoredBlock(DELTA, Actors.committee(4, 0), 10);
    heights.recordAnnouncedHeight(CHAIN, Actors.v(5), 10);
    heights.recordAnnouncedHeight(DELTA, Actors.v(2), 10);

    assertThat(heights.countActiveValidators(ValidatorKeys.of(Actors.pair(1)))).hasValue(1);
  }

  /** Time counted for any other block would shorten the minimum block interval. */
  @Test
  void knowsTheAgeOfTheNewestBlockOnly() {
    heights.recordStoredBlock(CHAIN, COMMITTEE, 10);
    nanos += 700_000_000;

    assertThat(heights.headAgeMillis(CHAIN, 10)).isEqualTo(700);
    assertThat(heights.headAgeMillis(CHAIN, 11)).isZero();
    assertThat(heights.headAgeMillis(DELTA, 10)).isZero();
  }

  @Test
  void aNewTermHasNoVotesOrDuties() {
    heights.recordStoredBlock(CHAIN, COMMITTEE, 10);
    heights.recordOwnVote(CHAIN, new Position(11, 0, SigningStep.PRECOMMIT));
    heights.setVotingDuty(CHAIN, 0, 1_000);
    heights.resetForNewTerm();
    assertThat(heights.votedHeightRanges()).isEmpty();
    assertThat(heights.votingDuties()).isEmpty();
    assertThat(heights.takeNewOwnVoteFlag()).isFalse();
  }

  @Test
  void countsOtherMembersUntilTheyFallSilent() {
    assertThat(heights.countActiveValidators(SELF)).isEmpty();
    heights.recordStoredBlock(CHAIN, COMMITTEE, 9);
    List.of(0, 1, 2).forEach(member -> told(member, 9));
    assertThat(heights.countActiveValidators(SELF)).hasValue(2);
    nanos += Duration.ofSeconds(4).toNanos();
    told(1, 9);
    assertThat(heights.countActiveValidators(SELF)).hasValue(1);
  }

  /** Both chains have 2 s blocks. The first validator proposes the heights 4, 8 and so on. */
  @ParameterizedTest
  @CsvSource({"300, false, true", "1700, true, false", "1000, true, false", "500, true, true"})
  void aLullLeavesAlphaMostOfItsIntervalUnlessTheValidatorProposesNext(
      long deltaLagMillis, boolean afterAlpha, boolean afterDelta) {
    for (long height = 1; height <= 4; height++) {
      lullAfter(2000 - deltaLagMillis, CHAIN, height);
      lullAfter(deltaLagMillis, DELTA, height);
    }
    assertThat(lullAfter(2000 - deltaLagMillis, CHAIN, 5)).isEqualTo(afterAlpha);
    assertThat(lullAfter(deltaLagMillis, DELTA, 5)).isEqualTo(afterDelta);
    pass(200);
    assertThat(heights.isGoodTimeForHandover(SELF)).as("too late").isFalse();
    lullAfter(1800 - deltaLagMillis, CHAIN, 6);
    lullAfter(deltaLagMillis, DELTA, 6);
    assertThat(lullAfter(2000 - deltaLagMillis, CHAIN, 7)).isFalse();
    assertThat(lullAfter(deltaLagMillis, DELTA, 7)).isFalse();
    assertThat(lullAfter(2000 - deltaLagMillis, CHAIN, 8)).as("Delta's proposer").isFalse();
    assertThat(lullAfter(deltaLagMillis, DELTA, 8)).isEqualTo(afterDelta);
  }

  @Test
  void nobodyWaitsForAStalledChain() {
    lullAfter(0, DELTA, 3);
    lullAfter(0, CHAIN, 3);
    assertThat(lullAfter(2000, CHAIN, 4)).isFalse();
    assertThat(lullAfter(2000, CHAIN, 5)).isTrue();
    pass(1000);
    assertThat(heights.isGoodTimeForHandover(SELF)).isFalse();
    pass(4000);
    assertThat(heights.isGoodTimeForHandover(SELF)).isTrue();
  }

  @Test
  void aStandbyIsReadyWithTheNewestBlocksAndAQuorumOfPeers() {
    assertThat(isReadyWhenSignerAt(0)).as("no chain is open").isFalse();
    heights.recordStoredBlock(CHAIN, COMMITTEE, 9);
    told(0, 9);
    told(1, 9);
    assertThat(isReadyWhenSignerAt(9)).isFalse();
    told(2, Long.MAX_VALUE);
    assertThat(isReadyWhenSignerAt(10)).as("a peer's claim does not count").isTrue();
    assertThat(isReadyWhenSignerAt(11)).isFalse();
    pass(4000);
    assertThat(isReadyWhenSignerAt(9)).isFalse();
  }

  @Test
  void chainsThatAnUpgradeHasReplacedDoNotCount() {
    ChainId next = new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, DELTA.genesis());
    heights.recordStoredBlock(next, COMMITTEE, 1);
    heights.recordStoredBlock(CHAIN, COMMITTEE, 3);
    List.of(1, 2).forEach(member -> heights.recordAnnouncedHeight(next, KEYS.get(member), 1));
    assertThat(isReadyWhenSignerAt(50)).isTrue();
    assertThat(heights.isGoodTimeForHandover(SELF)).isTrue();
  }

  @Test
  void aMachineThatLacksTheAccountsOfTheSignersChainIsNotReady() {
    heights.recordStoredBlock(CHAIN, Committee.EMPTY, 5);
    ChainId heir = InheritingChains.TARGET.id().chain(ChainKind.ALPHA);
    heights.markWaitingForAccounts(heir);
    assertThat(isReadyWhenSignerAt(5)).isTrue();
    assertThat(heights.whyNotReadyToVote(SELF, Map.of(heir.genesis(), 0L))).isPresent();
  }

  private boolean isReadyWhenSignerAt(long height) {
    return heights.whyNotReadyToVote(SELF, Map.of(CHAIN.genesis(), height)).isEmpty();
  }

  private boolean lullAfter(long millis, ChainId chain, long height) {
    pass(millis);
    heights.recordStoredBlock(chain, COMMITTEE, height);
    return heights.isGoodTimeForHandover(SELF);
  }

  private void pass(long millis) {
    nanos += Duration.ofMillis(millis).toNanos();
  }
}
