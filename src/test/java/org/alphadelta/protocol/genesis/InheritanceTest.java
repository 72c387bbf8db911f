package org.alphadelta.protocol.genesis;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.ledger.SplitChains.ACTIVATION;
import static org.alphadelta.protocol.ledger.SplitChains.ALPHA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.CLOSED_DELTA;
import static org.alphadelta.protocol.ledger.SplitChains.DELTA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.Inheritance.FromFirstBlock;
import org.alphadelta.protocol.genesis.Inheritance.FromSource;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.junit.jupiter.api.Test;

/**
 * Tests the rules of docs/design.md#inherited-accounts: the genesis, block 1, and the two proofs of
 * an inherited root.
 */
class InheritanceTest {
  private static final String OK = "ok";
  private static final Committee FOUNDERS = PAIR.committee();
  private static final Committee REMAINING = ALPHA_SPLIT.stayers();
  private static final ChainState ACTIVATED = CHAINS.alphaHeads.get(ACTIVATION).state();
  private static final Optional<Hash> SOURCE = Optional.of(PAIR.alpha().hash());
  private static final GenesisPair LISTED = Pairs.successor(PAIR, 3, 1);
  private static final GenesisPair TARGET = inheriting(NetworkId.TESTNET, 1, SOURCE);
  private static final FromSource ALPHA =
      new FromSource(PAIR.alpha().header(), FOUNDERS, ALPHA_SPLIT, Optional.empty(), List.of());
  private static final FromSource DELTA = closedBy(DELTA_SPLIT);

  private final TestChains heirs = heirs(TARGET);

  private static GenesisPair inheriting(NetworkId network, int generation, Optional<Hash> source) {
    List<GenesisParameters> both =
        Stream.of(LISTED.alpha(), LISTED.delta())
            .map(genesis -> with(genesis.parameters().withInheritedAccounts(), "network", network))
            .map(parameters -> with(parameters, "generation", generation))
            .toList();
    return GenesisGenerator.generatePair(both.getFirst(), both.getLast(), source);
  }

  private static TestChains heirs(GenesisPair target) {
    return new TestChains(
        List.of(
            GenesisGenerator.origin(target.alpha(), ACTIVATED.trees().getFirst()),
            GenesisGenerator.origin(target.delta(), CLOSED_DELTA.state().trees().getFirst())));
  }

  private static FromSource closedBy(SplitProof closing) {
    return with(ALPHA, "closing", Optional.of(closing));
  }

  private static CommitCertificate commit(Header header, Committee signers) {
    return TestChains.commit(header.chain(), header.height(), 0, header.hash(), signers.keys());
  }

  /** Returns a split in which these validators have certified another header. */
  private static SplitProof certified(SplitProof split, Header header, Committee signers) {
    return with(with(split, "header", header), "certificate", commit(header, signers));
  }

  private static String code(Optional<Rejection> rejection) {
    return rejection.map(Rejection::code).orElse(OK);
  }

  private static String code(Inheritance proof) {
    return code(proof.check(TARGET, TestChains.VERIFIER));
  }

  private static String code(TestChains chains, ChainHead head, Optional<Hash> inherited) {
    Block block = new Block(with(chains.build(head).header(), "inherited", inherited), List.of());
    return BlockRules.validateAndExecute(head, block, chains.view, TestChains.VERIFIER)
            instanceof BlockVerdict.Invalid(Rejection rejection)
        ? rejection.code()
        : OK;
  }

  private static FromFirstBlock proof(CertifiedBlock first) {
    return new FromFirstBlock(first.block().header(), first.certificate());
  }

  @Test
  void theGenesisHashCoversTheRuleAndNoAccounts() {
    assertThat(code(GenesisGenerator.check(TARGET))).isEqualTo(OK);
    assertThat(TARGET.alpha().header().inheritsAccounts()).isTrue();
    assertThat(LISTED.alpha().header().inheritsAccounts()).isFalse();
    GenesisParameters empty = with(TARGET.alpha().parameters(), "inherits", false);
    assertThat(GenesisGenerator.generateAlpha(empty, SOURCE).hash())
        .isNotEqualTo(TARGET.alpha().hash());
  }

