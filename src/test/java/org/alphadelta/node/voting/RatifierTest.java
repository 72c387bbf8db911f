package org.alphadelta.node.voting;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Deliveries;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the ratifier with a real chain that reaches an activation height, across restarts. */
class RatifierTest extends RestartedActorTest {
  private static final long H = 40;
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);

  private final TestChains chains = Pairs.chains(SOURCE);
  private TestProbe<Ratifier.Notification> node;
  private TestProbe<CertificateAssembler.Command> assembler;
  private ActorRef<Ratifier.Command> ratifier;

  @BeforeEach
  @Override
  protected void live() {
    actors = new ActorSystemRun(home);
    node = actors.probe();
    assembler = actors.probe();
    ratifier =
        actors.kit.spawn(
            Ratifier.create(node.getRef(), ActorSystemRun.journaling(), assembler.getRef()),
            "ratifier");
    node.expectMessage(new Ratifier.Recovered());
  }

  private void observe() {
    ratifier.tell(new Ratifier.Observe(Pairs.snapshot(SOURCE, chains)));
  }

  private Ratifier.Approved approved() {
    return assembler.expectMessageClass(Ratifier.Approved.class);
  }

  private List<Object> decisions() {
    return actors.journal(Streams.RATIFIER);
  }

  private Hash propose() {
    return Pairs.propose(chains, 1, Pairs.terms(SOURCE, TARGET, H));
  }

  private void vote(Hash proposal, int... yes) {
    for (int voter : yes) {
      Pairs.include(chains, voter, new Payload.CastVote(proposal, Ballot.YES));
      Pairs.include(
          chains,
          voter,
          new Payload.AttestReadiness(proposal, TARGET.alpha().hash(), TARGET.delta().hash()));
    }
  }

  private void approve() {
    Hash proposal = propose();
    vote(proposal, 1, 2);
    observe();
    vote(proposal, 3);
    chains.alphaTo(H - 1);
    observe();
    chains.alphaTo(H);
  }

  private void isTheDecisionAtH(RatifierEvent.ProposalApproved decision) {
    assertThat(decision.height()).isEqualTo(H);
    assertThat(decision.block()).isEqualTo(chains.alphaBlocks.get((int) H - 1).block().hash());
    assertThat(decision.stayers().keys()).containsExactly(Actors.v(4));
    assertThat(decision.governors().yes()).isEqualTo(3);
  }

  @Test
  void decidesNothingBeforeTheHeightAndOnceAtIt() {
    approve();
    observe();
    isTheDecisionAtH(approved().decision());
    assertThat(decisions()).hasSize(1).first().isInstanceOf(RatifierEvent.ProposalApproved.class);
  }

  @Test
  void journalsOneDecisionAndRepeatsItAcrossRestarts() {
    approve();
    observe();
    Ratifier.Approved first = approved();
    observe();
    assertThat(approved()).isEqualTo(first);
    for (int i = 0; i < 3; i++) {
      restart();
      chains.alphaBlock();
      observe();
      observe();
      assertThat(List.of(approved(), approved())).containsOnly(first);
    }
    assertThat(decisions()).containsExactly(first.decision());
  }

  @Test
  void aNodeThatSyncsPastTheHeightDecidesTheSameAsOneThatWasThere() {
    approve();
    chains.alphaTo(H + 25);
    observe();
    isTheDecisionAtH(approved().decision());
    restart();
    observe();
    isTheDecisionAtH(approved().decision());
    assertThat(decisions()).hasSize(1);
  }

  @Test
  void closesAFailedProposalOnceAndNeverApprovesIt() {
    Hash proposal = propose();
    vote(proposal, 1, 2);
    chains.alphaTo(H + 1);
    observe();
    observe();
    restart();
    observe();
    node.awaitAssert(ActorSystemRun.PATIENCE, () -> assertThat(decisions()).hasSize(1));
    assembler.expectNoMessage(ActorSystemRun.SILENCE);
    RatifierEvent.ProposalClosed closed = (RatifierEvent.ProposalClosed) decisions().get(0);
    assertThat(closed.status()).isEqualTo(ProposalStatus.REJECTED);
    assertThat(closed.height()).isEqualTo(H);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource(Deliveries.OF_THREE)
  void decidesOnceInAnyOrderOfChainStates(List<Integer> script) {
    vote(propose(), 1, 2, 3);
    List<Ratifier.Observe> states = new ArrayList<>();
    for (long height = H - 1; height <= H + 1; height++) {
      chains.alphaTo(height);
      states.add(new Ratifier.Observe(Pairs.snapshot(SOURCE, chains)));
    }

    script.stream().map(states::get).forEach(ratifier::tell);
    observe();

    for (long told = 0; told <= script.stream().filter(state -> state > 0).count(); told++) {
      isTheDecisionAtH(approved().decision());
    }
    assertThat(decisions()).hasSize(1);
  }
}
