package org.alphadelta.node.voting;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.mempool.TypedVotes;
import org.alphadelta.node.chain.pair.Submission;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Deliveries;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.genesis.ParameterStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests validator 2's governor with a real chain, journal and parameter store. */
class GovernorTest extends RestartedActorTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);
  private static final List<Cid> FILES = Pairs.terms(SOURCE, TARGET, 40).parameterFiles();
  private static final int SELF = 2;
  private static final CommandResult PENDING = new CommandResult.Accepted(SOURCE.delta().hash());
  private static final CommandResult FULL =
      new CommandResult.Refused(Rejection.of("mempool-full", "Not now."));

  private final TestChains chains = Pairs.chains(SOURCE);
  private Signer[] keys = {};
  private NodeEnvironment environment;

  /** One probe plays both node and operator, so that their messages arrive in order. */
  private TestProbe<Object> told;

  private ActorRef<Governor.Command> governor;
  private Hash proposal;

  /** Where the mempool answers the last submission that wanted an answer. */
  private Optional<ActorRef<CommandResult>> mempoolReply = Optional.empty();

  @BeforeEach
  void begin() {
    holdKeys(Actors.pair(SELF));
    proposal = Pairs.propose(chains, 1, Pairs.terms(SOURCE, TARGET, 40));
    live();
  }

  private void holdKeys(Signer... held) {
    keys = held;
  }

  @Override
  protected void live() {
    environment = Pairs.observer(home, SOURCE);
    if (keys.length > 0) {
      environment = Pairs.serving(Pairs.ofNewKey(Pairs.withKeys(environment, keys)), SOURCE.id());
    }
    actors = new ActorSystemRun(home);
    told = actors.probe();
    governor =
        actors.kit.spawn(
            Governor.create(
                environment,
                ActorSystemRun.journaling(),
                new Governor.Links(
                    told.getRef().narrow(),
                    told.getRef().narrow(),
                    Optional.of(told.getRef().narrow()),
                    chain -> true)),
            "governor");
    assertThat(next()).isEqualTo(new Governor.Recovered());
    attestedBy(3);
    Map<Cid, Long> pinned = new TreeMap<>();
    for (Object event : actors.journal(Streams.GOVERNOR)) {
      if (event instanceof GovernorEvent.ParametersPinned file) {
        pinned.put(file.cid(), file.size());
      }
    }
    if (!pinned.isEmpty()) {
      assertThat(next()).isEqualTo(new GenesisStore.Keep(pinned));
    }
  }

  private void attestedBy(int founders) {
    ServedGenesis served =
        new ServedGenesis(SOURCE, Pairs.attestations(SOURCE, 1, founders), List.of());
    governor.tell(new Governor.Served(Map.of(SOURCE.id(), served)));
  }

  private void observe() {
    governor.tell(new Governor.Observe(Pairs.snapshot(SOURCE, chains), told.getRef().narrow()));
  }

  /**
   * Returns the next message, skipping the routine reports to the upgrade actor. A submission whose
   * answer is for the operator is returned with the operator's address.
   */
  private Object next() {
    while (true) {
      Object message = told.receiveMessage();
      if (message instanceof Submission sent && sent.replyTo().isPresent()) {
        mempoolReply = sent.replyTo();
        return new Submission(sent.payload(), Optional.of(operator()));
      }
      if (!(message instanceof UpgradeProtocol.Supported)) {
        return message;
      }
    }
  }

  @Test
  void votesWithTheKeyThatTheCommitteeNames() {
    holdKeys(Actors.pair(9), Actors.pair(SELF));
    restart();
    observe();

    cast(proposal, Ballot.NO);

    assertThat(order())
        .isEqualTo(
            new Submission(new Payload.CastVote(proposal, Ballot.NO), Optional.of(operator())));
  }

  @Test
  void reportsTheLastValidatorChangeToTheGenesisStore() {
    GovernanceSnapshot changed = Pairs.snapshot(ChangedUpgrade.SOURCE, ChangedUpgrade.CHAINS);

    governor.tell(new Governor.Observe(changed, told.getRef().narrow()));

    assertThat(ActorSystemRun.awaitMessage(told, GenesisStore.CommitteeChanged.class::isInstance))
        .isEqualTo(new GenesisStore.CommitteeChanged(changed.pair(), ChangedUpgrade.VOTERS));
  }

  @Test
  void asksAgainForFilesThatWereReportedBeforeTheirChain() {
    observe();
    tracked();
    restart();
    governor.tell(
        new Governor.Observe(
            Pairs.snapshot(ChangedUpgrade.SOURCE, ChangedUpgrade.CHAINS), told.getRef().narrow()));
    GenesisStore.Track early = tracked();
    store(TARGET);

    observe();

    assertThat(orders()).contains(early);
  }

  private void cast(Hash of, Ballot ballot) {
    governor.tell(new Governor.Cast(of, ballot, RequestDeadline.NEVER, operator()));
  }

  private ActorRef<CommandResult> operator() {
    return told.getRef().narrow();
  }

  /** Casts a vote and returns its refusal, skipping earlier messages. */
  private CommandResult.Refused refusal(Hash of, Ballot ballot) {
    cast(of, ballot);
    while (true) {
      if (next() instanceof CommandResult.Refused refused) {
        return refused;
      }
    }
  }

  private void store(GenesisPair pair) {
    for (Bytes file :
        List.of(pair.alpha().parameters().canonical(), pair.delta().parameters().canonical())) {
      Cid cid = new ParameterStore(environment.disk(), environment.home()).write(file);
      governor.tell(new Governor.ParametersStored(cid, file.length()));
    }
  }

  private GenesisStore.Track tracked() {
    return (GenesisStore.Track)
        ActorSystemRun.awaitMessage(told, GenesisStore.Track.class::isInstance);
  }

  private void observeASecondProposal() {
    Pairs.propose(chains, 3, Pairs.terms(SOURCE, TARGET, 41));
    observe();
  }

  private Cid fetched() {
    return ((GenesisStore.Fetch) next()).cid();
  }

  /** Returns the next message that is not a request for parameter files. */
  private Object order() {
    while (true) {
      Object order = next();
      if (!(order instanceof GenesisStore.Command)) {
        return order;
      }
    }
  }

  /** Returns all messages so far, also those that follow the signer's answer to a poll. */
  private List<Object> orders() {
    List<Object> orders = ordersBeforeARefusedVote();
    orders.addAll(ordersBeforeARefusedVote());
    return orders;
  }

  private List<Object> ordersBeforeARefusedVote() {
    cast(SOURCE.alpha().hash(), Ballot.NO);
    List<Object> orders = new ArrayList<>();
    while (true) {
      Object message = next();
      if (message instanceof CommandResult) {
        return orders;
      }
      orders.add(message);
    }
  }

  private static Submission vote(Hash proposal, Optional<ActorRef<CommandResult>> replyTo) {
    return new Submission(new Payload.CastVote(proposal, Ballot.YES), replyTo);
  }

  private void prepare() {
    observe();
    store(TARGET);
  }

  /** Takes a vote as far as its signature. The mempool has not answered yet. */
  private void castAndSign(Ballot ballot) {
    Payload vote = new Payload.CastVote(proposal, ballot);
    cast(proposal, ballot);
    assertThat(order()).isEqualTo(new Submission(vote, Optional.of(operator())));
    TypedVotes.sign(environment, chains.alpha, vote);
  }

  /** Lets the mempool answer, and returns what the operator is told. */
  private CommandResult answerAfter(CommandResult ofMempool) {
    mempoolReply.orElseThrow().tell(ofMempool);
    return answer();
  }

  private void decideYes() {
    prepare();
    orders();
    castAndSign(Ballot.YES);
    assertThat(answerAfter(PENDING)).isEqualTo(PENDING);
  }

  private List<Ballot> journaledBallots() {
    return actors.journal(Streams.GOVERNOR).stream()
        .flatMap(
            event ->
                event instanceof GovernorEvent.VoteCast cast
                    ? Stream.of(cast.ballot())
                    : Stream.empty())
        .toList();
  }

  private void includeOwnYes() {
    Pairs.include(chains, SELF, new Payload.CastVote(proposal, Ballot.YES));
  }

  @Test
  void fetchesTheParametersOfAProposalAndTakesAYesOnlyWhenBothGenesisBlocksAreRebuilt() {
    observe();
    assertThat(tracked().open())
        .containsExactly(new GenesisStore.OpenProposal(proposal, FILES, false));
    cast(proposal, Ballot.YES);
    observeASecondProposal();
    tracked(); // so the Yes has been received and is waiting
    actors.time.timePasses(Governor.YES_TIMEOUT);
    assertThat(((CommandResult.Refused) order()).code()).isEqualTo("parameters-not-pinned");
    store(TARGET);
    orders();
    castAndSign(Ballot.YES);
    answerAfter(PENDING);
    assertThat(actors.journal(Streams.GOVERNOR))
        .hasAtLeastOneElementOfType(GovernorEvent.ProposalRecorded.class)
        .contains(
            new GovernorEvent.GenesisRebuilt(
                SOURCE.alpha().hash(),
                proposal,
                TARGET.alpha().hash(),
                TARGET.delta().hash(),
                true),
            new GovernorEvent.VoteCast(
                SOURCE.alpha().hash(), proposal, Ballot.YES, Optional.of(Actors.v(SELF))));
  }

  @Test
  void refusesOnlyAYesWhileACertificateWouldLackAttestations() {
    attestedBy(2);
    prepare();
    cast(proposal, Ballot.YES);
    cast(proposal, Ballot.NO); // ends the wait of the Yes

    assertThat(order())
        .isInstanceOfSatisfying(
            CommandResult.Refused.class,
            refused -> assertThat(refused.code()).isEqualTo("attestations-missing"))
        .asString()
        .contains("1 more", address(3), address(4))
        .doesNotContain(address(1));
    assertThat(order())
        .isEqualTo(
            new Submission(new Payload.CastVote(proposal, Ballot.NO), Optional.of(operator())));
  }

  private static String address(int validator) {
    return new Address(SOURCE.id().network(), Actors.v(validator)).toString();
  }

  @Test
  void aYesWaitsForAttestationsThatAreOnTheirWay() {
    governor.tell(new Governor.Served(Map.of()));
    prepare();
    cast(proposal, Ballot.YES);
    attestedBy(2);
    attestedBy(3);

    assertThat(order()).isEqualTo(vote(proposal, Optional.of(operator())));
  }

  @Test
  void anOldJournalDoesNotUndoAVoteThatCameAfterIt() {
    observe();
    orders();
    castAndSign(Ballot.NO);
    answerAfter(PENDING);
    // A backup or a replica ends here. The validator goes on, and its vote changes on the chain.
    Pairs.include(chains, SELF, new Payload.CastVote(proposal, Ballot.NO));
    restart();
    Payload abstain = new Payload.CastVote(proposal, Ballot.ABSTAIN);
    TypedVotes.sign(environment, chains.alpha, abstain);
    Pairs.include(chains, SELF, abstain);
    observe();
    assertThat(orders()).noneMatch(Submission.class::isInstance);
  }

  @ParameterizedTest
  @EnumSource
  void aVoteThatWasSignedJustBeforeACrashIsJournaledAndSent(Ballot ballot) {
    prepare();
    orders();
    castAndSign(ballot);
    restart();
    observe();

    assertThat(order())
        .isEqualTo(new Submission(new Payload.CastVote(proposal, ballot), Optional.empty()));
    assertThat(journaledBallots()).containsExactly(ballot);
  }

  @Test
  void eachNewBallotIsJournaledOnceBeforeItsAnswer() {
    prepare();
    orders();
    List<Ballot> expected = new ArrayList<>();
    for (Ballot ballot : List.of(Ballot.NO, Ballot.ABSTAIN, Ballot.NO, Ballot.YES)) {
      expected.add(ballot);
      for (int typed = 0; typed < 2; typed++) {
        castAndSign(ballot);
        assertThat(answerAfter(PENDING)).isEqualTo(PENDING);
        assertThat(journaledBallots()).isEqualTo(expected);
      }
    }
  }

  @Test
  void aVoteAfterItsDeadlineIsNotCast() {
    observe();
    orders();
    governor.tell(
        new Governor.Cast(proposal, Ballot.NO, RequestDeadline.after(Duration.ZERO), operator()));
    assertThat(next()).isEqualTo(CommandResult.TOO_LATE);
    assertThat(actors.journal(Streams.GOVERNOR))
        .noneMatch(GovernorEvent.VoteCast.class::isInstance);
  }

  @Test
  void aYesThatComesJustBeforeItsParameterFilesIsCast() {
    observe();
    cast(proposal, Ballot.YES);
    store(TARGET);
    assertThat(order()).isEqualTo(vote(proposal, Optional.of(operator())));
  }

  @Test
  void aYesThatWaitsIsNeverCastAfterALaterNo() {
    observe();
    cast(proposal, Ballot.YES);
    cast(proposal, Ballot.NO);
    store(TARGET);
    assertThat(order()).isInstanceOf(CommandResult.Refused.class);
    Payload no = new Payload.CastVote(proposal, Ballot.NO);
    assertThat(order()).isEqualTo(new Submission(no, Optional.of(operator())));
    assertThat(orders()).noneMatch(Submission.class::isInstance);
  }

  @Test
  void aYesReadsTheFilesAgainAndFetchesWhatTheDiskHasLost() throws IOException {
    prepare();
    orders();
    Path lost = environment.home().parameters(TARGET.delta().parameters().cid());
    Files.delete(lost);
    assertThat(refusal(proposal, Ballot.YES).code()).isEqualTo("genesis-not-rebuilt");
    store(TARGET);
    Files.writeString(lost, "damaged");
    cast(proposal, Ballot.YES);
    assertThat(List.of(fetched(), fetched())).contains(TARGET.delta().parameters().cid());
    assertThat(next()).isInstanceOf(CommandResult.Refused.class);
    store(TARGET);
    cast(proposal, Ballot.YES);
    assertThat(order()).isEqualTo(vote(proposal, Optional.of(operator())));
  }

  @Test
  void reportsViableProposalsToTheUpgradeOnEachUpdate() {
    prepare();
    includeOwnYes();
    for (int observation = 0; observation < 2; observation++) {
      observe();
      List<Object> heard =
          told.fishForMessage(
              ActorSystemRun.PATIENCE,
              message ->
                  message instanceof UpgradeProtocol.Prepare
                      ? FishingOutcomes.complete()
                      : message instanceof UpgradeProtocol.Supported supported
                              && !supported.proposals().isEmpty()
                          ? FishingOutcomes.continueAndCollect()
                          : FishingOutcomes.continueAndIgnore());
      assertThat(heard)
          .contains(new UpgradeProtocol.Supported(SOURCE.id(), List.of(proposal), List.of()))
          .last()
          .isInstanceOf(UpgradeProtocol.Prepare.class);
    }
  }

  @Test
  void stopsReportingAProposalThatCannotBeApproved() {
    prepare();
    includeOwnYes();
    orders();
    chains.alphaTo(chains.alpha.height() + 10); // voting has ended, and nobody else voted Yes
    observe();
    assertThat(ActorSystemRun.awaitMessage(told, UpgradeProtocol.Supported.class::isInstance))
        .isEqualTo(new UpgradeProtocol.Supported(SOURCE.id(), List.of(), List.of()));
  }

  @Test
  void pinsTheFilesThatTheStoreDelivers() {
    observe();
    tracked().replyTo().tell(new GenesisStore.Stored(FILES.getFirst(), 100));
    orders();
    assertThat(actors.journal(Streams.GOVERNOR))
        .contains(new GovernorEvent.ParametersPinned(SOURCE.alpha().hash(), FILES.getFirst(), 100));
  }

  @Test
  void aRefusedYesAndAWarningGiveTheObstacleThatTheStoreReports() {
    observe();
    Rejection why = GovernanceRejections.proposalYieldsNoGenesis("Junk");
    tracked().replyTo().tell(new GenesisStore.Obstacles(Map.of(proposal, why)));

    assertThat(((Governor.Warnings) next()).sentences())
        .singleElement()
        .asString()
        .contains(why.code());
    assertThat(refusal(proposal, Ballot.YES).code()).isEqualTo(why.code());
  }

  @Test
  void refusesAYesForRulesThatThisBuildLacks() {
    GenesisPair target = Pairs.underUnknownRules(TARGET);
    Hash unknown = Pairs.propose(chains, 3, Pairs.terms(SOURCE, target, 41));
    observe();
    store(target);

    assertThat(refusal(unknown, Ballot.YES).code()).isEqualTo("rules-unknown");
  }

  @Test
  void aYesLiftsTheBudgetAndAWithdrawalReleasesTheFiles() {
    prepare();
    orders();
    castAndSign(Ballot.YES);
    mempoolReply.orElseThrow().tell(PENDING);
    assertThat(tracked().open())
        .containsExactly(new GenesisStore.OpenProposal(proposal, FILES, true));

    Pairs.include(chains, 1, new Payload.WithdrawProposal(proposal));
    observe();

    assertThat(tracked().open()).isEmpty();
  }

  @Test
  void withARemoteSignerAJournaledYesIsNotSentAndBarsNoNo() {
    decideYes();
    ScriptedKey key = new ScriptedKey(Actors.v(SELF));
    holdKeys(key);
    restart();
    observe();
    orders();
    RequestDeadline deadline = RequestDeadline.after(Duration.ofHours(1));
    governor.tell(new Governor.Cast(proposal, Ballot.NO, deadline, operator()));
    var typed = (Submission) ActorSystemRun.awaitMessage(told, Submission.class::isInstance);
    assertThat(typed.deadline()).isEqualTo(deadline);
    assertThat(typed.payload()).isEqualTo(new Payload.CastVote(proposal, Ballot.NO));
    assertThat(actors.journal(Streams.GOVERNOR))
        .filteredOn(GovernorEvent.VoteCast.class::isInstance)
        .hasSize(1);

    // The signer has signed, but its answer is lost.
    key.votes().add(new SignerMessage.StandingVote(proposal, Ballot.NO, true));
    typed.replyTo().orElseThrow().tell(CommandResult.notReady("The connection has ended."));
    assertThat(answer()).isInstanceOf(CommandResult.Recorded.class);
    observe();

    assertThat(ActorSystemRun.awaitMessage(told, Submission.class::isInstance))
        .isEqualTo(new Submission(typed.payload(), Optional.empty()));
    assertThat(actors.journal(Streams.GOVERNOR))
        .contains(new GovernorEvent.YesDismissed(SOURCE.alpha().hash(), proposal));
  }

  @Test
  void aYesBarsANoAlsoAfterARestart() {
    decideYes();
    assertThat(refusal(proposal, Ballot.NO).code()).isEqualTo("yes-is-final");
    restart();
    observe();
    assertThat(refusal(proposal, Ballot.NO).code()).isEqualTo("yes-is-final");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mempool-full", "needs-approval", "not-ready", "yes-is-final"})
  void aSignedYesIsNeverAnsweredWithARefusal(String code) {
    CommandResult refusal = new CommandResult.Refused(Rejection.of(code, "Not now."));
    prepare();
    orders();
    castAndSign(Ballot.YES);
    CommandResult first = answerAfter(refusal);
    assertThat(first).isInstanceOf(CommandResult.Recorded.class);
    assertThat(journaledBallots()).containsExactly(Ballot.YES);

    castAndSign(Ballot.YES);
    assertThat(answerAfter(refusal)).isEqualTo(first);
  }

  @Test
  void aRepeatedYesIsNotCheckedAgain() throws IOException {
    decideYes();
    Files.delete(environment.home().parameters(TARGET.delta().parameters().cid()));

    castAndSign(Ballot.YES);

    assertThat(answerAfter(PENDING)).isEqualTo(PENDING);
  }

  @Test
  void aRepeatedYesIsRefusedIfVotingHasEndedWithoutIt() {
    decideYes();
    chains.alphaTo(chains.alpha.height() + 10);
    observe();

    assertThat(refusal(proposal, Ballot.YES).code()).isEqualTo("voting-over");
  }

  @Test
  void aRepeatedYesIsAnsweredBeforeItsChainOpensAndAfterABlockHoldsIt() {
    decideYes();
    restart();
    cast(proposal, Ballot.YES);
    assertThat(answer()).isInstanceOf(CommandResult.Recorded.class);

    includeOwnYes();
    observe();
    cast(proposal, Ballot.YES);
    assertThat(answer())
        .isEqualTo(
            new CommandResult.Accepted(
                chains
                    .alpha
                    .state()
                    .governance()
                    .vote(proposal, Actors.v(SELF))
                    .orElseThrow()
                    .transaction()));
  }

  @ParameterizedTest
  @EnumSource
  void aRefusedVoteIsNotCast(Ballot ballot) {
    prepare();
    orders();
    cast(proposal, ballot);
    order();
    assertThat(answerAfter(CommandResult.TOO_LATE)).isEqualTo(CommandResult.TOO_LATE);

    restart();
    observe();
    assertThat(orders()).noneMatch(Submission.class::isInstance);
    assertThat(journaledBallots()).isEmpty();
  }

  @Test
  void aSignedNoWaitsForRoomInTheMempool() {
    observe();
    orders();
    castAndSign(Ballot.NO);
    assertThat(answerAfter(FULL)).isInstanceOf(CommandResult.Recorded.class);

    observe();
    assertThat(order())
        .isEqualTo(new Submission(new Payload.CastVote(proposal, Ballot.NO), Optional.empty()));
  }

  @Test
  void anotherValidatorsYesAndReadinessAreNotSentAndBarNoVote() {
    decideYes();
    includeOwnYes();
    observe();
    assertThat(orders()).anyMatch(Submission.class::isInstance);

    holdKeys(Actors.pair(3));
    restart();
    observe();
    assertThat(orders()).noneMatch(Submission.class::isInstance);
    cast(proposal, Ballot.NO);
    assertThat(order())
        .isEqualTo(
            new Submission(new Payload.CastVote(proposal, Ballot.NO), Optional.of(operator())));
  }

  private CommandResult answer() {
    return (CommandResult) ActorSystemRun.awaitMessage(told, CommandResult.class::isInstance);
  }

  @Test
  void refusesAYesOnAProposalWhoseGenesisComesOutDifferent() {
    GenesisHeader alpha = withOtherState(TARGET.alpha().header(), Optional.empty());
    GenesisHeader delta =
        withOtherState(TARGET.delta().header(), Optional.of(new BlockId(0, alpha.hash())));
    proposal = Pairs.propose(chains, 3, Pairs.terms(SOURCE, TARGET, 40, alpha, delta));
    observe();
    store(TARGET);
    assertThat(refusal(proposal, Ballot.YES).code()).isEqualTo("genesis-differs");
    assertThat(actors.journal(Streams.GOVERNOR))
        .noneMatch(GovernorEvent.VoteCast.class::isInstance);
  }

  private static GenesisHeader withOtherState(GenesisHeader header, Optional<BlockId> anchor) {
    return Records.with(Records.with(header, "stateRoot", header.committee()), "anchor", anchor);
  }

  @Test
  void sendsItsVoteAgainAfterARestartUntilTheChainHoldsIt() {
    decideYes();
    restart();
    observe();
    assertThat(order()).isEqualTo(vote(proposal, Optional.empty()));
    observe();
    assertThat(orders()).as("the same block again").isEmpty();
    chains.alphaTo(chains.alpha.height() + 3);
    observe();
    assertThat(orders()).as("3 blocks later").isEmpty();
    chains.alphaBlock();
    observe();
    assertThat(order()).isEqualTo(vote(proposal, Optional.empty()));
  }

  @Test
  void attestsReadinessOnceItsYesIsOnTheChainAndAsksToPrepare() {
    Payload readiness =
        new Payload.AttestReadiness(proposal, TARGET.alpha().hash(), TARGET.delta().hash());
    decideYes();
    includeOwnYes();
    observe();
    assertThat(List.of(order(), order()))
        .containsExactlyInAnyOrder(
            new Submission(readiness, Optional.empty()),
            new UpgradeProtocol.Prepare(
                SOURCE.id(), chains.alpha.state().governance().proposal(proposal).orElseThrow()));
    Pairs.include(chains, SELF, readiness);
    restart();
    observe();
    assertThat(order()).isInstanceOf(UpgradeProtocol.Prepare.class);
    assertThat(orders()).noneMatch(Submission.class::isInstance);
    assertThat(actors.journal(Streams.GOVERNOR))
        .filteredOn(GovernorEvent.ReadinessAttested.class::isInstance)
        .hasSize(1);
  }

  @Test
  void theSameChainSeenAgainIsNotJournaledAgain() {
    prepare();
    orders();
    List<Object> before = actors.journal(Streams.GOVERNOR);
    observe();
    restart();
    observe();
    store(TARGET);
    orders();
    assertThat(actors.journal(Streams.GOVERNOR)).isEqualTo(before);
  }

  @Test
  void requestsPinnedParametersOncePerProcess() {
    prepare();
    orders();
    restart();
    observe();
    assertThat(tracked().open()).hasSize(1);
    observe();
    assertThat(orders()).isEmpty();
  }

  @Test
  void aNodeWithoutAValidatorKeyRefusesToVoteAndSaysSo() {
    holdKeys();
    restart();
    prepare();
    assertThat(refusal(proposal, Ballot.YES).found()).contains("no validator key");
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource(Deliveries.OF_THREE)
  void tallyNeverFallsInAnyOrderOfChainStates(List<Integer> script) {
    List<Governor.Observe> states = new ArrayList<>();
    for (int voter : List.of(1, 3, 4)) {
      Pairs.include(chains, voter, new Payload.CastVote(proposal, Ballot.YES));
      states.add(new Governor.Observe(Pairs.snapshot(SOURCE, chains), told.getRef().narrow()));
    }

    script.stream().map(states::get).forEach(governor::tell);
    observe();
    orders();

    List<Object> events = actors.journal(Streams.GOVERNOR);
    assertThat(events).filteredOn(GovernorEvent.VoteRecorded.class::isInstance).hasSize(3);
    assertThat(
            events.stream()
                .filter(GovernorEvent.TallyRecorded.class::isInstance)
                .map(tally -> ((GovernorEvent.TallyRecorded) tally).governors().yes()))
        .isSorted()
        .doesNotHaveDuplicates()
        .endsWith(3);
  }
}
