package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.SignedHistory;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.ForkProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.protocol.wire.StateMessage.ChangesRequest;
import org.alphadelta.protocol.wire.StateMessage.ChangesResponse;
import org.alphadelta.protocol.wire.StateMessage.ChunkRequest;
import org.alphadelta.protocol.wire.StateMessage.ChunkResponse;
import org.alphadelta.protocol.wire.StateMessage.OutlineRequest;
import org.alphadelta.protocol.wire.StateMessage.OutlineResponse;
import org.alphadelta.protocol.wire.StateMessage.SnapshotRequest;
import org.alphadelta.protocol.wire.StateMessage.SnapshotResponse;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link StateFetcher} against dishonest peers, on the test's thread and in simulated time. An
 * honest peer connects only after the attacker has acted, so no test passes by avoiding the attack.
 */
@Tag("campaign")
class DishonestStatePeerTest {
  private static final GenesisPair PAIR = Pairs.testnet(Actors.committee(4, 0), 1_000);
  private static final int MAX_TICKS = 1_000;

  @TempDir private Path home;
  private final TestChains chains = Pairs.chains(PAIR);
  private final Map<Hash, StateOutline> outlines = new HashMap<>();
  private final Map<Hash, StateChunk> chunks = new HashMap<>();
  private final List<Server> servers = new ArrayList<>();
  private final TestInbox<StateFetcher.Fetched> results = TestInbox.create();
  private BehaviorTestKit<StateFetcher.Command> fetcher;
  private final TestInbox<GenesisStore.Notification> node = TestInbox.create();
  private Optional<String> awaited = Optional.empty();
  private Executor cores = Runnable::run;
  private Optional<StateFetcher.Command> tick = Optional.empty();

  /** A connected peer that has all of {@link #outlines} and {@link #chunks}. */
  private final class Server {
    final TestInbox<Peer.Command> inbox = TestInbox.create();
    final PeerConnection connection;
    final List<StateMessage> asked = new ArrayList<>();
    Bytes offer = Bytes.EMPTY;
    long blocksFrom;
    List<CommitteeChange> changes = List.of();
    List<CommitteeChange> deltaChanges = List.of();
    UnaryOperator<StateMessage> lie = UnaryOperator.identity();

    /** The text of the goodbye, or empty while the node has not dropped this peer. */
    String reason = "";

    Server(String name) {
      this(name, PeerClass.UNTRUSTED);
    }

    Server(String name, PeerClass peerClass) {
      connection = FakePeer.connection(inbox.getRef(), name, peerClass);
      servers.add(this);
      tell(new StateFetcher.Opened(connection));
    }

    Server offering(PairSnapshot snapshot) {
      offer = snapshot.canonical();
      return this;
    }

    /** Offers the changes of both chains, and a snapshot that their last committee has signed. */
    Server showing(SignedHistory history, PairSnapshot snapshot) {
      changes = history.changes();
      deltaChanges = onDelta(history, snapshot.delta().block().block()).changes();
      return offering(snapshot);
    }

    Server lying(UnaryOperator<StateMessage> how) {
      lie = how;
      return this;
    }

    boolean wasAsked(Class<? extends StateMessage> type) {
      return asked.stream().anyMatch(type::isInstance);
    }

    void says(StateMessage answer) {
      tell(
          new StateFetcher.Answered(new PeerConnection.Received(connection, answer, 0, 0), answer));
    }

    void assertDroppedFor(String code) {
      serve();
      assertThat(reason).startsWith(code);
    }

    void hangsUp() {
      servers.remove(this);
      tell(new StateFetcher.Closed(connection));
    }

    void serve() {
      for (Peer.Command command : inbox.getAllReceived()) {
        if (command instanceof Peer.Close close) {
          reason = close.text();
        }
        if (command instanceof Peer.Send send
            && send.frame().message() instanceof StateMessage request) {
          asked.add(request);
          says(lie.apply(answer(request)));
        }
      }
    }

    private StateMessage answer(StateMessage request) {
      return switch (request) {
        case OutlineRequest ask ->
            new OutlineResponse(ask.tree(), outlines.get(ask.tree()).canonical());
        case ChunkRequest ask ->
            new ChunkResponse(ask.tree(), ask.part(), chunks.get(ask.part()).canonical());
        case ChangesRequest ask -> {
          List<CommitteeChange> all =
              ask.chain().kind() == ChainKind.ALPHA ? changes : deltaChanges;
          var page = ChangePage.of(all, Optional.empty(), ask.page());
          yield new ChangesResponse(ask.chain(), page.canonical(), blocksFrom);
        }
        case StateMessage.AncestorRequest(AncestorQuery query) ->
            new StateMessage.AncestorResponse(
                query, query.answer(chains.inMemory(query.chain().kind())));
        default -> new SnapshotResponse(offer);
      };
    }
  }

