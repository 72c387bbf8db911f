package org.alphadelta.protocol.genesis;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.ChainHead;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class GenesisGeneratorTest {
  private static final Committee C = committee(4, 1);
  private static final GenesisPair PAIR = TestGenesis.SOURCE;

  @Test
  void aGeneratedPairFitsItselfAndItsPins() {
    assertThat(GenesisGenerator.check(PAIR)).isEmpty();
    assertThat(GenesisGenerator.check(PAIR, Pairs.pins(PAIR))).isEmpty();
    assertThat(PAIR.delta().header().anchor()).contains(new BlockId(0, PAIR.alpha().hash()));
    assertThat(PAIR.alpha().header().parameters())
        .isEqualTo(PAIR.alpha().parameters().cid().digest());
  }

  @Test
  void theOrderInWhichPeopleWroteTheParametersDoesNotMatter() {
    GenesisParameters alpha = PAIR.alpha().parameters();
    List<GenesisAccount> accounts = new ArrayList<>(alpha.accounts());
    Collections.reverse(accounts);
    List<Member> members = new ArrayList<>(C.members());
    Collections.reverse(members);
    GenesisParameters shuffled =
        GenesisParameters.of(
            alpha.network(),
            alpha.generation(),
            alpha.kind(),
            alpha.chain(),
            alpha.deltaMinAlphaBlocks(),
            Committee.of(members),
            accounts);
    assertThat(GenesisGenerator.generateAlpha(shuffled, Optional.empty())).isEqualTo(PAIR.alpha());
  }

  @Test
  void everyParameterChangesTheGenesis() {
    GenesisParameters p = PAIR.alpha().parameters();
    List<GenesisParameters> others =
        List.of(
            with(p, "network", NetworkId.DEVNET),
            with(p, "generation", 1),
            with(p, "chain", new ChainParameters(401, 5, 8, 2, 100, 3, 1, 0, 0, 0)),
            with(p, "deltaMinAlphaBlocks", 4L),
            with(p, "committee", committee(5, 0)),
            with(p, "accounts", p.accounts().subList(1, 5)));
    List<Hash> hashes = new ArrayList<>();
    hashes.add(PAIR.alpha().hash());
    hashes.add(GenesisGenerator.generateAlpha(p, Optional.of(OTHER)).hash());
    others.forEach(o -> hashes.add(GenesisGenerator.generateAlpha(o, Optional.empty()).hash()));
    assertThat(hashes).doesNotHaveDuplicates();
  }

  @Test
  void noGenesisHasACommitteeWithVotedParameters() {
    Committee voted = C.with(TestGenesis.NUMBERS);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> with(PAIR.alpha().parameters(), "committee", voted));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TermsBuilder.from(PAIR.id().chain(ChainKind.ALPHA), voted).build());
  }

  static Stream<Arguments> wrongPairs() {
    GenesisPair other = TestGenesis.testnet(0, committee(5, 0));
    GenesisPair devnet = TestGenesis.pair(NetworkId.DEVNET, 0, C, Optional.empty());
    GenesisPair next = TestGenesis.pair(NetworkId.TESTNET, 1, C, Optional.of(OTHER));
    GenesisPair next2 = TestGenesis.testnet(1, C);
    Genesis alpha = PAIR.alpha();
    Genesis delta = PAIR.delta();
    Genesis otherState = with(alpha, "header", with(alpha.header(), "stateRoot", OTHER));
    GenesisParameters otherGate = with(delta.parameters(), "deltaMinAlphaBlocks", 4L);
    Member invalid = new Member(PublicKey.of(new byte[32]), Role.GOVERNOR);
    Committee withInvalid = Committee.of(List.of(new Member(v(1), Role.GOVERNOR), invalid));
    return Stream.of(
        Arguments.of("delta network", new GenesisPair(alpha, devnet.delta())),
        Arguments.of("delta generation", new GenesisPair(alpha, next.delta())),
        Arguments.of("delta committee", new GenesisPair(alpha, other.delta())),
        Arguments.of("alpha kind", new GenesisPair(delta, delta)),
        Arguments.of("delta kind", new GenesisPair(alpha, alpha)),
        Arguments.of("alpha predecessor none", next2),
        Arguments.of("delta predecessor", new GenesisPair(next.alpha(), next2.delta())),
        Arguments.of("delta anchor", withDelta("anchor", Optional.of(new BlockId(0, OTHER)))),
        Arguments.of(
            "delta anchor", withDelta("anchor", Optional.of(new BlockId(1, alpha.hash())))),
        Arguments.of("delta state_root", withDelta("stateRoot", OTHER)),
        Arguments.of("alpha state_root", pairOf(otherState, delta.parameters())),
        Arguments.of("delta delta_min_alpha_blocks", pairOf(alpha, otherGate)),
        Arguments.of(
            "delta rules_version",
            pairOf(
                alpha,
                with(delta.parameters(), "chain", with(TestGenesis.NUMBERS, "rulesVersion", 2)))),
        Arguments.of("alpha committee without", withBoth("committee", committee(0, 5))),
        Arguments.of("alpha notice 8", withBoth("committee", committee(7, 0))),
        Arguments.of(
            "alpha delta_min_alpha_blocks 1000001", withBoth("deltaMinAlphaBlocks", 1_000_001L)),
        Arguments.of("alpha member 0000", withBoth("committee", withInvalid)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("wrongPairs")
  void namesTheFirstThingThatDoesNotFit(String found, GenesisPair wrong) {
    assertThat(GenesisGenerator.check(wrong).orElseThrow().found()).startsWith(found);
  }

  @Test
  void aPairOfOtherGovernorsOrOfAnotherNetworkDoesNotFitThePins() {
    Pins pins = Pairs.pins(PAIR);
    GenesisPair five = TestGenesis.testnet(0, committee(5, 0));
    GenesisPair three = TestGenesis.testnet(0, committee(3, 2));
    GenesisPair devnet = TestGenesis.pair(NetworkId.DEVNET, 0, C, Optional.empty());
    assertThat(GenesisGenerator.check(five, pins).orElseThrow().code())
        .isEqualTo("genesis-governors-differ");
    assertThat(GenesisGenerator.check(three, pins).orElseThrow().code())
        .isEqualTo("genesis-governors-differ");
    assertThat(GenesisGenerator.check(devnet, pins).orElseThrow().code())
        .isEqualTo("genesis-wrong-network");
  }

  @Test
  void balancesThatTogetherOverflowAreRefused() {
    GenesisParameters p = PAIR.alpha().parameters();
    List<GenesisAccount> rich =
        List.of(new GenesisAccount(v(1), Long.MAX_VALUE), new GenesisAccount(v(2), 1));
    GenesisParameters overflowing =
        GenesisParameters.of(p.network(), 0, p.kind(), p.chain(), 3, C, rich);
    GenesisPair pair =
        GenesisGenerator.generatePair(overflowing, PAIR.delta().parameters(), Optional.empty());
    assertThat(GenesisGenerator.check(pair).orElseThrow().found()).contains("overflows");
  }

  @Test
  void aChainStartsFromItsGenesis() {
    ChainHead head = ChainHead.genesis(GenesisGenerator.origin(PAIR.delta()));
    assertThat(head.hash()).isEqualTo(PAIR.delta().hash());
    assertThat(head.committee()).isEqualTo(C);
    assertThat(head.state().account(v(1)).balance()).isEqualTo(1000);
    assertThat(head.anchor()).contains(new BlockId(0, PAIR.alpha().hash()));
  }

  private static GenesisPair pairOf(Genesis alpha, GenesisParameters delta) {
    return new GenesisPair(
        alpha, GenesisGenerator.generateDelta(delta, Optional.empty(), alpha.hash()));
  }

  /** Generates the pair again with one parameter changed on both chains. */
  private static GenesisPair withBoth(String parameter, Object value) {
    return GenesisGenerator.generatePair(
        with(PAIR.alpha().parameters(), parameter, value),
        with(PAIR.delta().parameters(), parameter, value),
        Optional.empty());
  }

  /** Returns the pair with one field of Delta's header changed. */
  private static GenesisPair withDelta(String field, Object value) {
    GenesisHeader header = with(PAIR.delta().header(), field, value);
    return new GenesisPair(PAIR.alpha(), new Genesis(header, PAIR.delta().parameters()));
  }
}
