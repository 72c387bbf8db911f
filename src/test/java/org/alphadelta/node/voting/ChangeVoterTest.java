package org.alphadelta.node.voting;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Role;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.chain.mempool.TypedVotes;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the voter with real chains of four governors, across restarts. */
class ChangeVoterTest extends RestartedActorTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final ValidatorChange REMOVE = new ValidatorChange.Remove(v(4), Optional.empty());
  private static final boolean BEHIND = true;
  private static final boolean CAUGHT_UP = false;
  private static final CommandResult PENDING = new CommandResult.Accepted(PAIR.id().delta());
  private static final Rejection FULL = Rejection.of("mempool-full", "Not now.");
  private final TestChains chains = Pairs.chains(PAIR);
  private Signer self = Actors.pair(1);
  private NodeEnvironment environment;
  private TestProbe<ChainPair.Command> pair;
  private TestProbe<CommandResult> operator;
  private ActorRef<ChangeVoter.Command> changeVoter;

  @BeforeEach
  @Override
  protected void live() {
    actors = new ActorSystemRun(home);
    pair = actors.probe();
    operator = actors.probe();
    environment =
        Pairs.serving(Pairs.machine(home, Pairs.pins(PAIR), Optional.of(self)), PAIR.id());
    changeVoter = actors.kit.spawn(ChangeVoter.create(environment, ActorSystemRun.journaling()));
  }

  @Test
  void resendsAProposalAfterARestartUntilItIsOnChain() {
    observe(CAUGHT_UP);
    changeVoter.tell(
        new ChangeVoter.Propose(
            REMOVE, Optional.empty(), RequestDeadline.NEVER, operator.getRef()));
    Payload sent = submitted().draft().payload();
    assertThat(kinds()).containsExactly("ChangeRequested");

    restart();
    observe(BEHIND);
    assertSendsNothing();
    observe(CAUGHT_UP);
    assertThat(submitted().draft().payload()).isEqualTo(sent);

    Pairs.include(chains, 1, sent);
    chains.alphaTo(chains.alpha.height() + SentTransactions.RESEND_BLOCKS);
    observe(CAUGHT_UP);
    assertSendsNothing();
    assertThat(kinds()).containsExactly("ChangeRequested", "ChangeProposed");
  }

  @Test
  void neverResendsACommandThatItsOperatorSawRefused() {
    observe(CAUGHT_UP);
    changeVoter.tell(
        new ChangeVoter.Propose(
            REMOVE, Optional.empty(), RequestDeadline.NEVER, operator.getRef()));
    ActorRef<CommandResult> first = submitted().replyTo().orElseThrow();
    chains.alphaTo(chains.alpha.height() + SentTransactions.RESEND_BLOCKS);
    observe(CAUGHT_UP);
    CommandResult refusal =
        new CommandResult.Refused(Rejection.of("approval-needed", "Ask the signer."));
    first.tell(refusal);
    operator.expectMessage(refusal);
    observe(CAUGHT_UP);

    assertSendsNothing();
    assertThat(kinds()).containsExactly("ChangeRequested", "RequestAbandoned");
  }

  @Test
  void aYesIsFinalAlsoAfterARestartAndIsSentUntilVotingEnds() {
    ChangeProposal open = proposed(2, REMOVE);
    observe(CAUGHT_UP);
    vote(open, Ballot.YES, Optional.empty());
    assertThat(signAndAnswer(PENDING)).isEqualTo(PENDING);
    restart();
    observe(CAUGHT_UP);
    assertThat(submitted().draft().payload())
        .isEqualTo(new Payload.VoteOnChange(open.id(), Ballot.YES));
    vote(open, Ballot.NO, Optional.empty());
    assertThat(operator.expectMessageClass(CommandResult.Refused.class).code())
        .isEqualTo(GovernanceRejections.YES_IS_FINAL);

    chains.alphaTo(open.votingEndsHeight() + 1);
    observe(CAUGHT_UP);
    assertSendsNothing();
    assertThat(kinds()).containsExactly("ChangeProposed", "BallotCast", "ChangeClosed");
  }

  @Test
  void aSignedYesIsJournaledOnceAndNeverAnsweredWithARefusal() {
    ChangeProposal open = proposed(2, REMOVE);
    observe(CAUGHT_UP);
    for (Optional<Rejection> objection : List.of(Optional.<Rejection>empty(), Optional.of(FULL))) {
      vote(open, Ballot.YES, objection);
      assertThat(signAndAnswer(new CommandResult.Refused(FULL)))
          .isInstanceOf(CommandResult.Recorded.class);
      assertThat(kinds()).containsExactly("ChangeProposed", "BallotCast");
    }
    restart();
    vote(open, Ballot.YES, Optional.empty());
    operator.expectMessageClass(CommandResult.Recorded.class);

    observe(CAUGHT_UP);
    Pairs.include(chains, 1, submitted().draft().payload());
    observe(CAUGHT_UP);
    vote(open, Ballot.YES, Optional.empty());
    operator.expectMessage(new CommandResult.Recorded(Optional.empty()));
  }

  @Test
  void anObjectionRefusesANewRequestButNotOneThatIsBeingSent() {
    observe(CAUGHT_UP);
    Rejection why = Rejection.of("no-quorum", "Too few are online.");
    var objected =
        new ChangeVoter.Propose(REMOVE, Optional.of(why), RequestDeadline.NEVER, operator.getRef());
    changeVoter.tell(objected);
    operator.expectMessage(new CommandResult.Refused(why));

    changeVoter.tell(
        new ChangeVoter.Propose(
            REMOVE, Optional.empty(), RequestDeadline.NEVER, operator.getRef()));
    submitted();
    changeVoter.tell(objected);
    submitted().replyTo().orElseThrow().tell(new CommandResult.Refused(why));
    operator.expectMessageClass(CommandResult.Recorded.class);
  }

  @Test
  void anotherValidatorsDecisionsAreNotSentAndBarNoVote() {
    ChangeProposal open = proposed(2, add(7));
    observe(CAUGHT_UP);
    vote(open, Ballot.YES, Optional.empty());
    signAndAnswer(PENDING);
    changeVoter.tell(
        new ChangeVoter.Propose(
            REMOVE, Optional.empty(), RequestDeadline.NEVER, operator.getRef()));
    submitted();

    self = Actors.pair(3);
    restart();
    observe(CAUGHT_UP);
    assertSendsNothing();
    changeVoter.tell(
        new ChangeVoter.Vote(
            open.id(), Ballot.NO, Optional.empty(), RequestDeadline.NEVER, operator.getRef()));
    assertThat(submitted().draft().payload())
        .isEqualTo(new Payload.VoteOnChange(open.id(), Ballot.NO));
  }

  @Test
  void aNoThatWasSignedJustBeforeACrashIsJournaledAndSent() {
    ChangeProposal open = proposed(2, REMOVE);
    observe(CAUGHT_UP);
    vote(open, Ballot.NO, Optional.empty());
    Payload no = submitted().draft().payload();
    TypedVotes.sign(environment, chains.alpha, no);
    restart();
    observe(CAUGHT_UP);

    assertThat(submitted().draft().payload()).isEqualTo(no);
    assertThat(kinds()).containsExactly("ChangeProposed", "BallotCast");
  }

  @Test
  void aRefusedNoIsNotCastAndLeavesTheNextYesStanding() {
    ChangeProposal open = proposed(2, REMOVE);
    observe(CAUGHT_UP);
    vote(open, Ballot.NO, Optional.empty());
    ActorRef<CommandResult> replyToNo = submitted().replyTo().orElseThrow();
    vote(open, Ballot.YES, Optional.empty());
    signAndAnswer(PENDING);

    replyToNo.tell(CommandResult.TOO_LATE);
    operator.expectMessage(CommandResult.TOO_LATE);

    observe(CAUGHT_UP);
    assertThat(submitted().draft().payload())
        .isEqualTo(new Payload.VoteOnChange(open.id(), Ballot.YES));
    assertThat(kinds()).containsExactly("ChangeProposed", "BallotCast");
  }

  @Test
  void aCommandAfterItsDeadlineIsNotBegun() {
    ChangeProposal open = proposed(2, REMOVE);
    observe(CAUGHT_UP);
    RequestDeadline passed = RequestDeadline.after(Duration.ZERO);
    changeVoter.tell(
        new ChangeVoter.Vote(open.id(), Ballot.YES, Optional.empty(), passed, operator.getRef()));
    operator.expectMessage(CommandResult.TOO_LATE);
    changeVoter.tell(new ChangeVoter.Propose(REMOVE, Optional.empty(), passed, operator.getRef()));
    operator.expectMessage(CommandResult.TOO_LATE);
    assertThat(kinds()).containsExactly("ChangeProposed");
  }

  @Test
  void withARemoteSignerAJournaledYesIsNotSentAndBarsNoNo() {
    ChangeProposal open = proposed(2, REMOVE);
    observe(CAUGHT_UP);
    vote(open, Ballot.YES, Optional.empty());
    signAndAnswer(PENDING);
    ScriptedKey key = new ScriptedKey(v(1));
    self = key;
    restart();
    observe(CAUGHT_UP);
    ChangeVoter.Vote no =
        new ChangeVoter.Vote(
            open.id(), Ballot.NO, Optional.empty(), RequestDeadline.NEVER, operator.getRef());
    changeVoter.tell(no);

    assertThat(submitted().draft().payload())
        .isEqualTo(new Payload.VoteOnChange(open.id(), Ballot.NO));
    assertThat(kinds()).containsExactly("ChangeProposed", "BallotCast");

    key.votes().add(new SignerMessage.StandingVote(open.id(), Ballot.NO, true));
    observe(CAUGHT_UP);
    assertThat(submitted().draft().payload())
        .isEqualTo(new Payload.VoteOnChange(open.id(), Ballot.NO));
  }

  /** A Yes that has hung must not reach the signer after a No on another machine. */
  @Test
  void withARemoteSignerATypedYesKeepsItsDeadline() {
    self = new ScriptedKey(v(1));
    restart();
    Hash id = proposed(2, REMOVE).id();
    observe(CAUGHT_UP);
    RequestDeadline deadline = RequestDeadline.after(Duration.ofHours(1));
    changeVoter.tell(
        new ChangeVoter.Vote(id, Ballot.YES, Optional.empty(), deadline, operator.getRef()));

    assertThat(submitted().deadline()).isEqualTo(deadline);
  }

  @Test
  void confirmsOnlyItsOwnApplicationAndOnlyWhenCaughtUp() {
    self = Actors.pair(8);
    restart();
    proposed(1, add(7));
    ChangeProposal own = proposed(2, add(8));
    chains.alphaBlock();
    observe(BEHIND);
    assertSendsNothing();
    observe(CAUGHT_UP);
    Payload confirmation = submitted().draft().payload();
    assertSendsNothing();

    Pairs.include(chains, 8, confirmation);
    assertThat(changes().get(own.id()).orElseThrow().awaitsNewcomerSyncProof()).isFalse();
  }

  @Test
  void doesNotConfirmAVersionThatThisBuildLacks() {
    proposed(2, Pairs.toUnknownRules(chains.alpha.parameters()));
    chains.alphaBlock();
    ChangeProposal called = changes().openChanges().getLast();
    assertThat(called.challenges()).isNotEmpty();
    assertThat(called.awaitsConfirmationOf(v(1), chains.alpha.committee())).isTrue();

    observe(CAUGHT_UP);

    assertSendsNothing();
  }

  @Test
  void journalsEachStepOnceHoweverManyBlocksItSkips() {
    Hash id = proposed(1, REMOVE).id();
    Pairs.include(chains, 1, new Payload.VoteOnChange(id, Ballot.YES));
    observe(CAUGHT_UP);
    Pairs.include(chains, 2, new Payload.VoteOnChange(id, Ballot.YES));
    Pairs.include(chains, 3, new Payload.VoteOnChange(id, Ballot.YES));
    chains.alphaTo(chains.alpha.height() + ChangeRules.DELAY_BLOCKS + 1);
    while (chains.delta.committee().contains(v(4))) {
      chains.deltaBlock();
    }
    for (int i = 0; i < 2; i++) {
      observe(CAUGHT_UP);
      observe(chains.delta, CAUGHT_UP);
      assertSendsNothing();
      restart();
    }

    assertThat(kinds())
        .containsExactly(
            "ChangeProposed",
            "BallotCounted",
            "BallotCounted",
            "BallotCounted",
            "ChangeScheduled",
            "ChangeEffective",
            "DeltaFollowed");
  }

  private ValidatorChange add(int key) {
    return new ValidatorChange.Add(
        Application.sign(chains.alpha.chain(), Actors.pair(key), Optional.empty()),
        Role.PUBLIC,
        Optional.empty());
  }

  private ChangeProposal proposed(int proposer, ValidatorChange change) {
    Pairs.include(chains, proposer, new Payload.ProposeChange(change));
    return changes().openChanges().getLast();
  }

  private ValidatorChanges changes() {
    return chains.alpha.state().governance().changes();
  }

  private void observe(boolean behind) {
    observe(chains.alpha, behind);
  }

  private void observe(ChainHead head, boolean behind) {
    changeVoter.tell(
        new ChangeVoter.Observe(PAIR.id().alpha(), head, behind, Optional.of(pair.getRef())));
  }

  /** Types a vote once the signer has answered all earlier polls. */
  private void vote(ChangeProposal change, Ballot ballot, Optional<Rejection> objection) {
    awaitEarlierMessages();
    changeVoter.tell(
        new ChangeVoter.Vote(
            change.id(), ballot, objection, RequestDeadline.NEVER, operator.getRef()));
  }

  /** Plays the mempool for a typed vote, and returns what the operator is told. */
  private CommandResult signAndAnswer(CommandResult ofMempool) {
    ChainPair.Submit typed = submitted();
    TypedVotes.sign(environment, chains.alpha, typed.draft().payload());
    typed.replyTo().orElseThrow().tell(ofMempool);
    return operator.receiveMessage();
  }

  private ChainPair.Submit submitted() {
    return pair.expectMessageClass(ChainPair.Submit.class);
  }

  private void assertSendsNothing() {
    awaitEarlierMessages();
    pair.expectNoMessage(Duration.ZERO);
  }

  /** Waits for two impossible votes to be refused. The signer's answer may follow the first. */
  private void awaitEarlierMessages() {
    for (int i = 0; i < 2; i++) {
      changeVoter.tell(
          new ChangeVoter.Vote(
              PAIR.id().alpha(),
              Ballot.YES,
              Optional.empty(),
              RequestDeadline.NEVER,
              operator.getRef()));
      operator.expectMessageClass(CommandResult.Refused.class);
    }
  }

  private List<String> kinds() {
    return actors.journal(Streams.VALIDATORS).stream()
        .map(event -> event.getClass().getSimpleName())
        .toList();
  }
}
