package org.alphadelta.protocol.ledger;

import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.edit;
import static org.alphadelta.protocol.ledger.TestChains.pay;
import static org.alphadelta.protocol.ledger.TestChains.sign;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class BlockRulesTest {

  private final TestChains chains = new TestChains(committee(4, 1), 0);

  static Stream<Arguments> wrongHeaders() {
    ChainId chain = new TestChains(committee(4, 1), 0).alpha.chain();
    return Stream.of(
        Arguments.of("wrong-chain", "chain", Records.with(chain, "generation", 1)),
        Arguments.of("wrong-height", "height", 4L),
        Arguments.of("wrong-height", "height", 2L),
        Arguments.of("wrong-previous", "previous", OTHER),
        Arguments.of("wrong-ancestor-root", "ancestorRoot", OTHER),
        Arguments.of("time-not-after-parent", "timeMillis", 1400L),
        Arguments.of("wrong-committee", "committee", OTHER),
        Arguments.of("proposer-not-a-member", "proposer", v(6)),
        Arguments.of("wrong-transaction-root", "transactionRoot", OTHER),
        Arguments.of("wrong-upgrade", "upgrade", Optional.of(OTHER)),
        Arguments.of("wrong-next-committee", "nextCommittee", Committee.EMPTY.hash()),
        Arguments.of("wrong-state-root", "stateRoot", OTHER));
  }

  @ParameterizedTest
  @MethodSource("wrongHeaders")
  void everyFieldOfAHeaderIsChecked(String code, String field, Object value) {
    chains.alphaTo(2);
    Block good = chains.build(chains.alpha, sign(chains.alpha, pair(1), pay(v(9), 1)));
    assertThat(verdict(good)).isInstanceOf(BlockVerdict.Valid.class);
    assertThat(code(edit(good, field, value))).isEqualTo(code);
  }

  @Test
  void aMissingOrAddedTransactionIsSeen() {
    Block good = chains.build(chains.alpha, sign(chains.alpha, pair(1), pay(v(9), 1)));
    assertThat(code(new Block(good.header(), List.of()))).isEqualTo("wrong-transaction-root");
    List<SignedTransaction> twice = new ArrayList<>(good.transactions());
    twice.addAll(good.transactions());
    assertThat(code(new Block(good.header(), twice))).isEqualTo("wrong-transaction-root");
  }

  @Test
  void anotherMembersBlockProposedAgainIsJustAsValid() {
    Block block = chains.build(chains.alpha);
    Block others = edit(block, "proposer", v(5));
    assertThat(verdict(others)).isInstanceOf(BlockVerdict.Valid.class);
  }

  @ParameterizedTest
  @CsvSource({"1000,true", "1100,true", "1101,false"})
  void driftIsForFreshProposalsAndNoPartOfValidity(long time, boolean fresh) {
    Block block = edit(chains.build(chains.alpha), "timeMillis", time);
    assertThat(BlockRules.checkTimeNotFarAhead(block.header(), 1000, 100).isEmpty())
        .isEqualTo(fresh);
    assertThat(verdict(block)).isInstanceOf(BlockVerdict.Valid.class);
  }

  @Test
  void aBuilderWithASlowClockStaysAfterItsParent() {
    chains.alphaTo(3);
    BuiltBlock built =
        BlockBuilder.build(chains.alpha, chains.view, v(1), 0, List.of(), TestChains.VERIFIER);
    Block block = ((BuiltBlock.Built) built).block();
    assertThat(block.header().timeMillis()).isEqualTo(chains.alpha.timeMillis() + 1);
    assertThat(verdict(block)).isInstanceOf(BlockVerdict.Valid.class);
  }

  @Test
  void nonMembersCannotBuildBlocks() {
    BuiltBlock built =
        BlockBuilder.build(chains.alpha, chains.view, v(6), 0, List.of(), TestChains.VERIFIER);
    assertThat(((BuiltBlock.Refused) built).rejection().code()).isEqualTo("proposer-not-a-member");
  }

  @Test
  void theActivationBlockNamesTheProposalAndTheRemainingValidators() {
    Hash id = chains.splitAt(20);
    Block h = chains.alphaBlocks.get(19).block();
    assertThat(h.height()).isEqualTo(20);
    assertThat(h.header().upgrade()).contains(id);
    assertThat(h.header().committee()).isEqualTo(committee(4, 1).hash());
    assertThat(h.header().nextCommittee()).isEqualTo(committee(List.of(4), List.of()).hash());
    assertThat(chains.alpha.split()).hasValue(20);
    assertThat(chains.alpha.hasDeparted(v(1))).isTrue();
    assertThat(chains.alpha.hasDeparted(v(4))).isFalse();
    assertThat(chains.alpha.hasDeparted(v(6))).isFalse();
    chains.alphaBlocks.stream()
        .filter(b -> b.block().height() != 20)
        .forEach(b -> assertThat(b.block().header().upgrade()).isEmpty());
  }

  @Test
  void anActivationBlockThatHidesTheUpgradeIsInvalid() {
    chains.splitAt(20);
    ChainHead before = chains.alphaHeads.get(19);
    Block h = chains.alphaBlocks.get(19).block();
    assertThat(chains.code(before, edit(h, "upgrade", Optional.empty())))
        .isEqualTo("wrong-upgrade");
    assertThat(chains.code(before, edit(h, "nextCommittee", h.header().committee())))
        .isEqualTo("wrong-next-committee");
  }

  @Test
  void theRemainingGoOnAlone() {
    chains.splitAt(20);
    chains.alphaBlock(sign(chains.alpha, pair(4), pay(v(9), 1)));
    chains.alphaTo(25);
    assertThat(chains.alpha.committee()).isEqualTo(committee(List.of(4), List.of()));
    Block by1 = edit(chains.build(chains.alpha), "proposer", v(1));
    assertThat(code(by1)).isEqualTo("proposer-not-a-member");
  }

  @Test
  void aRejectedProposalChangesNothing() {
    chains.upgrade(chains.terms(20), List.of(1, 2, 5));
    assertThat(chains.alpha.height()).isEqualTo(20);
    assertThat(chains.alpha.split()).isEmpty();
    assertThat(chains.alpha.committee()).isEqualTo(committee(4, 1));
    assertThat(chains.alphaBlocks.get(19).block().header().upgrade()).isEmpty();
  }

  @Test
  void withNobodyLeftTheChainIsConcluded() {
    chains.upgrade(chains.terms(20), List.of(1, 2, 3, 4, 5));
    assertThat(chains.alpha.hasEnded()).isTrue();
    Block last = chains.alphaBlocks.get(19).block();
    Block next = edit(edit(last, "height", 21L), "previous", last.hash());
    assertThat(code(next)).isEqualTo("chain-concluded");
    assertThat(
            BlockBuilder.build(chains.alpha, chains.view, v(1), 0, List.of(), TestChains.VERIFIER))
        .isInstanceOf(BuiltBlock.Refused.class);
  }

  private BlockVerdict verdict(Block block) {
    return chains.verdict(chains.alpha, block);
  }

  private String code(Block block) {
    return chains.code(chains.alpha, block);
  }
}
