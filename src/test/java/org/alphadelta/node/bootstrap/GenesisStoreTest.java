package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GenesisMessage.Attestations;
import org.alphadelta.protocol.wire.GenesisMessage.AttestationsRequest;
import org.alphadelta.protocol.wire.GenesisMessage.CertificatesRequest;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersRequest;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersResponse;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.genesis.SuppliedParameters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A genesis store that holds one pair of five governors and one public validator, among peers that
 * lie.
 */
@Tag("slow")
class GenesisStoreTest extends RestartedActorTest {
  private static final GenesisPair HELD = Pairs.testnet(Actors.committee(5, 1), 1000);
  private static final GenesisPair OTHER = Pairs.testnet(Actors.committee(5, 1), 999);
  private static final Bytes FILE = HELD.alpha().parameters().canonical();
  private static final Cid CID = Cid.ofContent(FILE);
  private static final Duration TICK = Duration.ofMillis(500);

  private NodeEnvironment environment;
  private TestProbe<GenesisStore.Notification> node;
  private TestProbe<Peers.Command> peers;
  private TestProbe<GenesisStore.Stored> stored;
  private TestProbe<GenesisFetcher.Command> contradictions;
  private ActorRef<GenesisStore.Command> genesisStore;

  @BeforeEach
  @Override
  protected void live() {
    environment = Pairs.observer(home, HELD);
    new ChainDirectory(environment.disk(), environment.home(), HELD.id()).createIfAbsent(HELD);
    actors = new ActorSystemRun(home);
    node = actors.probe();
    peers = actors.probe();
    stored = actors.probe();
    contradictions = actors.probe();
    genesisStore =
        actors.kit.spawn(
            GenesisStore.create(environment, peers.getRef(), node.getRef()), "genesis-store");
    peers.expectMessageClass(Peers.ServeGenesis.class);
    peers.expectMessage(new Peers.Explain(List.of()));
    genesisStore.tell(new GenesisStore.Subscribe(contradictions.getRef()));
    contradictions.expectMessage(new GenesisFetcher.Reconsider());
  }

  private FakePeer peer(String name) {
    return new FakePeer(actors, name, event -> genesisStore.tell(new GenesisStore.Event(event)))
        .connects();
  }

  private List<SignedAttestation> served(GenesisPair pair) {
    TestProbe<Optional<ServedGenesis>> requester = actors.probe();
    genesisStore.tell(new GenesisStore.Served(pair.id(), requester.getRef()));
    return requester.receiveMessage().map(ServedGenesis::attestations).orElse(List.of());
  }

  /** Waits until the attestations are served, which happens after their signatures are verified. */
  private void awaitServed(List<SignedAttestation> expected) {
    await().atMost(ActorSystemRun.PATIENCE).until(() -> served(HELD), expected::equals);
  }

  /** Waits until the store has handled all earlier messages, and then lets its timer fire. */
  private void tick() {
    assertThat(served(HELD)).isEmpty();
    actors.time.timePasses(TICK);
  }

  private void fetch(Cid cid) {
    genesisStore.tell(new GenesisStore.Fetch(cid, stored.getRef()));
  }

  private void hold(List<SignedAttestation> attestations) {
    genesisStore.tell(new GenesisStore.Hold(HELD, attestations));
  }

