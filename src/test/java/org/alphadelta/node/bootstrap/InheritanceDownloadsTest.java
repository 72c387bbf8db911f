package org.alphadelta.node.bootstrap;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.node.runtime.InheritingUpgrade.CERTIFICATE;
import static org.alphadelta.node.runtime.InheritingUpgrade.REAL;
import static org.alphadelta.node.runtime.InheritingUpgrade.RIVAL;
import static org.alphadelta.node.runtime.InheritingUpgrade.TARGET;
import static org.alphadelta.node.runtime.InheritingUpgrade.firstBlock;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.Effect;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.bootstrap.GenesisFetcher.FindInheritance;
import org.alphadelta.node.bootstrap.GenesisFetcher.InheritanceFound;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.InheritingUpgrade;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.Inheritance.FromFirstBlock;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.protocol.wire.StateMessage.ChunkRequest;
import org.alphadelta.protocol.wire.StateMessage.ChunkResponse;
import org.alphadelta.protocol.wire.StateMessage.InheritanceRequest;
import org.alphadelta.protocol.wire.StateMessage.InheritanceResponse;
import org.alphadelta.protocol.wire.StateMessage.OutlineRequest;
import org.alphadelta.protocol.wire.StateMessage.OutlineResponse;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets {@link StateFetcher} fetch inherited accounts, on the test's thread and in simulated time.
 * An honest peer connects only after the attacker has acted.
 */
@Tag("slow")
class InheritanceDownloadsTest {
  private static final StateTree ACCOUNTS = REAL.accounts(ALPHA);
  private static final StateTree STOLEN = RIVAL.accounts(ALPHA);
  private static final FromFirstBlock FIRST = firstBlock(ALPHA, ACCOUNTS);
  private static final Inheritance FROM_SOURCE = REAL.fromSource(ALPHA);
  private static final Inheritance FROM_RIVAL = RIVAL.fromSource(ALPHA);
  private static final int NEW_MEMBER = 5;
  private static final int MAX_TICKS = 100;

  @TempDir private Path home;
  private final List<Server> servers = new ArrayList<>();
  private final TestInbox<InheritanceFound> results = TestInbox.create();
  private BehaviorTestKit<StateFetcher.Command> fetcher;
  private final TestInbox<GenesisStore.Notification> node = TestInbox.create();
  private Pins pins = Pairs.pins(TARGET);
  private NodeEnvironment environment;
  private Optional<String> missing = Optional.empty();
  private Optional<StateFetcher.Command> tick = Optional.empty();

  private final class Server {
    final TestInbox<Peer.Command> inbox = TestInbox.create();
    final PeerConnection connection;
    final Map<ChainKind, Bytes> proofs = new HashMap<>();
    final Map<Hash, Bytes> outlines = new HashMap<>();
    final Map<Hash, Bytes> chunks = new HashMap<>();
    final List<StateMessage> asked = new ArrayList<>();
    boolean silent;
    boolean dropped;
    String goodbye = "";
    BlockStore blocks = new SimStore();

    Server(String name) {
      connection = FakePeer.connection(inbox.getRef(), name, PeerClass.UNTRUSTED);
      connect();
    }

    Server(int member) {
      connection = FakePeer.ofMember(inbox.getRef(), member, TARGET);
      connect();
    }

    private void connect() {
      servers.add(this);
      tell(new StateFetcher.Opened(connection));
    }

    Server offering(Inheritance proof, StateTree tree) {
      proofs.put(proof.kind(), proof.canonical());
      StateOutline outline =
          StatePartitioner.divide(
              tree.leaves(), (part, chunk) -> chunks.put(part.hash(), chunk.canonical()));
      outlines.put(outline.root(), outline.canonical());
      return this;
    }

    long asked(Class<? extends StateMessage> type) {
      return asked.stream().filter(type::isInstance).count();
    }

    void says(StateMessage answer) {
      tell(
          new StateFetcher.Answered(new PeerConnection.Received(connection, answer, 0, 0), answer));
    }

    void serve() {
      for (Peer.Command command : inbox.getAllReceived()) {
        if (command instanceof Peer.Close close) {
          dropped = true;
          goodbye = close.text();
        }
        if (command instanceof Peer.Send send
            && send.frame().message() instanceof StateMessage request) {
          asked.add(request);
          if (!silent) {
            says(answer(request));
          }
        }
      }
    }

