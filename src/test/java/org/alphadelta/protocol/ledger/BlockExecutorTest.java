package org.alphadelta.protocol.ledger;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.BlockExecutor.Candidate;
import org.alphadelta.protocol.ledger.BlockExecutor.Postponed;
import org.alphadelta.protocol.ledger.BlockExecutor.Verdict;
import org.alphadelta.protocol.ledger.block.Block;
import org.junit.jupiter.api.Test;

class BlockExecutorTest {
  private static final long NOW = 1_000_000;
  private static final long DRIFT = 10_000;

  private final TestChains chains = new TestChains(committee(4, 1), 0);
  private final BlockExecutor executor = new BlockExecutor(chains.view, TestChains.VERIFIER);

  @Test
  void dropsTheOldestOfMoreThanTwoPostponedBlocks() {
    List<Candidate> all = new ArrayList<>();
    for (int i = 1; i <= 11; i++) {
      Candidate future = candidate(NOW + DRIFT + i);
      all.add(future);
      assertThat(judge(future, NOW)).isInstanceOf(Verdict.Later.class);
    }
    assertThat(executor.drainPostponed())
        .map(Postponed::candidate)
        .containsExactlyElementsOf(all.subList(9, 11));
  }

  @Test
  void aPostponedBlockIsReturnedOnceAndValidatedLater() {
    Candidate future = candidate(NOW + DRIFT + 1);
    assertThat(judge(future, NOW)).isInstanceOf(Verdict.Later.class);
    assertThat(executor.drainPostponed()).map(Postponed::candidate).containsExactly(future);
    assertThat(executor.drainPostponed()).isEmpty();
    assertThat(judge(future, NOW + 1)).isInstanceOf(Verdict.Valid.class);
    assertThat(executor.drainPostponed()).isEmpty();
  }

  @Test
  void aPostponedBlockStaysDecoded() {
    Block future = built(NOW + DRIFT + 1);
    assertThat(executor.validate(candidate(future), future, chains.alpha, NOW))
        .isInstanceOf(Verdict.Later.class);
    assertThat(executor.drainPostponed().getFirst().block()).isSameAs(future);
  }

  @Test
  void theEarliestValidTimeIgnoresTheClock() {
    Candidate least = candidate(0);
    assertThat(judge(least, -10 * DRIFT)).isInstanceOf(Verdict.Valid.class);
  }

  /**
   * Other validators may be locked on the block, so the chain must not wait for the slowest clock.
   */
  @Test
  void aBlockWithAQuorumIgnoresTheClock() {
    Candidate future = candidate(NOW + DRIFT + 1);
    assertThat(judge(future, NOW)).isInstanceOf(Verdict.Later.class);
    Candidate backed = new Candidate(future.height(), future.id(), future.body(), false);
    assertThat(judge(backed, NOW)).isInstanceOf(Verdict.Valid.class);
    assertThat(executor.drainPostponed()).isEmpty();
  }

  @Test
  void aDeltaBlockWaitsUntilItsAnchorIsExecutedHere() {
    chains.alphaBlock();
    Block block = chains.build(chains.delta);
    TestChains behind = new TestChains(committee(4, 1), 0);
    BlockExecutor executor = new BlockExecutor(behind.view, TestChains.VERIFIER);
    Candidate candidate = candidate(block);
    assertThat(executor.validate(candidate, behind.delta, NOW)).isInstanceOf(Verdict.Later.class);
    assertThat(executor.drainPostponed()).map(Postponed::candidate).containsExactly(candidate);
    behind.acceptAlpha(chains.alphaBlocks.getFirst());
    assertThat(executor.validate(candidate, behind.delta, NOW)).isInstanceOf(Verdict.Valid.class);
  }

  @Test
  void aFinalBlockDropsOutdatedCandidates() {
    Candidate old = candidate(NOW + DRIFT + 1);
    assertThat(judge(old, NOW)).isInstanceOf(Verdict.Later.class);
    chains.alphaBlock();
    Candidate next = candidate(NOW + DRIFT + 2);
    assertThat(judge(next, NOW)).isInstanceOf(Verdict.Later.class);
    executor.onHeadAdvanced(chains.alpha);
    assertThat(executor.drainPostponed()).map(Postponed::candidate).containsExactly(next);
  }

  @Test
  void executionsAreCachedUntilABlockIsFinal() {
    ChainHead head = chains.alpha;
    Block judged = built(NOW);
    assertThat(judge(candidate(judged), NOW)).isInstanceOf(Verdict.Valid.class);
    Block own = ((BuiltBlock.Built) executor.build(head, self(), List.of(), NOW + 1)).block();
    for (Block block : List.of(judged, own)) {
      LedgerStep.Applied step = executor.applyCached(head, certificate(block)).orElseThrow();
      assertThat(step.head().hash()).isEqualTo(block.hash());
      assertThat(step.head().height()).isEqualTo(1);
    }
    assertThat(executor.applyCached(head, certificate(built(NOW + 2)))).isEmpty();
    executor.onHeadAdvanced(head);
    assertThat(executor.applyCached(head, certificate(judged))).isEmpty();
  }

  /** Blocks beyond the cache limit are still validated, and executed again if they are decided. */
  @Test
  void theTwoNewestExecutedBlocksAreRemembered() {
    List<Block> blocks = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      Block block = built(NOW + i);
      blocks.add(block);
      assertThat(judge(candidate(block), NOW)).isInstanceOf(Verdict.Valid.class);
    }
    assertThat(
            blocks.stream()
                .filter(b -> executor.applyCached(chains.alpha, certificate(b)).isPresent()))
        .containsExactlyElementsOf(blocks.subList(3, 5));
  }

  @Test
  void malformedOrWrongHeightCandidatesAreInvalidAtOnce() {
    Bytes noise = Bytes.utf8("no block");
    assertThat(judge(new Candidate(1, Sha256.plain(noise), noise, true), NOW))
        .isInstanceOf(Verdict.Invalid.class);
    Block old = built(NOW);
    chains.alphaBlock();
    assertThat(judge(candidate(old), NOW)).isInstanceOf(Verdict.Invalid.class);
    assertThat(executor.drainPostponed()).isEmpty();
    assertThat(executor.applyCached(chains.alpha, certificate(old))).isEmpty();
  }

  private Verdict judge(Candidate candidate, long now) {
    return executor.validate(candidate, chains.alpha, now);
  }

  private Candidate candidate(long timeMillis) {
    return candidate(built(timeMillis));
  }

  private static Candidate candidate(Block block) {
    return new Candidate(block.height(), block.hash(), block.canonical(), true);
  }

  /** Returns a block for Alpha's next height, with this time or the earliest valid time. */
  private Block built(long timeMillis) {
    return ((BuiltBlock.Built)
            BlockBuilder.build(
                chains.alpha, chains.view, self(), timeMillis, List.of(), TestChains.VERIFIER))
        .block();
  }

  private PublicKey self() {
    return chains.alpha.committee().keys().getFirst();
  }

  private CommitCertificate certificate(Block block) {
    return TestChains.certify(chains.alpha, block).certificate();
  }
}