  @Test
  void aLyingPeersParametersAreNotStoredAndAnHonestPeersAre() {
    FakePeer byzantine = peer("byzantine");
    FakePeer honest = peer("honest");
    fetch(CID);
    assertThat(byzantine.hears(ParametersRequest.class).cid()).isEqualTo(CID);
    assertThat(honest.hears(ParametersRequest.class).cid()).isEqualTo(CID);
    honest.says(new ParametersResponse(CID, Bytes.EMPTY));
    byzantine.says(new ParametersResponse(CID, Bytes.utf8("something else")));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).contains("content id");
    assertThat(served(HELD)).isEmpty();
    assertThat(new ParameterStore(environment.disk(), environment.home()).list()).isEmpty();
    honest.says(new ParametersResponse(CID, FILE));
    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
    honest.says(new ParametersResponse(CID, FILE));
    stored.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void aForgedCertificateOfAHeldPairEndsTheConnection() {
    UpgradeCertificate unrelated = new Samples(1).of(UpgradeCertificate.class);
    FakePeer byzantine = peer("byzantine");
    hold(List.of());
    byzantine.hears(AttestationsRequest.class);
    byzantine.says(new GenesisMessage.Certificates(List.of(unrelated))).isHandled(1);
    byzantine.hearsNothing();
    assertThat(byzantine.chargedNanos.getAndSet(0)).isPositive();
    UpgradeCertificate genuine =
        Pairs.certificate(HELD, Pairs.successor(HELD, 5, 1000), 100, List.of(1, 2, 3, 4, 5));
    byzantine.says(
        new GenesisMessage.Certificates(List.of(Records.with(genuine, "yesVotes", List.of()))));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).contains("certificate");

