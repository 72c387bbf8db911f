package org.alphadelta.node.chain.blocksync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.INTEGER;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.ServingLimit;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.BlocksRequest;
import org.alphadelta.protocol.wire.PeerMessage.BlocksResponse;
import org.alphadelta.protocol.wire.PeerMessage.ChainStatus;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Serves a real store of four small blocks. */
class BlockServerTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final TestChains chains = Pairs.chains(PAIR);
  private final AtomicLong nanos = new AtomicLong();
  private ProcessorDemand demand = ProcessorDemand.alwaysBusy();
  private ServingLimit limit = new ServingLimit(5 << 20);
  private LevelBlockStore store;
  private ActorRef<BlockServer.Command> server;

  @BeforeEach
  void serve() {
    actors = new ActorSystemRun(home);
    store = openBlockStore();
    chains.storeAlpha(store);
    server =
        actors.kit.spawn(BlockServer.create(ChainKind.ALPHA, store, demand, limit, nanos::get));
  }

  private FakePeer peer(String name) {
    return new FakePeer(actors, name, event -> server.tell(new BlockServer.Event(event)))
        .connects();
  }

  /** Advances time until the server's CPU budget is refilled. */
  private void rest() {
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
  }

  private static BlocksRequest request(long from) {
    return new BlocksRequest(ChainKind.ALPHA, from, 50);
  }

  private List<CommittedBlock> blocks(long from) {
    return TestChains.committed(
        chains.alphaBlocks.subList((int) from - 1, chains.alphaBlocks.size()));
  }

  @Test
  void answersWithTheBlocksThatItHas() {
    FakePeer peer = peer("peer");
    peer.says(request(2));
    assertThat(peer.hears(BlocksResponse.class).decode().orThrow()).isEqualTo(blocks(2));
  }

  @Test
  void anEndedChainRepeatsItsHeightForPeersThatOpenItLater() {
    ChainStatus last = new ChainStatus(ChainKind.ALPHA, 4, PAIR.id().alpha(), 0);
    server.tell(new BlockServer.Announce(last));
    FakePeer peer = peer("peer");
    peer.hears(ChainStatus.class);
    peer.says(request(1));
    peer.hears(BlocksResponse.class); // so the timer is set

    actors.time.timePasses(Duration.ofSeconds(1));

    assertThat(peer.hears(ChainStatus.class)).isEqualTo(last);
  }

  @Test
  void aRequestBeyondTheEndIsAnsweredWithNothing() {
    FakePeer peer = peer("peer");
    peer.says(request(Long.MAX_VALUE));
    assertThat(peer.hears(BlocksResponse.class).blocks()).isEmpty();
  }

  @Test
  void readsNothingMoreForAPeerThatDoesNotTakeItsAnswer() {
    FakePeer silent = peer("does not read");
    for (int i = 0; i < 1000; i++) {
      silent.says(request(1 + i));
    }
    Runnable first = silent.takesLater(BlocksResponse.class);
    rest();
    FakePeer honest = peer("honest");
    honest.says(request(3));
    assertThat(honest.hears(BlocksResponse.class).decode().orThrow()).isEqualTo(blocks(3));
    silent.isHandled(0); // no request is acknowledged yet
    rest();
    first.run();
    silent.takesLater(BlocksResponse.class);
    silent.isHandled(1);
  }

  /** Connects from an address, with a node key of its own. */
  private FakePeer peerAt(String address, String name) {
    return new FakePeer(
            actors,
            ref -> connectionFrom(ref, address, name),
            event -> server.tell(new BlockServer.Event(event)))
        .connects();
  }

  @Test
  void anAddressWaitsForItsDebtUnderAnyNodeKeyAndAnotherDoesNot() {
    FakePeer first = peerAt("10.0.0.1", "first");
    first.says(request(1));
    first.hears(BlocksResponse.class);
    FakePeer second = peerAt("10.0.0.1", "second");
    second.says(request(1));
    FakePeer honest = peerAt("10.0.1.1", "honest");
    honest.says(request(1));
    honest.hears(BlocksResponse.class);
    new FakePeer(actors, "unknown", event -> server.tell(new BlockServer.Event(event)))
        .says(request(1))
        .isHandled(1); // so the timer is set
    second.hearsNothing();
    rest();
    actors.time.timePasses(Duration.ofSeconds(1));
    second.hears(BlocksResponse.class);
  }

  @Test
  void anIdleNodeServesWithoutPauses() {
    demand = new ProcessorDemand(nanos::get);
    server =
        actors.kit.spawn(BlockServer.create(ChainKind.ALPHA, store, demand, limit, nanos::get));
    FakePeer peer = peer("peer");
    for (int i = 0; i < 30; i++) {
      peer.says(request(1));
      peer.reads(BlocksResponse.class);
    }
  }

  /** Lets each peer ask without pause for a minute, and returns how many responses each gets. */
  private List<Integer> countResponses(int perSecond, List<List<String>> addressesByServer) {
    long size = store.readSyncResponse(1, 50).stream().mapToLong(Bytes::length).sum();
    limit = new ServingLimit(perSecond * size);
    demand = new ProcessorDemand(nanos::get);
    List<Runnable> steps = new ArrayList<>();
    List<Integer> counts = new ArrayList<>();
    for (List<String> addresses : addressesByServer) {
      var kit =
          BehaviorTestKit.create(
              BlockServer.create(ChainKind.ALPHA, store, demand, limit, nanos::get));
      for (String address : addresses) {
        TestInbox<Peer.Command> inbox = TestInbox.create();
        PeerConnection peer = connectionFrom(inbox.getRef(), address, "peer " + counts.size());
        var asks = new BlockServer.Event(new PeerConnection.Received(peer, request(1), 0, 0));
        int index = counts.size();
        counts.add(0);
        kit.run(new BlockServer.Event(new PeerConnection.Opened(peer)));
        kit.run(asks);
        steps.add(
            () -> {
              while (kit.selfInbox().hasMessages()) {
                kit.runOne();
              }
              kit.run(new BlockServer.ServeDue());
              for (Peer.Command command : inbox.getAllReceived()) {
                if (command instanceof Peer.Send send) {
                  counts.set(index, counts.get(index) + 1);
                  send.written().orElseThrow().run();
                  kit.run(asks);
                }
              }
            });
      }
    }
    for (int i = 0; i < 3_000; i++) {
      nanos.addAndGet(Duration.ofMillis(20).toNanos());
      steps.forEach(Runnable::run);
    }
    return counts;
  }

  private static PeerConnection connectionFrom(
      ActorRef<Peer.Command> ref, String address, String name) {
    return address.equals("configured")
        ? FakePeer.connection(ref, name, PeerClass.PINNED)
        : Records.with(
            FakePeer.connection(ref, name, PeerClass.UNTRUSTED),
            "standing",
            new PeerClassification(
                PeerClass.UNTRUSTED, List.of(), AddressRange.ofLiteral(address)));
  }

  @Test
  void subnetsShareTheLimitEquallyAndAConfiguredPeerHasNone() {
    List<Integer> counts =
        countResponses(
            4, List.of(List.of("10.0.0.1", "10.0.0.1", "10.0.0.2", "10.9.0.1", "configured")));

    assertThat(counts.get(0) + counts.get(1) + counts.get(2)).isBetween(105, 130);
    assertThat(counts.get(3)).isBetween(105, 130);
    assertThat(counts.get(4)).isGreaterThan(2_000);
  }

  @Test
  void allChainsHaveOneLimit() {
    assertThat(countResponses(4, List.of(List.of("10.0.0.1"))))
        .singleElement(INTEGER)
        .isBetween(210, 245);
    assertThat(countResponses(4, Collections.nCopies(4, List.of("10.0.0.1"))))
        .allSatisfy(count -> assertThat(count).isBetween(52, 68));
  }

  /** Block sync asks again after 3 s, which is less than a wait under the limit can take. */
  @Test
  void oneResponseAnswersTheRepeatsOfARequestThatHasWaited() {
    var kit =
        BehaviorTestKit.create(
            BlockServer.create(ChainKind.ALPHA, store, demand, limit, nanos::get));
    TestInbox<Peer.Command> inbox = TestInbox.create();
    PeerConnection peer = connectionFrom(inbox.getRef(), "10.0.0.1", "peer");
    kit.run(new BlockServer.Event(new PeerConnection.Opened(peer)));
    for (long from : List.of(1L, 1L, 1L, 3L)) {
      kit.run(new BlockServer.Event(new PeerConnection.Received(peer, request(from), 0, 0)));
    }

    List<List<CommittedBlock>> responses = new ArrayList<>();
    int handled = 0;
    while (kit.selfInbox().hasMessages()) {
      rest();
      kit.runOne();
      for (Peer.Command command : inbox.getAllReceived()) {
        handled += command instanceof Peer.Handled ? 1 : 0;
        if (command instanceof Peer.Send send) {
          responses.add(((BlocksResponse) send.frame().message()).decode().orThrow());
          send.written().orElseThrow().run();
        }
      }
    }

    assertThat(responses).map(List::size).containsExactly(blocks(1).size(), blocks(3).size());
    assertThat(handled).isEqualTo(4);
  }

  @Test
  void dropsAQueuedRequestOfAConnectionThatIsAnnouncedAgain() {
    var kit =
        BehaviorTestKit.create(
            BlockServer.create(ChainKind.ALPHA, store, demand, limit, nanos::get));
    TestInbox<Peer.Command> inbox = TestInbox.create();
    PeerConnection peer = connectionFrom(inbox.getRef(), "10.0.0.1", "peer");
    kit.run(new BlockServer.Event(new PeerConnection.Opened(peer)));
    kit.run(new BlockServer.Event(new PeerConnection.Received(peer, request(1), 0, 0)));
    kit.run(new BlockServer.Event(new PeerConnection.Closed(peer)));
    kit.run(new BlockServer.Event(new PeerConnection.Opened(peer)));

    kit.runOne();

    assertThat(kit.isAlive()).isTrue();
    assertThat(inbox.getAllReceived()).noneMatch(Peer.Send.class::isInstance);
  }

  @Test
  void theConnectionsOfAValidatorShareOneTurn() {
    BehaviorTestKit<BlockServer.Command> kit =
        BehaviorTestKit.create(
            BlockServer.create(ChainKind.ALPHA, store, demand, limit, nanos::get));
    List<TestInbox<Peer.Command>> inboxes = new ArrayList<>();
    for (int validator : List.of(1, 1, 2)) {
      inboxes.add(TestInbox.create());
      PeerConnection peer =
          FakePeer.ofMember(inboxes.getLast().getRef(), validator, "node " + inboxes.size());
      kit.run(new BlockServer.Event(new PeerConnection.Opened(peer)));
      kit.run(new BlockServer.Event(new PeerConnection.Received(peer, request(1), 0, 0)));
    }
    kit.runOne();
    kit.runOne();
    assertThat(inboxes).map(TestInbox::hasMessages).containsExactly(true, false, true);
  }

  @Test
  void aPeerThatHangsUpIsForgotten() {
    FakePeer gone = peer("gone");
    gone.says(request(1));
    Runnable taken = gone.takesLater(BlocksResponse.class);
    gone.says(request(1));
    gone.hangsUp();
    taken.run();
    gone.says(request(1));
    gone.isHandled(3); // they no longer hold memory
  }
}
