package org.alphadelta.node.bootstrap;

import static org.alphadelta.node.bootstrap.Generations.FIRST;
import static org.alphadelta.node.bootstrap.Generations.ONE;
import static org.alphadelta.node.bootstrap.Generations.RIVAL;
import static org.alphadelta.node.bootstrap.Generations.SECOND;
import static org.alphadelta.node.bootstrap.Generations.THIRD;
import static org.alphadelta.node.bootstrap.Generations.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.wire.GenesisMessage.AttestationsRequest;
import org.alphadelta.protocol.wire.GenesisMessage.CertificatesRequest;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersRequest;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.HomeStates;
import org.junit.jupiter.api.Test;

/**
 * Tests a joining node whose pin file is two upgrades old, with a real fetcher and store. Its peers
 * reveal or conceal the later generations.
 */
class SuccessionJoinTest extends RestartedActorTest {

  private boolean follows = true;
  private Pins pins = Pairs.pins(FIRST);
  private Optional<Signer> validator = Optional.empty();
  private NodeEnvironment environment;
  private TestProbe<GenesisFetcher.Notification> node;
  private TestProbe<GenesisStore.Notification> alarms;
  private ActorRef<GenesisFetcher.Command> fetcher;
  private ActorRef<GenesisStore.Command> store;

  @Override
  protected void live() {
    environment = Pairs.machine(home, pins, validator);
    actors = new ActorSystemRun(home);
    node = actors.probe();
    alarms = actors.probe();
    ActorRef<Peers.Command> peers = actors.<Peers.Command>probe().getRef();
    store = actors.kit.spawn(GenesisStore.create(environment, peers, alarms.getRef()), "store");
    fetcher =
        actors.kit.spawn(
            GenesisFetcher.create(
                new GenesisFetcher.Joiner(
                    environment,
                    new FollowRule(follows, Optional.empty(), network -> true, false),
                    GenesisFetcher.Start.GENESIS,
                    0),
                ActorSystemRun.journaling(),
                new GenesisFetcher.Links(
                    node.getRef(), peers, UnopposedPolls.before(actors, store))),
            "genesis");
  }

  private void searches() {
    live();
    next(GenesisFetcher.NeedsPeers.class);
  }

  private FakePeer peer(String name) {
    return new FakePeer(actors, name, event -> fetcher.tell(new GenesisFetcher.Event(event)))
        .connects();
  }

  /** Answers the next requests about a generation, in order. */
  private void tells(FakePeer peer, GenesisPair pair, UpgradeCertificate... successors) {
    while (peer.hears(CertificatesRequest.class).generation() != pair.id().generation()) {
      // the earlier certificates are already known
    }
    TestProbe<Optional<ServedGenesis>> handled = actors.probe();
    store.tell(new GenesisStore.Certified(Arrays.asList(successors)));
    store.tell(new GenesisStore.Served(pair.id(), handled.getRef()));
    handled.receiveMessage();
    if (follows && successors.length > 0) {
      return;
    }
    peer.hears(AttestationsRequest.class);
    peer.says(
        Pairs.offer(
            pair, Pairs.attestations(pair, 1, pair.committee().keys(Role.GOVERNOR).size())));
  }

  private static void serve(FakePeer peer, GenesisPair pair) {
    for (ChainKind kind : ChainKind.values()) {
      ParametersRequest ask = peer.hears(ParametersRequest.class);
      assertThat(ask.cid()).isEqualTo(pair.of(kind).parameters().cid());
      peer.says(Pairs.file(pair, ask));
    }
  }

  private GenesisStore.Notification alarm() {
    GenesisStore.Notification next = alarms.receiveMessage();
    return next instanceof GenesisStore.Serving ? alarm() : next;
  }

  private <T extends GenesisFetcher.Notification> T next(Class<T> type) {
    while (true) {
      GenesisFetcher.Notification notification = node.receiveMessage();
      if (type.isInstance(notification)) {
        return type.cast(notification);
      }
      assertThat(notification).isNotInstanceOf(GenesisFetcher.Verified.class);
    }
  }

  private List<UpgradeCertificate> kept() {
    return new CertificateStore(environment.disk(), environment.home()).readAll();
  }

  @Test
  void joinsTheNewestGenerationThatCertificatesProveAndComesUpThereAgain() {
    searches();
    FakePeer honest = peer("honest");
    tells(honest, FIRST, ONE);
    tells(honest, SECOND, TWO);
    tells(honest, THIRD);
    serve(honest, THIRD);
    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(THIRD);
    assertThat(kept()).containsExactlyInAnyOrder(ONE, TWO);

    restart();
    GenesisFetcher.Verified again = next(GenesisFetcher.Verified.class);
    assertThat(again.pair()).isEqualTo(THIRD);
    assertThat(again.source()).isEqualTo(GenesisSource.CACHE);
  }

  @Test
  void aMachineAddedAfterAnUpgradeNeedsNoEarlierGenesisAsTheHolder() {
    searches();
    FakePeer honest = peer("honest");
    tells(honest, FIRST, ONE);
    tells(honest, SECOND);
    serve(honest, SECOND);
    next(GenesisFetcher.Verified.class);
    new ChainDirectory(environment.disk(), environment.home(), SECOND.id()).createIfAbsent(SECOND);

    validator = Optional.of(Actors.pair(1));
    HomeStates states = Pairs.machine(home, pins, validator).signStates().orElseThrow();
    assertThat(states.tryCreate(FIRST.id(), false) && states.tryCreate(SECOND.id(), false))
        .isTrue();
    restart();

    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(SECOND);
  }

