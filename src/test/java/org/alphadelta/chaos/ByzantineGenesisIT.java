package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.behavior.FakeHost;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisSource;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests joining over sockets, which are simulated where a test has to wait. The joiner pins seven
 * governors, of whom five must agree.
 */
class ByzantineGenesisIT {
  private static final GenesisPair RIGHT = Pairs.large(Actors.committee(7, 0), 1000);
  private static final GenesisPair WRONG = Pairs.large(Actors.committee(7, 0), 999);
  private static final List<SignedAttestation> ALL = Pairs.attestations(RIGHT, 1, 7);
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /**
   * Joining takes under 10 s on two free cores. One timeout per silent peer would take eight
   * minutes.
   */
  private static final Duration AMONG_HUNDREDS = Duration.ofMinutes(3);

  private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
  private static final GenesisPeer.Conduct SILENT = (message, joiner) -> {};

  @TempDir private Path home;
  private final List<GenesisPeer> peers = new ArrayList<>();

  /** Ports where nobody answers. */
  private final List<ServerSocket> mute = new ArrayList<>();

  @AfterEach
  void end() throws IOException {
    peers.forEach(GenesisPeer::close);
    for (ServerSocket socket : mute) {
      socket.close();
    }
  }

  private GenesisPeer peer(GenesisPeer.Conduct conduct) throws IOException {
    GenesisPeer peer = new GenesisPeer(InetAddress.getLoopbackAddress(), RIGHT.id(), conduct);
    peers.add(peer);
    return peer;
  }

  private SocketJoiner joiner() {
    return joiner(RIGHT);
  }

  private SocketJoiner joiner(GenesisPair pinned) {
    List<ListenAddress> addresses =
        new ArrayList<>(peers.stream().map(GenesisPeer::address).toList());
    mute.forEach(
        socket ->
            addresses.add(ListenAddress.of((InetSocketAddress) socket.getLocalSocketAddress())));
    return new SocketJoiner(home, Pairs.pins(pinned), addresses);
  }

  private void joins(Duration patience) {
    try (SocketJoiner joiner = joiner()) {
      GenesisFetcher.Verified verified = joiner.awaits(GenesisFetcher.Verified.class, patience);
      assertThat(verified.source()).isEqualTo(GenesisSource.PEERS);
      assertThat(verified.pair()).isEqualTo(RIGHT);
    }
  }

  /** Returns a peer that sends all attestations and leaves file requests to {@code files}. */
  private static GenesisPeer.Conduct attesting(GenesisPeer.Conduct files) {
    return attesting(ALL, files);
  }

  private static GenesisPeer.Conduct attesting(
      List<SignedAttestation> attestations, GenesisPeer.Conduct files) {
    return (message, joiner) -> {
      if (message instanceof GenesisMessage.AttestationsRequest) {
        joiner.send(Pairs.offer(RIGHT, attestations));
      } else if (message instanceof GenesisMessage.ParametersRequest) {
        files.answer(message, joiner);
      }
    };
  }

  @Test
  void aNodeWithPinsAndOnePeerObtainsBothGenesisBlocksInUnderTenSeconds() throws IOException {
    peer(GenesisPeer.honest(RIGHT, ALL));
    joins(TEN_SECONDS);
  }

  @Test
  @Simulated
  void fourEqualAnswersOfSevenAndThreeSilentGovernorsStayUnverifiedUntilTheFifth()
      throws IOException {
    for (int i = 1; i <= 4; i++) {
      peer(GenesisPeer.honest(RIGHT, Pairs.attestations(RIGHT, i, i)));
    }
    for (int i = 5; i <= 7; i++) {
      peer(SILENT);
    }
    try (SocketJoiner joiner = joiner()) {
      assertThat(joiner.awaitsProgress("4 of", PATIENCE)).isEqualTo("4 of 5 needed");
      assertThat(joiner.staysUnverified(Duration.ofSeconds(2))).isTrue();
    }
    assertThat(peers)
        .allSatisfy(p -> assertThat(p.heard(GenesisMessage.ParametersRequest.class)).isEmpty());
    peer(GenesisPeer.honest(RIGHT, Pairs.attestations(RIGHT, 5, 5)));
    joins(PATIENCE);
  }