  @Test
  void aGenesisThatInheritsHasNoAccountsOfItsOwn() {
    GenesisParameters listed = LISTED.alpha().parameters();
    for (GenesisParameters own : List.of(listed, listed.with(new AccountsRoot(hash("root"), 1)))) {
      assertThatIllegalArgumentException().isThrownBy(() -> with(own, "inherits", true));
    }
  }

  @Test
  void aGenesisCannotInheritWithoutAPredecessor() {
    assertThat(GenesisGenerator.check(inheriting(NetworkId.TESTNET, 0, Optional.empty())))
        .get()
        .extracting("field")
        .isEqualTo("predecessor");
  }

  @Test
  void bothChainsInheritOrNeitherDoes() {
    for (GenesisPair mixed :
        List.of(
            GenesisGenerator.generatePair(
                TARGET.alpha().parameters(), LISTED.delta().parameters(), SOURCE),
            GenesisGenerator.generatePair(
                LISTED.alpha().parameters(), TARGET.delta().parameters(), SOURCE))) {
      assertThat(GenesisGenerator.check(mixed))
          .get()
          .extracting("field")
          .isEqualTo("inherits_accounts");
      assertThat(proposing(mixed)).isEqualTo("header-differs");
    }
    assertThat(proposing(TARGET)).isEqualTo(OK);
  }

  private static String proposing(GenesisPair target) {
    ChainId source = PAIR.alpha().header().chain();
    return code(ProposalRules.checkTerms(Pairs.terms(PAIR, target, ACTIVATION), source, FOUNDERS));
  }

