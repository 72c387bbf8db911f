package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.InheritingUpgrade;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GenesisMessage.AttestationsRequest;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersRequest;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.signing.AttestationSlot;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a joining node that pins seven governors, five of whom must agree. */
@Tag("slow")
class GenesisFetcherTest extends RestartedActorTest {
  private static final GenesisPair RIGHT = Pairs.testnet(Actors.committee(7, 0), 1000);
  private static final GenesisPair WRONG = Pairs.testnet(Actors.committee(7, 0), 999);
  private static final Duration TICK = Duration.ofMillis(ParameterRequests.TICK_MILLIS);

  private Optional<Signer> validator = Optional.empty();
  private GenesisPair pinned = RIGHT;
  private NodeEnvironment environment;
  private TestProbe<GenesisFetcher.Notification> node;
  private TestProbe<Peers.Command> dialer;
  private TestProbe<GenesisStore.Command> store;
  private ActorRef<GenesisFetcher.Command> fetcher;

  @Override
  protected void live() {
    environment = Pairs.machine(home, Pairs.pins(pinned), validator);
    actors = new ActorSystemRun(home);
    node = actors.probe();
    dialer = actors.probe();
    store = actors.probe();
    fetcher =
        actors.kit.spawn(
            GenesisFetcher.create(
                new GenesisFetcher.Joiner(
                    environment,
                    new FollowRule(true, Optional.empty(), network -> true, false),
                    GenesisFetcher.Start.GENESIS,
                    0),
                ActorSystemRun.journaling(),
                new GenesisFetcher.Links(
                    node.getRef(), dialer.getRef(), UnopposedPolls.before(actors, store.getRef()))),
            "genesis");
  }

  private FakePeer peer(String name) {
    return new FakePeer(actors, name, event -> fetcher.tell(new GenesisFetcher.Event(event)))
        .connects();
  }

  /** Returns the next notification of this type, skipping only progress notifications. */
  private <T extends GenesisFetcher.Notification> T news(Class<T> type) {
    while (true) {
      GenesisFetcher.Notification notification = node.receiveMessage();
      if (type.isInstance(notification)) {
        return type.cast(notification);
      }
      assertThat(notification)
          .isInstanceOfAny(GenesisFetcher.Progress.class, GenesisFetcher.AttestedTwice.class);
    }
  }

  private void needsPeers() {
    live();
    news(GenesisFetcher.NeedsPeers.class);
    assertThat(news(GenesisFetcher.Progress.class).sentence()).isEqualTo("0 of 5 needed");
  }

  private GenesisFetcher.Progress says(FakePeer peer, List<SignedAttestation> attestations) {
    peer.says(Pairs.offer(RIGHT, attestations));
    return news(GenesisFetcher.Progress.class);
  }

  private static void serve(FakePeer peer, GenesisPair pair) {
    serveOneFile(peer, pair);
    serveOneFile(peer, pair);
  }

  private static void serveOneFile(FakePeer peer, GenesisPair pair) {
    peer.says(Pairs.file(pair, peer.hears(ParametersRequest.class)));
  }

  /** Serves both files of the right pair and asserts that the node accepts it. */
  private void verifiesFrom(FakePeer peer) {
    serve(peer, RIGHT);
    assertThat(news(GenesisFetcher.Verified.class).pair()).isEqualTo(RIGHT);
  }

  private void timePasses(int ticks) {
    for (int i = 0; i < ticks; i++) {
      actors.time.timePasses(TICK);
    }
  }

  /** Connects a peer that sends the attestations of these governors and then the pair. */
  private void offers(GenesisPair pair, int first, int last) {
    FakePeer peer = peer("serving");
    peer.says(Pairs.offer(pair, Pairs.attestations(pair, first, last)));
    serve(peer, pair);
  }

  private void join() {
    needsPeers();
    offers(RIGHT, 1, 5);
    assertThat(news(GenesisFetcher.Verified.class).source()).isEqualTo(GenesisSource.PEERS);
  }

  private boolean searching() {
    return dialer
        .expectMessageClass(Peers.Bootstrap.class)
        .to()
        .filter(to -> to.destination() == Destination.GENESIS_SEARCH)
        .isPresent();
  }

