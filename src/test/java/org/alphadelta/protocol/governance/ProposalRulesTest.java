package org.alphadelta.protocol.governance;

import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ProposalRulesTest {
  private static final Committee C = committee(4, 1);

  private final Polls polls = new Polls(C);
  private final ProposalTerms terms = Polls.terms().build();

  static Stream<Arguments> wrongTerms() {
    BlockId anchor = Polls.terms().build().deltaHeader().anchor().orElseThrow();
    return Stream.of(
        wrong("wrong-source", "devnet", t -> t.sourceNetwork = NetworkId.DEVNET),
        wrong("forbidden-target", "testnet g2", t -> t.targetGeneration = 2),
        wrong("forbidden-target", "devnet g0", t -> t.target(NetworkId.DEVNET, 0)),
        wrong("forbidden-target", "testnet g0", t -> t.targetGeneration = 0),
        wrong("forbidden-target", "mainnet g1", t -> t.target(NetworkId.MAINNET, 1)),
        wrong("too-large", "1000001", t -> t.deltaMin = 1_000_001),
        wrong("no-governor-required", "0", t -> t.minGovernors = 0),
        wrong("impossible-heights", "50", t -> t.activation = 50),
        wrong("impossible-heights", "1011", t -> t.activation = 1011),
        wrong("impossible-heights", "9223372036", t -> t.activation = Long.MAX_VALUE),
        wrong("impossible-heights", "0", t -> t.activation = 0),
        wrong("header-differs", "alpha hash", t -> t.alphaExpected = Optional.of(OTHER)),
        wrong("header-differs", "delta hash", t -> t.deltaExpected = Optional.of(OTHER)),
        wrong("header-differs", "predecessor", t -> t.predecessor = Optional.of(OTHER)),
        wrong("header-differs", "predecessor none", t -> t.predecessor = Optional.empty()),
        wrongAlpha("alpha network", "network", NetworkId.DEVNET),
        wrongDelta("delta network", "network", NetworkId.DEVNET),
        wrongAlpha("alpha generation", "generation", 7),
        wrongAlpha("alpha delta_min_alpha_blocks 4", "deltaMinAlphaBlocks", 4L),
        wrongDelta("delta delta_min_alpha_blocks 4", "deltaMinAlphaBlocks", 4L),
        wrongAlpha("alpha committee", "committee", OTHER),
        wrongDelta("delta committee", "committee", OTHER),
        wrongAlpha("alpha parameters", "parameters", OTHER),
        wrongDelta("delta parameters", "parameters", OTHER),
        wrongDelta("delta anchor", "anchor", Optional.of(new BlockId(1, anchor.hash()))),
        wrongDelta("delta anchor", "anchor", Optional.of(new BlockId(0, OTHER))),
        wrongTarget("committed", List.of(), List.of()),
        wrongTarget("committed_governors 0", List.of(7, 8, 9), List.of()),
        wrongTarget("committed_of_new_committee 2", List.of(1, 2), List.of(10, 11)),
        wrongTarget("committed_governors_of_new_committee 1", List.of(1, 10), List.of(2, 3, 4, 5)),
        wrongTarget("committed_governors_of_new_committee 0", List.of(), List.of(1, 2, 3)),
        wrong("can-never-pass", "committed_governors 3", t -> t.minimum(4, 0)),
        wrong("can-never-pass", "committed_public 1", t -> t.minimum(1, 2)),
        wrong(
            "invalid-key", "00000000", t -> t.successor = withKey(C, PublicKey.of(new byte[32]))));
  }

  private static Arguments wrong(String code, String found, Consumer<TermsBuilder> change) {
    return Arguments.of(code, found, Polls.terms().with(change).build());
  }

  private static Arguments wrongAlpha(String found, String field, Object value) {
    return wrong("header-differs", found, t -> t.alphaEdit = h -> Records.with(h, field, value));
  }

  private static Arguments wrongDelta(String found, String field, Object value) {
    return wrong("header-differs", found, t -> t.deltaEdit = h -> Records.with(h, field, value));
  }

  private static Arguments wrongTarget(
      String found, List<Integer> governors, List<Integer> publics) {
    return wrong("can-never-pass", found, t -> t.successor = committee(governors, publics));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("wrongTerms")
  void refusesTermsThatCanNeverFireOrStart(String code, String found, ProposalTerms wrong) {
    GovernanceOutcome outcome = Governance.submit(polls.context(), polls.state, v(1), 0, wrong);
    assertThat(Polls.code(outcome)).isEqualTo(code);
    assertThat(((GovernanceOutcome.Refused) outcome).rejection().found()).contains(found);
  }

  @Test
  void takesTermsThatAgreeAndSetsTheHeights() {
    Proposal proposal = polls.proposal(polls.submit(v(1), 4, terms));
    assertThat(proposal.createdAtHeight()).isEqualTo(10);
    assertThat(proposal.votingEndsHeight()).isEqualTo(35);
    assertThat(proposal.status()).isEqualTo(ProposalStatus.OPEN);
    assertThat(proposal.freezeHeight(Polls.PARAMETERS)).isEqualTo(95);
  }

  @ParameterizedTest
  @CsvSource({"50,false", "51,true", "1010,true", "1011,false"})
  void activationLiesFromNoticeAfterVotingToTheHorizon(long activation, boolean taken) {
    assertThat(ProposalRules.checkHeights(activation, 10, Polls.PARAMETERS, 5).isEmpty())
        .isEqualTo(taken);
  }

  @ParameterizedTest
  @CsvSource({"11,51,true", "12,51,false", "12,52,true", "12,1011,true", "12,1012,false"})
  void noticeCoversFreezeAndOneBlockForEachMember(int members, long activation, boolean taken) {
    assertThat(ProposalRules.checkHeights(activation, 10, Polls.PARAMETERS, members).isEmpty())
        .isEqualTo(taken);
  }

  @Test
  void heightsThatDoNotFitAreRefusedNotWrapped() {
    ChainParameters endless =
        new ChainParameters(400, 25, 16, 5, Long.MAX_VALUE - 1, 10, 1, 0, 0, 0);
    assertThat(heights(100, 10, endless)).contains("63 bits");
    for (long belowTheEnd : List.of(1L, 25L, 26L, 40L, 41L, 999L)) {
      assertThat(heights(Long.MAX_VALUE, Long.MAX_VALUE - belowTheEnd, Polls.PARAMETERS))
          .as("created %d below the last height", belowTheEnd)
          .contains("63 bits");
    }
  }

  private static String heights(long activation, long created, ChainParameters parameters) {
    return ProposalRules.checkHeights(activation, created, parameters, 5).orElseThrow().expected();
  }

  @Test
  void deltaMayWaitForAMillionAlphaBlocksAndNoMore() {
    polls.submit(v(1), 0, Polls.terms().with(t -> t.deltaMin = 1_000_000).build());
  }

  @Test
  void longerBytesAreNotDecodedAsTerms() {
    assertThat(malformed(32 * 1024).code()).isNotEqualTo("too-large");
    assertThat(malformed(32 * 1024 + 1).code()).isEqualTo("too-large");
  }

  private static Rejection malformed(int length) {
    return switch (ProposalTerms.CODEC.decode(Bytes.of(new byte[length]))) {
      case Decoded.Malformed<ProposalTerms>(Rejection rejection) -> rejection;
      case Decoded.Ok<ProposalTerms> ok -> throw new AssertionError(ok);
    };
  }

  @Test
  void onlyMembersProposeAndOnlyOnAlphaAboveItsGate() {
    assertThat(polls.trySubmit(v(9), 0, terms)).isEqualTo("not-a-member");
    assertThat(polls.at(3).trySubmit(v(1), 0, terms)).isEqualTo("too-early");
    ChainId delta = new ChainId(NetworkId.TESTNET, 0, ChainKind.DELTA, OTHER);
    GovernanceContext context = new GovernanceContext(delta, Polls.PARAMETERS, C, 10, 3);
    assertThat(Polls.code(Governance.submit(context, polls.state, v(1), 0, terms)))
        .isEqualTo("not-alpha");
  }

  @Test
  void theFirstHeightAboveTheGateTakesProposals() {
    polls.at(4).submit(v(1), 0, terms);
    assertThat(polls.state.proposals()).hasSize(1);
  }

  @Test
  void aProposerHasOneOpenProposalAndWaitsAfterItClosed() {
    Hash id = polls.submit(v(1), 0, terms);
    assertThat(polls.trySubmit(v(1), 1, terms)).isEqualTo("open-proposal");
    polls.submit(v(2), 0, terms);
    polls.at(12).withdraw(v(1), id);
    assertThat(polls.at(21).trySubmit(v(1), 1, terms)).isEqualTo("resubmission-pause");
    polls.at(22).submit(v(1), 1, terms);
  }

  @Test
  void anIdThatExistsIsRefusedInAnyState() {
    Hash id = polls.submit(v(1), 0, terms);
    for (ProposalStatus status : ProposalStatus.values()) {
      if (status != ProposalStatus.OPEN && status != ProposalStatus.APPROVED) {
        Polls later = new Polls(C).at(60);
        later.state = polls.state.withClosure(polls.proposal(id), status, 12);
        assertThat(later.trySubmit(v(1), 0, terms)).isEqualTo("proposal-exists");
      }
    }
  }

  @Test
  void theIdCoversSourceTermsProposerAndSequenceButNotInclusion() {
    Hash id = terms.id(Polls.CHAIN, v(1), 0);
    ChainId other = new ChainId(NetworkId.TESTNET, 0, ChainKind.ALPHA, OTHER);
    assertThat(
            List.of(
                terms.id(other, v(1), 0),
                terms.id(Polls.CHAIN, v(2), 0),
                terms.id(Polls.CHAIN, v(1), 1),
                Polls.terms().activation(101).build().id(Polls.CHAIN, v(1), 0)))
        .doesNotContain(id)
        .doesNotHaveDuplicates();
    assertThat(new Polls(C).at(20).submit(v(1), 0, terms)).isEqualTo(id);
  }

  @Test
  void theTermsWithTheLargestCommitteeFitATransaction() {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < Committee.MAX_MEMBERS; i++) {
      members.add(new Member(new PublicKey(hash("k" + i).bytes()), Role.GOVERNOR));
    }
    ProposalTerms largest = TermsBuilder.from(Polls.CHAIN, Committee.of(members)).build();
    assertThat(largest.canonical().length()).isLessThan(BlockLimits.MAX_TRANSACTION_BYTES / 3);
  }

  private static Committee withKey(Committee committee, PublicKey key) {
    List<Member> members = new ArrayList<>(committee.members());
    members.add(new Member(key, Role.PUBLIC));
    return Committee.of(members);
  }

  @Test
  void anotherContentIdThanTheHeadersIsRefused() {
    Cid other = Cid.ofContent(Bytes.utf8("other"));
    ProposalTerms wrong = Records.with(terms, "alphaParams", other);
    assertThat(polls.trySubmit(v(1), 0, wrong)).isEqualTo("header-differs");
  }
}