  /** Test networks have the same threshold as mainnet. */
  @ParameterizedTest
  @EnumSource
  @Simulated
  void everyNetworkNeedsFiveOfSevenGovernors(NetworkId network) throws IOException {
    GenesisPair pair = Pairs.first(network, Actors.committee(7, 0));
    List<SignedAttestation> five = Pairs.attestations(pair, 1, 5);
    AtomicInteger told = new AtomicInteger(4);
    GenesisPeer.Conduct files = GenesisPeer.honest(pair, List.of());
    GenesisPeer.Conduct conduct =
        (message, joiner) -> {
          if (message instanceof GenesisMessage.AttestationsRequest) {
            joiner.send(Pairs.offer(pair, five.subList(0, told.get())));
          } else {
            files.answer(message, joiner);
          }
        };
    peers.add(new GenesisPeer(InetAddress.getLoopbackAddress(), pair.id(), conduct));
    try (SocketJoiner joiner = joiner(pair)) {
      assertThat(joiner.awaitsProgress("4 of", PATIENCE)).isEqualTo("4 of 5 needed");
      assertThat(joiner.staysUnverified(Duration.ofSeconds(1))).isTrue();
      told.set(5);
      assertThat(joiner.awaits(GenesisFetcher.Verified.class, PATIENCE).pair()).isEqualTo(pair);
    }
  }

  @Test
  @Simulated
  void aHundredSybilsWithTheirOwnGovernorsGetNowhereAndAnHonestPeerIsHeardAmongThem()
      throws IOException {
    for (int i = 0; i < 100; i++) {
      peer(GenesisPeer.honest(WRONG, ownGovernors()));
    }
    try (SocketJoiner joiner = joiner()) {
      await()
          .atMost(PATIENCE)
          .until(() -> peers.stream().allMatch(ByzantineGenesisIT::wasAskedToAttest));
      joiner.awaitsProgress(now -> now.unpinned().size() == Committee.MAX_MEMBERS, PATIENCE);
      assertThat(joiner.staysUnverified(Duration.ofSeconds(5))).isTrue();
      assertThat(joiner.awaitsProgress("", PATIENCE)).isEqualTo("0 of 5 needed");
    }
    peer(GenesisPeer.honest(RIGHT, ALL));
    joins(PATIENCE);
  }

  private static List<SignedAttestation> ownGovernors() {
    return Stream.generate(() -> Pairs.attestation(WRONG, KeyPair.generate(new SecureRandom())))
        .limit(7)
        .toList();
  }

  /** Half of the silent peers never complete the handshake. The others send attestations first. */
  @Test
  @Tag("full")
  void fiveHundredSilentPeersAndAnHonestOneCostSeconds() throws IOException {
    for (int i = 0; i < 250; i++) {
      mute.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      peer(attesting(SILENT));
    }
    List<GenesisPeer> silent = List.copyOf(peers);
    peer(
        honestOnce(
            () -> silent.stream().filter(ByzantineGenesisIT::wasAskedForAFile).count() > 8, ALL));
    joins(AMONG_HUNDREDS);
  }

  /** Returns an honest peer that sends no file before the attackers have had their turn. */
  private static GenesisPeer.Conduct honestOnce(
      BooleanSupplier attacked, List<SignedAttestation> attestations) {
    return GenesisPeer.holding(
        GenesisMessage.ParametersRequest.class, attacked, GenesisPeer.honest(RIGHT, attestations));
  }

  private static boolean wasAskedForAFile(GenesisPeer peer) {
    return !peer.heard(GenesisMessage.ParametersRequest.class).isEmpty();
  }

  private static boolean wasAskedToAttest(GenesisPeer peer) {
    return !peer.heard(GenesisMessage.AttestationsRequest.class).isEmpty();
  }

