package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests joining from a snapshot that peers offer, over real sockets. */
@Simulated
class SnapshotJoinIT {
  private static final GenesisPair PAIR = Pairs.testnet(Actors.committee(4, 0), 1_000);
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir private Path directory;
  private final TestChains chains = Pairs.chains(PAIR);
  private final List<GenesisPeer> peers = new ArrayList<>();
  private Optional<SplitProof> alphaSplit = Optional.empty();
  private Optional<SplitProof> deltaSplit = Optional.empty();

  @BeforeEach
  void makeAHome() throws IOException {
    Files.createDirectory(home().root());
  }

  @AfterEach
  void end() {
    peers.forEach(GenesisPeer::close);
  }

  private SnapshotFiles served() {
    return new SnapshotFiles(new FileDisk(), new HomeLayout(directory.resolve("served")));
  }

  private HomeLayout home() {
    return new HomeLayout(directory.resolve("home"));
  }

  /** Returns a snapshot of the heads, and writes its trees to the served files. */
  private PairSnapshot snapshot() {
    for (ChainHead head : List.of(chains.alpha, chains.delta)) {
      for (StateTree tree : head.state().trees()) {
        served().trees().write(StatePartitioner.divide(tree.leaves(), served().trees()::write));
      }
    }
    return new PairSnapshot(
        StateSnapshot.of(
            chains.alphaBlocks.getLast(),
            chains.alpha.state(),
            alphaSplit,
            chains.alpha.ancestors()),
        StateSnapshot.of(
            chains.deltaBlocks.getLast(),
            chains.delta.state(),
            deltaSplit,
            chains.delta.ancestors()));
  }

