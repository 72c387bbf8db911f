package org.alphadelta.protocol.ledger.sync;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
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
    sync.onPeerJoined("a");
    assertThat(due(genesis, START)).isEmpty();
    sync.onHeightClaimed("a", 2);
    assertThat(sync.takeDueRequest(genesis, START)).contains(new BlockSync.Ask<>("a", 1, 50));
  }

  @Test
  void aClaimOfSomebodyWhoIsNotConnectedCountsForNothing() {
    sync.onHeightClaimed("a", 5);
    assertThat(due(genesis, START)).isEmpty();
  }

  @Test
  void neitherOutsidersNorAMinorityCanFakeALag() {
    BlockSync<String> picky =
        new BlockSync<>(key -> false, peer -> peer.startsWith("s"), peer -> peer, 0);
    List<Long> lags = new ArrayList<>();
    for (String peer : List.of("s1", "s2", "honest", "byzantine")) {
      picky.onPeerJoined(peer);
      picky.onHeightClaimed(peer, peer.equals("honest") ? 7 : FAR);
      lags.add(picky.lagBlocks(genesis));
    }

    assertThat(lags).containsExactly(0L, 0L, 7L, 7L);
  }

  @Test
  void findsTheOneArchiveAmongPrunedPeers() {
    BlockSync<String> picky = new BlockSync<>(key -> false, "archive"::equals, peer -> peer, 0);
    for (String peer : List.of("a", "b", "archive")) {
      picky.onPeerJoined(peer);
      picky.onHeightClaimed(peer, FAR);
    }
    for (String pruned : List.of("a", "b")) {
      assertThat(picky.takeDueRequest(genesis, START).map(BlockSync.Ask::peer)).contains(pruned);
      picky.onResponse(pruned, List.of(), genesis, START);
      picky.onHeightClaimed(pruned, FAR);
    }
    assertThat(picky.countPeersLackingNextBlock(genesis)).isEqualTo(new BlockSync.Gap(2, 2));

    assertThat(picky.takeDueRequest(genesis, START).map(BlockSync.Ask::peer)).contains("archive");
    chains.alphaTo(1);
    picky.onResponse("archive", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(picky.countPeersLackingNextBlock(genesis)).isEqualTo(BlockSync.Gap.NONE);
  }

  @Test
  void aStrangerCannotPassOffTheStallOfAMemberAsPrunedBlocks() {
    for (boolean isMember : List.of(false, true)) {
      BlockSync<String> alone = new BlockSync<>(key -> isMember, peer -> true, peer -> peer, 0);
      alone.onPeerJoined("byzantine");
      alone.onHeightClaimed("byzantine", FAR);
      alone.onResponse(
          alone.takeDueRequest(genesis, START).orElseThrow().peer(), List.of(), genesis, START);
      assertThat(alone.countPeersLackingNextBlock(genesis).isReportedByMostPeers())
          .isEqualTo(!isMember);
    }
  }

  @Test
  void aPeerThatNoLongerClaimsABlockHasNotPrunedIt() {
    joined("a", FAR);
    sync.onResponse(due(genesis, START).orElseThrow(), List.of(), genesis, START);
    sync.onHeightClaimed("a", 1);
    assertThat(sync.countPeersLackingNextBlock(genesis).isReportedByMostPeers()).isTrue();
    sync.onHeightClaimed("a", 0);
    assertThat(sync.countPeersLackingNextBlock(genesis)).isEqualTo(BlockSync.Gap.NONE);
  }

  @Test
  void waitsForConsensusWhenOneBlockBehind() {
    joined("a", 1);
    assertThat(due(genesis, BlockSync.PATIENCE_MILLIS - 1)).isEmpty();
    assertThat(due(genesis, BlockSync.PATIENCE_MILLIS)).contains("a");
  }

  /**
   * Some peer is always the first to store a block, and announces it before this node has it. A
   * standby behind sentries holds a member's key but hears no votes, so the key must not decide.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void waitsAfterALongHeightOnlyIfConsensusDeliveredTheLastBlock(boolean isMember) {
    BlockSync<String> node = new BlockSync<>(key -> isMember, peer -> false, peer -> peer, 0);
    chains.alphaTo(2);
    List<CommittedBlock> blocks = TestChains.committed(chains.alphaBlocks);
    node.onPeerJoined("a");
    node.onHeightClaimed("a", 1);
    assertThat(node.takeDueRequest(genesis, START)).isPresent();
    node.onResponse("a", blocks.subList(0, 1), genesis, START);
    ChainHead fetched = chains.alphaHeads.get(1);
    node.onHeadAdvanced(fetched, START);

    assertThat(node.takeDueRequest(fetched, 2 * START)).isEmpty();
    node.onHeightClaimed("a", 2);
    assertThat(node.takeDueRequest(fetched, 2 * START)).isPresent();
    ChainHead decided = chains.alphaHeads.get(2);
    node.onHeadAdvanced(decided, 2 * START);
    node.onResponse("a", blocks.subList(1, 2), decided, 2 * START);

    assertThat(node.takeDueRequest(decided, 3 * START)).isEmpty();
    node.onHeightClaimed("a", 3);
    long dueMillis = 3 * START + BlockSync.PATIENCE_MILLIS;
    assertThat(node.takeDueRequest(decided, dueMillis - 1)).isEmpty();
    assertThat(node.takeDueRequest(decided, dueMillis)).isPresent();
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
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, START);
    sync.onHeadAdvanced(chains.alphaHeads.get(1), START);
    assertThat(due(chains.alphaHeads.get(1), START)).contains("b");
  }

  @Test
  void aStallingPeerIsNotAskedAgainWhileAnotherCanHelp() {
    chains.alphaTo(3);
    joined("byzantine", FAR);
    joined("b", 3);
    assertThat(due(genesis, START)).contains("byzantine");
    long late = START + BlockSync.ANSWER_MILLIS;
    assertThat(due(genesis, late - 1)).isEmpty();
    assertThat(due(genesis, late)).contains("b");
    sync.onResponse("b", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, late);
    sync.onHeadAdvanced(chains.alphaHeads.get(1), late);
    assertThat(due(chains.alphaHeads.get(1), late)).contains("b");
    sync.onResponse(
        "b",
        TestChains.committed(chains.alphaBlocks.subList(1, 2)),
        chains.alphaHeads.get(1),
        late);
    sync.onHeadAdvanced(chains.alphaHeads.get(2), late);
    assertThat(due(chains.alphaHeads.get(2), late + BlockSync.PATIENCE_MILLIS)).contains("b");
  }

  @Test
  void aPeerThatReconnectsAfterStallingIsAskedLast() {
    joined("byzantine", FAR);
    joined("b", 9);
    assertThat(due(genesis, START)).contains("byzantine");
    sync.onPeerLeft("byzantine");
    joined("byzantine again", FAR);
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void anEmptyResponseResetsThePeersClaim() {
    joined("byzantine", FAR);
    joined("b", 9);
    assertThat(due(genesis, START)).contains("byzantine");
    sync.onResponse("byzantine", List.of(), genesis, START);
    sync.onHeightClaimed("byzantine", FAR);
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void blocksThatDoNotFollowAreNoAnswer() {
    chains.alphaTo(3);
    joined("byzantine", FAR);
    joined("b", 9);
    due(genesis, START);
    sync.onResponse(
        "byzantine", TestChains.committed(chains.alphaBlocks.subList(1, 3)), genesis, START);
    assertThat(sync.nextBatch(genesis)).isEmpty();
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void aStallingPeerIsSuspendedWithExponentialBackoff() {
    joined("byzantine", FAR);
    long now = START;
    assertThat(due(genesis, now)).contains("byzantine");
    now += BlockSync.ANSWER_MILLIS;
    assertThat(due(genesis, now)).isEmpty();
    now += BlockSync.PAUSE_MILLIS;
    assertThat(due(genesis, now)).as("there is nobody else").contains("byzantine");
    now += BlockSync.ANSWER_MILLIS;
    joined("b", 9);
    assertThat(due(genesis, now)).contains("b");
    sync.onPeerLeft("b");
    joined("c", 0);
    now += 2 * BlockSync.REST_MILLIS - 1;
    sync.onHeightClaimed("c", 9);
    assertThat(due(genesis, now)).contains("c");
    sync.onPeerLeft("c");
    joined("d", 9);
    assertThat(due(genesis, now + 1)).as("rested").contains("byzantine");
  }

  @Test
  void aFailureIsForgivenWhenItsBlocksAreGood() {
    chains.alphaTo(3);
    joined("slow", 9);
    due(genesis, START);
    long late = START + BlockSync.ANSWER_MILLIS;
    due(genesis, late);
    sync.onResponse(
        "slow", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, late + 1);
    assertThat(sync.nextBatch(genesis)).contains(BlockBatch.of(chains.alphaBlocks.get(0)));
    sync.onHeadAdvanced(chains.alphaHeads.get(1), late + 1);
    joined("b", 9);
    assertThat(due(chains.alphaHeads.get(1), late + 1)).contains("slow");
  }

  @Test
  void unsolicitedBlocksAreDropped() {
    chains.alphaTo(2);
    joined("a", 9);
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(sync.nextBatch(genesis)).isEmpty();
    due(genesis, START);
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, START);
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    sync.onHeadAdvanced(chains.alphaHeads.get(1), START);
    assertThat(sync.nextBatch(chains.alphaHeads.get(1))).isEmpty();
  }

  @Test
  void returnsBlocksInOrderAndSkipsThoseDecidedMeanwhile() {
    chains.alphaTo(3);
    joined("a", 9);
    due(genesis, START);
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(sync.nextBatch(genesis)).contains(BlockBatch.of(chains.alphaBlocks.get(0)));
    assertThat(sync.nextBatch(chains.alphaHeads.get(2)))
        .contains(BlockBatch.of(chains.alphaBlocks.get(2)));
  }

  @Test
  void asksForOneMoreResponseWhileBlocksAreBuffered() {
    chains.alphaTo(4);
    joined("a", 9);
    due(genesis, START);
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks.subList(0, 2)), genesis, START);
    assertThat(sync.takeDueRequest(genesis, START)).contains(new BlockSync.Ask<>("a", 3, 50));
    sync.onResponse("a", TestChains.committed(chains.alphaBlocks.subList(2, 4)), genesis, START);

    assertThat(due(chains.alphaHeads.get(1), START + 60_000)).isEmpty();
    assertThat(sync.takeDueRequest(chains.alphaHeads.get(2), START))
        .contains(new BlockSync.Ask<>("a", 5, 50));
    assertThat(sync.nextBatch(chains.alphaHeads.get(2)))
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
      sync.onResponse(
          "b", TestChains.committed(chains.alphaBlocks.subList(i, i + 1)), genesis, late);
    }
    assertThat(sync.onResponse("slow", TestChains.committed(chains.alphaBlocks), genesis, late))
        .isEmpty();
  }

  @Test
  void anUntrustedPeerIsNotAskedAhead() {
    chains.alphaTo(2);
    BlockSync<String> wary = new BlockSync<>(key -> false, peer -> true, peer -> peer, 0);
    wary.onPeerJoined("a");
    wary.onHeightClaimed("a", 9);
    assertThat(wary.takeDueRequest(genesis, START)).isPresent();
    wary.onResponse("a", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(wary.takeDueRequest(genesis, START)).isEmpty();
  }

  @Test
  void aPeerThatWasAskedAheadOfARefusedBlockIsNotSuspended() {
    chains.alphaTo(2);
    joined("byzantine", FAR);
    joined("b", 9);
    due(genesis, START);
    sync.onResponse(
        "byzantine", TestChains.committed(chains.alphaBlocks.subList(0, 1)), genesis, START);
    assertThat(due(genesis, START)).contains("b");
    assertThat(sync.onBatchRejected(START)).contains("byzantine");
    assertThat(
            sync.onResponse(
                "b", TestChains.committed(chains.alphaBlocks.subList(1, 2)), genesis, START))
        .isEmpty();
    assertThat(sync.takeDueRequest(genesis, START)).contains(new BlockSync.Ask<>("b", 1, 50));
  }

  @Test
  void nobodyIsAskedWhileADecidedBlockWaitsForItsAnchor() {
    joined("a", 9);
    sync.bufferDecidedBlock(chains.alphaBlock());
    assertThat(due(genesis, START + 60_000)).isEmpty();
  }

  @Test
  void aRefusedBlockDropsLaterBlocksAndNamesItsSender() {
    chains.alphaTo(3);
    joined("byzantine", FAR);
    joined("b", 9);
    due(genesis, START);
    sync.onResponse("byzantine", TestChains.committed(chains.alphaBlocks), genesis, START);
    assertThat(sync.onBatchRejected(START)).contains("byzantine");
    assertThat(sync.nextBatch(genesis)).isEmpty();
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void aDecidedBlockThatWaitsIsNobodysFault() {
    CertifiedBlock decided = chains.alphaBlock();
    sync.bufferDecidedBlock(decided);
    assertThat(sync.nextBatch(genesis)).contains(BlockBatch.of(decided));
    assertThat(sync.onBatchRejected(START)).isEmpty();
  }

  @Test
  void aDisconnectedPeerIsNotAwaited() {
    joined("a", 9);
    joined("b", 9);
    due(genesis, START);
    sync.onPeerLeft("a");
    assertThat(due(genesis, START)).contains("b");
  }

  @Test
  void aDepartingValidatorAsksForNothingAboveTheSplitAndARemainingValidatorDoes() {
    chains.splitAt(20);
    ChainHead before = chains.alphaHeads.get(19);
    assertThat(asks(v(1), before)).isTrue();
    assertThat(asks(v(1), chains.alpha)).isFalse();
    assertThat(asks(v(4), chains.alpha)).isTrue();
  }

  private static boolean asks(PublicKey self, ChainHead head) {
    BlockSync<String> own = new BlockSync<>(self::equals, peer -> false, peer -> peer, 0);
    own.onPeerJoined("a");
    own.onHeightClaimed("a", FAR);
    return own.takeDueRequest(head, START).isPresent();
  }

  private void joined(String peer, long claim) {
    sync.onPeerJoined(peer);
    sync.onHeightClaimed(peer, claim);
  }

  private Optional<String> due(ChainHead head, long now) {
    return sync.takeDueRequest(head, now).map(BlockSync.Ask::peer);
  }

  @Test
  void aValidatorHasOneClaimHoweverManyConnections() {
    BlockSync<String> owned =
        new BlockSync<>(key -> false, peer -> false, peer -> peer.charAt(0), 0);
    for (String peer : List.of("byzantine 1", "byzantine 2", "honest")) {
      owned.onPeerJoined(peer);
      owned.onHeightClaimed(peer, peer.equals("honest") ? 7 : FAR);
    }
    assertThat(owned.lagBlocks(genesis)).isEqualTo(7);
    owned.onResponse(
        owned.takeDueRequest(genesis, START).orElseThrow().peer(), List.of(), genesis, START);
    assertThat(owned.countPeersLackingNextBlock(genesis)).isEqualTo(new BlockSync.Gap(1, 2));
  }

  @Test
  void takesTheRestOfABatchThatConsensusHasEnteredAndNoBlockAfterTheLastCertificate() {
    chains.alphaTo(5);
    List<CommittedBlock> blocks =
        new ArrayList<>(TestChains.batch(chains.alphaBlocks.subList(1, 4)).toCommittedBlocks());
    blocks.add(CommittedBlock.withoutCertificate(chains.alphaBlocks.get(4).block()));
    sync.onPeerJoined("a");
    sync.onHeightClaimed("a", FAR);
    assertThat(due(chains.alphaHeads.get(1), START)).contains("a");
    sync.onResponse("a", blocks, chains.alphaHeads.get(1), START);

    assertThat(sync.nextBatch(chains.alphaHeads.get(2)))
        .contains(TestChains.batch(chains.alphaBlocks.subList(2, 4)));
    assertThat(sync.nextBatch(chains.alphaHeads.get(4))).isEmpty();
  }

  /** The Byzantine node sends true blocks, but just before the timeout or in batches of one. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSlowOrWastefulPeerIsRarelyAsked(boolean isSlow) {
    chains.alphaTo(20);
    List<CommittedBlock> whole = TestChains.batch(chains.alphaBlocks).toCommittedBlocks();
    for (String peer : List.of("byzantine", "honest")) {
      sync.onPeerJoined(peer);
      sync.onHeightClaimed(peer, FAR);
    }
    List<String> asked = new ArrayList<>();
    for (long now = START; asked.size() < 30; ) {
      String peer = due(genesis, now).orElseThrow();
      boolean lies = peer.equals("byzantine");
      now += lies && isSlow ? BlockSync.ANSWER_MILLIS - 1 : 1;
      sync.onResponse(
          peer, lies && !isSlow ? TestChains.committed(chains.alphaBlocks) : whole, genesis, now);
      assertThat(sync.nextBatch(chains.alpha)).isEmpty(); // as if they were applied
      asked.add(peer);
    }
    assertThat(asked).containsOnlyOnce("byzantine");
  }

  /**
   * Makes a block each second for five minutes, and returns the longest time from the announcement
   * of a block to its request, after the first minute. The Byzantine peer claims a great height.
   */
  private long longestDelay(boolean byzantineAnswersJustInTime) {
    chains.alphaTo(300);
    List<CommittedBlock> blocks = TestChains.committed(chains.alphaBlocks);
    joined("byzantine", FAR);
    joined("honest", 0);
    ChainHead head = genesis;
    int askedFrom = 0;
    long askedMillis = 0;
    int lies = 0;
    long longest = 0;
    for (long now = 0; now < 300_000; now += 50) {
      int tip = (int) (now / 1_000);
      sync.onHeightClaimed("honest", tip);
      if (byzantineAnswersJustInTime && askedFrom > 0 && now == askedMillis + 2_900) {
        sync.onResponse("byzantine", blocks.subList(askedFrom - 1, tip), head, now);
      }
      Optional<String> asked = due(head, now);
      if (asked.equals(Optional.of("byzantine"))) {
        askedFrom = (int) head.nextHeight();
        askedMillis = now;
        lies++;
      } else if (asked.isPresent()) {
        sync.onResponse("honest", blocks.subList((int) head.height(), tip), head, now);
      }
      while (sync.nextBatch(head).isPresent()) {
        head = chains.alphaHeads.get((int) head.nextHeight());
        longest = now < 60_000 ? 0 : Math.max(longest, now - head.height() * 1_000);
        sync.onHeadAdvanced(head, now);
      }
    }
    assertThat(lies).isGreaterThan(10);
    assertThat(head.height()).isGreaterThan(295);
    return longest;
  }

  @Test
  void aPeerThatClaimsAGreatHeightAndNeverAnswersDelaysNoBlock() {
    assertThat(longestDelay(false)).isLessThanOrEqualTo(50);
  }

  @Test
  void aPeerThatClaimsAGreatHeightAndAnswersJustInTimeDelaysBlocksOnlyBriefly() {
    assertThat(longestDelay(true)).isLessThanOrEqualTo(BlockSync.HEDGE_MILLIS);
  }

  @Test
  void aPeerThatHasRestedAfterAFailureHoldsUpNobody() {
    joined("byzantine", FAR);
    due(genesis, START);
    due(genesis, START + BlockSync.ANSWER_MILLIS);
    joined("honest", 9);
    long rested = START + BlockSync.ANSWER_MILLIS + BlockSync.REST_MILLIS;

    assertThat(due(genesis, rested)).contains("byzantine");
    assertThat(due(genesis, rested)).contains("honest");
    assertThat(due(genesis, rested)).isEmpty();
  }

  @Test
  void peersThatAllOweAResponseAreAskedOneAtATime() {
    List.of("a", "b", "c").forEach(peer -> joined(peer, 9));
    int requests = 0;
    for (long now = START; now < START + 20 * BlockSync.ANSWER_MILLIS; now += 50) {
      requests += due(genesis, now).isPresent() ? 1 : 0;
    }
    assertThat(requests).isBetween(15, 22);
  }
}