  /** Two of the seven governors may lie; their nodes do everything that a server can do wrong. */
  @Test
  void wrongSplitHugeSlowReplayedAndSilentServersLeadToTheRightGenesis() throws IOException {
    List<SignedAttestation> two = Pairs.attestations(WRONG, 6, 7);
    GenesisPair next =
        Pairs.pair(1, Actors.committee(7, 0), 1000, java.util.Optional.of(RIGHT.id().alpha()));
    Set<WireClient> liedTo = ConcurrentHashMap.newKeySet();
    GenesisPeer lacking = peer(attesting(GenesisPeer.honest(WRONG, ALL)));
    GenesisPeer wrong =
        peer(
            attesting(
                (ask, joiner) -> {
                  liedTo.add(joiner);
                  otherFile(ask, joiner);
                }));
    GenesisPeer split = peer(GenesisPeer.honest(WRONG, two));
    GenesisPeer replaying = peer(attesting(Pairs.attestations(next, 1, 7), SILENT));
    GenesisPeer huge = peer(attesting(ByzantineGenesisIT::endless));
    GenesisPeer slow = peer(attesting(ByzantineGenesisIT::slow));
    GenesisPeer silent = peer(attesting(SILENT));
    peer(SILENT);
    BooleanSupplier allHaveActed =
        () ->
            Stream.of(split, replaying).allMatch(ByzantineGenesisIT::wasAskedToAttest)
                && Stream.of(lacking, wrong, huge, slow, silent)
                    .allMatch(ByzantineGenesisIT::wasAskedForAFile)
                && Stream.of(wrong, huge).allMatch(GenesisPeer::wasDropped);
    peer(honestOnce(allHaveActed, Pairs.attestations(RIGHT, 1, 5)));

    joins(PATIENCE);

    assertThat(allHaveActed.getAsBoolean()).isTrue();
    assertThat(wrong.accusation()).startsWith("parameters-wrong");
    assertThat(liedTo).as("connections on which the Byzantine node was asked").hasSize(1);
  }

  private static void otherFile(PeerMessage message, WireClient joiner) throws IOException {
    Cid asked = ((GenesisMessage.ParametersRequest) message).cid();
    joiner.send(
        new GenesisMessage.ParametersResponse(asked, WRONG.alpha().parameters().canonical()));
  }

  /** Announces a frame of 1 GiB, and sends as much of it as the joiner reads. */
  private static void endless(PeerMessage ask, WireClient joiner) throws IOException {
    joiner.write(new byte[] {0x40, 0, 0, 0, (byte) 0xBA, 0x01});
    while (true) {
      joiner.write(new byte[1 << 16]);
    }
  }

