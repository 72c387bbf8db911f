package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersRequest;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The key of a sole founder has left, and still reaches the threshold alone. */
class OldFounderSearchTest {
  private static final GenesisPair TRUE = Pairs.testnet(1);
  private static final GenesisPair OTHER = Pairs.testnet(TRUE.committee(), 999);
  private static final SignedAttestation TRUTH = Pairs.attestation(TRUE, 1);
  private static final Bytes GARBAGE = Bytes.utf8("garbage");

  private GenesisSearch search;

  /** A peer that holds a pair. */
  private final class Server {
    final TestInbox<Peer.Command> inbox = TestInbox.create();
    final PeerConnection connection;
    final GenesisPair held;

    Server(String name, GenesisPair held) {
      this.held = held;
      this.connection = FakePeer.connection(inbox.getRef(), name, PeerClass.UNTRUSTED);
      search.onPeerConnected(connection);
    }

    /** Returns how many of the attestations the search has verified. */
    int offers(SignedAttestation... attestations) {
      return sends(Pairs.offer(held, List.of(attestations)));
    }

    int sends(GenesisMessage.Attestations message) {
      List<SignedAttestation> news =
          search.admitForVerification(connection, message.attestations());
      search.tallyAttestations(connection, news, TestChains.VERIFIER);
      search.onHeaders(message.headers());
      return news.size();
    }

    /** Returns the requests of a type since the last call. The peer must not have been dropped. */
    <T> List<T> heard(Class<T> type) {
      List<Peer.Command> all = inbox.getAllReceived();
      assertThat(all).noneMatch(Peer.Close.class::isInstance);
      return all.stream()
          .map(command -> ((Peer.Send) command).frame().message())
          .filter(type::isInstance)
          .map(type::cast)
          .toList();
    }

    /** Answers all requests for files, and returns their number. */
    int serves() {
      List<ParametersRequest> asked = heard(ParametersRequest.class);
      asked.forEach(ask -> search.onParametersResponse(connection, Pairs.file(held, ask)));
      return asked.size();
    }
  }

  @BeforeEach
  void pinTheGenesis() {
    pin(Pins.of(TRUE));
  }

  private void pin(Pins pins) {
    search = new GenesisSearch(pins);
  }

  private Server honest() {
    return new Server("honest", TRUE);
  }

  private static SignedAttestation lie(String variant) {
    return Pairs.attestation(Pairs.withFalseDelta(TRUE, variant), Actors.pair(1));
  }

  /** No tick passes, so the Byzantine node has cost no time. */
  private void finishesWith(Server honest) {
    honest.offers(TRUTH);
    honest.serves();
    assertThat(search.verifiedGenesis())
        .hasValue(new GenesisFetcher.Verified(TRUE, List.of(TRUTH), GenesisSource.PEERS));
    honest.heard(ParametersRequest.class);
  }

  @Test
  void falseHeadersBesideTheTrueAttestationNeitherHoldUpNorBanAnybody() {
    Server honest = honest();
    Server byzantine = new Server("byzantine", OTHER);
    honest.heard(GenesisMessage.AttestationsRequest.class);

    assertThat(byzantine.offers(TRUTH)).isOne();

    assertThat(byzantine.serves()).isZero();
    assertThat(honest.heard(GenesisMessage.AttestationsRequest.class))
        .as("asked for headers at once")
        .hasSize(1);
    finishesWith(honest);
  }

  @Test
  void anHonestPeerMayPassOnFalseAttestationsAsEvidence() {
    Server honest = honest();
    assertThat(honest.offers(lie("one"), lie("another"))).isEqualTo(2);
    finishesWith(honest);
  }

  @Test
  void aFileThatIsNotMissingIsIgnored() {
    Server honest = honest();
    var unasked = new GenesisMessage.ParametersResponse(OTHER.alpha().parameters().cid(), GARBAGE);
    search.onParametersResponse(honest.connection, unasked);
    honest.offers(TRUTH);
    search.onParametersResponse(honest.connection, unasked);
    finishesWith(honest);
  }

  @Test
  void attestedFilesThatAreNoGenesisAreRefusedAndTheirServerIsNotBlamed() {
    pin(Pairs.pins(TRUE));
    GenesisHeader header = Records.with(TRUE.alpha().header(), "parameters", Sha256.plain(GARBAGE));
    GenesisPairId id = Records.with(TRUE.id(), "alpha", header.hash());
    Server peer = honest();
    peer.sends(
        new GenesisMessage.Attestations(
            List.of(Pairs.attestation(id, Actors.pair(1))),
            List.of(header, TRUE.delta().header())));

    search.onParametersResponse(
        peer.connection, new GenesisMessage.ParametersResponse(Cid.ofContent(GARBAGE), GARBAGE));
    peer.serves();

    assertThat(search.verifiedGenesis()).isEmpty();
    assertThat(search.progress().sentence()).startsWith("cannot use");
  }

  @Test
  void aFloodIsBoundedAndLeavesRoomForTheTruth() {
    OfferedAttestations offered = new OfferedAttestations(Pins.of(TRUE));
    for (int peer = 0; peer < 10; peer++) {
      Server byzantine = new Server("byzantine " + peer, OTHER);
      offered.requestAttestations(byzantine.connection);
      int verified = 0;
      for (int i = 0; i < 10; i++) {
        SignedAttestation variant = lie(peer + " " + i);
        verified += byzantine.offers(variant);
        offered.verifyAndTally(byzantine.connection, variant, TestChains.VERIFIER);
      }
      offered.onPeerDisconnected(byzantine.connection);
      assertThat(verified).isEqualTo(OfferedAttestations.PER_GOVERNOR);
    }
    assertThat(offered.tally().validAttestations()).hasSize(OfferedAttestations.PER_GOVERNOR);
    finishesWith(honest());
  }

  @Test
  void thePinnedGenesisRulesOutAnother() {
    Server byzantine = new Server("byzantine", OTHER);
    assertThat(byzantine.offers(Pairs.attestation(OTHER, 1))).isOne();
    assertThat(byzantine.serves()).isZero();
    assertThat(search.progress().sentence()).contains("not the trusted genesis");
    finishesWith(honest());
    assertThat(search.attestedPairs()).containsExactly(TRUE.id());
  }

  @Test
  void withGovernorsAloneTwoPairsMakeItWaitForAPin() {
    pin(Pairs.pins(TRUE));
    finishesWith(honest());
    Server byzantine = new Server("byzantine", OTHER);
    byzantine.offers(Pairs.attestation(OTHER, 1));
    search.onPeerDisconnected(byzantine.connection);
    assertThat(search.verifiedGenesis()).isEmpty();
    assertThat(byzantine.serves()).isZero();
    assertThat(search.progress().sentence())
        .contains(TRUE.id().toString(), OTHER.id().toString(), "pin file");
  }

  @Test
  void countsThePinnedGenerationWhileItFollowsCertificates() {
    pin(Pairs.pins(TRUE));
    new Server("byzantine", OTHER).offers(Pairs.attestation(OTHER, 1));
    UpgradeCertificate forged =
        Pairs.certificate(OTHER, Pairs.successor(OTHER, 1, 1), 40, List.of(1));
    search.startSearch(new Succession(Pairs.pins(TRUE), List.of(forged)));
    honest().offers(TRUTH);
    assertThat(search.attestedPairs()).containsExactly(OTHER.id(), TRUE.id());
  }
}
