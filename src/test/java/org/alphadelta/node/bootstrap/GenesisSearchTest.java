package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;

/** Uses seven pinned governors, five of whom must agree. */
class GenesisSearchTest {
  private static final GenesisPair RIGHT = Pairs.testnet(7);
  private static final GenesisPair WRONG = Pairs.testnet(Actors.committee(7, 0), 999);

  private static GenesisFetcher.Progress after(
      List<SignedAttestation> right, List<SignedAttestation> wrong) {
    List<SignedAttestation> attestations = new ArrayList<>(right);
    attestations.addAll(wrong);
    AttestationTally agreement =
        AttestationTally.of(Pairs.pins(RIGHT)).withAllValid(attestations, TestChains.VERIFIER);
    return GenesisProgress.of(agreement.result(), Pairs.pins(RIGHT), List.of());
  }

  @Test
  void remembersABoundedNumberOfGovernorsOutsideThePinFile() {
    PeerConnection peer =
        FakePeer.connection(TestInbox.<Peer.Command>create().getRef(), "peer", PeerClass.UNTRUSTED);
    GenesisSearch search = new GenesisSearch(Pairs.pins(RIGHT));
    search.admitForVerification(peer, Pairs.attestations(RIGHT, 1, 1));
    assertThat(search.progress().unpinned()).isEmpty();

    SignedAttestation pinned = Pairs.attestations(RIGHT, 1, 1).getFirst();
    for (int i = 0; i <= Committee.MAX_MEMBERS; i++) {
      byte[] key = new byte[32];
      key[0] = (byte) i;
      Object other = Records.with(pinned.attestation(), "governor", new PublicKey(Bytes.of(key)));
      search.admitForVerification(peer, List.of(Records.with(pinned, "attestation", other)));
    }
    assertThat(search.progress().unpinned()).hasSize(Committee.MAX_MEMBERS);
  }

  @Test
  void keepsAskingAPeerWithoutAttestationsButNotOften() {
    TestInbox<Peer.Command> heard = TestInbox.create();
    GenesisSearch search = new GenesisSearch(Pairs.pins(RIGHT));
    search.onPeerConnected(FakePeer.connection(heard.getRef(), "peer", PeerClass.UNTRUSTED));
    for (long passed = 0; passed < 60_000; passed += ParameterRequests.TICK_MILLIS) {
      search.tick();
    }
    assertThat(sent(heard, GenesisMessage.AttestationsRequest.class)).isBetween(12L, 31L);
  }

  private static long sent(TestInbox<Peer.Command> heard, Class<? extends GenesisMessage> kind) {
    return heard.getAllReceived().stream()
        .filter(Peer.Send.class::isInstance)
        .filter(sent -> kind.isInstance(((Peer.Send) sent).frame().message()))
        .count();
  }

  @Test
  void countsTheMostAttestedAnswerWhileMoreIsNeeded() {
    assertThat(after(List.of(), List.of()))
        .isEqualTo(
            new GenesisFetcher.Progress(0, 5, "0 of 5 needed", false, List.of(), governorsFrom(1)));
    assertThat(after(Pairs.attestations(RIGHT, 1, 3), List.of()))
        .isEqualTo(
            new GenesisFetcher.Progress(3, 5, "3 of 5 needed", false, List.of(), governorsFrom(4)));
  }

  @Test
  void fetchesOnceEnoughAgreeWhateverTheOthersSay() {
    assertThat(after(Pairs.attestations(RIGHT, 1, 5), Pairs.attestations(WRONG, 6, 7)))
        .isEqualTo(new GenesisFetcher.Progress(5, 5, "5 of 5 needed", true, List.of(), List.of()));
  }

  @Test
  void namesBothSidesAndWhoIsOnThemWhenGovernorsDisagree() {
    PublicKey alone = Actors.v(7);
    String wrongSide =
        WRONG.id().alpha().brief() + "/" + WRONG.id().delta().brief() + " by [" + alone.brief();
    assertThat(after(Pairs.attestations(RIGHT, 1, 2), Pairs.attestations(WRONG, 7, 7)).sentence())
        .startsWith("2 of 5 needed, governors disagree: " + RIGHT.id().alpha().brief())
        .contains("; " + wrongSide);
    assertThat(after(Pairs.attestations(RIGHT, 1, 4), Pairs.attestations(WRONG, 5, 7)).sentence())
        .startsWith("4 of 5 needed, governors disagree: ");
  }

  private static List<PublicKey> governorsFrom(int first) {
    return IntStream.rangeClosed(first, 7).mapToObj(Actors::v).sorted().toList();
  }
}