  @Test
  void stopsIfANewPinRulesOutTheUpgradeThatItHasFollowed() {
    searches();
    FakePeer oldKeys = peer("old-keys");
    tells(oldKeys, FIRST, ONE);
    tells(oldKeys, SECOND);
    serve(oldKeys, SECOND);
    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(SECOND);

    History neverSplit = History.of(FIRST.id().chain(ChainKind.ALPHA));
    pins =
        pins.withBlocks(
            Map.of(ChainKind.ALPHA, BlockPin.of(neverSplit, 1_000_000, FIRST.id().delta())));
    restart();
    assertThat(node.expectMessageClass(GenesisFetcher.Contradicted.class).toString())
        .contains(SECOND.id().toString(), "pin-contradicted", "a new home");
  }

  @Test
  void staysOnThePinnedGenerationIfConfiguredAndKeepsTheCertificate() {
    follows = false;
    searches();
    FakePeer honest = peer("honest");
    tells(honest, FIRST, ONE);
    serve(honest, FIRST);
    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(FIRST);
    assertThat(kept()).containsExactly(ONE);
  }

  @Test
  void aNewerCertificateBeatsAnOlderCacheWhenItComesAndAtTheNextStart() {
    searches();
    FakePeer concealing = peer("concealing");
    tells(concealing, FIRST);
    serve(concealing, FIRST);
    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(FIRST);

    store.tell(new GenesisStore.Certified(List.of(ONE)));
    next(GenesisFetcher.NeedsPeers.class);
    restart();
    assertThat(next(GenesisFetcher.NeedsPeers.class).why()).contains("testnet g0");
    FakePeer honest = peer("honest");
    tells(honest, SECOND);
    serve(honest, SECOND);
    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(SECOND);

    store.tell(new GenesisStore.Certified(List.of(TWO)));
    tells(honest, THIRD);
    serve(honest, THIRD);
    assertThat(next(GenesisFetcher.Verified.class).pair()).isEqualTo(THIRD);
  }

  @Test
  void followsACertificateOnlyWhenItIsDurable() throws IOException {
    searches();
    FakePeer concealing = peer("concealing");
    tells(concealing, FIRST);
    serve(concealing, FIRST);
    next(GenesisFetcher.Verified.class);
    new ChainPointer(environment.disk(), environment.home()).pointAt(FIRST.id());
    Files.createDirectories(environment.home().signing());
    Path folder = Files.createFile(environment.home().certificates());
    TestProbe<GenesisStore.CertificatesHeld> follower = actors.probe();

    store.tell(new GenesisStore.Certified(List.of(ONE)));
    store.tell(new GenesisStore.FollowCertificates(follower.getRef()));
    assertThat(follower.receiveMessage().certificates()).isEmpty();
    Files.delete(folder);
    actors.time.timePasses(Duration.ofSeconds(1));

    assertThat(next(GenesisFetcher.NeedsPeers.class).why()).contains("certificates lead to");
    assertThat(kept()).containsExactly(ONE);
  }

  @Test
  void joinerNeverIgnoresACertificateThatItCannotWrite() throws IOException {
    searches();
    Files.createDirectories(environment.home().signing());
    Files.createFile(environment.home().certificates());

    store.tell(new GenesisStore.Certified(List.of(ONE)));

    actors.probe().expectTerminated(store, ActorSystemRun.PATIENCE);
  }

  @Test
  void neverChoosesBetweenTwoCertificatesThatContradictEachOther() {
    searches();
    FakePeer twofold = peer("twofold");
    tells(twofold, FIRST, ONE, RIVAL);
    assertThat(alarm())
        .isInstanceOfSatisfying(
            GenesisStore.CertificatesContradict.class,
            stop ->
                assertThat(stop.reason())
                    .contains(ONE.activation().hash().hex(), RIVAL.activation().hash().hex()));
    assertThat(kept()).containsExactlyInAnyOrder(ONE, RIVAL);
  }

  @Test
  void findsAContradictionToTheCertificateThatItHasFollowed() {
    new CertificateStore(new FileDisk(), new HomeLayout(home)).save(RIVAL);
    searches();
    tells(peer("honest"), FIRST, ONE);
    assertThat(alarm()).isInstanceOf(GenesisStore.CertificatesContradict.class);
  }

  @Test
  void anotherPairThanTheCertifiedOneIsRuledOutWhoeverAttestsIt() {
    searches();
    FakePeer peer = peer("turned");
    tells(peer, FIRST, ONE);
    tells(peer, Pairs.successor(FIRST, 3, 999));
    String sentence = "";
    while (!sentence.contains("not the trusted genesis")) {
      sentence = next(GenesisFetcher.Progress.class).sentence();
    }
    peer.says(Pairs.offer(SECOND, Pairs.attestations(SECOND, 1, 3)));
    serve(peer, SECOND);
  }
}
