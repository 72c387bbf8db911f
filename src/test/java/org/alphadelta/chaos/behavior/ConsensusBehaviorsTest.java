package org.alphadelta.chaos.behavior;

import static org.alphadelta.chaos.behavior.FakeHost.OF_V3;
import static org.alphadelta.chaos.behavior.FakeHost.OWN;
import static org.alphadelta.chaos.behavior.FakeHost.block;
import static org.alphadelta.chaos.behavior.FakeHost.signerOf;
import static org.alphadelta.chaos.behavior.FakeHost.vote;
import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.PolkaMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.SyncRule;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What each behaviour puts on the wire. */
class ConsensusBehaviorsTest {
  /** Describes messages: "proposal A" is the true block, B its rival, and "!" a bad signature. */
  private static String told(FakeHost host, String peer) {
    return host.sentTo(peer).stream()
        .map(ConsensusBehaviorsTest::text)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static List<String> told(FakeHost host) {
    return FakeHost.PEERS.stream().map(peer -> told(host, peer)).toList();
  }

  private static String text(ConsensusMessage message) {
    return switch (message) {
      case VoteMessage(SignedVote(Vote vote, Signature signature)) ->
          (vote.type() == PREVOTE ? "prevote " : "precommit ")
              + text(vote.height(), vote.value())
              + (isGenuine(message) ? "" : "!");
      case ProposalMessage m ->
          "proposal " + text(m.height(), Optional.of(m.proposal().proposal().value()));
      default -> message.getClass().getSimpleName();
    };
  }

  private static String text(long height, Optional<Hash> value) {
    return value.map(hash -> hash.equals(block(height).hash()) ? "A" : "B").orElse("nil");
  }

  private static boolean isGenuine(ConsensusMessage message) {
    ChainId chain = signerOf("v4").chain();
    return switch (message) {
      case VoteMessage(SignedVote(Vote vote, Signature signature)) ->
          TestChains.VERIFIER.verify(vote.validator(), vote.signingBytes(chain), signature);
      case ProposalMessage m ->
          TestChains.VERIFIER.verify(
              m.proposal().proposal().proposer(),
              m.proposal().proposal().signingBytes(chain),
              m.proposal().signature());
      default -> true;
    };
  }

  private static <M> List<M> sent(FakeHost host, Class<M> type) {
    return host.wire.stream()
        .flatMap(t -> t.consensus().stream())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private static FakeHost afterOwnRound(String rule) {
    FakeHost host = FakeHost.with("does = " + rule);
    host.playsOwnRound();
    host.waits(1_000);
    return host;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mute               | ''                                     | ''                                     | ''
          mute-proposals     | prevote A, precommit A                 | prevote A, precommit A                 | prevote A, precommit A
          mute-votes         | proposal A                             | proposal A                             | proposal A
          nil-precommit      | proposal A, prevote A, precommit nil   | proposal A, prevote A, precommit nil   | proposal A, prevote A, precommit nil
          amnesia            | proposal A, prevote A, precommit A     | proposal A, precommit A                | precommit A
          hidden-lock        | proposal A, precommit nil, prevote A   | proposal A, prevote nil, precommit nil | prevote nil, precommit nil
          lone-polka         | proposal A, prevote A                  | proposal A                             | ''
          stale-polka        | proposal A, prevote nil, precommit nil | proposal A, prevote nil, precommit nil | prevote nil, precommit nil
          invalid-block      | proposal B, prevote B, precommit B     | proposal B, prevote B, precommit B     | proposal B, prevote B, precommit B
          twin               | proposal A, prevote A, precommit A     | proposal A, prevote A, precommit A     | ''
          """)
  void tellsItsThreePeersThisInItsOwnRound(String rule, String one, String two, String three) {
    assertThat(told(afterOwnRound(rule))).containsExactlyInAnyOrder(one, two, three);
  }

  @Test
  void selectiveDeliveryReachesAQuorumLate() {
    FakeHost host = FakeHost.with("does = selective-delivery");
    host.playsOwnRound();
    assertThat(host.wire).isEmpty();
    host.waits(Timeouts.STANDARD.prevoteMillis());
    assertThat(FakeHost.PEERS)
        .map(peer -> host.sentTo(peer).size())
        .containsExactlyInAnyOrder(3, 3, 0);
  }

  @Test
  void theSecondTwinSpeaksOnlyToTheSecondSideAndOnlyInItsWindow() {
    FakeHost host =
        new FakeHost(
            "v4-twin", "byzantine.v4 = { does = twin, heights = 2 }", Behaviors.consensusAttacks());
    host.says(vote("v4", PREVOTE, 1));
    host.says(vote("v4", PRECOMMIT, 2));
    assertThat(told(host)).containsExactly("", "", "precommit A");
  }

  @Test
  void anEquivocatorShowsEachSideItsBlockAndOneWitnessTheOther() {
    FakeHost host = afterOwnRound("equivocate-proposals, sides = [[v1], [v2, v3]]");
    assertThat(told(host, "v1")).isEqualTo("proposal B, proposal A, prevote B, precommit B");
    assertThat(List.of(told(host, "v2"), told(host, "v3")))
        .containsExactlyInAnyOrder(
            "proposal A, prevote A, precommit A", "proposal A, proposal B, prevote A, precommit A");
    assertThat(verdict(host.sentTo("v1").getFirst())).isInstanceOf(BlockVerdict.Valid.class);
  }

  @Test
  void aVoteEquivocatorShowsEachSideAnotherVoteFirst() {
    FakeHost host = FakeHost.with("does = equivocate-votes, sides = [[v1], [v2]]");
    host.says(vote("v4", PREVOTE, 1));
    assertThat(List.of(told(host, "v1"), told(host, "v2")))
        .containsExactlyInAnyOrder("prevote A, prevote nil", "prevote nil, prevote A");
  }

  @Test
  void anAccompliceSupportsEachVersionTowardsItsSideWhateverTheOrderOfArrival() {
    FakeHost host =
        new FakeHost(
            "v4",
            "byzantine { v3 = { does = equivocate-proposals }, v4 = { does = equivocate-votes } }",
            Behaviors.consensusAttacks());
    host.schedule.onHeightReached(ChainName.ALPHA, OF_V3);
    host.hears("v3", signerOf("v3").proposal(0, Forger.another(block(OF_V3))));
    host.hears("v3", signerOf("v3").proposal(0, block(OF_V3)));
    assertThat(told(host, "v1")).isEqualTo("prevote A, precommit A");
    assertThat(told(host, "v2")).isEqualTo("prevote B, precommit B");
  }

  @Test
  void amnesiaVotesForANewBlockAgainstItsLock() {
    FakeHost host = afterOwnRound("amnesia");
    host.wire.clear();
    host.hears("v1", signerOf("v1").proposal(1, Forger.another(block(OWN))));
    host.says(signerOf("v4").vote(PREVOTE, OWN, 1, Optional.empty()));
    assertThat(told(host)).containsOnly("prevote B, precommit B");
  }

  @Test
  void stalePolkaProposesTheOldestPolkaThatItsOwnPrevoteCompletes() {
    FakeHost host = afterOwnRound("stale-polka");
    host.hears("v1", vote("v1", PREVOTE, OWN));
    host.hears("v2", vote("v2", PREVOTE, OWN));
    host.wire.clear();
    host.says(signerOf("v4").proposal(4, Forger.another(block(OWN))));
    assertThat(told(host)).containsOnly("proposal A");
    PolkaCertificate polka =
        sent(host, ProposalMessage.class).getFirst().proposal().polka().orElseThrow();
    assertThat(polka.round()).isZero();
    assertThat(isGenuine(polka)).isTrue();
  }

  private static boolean isGenuine(PolkaCertificate polka) {
    return polka.signatures().size() >= 3
        && polka.signatures().stream()
            .allMatch(
                s ->
                    isGenuine(
                        new VoteMessage(
                            new SignedVote(polka.prevoteOf(s.validator()), s.signature()))));
  }

  @Test
  void fakePolkaSendsOnlyFalsePolkasAndToOnePeerAtATime() {
    FakeHost host = FakeHost.with("does = fake-polka");
    for (int round = 0; round < 12; round++) {
      host.hears("v1", signerOf("v1").proposal(round, block(1)));
    }
    assertThat(host.wire).extracting(Transmission::to).hasSize(12).containsOnly("v1");
    assertThat(sent(host, PolkaMessage.class))
        .isNotEmpty()
        .noneMatch(m -> isGenuine(m.certificate()));
    assertThat(sent(host, ProposalMessage.class))
        .isNotEmpty()
        .noneMatch(m -> isGenuine(m.proposal().polka().orElseThrow()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"impersonator", "cross-network-replay"})
  void sendsVotesWithBadSignaturesToEachPeerInTurn(String rule) {
    FakeHost host = FakeHost.with("does = " + rule);
    for (int height = 1; height <= 3; height++) {
      host.hears("v1", vote("v1", PREVOTE, height));
      host.waits(1_000);
    }
    assertThat(told(host)).allMatch(text -> text.endsWith(" nil!"));
  }

  @Test
  void outdatedSendsOldMessagesAgain() {
    FakeHost host = FakeHost.with("does = outdated");
    host.hears("v1", vote("v1", PREVOTE, 1));
    host.schedule.onHeightReached(ChainName.ALPHA, 3);
    host.waits(0);
    assertThat(host.sentTo("v2")).containsOnly(vote("v1", PREVOTE, 1));
  }

  @Test
  void skipStormVotesForLaterRounds() {
    FakeHost host = FakeHost.with("does = skip-storm");
    host.waits(1_000);
    assertThat(sent(host, VoteMessage.class))
        .isNotEmpty()
        .allMatch(m -> m.vote().vote().round() >= 5);
  }

  @Test
  void futureFloodOverfillsTheBufferForTheNextHeight() {
    FakeHost host = FakeHost.with("does = future-flood");
    host.hears("v1", vote("v1", PREVOTE, 1));
    assertThat(host.sentTo("v1"))
        .anyMatch(m -> m.height() > 2)
        .filteredOn(m -> m.height() == 2)
        .hasSizeGreaterThan(64);
  }

  @Test
  void mutateChangesOneFieldAndSignsAgain() {
    FakeHost host = FakeHost.with("does = mutate, field = round");
    host.says(vote("v4", PREVOTE, 1));
    VoteMessage changed = signerOf("v4").vote(PREVOTE, 1, 1, Optional.of(block(1).hash()));
    assertThat(sent(host, VoteMessage.class))
        .contains(changed)
        .isSubsetOf(changed, vote("v4", PREVOTE, 1));
  }

  @Test
  void invalidBlockIsInvalid() {
    assertThat(verdict(afterOwnRound("invalid-block").sentTo("v1").getFirst()))
        .isInstanceOf(BlockVerdict.Invalid.class);
  }

  @Test
  void timeByzantineNodeShiftsTheBlockTime() {
    assertThat(
            blockOf(afterOwnRound("lying-clock, by = 2h").sentTo("v1").getFirst())
                .header()
                .timeMillis())
        .isEqualTo(block(OWN).header().timeMillis() + Duration.ofHours(2).toMillis());
  }

  @Test
  void badSyncClaimsAHigherHeightAndNeverServesTheTruth() {
    FakeHost host = FakeHost.with("does = bad-sync");
    host.says(vote("v4", PREVOTE, 2));
    host.wire.clear();
    host.waits(1_000);
    assertThat(((PeerMessage.ChainStatus) host.wire.getFirst().message()).height())
        .isGreaterThan(2);
    PeerMessage truth =
        new PeerMessage.BlocksResponse(ChainKind.ALPHA, List.of(FakeHost.certified(1).canonical()));
    host.wire.clear();
    for (int i = 0; i < 20; i++) {
      host.says("v1", truth);
    }
    assertThat(host.wire)
        .flatMap(
            sent ->
                BlockBatch.splitAtCertificates(
                    ((PeerMessage.BlocksResponse) sent.message()).decode().orThrow()))
        .isNotEmpty()
        .allMatch(
            block -> SyncRule.check(FakeHost.before(1), block, TestChains.VERIFIER).isPresent());
  }

  private static Block blockOf(ConsensusMessage proposal) {
    return Block.CODEC.decode(((ProposalMessage) proposal).body().orElseThrow()).orThrow();
  }

  private static BlockVerdict verdict(ConsensusMessage proposal) {
    return BlockRules.validateAndExecute(
        FakeHost.before(OWN), blockOf(proposal), new TestChains.View(), TestChains.VERIFIER);
  }
}
