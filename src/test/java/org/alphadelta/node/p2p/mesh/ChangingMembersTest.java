package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.node.p2p.budget.Handshakes;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.PeerMessage.KeyProof;
import org.alphadelta.protocol.wire.PeerMessage.Recognition;
import org.alphadelta.protocol.wire.PeerMessage.Recognition.Verdict;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Open connections follow new keys and new members, over real sockets. */
@Tag("slow")
class ChangingMembersTest {
  private static final String HERE = "127.0.0.1";

  /** The node's own key, in a process that may be away or may hang. */
  private static final class DistantKey implements Signer {
    volatile boolean away;
    volatile CountDownLatch busy = new CountDownLatch(0);

    @Override
    public PublicKey publicKey() {
      return Actors.v(4);
    }

    @Override
    public Signature sign(Bytes message) {
      Uninterruptibles.awaitUninterruptibly(busy);
      if (away) {
        throw new SignerUnavailable("away");
      }
      return Actors.pair(4).sign(message);
    }
  }

  private final DistantKey own = new DistantKey();
  private final NodeEnvironment environment;
  private final ListeningNode node;

  ChangingMembersTest(@TempDir Path home) {
    environment = Pairs.machine(home, Pairs.pins(ListeningNode.PAIR), Optional.of(own));
    node =
        new ListeningNode(
            environment,
            ListeningNode.Patience.USUAL,
            List.of(new ListenAddress(HERE, 1)),
            PeerInterceptor.NONE);
  }

  @AfterEach
  void stop() throws IOException {
    own.busy.countDown();
    node.close();
  }

  @Test
  void aConnectionStaysAMembersThroughARotationAndLosesThatWhenItsKeysHaveLeft()
      throws IOException {
    Dialer peer = node.member(1);
    assertThat(peer.read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);
    peer.send(peer.proof(Actors.pair(9)));
    assertThat(peer.read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);
    follow(1, 9);
    assertThat(onlyConnection().memberKeys()).containsExactly(Actors.v(1), Actors.v(9));
    follow(9);
    assertThat(onlyConnection().memberKeys()).containsExactly(Actors.v(9));
    follow(2);
    assertThat(peer.read(Recognition.class).verdict()).isEqualTo(Verdict.NO_MEMBER);
    assertThat(onlyConnection().peerClass()).isEqualTo(PeerClass.UNTRUSTED);
  }

  @Test
  void aNewcomerBecomesAMemberOnItsOpenConnection() throws IOException {
    Dialer peer = node.member(9);
    assertThat(peer.read(Recognition.class).verdict()).isEqualTo(Verdict.NO_MEMBER);
    follow(1, 9);
    assertThat(peer.read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);
    assertThat(onlyConnection().firstMemberKey()).contains(Actors.v(9));
  }

  @Test
  void neitherFreshNodeKeysNorALateProofNorARotationGiveAValidatorMoreConnections()
      throws IOException {
    List<PublicKey> keys = List.of(Actors.v(1), Actors.v(2), Actors.v(9));
    node.peers.tell(
        new Peers.Follow(
            ListeningNode.PAIR.id(),
            new Members(ListeningNode.MEMBERS, keys, Set.of(), Map.of(Actors.v(9), Actors.v(1)))));
    for (int i = 0; i < ConnectionSlots.SHARE; i++) {
      node.member(1).read(Recognition.class);
    }
    Dialer late = node.outsider(HERE);
    late.send(late.proof(Actors.pair(1)));
    for (Dialer surplus : List.of(late, node.member(1), node.member(9))) {
      assertThat(surplus.read(PeerMessage.Goodbye.class).reason())
          .isEqualTo(GoodbyeReason.SLOT_NEEDED);
    }
    assertThat(node.member(2).read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);
    assertThat(node.report().exhausted()).containsExactly(Actors.v(1));
  }

  @Test
  void aConnectedValidatorGetsNoHandshakesBeyondItsPace() throws IOException {
    String host = "127.0.2.4";
    try (ListeningNode timeless =
            new ListeningNode(
                environment,
                ListeningNode.Patience.USUAL,
                List.of(),
                PeerInterceptor.NONE,
                settings -> Records.with(settings, "ticks", (MonotonicClock) () -> 0),
                Actors.pair(20));
        Dialer first = Dialer.established(host, timeless.port, Optional.of(Actors.pair(1)))) {
      first.read(PeerMessage.Goodbye.class); // the node has learned the host
      try (Dialer kept = Dialer.established(host, timeless.port, Optional.of(Actors.pair(1)))) {
        kept.read(Recognition.class);
        for (int i = 1; i < Handshakes.BURST_OF_VALIDATOR; i++) {
          Dialer.encrypted(host, timeless.port).close();
        }
        assertThatIOException()
            .isThrownBy(() -> Dialer.encrypted(host, timeless.port))
            .isNotInstanceOf(SocketTimeoutException.class);
      }
    }
  }