    private StateMessage answer(StateMessage request) {
      return switch (request) {
        case OutlineRequest(Hash tree) ->
            new OutlineResponse(tree, outlines.getOrDefault(tree, Bytes.EMPTY));
        case ChunkRequest(Hash tree, Hash part) ->
            new ChunkResponse(tree, part, chunks.getOrDefault(part, Bytes.EMPTY));
        case InheritanceRequest(var chain) ->
            new InheritanceResponse(chain, proofs.getOrDefault(chain.kind(), Bytes.EMPTY));
        case StateMessage.AncestorRequest(AncestorQuery query) ->
            new StateMessage.AncestorResponse(query, query.answer(blocks));
        case StateMessage.ChangesRequest ask ->
            new StateMessage.ChangesResponse(ask.chain(), Bytes.EMPTY, 0);
        default -> throw new AssertionError(request);
      };
    }
  }

  private void start(Optional<Signer> validator) {
    servers.clear();
    environment = Pairs.machine(home, pins, validator);
    fetcher =
        BehaviorTestKit.create(StateFetcher.create(environment, Runnable::run, node.getRef()));
    find(ALPHA);
  }

  private void startJoiner() {
    start(Optional.empty());
  }

  private void startMember() {
    start(Optional.of(Actors.pair(NEW_MEMBER)));
  }

  private void startMemberWithCertificate() {
    pins = Pairs.pins(InheritingUpgrade.SOURCE);
    startMember();
    environment.trust().updateAndSave(known -> known.withVerifiedCertificate(CERTIFICATE));
  }

  private void find(ChainKind kind) {
    tell(new StateFetcher.Inherit(new FindInheritance(TARGET, kind, results.getRef())));
  }

  private void tell(StateFetcher.Command command) {
    fetcher.run(command);
    while (fetcher.selfInbox().hasMessages()) {
      fetcher.runOne();
    }
    node.getAllReceived().forEach(now -> missing = ((GenesisStore.Awaiting) now).what());
    for (Effect effect : fetcher.getAllEffects()) {
      if (effect instanceof Effect.TimerScheduled<?> timer) {
        tick = Optional.of((StateFetcher.Command) timer.msg());
      }
    }
  }

  private boolean runUntil(BooleanSupplier done) {
    for (int i = 0; i < MAX_TICKS && !done.getAsBoolean(); i++) {
      servers.forEach(Server::serve);
      tell(tick.orElseThrow());
    }
    return done.getAsBoolean();
  }

  private void assertWaits() {
    assertThat(runUntil(results::hasMessages)).as("finished").isFalse();
  }

  private void assertDropped(Server byzantine) {
    assertThat(runUntil(() -> byzantine.dropped)).as("dropped").isTrue();
    assertThat(results.hasMessages()).isFalse();
  }

  /** The node must also serve what it has fetched. */
  private void assertFetched(Inheritance proof) {
    assertThat(runUntil(results::hasMessages)).as("finished").isTrue();
    assertThat(results.receiveMessage()).isEqualTo(new InheritanceFound(TARGET.id(), proof));
    assertThat(files().readProof(TARGET.id().chain(proof.kind()))).hasValue(proof);
    assertThat(files().trees().readOutline(proof.root()).orElseThrow().parts())
        .allSatisfy(
            part ->
                assertThat(part.check(files().trees().readChunk(part).orElseThrow()).node())
                    .isPresent());
  }

  private InheritanceFiles files() {
    return new InheritanceFiles(new FileDisk(), new HomeLayout(home));
  }

  private static StateChunk chunk(StateTree tree) {
    List<StateChunk> chunks = new ArrayList<>();
    StatePartitioner.divide(tree.leaves(), (part, chunk) -> chunks.add(chunk));
    return chunks.getFirst();
  }