    FakePeer honest = peer("honest");
    PeerMessage answer = new GenesisMessage.Certificates(List.of(genuine));
    honest.says(answer).says(answer);
    served(HELD);
    assertThat(honest.chargedNanos).hasValue(0);
    assertThat(byzantine.chargedNanos).hasValueGreaterThan(10 * Cost.CHECK.toNanos());
  }

  @Test
  void aFileThatItsFolderRefusesIsFetchedAgain() throws IOException {
    Path folder = Files.createFile(environment.home().parameters());
    FakePeer peer = peer("having");
    fetch(CID);
    peer.hears(ParametersRequest.class);
    peer.says(new ParametersResponse(CID, FILE)).isHandled(1);
    assertThat(environment.upkeep().failures())
        .map(Upkeep.Failure::task)
        .containsExactly(UpkeepTask.UPGRADE_FILES);

    Files.delete(folder);
    tick();
    tick();
    peer.hears(ParametersRequest.class);
    peer.says(new ParametersResponse(CID, FILE));

    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
  }

  @Test
  void aFileThatTheJournalNamesIsFetchedAgainWheneverItIsGoneOrCut() throws IOException {
    Path file = environment.home().parameters(CID);
    FakePeer peer = peer("having");
    genesisStore.tell(new GenesisStore.Keep(Map.of(CID, (long) FILE.length())));
    givesItBack(peer, file);
    Files.writeString(file, "{}");
    givesItBack(peer, file);
    actors.time.timePasses(TICK);
    peer.hearsNothing();
  }

  @Test
  void aFileThatWasStoredIsFetchedAgainThoughNobodyNeedsIt() throws IOException {
    TestProbe<CommandResult> operator = actors.probe();
    genesisStore.tell(
        new GenesisStore.Pin(HELD.alpha().parameters(), RequestDeadline.NEVER, operator.getRef()));
    operator.receiveMessage();
    Files.delete(environment.home().parameters(CID));
    givesItBack(peer("having"), environment.home().parameters(CID));
  }

  private void givesItBack(FakePeer peer, Path file) {
    actors.time.timePasses(TICK);
    assertThat(peer.hears(ParametersRequest.class).cid()).isEqualTo(CID);
    peer.says(new ParametersResponse(CID, FILE));
    assertThat(served(HELD)).isEmpty();
    assertThat(file).hasBinaryContent(FILE.toArray());
  }

  @Test
  void parametersNobodyAskedForAreNotStored() {
    peer("pushy").says(new ParametersResponse(CID, FILE));
    assertThat(served(HELD)).isEmpty();
    assertThat(new ParameterStore(environment.disk(), environment.home()).list()).isEmpty();
  }

  @Test
  void acknowledgesMessagesOfAClosedConnection() {
    FakePeer gone = peer("gone");
    gone.hangsUp();
    gone.says(new ParametersRequest(CID));
    gone.isHandled(1);
  }

  @Test
  void repeatsParameterRequestsUntilTheFileArrives() {
    FakePeer peer = peer("late");
    fetch(CID);
    peer.hears(ParametersRequest.class);
    peer.says(new ParametersResponse(CID, Bytes.EMPTY));
    tick();
    tick();
    peer.hears(ParametersRequest.class);
    peer.says(new ParametersResponse(CID, FILE));
    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
    actors.time.timePasses(TICK);
    peer.hearsNothing();
  }

  /**
   * Lets a peer send a parameter file that claims {@code named} accounts, and a tree with one
   * account.
   */
  private Bytes sendsAnAccount(FakePeer peer, int named) {
    Map<StatePart, StateChunk> chunks = new LinkedHashMap<>();
    Leaf account = Leaf.of(Actors.v(1).bytes(), new Account(5, 0).canonical());
    StateOutline outline = StatePartitioner.divide(List.of(account).iterator(), chunks::put);
    Hash tree = outline.root();
    Bytes file = HELD.alpha().parameters().with(new AccountsRoot(tree, named)).canonical();
    fetch(Cid.ofContent(file));
    peer.hears(ParametersRequest.class);
    peer.says(new ParametersResponse(Cid.ofContent(file), file));
    assertThat(peer.hears(StateMessage.OutlineRequest.class).tree()).isEqualTo(tree);
    stored.expectNoMessage(ActorSystemRun.SILENCE);
    peer.says(new StateMessage.OutlineResponse(tree, outline.canonical()));
    Hash part = peer.hears(StateMessage.ChunkRequest.class).part();
    Bytes chunk = chunks.values().iterator().next().canonical();
    peer.says(new StateMessage.ChunkResponse(tree, part, chunk));
    return file;
  }

  @Test
  void reportsAParameterFileOnlyOnceItsAccountsAreStored() {
    Bytes file = sendsAnAccount(peer("having"), 1);
    stored.expectMessage(new GenesisStore.Stored(Cid.ofContent(file), file.length()));
  }

  /** A second verification would request the deleted chunk. */
  @Test
  void verifiesInvalidAccountsOnlyOnce() {
    FakePeer peer = peer("having");
    GenesisParameters named =
        GenesisParameters.CODEC.decode(sendsAnAccount(peer, 2)).toOptional().orElseThrow();
    TestProbe<StateFetcher.Fetched> checked = actors.probe();
    genesisStore.tell(
        new GenesisStore.FetchState(
            new StateFetcher.Fetch(named.stored().orElseThrow(), checked.getRef())));
    assertThat(checked.receiveMessage().unusable()).isPresent();
    stored.expectNoMessage(ActorSystemRun.SILENCE);
    StateFiles state = new StateFiles(environment.disk(), environment.home().state());
    environment.disk().list(state.directory()).stream()
        .filter(name -> name.length() == 2 * Hash.LENGTH)
        .forEach(name -> environment.disk().delete(state.directory().resolve(name)));
    actors.time.timePasses(TICK);
    peer.hearsNothing();
  }

  @Test
  void servesAFileThatTheOperatorPinned() {
    TestProbe<CommandResult> operator = actors.probe();
    fetch(CID);
    genesisStore.tell(
        new GenesisStore.Pin(HELD.alpha().parameters(), RequestDeadline.NEVER, operator.getRef()));
    operator.expectMessage(new CommandResult.Accepted(CID.digest()));
    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
    FakePeer peer = peer("asking");
    peer.says(new ParametersRequest(CID));
    assertThat(peer.hears(ParametersResponse.class).content()).isEqualTo(FILE);
    fetch(CID);
    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
    peer.hearsNothing();
  }

  @Test
  void filesThatNobodyHasDoNotDelayAnother() {
    for (int i = 0; i < 100; i++) {
      fetch(Cid.ofContent(Bytes.utf8("other " + i)));
    }
    fetch(CID);
    peer("having").says(new ParametersResponse(CID, FILE));
    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
  }

  @Test
  void asksConnectedPeersForTheCertificateThatLeadsFromAHeldPair() {
    hold(List.of());
    FakePeer peer = peer("member");
    genesisStore.tell(new GenesisStore.FindSuccessor(HELD.id()));
    assertThat(peer.hears(CertificatesRequest.class))
        .isEqualTo(new CertificatesRequest(HELD.id().network(), HELD.id().generation()));
  }

  @Test
  void answersEachRequesterOnce() {
    TestProbe<GenesisStore.Stored> second = actors.probe();
    fetch(CID);
    fetch(CID);
    genesisStore.tell(new GenesisStore.Fetch(CID, second.getRef()));
    peer("answering").says(new ParametersResponse(CID, FILE));
    stored.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
    second.expectMessage(new GenesisStore.Stored(CID, FILE.length()));
    stored.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void aParameterFileIsNotStoredAfterTheDeadline() {
    TestProbe<CommandResult> operator = actors.probe();
    genesisStore.tell(
        new GenesisStore.Pin(
            HELD.alpha().parameters(), RequestDeadline.after(Duration.ZERO), operator.getRef()));
    operator.expectMessage(CommandResult.TOO_LATE);
  }

  private CommandResult pin(GenesisParameters file) {
    TestProbe<CommandResult> operator = actors.probe();
    genesisStore.tell(new GenesisStore.Pin(file, RequestDeadline.NEVER, operator.getRef()));
    return operator.receiveMessage();
  }

  private static GenesisParameters numberedFile(int number) {
    return Records.with(HELD.alpha().parameters(), "generation", number);
  }

  private Cid supply(int number) {
    assertThat(pin(numberedFile(number))).isInstanceOf(CommandResult.Accepted.class);
    return numberedFile(number).cid();
  }

  private void displaceSuppliedFiles() {
    IntStream.rangeClosed(1, SuppliedParameters.MAX_FILES).forEach(this::supply);
  }

  private void certify(GenesisPair target) {
    genesisStore.tell(
        new GenesisStore.Certified(
            List.of(Pairs.certificate(HELD, target, 100, List.of(1, 2, 3, 4, 5)))));
  }

  private void track(Cid... files) {
    TestProbe<GenesisStore.Report> governor = actors.probe();
    genesisStore.tell(
        new GenesisStore.Track(
            List.of(new GenesisStore.OpenProposal(CID.digest(), List.of(files), false)),
            Set.of(),
            HELD.id(),
            governor.getRef()));
  }

  private List<Cid> storedFiles() {
    served(HELD);
    return new ParameterStore(environment.disk(), environment.home()).list();
  }

  @Test
  void onlyTheNewestSuppliedFilesStayAlsoAfterARestart() {
    track();
    List<Cid> all = IntStream.rangeClosed(1, 13).mapToObj(this::supply).toList();
    List<Cid> expected = all.subList(all.size() - SuppliedParameters.MAX_FILES, all.size());
    supply(13);
    assertThat(storedFiles()).hasSameElementsAs(expected);

    actors.close();
    live();
    track();
    assertThat(storedFiles()).hasSameElementsAs(expected);
  }

  @Test
  void aDisplacedFileStaysWhileAProposalNeedsItAlsoDuringARestart() {
    Cid proposed = supply(101);
    track(proposed);
    displaceSuppliedFiles();
    assertThat(storedFiles()).contains(proposed);

    actors.close();
    live();
    assertThat(pin(numberedFile(102))).isInstanceOf(CommandResult.Refused.class);
    track(proposed, numberedFile(1).cid());
    supply(102);
    assertThat(storedFiles()).contains(proposed, numberedFile(1).cid());

    track();
    assertThat(storedFiles()).hasSize(SuppliedParameters.MAX_FILES).doesNotContain(proposed);
  }

  /** This is the order of 'adn upgrade follow', after which a handover may take long. */
  @Test
  void aDisplacedFileStaysIfAChainOrACertificateNamesIt() {
    GenesisPair target = Pairs.successor(HELD, 5, 1000);
    track();
    pin(HELD.alpha().parameters());
    pin(target.alpha().parameters());
    hold(List.of());
    certify(target);
    displaceSuppliedFiles();
    assertThat(storedFiles()).contains(CID, target.alpha().parameters().cid());
  }

  @Test
  void suppliedFilesDoNotKeepOutThoseOfACertifiedUpgrade() {
    GenesisPair target = Pairs.successor(HELD, 5, 1000);
    displaceSuppliedFiles();
    certify(target);
    assertThat(pin(target.delta().parameters())).isInstanceOf(CommandResult.Accepted.class);
  }

  @Test
  void parametersFromWhichNoChainCanStartAreNotStored() {
    assertThat(pin(Records.with(numberedFile(1), "deltaMinAlphaBlocks", Long.MAX_VALUE)))
        .isInstanceOf(CommandResult.Refused.class);
    assertThat(storedFiles()).isEmpty();
  }

  @Test
  void aSuppliedFileThatCannotBeWrittenIsRefusedAndDoesNotStopTheNode() throws IOException {
    Path folder = Files.createFile(environment.home().parameters());
    TestProbe<CommandResult> operator = actors.probe();
    genesisStore.tell(
        new GenesisStore.Pin(HELD.alpha().parameters(), RequestDeadline.NEVER, operator.getRef()));
    assertThat(operator.expectMessageClass(CommandResult.Refused.class).code())
        .isEqualTo(CommandResult.NOT_READY);

    Files.delete(folder);
    supply(1);
  }

  @Test
  void keepsOnlyValidAttestationsOfAHeldPairsGovernors() {
    hold(List.of());
    FakePeer peer = peer("mixed");
    SignedAttestation good = Pairs.attestation(HELD, 2);
    peer.says(
        attestations(
            Pairs.attestation(HELD, 6),
            Pairs.attestation(HELD, 9),
            Pairs.attestation(OTHER, 1),
            good,
            Pairs.forged(HELD, 3)));
    awaitServed(List.of(good));
    assertThat(served(OTHER)).isEmpty();
  }

  @Test
  void reportsADoubleAttestationAndGossipsBothHalvesOnceJournaled() {
    hold(Pairs.attestations(HELD, 1, 2));
    FakePeer from = peer("from");
    FakePeer other = peer("other");
    from.hears(AttestationsRequest.class);
    other.hears(AttestationsRequest.class);
    from.says(attestations(Pairs.attestation(OTHER, 1)));
    DoubleAttestation found =
        new DoubleAttestation(Pairs.attestation(HELD, 1), Pairs.attestation(OTHER, 1));
    contradictions.expectMessage(new GenesisFetcher.Accuse(found));
    other.hearsNothing();
    genesisStore.tell(new GenesisStore.Contradicted(new DoubleAttestations(List.of(found))));
    assertThat(other.hears(Attestations.class).attestations()).containsExactly(found.first());
    assertThat(other.hears(Attestations.class).attestations()).containsExactly(found.second());
    genesisStore.tell(new GenesisStore.Contradicted(new DoubleAttestations(List.of(found))));
    from.says(attestations(Pairs.attestation(OTHER, 1)));
    assertThat(served(HELD)).containsExactlyInAnyOrderElementsOf(Pairs.attestations(HELD, 1, 2));
    contradictions.expectNoMessage(ActorSystemRun.SILENCE);
    other.hearsNothing();
  }

  @Test
  void gossipsANewAttestationOnceAndNotToItsSender() {
    hold(List.of());
    assertThat(served(HELD)).isEmpty();
    FakePeer from = peer("from");
    FakePeer other = peer("other");
    from.hears(AttestationsRequest.class);
    other.hears(AttestationsRequest.class);
    Attestations word = new Attestations(Pairs.attestations(HELD, 1, 1));
    from.says(word);
    assertThat(other.hears(Attestations.class)).isEqualTo(word);
    other.says(word);
    from.says(word);
    assertThat(served(HELD)).hasSize(1);
    from.hearsNothing();
    other.hearsNothing();
  }

  @Test
  void repeatsItsRequestUntilItHasEnoughAttestations() {
    hold(Pairs.attestations(HELD, 1, 3));
    FakePeer peer = peer("peer");
    peer.hears(AttestationsRequest.class);
    awaitRepetition();
    peer.hears(AttestationsRequest.class);
    peer.says(new Attestations(Pairs.attestations(HELD, 4, 4)));
    await().atMost(ActorSystemRun.PATIENCE).until(() -> served(HELD).size() == 4);
    awaitRepetition();
    peer.hearsNothing();
  }

  private void awaitRepetition() {
    for (int i = 0; i < GenesisGossip.REPEAT_TICKS; i++) {
      actors.time.timePasses(TICK);
      assertThat(served(HELD)).isNotEmpty();
    }
  }

  @Test
  void servesOnlyAttestationsOfTheRequestedGeneration() {
    hold(Pairs.attestations(HELD, 1, 4));
    FakePeer peer = peer("joiner");
    peer.hears(AttestationsRequest.class);
    peer.says(new AttestationsRequest(NetworkId.TESTNET, 1));
    peer.says(new AttestationsRequest(NetworkId.TESTNET, 0));
    assertThat(peer.reads(Attestations.class)).isEqualTo(attestations());
    Attestations served = peer.reads(Attestations.class);
    assertThat(served.attestations()).hasSize(4);
    assertThat(served.headers()).containsExactly(HELD.alpha().header(), HELD.delta().header());
    peer.hearsNothing();
  }

  @Test
  void anUpgradesAttestationIsAddedToAPairThatIsHeld() {
    hold(List.of());
    assertThat(served(HELD)).isEmpty();
    hold(Pairs.attestations(HELD, 1, 1));
    assertThat(served(HELD)).containsExactly(Pairs.attestation(HELD, 1));
  }

  @Test
  void attestationsSurviveARestart() {
    hold(Pairs.attestations(HELD, 1, 3));
    assertThat(served(HELD)).hasSize(3);
    restart();
    hold(List.of());
    assertThat(served(HELD)).hasSize(3);
  }

  @Test
  void servesTheFilesOfAHeldPairAndNothingOfAnother() {
    hold(List.of());
    FakePeer peer = peer("joiner");
    for (ChainKind kind : ChainKind.values()) {
      assertThat(file(peer, HELD, kind)).isEqualTo(HELD.of(kind).parameters().canonical());
      assertThat(file(peer, OTHER, kind)).isEqualTo(Bytes.EMPTY);
    }
  }

  private static Bytes file(FakePeer peer, GenesisPair pair, ChainKind kind) {
    peer.says(new ParametersRequest(pair.of(kind).parameters().cid()));
    return peer.reads(ParametersResponse.class).content();
  }

  @Test
  void aPeerGetsItsNextAnswerWhenTheLastOneHasLeftAndOthersDoNotWaitForIt() {
    hold(List.of());
    FakePeer greedy = peer("greedy");
    for (int i = 0; i < 100; i++) {
      greedy.says(new ParametersRequest(CID));
    }
    Runnable left = greedy.takesLater(ParametersResponse.class);
    FakePeer joiner = peer("joiner");
    for (int i = 0; i < 2; i++) {
      assertThat(file(joiner, HELD, ChainKind.ALPHA).isEmpty()).isFalse();
    }
    greedy.hearsNothing();
    greedy.says(new ParametersRequest(CID));
    greedy.isHandled(0); // no request is acknowledged yet
    left.run();
    greedy.takesLater(ParametersResponse.class);
    greedy.isHandled(1);
  }

  @Test
  void aForgedAttestationEndsTheConnection() {
    hold(List.of());
    FakePeer forger = peer("forger");
    forger.says(attestations(Pairs.forged(HELD, 3)));
    assertThat(forger.isClosed(GoodbyeReason.MISBEHAVED)).contains("signature");
    assertThat(served(HELD)).isEmpty();
  }

  @Test
  void aFileThatCannotBeReadIsNotServedAndEndsNothing() throws IOException {
    Files.createDirectories(environment.home().parameters(CID));
    assertThat(file(peer("peer"), HELD, ChainKind.ALPHA)).isEqualTo(Bytes.EMPTY);
  }

  private static Attestations attestations(SignedAttestation... signed) {
    return new Attestations(List.of(signed));
  }
}