  @Test
  void aChainStartsNeitherWithoutItsAccountsNorWithTheOldProposals() {
    assertThatIllegalArgumentException().isThrownBy(() -> GenesisGenerator.origin(TARGET.alpha()));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> heirs.alpha.origin().withStoredState(ACTIVATED));
    assertThat(heirs.alpha.state().governance()).isEqualTo(GovernanceState.EMPTY);
  }

  @Test
  void aNodeThatBeganFromASnapshotKnowsNoInheritedRoot() {
    List<StateTree> placeholders =
        GenesisGenerator.initialTreeRoots(TARGET.delta().parameters()).stream()
            .map(root -> StateTree.ofStored(root, node -> fail("read " + node)))
            .toList();
    ChainOrigin origin =
        heirs
            .delta
            .origin()
            .withStoredState(ChainState.of(NetworkId.TESTNET, ChainKind.DELTA, placeholders));
    assertThat(origin.inheritedRoot()).isEmpty();
  }

  @Test
  void balancesAndSequenceNumbersCrossToAnotherNetwork() {
    TestChains mainnet = heirs(inheriting(NetworkId.MAINNET, 0, SOURCE));
    Account before = ACTIVATED.account(Actors.v(1));
    assertThat(before.nextSequence()).isPositive();
    mainnet.alphaBlock(
        TestChains.sign(mainnet.alpha, Actors.pair(1), TestChains.pay(Actors.v(9), 5)));
    assertThat(mainnet.alpha.state().account(Actors.v(1)))
        .isEqualTo(new Account(before.balance() - 6, before.nextSequence() + 1));
    assertThat(mainnet.alpha.state().account(Actors.v(4)))
        .isEqualTo(ACTIVATED.account(Actors.v(4)));
  }

  @Test
  void blockOneMustNameTheInheritedRoot() {
    ChainHead alpha = heirs.alpha;
    heirs.alphaTo(3);
    for (ChainHead head : List.of(alpha, heirs.delta)) {
      Hash root = head.kind() == ChainKind.ALPHA ? ALPHA.root() : DELTA.root();
      assertThat(heirs.build(head).header().inherited()).contains(root);
      assertThat(code(heirs, head, Optional.of(root))).isEqualTo(OK);
      assertThat(code(heirs, head, Optional.of(hash("other")))).isEqualTo("wrong-inherited");
      assertThat(code(heirs, head, Optional.empty())).isEqualTo("wrong-inherited");
    }
  }

  @Test
  void noOtherBlockNamesAnInheritedRoot() {
    heirs.alphaTo(2);
    Header second = heirs.alphaBlocks.getLast().block().header();
    assertThat(second.inherited()).isEmpty();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> with(second, "inherited", Optional.of(ALPHA.root())));
    ChainHead listed = CHAINS.alphaHeads.getFirst();
    assertThat(code(CHAINS, listed, Optional.of(listed.state().accountsRoot())))
        .isEqualTo("wrong-inherited");
  }

  @Test
  void theApiShowsTheInheritedRoot() {
    assertThat(ChainApi.BlockJson.of(heirs.alphaBlock(), false).header().inherited())
        .contains(ALPHA.root());
  }

  @Test
  void theSourceChainsProveTheAccountsAfterTheActivationAndTheClosingBlock() {
    assertThat(List.of(code(ALPHA), code(DELTA))).containsOnly(OK);
    assertThat(List.of(ALPHA.kind(), DELTA.kind()))
        .containsExactly(ChainKind.ALPHA, ChainKind.DELTA);
    assertThat(ALPHA.root()).isEqualTo(ACTIVATED.accountsRoot());
    assertThat(DELTA.root())
        .isEqualTo(CLOSED_DELTA.state().accountsRoot())
        .isNotEqualTo(ALPHA.root());
  }

  @Test
  void theSourceChainsProveItWhenNobodyStays() {
    Hash none = Committee.EMPTY.hash();
    Header activation = with(ALPHA_SPLIT.header(), "nextCommittee", none);
    Header closing =
        with(
            with(DELTA_SPLIT.header(), "nextCommittee", none),
            "anchor",
            Optional.of(new BlockId(ACTIVATION, activation.hash())));
    FromSource proof =
        new FromSource(
            PAIR.alpha().header(),
            FOUNDERS,
            with(certified(ALPHA_SPLIT, activation, FOUNDERS), "stayers", Committee.EMPTY),
            Optional.of(
                with(certified(DELTA_SPLIT, closing, FOUNDERS), "stayers", Committee.EMPTY)),
            List.of());
    assertThat(code(proof)).isEqualTo(OK);
  }

  @Test
  void aRootThatTheCertifiedHeaderDoesNotCoverIsRefused() {
    List<Hash> later = List.of(CHAINS.delta.state().accountsRoot());
    assertThat(code(closedBy(with(DELTA_SPLIT, "trees", later)))).isEqualTo("other-state");
    List<Hash> laterAlpha =
        CHAINS.alpha.state().trees().stream().map(tree -> tree.root().hash()).toList();
    assertThat(code(with(ALPHA, "activation", with(ALPHA_SPLIT, "trees", laterAlpha))))
        .isEqualTo("other-state");
  }

  @Test
  void realDeltaBlocksBeforeAndAfterTheClosingBlockProveNothing() {
    CertifiedBlock before = CHAINS.deltaBlocks.getFirst();
    CertifiedBlock after = CHAINS.deltaBlocks.getLast();
    List<Hash> later = List.of(CHAINS.delta.state().accountsRoot());
    assertThat(
            code(
                closedBy(
                    new SplitProof(
                        before.block().header(),
                        before.certificate(),
                        REMAINING,
                        DELTA_SPLIT.trees()))))
        .isEqualTo("inheritance-not-closing");
    assertThat(
            code(
                closedBy(
                    new SplitProof(after.block().header(), after.certificate(), REMAINING, later))))
        .isEqualTo("inheritance-not-closing");
  }

  @Test
  void theClosingBlockIsAnchoredAtExactlyTheActivationBlock() {
    for (BlockId anchor :
        List.of(
            new BlockId(ACTIVATION - 1, CHAINS.alphaHeads.get(ACTIVATION - 1).hash()),
            new BlockId(ACTIVATION + 1, CHAINS.alpha.hash()),
            new BlockId(ACTIVATION, hash("another activation block")))) {
      Header header = with(DELTA_SPLIT.header(), "anchor", Optional.of(anchor));
      assertThat(code(closedBy(certified(DELTA_SPLIT, header, FOUNDERS))))
          .isEqualTo("inheritance-not-closing");
    }
    assertThat(code(closedBy(ALPHA_SPLIT))).isEqualTo("inheritance-not-closing");
  }

  @Test
  void theClosingBlockNamesTheSameRemainingValidatorsOnTheSameNetwork() {
    Header ended = with(DELTA_SPLIT.header(), "nextCommittee", Committee.EMPTY.hash());
    assertThat(
            code(
                closedBy(
                    with(certified(DELTA_SPLIT, ended, FOUNDERS), "stayers", Committee.EMPTY))))
        .isEqualTo("inheritance-not-closing");
    Header elsewhere =
        with(DELTA_SPLIT.header(), "chain", with(CLOSED_DELTA.chain(), "generation", 7));
    assertThat(code(closedBy(certified(DELTA_SPLIT, elsewhere, FOUNDERS))))
        .isEqualTo(ChainTrust.OTHER_CHAIN);
  }

  @Test
  void theRemainingValidatorsCertifyNeitherBlock() {
    SplitProof activation = certified(ALPHA_SPLIT, ALPHA_SPLIT.header(), REMAINING);
    assertThat(
            List.of(
                code(with(ALPHA, "activation", activation)),
                code(with(DELTA, "activation", activation)),
                code(closedBy(certified(DELTA_SPLIT, DELTA_SPLIT.header(), REMAINING)))))
        .containsOnly("certificate-too-little-weight");
  }

  @Test
  void aProofBringsNeitherItsOwnSourceNorItsOwnCommittee() {
    GenesisPair other = inheriting(NetworkId.TESTNET, 1, Optional.of(hash("another source")));
    assertThat(code(ALPHA.check(other, TestChains.VERIFIER))).isEqualTo("inheritance-other-source");
    Header own =
        with(
            with(ALPHA_SPLIT.header(), "committee", REMAINING.hash()),
            "nextCommittee",
            Committee.EMPTY.hash());
    SplitProof split = with(certified(ALPHA_SPLIT, own, REMAINING), "stayers", Committee.EMPTY);
    assertThat(
            code(
                new FromSource(
                    PAIR.alpha().header(), REMAINING, split, Optional.empty(), List.of())))
        .isEqualTo("inheritance-other-source");
  }

  @Test
  void aGenesisWithListedAccountsAcceptsNoProof() {
    Header plain = Pairs.chains(LISTED).alphaBlocks.getFirst().block().header();
    Header first = with(plain, "inherited", Optional.of(ALPHA.root()));
    for (Inheritance proof :
        List.of(ALPHA, new FromFirstBlock(first, commit(first, LISTED.committee())))) {
      assertThat(code(proof.check(LISTED, TestChains.VERIFIER)))
          .isEqualTo("inheritance-unexpected");
    }
  }

  @Test
  void theCertifiedBlockOneProvesTheSameRoot() {
    heirs.alphaTo(3);
    List<Inheritance> proofs =
        List.of(proof(heirs.alphaBlocks.getFirst()), proof(heirs.deltaBlock()));
    assertThat(proofs).extracting(InheritanceTest::code).containsOnly(OK);
    assertThat(proofs).extracting(Inheritance::root).containsExactly(ALPHA.root(), DELTA.root());
    assertThat(proofs)
        .extracting(Inheritance::kind)
        .containsExactly(ChainKind.ALPHA, ChainKind.DELTA);
  }

  @Test
  void blockOneCountsOnlyFromTheNewCommitteeOfThatChain() {
    FromFirstBlock real = proof(heirs.alphaBlock());
    Header forged = with(real.header(), "inherited", Optional.of(hash("other")));
    assertThat(code(with(real, "header", forged))).isEqualTo("other-block-certified");
    assertThat(code(new FromFirstBlock(forged, commit(forged, FOUNDERS))))
        .isEqualTo("certificate-unknown-signer");
    assertThat(code(proof(heirs(inheriting(NetworkId.MAINNET, 0, SOURCE)).alphaBlock())))
        .isEqualTo(ChainTrust.OTHER_CHAIN);
  }
}