  private List<Object> journal() {
    return actors.journal(Streams.GENESIS);
  }

  @Test
  void fourEqualAnswersOfSevenStayUnverifiedAndTheFifthMakesItDownload() {
    needsPeers();
    FakePeer peer = peer("honest");
    assertThat(peer.hears(AttestationsRequest.class).generation()).isZero();
    GenesisFetcher.Progress four = says(peer, Pairs.attestations(RIGHT, 1, 4));
    assertThat(four)
        .isEqualTo(
            new GenesisFetcher.Progress(
                4,
                5,
                "4 of 5 needed",
                false,
                List.of(),
                Stream.of(5, 6, 7).map(Actors::v).sorted().toList()));
    timePasses(OfferedAttestations.ASK_TICKS);
    peer.hears(AttestationsRequest.class);
    says(peer, Pairs.attestations(RIGHT, 1, 4));
    peer.hearsNothing();
    assertThat(journal()).isEmpty();

    assertThat(says(peer, Pairs.attestations(RIGHT, 5, 5)).agreed()).isTrue();
    serve(peer, RIGHT);
    GenesisFetcher.Verified verified = news(GenesisFetcher.Verified.class);
    assertThat(verified.pair()).isEqualTo(RIGHT);
    assertThat(verified.attestations()).hasSize(5);
    assertThat(journal())
        .singleElement()
        .isInstanceOfSatisfying(
            GenesisEvent.GenesisAccepted.class, e -> assertThat(e.attestations()).hasSize(5));
  }

  @Test
  void dialsAgainWhileAChainWaitsForItsInheritedAccounts() {
    join();
    assertThat(searching()).isTrue();
    assertThat(searching()).isFalse();
    TestProbe<GenesisFetcher.InheritanceFound> heir = actors.probe();
    GenesisPair target = InheritingUpgrade.TARGET;
    for (ChainKind kind : ChainKind.values()) {
      fetcher.tell(new GenesisFetcher.FindInheritance(target, kind, heir.getRef()));
      assertThat(searching()).isTrue();
    }

    for (ChainKind kind : ChainKind.values()) {
      dialer.expectNoMessage(ActorSystemRun.SILENCE);
      var found =
          new GenesisFetcher.InheritanceFound(target.id(), InheritingUpgrade.REAL.fromSource(kind));
      fetcher.tell(new GenesisFetcher.Inherited(found));
      heir.expectMessage(found);
    }
    assertThat(searching()).isFalse();
  }

  @Test
  void dialsOnlyUntilTheGenesisIsVerified() {
    join();
    assertThat(searching()).isTrue();
    assertThat(searching()).isFalse();
    restart();
    news(GenesisFetcher.Verified.class);
    assertThat(searching()).isFalse();
  }

  @Test
  void exchangesDoubleAttestationsWithTheStore() {
    live();
    GenesisStore.Subscribe subscription = store.expectMessageClass(GenesisStore.Subscribe.class);
    store.expectMessage(new GenesisStore.Contradicted(DoubleAttestations.NONE));
    subscription.fetcher().tell(new GenesisFetcher.Accuse(twice(2)));
    store.expectMessage(new GenesisStore.Contradicted(new DoubleAttestations(List.of(twice(2)))));
  }

  @Test
  void aHundredSybilsWithTheirOwnGovernorListGetNowhere() {
    needsPeers();
    List<SignedAttestation> own =
        IntStream.rangeClosed(8, 14).mapToObj(key -> Pairs.attestation(WRONG, key)).toList();
    for (int i = 0; i < 100; i++) {
      GenesisFetcher.Progress progress = says(peer("sybil-" + i), own);
      assertThat(progress)
          .isEqualTo(
              new GenesisFetcher.Progress(
                  0, 5, "0 of 5 needed", false, progress.unpinned(), progress.unattested()));
      assertThat(progress.unpinned()).isNotEmpty();
    }

    FakePeer honest = peer("honest");
    says(honest, Pairs.attestations(RIGHT, 3, 7));
    verifiesFrom(honest);
  }

