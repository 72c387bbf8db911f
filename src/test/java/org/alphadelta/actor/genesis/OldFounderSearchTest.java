package org.alphadelta.actor.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.alphadelta.actor.FakePeer;
import org.alphadelta.actor.Pairs;
import org.alphadelta.actor.peer.Peer;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Succession;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.PeerClass;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of a sole founder has left, and still reaches the threshold alone. */
class OldFounderSearchTest {
  private static final GenesisPair TRUE = Pairs.testnet(1);
  private static final GenesisPair OTHER = Pairs.testnet(TRUE.committee(), 999);
  private static final SignedAttestation TRUTH = Pairs.attestation(TRUE, 1);
  private static final Bytes GARBAGE = Bytes.utf8("garbage");

  @TempDir private Path home;
  private GenesisSearch search;

  /** A peer that serves the true Delta, and the given bytes as Alpha. */
  private final class Server {
    final TestInbox<Peer.Command> inbox = TestInbox.create();
    final PeerConnection connection;
    final Bytes alpha;

    Server(String name, Bytes alpha) {
      this(name, alpha, PeerClass.UNTRUSTED);
    }

    Server(String name, Bytes alpha, PeerClass rank) {
      this.alpha = alpha;
      this.connection = FakePeer.connection(inbox.getRef(), name, rank);
      search.opened(connection);
    }

    /** Returns how many of the attestations the search has verified. */
    int offers(SignedAttestation... attestations) {
      List<SignedAttestation> news = search.news(connection, List.of(attestations));
      search.count(connection, news, TestChains.VERIFIER);
      search.proceed();
      return news.size();
    }

    /** Answers all chunk requests without being banned, and returns their number. */
    int serves() {
      int served = 0;
      while (inbox.hasMessages()) {
        if (inbox.receiveMessage() instanceof Peer.Send send
            && send.frame().message() instanceof GenesisMessage.GenesisChunkRequest ask) {
          Bytes content = ask.chain() == ChainKind.ALPHA ? alpha : TRUE.delta().canonical();
          var chunk =
              new GenesisMessage.GenesisChunk(
                  ask.pair().alpha(), ask.chain(), ask.index(), content);
          assertThat(search.take(connection, chunk))
              .isNotInstanceOf(GenesisSearch.WrongChunk.class);
          served++;
        }
      }
      return served;
    }
  }

  @BeforeEach
  void pinTheGenesis() {
    pin(Pins.of(TRUE));
  }

  private void pin(Pins pins) {
    search =
        new GenesisSearch(pins, new ChunkFiles(new FileDisk(), new HomeLayout(home)), 256L << 20);
  }

  private Server honest() {
    return new Server("honest", TRUE.alpha().canonical());
  }

  private static SignedAttestation lie(Bytes alpha) {
    return Pairs.withManifest(TRUE, Actors.pair(1), Manifest.of(alpha));
  }

  /** No tick passes, so the liar has cost no time. */
  private void finishesWith(Server honest) {
    honest.offers(TRUTH);
    honest.serves();
    assertThat(search.proceed())
        .isInstanceOfSatisfying(
            GenesisSearch.Whole.class,
            whole -> {
              assertThat(whole.pair()).isEqualTo(TRUE);
              assertThat(whole.agreed().attestations()).containsExactly(TRUTH);
            });
  }

  @Test
  void falseChunkHashesNeitherHoldUpNorBanAnHonestPeer() {
    Server honest = honest();
    new Server("silent", GARBAGE).offers(lie(GARBAGE));
    assertThat(honest.serves()).isPositive();
    finishesWith(honest);
  }

  @Test
  void anHonestPeerMayPassOnFalseChunkHashesAsEvidence() {
    Server honest = honest();
    assertThat(honest.offers(lie(GARBAGE), lie(Bytes.utf8("more")))).isEqualTo(2);
    assertThat(honest.serves()).isPositive();
    finishesWith(honest);
  }

  @Test
  void attestedFilesThatAreNotTheGenesisAreRefused() {
    for (Bytes content : List.of(GARBAGE, OTHER.alpha().canonical())) {
      pinTheGenesis();
      Server liar = new Server("liar", content);
      liar.offers(lie(content));
      assertThat(liar.serves()).isPositive();
      assertThat(search.progress().sentence()).startsWith("cannot use");
      finishesWith(honest());
    }
  }

  @Test
  void aHugeSizeIsReportedAndDoesNotEndTheSearch() {
    Manifest huge =
        new Manifest(
            Manifest.MAX_SIZE, Collections.nCopies(Manifest.MAX_CHUNKS, TRUE.id().alpha()));
    Server liar = new Server("liar", GARBAGE);
    liar.offers(Pairs.withManifest(TRUE, Actors.pair(1), huge));
    assertThat(liar.serves()).isZero();
    assertThat(search.progress().sentence()).contains("-Xmx");
    finishesWith(honest());
  }

