package org.alphadelta.protocol.ledger;

import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.edit;
import static org.alphadelta.protocol.ledger.TestChains.pay;
import static org.alphadelta.protocol.ledger.TestChains.sign;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.Block;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeltaAnchorTest {
  private static final Committee C = committee(4, 1);

  private TestChains chains = new TestChains(C, 0);

  @Test
  void aProposerTakesTheNewestExecutedAlphaBlock() {
    chains.alphaTo(3);
    assertThat(chains.deltaBlock().block().header().anchor())
        .contains(chains.view.at(3).orElseThrow().anchor());
  }

  @Test
  void anchorsMayRepeatSoAHaltedAlphaDoesNotHaltDelta() {
    chains.alphaTo(2);
    chains.deltaBlock();
    chains.deltaBlock();
    chains.deltaBlock(sign(chains.delta, pair(1), pay(v(9), 3)));
    assertThat(chains.delta.height()).isEqualTo(3);
    assertThat(chains.delta.anchor().orElseThrow().height()).isEqualTo(2);
  }

  @Test
  void anOldAnchorIsValid() {
    chains.alphaTo(5);
    assertThat(verdict(anchoredAt(1))).isInstanceOf(BlockVerdict.Valid.class);
  }

  @Test
  void anchorsNeverFall() {
    chains.alphaTo(4);
    chains.deltaBlock();
    assertThat(code(anchoredAt(3))).isEqualTo("anchor-falls");
  }

  @Test
  void anAnchorIsAnExecutedAlphaBlockWithThatHash() {
    chains.alphaTo(2);
    Block block = chains.build(chains.delta);
    assertThat(code(withUnknownAnchor(block, 2))).isEqualTo("anchor-unknown");
    assertThat(verdict(withUnknownAnchor(block, 3))).isEqualTo(new BlockVerdict.Waits(3));
  }

  @Test
  void anInvalidBlockDoesNotWaitForItsAnchor() {
    chains.alphaTo(2);
    Block future = edit(withUnknownAnchor(chains.build(chains.delta), 9), "proposer", v(9));
    assertThat(code(future)).isEqualTo("proposer-not-a-member");
  }

  @Test
  void theFirstBlockStandsAboveTheGate() {
    chains = new TestChains(C, 3);
    chains.alphaTo(2);
    BuiltBlock early =
        BlockBuilder.build(chains.delta, chains.view, v(1), 1000, List.of(), TestChains.VERIFIER);
    assertThat(early).isEqualTo(new BuiltBlock.BeforeGate(3));
    chains.alphaTo(4);
    assertThat(code(anchoredAt(2))).isEqualTo("anchor-below-gate");
    assertThat(verdict(anchoredAt(3))).isInstanceOf(BlockVerdict.Valid.class);
    chains.deltaBlock();
    assertThat(chains.delta.height()).isEqualTo(1);
  }

  @Test
  void aPeerThatClaimsAnAlphaHeightIsWaitedForNotBelieved() {
    chains = new TestChains(C, 3);
    chains.alphaTo(2);
    Block lie = withUnknownAnchor(anchoredAt(2), 3);
    assertThat(verdict(lie)).isEqualTo(new BlockVerdict.Waits(3));
    chains.alphaTo(3);
    assertThat(code(lie)).isEqualTo("anchor-unknown");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5})
  void noAnchorPassesAnApprovedHeightBeforeTheClosingBlock(int deltaBlocksBefore) {
    for (int i = 0; i < deltaBlocksBefore; i++) {
      chains.alphaBlock();
      chains.deltaBlock();
    }
    chains.splitAt(30);
    chains.alphaTo(33);
    assertThat(code(anchoredAt(31))).isEqualTo("anchor-passes-activation");
    assertThat(code(anchoredAt(33))).isEqualTo("anchor-passes-activation");
    assertThat(verdict(anchoredAt(29))).isInstanceOf(BlockVerdict.Valid.class);
    Block closing = chains.deltaBlock().block();
    assertThat(closing.header().anchor().orElseThrow().height()).isEqualTo(30);
    assertThat(closing.header().committee()).isEqualTo(C.hash());
    assertThat(closing.header().nextCommittee()).isEqualTo(committee(List.of(4), List.of()).hash());
    assertThat(chains.delta.split()).hasValue(deltaBlocksBefore + 1L);
    Block next = chains.deltaBlock().block();
    assertThat(next.header().anchor().orElseThrow().height()).isEqualTo(33);
    assertThat(next.header().committee()).isEqualTo(committee(List.of(4), List.of()).hash());
  }

  /**
   * A departing validator never executes Alpha above the activation height, so it must reject such
   * an anchor instead of waiting.
   */
  @Test
  void aDepartingValidatorRefusesAnAnchorAboveTheActivationWithoutExecutingIt() {
    chains.splitAt(30);
    assertThat(code(withUnknownAnchor(anchoredAt(30), 31))).isEqualTo("anchor-passes-activation");
  }

  @Test
  void oldAnchorsAfterTheActivationOnlyDelayTheClosingBlock() {
    chains.splitAt(30);
    for (long anchor : new long[] {5, 5, 29}) {
      Block block = anchoredAt(anchor);
      chains.acceptDelta(TestChains.certify(chains.delta, block));
      assertThat(chains.delta.split()).isEmpty();
    }
    chains.deltaBlock();
    assertThat(chains.delta.split()).hasValue(4);
  }

  @Test
  void afterTheClosingBlockAnchorsMayStayAtTheActivation() {
    chains.splitAt(30);
    chains.deltaBlock();
    chains.deltaBlock();
    assertThat(chains.delta.split()).hasValue(1);
    assertThat(chains.delta.height()).isEqualTo(2);
  }

  @Test
  void withNobodyLeftTheClosingBlockIsDeltasLast() {
    chains.upgrade(chains.terms(30), List.of(1, 2, 3, 4, 5));
    assertThat(chains.alpha.hasEnded()).isTrue();
    assertThat(chains.delta.hasEnded()).isFalse();
    chains.deltaBlock();
    assertThat(chains.delta.hasEnded()).isTrue();
    assertThat(chains.delta.split()).hasValue(1);
  }

  @Test
  void theCommitteeOfEachHeightIsTheNextCommitteeOfTheOneBefore() {
    chains.splitAt(30);
    chains.alphaTo(32);
    for (int i = 0; i < 3; i++) {
      chains.deltaBlock();
    }
    for (int d = 1; d < 3; d++) {
      assertThat(chains.deltaBlocks.get(d).block().header().committee())
          .isEqualTo(chains.deltaBlocks.get(d - 1).block().header().nextCommittee());
    }
  }

  /**
   * With random valid anchors, there is exactly one closing block, anchors never decrease, and
   * Delta's committee follows Alpha's.
   */
  @Test
  void anyChoiceOfValidAnchorsLeadsThroughExactlyOneClosingBlock() {
    chains.splitAt(30);
    chains.alphaTo(40);
    for (long seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      ChainHead head = chains.delta;
      int closing = 0;
      for (int step = 0; step < 2000 && head.anchor().orElseThrow().height() < 38; step++) {
        Block block = anchored(head, chains.view.at(random.nextInt(41)).orElseThrow());
        BlockVerdict verdict = chains.verdict(head, block);
        if (verdict instanceof BlockVerdict.Valid valid) {
          long before = head.anchor().orElseThrow().height();
          head = head.withBlock(block.header(), valid.executed());
          long now = head.anchor().orElseThrow().height();
          assertThat(now).isGreaterThanOrEqualTo(before);
          closing += before < 30 && now == 30 ? 1 : 0;
          assertThat(before < 30 && now > 30).isFalse();
          assertThat(head.committee().equals(C)).isEqualTo(now < 30);
        }
      }
      assertThat(closing).as("seed %d", seed).isEqualTo(1);
    }
  }

  private static Block withUnknownAnchor(Block block, long height) {
    return edit(block, "anchor", Optional.of(new BlockId(height, OTHER)));
  }

  /** Returns the block that a proposer builds if this is the latest Alpha block that it has. */
  private Block anchored(ChainHead head, AlphaBlock alpha) {
    Selection selection =
        Execution.selectTransactions(
            head.state(),
            head.nextBlockContext(Optional.of(alpha)),
            List.of(),
            TestChains.VERIFIER);
    return new Block(
        new Header(
            head.chain(),
            head.nextHeight(),
            head.timeMillis() + 1,
            head.hash(),
            Block.transactionRoot(List.of()),
            selection.executed().state().root(),
            head.committee().hash(),
            selection.executed().nextCommittee().hash(),
            head.committee().keys().get(0),
            selection.executed().upgrade(),
            Optional.of(alpha.anchor()),
            head.inheritedRootForNextHeader(),
            head.nextEpoch(),
            head.blockTree().root()),
        List.of());
  }

  private Block anchoredAt(long height) {
    return anchored(chains.delta, chains.view.at(height).orElseThrow());
  }

  private BlockVerdict verdict(Block block) {
    return chains.verdict(chains.delta, block);
  }

  private String code(Block block) {
    return chains.code(chains.delta, block);
  }
}