  @Test
  void countsAGovernorOnceHoweverManyPeersSendItsAttestation() {
    needsPeers();
    for (int i = 0; i < 6; i++) {
      assertThat(says(peer("peer-" + i), Pairs.attestations(RIGHT, 1, 1)).have()).isEqualTo(1);
    }
  }

  @Test
  void comesUpFromItsCacheWithoutPeers() {
    join();
    restart();
    GenesisFetcher.Verified again = news(GenesisFetcher.Verified.class);
    assertThat(again.source()).isEqualTo(GenesisSource.CACHE);
    assertThat(again.pair()).isEqualTo(RIGHT);
    assertThat(journal()).hasSize(1);
  }

  @Test
  void oneFlippedBitInTheCacheMovesItToQuarantineAndTheGenesisIsFetchedAgain() throws IOException {
    join();
    actors.close();
    TestFiles.flipBit(
        environment.home().genesisCache(), Files.size(environment.home().genesisCache()) / 2);
    live();
    news(GenesisFetcher.NeedsPeers.class);
    assertThat(environment.disk().list(environment.home().quarantine())).hasSize(1);
    assertThat(environment.home().genesisCache()).doesNotExist();
    offers(RIGHT, 2, 6);
    assertThat(news(GenesisFetcher.Verified.class).source()).isEqualTo(GenesisSource.PEERS);
    assertThat(journal()).hasSize(2).last().isInstanceOf(GenesisEvent.CacheQuarantined.class);
    restart();
    assertThat(news(GenesisFetcher.Verified.class).source()).isEqualTo(GenesisSource.CACHE);
  }

  @Test
  void rejectsACacheWithTheAttestationsOfAnotherPair() {
    cache(new HomeLayout(home)).write(new CachedGenesis(RIGHT, Pairs.attestations(WRONG, 1, 7)));
    live();
    assertThat(news(GenesisFetcher.NeedsPeers.class).why()).contains("damaged");
  }

  @Test
  void rejectsACacheWithTooFewAttestations() {
    cache(new HomeLayout(home)).write(new CachedGenesis(RIGHT, Pairs.attestations(RIGHT, 1, 4)));
    live();
    assertThat(news(GenesisFetcher.NeedsPeers.class).why()).contains("damaged");
    assertThat(journal()).isEmpty();
  }

  @Test
  void rejectsACacheOlderThanThePinnedGeneration() {
    pinned = Pairs.successor(RIGHT, 7, 1000);
    cache(new HomeLayout(home)).write(new CachedGenesis(RIGHT, Pairs.attestations(RIGHT, 1, 7)));
    live();
    news(GenesisFetcher.NeedsPeers.class);
    assertThat(environment.disk().list(environment.home().quarantine()))
        .as("an outdated cache is not damaged")
        .isEmpty();
  }

  @Test
  void acceptsAnImportedGenesisAndAttestsItOnce() {
    validator = Optional.of(Actors.pair(3));
    cache(new HomeLayout(home)).write(new CachedGenesis(RIGHT, List.of()));
    live();
    GenesisFetcher.Verified verified = news(GenesisFetcher.Verified.class);
    assertThat(verified.source()).isEqualTo(GenesisSource.IMPORT);
    assertThat(verified.attestations()).containsExactly(Pairs.attestation(RIGHT, 3));
    restart();
    assertThat(news(GenesisFetcher.Verified.class).source()).isEqualTo(GenesisSource.CACHE);
    assertThat(journal())
        .hasSize(2)
        .hasOnlyElementsOfTypes(
            GenesisEvent.GenesisImported.class, GenesisEvent.GenesisAttested.class);
  }

  @Test
  void anImportOfOtherGovernorsThanThePinnedOnesIsRefused() {
    GenesisPair foreign = Pairs.testnet(Actors.committee(6, 1), 1000);
    cache(new HomeLayout(home)).write(new CachedGenesis(foreign, List.of()));
    live();
    news(GenesisFetcher.NeedsPeers.class);
    assertThat(environment.disk().list(environment.home().quarantine())).hasSize(1);
  }