  @BeforeEach
  void start() {
    fetcher =
        BehaviorTestKit.create(
            StateFetcher.create(
                Pairs.observer(home, PAIR), task -> cores.execute(task), node.getRef()));
  }

  private void tell(StateFetcher.Command command) {
    fetcher.run(command);
    while (fetcher.selfInbox().hasMessages()) {
      fetcher.runOne();
    }
    node.getAllReceived().forEach(now -> awaited = ((GenesisStore.Awaiting) now).what());
    for (Effect effect : fetcher.getAllEffects()) {
      if (effect instanceof Effect.TimerScheduled<?> timer) {
        tick = Optional.of((StateFetcher.Command) timer.msg());
      }
    }
  }

  private void runUntil(BooleanSupplier done) {
    for (int i = 0; i < MAX_TICKS && !done.getAsBoolean(); i++) {
      servers.forEach(Server::serve);
      tell(tick.orElseThrow());
    }
    assertThat(done.getAsBoolean()).as("reached within %s ticks", MAX_TICKS).isTrue();
  }

  private Optional<String> result() {
    runUntil(results::hasMessages);
    return results.receiveMessage().unusable().map(Rejection::code);
  }

  private SnapshotFiles files() {
    return new SnapshotFiles(new FileDisk(), new HomeLayout(home));
  }

  private StateOutline serve(StateOutline outline) {
    outlines.put(outline.root(), outline);
    return outline;
  }

  private StateOutline serve(List<Leaf> leaves) {
    return serve(
        StatePartitioner.divide(
            leaves.stream().sorted(Comparator.comparing(Leaf::path)).iterator(),
            (part, chunk) -> chunks.put(part.hash(), chunk)));
  }

  private static Leaf account(int owner, Account account) {
    return Leaf.of(Actors.v(owner).bytes(), account.canonical());
  }

  private StateOutline accounts(long balance) {
    return serve(
        IntStream.rangeClosed(1, 8).mapToObj(i -> account(i, new Account(balance, 0))).toList());
  }

  private void fetch(StateOutline accounts, long count) {
    AccountsRoot root = new AccountsRoot(accounts.root(), count);
    tell(new StateFetcher.Fetch(root, results.getRef()));
  }

  private void assertFetched(StateOutline accounts) {
    assertThat(result()).isEmpty();
    assertThat(accounts.parts())
        .allSatisfy(part -> assertThat(files().trees().readChunk(part)).hasValue(chunkOf(part)));
  }

  private StateChunk chunkOf(StatePart part) {
    return chunks.get(part.hash());
  }

  /** Returns another outline of a tree of one chunk, with a part for each half of the tree. */
  private StateOutline halves(StateOutline whole) {
    StatePart all = whole.parts().getFirst();
    StateNode.Branch root = (StateNode.Branch) all.check(chunkOf(all)).node().orElseThrow();
    List<StatePart> parts = new ArrayList<>();
    for (StateNode half : List.of(root.zero(), root.one())) {
      byte[] prefix = new byte[Hash.LENGTH];
      prefix[0] = (byte) (parts.size() << 7);
      List<StateChunk.Entry> entries =
          chunkOf(all).entries().stream()
              .filter(
                  one ->
                      StateTree.isBitSet(Leaf.of(one.key(), one.value()).path(), 0)
                          == StateTree.isBitSet(Hash.of(prefix), 0))
              .toList();
      parts.add(new StatePart(Hash.of(prefix), 1, entries.size(), half.hash()));
      chunks.put(half.hash(), new StateChunk(entries));
    }
    return new StateOutline(parts);
  }

  private static UnaryOperator<StateMessage> withChunk(Bytes content) {
    return answer ->
        answer instanceof ChunkResponse right ? Records.with(right, "content", content) : answer;
  }

  private static UnaryOperator<StateMessage> withOutline(Bytes content) {
    return answer ->
        answer instanceof OutlineResponse right ? Records.with(right, "content", content) : answer;
  }