  @Test
  void aJoinerKeepsAskingUntilBlockOneExistsAndThenKeepsTheTree() {
    startJoiner();
    Server peer = new Server("peer").offering(FROM_SOURCE, ACCOUNTS);
    assertWaits();
    assertThat(peer.asked(InheritanceRequest.class))
        .isEqualTo(MAX_TICKS / InheritanceSearch.ASK_TICKS);
    peer.offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
    assertThat(peer.dropped).isFalse();
    new SnapshotFiles(new FileDisk(), new HomeLayout(home))
        .deleteUnfinishedTrees(TARGET.id(), List.of(FIRST.root()));
    assertThat(files().trees().hasCompleteTree(FIRST.root())).isTrue();
  }

  @Test
  void aLostRequestIsRepeated() {
    startJoiner();
    Server peer = new Server("peer").offering(FIRST, ACCOUNTS);
    peer.silent = true;
    assertWaits();
    peer.silent = false;

    assertFetched(FIRST);
  }

  @Test
  void retiredKeysCannotMisleadAJoiner() {
    startJoiner();
    Server byzantine = new Server(1).offering(FROM_RIVAL, STOLEN);
    new Server(2).offering(FROM_RIVAL, STOLEN);
    assertWaits();
    assertThat(byzantine.asked).isNotEmpty().allMatch(InheritanceRequest.class::isInstance);
    new Server("honest").offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
  }

  @Test
  void aPeerWithAForgedOrMalformedProofIsDropped() {
    startJoiner();
    Inheritance forged =
        new FromFirstBlock(
            Records.with(FIRST.header(), "inherited", Optional.of(STOLEN.root().hash())),
            FIRST.certificate());
    assertDropped(new Server("forger").offering(forged, STOLEN));
    Server garbler = new Server("garbler");
    garbler.proofs.put(ALPHA, Bytes.utf8("no proof"));
    assertDropped(garbler);
    new Server("honest").offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
  }

  @Test
  void aPeerWithTheProofOfTheOtherChainIsDropped() {
    startJoiner();
    StateTree other = REAL.accounts(DELTA);
    Server byzantine = new Server("byzantine").offering(firstBlock(DELTA, other), other);
    byzantine.proofs.put(ALPHA, byzantine.proofs.get(DELTA));
    assertDropped(byzantine);
    new Server("honest").offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
  }

  @Test
  void aPeerWithTheRightProofAndOtherBalancesIsDropped() {
    startJoiner();
    Server byzantine = new Server("byzantine").offering(FIRST, ACCOUNTS);
    byzantine.chunks.replaceAll((part, right) -> chunk(STOLEN).canonical());
    assertDropped(byzantine);
    new Server("honest").offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
  }

  @Test
  void silentPeersAreAskedOnceAndDelayNobody() {
    startJoiner();
    for (int i = 0; i < 50; i++) {
      new Server("silent " + i).silent = true;
    }
    assertWaits();
    assertThat(servers).allSatisfy(one -> assertThat(one.asked).hasSize(1));
    new Server("honest").offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
  }

  /** Each proof costs signature checks. */
  @Test
  void onlyOneProofIsReadPerRequest() {
    startJoiner();
    Server pushy = new Server("pushy");
    tell(tick.orElseThrow());
    pushy.serve();
    pushy.says(new InheritanceResponse(TARGET.id().chain(ALPHA), Bytes.utf8("no proof")));
    pushy.serve();

    assertThat(pushy.dropped).isFalse();
  }

  @Test
  void aNewMemberNeedsNoBlockOne() {
    startMemberWithCertificate();
    for (int member : List.of(1, 2)) {
      new Server(member)
          .offering(FROM_SOURCE, ACCOUNTS)
          .offering(REAL.fromSource(DELTA), REAL.accounts(DELTA));
    }
    assertFetched(FROM_SOURCE);
    find(DELTA);

    assertFetched(REAL.fromSource(DELTA));
  }

  @Test
  void aMemberDropsAPeerThatContradictsTheUpgradeCertificate() {
    startMemberWithCertificate();
    assertDropped(new Server("byzantine").offering(FROM_RIVAL, STOLEN));
    new Server(1).offering(FROM_SOURCE, ACCOUNTS);
    new Server(2).offering(FROM_SOURCE, ACCOUNTS);

    assertFetched(FROM_SOURCE);
  }