  @Test
  void governorsThatContradictEachOtherAreShownWithWhatEachSideSaid() {
    needsPeers();
    FakePeer peer = peer("honest");
    says(peer, Pairs.attestations(RIGHT, 1, 3));
    String open = says(peer, Pairs.attestations(WRONG, 4, 4)).sentence();
    String over = says(peer, Pairs.attestations(WRONG, 5, 7)).sentence();
    for (String sentence : List.of(open, over)) {
      assertThat(sentence)
          .contains("governors disagree", RIGHT.id().alpha().brief(), WRONG.id().alpha().brief())
          .contains(Actors.v(1).brief(), Actors.v(4).brief());
    }
    assertThat(open).startsWith("3 of 5 needed");
    assertThat(over).startsWith("4 of 5 needed").contains(Actors.v(7).brief());
  }

  private GenesisFetcher.AttestedTwice accused() {
    return news(GenesisFetcher.AttestedTwice.class);
  }

  private static DoubleAttestation twice(int governor) {
    return new DoubleAttestation(
        Pairs.attestation(RIGHT, governor), Pairs.attestation(WRONG, governor));
  }

  @Test
  void aGovernorThatAttestsTwoPairsIsJournaledOnceAndStillCountsAlsoAfterARestart() {
    needsPeers();
    FakePeer peer = peer("honest");
    says(peer, Pairs.attestations(RIGHT, 1, 4));
    assertThat(says(peer, Pairs.attestations(WRONG, 1, 1)).have()).isEqualTo(4);
    assertThat(accused().evidence().all()).containsExactly(twice(1));
    says(peer, Pairs.attestations(WRONG, 1, 1));
    says(peer, Pairs.attestations(RIGHT, 1, 1));
    assertThat(journal()).containsExactly(new GenesisEvent.AttestedTwice(twice(1)));

    restart();
    assertThat(accused().evidence().all()).containsExactly(twice(1));
    news(GenesisFetcher.NeedsPeers.class);
    FakePeer again = peer("again");
    news(GenesisFetcher.Progress.class);
    assertThat(says(again, Pairs.attestations(RIGHT, 1, 5)).agreed()).isTrue();
    serve(again, RIGHT);
    assertThat(news(GenesisFetcher.Verified.class).attestations())
        .containsExactlyInAnyOrderElementsOf(Pairs.attestations(RIGHT, 1, 5));
    assertThat(journal()).hasSize(2);
  }

  @Test
  void doubleAttestationDuringTheDownloadIsOnlyEvidence() {
    needsPeers();
    FakePeer peer = peer("honest");
    says(peer, Pairs.attestations(RIGHT, 1, 5));
    assertThat(says(peer, Pairs.attestations(WRONG, 5, 5)).agreed()).isTrue();
    assertThat(accused().evidence().all()).containsExactly(twice(5));
    verifiesFrom(peer);
  }

  @Test
  void journalsReportedDoubleAttestationsOnlyIfValid() {
    join();
    DoubleAttestation forged =
        new DoubleAttestation(Pairs.attestation(RIGHT, 3), Pairs.forged(WRONG, 3));
    fetcher.tell(new GenesisFetcher.Accuse(forged));
    fetcher.tell(new GenesisFetcher.Accuse(twice(2)));
    assertThat(accused().evidence().all()).containsExactly(twice(2));
    fetcher.tell(
        new GenesisFetcher.Accuse(new DoubleAttestation(twice(2).second(), twice(2).first())));
    fetcher.tell(new GenesisFetcher.Accuse(twice(4)));
    assertThat(accused().evidence().all()).containsExactly(twice(2), twice(4));
    restart();
    assertThat(accused().evidence().all()).containsExactly(twice(2), twice(4));
    assertThat(news(GenesisFetcher.Verified.class).source()).isEqualTo(GenesisSource.CACHE);
  }

