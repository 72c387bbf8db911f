package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.bootstrap.GenesisStore.OpenProposal;
import org.alphadelta.node.ipfs.FakeGateway;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.node.runtime.RestartedActorTest;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.protocol.wire.WireMessage;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.genesis.ParameterStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A genesis store with a budget of 4 MiB, and one peer that serves the files of proposals. */
class ProposalFilesIT extends RestartedActorTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final Map<Cid, Bytes> files = new ConcurrentHashMap<>();
  private final Map<Hash, Bytes> outlines = new ConcurrentHashMap<>();
  private final Map<Hash, Bytes> chunks = new ConcurrentHashMap<>();
  private final List<WireMessage> asked = new CopyOnWriteArrayList<>();
  private final Set<Cid> stored = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean diskIsFull = new AtomicBoolean();
  private volatile Map<Hash, Rejection> obstacles = Map.of();
  private Gateways gateways = Gateways.NONE;
  private NodeEnvironment environment;
  private ActorRef<GenesisStore.Command> store;
  private ActorRef<GenesisStore.Report> governor;

  @BeforeEach
  @Override
  protected void live() {
    environment =
        Pairs.observer(home, PAIR)
            .withSettings(new ProposalBudget(4, diskIsFull::get), gateways, 0);
    actors = new ActorSystemRun(home);
    stored.clear();
    ActorRef<GenesisStore.Command> started =
        actors.kit.spawn(
            GenesisStore.create(
                environment,
                actors.<Peers.Command>probe().getRef(),
                actors.<GenesisStore.Notification>probe().getRef()));
    store = started;
    governor =
        actors.kit.spawn(
            Behaviors.receiveMessage(
                report -> {
                  switch (report) {
                    case GenesisStore.Stored file -> stored.add(file.cid());
                    case GenesisStore.Obstacles now -> obstacles = now.byProposal();
                  }
                  return Behaviors.same();
                }));
    List<PeerConnection> connection = new CopyOnWriteArrayList<>();
    ActorRef<Peer.Command> peer =
        actors.kit.spawn(
            Behaviors.receiveMessage(
                command -> {
                  if (command instanceof Peer.Send send) {
                    answer(send.frame().message())
                        .map(
                            answer ->
                                new PeerConnection.Received(connection.getFirst(), answer, 0, 0))
                        .ifPresent(received -> started.tell(new GenesisStore.Event(received)));
                  }
                  return Behaviors.same();
                }));
    connection.add(FakePeer.connection(peer, "proposer", PeerClass.MEMBER));
    store.tell(new GenesisStore.Event(new PeerConnection.Opened(connection.getFirst())));
  }

  private Optional<PeerMessage> answer(WireMessage request) {
    asked.add(request);
    return Optional.ofNullable(
        switch (request) {
          case GenesisMessage.ParametersRequest(Cid cid) ->
              new GenesisMessage.ParametersResponse(cid, files.getOrDefault(cid, Bytes.EMPTY));
          case StateMessage.OutlineRequest(Hash tree) ->
              new StateMessage.OutlineResponse(tree, outlines.getOrDefault(tree, Bytes.EMPTY));
          case StateMessage.ChunkRequest(Hash tree, Hash part) ->
              new StateMessage.ChunkResponse(tree, part, chunks.getOrDefault(part, Bytes.EMPTY));
          default -> null;
        });
  }

  private static Hash hash(Object name) {
    return Sha256.plain(Bytes.utf8(name.toString()));
  }

  private static Leaf account(int number, long balance) {
    return Leaf.of(hash(number).bytes(), new Account(balance, 0).canonical());
  }

  /** Lets the peer serve a tree, and returns its root. */
  private Hash serve(int leaves, IntFunction<Leaf> leaf) {
    StateOutline outline =
        StatePartitioner.divide(
            IntStream.range(0, leaves)
                .mapToObj(leaf)
                .sorted(Comparator.comparing(Leaf::path))
                .iterator(),
            (part, chunk) -> chunks.put(part.hash(), chunk.canonical()));
    outlines.put(outline.root(), outline.canonical());
    return outline.root();
  }

  private Hash serveAccounts(int count, long balance) {
    return serve(count, number -> account(number, balance));
  }

  /** Returns a proposal whose files the peer serves and that names these accounts. */
  private OpenProposal proposal(Hash root, long count) {
    List<Cid> cids = new ArrayList<>();
    for (var genesis : List.of(PAIR.alpha(), PAIR.delta())) {
      Bytes file = genesis.parameters().with(new AccountsRoot(root, count)).canonical();
      cids.add(Cid.ofContent(file));
      files.put(cids.getLast(), file);
    }
    return new OpenProposal(hash(cids), cids, false);
  }

  private void open(OpenProposal... proposals) {
    store.tell(new GenesisStore.Track(List.of(proposals), Set.of(), PAIR.id(), governor));
  }

  /** Lets time pass for the actors until the condition holds. */
  private void until(BooleanSupplier condition) {
    await()
        .atMost(ActorSystemRun.PATIENCE)
        .pollInterval(Duration.ofMillis(5))
        .until(
            () -> {
              actors.time.timePasses(Duration.ofMillis(100));
              return condition.getAsBoolean();
            });
  }

  private void awaitStored(OpenProposal proposal) {
    until(() -> stored.containsAll(proposal.files()));
  }

  private Rejection awaitObstacle(OpenProposal proposal, String code) {
    until(() -> isRefused(proposal, code));
    return obstacles.get(proposal.id());
  }

  /** Waits without letting time pass, so that no request is repeated. */
  private void awaitUnusable(OpenProposal proposal) {
    await().atMost(ActorSystemRun.PATIENCE).until(() -> isRefused(proposal, "proposal-unusable"));
  }

  private boolean isRefused(OpenProposal proposal, String code) {
    Rejection why = obstacles.get(proposal.id());
    return why != null && why.code().equals(code);
  }

  private List<String> onDisk() {
    return Stream.of(environment.home().parameters(), environment.home().state())
        .flatMap(directory -> environment.disk().list(directory).stream())
        .toList();
  }

  private long chunksAsked() {
    return asked.stream().filter(StateMessage.ChunkRequest.class::isInstance).count();
  }

  private StateFiles state() {
    return new StateFiles(environment.disk(), environment.home().state());
  }

  private boolean has(Hash root, long count) {
    return state().hasValidatedAccounts(new AccountsRoot(root, count));
  }

  @Test
  void filesFromAGatewayHaveTheSameBudgetAndAreDeletedLikewise() throws IOException {
    OpenProposal large = proposal(hash("large"), 40_000);
    try (FakeGateway byzantine = FakeGateway.lying();
        FakeGateway honest = FakeGateway.serving(files.values().toArray(Bytes[]::new))) {
      files.clear();
      gateways = FakeGateway.client(byzantine, honest);
      restart();

      open(large);

      awaitObstacle(large, "proposal-over-budget");
      assertThat(byzantine.requests()).hasSize(2);
      open();
      until(() -> onDisk().isEmpty());
    }
  }

  /** A swap that lacks a file sends {@code Fetch}, also before a handover. */
  @Test
  void aBlockedSwapGetsItsFileWhileOtherSearchesHang() throws IOException {
    Bytes file = PAIR.alpha().parameters().canonical();
    Cid cid = Cid.ofContent(file);
    try (FakeGateway gateway =
        new FakeGateway(
            (request, out) -> {
              if (request.contains(cid.toString())) {
                FakeGateway.response(200, "", file).answer(request, out);
              }
            })) {
      gateways = FakeGateway.client(gateway);
      restart();
      open(
          IntStream.range(0, 10)
              .mapToObj(n -> new OpenProposal(hash(n), List.of(new Cid(hash(n))), false))
              .toArray(OpenProposal[]::new));
      until(() -> gateway.requests().size() >= GatewayRequests.SLOTS);

      store.tell(new GenesisStore.Fetch(cid, governor.narrow()));

      until(() -> stored.contains(cid));
      open();
      until(() -> gateway.openConnections() == 0);
    }
  }

  @Test
  void aTreeOfJunkEndsAtItsFirstChunkAndLeavesNothing() {
    Hash junk = serve(20, n -> Leaf.of(Bytes.utf8("junk " + n), Bytes.of(new byte[100_000])));
    OpenProposal proposal = proposal(junk, 30_000);

    open(proposal);
    awaitUnusable(proposal);

    assertThat(chunksAsked()).isOne();
    until(() -> environment.disk().list(state().directory()).isEmpty());
    open();
    until(() -> onDisk().isEmpty());
  }

  @Test
  void aLargeTreeThatClaimsToBeOneAccountEndsAtItsOutline() {
    OpenProposal proposal = proposal(serveWideTree(), 1);

    open(proposal);
    awaitUnusable(proposal);

    assertThat(chunksAsked()).isZero();
  }

  @Test
  void aTreeWithMoreAccountsThanDeclaredEndsAtTheDeclaredSize() {
    Hash root = serveAccounts(6_000, 1);
    OpenProposal proposal = proposal(root, 10);

    open(proposal);
    awaitUnusable(proposal);

    assertThat(chunksAsked()).isOne();
  }

  @Test
  void treesThatNobodyHasDoNotDelayAnotherProposal() {
    List<OpenProposal> all = new ArrayList<>();
    IntStream.range(0, 10).forEach(n -> all.add(proposal(hash(n), 5)));
    open(all.toArray(OpenProposal[]::new));
    all.forEach(proposal -> awaitObstacle(proposal, "accounts-missing"));
    all.add(proposal(serveAccounts(3, 1), 3));

    open(all.toArray(OpenProposal[]::new));

    awaitStored(all.getLast());
  }

  @Test
  void deletesNothingUntilTheGovernorHasCaughtUp() {
    OpenProposal small = proposal(serveAccounts(3, 1), 3);
    OpenProposal large = proposal(hash("large"), 40_000);
    GenesisPairId later = Pairs.successor(PAIR, 3, 1000).id();
    store.tell(new GenesisStore.Track(List.of(small, large), Set.of(), later, governor));
    awaitStored(small);
    awaitObstacle(large, "proposal-over-budget");

    store.tell(new GenesisStore.Track(List.of(), Set.of(), PAIR.id(), governor));
    TestProbe<Optional<ServedGenesis>> handled = actors.probe();
    store.tell(new GenesisStore.Served(PAIR.id(), handled.getRef()));
    handled.receiveMessage();
    assertThat(onDisk()).isNotEmpty();

    store.tell(new GenesisStore.Track(List.of(), Set.of(), later, governor));
    until(() -> onDisk().isEmpty());
  }

  @Test
  void aClosedProposalCausesNoMoreRequests() {
    OpenProposal closed = proposal(hash("nobody has it"), 5);
    OpenProposal unknown =
        new OpenProposal(hash(1), List.of(new Cid(hash(2)), new Cid(hash(3))), false);
    open(closed, unknown);
    awaitObstacle(closed, "accounts-missing");
    OpenProposal next = proposal(hash("next"), 5);
    PeerMessage expected = new StateMessage.OutlineRequest(hash("next"));

    open(next);
    until(() -> asked.contains(expected));
    asked.clear();
    until(() -> asked.size() >= 3);

    assertThat(asked).containsOnly(expected);
  }

  /** The outline has more parts than 500 accounts allow, so the false claim never ends. */
  @Test
  void aWideOutlineIsNotStoredAndAFalseCountDoesNotBlockTheTrueOne() {
    Hash root = serveWideTree();
    OpenProposal tooFew = proposal(root, 500);
    OpenProposal other = proposal(serveAccounts(3, 1), 3);
    open(tooFew);
    until(() -> asked.contains(new StateMessage.OutlineRequest(root)));
    open(tooFew, other);
    awaitStored(other);
    assertThat(askedForChunkOf(root)).isFalse();
    OpenProposal enough = proposal(root, 30_000);

    open(tooFew, enough);

    until(() -> askedForChunkOf(root));
  }

  private Hash serveWideTree() {
    for (int leaves = 45; ; leaves += 3) {
      Hash root = serve(leaves, n -> Leaf.of(Bytes.utf8("junk " + n), Bytes.of(new byte[100_000])));
      if (StateOutline.CODEC.decode(outlines.get(root)).orThrow().parts().size() > 64) {
        return root;
      }
    }
  }

  private boolean askedForChunkOf(Hash root) {
    return asked.stream()
        .anyMatch(
            one -> one instanceof StateMessage.ChunkRequest chunk && chunk.tree().equals(root));
  }

  @Test
  void accountsBeyondTheBudgetAreRequestedOnlyAfterAYes() {
    OpenProposal large = proposal(hash("large"), 40_000);
    OpenProposal endless = proposal(hash("endless"), Long.MAX_VALUE);

    open(large, endless);

    assertThat(awaitObstacle(large, "proposal-over-budget").message())
        .contains("40000", "5 MiB", "4 MiB", "adn.governance.proposal-mib");
    awaitObstacle(endless, "proposal-over-budget");
    assertThat(asked).noneMatch(StateMessage.class::isInstance);
    diskIsFull.set(true);
    open(new OpenProposal(large.id(), large.files(), true));
    until(() -> asked.contains(new StateMessage.OutlineRequest(hash("large"))));
  }

  @Test
  void aDownloadPausesWhileTheDiskIsShortOfSpace() {
    diskIsFull.set(true);
    OpenProposal proposal = proposal(serveAccounts(3, 1), 3);

    open(proposal);

    awaitObstacle(proposal, "proposal-over-budget");
    assertThat(asked).noneMatch(StateMessage.class::isInstance);
    diskIsFull.set(false);
    awaitStored(proposal);
  }

  @Test
  void theFilesOfAProposalThatClosedWhileTheNodeWasDownAreDeleted() {
    Hash root = serveAccounts(3, 1);
    OpenProposal proposal = proposal(root, 3);
    open(proposal);
    awaitStored(proposal);
    restart();
    files.clear();
    outlines.clear();
    open(proposal);
    awaitStored(proposal);
    StatePart part = state().readOutline(root).orElseThrow().parts().getFirst();
    environment.disk().create(state().directory().resolve(part.hash().hex() + ".new")).close();
    restart();

    open();

    until(() -> onDisk().isEmpty());
  }

  @Test
  void approvedSharedAndSuppliedFilesStay() {
    List<Hash> roots =
        IntStream.range(1, 5).mapToObj(balance -> serveAccounts(3, balance)).toList();
    OpenProposal approved = proposal(roots.get(0), 3);
    OpenProposal shared = proposal(roots.get(1), 3);
    OpenProposal supplied = proposal(roots.get(2), 3);
    OpenProposal withdrawn = proposal(roots.get(3), 3);
    OpenProposal sharing = new OpenProposal(hash("sharing"), shared.files(), false);
    open(approved, shared, supplied, withdrawn, sharing);
    List.of(approved, shared, supplied, withdrawn).forEach(this::awaitStored);
    TestProbe<CommandResult> operator = actors.probe();
    supplied
        .files()
        .forEach(
            cid ->
                store.tell(
                    new GenesisStore.Pin(
                        GenesisParameters.CODEC.decode(files.get(cid)).orThrow(),
                        RequestDeadline.NEVER,
                        operator.getRef())));
    operator.receiveSeveralMessages(2);
    state().markPermanent(roots.get(2));
    OpenProposal lying = proposal(roots.get(2), 2);
    open(approved, shared, withdrawn, sharing, lying);
    awaitObstacle(lying, "proposal-unusable");
    files.clear();
    outlines.clear();

    store.tell(
        new GenesisStore.Track(
            List.of(sharing), Set.copyOf(approved.files()), PAIR.id(), governor));

    ParameterStore parameters = new ParameterStore(environment.disk(), environment.home());
    until(
        () ->
            state().listProposalOnlyTrees().equals(List.of(roots.get(1)))
                && parameters.listProposalOnlyFiles().size() == 4);
    assertThat(roots.stream().map(root -> has(root, 3))).containsExactly(true, true, true, false);
    assertThat(parameters.list())
        .hasSameElementsAs(
            Stream.of(approved, shared, supplied).flatMap(one -> one.files().stream()).toList());
  }
}