  @Test
  void aMemberDropsAPeerThatContradictsItsOwnHistory() {
    startMember();
    Trust trust =
        environment.trust().updateAndSave(known -> known.withOwnHistory(CERTIFICATE.history()));
    Server byzantine = new Server(1).offering(FROM_RIVAL, STOLEN);
    assertDropped(byzantine);
    assertThat(byzantine.goodbye)
        .isEqualTo(
            trust
                .checkAgainstPinsAndOwnHistory(RIVAL.fromSource(ALPHA).history())
                .orElseThrow()
                .sentence());
  }

  /** Makes block 3 of the true chain a known validator change, and returns the blocks up to it. */
  private BlockStore foundersLeave() {
    TestChains chains = InheritingUpgrade.heirs(ACCOUNTS, ACCOUNTS);
    chains.alphaTo(3);
    History history =
        new History(
            chains.alpha.chain(), List.of(new BlockId(3, chains.alpha.hash())), Optional.empty());
    environment.trust().updateAndSave(known -> known.withPeerHistory(history));
    return chains.inMemory(ALPHA);
  }

  @Test
  void blockOneMustLeadToTheFirstCheckpoint() {
    startJoiner();
    BlockStore blocks = foundersLeave();
    FromFirstBlock forged = firstBlock(ALPHA, STOLEN);
    Server byzantine = new Server("byzantine").offering(forged, STOLEN);
    assertWaits();
    assertThat(missing.orElseThrow()).contains("precedes block 3");
    Server honest = new Server("honest");
    honest.blocks = blocks;
    assertDropped(byzantine);
    assertThat(byzantine.goodbye)
        .isEqualTo(
            AncestorProof.notAncestor(forged.header(), BlockId.of(blocks.header(3).orElseThrow()))
                .sentence());
    honest.offering(FIRST, ACCOUNTS);

    assertFetched(FIRST);
  }

  @Test
  void offersOfFoundersDoNotCountOnceTheCommitteeHasChanged() {
    startMember();
    foundersLeave();
    new Server(1).offering(FROM_RIVAL, STOLEN);
    new Server(2).offering(FROM_RIVAL, STOLEN);
    assertWaits();
    assertThat(servers)
        .allSatisfy(
            byzantine ->
                assertThat(byzantine.asked)
                    .isNotEmpty()
                    .allMatch(InheritanceRequest.class::isInstance));
  }

  @Test
  void aProofOfOldKeysNeedsMoreThanAThirdOfTheNewCommittee() {
    startMember();
    new Server(1).offering(FROM_RIVAL, STOLEN);
    new Server(1).offering(FROM_RIVAL, STOLEN);
    new Server(9).offering(FROM_RIVAL, STOLEN);
    assertWaits();
    assertThat(missing.orElseThrow())
        .contains("1 so far", new Address(NetworkId.TESTNET, Actors.v(2)).toString());
    new Server(2).offering(FROM_SOURCE, ACCOUNTS);
    assertWaits();
    new Server(3).offering(FROM_SOURCE, ACCOUNTS);

    assertFetched(FROM_SOURCE);
  }

  @Test
  void bothChainsMayInheritTheSameTree() {
    startJoiner();
    find(DELTA);
    Inheritance delta = firstBlock(DELTA, ACCOUNTS);
    Server peer = new Server("peer").offering(FIRST, ACCOUNTS);
    assertFetched(FIRST);
    peer.offering(delta, ACCOUNTS);

    assertFetched(delta);
    assertThat(peer.asked(ChunkRequest.class)).isOne();
  }

  @Test
  void anEmptyTreeNeedsOnlyItsProof() {
    startJoiner();
    Inheritance proof = firstBlock(ALPHA, StateTree.EMPTY);
    new Server("peer").proofs.put(ALPHA, proof.canonical());

    assertFetched(proof);
  }

  @Test
  void afterARestartTheStoredFilesAreVerifiedAndUsed() {
    startJoiner();
    new Server("peer").offering(FIRST, ACCOUNTS);
    assertFetched(FIRST);
    startJoiner();
    assertFetched(FIRST);

    StatePart part = files().trees().readOutline(FIRST.root()).orElseThrow().parts().getFirst();
    files().trees().write(part, chunk(STOLEN));
    startJoiner();
    assertWaits();
    new Server("peer").offering(FIRST, ACCOUNTS);
    assertFetched(FIRST);
  }
}