  @Test
  void aPeerThatSendsAWrongFileIsLeftAndNotAskedAgainWhenItComesBack() {
    needsPeers();
    FakePeer byzantine = peer("byzantine");
    says(byzantine, Pairs.attestations(RIGHT, 1, 5));
    Cid asked = byzantine.hears(ParametersRequest.class).cid();
    byzantine.says(
        new GenesisMessage.ParametersResponse(asked, WRONG.alpha().parameters().canonical()));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).startsWith("parameters-wrong");
    peer("byzantine").isClosed(GoodbyeReason.MISBEHAVED);
    FakePeer honest = peer("honest");
    verifiesFrom(honest);
  }

  @Test
  void aSilentPeerCostsNothingWhileAnotherAnswers() {
    needsPeers();
    FakePeer silent = peer("silent");
    says(silent, Pairs.attestations(RIGHT, 1, 5));
    silent.hears(ParametersRequest.class);
    silent.hears(ParametersRequest.class);
    verifiesFrom(peer("other"));
    silent.hearsNothing();
  }

  @Test
  void theSecondFileIsTakenFromAnotherPeerWhenTheFirstHangsUp() {
    needsPeers();
    FakePeer first = peer("first");
    says(first, Pairs.attestations(RIGHT, 1, 5));
    serveOneFile(first, RIGHT);
    first.hangsUp();

    serveOneFile(peer("second"), RIGHT);

    assertThat(news(GenesisFetcher.Verified.class).pair()).isEqualTo(RIGHT);
  }

  @Test
  void rejectsADeltaThatNamesAnotherAlphaEvenIfAllGovernorsAttestIt() {
    GenesisPair rogue = new GenesisPair(RIGHT.alpha(), WRONG.delta());
    needsPeers();
    offers(rogue, 1, 7);
    String sentence = "";
    while (!sentence.startsWith("cannot use")) {
      sentence = news(GenesisFetcher.Progress.class).sentence();
    }
    assertThat(sentence).contains("found delta");
    assertThat(environment.home().genesisCache()).doesNotExist();
    assertThat(journal()).isEmpty();
  }

  @Test
  void anAcceptedGenesisRulesOutEveryOtherAfterItsCacheIsLost() throws IOException {
    join();
    actors.close();
    Files.delete(environment.home().genesisCache());
    live();
    news(GenesisFetcher.NeedsPeers.class);
    news(GenesisFetcher.Progress.class);
    assertThat(says(peer("old keys"), Pairs.attestations(WRONG, 1, 7)).agreed()).isFalse();
    offers(RIGHT, 1, 7);
    assertThat(news(GenesisFetcher.Verified.class).pair()).isEqualTo(RIGHT);
  }

  @Test
  void governorNeverAcceptsAPairOtherThanTheOneItAttested() {
    validator = Optional.of(Actors.pair(1));
    NodeEnvironment environment = Pairs.machine(home, Pairs.pins(RIGHT), validator);
    AttestationSlot.attest(environment.disk(), environment.home(), WRONG, Actors.pair(1));
    needsPeers();
    offers(RIGHT, 2, 6);
    assertThat(news(GenesisFetcher.Contradicted.class).reason()).contains("already attested");
    assertThat(journal()).isEmpty();
    assertThat(environment.home().genesisCache()).doesNotExist();
  }

  @Test
  void aMissingSignStateWhereTheChainWasWorkedOnIsASafetyStop() throws IOException {
    validator = Optional.of(Actors.pair(2));
    join();
    actors.close();
    Files.delete(
        environment
            .home()
            .signState(RIGHT.id().chain(ChainKind.DELTA), new ValidatorId(Actors.v(2))));
    live();
    assertThat(news(GenesisFetcher.Contradicted.class).reason()).contains("adn signer recover");
  }

  private static GenesisCache cache(HomeLayout layout) {
    return new GenesisCache(new FileDisk(), layout, any -> Optional.empty());
  }

  @Test
  void anImportedUpgradeIsNeitherAcceptedNorAttestedWithoutProof() {
    pinned = Pairs.successor(RIGHT, 7, 1);
    validator = Optional.of(Actors.pair(1));
    new GenesisCache(new FileDisk(), new HomeLayout(home), cached -> Optional.empty())
        .write(new CachedGenesis(pinned, List.of()));
    needsPeers();
    assertThat(journal()).isEmpty();
    assertThat(environment.home().attestation(pinned.id().network().number(), 1, Actors.v(1)))
        .doesNotExist();
  }
}