  /** Adds a block to both chains, and returns a snapshot whose state every server has. */
  private PairSnapshot nextSnapshot() {
    chains.alphaBlock(
        TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(Actors.v(2), 1)));
    chains.deltaBlock();
    for (ChainHead head : List.of(chains.alpha, chains.delta)) {
      head.state()
          .trees()
          .forEach(
              tree -> {
                List<Leaf> leaves = new ArrayList<>();
                tree.leaves().forEachRemaining(leaves::add);
                serve(leaves);
              });
    }
    return new PairSnapshot(
        StateSnapshot.of(
            chains.alphaBlocks.getLast(),
            chains.alpha.state(),
            Optional.empty(),
            chains.alpha.ancestors()),
        StateSnapshot.of(
            chains.deltaBlocks.getLast(),
            chains.delta.state(),
            Optional.empty(),
            chains.delta.ancestors()));
  }

  private void search() {
    search(0);
  }

  private void search(long minBlocks) {
    tell(
        new StateFetcher.Search(
            new HistorySearch.Subject(PAIR, 0, true),
            OptionalLong.of(minBlocks),
            results.getRef()));
  }

  private void assertBeginsWith(PairSnapshot snapshot) {
    assertThat(result()).isEmpty();
    assertThat(files().readDownloaded(PAIR.id())).hasValue(snapshot);
  }

  @Test
  void amongPrunedPeersTheSearchGoesOnUntilOneOffersASnapshot() {
    Server pruned = new Server("pruned", PeerClass.PINNED);
    pruned.blocksFrom = 2;
    search();
    runUntil(() -> pruned.asked.stream().filter(SnapshotRequest.class::isInstance).count() > 1);
    assertThat(awaited.orElseThrow()).contains("pruned");

    PairSnapshot late = nextSnapshot();
    pruned.offering(late);
    assertBeginsWith(late);
  }

  /** Returns a snapshot at this height of both chains. */
  private PairSnapshot snapshotAt(long height) {
    PairSnapshot model = nextSnapshot();
    return signed(model, founded(model), height);
  }

  @Test
  void aSnapshotThatSavesLittleIsPassedOverAtOnce() {
    Server peer = new Server("peer").offering(snapshotAt(4_999));
    search(SnapshotSearch.WORTHWHILE_BLOCKS);
    AtomicInteger ticks = new AtomicInteger();
    runUntil(() -> ticks.incrementAndGet() > PollClock.MIN_TICKS + 3);
    assertThat(peer.wasAsked(SnapshotRequest.class)).isTrue();
    assertThat(results.hasMessages()).isTrue();
    assertThat(files().readDownloaded(PAIR.id())).isEmpty();
  }

  @Test
  void aSnapshotThatSavesTimeIsTakenAndOfferedAtOnce() {
    PairSnapshot snapshot = snapshotAt(5_000);
    new Server("archive", PeerClass.PINNED).offering(snapshot).blocksFrom = 1;
    search(SnapshotSearch.WORTHWHILE_BLOCKS);
    assertBeginsWith(snapshot);
    assertThat(files().offered(PAIR.id())).hasValue(snapshot.canonical());
  }

  @Test
  void anySnapshotIsTakenIfThePeersHavePruned() {
    PairSnapshot snapshot = nextSnapshot();
    new Server("pruned", PeerClass.PINNED).offering(snapshot).blocksFrom = 2;
    search(SnapshotSearch.NEVER);
    assertBeginsWith(snapshot);
  }

  @Test
  void aSnapshotWhoseNextBlockIsPrunedIsPassedOver() {
    Server pruned = new Server("pruned", PeerClass.PINNED).offering(snapshotAt(100));
    pruned.blocksFrom = 102;
    search();
    assertKeepsSearching();
    assertThat(pruned.wasAsked(SnapshotRequest.class)).isTrue();
    PairSnapshot next = snapshotAt(101);
    pruned.offering(next);
    assertBeginsWith(next);
  }

  @Test
  void aQuickOldOfferLosesToASlowNewOne() {
    Server byzantine = new Server("byzantine").offering(snapshotAt(5_000));
    PairSnapshot newest = snapshotAt(6_000);
    Server honest = new Server("honest").offering(newest);
    search(SnapshotSearch.WORTHWHILE_BLOCKS);
    runUntil(() -> !awaited.orElse("").contains("validator changes"));
    servers.remove(honest);
    AtomicInteger ticks = new AtomicInteger();
    runUntil(() -> ticks.incrementAndGet() > 40);
    assertThat(byzantine.wasAsked(SnapshotRequest.class)).isTrue();
    servers.add(honest);
    assertBeginsWith(newest);
  }

  @Test
  void aSilentPeerDoesNotLetAnOfferGoStale() {
    Server honest = new Server("honest").offering(snapshotAt(5_000));
    Server silent = new Server("silent");
    search();
    runUntil(() -> !awaited.orElse("").contains("validator changes"));
    servers.remove(silent);
    runUntil(() -> honest.wasAsked(SnapshotRequest.class));
    PairSnapshot next = snapshotAt(6_000);
    honest.offering(next);
    assertBeginsWith(next);
  }

  @Test
  void aFarOlderOfferLosesEvenToAPeerThatHasStalledOnce() {
    new Server("byzantine").offering(snapshotAt(5_000));
    Server honest = withholding("honest", snapshotAt(100_000));
    search(SnapshotSearch.WORTHWHILE_BLOCKS);
    runUntil(() -> honest.wasAsked(OutlineRequest.class));
    PairSnapshot next = snapshotAt(110_000);
    honest.offering(next);
    assertBeginsWith(next);
  }

  @Test
  void aForgedSnapshotIsRefusedThoughItsPeerServesItsState() {
    PairSnapshot right = nextSnapshot();
    List<Hash> rich = new ArrayList<>(right.alpha().trees());
    rich.set(0, accounts(1_000_000).root());
    Server byzantine =
        new Server("byzantine")
            .offering(new PairSnapshot(Records.with(right.alpha(), "trees", rich), right.delta()));
    search();
    runUntil(() -> byzantine.wasAsked(SnapshotRequest.class));
    new Server("honest").offering(right);

    assertBeginsWith(right);
    byzantine.assertDroppedFor("snapshot-wrong");
    assertThat(byzantine.reason).contains("other-state");
  }

  private static SignedHistory founded(PairSnapshot model) {
    return new SignedHistory(model.alpha().block().block(), PAIR.committee());
  }

  /**
   * Returns a history in which the founders leave, and validator 5 has more than a page of keys.
   */
  private static SignedHistory withoutFounders(PairSnapshot model) {
    SignedHistory history = founded(model).to(2, 3, 4).to(3, 4).to(4);
    for (int key = 5; key < 5 + ChangePage.SIZE; key++) {
      history = history.to(key);
    }
    return history;
  }

  /** Returns the model's state, as a history's last committee certifies it at an Alpha height. */
  private static PairSnapshot signed(PairSnapshot model, SignedHistory history, long height) {
    Block delta = model.delta().block().block();
    BlockId anchor = new BlockId(height, history.block(height).block().hash());
    Header anchored = Records.with(delta.header(), "anchor", Optional.of(anchor));
    SignedHistory ofDelta = onDelta(history, new Block(anchored, delta.transactions()));
    return new PairSnapshot(
        moved(model.alpha(), history.block(height)), moved(model.delta(), ofDelta.block(height)));
  }

  private static StateSnapshot moved(StateSnapshot model, CertifiedBlock block) {
    return new StateSnapshot(
        block, model.trees(), model.split(), Forger.fakeAncestorTree(block.block().height()));
  }

  /** Returns the Delta that makes the same changes as an Alpha. */
  private static SignedHistory onDelta(SignedHistory alpha, Block model) {
    SignedHistory delta = new SignedHistory(model, PAIR.committee());
    for (CommitteeChange change : alpha.changes()) {
      delta = delta.to(change.next());
    }
    return delta;
  }

  /** Lets a validator really leave both chains, and connects a peer that shows that. */
  private void afterADeparture(PairSnapshot offered) {
    Pairs.include(chains, 4, new Payload.ProposeChange(new ValidatorChange.Leave(Actors.v(4))));
    while (chains.delta.nextEpoch() == 0) {
      chains.alphaBlock();
      chains.deltaBlock();
    }
    Server honest = new Server("honest").offering(offered);
    honest.changes =
        CommitteeChange.of(chains.alphaBlocks.getLast(), chains.alpha.committee()).stream()
            .toList();
    honest.deltaChanges =
        CommitteeChange.of(chains.deltaBlocks.getLast(), chains.delta.committee()).stream()
            .toList();
  }

  /** Returns a snapshot whose header the founders have altered and signed again. */
  private static StateSnapshot resigned(StateSnapshot real, String field, Object value) {
    Block block =
        new Block(Records.with(real.header(), field, value), real.block().block().transactions());
    return Records.with(
        real, "block", TestChains.certify(real.header().chain(), block, PAIR.committee().keys()));
  }

  @Test
  void aLaterSnapshotOfTheFoundersGivesWayToThePeerThatShowsThatTheyLeft() {
    PairSnapshot model = nextSnapshot();
    SignedHistory real = withoutFounders(model);
    Server byzantine = new Server("byzantine").offering(signed(model, founded(model), 900));
    search();
    runUntil(() -> byzantine.wasAsked(SnapshotRequest.class));
    new Server("honest").showing(real, signed(model, real, 500));

    assertBeginsWith(signed(model, real, 500));
    assertThat(files().changes().read(chains.alpha.chain())).isEqualTo(real.changes());
    byzantine.assertDroppedFor(Trust.REPLACED);
  }

  @Test
  void aSnapshotBelowAChangeCountsOnlyIfHashesLinkItToThatChange() {
    PairSnapshot early = nextSnapshot();
    PairSnapshot later = nextSnapshot();
    Server byzantine =
        new Server("byzantine")
            .offering(new PairSnapshot(later.alpha(), resigned(later.delta(), "timeMillis", 7L)));
    afterADeparture(early);
    search();

    assertBeginsWith(early);
    byzantine.assertDroppedFor("snapshot-unlinked");
    assertThat(files().changes().read(chains.alpha.chain())).isEmpty();
  }

  /** A node that began with this snapshot would find every true block invalid. */
  @Test
  void aCertifiedSnapshotWithAnotherBlockTreeIsRefused() {
    PairSnapshot lower = nextSnapshot();
    PairSnapshot higher = nextSnapshot();
    StateSnapshot forged =
        Records.with(
            higher.alpha(), "ancestors", Forger.fakeAncestorTree(higher.alpha().header().height()));
    Server byzantine = new Server("byzantine").offering(new PairSnapshot(forged, higher.delta()));
    new Server("honest").offering(lower);
    search();

    assertBeginsWith(lower);
    byzantine.assertDroppedFor("snapshot-wrong");
    assertThat(byzantine.reason).contains("tree of earlier blocks");
  }

  @Test
  void aTrueAlphaDoesNotVouchForADeltaOfTheFounders() {
    PairSnapshot early = nextSnapshot();
    afterADeparture(early);
    PairSnapshot newest = nextSnapshot();
    Server byzantine =
        new Server("byzantine")
            .offering(
                new PairSnapshot(
                    newest.alpha(),
                    resigned(early.delta(), "anchor", newest.delta().header().anchor())));
    search();

    assertBeginsWith(early);
    byzantine.assertDroppedFor("snapshot-mismatched");
  }

  @Test
  void emptyOffersUnderEverNewKeysDoNotKeepANodeFromTheGenesis() {
    PairSnapshot snapshot = nextSnapshot();
    new Server("honest, without a snapshot");
    search();
    int offers = 0;
    while (!results.hasMessages() && offers < 20) {
      Server byzantine = withholding("byzantine " + offers++, snapshot);
      runUntil(
          () ->
              results.hasMessages()
                  || byzantine.asked.stream().filter(SnapshotRequest.class::isInstance).count()
                      > 1);
      byzantine.hangsUp();
    }

    // The first offer brings the other trees, and the last peer is never asked.
    assertThat(offers).isEqualTo(SnapshotSearch.MAX_EMPTY_OFFERS + 2);
    assertThat(result()).isEmpty();
    assertThat(files().readDownloaded(PAIR.id())).isEmpty();
  }

  @Test
  void silentPeersThatKeepConnectingDoNotProlongThePoll() {
    new Server("honest");
    tell(
        new StateFetcher.Search(
            new HistorySearch.Subject(PAIR, 0, true), OptionalLong.empty(), results.getRef()));
    AtomicInteger ticks = new AtomicInteger();

    runUntil(
        () -> {
          servers.remove(new Server("silent " + ticks.incrementAndGet()));
          return results.hasMessages();
        });

    assertThat(ticks.get())
        .isBetween(PollClock.PAGE_TICKS, PollClock.CONNECT_TICKS + PollClock.PAGE_TICKS + 3);
  }

  /** That needs no key, so it must not look like a second history. */
  @Test
  void aPeerThatOmitsAChangeAndItsReversalDoesNotStopTheSearch() {
    PairSnapshot model = nextSnapshot();
    SignedHistory real = founded(model).to(1, 2, 3, 4, 5).to(1, 2, 3, 4).to(1, 2, 3);
    PairSnapshot snapshot = signed(model, real, 500);
    Server byzantine = new Server("byzantine").offering(snapshot);
    byzantine.changes = real.changes().subList(2, 3);
    new Server("honest").showing(real, snapshot);
    search();
    assertBeginsWith(snapshot);
    byzantine.assertDroppedFor("wrong-epoch");
    assertThat(files().changes().read(chains.alpha.chain())).isEqualTo(real.changes());
  }

  @Test
  void onlyAPinnedBlockDecidesBetweenTwoHistories() {
    PairSnapshot model = nextSnapshot();
    SignedHistory real = withoutFounders(model);
    SignedHistory forged = founded(model).to(1, 2, 3);
    new Server("byzantine").showing(forged, signed(model, forged, 900));
    new Server("honest").showing(real, signed(model, real, 500));
    search();
    assertKeepsSearching();

    assertThat(Pairs.observer(home, PAIR).trust().get().findDispute())
        .as("after a restart")
        .isPresent();
    ChainId alpha = PAIR.id().chain(ChainKind.ALPHA);
    Bytes kept =
        new FileDisk()
            .read(new HomeLayout(home).forkProof(alpha), ForkProof.MAX_BYTES)
            .orElseThrow();
    assertThat(
            ForkProof.CODEC
                .decode(kept)
                .orThrow()
                .findFork(alpha, PAIR.committee(), TestChains.VERIFIER)
                .orElseThrow()
                .culprits())
        .hasSize(4);

    restartWith(
        real.pin(400), onDelta(real, signed(model, real, 500).delta().block().block()).pin(400));
    Server byzantine = new Server("byzantine").showing(forged, signed(model, forged, 900));
    Server founders = new Server("founders").offering(signed(model, founded(model), 900));
    search();
    assertKeepsSearching();
    assertThat(awaited.orElseThrow()).contains("pinned block 400");
    new Server("honest").showing(real, signed(model, real, 500));

    assertBeginsWith(signed(model, real, 500));
    for (Server refuted : List.of(byzantine, founders)) {
      refuted.assertDroppedFor("snapshot-wrong");
      assertThat(refuted.reason).contains("committee");
    }
  }

  private void restartWith(BlockPin alpha, BlockPin delta) {

    Pins pins =
        Records.with(
            Pins.of(PAIR), "blocks", Map.of(ChainKind.ALPHA, alpha, ChainKind.DELTA, delta));
    servers.clear();
    fetcher =
        BehaviorTestKit.create(
            StateFetcher.create(Pairs.machine(home, pins, Optional.empty()), cores, node.getRef()));
  }

  private void assertKeepsSearching() {
    AtomicInteger ticks = new AtomicInteger();
    runUntil(() -> ticks.incrementAndGet() > 200);
    assertThat(results.hasMessages()).isFalse();
  }

  /** Each offer costs the signature checks of up to four certificates. */
  @Test
  void onlyOneOfferIsReadPerRequest() {
    PairSnapshot first = nextSnapshot();
    Server peer = new Server("peer").offering(first);
    search();
    runUntil(() -> peer.wasAsked(SnapshotRequest.class));
    peer.says(new SnapshotResponse(nextSnapshot().canonical()));

    assertBeginsWith(first);
  }

  @Test
  void aSnapshotWhoseStateIsWithheldGivesWayToALowerOne() {
    PairSnapshot lower = nextSnapshot();
    Server byzantine = withholding("byzantine", nextSnapshot());
    search();
    runUntil(() -> byzantine.wasAsked(OutlineRequest.class));
    new Server("honest").offering(lower);

    assertBeginsWith(lower);
    assertThat(byzantine.asked)
        .filteredOn(SnapshotRequest.class::isInstance)
        .as("its second offer loses")
        .hasSize(2);
    assertThat(byzantine.reason).as("an empty answer proves no lie").isEmpty();
  }

  /** Node keys cost nothing, so remembering the keys of withholding peers is not enough. */
  @Test
  void aPeerThatWithholdsItsStateUnderEverNewKeysGivesWayToo() {
    PairSnapshot lower = nextSnapshot();
    PairSnapshot higher = nextSnapshot();
    Server byzantine = withholding("byzantine", higher);
    Server honest = new Server("honest").offering(lower);
    search();
    for (int key = 0; key < 2 && !results.hasMessages(); key++) {
      Server current = byzantine;
      runUntil(() -> current.wasAsked(OutlineRequest.class) || results.hasMessages());
      current.hangsUp();
      honest.asked.clear();
      runUntil(() -> honest.wasAsked(SnapshotRequest.class) || results.hasMessages());
      byzantine = withholding("byzantine " + key, higher);
    }

    assertThat(files().readDownloaded(PAIR.id())).hasValue(lower);
  }

  /** Returns a peer that offers a snapshot whose Alpha accounts nobody serves. */
  private Server withholding(String name, PairSnapshot snapshot) {
    outlines.put(snapshot.alpha().trees().getFirst(), new StateOutline(List.of()));
    return new Server(name).offering(snapshot);
  }

  @Test
  void aStoredChunkWithOtherContentIsFetchedAgainForASnapshot() {
    PairSnapshot snapshot = nextSnapshot();
    StatePart part = outlines.get(snapshot.alpha().trees().getFirst()).parts().getFirst();
    files().trees().write(part, chunkOf(accounts(7).parts().getFirst()));
    new Server("honest").offering(snapshot);
    search();

    assertBeginsWith(snapshot);
    assertThat(files().trees().readChunk(part)).hasValue(chunkOf(part));
  }

  @Test
  void aStoredChunkWithOtherContentIsFetchedAgainForAGenesis() {
    StateOutline right = accounts(5);
    files().trees().write(right.parts().getFirst(), chunkOf(accounts(7).parts().getFirst()));
    new Server("honest");
    fetch(right, 8);

    assertFetched(right);
  }

  @Test
  void aPeerThatSendsOtherBalancesIsDroppedAndNotAskedWhenItComesBack() {
    StateOutline right = accounts(5);
    Server byzantine =
        new Server("byzantine")
            .lying(withChunk(chunkOf(accounts(7).parts().getFirst()).canonical()));
    fetch(right, 8);
    runUntil(() -> !byzantine.reason.isEmpty());
    byzantine.assertDroppedFor("state-wrong-chunk");
    byzantine.hangsUp();
    Server back = new Server("byzantine");
    Server honest = new Server("honest");

    assertFetched(right);
    assertThat(back.asked).isEmpty();
    assertThat(honest.reason).isEmpty();
  }

  @Test
  void aPeerThatHangsUpWhileItsForgedChunkIsVerifiedIsNotAskedAgain() {
    List<Runnable> verifying = new ArrayList<>();
    cores = verifying::add;
    StateOutline right = accounts(5);
    Server byzantine =
        new Server("byzantine")
            .lying(withChunk(chunkOf(accounts(7).parts().getFirst()).canonical()));
    fetch(right, 8);
    runUntil(() -> !verifying.isEmpty());
    byzantine.hangsUp();
    cores = Runnable::run;
    verifying.forEach(Runnable::run);
    tell(tick.orElseThrow());
    byzantine.assertDroppedFor("state-wrong-chunk");
    Server back = new Server("byzantine");
    new Server("honest");

    assertFetched(right);
    assertThat(back.asked).isEmpty();
  }

  @Test
  void chunksAreVerifiedInTheActorWhileAllOtherThreadsAreBusy() {
    List<Runnable> neverRun = new ArrayList<>();
    cores = neverRun::add;
    StateOutline right = accounts(5);
    IntStream.range(0, 10).forEach(i -> new Server("honest " + i));
    fetch(right, 8);

    assertFetched(right);
    assertThat(neverRun).hasSizeBetween(1, 8);
  }

  @Test
  void aPeerThatSendsTheOutlineOfAnotherTreeIsDropped() {
    StateOutline right = accounts(5);
    Server byzantine = new Server("byzantine").lying(withOutline(accounts(7).canonical()));
    fetch(right, 8);
    runUntil(() -> byzantine.wasAsked(OutlineRequest.class));
    new Server("honest");

    assertFetched(right);
    byzantine.assertDroppedFor("state-wrong-outline");
  }

  @Test
  void aChunkThatNobodyAskedForIsNotRead() {
    StateOutline right = accounts(5);
    files().trees().write(right);
    fetch(right, 8);
    StatePart part = right.parts().getFirst();
    new Server("pushy")
        .says(new ChunkResponse(right.root(), part.hash(), chunkOf(part).canonical()));

    assertThat(files().trees().findMissingParts(right)).containsExactly(part);
  }

  @Test
  void anOutlineWhoseChunksNobodySendsIsReplaced() {
    StateOutline right = accounts(5);
    StateOutline own = halves(right);
    own.parts().forEach(part -> chunks.put(part.hash(), new StateChunk(List.of())));
    Server byzantine = new Server("byzantine").lying(withOutline(own.canonical()));
    fetch(right, 8);
    runUntil(() -> byzantine.wasAsked(ChunkRequest.class));
    new Server("honest");

    assertFetched(right);
    assertThat(byzantine.reason).as("an empty answer proves no lie").isEmpty();
  }

  /**
   * A proposer can build a tree that puts real chunks in the wrong places. Honest peers serve
   * chunks by hash, so blaming them would let one member set the others against each other.
   */
  @Test
  void aTreeThatMisplacesRealChunksIsUnusableAndItsHonestServerStays() {
    Server honest = new Server("honest");
    fetch(swappedHalves(), 8);

    assertThat(result()).hasValue("state-wrong-chunk");
    honest.serve();
    assertThat(honest.reason).isEmpty();
  }

  private StateOutline swappedHalves() {
    List<StatePart> real = halves(accounts(5)).parts();
    return serve(
        new StateOutline(
            List.of(
                Records.with(real.getLast(), "prefix", real.getFirst().prefix()),
                Records.with(real.getFirst(), "prefix", real.getLast().prefix()))));
  }

  /** A node that began with this snapshot could never load it. */
  @Test
  void aCertifiedSnapshotThatMisplacesChunksGivesWayToALowerOne() {
    PairSnapshot lower = nextSnapshot();
    Server byzantine = new Server("byzantine").offering(certifiedWith(swappedHalves()));
    search();
    runUntil(() -> byzantine.wasAsked(ChunkRequest.class));
    new Server("honest").offering(lower);

    assertBeginsWith(lower);
    assertThat(byzantine.reason).as("the signers have lied, not the peer").isEmpty();
  }

  @Test
  void accountsBeyondTheCountOfTheGenesisAreUnusable() {
    assertImpossible(accounts(5), 7);
  }

  @Test
  void fewerAccountsThanTheCountOfTheGenesisAreUnusable() {
    assertImpossible(accounts(5), 9);
  }

  @Test
  void balancesThatOverflowTogetherAreUnusable() {
    assertImpossible(accounts(Long.MAX_VALUE / 4), 8);
  }

  @Test
  void anAccountThatHasAlreadySentATransactionIsUnusable() {
    assertImpossible(serve(List.of(account(1, new Account(5, 1)))), 1);
  }

  @Test
  void aKeyThatIsNoPublicKeyIsUnusable() {
    assertImpossible(serve(List.of(Leaf.of(Bytes.utf8("x"), new Account(5, 0).canonical()))), 1);
  }

  private void assertImpossible(StateOutline accounts, long count) {
    new Server("honest");
    fetch(accounts, count);
    assertThat(result()).hasValue("genesis-impossible-accounts");
  }

  /** Returns the next snapshot, with other Alpha accounts that the founders have certified. */
  private PairSnapshot certifiedWith(StateOutline accounts) {
    PairSnapshot higher = nextSnapshot();
    List<Hash> trees = new ArrayList<>(higher.alpha().trees());
    trees.set(0, accounts.root());
    Block block = higher.alpha().block().block();
    List<StateTree> stored =
        trees.stream()
            .map(
                tree ->
                    StateTree.ofStored(
                        new StateNode.Stored(1, tree), node -> new StateNode.Empty()))
            .toList();
    Hash root = ChainState.lazy(NetworkId.TESTNET, ChainKind.ALPHA, stored).root();
    CertifiedBlock certified =
        TestChains.certify(
            chains.alpha.chain(),
            new Block(Records.with(block.header(), "stateRoot", root), block.transactions()),
            PAIR.committee().keys());
    return new PairSnapshot(
        new StateSnapshot(certified, trees, Optional.empty(), higher.alpha().ancestors()),
        resigned(higher.delta(), "anchor", Optional.of(BlockId.of(certified.block().header()))));
  }

  @Test
  void everNewOutlinesDoNotKeepASlowSnapshotAlive() {
    Bytes large = Bytes.of(new byte[100_000]);
    StateOutline outline =
        serve(
            IntStream.range(0, 200).mapToObj(i -> Leaf.of(Bytes.utf8("key " + i), large)).toList());
    PairSnapshot snapshot = certifiedWith(outline);
    AtomicInteger ticks = new AtomicInteger();
    AtomicInteger sent = new AtomicInteger();
    // Each outline claims other sizes, and chunks come just fast enough to count as progress.
    UnaryOperator<StateMessage> trickle =
        answer -> {
          if (answer instanceof OutlineResponse right && right.tree().equals(outline.root())) {
            List<StatePart> parts =
                outline.parts().stream()
                    .map(
                        part ->
                            part.entries() == 0
                                ? part
                                : Records.with(part, "entries", 1 + ticks.get()))
                    .toList();
            return Records.with(right, "content", new StateOutline(parts).canonical());
          }
          if (answer instanceof ChunkResponse chunk && sent.get() >= ticks.get() / 3) {
            return Records.with(chunk, "content", Bytes.EMPTY);
          }
          sent.addAndGet(answer instanceof ChunkResponse ? 1 : 0);
          return answer;
        };
    Server byzantine = new Server("byzantine").offering(snapshot).lying(trickle);
    search();
    runUntil(
        () -> {
          if (ticks.incrementAndGet() % 25 == 0) {
            new Server("byzantine " + ticks).lying(trickle);
          }
          return results.hasMessages()
              || byzantine.asked.stream().filter(SnapshotRequest.class::isInstance).count() > 1;
        });
    assertThat(results.hasMessages()).isFalse();
    assertThat(ticks.get())
        .as("it did not merely stall")
        .isGreaterThan(8 * StateDownload.PERIOD_TICKS);
  }
}
