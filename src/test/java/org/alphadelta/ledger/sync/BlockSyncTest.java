package org.alphadelta.ledger.sync;

import static org.alphadelta.governance.Actors.committee;
import static org.alphadelta.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.CommittedBlock;
import org.alphadelta.ledger.TestChains;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockSyncTest {
  private static final long FAR = Long.MAX_VALUE;
  private static final long START = 1_000;

  private final TestChains chains = new TestChains(committee(4, 1), 0);
  private final BlockSync<String> sync =
      new BlockSync<>(key -> false, peer -> false, peer -> peer, 0);
  private final ChainHead genesis = chains.alpha;

  @Test
  void asksOnlyPeersThatClaimToBeAhead() {
    sync.joined("a");
    assertThat(due(genesis, START)).isEmpty();
    sync.claimed("a", 1);
    assertThat(sync.due(genesis, START)).contains(new BlockSync.Ask<>("a", 1, 50));
  }

  @Test
  void aClaimOfSomebodyWhoIsNotConnectedCountsForNothing() {
    sync.claimed("a", 5);
    assertThat(due(genesis, START)).isEmpty();
  }

  @Test
  void neitherOutsidersNorAMinorityCanFakeALag() {
    BlockSync<String> picky =
        new BlockSync<>(key -> false, peer -> peer.startsWith("s"), peer -> peer, 0);
    List<Long> lags = new ArrayList<>();
    for (String peer : List.of("s1", "s2", "honest", "liar")) {
      picky.joined(peer);
      picky.claimed(peer, peer.equals("honest") ? 7 : FAR);
      lags.add(picky.lag(genesis));
    }

    assertThat(lags).containsExactly(0L, 0L, 7L, 7L);
  }

  @Test
  void findsTheOneArchiveAmongPrunedPeers() {
    BlockSync<String> picky = new BlockSync<>(key -> false, "archive"::equals, peer -> peer, 0);
    for (String peer : List.of("a", "b", "archive")) {
      picky.joined(peer);
      picky.claimed(peer, FAR);
    }
    for (String pruned : List.of("a", "b")) {
      assertThat(picky.due(genesis, START).map(BlockSync.Ask::peer)).contains(pruned);
      picky.answered(pruned, List.of(), genesis, START);
      picky.claimed(pruned, FAR);
    }
    assertThat(picky.gap(genesis)).isEqualTo(new BlockSync.Gap(2, 2));

    assertThat(picky.due(genesis, START).map(BlockSync.Ask::peer)).contains("archive");
    chains.alphaTo(1);
    picky.answered("archive", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(picky.gap(genesis)).isEqualTo(BlockSync.Gap.NONE);
  }

  @Test
  void aStrangerCannotPassOffTheStallOfAMemberAsPrunedBlocks() {
    for (boolean isMember : List.of(false, true)) {
      BlockSync<String> alone = new BlockSync<>(key -> isMember, peer -> true, peer -> peer, 0);
      alone.joined("liar");
      alone.claimed("liar", FAR);
      alone.answered(alone.due(genesis, START).orElseThrow().peer(), List.of(), genesis, START);
      assertThat(alone.gap(genesis).isConfirmed()).isEqualTo(!isMember);
    }
  }

  @Test
  void aPeerThatNoLongerClaimsABlockHasNotPrunedIt() {
    joined("a", FAR);
    sync.answered(due(genesis, START).orElseThrow(), List.of(), genesis, START);
    sync.claimed("a", 1);
    assertThat(sync.gap(genesis).isConfirmed()).isTrue();
    sync.claimed("a", 0);
    assertThat(sync.gap(genesis)).isEqualTo(BlockSync.Gap.NONE);
  }

  @Test
  void waitsForConsensusWhenOneBlockBehind() {
    joined("a", 1);
    assertThat(due(genesis, BlockSync.PATIENCE_MILLIS - 1)).isEmpty();
    assertThat(due(genesis, BlockSync.PATIENCE_MILLIS)).contains("a");
  }

  @Test
  void twoBlocksBehindNothingIsWaitedFor() {
    joined("a", 2);
    assertThat(due(genesis, 0)).contains("a");
  }

  @Test
  void asksOnePeerAtATime() {
    joined("a", 9);
    joined("b", 9);
    assertThat(due(genesis, START)).contains("a");
    assertThat(due(genesis, START + 1)).isEmpty();
  }

  @Test
  void asksPeersRoundRobin() {
    chains.alphaTo(2);
    joined("a", 9);
    joined("b", 9);
    assertThat(due(genesis, START)).contains("a");
    sync.answered("a", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, START);
    sync.advanced(chains.alphaHeads.get(1), START);
    assertThat(due(chains.alphaHeads.get(1), START)).contains("b");
  }

  @Test
  void aStallingPeerIsNotAskedAgainWhileAnotherCanHelp() {
    chains.alphaTo(3);
    joined("liar", FAR);
    joined("b", 3);
    assertThat(due(genesis, START)).contains("liar");
    long late = START + BlockSync.ANSWER_MILLIS;
    assertThat(due(genesis, late - 1)).isEmpty();
    assertThat(due(genesis, late)).contains("b");
    sync.answered("b", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, late);
    sync.advanced(chains.alphaHeads.get(1), late);
    assertThat(due(chains.alphaHeads.get(1), late)).contains("b");
    sync.answered(
        "b",
        TestChains.committed(chains.alphaBlocks.subList(1, 2)),
        chains.alphaHeads.get(1),
        late);
    sync.advanced(chains.alphaHeads.get(2), late);
    assertThat(due(chains.alphaHeads.get(2), late + BlockSync.PATIENCE_MILLIS)).contains("b");
  }

  @Test
  void aPeerThatReconnectsAfterStallingIsAskedLast() {
    joined("liar", FAR);
    joined("b", 9);
    assertThat(due(genesis, START)).contains("liar");
    sync.left("liar");
    joined("liar again", FAR);
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void anEmptyResponseResetsThePeersClaim() {
    joined("liar", FAR);
    joined("b", 9);
    assertThat(due(genesis, START)).contains("liar");
    sync.answered("liar", List.of(), genesis, START);
    sync.claimed("liar", FAR);
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void blocksThatDoNotFollowAreNoAnswer() {
    chains.alphaTo(3);
    joined("liar", FAR);
    joined("b", 9);
    due(genesis, START);
    sync.answered("liar", TestChains.committed(chains.alphaBlocks.subList(1, 3)), genesis, START);
    assertThat(sync.next(genesis)).isEmpty();
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void aStallingPeerIsSuspendedWithExponentialBackoff() {
    joined("liar", FAR);
    long now = START;
    assertThat(due(genesis, now)).contains("liar");
    now += BlockSync.ANSWER_MILLIS;
    assertThat(due(genesis, now)).isEmpty();
    now += BlockSync.PAUSE_MILLIS;
    assertThat(due(genesis, now)).as("there is nobody else").contains("liar");
    now += BlockSync.ANSWER_MILLIS;
    joined("b", 9);
    assertThat(due(genesis, now)).contains("b");
    sync.left("b");
    joined("c", 0);
    now += 2 * BlockSync.REST_MILLIS - 1;
    sync.claimed("c", 9);
    assertThat(due(genesis, now)).contains("c");
    sync.left("c");
    joined("d", 9);
    assertThat(due(genesis, now + 1)).as("rested").contains("liar");
  }

  @Test
  void aFailureIsForgivenWhenItsBlocksAreGood() {
    chains.alphaTo(3);
    joined("slow", 9);
    due(genesis, START);
    long late = START + BlockSync.ANSWER_MILLIS;
    due(genesis, late);
    sync.answered(
        "slow", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, late + 1);
    assertThat(sync.next(genesis)).contains(BlockBatch.of(chains.alphaBlocks.get(0)));
    sync.advanced(chains.alphaHeads.get(1), late + 1);
    joined("b", 9);
    assertThat(due(chains.alphaHeads.get(1), late + 1)).contains("slow");
  }

  @Test
  void unsolicitedBlocksAreDropped() {
    chains.alphaTo(2);
    joined("a", 9);
    sync.answered("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(sync.next(genesis)).isEmpty();
    due(genesis, START);
    sync.answered("a", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, START);
    sync.answered("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    sync.advanced(chains.alphaHeads.get(1), START);
    assertThat(sync.next(chains.alphaHeads.get(1))).isEmpty();
  }

  @Test
  void returnsBlocksInOrderAndSkipsThoseDecidedMeanwhile() {
    chains.alphaTo(3);
    joined("a", 9);
    due(genesis, START);
    sync.answered("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(sync.next(genesis)).contains(BlockBatch.of(chains.alphaBlocks.get(0)));
    assertThat(sync.next(chains.alphaHeads.get(2)))
        .contains(BlockBatch.of(chains.alphaBlocks.get(2)));
  }

  @Test
  void asksForOneMoreResponseWhileBlocksAreBuffered() {
    chains.alphaTo(4);
    joined("a", 9);
    due(genesis, START);
    sync.answered("a", TestChains.committed(chains.alphaBlocks.subList(0, 2)), genesis, START);
    assertThat(sync.due(genesis, START)).contains(new BlockSync.Ask<>("a", 3, 50));
    sync.answered("a", TestChains.committed(chains.alphaBlocks.subList(2, 4)), genesis, START);

    assertThat(due(chains.alphaHeads.get(1), START + 60_000)).isEmpty();
    assertThat(sync.due(chains.alphaHeads.get(2), START)).contains(new BlockSync.Ask<>("a", 5, 50));
    assertThat(sync.next(chains.alphaHeads.get(2)))
        .contains(BlockBatch.of(chains.alphaBlocks.get(2)));
  }

  @Test
  void aLateResponseIsDroppedWhileTwoAreBuffered() {
    chains.alphaTo(3);
    joined("slow", 9);
    joined("b", 9);
    due(genesis, START);
    long late = START + BlockSync.ANSWER_MILLIS;
    for (int i = 0; i < 2; i++) {
      assertThat(due(genesis, late)).contains("b");
      sync.answered("b", TestChains.committed(chains.alphaBlocks.subList(i, i + 1)), genesis, late);
    }
    assertThat(sync.answered("slow", TestChains.committed(chains.alphaBlocks), genesis, late))
        .isEmpty();
  }

  @Test
  void anUntrustedPeerIsNotAskedAhead() {
    chains.alphaTo(2);
    BlockSync<String> wary = new BlockSync<>(key -> false, peer -> true, peer -> peer, 0);
    wary.joined("a");
    wary.claimed("a", 9);
    assertThat(wary.due(genesis, START)).isPresent();
    wary.answered("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(wary.due(genesis, START)).isEmpty();
  }

  @Test
  void aPeerThatWasAskedAheadOfARefusedBlockIsNotSuspended() {
    chains.alphaTo(2);
    joined("liar", FAR);
    joined("b", 9);
    due(genesis, START);
    sync.answered("liar", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, START);
    assertThat(due(genesis, START)).contains("b");
    assertThat(sync.refused(START)).contains("liar");
    assertThat(
            sync.answered(
                "b", TestChains.committed(chains.alphaBlocks.subList(1, 2)), genesis, START))
        .isEmpty();
    assertThat(sync.due(genesis, START)).contains(new BlockSync.Ask<>("b", 1, 50));
  }

  @Test
  void nobodyIsAskedWhileADecidedBlockWaitsForItsAnchor() {
    joined("a", 9);
    sync.keep(chains.alphaBlock());
    assertThat(due(genesis, START + 60_000)).isEmpty();
  }

  @Test
  void aRefusedBlockDropsLaterBlocksAndNamesItsSender() {
    chains.alphaTo(3);
    joined("liar", FAR);
    joined("b", 9);
    due(genesis, START);
    sync.answered("liar", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(sync.refused(START)).contains("liar");
    assertThat(sync.next(genesis)).isEmpty();
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void aDecidedBlockThatWaitsIsNobodysFault() {
    CertifiedBlock decided = chains.alphaBlock();
    sync.keep(decided);
    assertThat(sync.next(genesis)).contains(BlockBatch.of(decided));
    assertThat(sync.refused(START)).isEmpty();
  }

  @Test
  void aDisconnectedPeerIsNotAwaited() {
    joined("a", 9);
    joined("b", 9);
    due(genesis, START);
    sync.left("a");
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void aLeaverAsksForNothingAboveTheSplitAndAStayerDoes() {
    chains.splitAt(20);
    ChainHead before = chains.alphaHeads.get(19);
    assertThat(asks(v(1), before)).isTrue();
    assertThat(asks(v(1), chains.alpha)).isFalse();
    assertThat(asks(v(4), chains.alpha)).isTrue();
  }

  private static boolean asks(PublicKey self, ChainHead head) {
    BlockSync<String> own = new BlockSync<>(self::equals, peer -> false, peer -> peer, 0);
    own.joined("a");
    own.claimed("a", FAR);
    return own.due(head, START).isPresent();
  }

  private void joined(String peer, long claim) {
    sync.joined(peer);
    sync.claimed(peer, claim);
  }

  private Optional<String> due(ChainHead head, long now) {
    return sync.due(head, now).map(BlockSync.Ask::peer);
  }

  @Test
  void aValidatorHasOneClaimHoweverManyConnections() {
    BlockSync<String> owned =
        new BlockSync<>(key -> false, peer -> false, peer -> peer.charAt(0), 0);
    for (String peer : List.of("liar 1", "liar 2", "honest")) {
      owned.joined(peer);
      owned.claimed(peer, peer.equals("honest") ? 7 : FAR);
    }
    assertThat(owned.lag(genesis)).isEqualTo(7);
    owned.answered(owned.due(genesis, START).orElseThrow().peer(), List.of(), genesis, START);
    assertThat(owned.gap(genesis)).isEqualTo(new BlockSync.Gap(1, 2));
  }

  @Test
  void takesTheRestOfABatchThatConsensusHasEnteredAndNoBlockAfterTheLastCertificate() {
    chains.alphaTo(5);
    List<CommittedBlock> blocks =
        new ArrayList<>(TestChains.batch(chains.alphaBlocks.subList(1, 4)).committed());
    blocks.add(CommittedBlock.linked(chains.alphaBlocks.get(4).block()));
    sync.joined("a");
    sync.claimed("a", FAR);
    assertThat(due(chains.alphaHeads.get(1), START)).contains("a");
    sync.answered("a", blocks, chains.alphaHeads.get(1), START);

    assertThat(sync.next(chains.alphaHeads.get(2)))
        .contains(TestChains.batch(chains.alphaBlocks.subList(2, 4)));
    assertThat(sync.next(chains.alphaHeads.get(4))).isEmpty();
  }

  /** The liar sends true blocks, but just before the timeout or in batches of one. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSlowOrWastefulPeerIsRarelyAsked(boolean isSlow) {
    chains.alphaTo(20);
    List<CommittedBlock> whole = TestChains.batch(chains.alphaBlocks).committed();
    for (String peer : List.of("liar", "honest")) {
      sync.joined(peer);
      sync.claimed(peer, FAR);
    }
    List<String> asked = new ArrayList<>();
    for (long now = START; asked.size() < 30; ) {
      String peer = due(genesis, now).orElseThrow();
      boolean lies = peer.equals("liar");
      now += lies && isSlow ? BlockSync.ANSWER_MILLIS - 1 : 1;
      sync.answered(
          peer, lies && !isSlow ? TestChains.committed(chains.alphaBlocks) : whole, genesis, now);
      assertThat(sync.next(chains.alpha)).isEmpty(); // as if they were applied
      asked.add(peer);
    }
    assertThat(asked).containsOnlyOnce("liar");
  }
}
