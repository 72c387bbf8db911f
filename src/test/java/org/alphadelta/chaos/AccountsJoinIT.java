package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests joining, over real sockets, a network whose accounts are stored outside its genesis. */
@Simulated
class AccountsJoinIT {
  private static final int ACCOUNTS = 30_000;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private final List<GenesisPeer> peers = new ArrayList<>();

  @BeforeEach
  void makeAHome() throws IOException {
    Files.createDirectory(home());
  }

  @AfterEach
  void end() {
    peers.forEach(GenesisPeer::close);
  }

  private StateFiles served() {
    return new StateFiles(new FileDisk(), directory.resolve("served"));
  }

  private StateFiles joined() {
    return new StateFiles(new FileDisk(), new HomeLayout(home()).state());
  }

  private Path home() {
    return directory.resolve("home");
  }

  private GenesisPair pair() {
    return pair(new Account(5, 0));
  }

  /** Returns a testnet pair whose accounts all have this value and are in {@link #served}. */
  private GenesisPair pair(Account value) {
    List<Leaf> leaves =
        IntStream.range(0, ACCOUNTS)
            .mapToObj(
                i -> Leaf.of(Sha256.plain(Bytes.utf8("account " + i)).bytes(), value.canonical()))
            .sorted(Comparator.comparing(Leaf::path))
            .toList();
    StateOutline outline = StatePartitioner.divide(leaves.iterator(), served()::write);
    served().write(outline);
    AccountsRoot accounts = new AccountsRoot(outline.root(), outline.countEntries());
    GenesisPair small = Pairs.testnet(Actors.committee(4, 0), 1_000);
    return GenesisGenerator.generatePair(
        small.alpha().parameters().with(accounts),
        small.delta().parameters().with(accounts),
        Optional.empty());
  }

  private GenesisPeer peer(GenesisPair pair, GenesisPeer.Conduct state) throws IOException {
    GenesisPeer.Conduct genesis = GenesisPeer.honest(pair, Pairs.attestations(pair, 1, 4));
    GenesisPeer.Conduct both =
        (message, joiner) ->
            (message instanceof StateMessage ? state : genesis).answer(message, joiner);
    GenesisPeer peer = new GenesisPeer(InetAddress.getLoopbackAddress(), pair.id(), both);
    peers.add(peer);
    return peer;
  }

  private GenesisPeer.Conduct honest() {
    return (message, joiner) -> {
      if (message instanceof StateMessage.OutlineRequest ask) {
        Bytes content = served().readEncodedOutline(ask.tree()).orElseThrow();
        joiner.send(new StateMessage.OutlineResponse(ask.tree(), content));
      } else if (message instanceof StateMessage.ChunkRequest ask) {
        Bytes content = served().readEncodedChunk(ask.part()).orElse(Bytes.EMPTY);
        joiner.send(new StateMessage.ChunkResponse(ask.tree(), ask.part(), content));
      }
    };
  }

  private SocketJoiner joiner(GenesisPair pair) {
    return new SocketJoiner(
        home(), Pairs.pins(pair), peers.stream().map(GenesisPeer::address).toList());
  }

  private void join(GenesisPair pair) {
    try (SocketJoiner joiner = joiner(pair)) {
      assertThat(joiner.awaits(GenesisFetcher.Verified.class, PATIENCE).pair()).isEqualTo(pair);
    }
  }

  private static AccountsRoot accounts(GenesisPair pair) {
    return pair.alpha().parameters().stored().orElseThrow();
  }

  @Test
  void aPeerThatSendsForgedAccountsIsNotAskedAgainAndOthersSendTheRightOnes() throws IOException {
    GenesisPair pair = pair();
    Set<WireClient> liedTo = ConcurrentHashMap.newKeySet();
    GenesisPeer.Conduct right = honest();
    GenesisPeer byzantine =
        peer(
            pair,
            (message, joiner) -> {
              if (message instanceof StateMessage.ChunkRequest ask) {
                liedTo.add(joiner);
                Bytes forged =
                    withOneRichAccount(served().readEncodedChunk(ask.part()).orElseThrow());
                joiner.send(new StateMessage.ChunkResponse(ask.tree(), ask.part(), forged));
              } else {
                right.answer(message, joiner);
              }
            });
    peer(pair, honest()).after(byzantine);
    peer(pair, honest()).after(byzantine);

    join(pair);

    assertThat(byzantine.accusation()).contains("entries with hash");
    assertThat(liedTo).as("connections on which the Byzantine node was asked").hasSize(1);
    assertThat(joined().hasValidatedAccounts(accounts(pair))).isTrue();
    for (StatePart part : served().readOutline(accounts(pair).root()).orElseThrow().parts()) {
      assertThat(joined().readEncodedChunk(part.hash()))
          .isEqualTo(served().readEncodedChunk(part.hash()));
    }
  }

  /** Forges a chunk that only its hash gives away: the keys and their order stay right. */
  private static Bytes withOneRichAccount(Bytes chunk) {
    List<StateChunk.Entry> entries =
        new ArrayList<>(StateChunk.CODEC.decode(chunk).toOptional().orElseThrow().entries());
    entries.set(
        0, new StateChunk.Entry(entries.getFirst().key(), new Account(1_000_000, 0).canonical()));
    return new StateChunk(entries).canonical();
  }

