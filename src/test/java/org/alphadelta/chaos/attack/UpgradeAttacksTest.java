package org.alphadelta.chaos.attack;

import static org.alphadelta.chaos.behavior.FakeHost.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.Records;
import org.alphadelta.chaos.behavior.Behavior;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.junit.jupiter.api.Test;

class UpgradeAttacksTest {
  private static final Hash ID = Sha256.tagged("proposal");
  private static final long SEQUENCE = 7;
  private static final GenesisPair TARGET =
      Forgeries.successorGenesis(GENESIS, GENESIS.committee(), same -> same);

  private List<AttackerState.OpenProposal> open = List.of();

  private final AttackerState.Source chain =
      new AttackerState.Source() {
        @Override
        public void refreshInBackground(Context context) {}

        @Override
        public Optional<AttackerState> latest() {
          return Optional.of(new AttackerState(SEQUENCE, open));
        }
      };

  private static FakeHost host(Supplier<Behavior> behavior) {
    return new FakeHost(
        "v4",
        "operations = [{ does = upgrade }], byzantine.v4 = [{ does = "
            + behavior.get().name()
            + " }]",
        Behaviors.NONE.and(behavior)) {
      @Override
      public Optional<GenesisPair> genesis(PairName pair) {
        return pair == PairName.TARGET ? Optional.of(TARGET) : super.genesis(pair);
      }
    };
  }

  /** Opens a proposal whose voting ends at height 2. */
  private void opens(Optional<Ballot> ownVote) {
    open = List.of(new AttackerState.OpenProposal(ID, Actors.v(1), 2, ID, ownVote));
  }

  /** Lets the node vote at a height, and returns what it gossips to each peer there. */
  private static List<Payload> gossipedAt(long height, FakeHost host) {
    host.says(FakeHost.signerOf("v4").vote(VoteType.PREVOTE, height, 0, Optional.empty()));
    List<SignedTransaction> sent =
        host.takeSent(PeerMessage.TransactionGossip.class).stream()
            .distinct()
            .flatMap(gossip -> gossip.transactions().stream())
            .toList();
    for (int i = 0; i < sent.size(); i++) {
      assertThat(sent.get(i).verify(TestChains.VERIFIER)).isTrue();
      assertThat(sent.get(i).transaction().sequence()).isEqualTo(SEQUENCE + i);
    }
    return sent.stream().map(signed -> signed.transaction().payload()).toList();
  }

  private static Payload vote(Ballot ballot) {
    return new Payload.CastVote(ID, ballot);
  }

  @Test
  void voteFlipWaitsUntilItsYesIsOnTheChain() {
    FakeHost host = host(() -> new VoteFlip(chain));
    opens(Optional.empty());
    assertThat(gossipedAt(1, host)).isEmpty();
    assertThat(host.fired).isEmpty();
    opens(Optional.of(Ballot.YES));
    assertThat(gossipedAt(2, host)).containsExactly(vote(Ballot.NO));
    assertThat(host.fired).hasSize(3);
  }

  @Test
  void voteFlipWithoutAYesChangesItsVoteTooOften() {
    opens(Optional.of(Ballot.ABSTAIN));
    Payload no = vote(Ballot.NO);
    Payload abstain = vote(Ballot.ABSTAIN);
    assertThat(gossipedAt(1, host(() -> new VoteFlip(chain))))
        .containsExactly(no, abstain, no, abstain, no);
  }

  @Test
  void lateVoteSendsNothingThatCouldStillCount() {
    FakeHost host = host(() -> new LateVote(chain));
    opens(Optional.empty());
    assertThat(gossipedAt(2, host)).isEmpty();
    assertThat(gossipedAt(3, host)).containsExactly(vote(Ballot.YES));
  }

  @Test
  void falseReadinessLetsTheTrueReportOutNeitherByGossipNorInABlock() {
    FakeHost host = host(() -> new FalseReadiness(chain));
    SignedTransaction report =
        Forgeries.signTransaction(
            GENESIS, host.signer(), 1, new Payload.AttestReadiness(ID, ID, ID));
    host.says("v1", new PeerMessage.TransactionGossip(List.of(report)));
    assertThat(host.takeSent(PeerMessage.TransactionGossip.class).getFirst().transactions())
        .containsExactly(
            Forgeries.signTransaction(
                GENESIS,
                host.signer(),
                1,
                new Payload.AttestReadiness(ID, ID, Forger.wrongHash())));
    host.says(
        FakeHost.signerOf("v4")
            .proposal(0, new Block(FakeHost.block(1).header(), List.of(report))));
    assertThat(host.wire).isEmpty();
  }

  @Test
  void wrongParamsServesAFileThatOnlyItsContentIdGivesAway() {
    FakeHost host = host(WrongParams::new);
    Cid asked = GENESIS.alpha().parameters().cid();
    host.says("v1", new GenesisMessage.ParametersResponse(asked, Bytes.EMPTY));
    Bytes served = host.takeSent(GenesisMessage.ParametersResponse.class).getFirst().content();
    assertThat(GenesisParameters.CODEC.decode(served).orThrow().cid()).isNotEqualTo(asked);
  }