  @Test
  void untrustedPeersShareADiskBudgetThatDoesNotBindAConfiguredPeer() {
    search =
        new GenesisSearch(
            Pins.of(TRUE), new ChunkFiles(new FileDisk(), new HomeLayout(home)), Long.MAX_VALUE);
    for (int shorter = 5; shorter > 2; shorter--) {
      assertThat(isAskedForAHugeFile(PeerClass.UNTRUSTED, shorter)).isTrue();
    }

    assertThat(isAskedForAHugeFile(PeerClass.UNTRUSTED, 2)).isFalse();
    assertThat(isAskedForAHugeFile(PeerClass.PINNED, 1)).isTrue();
    finishesWith(honest());
  }

  /** Connects a peer that offers a file of almost the largest size. */
  private boolean isAskedForAHugeFile(PeerClass rank, int bytesShorter) {
    Manifest huge =
        new Manifest(
            Manifest.MAX_SIZE - bytesShorter,
            Collections.nCopies(Manifest.MAX_CHUNKS, TRUE.id().alpha()));
    Server peer = new Server("peer " + bytesShorter, GARBAGE, rank);
    assertThat(peer.offers(Pairs.withManifest(TRUE, Actors.pair(1), huge))).isOne();
    return peer.inbox.getAllReceived().stream()
        .anyMatch(
            command ->
                command instanceof Peer.Send send
                    && send.frame().message() instanceof GenesisMessage.GenesisChunkRequest);
  }

  @Test
  void aFloodIsBoundedAndLeavesRoomForTheTruth() {
    OfferedAttestations offered = new OfferedAttestations(Pins.of(TRUE));
    for (int peer = 0; peer < 10; peer++) {
      Server liar = new Server("liar " + peer, GARBAGE);
      offered.opened(liar.connection);
      int verified = 0;
      for (int i = 0; i < 10; i++) {
        SignedAttestation variant = lie(Bytes.utf8(peer + " " + i));
        verified += liar.offers(variant);
        offered.count(liar.connection, variant, TestChains.VERIFIER);
      }
      offered.closed(liar.connection);
      assertThat(verified).isEqualTo(OfferedAttestations.PER_GOVERNOR);
    }
    assertThat(offered.tally().counted()).hasSize(OfferedAttestations.PER_GOVERNOR);
    finishesWith(honest());
  }

  @Test
  void thePinnedGenesisRulesOutAnother() {
    Server liar = new Server("liar", GARBAGE);
    assertThat(liar.offers(Pairs.attestation(OTHER, 1))).isOne();
    assertThat(liar.serves()).isZero();
    assertThat(search.progress().sentence()).contains("not the trusted genesis");
    finishesWith(honest());
    assertThat(search.attested()).containsExactly(TRUE.id());
  }

  @Test
  void withGovernorsAloneTwoPairsMakeItWaitForAPin() {
    pin(Pairs.pins(TRUE));
    finishesWith(honest());
    Server liar = new Server("liar", GARBAGE);
    liar.offers(Pairs.attestation(OTHER, 1));
    search.closed(liar.connection);
    assertThat(search.tick()).isInstanceOf(GenesisSearch.Nothing.class);
    assertThat(search.progress().sentence())
        .contains(TRUE.id().toString(), OTHER.id().toString(), "pin file");
  }

  @Test
  void countsThePinnedGenerationWhileItFollowsCertificates() {
    pin(Pairs.pins(TRUE));
    new Server("liar", GARBAGE).offers(Pairs.attestation(OTHER, 1));
    UpgradeCertificate forged =
        Pairs.certificate(OTHER, Pairs.successor(OTHER, 1, 1), 40, List.of(1));
    search.begin(new Succession(Pairs.pins(TRUE), List.of(forged)));
    honest().offers(TRUTH);
    assertThat(search.attested()).containsExactly(OTHER.id(), TRUE.id());
  }

  @Test
  void manyConnectionsShareTheRoomForOversizedAttestations() {
    OfferedAttestations offered = new OfferedAttestations(Pins.of(TRUE));
    List<Hash> chunks = Collections.nCopies(Manifest.MAX_CHUNKS, TRUE.id().alpha());
    for (int peer = 0; peer <= OfferedAttestations.MAX_OVERSIZED; peer++) {
      PeerConnection liar = new Server("liar " + peer, GARBAGE).connection;
      offered.opened(liar);
      offered.count(
          liar,
          Pairs.withManifest(TRUE, Actors.pair(1), new Manifest(Manifest.MAX_SIZE - peer, chunks)),
          TestChains.VERIFIER);
    }
    assertThat(offered.tally().counted()).hasSize(OfferedAttestations.MAX_OVERSIZED);
    PeerConnection honest = new Server("honest", GARBAGE).connection;
    offered.opened(honest);
    assertThat(offered.count(honest, Pairs.attestation(TRUE, 1), TestChains.VERIFIER)).isPresent();
  }
}