  @Test
  void aMemberThatLeavesTransactionsUnreadIsToldToAskForTheWholeBlock() throws IOException {
    Dialer member = node.member(1);
    PeerConnection slow = node.next(PeerConnection.Opened.class).connection();
    node.connections();
    SignedTransaction transfer =
        SignedTransaction.sign(
            new Transaction(
                ListeningNode.PAIR.id().chain(ChainKind.ALPHA),
                Actors.v(1),
                0,
                new Payload.TransferPublic(Actors.v(2), 1)),
            Actors.pair(1));
    var full =
        new CompactMessage.MissingResponse(
            ChainKind.ALPHA,
            ListeningNode.PAIR.id().alpha(),
            Collections.nCopies(BlockLimits.MAX_TRANSACTIONS, transfer));
    PeerConnection.broadcast(Collections.nCopies(12, slow), full);
    member.send(new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1));
    node.next(PeerConnection.Received.class);
    assertThat(member.read(CompactMessage.MissingResponse.class).transactions()).isNotEmpty();
    while (!member.read(CompactMessage.MissingResponse.class).transactions().isEmpty()) {
      // Those that had room come first.
    }
  }

  @Test
  void aMemberOfOtherChainsHasNoRightsOnThese() throws IOException {
    GenesisPair other = Pairs.testnet(Actors.committee(5, 0), 1000);
    node.peers.tell(new Peers.Serve(other.id(), Scope.FULL, false, other.committee(), List.of()));
    assertThat(node.member(5).read(Recognition.class).verdict()).isEqualTo(Verdict.NO_MEMBER);
    try (Dialer own =
        Dialer.established(
            HERE, node.port, Optional.of(Actors.pair(5)), new Wanted.Pair(other.id()))) {
      assertThat(own.read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);
    }
  }

  @Test
  void aKeyThatAnUpgradeHasRemovedIsNoMemberOnceTheOldChainsAreClosed() throws IOException {
    GenesisPair next = Pairs.successor(ListeningNode.PAIR, 3, 1000);
    node.peers.tell(
        new Peers.Serve(next.id(), Scope.FULL, false, Actors.committee(2, 0), List.of()));
    Dialer removed = node.member(3);
    assertThat(removed.read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);

    node.peers.tell(
        new Peers.Serve(
            ListeningNode.PAIR.id(), Scope.READ_ONLY, false, ListeningNode.MEMBERS, List.of()));

    assertThat(onlyConnection().quotaKey()).isEmpty();
    assertThat(node.member(3).read(Recognition.class).verdict()).isEqualTo(Verdict.NO_MEMBER);
    assertThat(node.member(2).read(Recognition.class).verdict()).isEqualTo(Verdict.MEMBER);
  }

  @Test
  void aMemberThatReadsNoBlocksIsDisconnectedAndNamed() throws IOException {
    node.member(1);
    PeerConnection deaf = node.next(PeerConnection.Opened.class).connection();
    node.connections();
    for (int height = 1; height <= 12; height++) {
      deaf.send(
          new PeerMessage.ConsensusFrame(
              ChainKind.ALPHA,
              new ConsensusMessage.ValueResponse(
                  height, ListeningNode.PAIR.id().alpha(), Bytes.of(new byte[2 << 20]))));
    }
    node.next(PeerConnection.Closed.class);
    assertThat(deaf.standing().departure()).isEqualTo(Departure.byThisNode(GoodbyeReason.TOO_SLOW));
    assertThat(node.report().exhausted()).containsExactly(Actors.v(1));
  }

  @Test
  void aProofForAnotherConnectionEndsTheConnection() throws IOException {
    Dialer thief = node.outsider(HERE);
    thief.send(node.member(1).proof(Actors.pair(1)));
    assertThat(thief.read(PeerMessage.Goodbye.class).reason()).isEqualTo(GoodbyeReason.MISBEHAVED);
  }

  @Test
  void keysWithoutEndDoNotPileUpOrDisplaceAMembersKey() throws IOException {
    Dialer peer = node.member(1);
    peer.read(Recognition.class);
    for (int i = 0; i <= Limits.MAX_PROVEN_KEYS; i++) {
      peer.send(peer.proof(Actors.pair(10 + i)));
      peer.read(Recognition.class);
    }
    assertThat(onlyConnection().keys()).hasSize(Limits.MAX_PROVEN_KEYS).startsWith(Actors.v(1));
  }

  @Test
  void theNodeProvesANewKeyOnOpenConnectionsAndBothKeysOnNewOnes() throws IOException {
    Dialer peer = node.member(1);
    environment.keys().orElseThrow().add(Actors.pair(9));
    KeyProof proof = peer.read(KeyProof.class);
    assertThat(proof.key()).isIn(Actors.v(4), Actors.v(9)); // a slow machine proves both late
    assertThat(peer.verifies(proof)).isTrue();
    Dialer later = node.member(2);
    List<PublicKey> keys = new ArrayList<>(later.keysOfNode());
    while (keys.size() < 2) {
      keys.add(later.read(KeyProof.class).key());
    }
    assertThat(keys).containsExactly(Actors.v(4), Actors.v(9));
  }

  @Test
  void theNodeConnectsWithoutItsSignerAndProvesItsKeyWhenTheSignerIsBack() throws IOException {
    own.away = true;
    Dialer peer = node.member(1);
    assertThat(peer.keysOfNode()).isEmpty();
    own.away = false;
    assertThat(peer.verifies(peer.read(KeyProof.class))).isTrue();
  }

  @Test
  void aSignerThatHangsDoesNotStopAHandshake() throws IOException {
    own.busy = new CountDownLatch(1);
    Dialer peer = node.member(1);
    own.busy.countDown();
    assertThat(peer.verifies(peer.read(KeyProof.class))).isTrue();
  }

  private void follow(int... members) {
    List<PublicKey> keys = IntStream.of(members).mapToObj(Actors::v).toList();
    node.peers.tell(
        new Peers.Follow(
            ListeningNode.PAIR.id(), new Members(ListeningNode.MEMBERS, keys, Set.of(), Map.of())));
  }

  private PeerConnection onlyConnection() {
    List<PeerConnection> all = node.connections();
    assertThat(all).hasSize(1);
    return all.getFirst();
  }
}