  @Test
  void aCostlyProposalIsValidIsWatchedAndIsWithdrawn() {
    FakeHost host = host(() -> new CostlyProposal(chain));
    ProposalTerms terms = ((Payload.SubmitProposal) gossipedAt(1, host).getFirst()).terms();
    assertThat(
            ProposalRules.checkTerms(
                terms, GENESIS.id().chain(ChainKind.ALPHA), GENESIS.committee()))
        .isEmpty();
    assertThat(ProposalRules.checkHeights(terms.activationHeight(), 1, TestChains.PARAMETERS, 4))
        .isEmpty();
    assertThat(ProposalRules.checkHeights(terms.activationHeight(), 2, TestChains.PARAMETERS, 4))
        .isEmpty();

    open =
        List.of(
            new AttackerState.OpenProposal(
                ID, Actors.v(4), 7, terms.alphaExpectedHash(), Optional.empty()));
    host.says("v1", new GenesisMessage.ParametersResponse(terms.alphaParams(), Bytes.EMPTY));
    host.says("v2", new GenesisMessage.ParametersResponse(terms.alphaParams(), Bytes.EMPTY));
    Bytes file = host.takeSent(GenesisMessage.ParametersResponse.class).getFirst().content();
    assertThat(terms.alphaParams().matches(file)).isTrue();
    host.hears(
        "v2",
        new StateMessage.OutlineRequest(
            GenesisParameters.CODEC.decode(file).orThrow().stored().orElseThrow().root()));
    assertThat(gossipedAt(10, host)).isEmpty();
    assertThat(host.defences)
        .extracting(seen -> seen.node() + " " + seen.held())
        .containsExactly("v2 false", "v1 true");

    host.adversary.stop();
    assertThat(
            host.takeSent(PeerMessage.TransactionGossip.class)
                .getFirst()
                .transactions()
                .getFirst()
                .transaction()
                .payload())
        .isEqualTo(new Payload.WithdrawProposal(ID));
  }

  @Test
  void earlySwapSignsForTheNewChainAndForgesOneCertificateForEachPeer() {
    FakeHost host = host(EarlySwap::new);
    host.says(FakeHost.vote("v4", VoteType.PREVOTE, 1));
    ChainId next = TARGET.id().chain(ChainKind.ALPHA);
    assertThat(host.sentTo("v1"))
        .anyMatch(
            message ->
                message instanceof ConsensusMessage.VoteMessage(SignedVote signed)
                    && TestChains.VERIFIER.verify(
                        Actors.v(4), signed.vote().signingBytes(next), signed.signature()));
    assertThat(host.takeSent(PeerMessage.UpgradeScheduled.class))
        .containsExactly(new PeerMessage.UpgradeScheduled(1));

    host.says("v1", new GenesisMessage.Certificates(List.of()));
    host.says("v1", new GenesisMessage.Certificates(List.of()));
    assertThat(host.takeSent(GenesisMessage.Certificates.class))
        .extracting(sent -> sent.certificates().size())
        .containsExactly(1, 0);
  }

  @Test
  void lateStopSignsOnlyAboveTheActivationBlockAndFollowsTheRemainingValidators() {
    FakeHost host = host(LateStop::new);
    host.hears("v3", FakeHost.signerOf("v3").proposal(0, FakeHost.block(1)));
    host.says(FakeHost.vote("v4", VoteType.PRECOMMIT, 1));
    assertThat(host.fired).isEmpty();

    Block activation =
        new Block(Records.with(FakeHost.block(2).header(), "upgrade", Optional.of(ID)), List.of());
    host.hears("v3", FakeHost.signerOf("v3").proposal(0, activation));
    host.says(
        FakeHost.signerOf("v4").vote(VoteType.PRECOMMIT, 2, 0, Optional.of(activation.hash())));
    host.hears("v1", new PeerMessage.ChainStatus(ChainKind.ALPHA, 8, ID, 0));
    assertThat(host.sentTo("v1"))
        .extracting(ConsensusMessage::height)
        .containsExactly(1L, 2L, 3L, 3L, 3L, 9L, 9L, 9L);
  }

  @Test
  void lyingAlphaProposesADeltaBlockThatOnlyTheGateMakesInvalid() {
    FakeHost host = host(LyingAlpha::new);
    TestChains chains = Pairs.chains(GENESIS);
    host.says("v1", new PeerMessage.ChainStatus(ChainKind.ALPHA, 0, GENESIS.alpha().hash(), 0));
    Bytes body =
        ((ConsensusMessage.ProposalMessage) host.sentTo("v1").getFirst()).body().orElseThrow();
    assertThat(
            BlockRules.validateAndExecute(
                chains.delta, Block.CODEC.decode(body).orThrow(), chains.view, TestChains.VERIFIER))
        .isInstanceOfSatisfying(
            BlockVerdict.Invalid.class,
            invalid -> assertThat(invalid.rejection().code()).contains("gate"));
    assertThat(host.takeSent(PeerMessage.ChainStatus.class).getFirst().height())
        .isGreaterThan(ProposalRules.MAX_DELTA_MIN_ALPHA_BLOCKS);
  }
}