  /**
   * Runs an upgrade in which three of four validators depart, up to their last block on both
   * chains.
   */
  private void split() {
    GenesisPair target =
        Pairs.pair(1, Actors.committee(3, 0), 1_000, Optional.of(PAIR.alpha().hash()));
    more(3);
    chains.upgrade(
        Records.with(Pairs.terms(PAIR, target, 40), "readinessRequired", false), List.of(1, 2, 3));
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("remaining"))) {
      chains.storeAlpha(store);
      alphaSplit = Optional.of(store.splitProof().orElseThrow());
    }
    deltaSplit = SplitProof.of(chains.deltaBlock(), chains.delta.committee(), chains.delta.state());
  }

  private GenesisPeer peer(PairSnapshot offered) throws IOException {
    GenesisPeer.Conduct genesis = GenesisPeer.honest(PAIR, Pairs.attestations(PAIR, 1, 4));
    GenesisPeer peer =
        new GenesisPeer(
            InetAddress.getLoopbackAddress(),
            PAIR.id(),
            (message, joiner) -> {
              switch (message) {
                case StateMessage.SnapshotRequest ask ->
                    joiner.send(new StateMessage.SnapshotResponse(offered.canonical()));
                case StateMessage.OutlineRequest ask -> {
                  Bytes content =
                      served().trees().readEncodedOutline(ask.tree()).orElse(Bytes.EMPTY);
                  joiner.send(new StateMessage.OutlineResponse(ask.tree(), content));
                }
                case StateMessage.ChunkRequest ask -> {
                  Bytes content = served().trees().readEncodedChunk(ask.part()).orElse(Bytes.EMPTY);
                  joiner.send(new StateMessage.ChunkResponse(ask.tree(), ask.part(), content));
                }
                default -> genesis.answer(message, joiner);
              }
            });
    peers.add(peer);
    return peer;
  }

  private void join() {
    try (SocketJoiner joiner =
        new SocketJoiner(
            home().root(),
            Pairs.pins(PAIR),
            peers.stream().map(GenesisPeer::address).toList(),
            true)) {
      assertThat(joiner.awaits(GenesisFetcher.Verified.class, PATIENCE).pair()).isEqualTo(PAIR);
    }
  }

  private void assertJoinsAt(ChainHead expected) {
    join();
    try (LevelBlockStore store = store(ChainKind.ALPHA)) {
      assertThat(begin(store, ChainKind.ALPHA)).isEqualTo(expected);
    }
  }

  private LevelBlockStore store(ChainKind kind) {
    return LevelBlockStore.open(home().blocks(PAIR.id(), kind));
  }

  private ChainHead begin(LevelBlockStore store, ChainKind kind) {
    SnapshotFiles files = new SnapshotFiles(new FileDisk(), home());
    ChainOrigin origin = new ChainStart(store, files).openOrInitialize(PAIR.id(), PAIR.of(kind));
    return ChainHead.restore(origin, store);
  }

  private static ChainHead follow(
      ChainHead head, LevelBlockStore store, StoredAlphaView alpha, List<CertifiedBlock> blocks) {
    ChainHead now = head;
    for (CertifiedBlock block : blocks.subList((int) head.height(), blocks.size())) {
      LedgerStep step = Ledger.apply(now, block, alpha, TestChains.VERIFIER);
      assertThat(step).isInstanceOf(LedgerStep.Applied.class);
      now = ((LedgerStep.Applied) step).storeIn(store);
    }
    return now;
  }

  private void more(int blocks) {
    for (int i = 0; i < blocks; i++) {
      chains.alphaBlock(
          TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(Actors.v(2), 1)));
      chains.deltaBlock();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 20", "true, 0", "true, 20"})
  void aJoinerBeginsWithTheStateAfterACertifiedBlockAndFollowsFromThere(boolean split, int blocks)
      throws IOException {
    if (split) {
      split();
    }
    more(blocks);
    PairSnapshot snapshot = snapshot();
    ChainHead alphaThen = chains.alpha;
    peer(snapshot);
    peer(snapshot);
    join();
    more(5);
    try (LevelBlockStore first = store(ChainKind.ALPHA);
        LevelBlockStore second = store(ChainKind.DELTA)) {
      ChainHead alpha = begin(first, ChainKind.ALPHA);
      assertThat(alpha).isEqualTo(alphaThen);
      assertThat(first.block(1)).isEmpty();
      assertThat(first.splitProof()).as("for snapshots of its own").isEqualTo(alphaSplit);
      StoredAlphaView view = new StoredAlphaView(alpha.origin(), first);
      assertThat(follow(alpha, first, view, chains.alphaBlocks)).isEqualTo(chains.alpha);
      ChainHead delta = begin(second, ChainKind.DELTA);
      assertThat(follow(delta, second, view, chains.deltaBlocks)).isEqualTo(chains.delta);
    }
    try (LevelBlockStore again = store(ChainKind.ALPHA)) {
      assertThat(begin(again, ChainKind.ALPHA)).isEqualTo(chains.alpha);
    }
  }

  @Test
  void whoStaysCanNeitherMakeUpASplitNorChangeItsVotes() {
    split();
    SplitProof real = alphaSplit.orElseThrow();
    StateSnapshot concealed = Records.with(snapshot().alpha(), "split", Optional.empty());
    more(2);
    StateSnapshot right = snapshot().alpha();
    List<PublicKey> remaining = real.stayers().keys();
    Committee other = Committee.of(List.of(new Member(Actors.v(1), Role.GOVERNOR)));
    List<Hash> noVotes = new ArrayList<>(right.trees());
    noVotes.set(
        Mappings.of(ChainKind.ALPHA).indexOf(Mappings.VOTES), StateTree.EMPTY.root().hash());
    List<StateTree> trees =
        noVotes.stream()
            .map(
                root ->
                    StateTree.ofStored(
                        new StateNode.Stored(1, root), node -> new StateNode.Empty()))
            .toList();
    Hash noVotesRoot = ChainState.lazy(PAIR.id().network(), ChainKind.ALPHA, trees).root();
    Header ofOther =
        Records.with(
            Records.with(right.header(), "committee", other.hash()), "nextCommittee", other.hash());
    CommitCertificate ofRemaining = certified(real.header(), remaining).certificate();
    Header early =
        Records.with(
            Records.with(
                Records.with(right.header(), "height", 5L),
                "ancestorRoot",
                Forger.fakeAncestorTree(5).root()),
            "committee",
            PAIR.committee().hash());

    CertifiedBlock withoutVotes =
        certified(Records.with(right.header(), "stateRoot", noVotesRoot), remaining);
    Optional<SplitProof> selfCertified =
        Optional.of(Records.with(real, "certificate", ofRemaining));
    Optional<SplitProof> otherRemaining = Optional.of(Records.with(real, "stayers", other));
    Optional<SplitProof> otherTrees = Optional.of(Records.with(real, "trees", noVotes));

    assertThat(
            List.of(
                right,
                concealed,
                Records.with(right, "split", Optional.empty()),
                Records.with(right, "split", selfCertified),
                new StateSnapshot(
                    certified(ofOther, other.keys()),
                    right.trees(),
                    otherRemaining,
                    right.ancestors()),
                new StateSnapshot(withoutVotes, noVotes, alphaSplit, right.ancestors()),
                new StateSnapshot(withoutVotes, noVotes, otherTrees, right.ancestors()),
                new StateSnapshot(
                    certified(early, PAIR.committee().keys()),
                    right.trees(),
                    alphaSplit,
                    Forger.fakeAncestorTree(5)),
                new StateSnapshot(
                    certified(right.header(), remaining),
                    right.trees(),
                    alphaSplit,
                    right.ancestors())))
        .filteredOn(one -> one.check(trust(ChainKind.ALPHA)).isEmpty())
        .containsExactly(right, right);
  }

  /** Certifies the transactions of the newest block under another header. */
  private CertifiedBlock certified(Header header, List<PublicKey> signers) {
    Block block = new Block(header, chains.alphaBlocks.getLast().block().transactions());
    return TestChains.certify(chains.alpha.chain(), block, signers);
  }

  /** The Byzantine node serves the forged state, and is the only peer until the joiner drops it. */
  @Test
  void aSnapshotThatTheCommitteeDidNotCertifyIsNotBegunWith() throws IOException {
    more(10);
    PairSnapshot right = snapshot();
    ChainHead then = chains.alpha;
    more(1);
    PairSnapshot later = snapshot();
    CertifiedBlock alone = certified(later.alpha().header(), List.of(Actors.v(1)));
    GenesisPeer byzantine =
        peer(new PairSnapshot(Records.with(later.alpha(), "block", alone), later.delta()));
    peer(right).after(byzantine);

    assertJoinsAt(then);

    assertThat(byzantine.accusation()).contains("weight 1");
    assertThat(byzantine.heard(StateMessage.SnapshotRequest.class)).hasSize(1);
    assertThat(byzantine.heard(StateMessage.OutlineRequest.class)).isEmpty();
  }

  /**
   * Its trees are deleted by then, so a node whose damaged blocks were removed must join afresh.
   */
  @Test
  void aSnapshotThatChainsBeganWithIsForgottenWhenTheyHaveOneOfTheirOwn() {
    more(5);
    served().saveDownloaded(PAIR.id(), snapshot());
    more(5);
    served().replaceServed(PAIR.id(), snapshot());
    assertThat(served().readDownloaded(PAIR.id())).isEmpty();
  }

  @Test
  void nothingStaysOfASnapshotThatWasNotFinished() {
    more(5);
    served().replaceServed(PAIR.id(), snapshot());
    List<String> before = new FileDisk().list(served().trees().directory());
    more(5);
    StateTree accounts = chains.alpha.state().trees().getFirst();
    StatePartitioner.divide(accounts.leaves(), served().trees()::write);
    assertThat(new FileDisk().list(served().trees().directory())).isNotEqualTo(before);
    served().deleteUnfinishedTrees(PAIR.id(), List.of(accounts.root().hash()));
    assertThat(new FileDisk().list(served().trees().directory())).isEqualTo(before);
  }

  @Test
  void withoutASnapshotAJoinerBeginsWithTheGenesis() throws IOException {
    GenesisPeer.Conduct genesis = GenesisPeer.honest(PAIR, Pairs.attestations(PAIR, 1, 4));
    peers.add(new GenesisPeer(InetAddress.getLoopbackAddress(), PAIR.id(), genesis));
    join();
    try (LevelBlockStore store = store(ChainKind.ALPHA)) {
      assertThat(begin(store, ChainKind.ALPHA).height()).isZero();
    }
  }

  @Test
  void aDamagedChunkOfAnEarlierDownloadIsFetchedAgain() throws IOException {
    more(5);
    PairSnapshot snapshot = snapshot();
    peer(snapshot);
    Hash accounts = snapshot.alpha().trees().getFirst();
    StatePart part = served().trees().readOutline(accounts).orElseThrow().parts().getFirst();
    Files.writeString(
        Files.createDirectories(home().state()).resolve(part.hash().hex()), "damaged");

    assertJoinsAt(chains.alpha);
  }

  @Test
  void signaturesTreesAndAnchorOfASnapshotEachHaveToHold() {
    more(2);
    PairSnapshot earlier = snapshot();
    more(1);
    PairSnapshot right = snapshot();
    CertifiedBlock block = right.alpha().block();
    CommitCertificate forged =
        Records.with(
            block.certificate(), "signatures", earlier.alpha().block().certificate().signatures());
    StateSnapshot badSignatures =
        Records.with(right.alpha(), "block", new CertifiedBlock(block.block(), forged));
    StateSnapshot oldTrees = Records.with(right.alpha(), "trees", earlier.alpha().trees());
    StateSnapshot oldDelta =
        Records.with(
            right.delta(),
            "block",
            new CertifiedBlock(
                right.delta().block().block(), earlier.delta().block().certificate()));
    StateSnapshot emptied =
        Records.with(
            right.alpha(),
            "block",
            new CertifiedBlock(new Block(block.block().header(), List.of()), block.certificate()));

    assertThat(
            List.of(
                right,
                new PairSnapshot(badSignatures, right.delta()),
                new PairSnapshot(oldTrees, right.delta()),
                new PairSnapshot(emptied, right.delta()),
                new PairSnapshot(right.alpha(), oldDelta),
                new PairSnapshot(right.alpha(), earlier.delta())))
        .filteredOn(one -> one.check(trust(ChainKind.ALPHA), trust(ChainKind.DELTA)).isEmpty())
        .containsExactly(right);
  }

  private static ChainTrust trust(ChainKind kind) {
    return new ChainTrust(PAIR.id().chain(kind), PAIR.committee(), TestChains.VERIFIER);
  }
}