  /** Sends a frame that never ends, one byte at a time. */
  private static void slow(PeerMessage ask, WireClient joiner) throws IOException {
    joiner.write(new byte[] {0, 4, 0, 0, (byte) 0xBA, 0x01});
    try {
      while (true) {
        Thread.sleep(100);
        joiner.write(new byte[1]);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "forged-genesis",
        "split-genesis",
        "huge-genesis",
        "lying-governors",
        "rogue-delta"
      })
  void noLieOfTheCatalogueMisleadsAJoiner(String lie) throws IOException {
    joinsDespite(lie);
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow-genesis", "withheld-genesis"})
  @Simulated
  void noDelayOfTheCatalogueStopsAJoiner(String delay) throws IOException {
    joinsDespite(delay);
  }

  /**
   * The Byzantine node runs a behaviour of the catalogue. The honest peer waits until the lie has
   * failed.
   */
  private void joinsDespite(String lie) throws IOException {
    GenesisPair pair = FakeHost.GENESIS;
    List<SignedAttestation> attestations = Pairs.attestations(pair, 1, 4);
    FakeHost host =
        new FakeHost(
            "v4", "joiners = [j1], byzantine.v4 = [{ does = " + lie + " }]", Attacks.behaviors());
    AtomicInteger lies = new AtomicInteger();
    AtomicBoolean refused = new AtomicBoolean();
    GenesisPeer byzantine =
        peer(
            (request, joiner) -> {
              List<PeerMessage> answers;
              synchronized (host) {
                GenesisPeer.answers(pair, attestations)
                    .apply(request)
                    .ifPresent(truth -> host.says("j1", truth));
                answers = host.takeSent(PeerMessage.class);
                lies.set(host.fired.size());
              }
              for (PeerMessage answer : answers) {
                joiner.send(answer);
              }
            });
    peer(
        GenesisPeer.holding(
            PeerMessage.class, refused::get, GenesisPeer.honest(pair, attestations.subList(0, 3))));
    try (SocketJoiner joiner = joiner(pair)) {
      await().atMost(PATIENCE).until(() -> lies.get() > 0);
      awaitRefusal(lie, byzantine, joiner);
      refused.set(true);
      assertThat(joiner.awaits(GenesisFetcher.Verified.class, PATIENCE).pair()).isEqualTo(pair);
    } finally {
      refused.set(true);
    }
  }

  private static void awaitRefusal(String lie, GenesisPeer byzantine, SocketJoiner joiner) {
    switch (lie) {
      case "forged-genesis", "huge-genesis" ->
          assertThat(byzantine.accusation()).startsWith("parameters-wrong");
      case "lying-governors" -> {
        assertThat(byzantine.accusation()).contains("invalid signature");
        joiner.awaitsProgress(now -> now.have() == 1 && now.unpinned().size() == 4, PATIENCE);
      }
      case "slow-genesis", "withheld-genesis" ->
          await("a request that is repeated after its timeout")
              .atMost(PATIENCE)
              .until(() -> byzantine.heard(GenesisMessage.ParametersRequest.class).size() > 2);
      default -> {
        assertThat(joiner.awaitsProgress("1 of", PATIENCE)).isEqualTo("1 of 3 needed");
        assertThat(wasAskedForAFile(byzantine)).isFalse();
      }
    }
  }

  @Test
  @Simulated
  void governorsThatSplitBeyondTheToleratedNumberLeadToNoGenesis() throws IOException {
    peer(GenesisPeer.honest(RIGHT, Pairs.attestations(RIGHT, 1, 4)));
    peer(GenesisPeer.honest(WRONG, Pairs.attestations(WRONG, 5, 7)));
    try (SocketJoiner joiner = joiner()) {
      assertThat(joiner.awaitsProgress("4 of 5 needed, governors disagree", PATIENCE))
          .contains(RIGHT.id().alpha().brief(), WRONG.id().alpha().brief(), Actors.v(7).brief());
      assertThat(joiner.staysUnverified(Duration.ofSeconds(2))).isTrue();
    }
  }

  @Test
  void aDeltaThatNamesAnotherAlphaIsRefusedByJoinersOnEveryGovernorsWord() throws IOException {
    GenesisPair rogue = new GenesisPair(RIGHT.alpha(), WRONG.delta());
    peer(GenesisPeer.honest(rogue, Pairs.attestations(rogue, 1, 7)));
    try (SocketJoiner joiner = joiner()) {
      assertThat(joiner.awaitsProgress("cannot use", PATIENCE)).contains("found delta");
    }
    assertThat(home.resolve("genesis.cache")).doesNotExist();
  }

  @Test
  void oneFlippedBitInTheCacheMovesItToQuarantineAndTheGenesisIsFetchedAgain() throws IOException {
    GenesisPeer honest = peer(GenesisPeer.honest(RIGHT, ALL));
    joins(PATIENCE);
    Path cache = home.resolve("genesis.cache");
    Bytes before = Bytes.of(Files.readAllBytes(cache));
    int asked = honest.heard(GenesisMessage.ParametersRequest.class).size();
    byte[] flipped = before.toArray();
    flipped[flipped.length / 3] ^= 4;
    Files.write(cache, flipped);
    joins(PATIENCE);
    assertThat(honest.heard(GenesisMessage.ParametersRequest.class).size()).isGreaterThan(asked);
    assertThat(Files.readAllBytes(home.resolve("quarantine").resolve("genesis.cache.1")))
        .isEqualTo(flipped);
    assertThat(Bytes.of(Files.readAllBytes(cache))).isEqualTo(before);
  }
}