  @Test
  void aJoinerThatWasStoppedAsksOnlyForTheChunksThatAreMissing() throws IOException {
    GenesisPair pair = pair();
    StateOutline outline = served().readOutline(accounts(pair).root()).orElseThrow();
    int half = outline.parts().size() / 2;
    Set<Hash> given = ConcurrentHashMap.newKeySet();
    GenesisPeer.Conduct right = honest();
    GenesisPeer stalling =
        peer(
            pair,
            (message, joiner) -> {
              if (!(message instanceof StateMessage.ChunkRequest ask)
                  || given.contains(ask.part())
                  || (given.size() < half && given.add(ask.part()))) {
                right.answer(message, joiner);
              }
            });
    try (SocketJoiner joiner = joiner(pair)) {
      await()
          .atMost(PATIENCE)
          .until(() -> joined().findMissingParts(outline).size() == outline.parts().size() - half);
      assertThat(joiner.staysUnverified(Duration.ofMillis(100))).isTrue();
    }
    stalling.close();
    peers.remove(stalling);
    List<Hash> missing = joined().findMissingParts(outline).stream().map(StatePart::hash).toList();
    GenesisPeer honest = peer(pair, honest());
    join(pair);
    // A peer that is late is asked again.
    assertThat(honest.heard(StateMessage.class))
        .filteredOn(request -> !(request instanceof StateMessage.ChangesRequest))
        .first()
        .isInstanceOf(StateMessage.ChunkRequest.class);
    assertThat(honest.heard(StateMessage.ChunkRequest.class))
        .extracting(StateMessage.ChunkRequest::part)
        .hasSameElementsAs(missing);
  }

  @Test
  void whoeverGaveAnOutlineOfItsOwnDoesNotSetThePace() throws IOException {
    GenesisPair pair = pair();
    Map<StatePart, StateChunk> small = new LinkedHashMap<>();
    for (StatePart part : served().readOutline(accounts(pair).root()).orElseThrow().parts()) {
      halve(
          part.check(served().readChunk(part).orElseThrow()).node().orElseThrow(),
          part.depth(),
          small);
    }
    joined().write(new StateOutline(List.copyOf(small.keySet())));
    GenesisPeer slow =
        peer(
            pair,
            (message, joiner) -> {
              if (message instanceof StateMessage.ChunkRequest ask) {
                LockSupport.parkNanos(Duration.ofMillis(500).toNanos()); // The delay is the attack.
                Bytes content =
                    small.entrySet().stream()
                        .filter(one -> one.getKey().hash().equals(ask.part()))
                        .map(one -> one.getValue().canonical())
                        .findAny()
                        .orElse(Bytes.EMPTY);
                joiner.send(new StateMessage.ChunkResponse(ask.tree(), ask.part(), content));
              }
            });
    peer(
        pair,
        GenesisPeer.holding(
            StateMessage.OutlineRequest.class,
            () -> !slow.heard(StateMessage.ChunkRequest.class).isEmpty(),
            honest()));

    join(pair);

    assertThat(slow.heard(StateMessage.ChunkRequest.class)).isNotEmpty();
  }

  /** Splits a part until the tree has 256 parts, which is finer than any honest peer's outline. */
  private static void halve(StateNode node, int depth, Map<StatePart, StateChunk> parts) {
    if (depth < Byte.SIZE && node instanceof StateNode.Branch branch) {
      halve(branch.zero(), depth + 1, parts);
      halve(branch.one(), depth + 1, parts);
      return;
    }
    List<StateChunk.Entry> entries = new ArrayList<>();
    StateTree.ofStored(node, stored -> node)
        .leaves()
        .forEachRemaining(leaf -> entries.add(new StateChunk.Entry(leaf.key(), leaf.value())));
    byte[] prefix = new byte[Hash.LENGTH];
    prefix[0] = (byte) parts.size();
    parts.put(
        new StatePart(Hash.of(prefix), depth, entries.size(), node.hash()),
        new StateChunk(entries));
  }

  /** The fault lies with the author of the genesis, not with the peer that sends its accounts. */
  @Test
  void accountsThatHaveSentTransactionsAreThoseOfNoGenesis() throws IOException {
    GenesisPair pair = pair(new Account(5, 1));
    peer(pair, honest());
    try (SocketJoiner joiner = joiner(pair)) {
      assertThat(joiner.awaits(GenesisFetcher.Contradicted.class, PATIENCE).reason())
          .contains("genesis-impossible-accounts");
    }
    assertThat(joined().hasValidatedAccounts(accounts(pair))).isFalse();
  }

  @Test
  void aChunkThatWasDamagedAfterItsCheckIsFetchedAgain() throws IOException {
    GenesisPair pair = pair();
    StateOutline outline = served().readOutline(accounts(pair).root()).orElseThrow();
    outline.parts().forEach(part -> joined().write(part, served().readChunk(part).orElseThrow()));
    joined().write(outline);
    joined().markValidated(accounts(pair));
    Files.writeString(
        joined().directory().resolve(outline.parts().getFirst().hash().hex()), "damaged");
    peer(pair, honest());

    join(pair);

    assertThat(joined().findUnreadableParts(outline)).isEmpty();
  }
}
