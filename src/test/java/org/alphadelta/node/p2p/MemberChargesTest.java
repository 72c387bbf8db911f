package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.util.ByteString;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.HandshakeResult;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.junit.jupiter.api.Test;

/** What the frames of validator 1 cost it, on a clock that stands still. */
class MemberChargesTest {
  private static final PeerMessage ASK =
      new GenesisMessage.CertificatesRequest(NetworkId.TESTNET, 0);
  private static final PeerMessage UNSIGNED = unsignedCertificates();
  private static final byte[] FRAME = Frames.encode(UNSIGNED).toArray();

  private static final PeerMessage STATUS = new Samples(1).of(PeerMessage.ChainStatus.class);

  private long memoryNanos;
  private final PeerMemory memory =
      new HeapShare(752L << 20, 40, 64).createBudget(() -> memoryNanos);
  private final WorkBudget work = new WorkBudget(ProcessorDemand.alwaysBusy());

  private static PeerMessage unsignedCertificates() {
    Samples samples = new Samples(1);
    CommitteeChange change =
        Records.with(samples.of(CommitteeChange.class), "next", Actors.committee(9, 0));
    return new GenesisMessage.Certificates(
        List.of(
            Records.with(
                samples.of(UpgradeCertificate.class),
                "changes",
                Collections.nCopies(4000, change))));
  }

  private final class Link implements PeerReader.Connection {
    final TestInbox<PeerConnection.Event> inbox = TestInbox.create();
    final Deque<Supplier<Runnable>> offloaded = new ArrayDeque<>();
    final List<GoodbyeReason> goodbyes = new ArrayList<>();
    final TestInbox<Peer.Command> actor = TestInbox.create();
    final PeerReader reader;
    Duration pause = Duration.ZERO;

    Link() {
      RemotePeer other =
          new RemotePeer(
              new ConnectionOrigin.Listened(
                  "v1", AddressRange.of(InetAddress.getLoopbackAddress())),
              actor.getRef());
      List<PublicKey> keys = List.of(Actors.v(1));
      other
          .createConnectionFromHandshake(
              Records.with(new Samples(1).of(HandshakeResult.class), "scope", Scope.FULL))
          .standing()
          .set(new PeerClassification.Rank(PeerClass.MEMBER, keys, keys));
      var holder =
          memory.registerHolder(
              CostOwner.validator(Actors.v(1)), PeerMemory.Kind.CONNECTION, () -> {});
      reader = new PeerReader(other, this, new PeerReader.Budgets(holder, work), () -> 0, () -> {});
      reader.startRouting(
          List.of(
              Recipient.of(Destination.GENESIS_STORE, inbox.getRef(), event -> event),
              Recipient.of(Destination.BLOCK_FETCHER, inbox.getRef(), event -> event)));
    }

    Link asked(PeerMessage request) {
      reader.onFrameSent(new SharedFrame(request));
      return this;
    }

    Link sends(byte[] bytes) {
      reader.onBytes(ByteString.fromArray(bytes), () -> {});
      return this;
    }

    Link sends(PeerMessage message) {
      return sends(Frames.encode(message).toArray());
    }

    Link decodes() {
      while (!offloaded.isEmpty()) {
        offloaded.remove().get().run();
      }
      return this;
    }

    PeerConnection.Received received() {
      return (PeerConnection.Received) inbox.receiveMessage();
    }

    @Override
    public void onFrame(FrameKind kind, int bytes) {}

    @Override
    public void onHandshake(HandshakeMessage message) {}

    @Override
    public void onControl(PeerMessage message) {}

    @Override
    public boolean tryIntercept(PeerConnection.Received received) {
      return false;
    }

    @Override
    public void schedulePauseEnd(Duration now) {
      pause = now;
    }

    @Override
    public void close(GoodbyeReason reason, String text) {
      goodbyes.add(reason);
      reader.stop();
    }

    @Override
    public void offload(Supplier<Runnable> task) {
      offloaded.add(task);
    }
  }

  /** Reads the account by overdrawing it, so a test may call this only once. */
  private long spentNanos() {
    return work.chargeCpu(
            PeerClass.MEMBER, CostAccount.single(Actors.v(1)), WorkBudget.BURST_NANOS, 0)
        .toNanos();
  }

  @Test
  void requestedCertificatesArePaidForOnTheNextConnectionToo() {
    Link first = new Link().asked(ASK).sends(FRAME).decodes();

    assertThat(first.received().message()).isEqualTo(UNSIGNED);
    assertThat(new Link().pause.toNanos())
        .isPositive()
        .isGreaterThan(FRAME.length * Cost.BYTE.toNanos() - WorkBudget.BURST_NANOS);
  }

  @Test
  void certificatesHaveMemoryForTheirCommitteesBeforeTheyArrive() {
    new Link().asked(ASK).sends(Arrays.copyOf(FRAME, 100));

    assertThat(memory.usedBytes()).isGreaterThan(7L * FRAME.length);
  }

  @Test
  void aSlowBlockThatMustMakeRoomIsNotReportedAsAFlood() {
    var blocks =
        new PeerMessage.BlocksResponse(ChainKind.ALPHA, List.of(Bytes.of(new byte[1 << 20])));
    new Link()
        .asked(new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1))
        .sends(Arrays.copyOf(Frames.encode(blocks).toArray(), 100));
    PeerMemory.Lease ofByzantineNode =
        memory
            .registerHolder(CostOwner.validator(Actors.v(2)), PeerMemory.Kind.CONNECTION, () -> {})
            .requestFrameLease(8 << 20, 64 << 20, () -> false, () -> {});
    assertThat(ofByzantineNode.isHeld()).isFalse();

    memoryNanos += Duration.ofSeconds(3).toNanos();
    memory.tick();
    memory.tick();

    assertThat(ofByzantineNode.isHeld()).isTrue();
    assertThat(memory.exhaustedValidators()).isEmpty();
  }

  @Test
  void certificatesAreDecodedOnAnotherThreadAndKeepTheirPlace() {
    Link link = new Link().asked(ASK).sends(FRAME).sends(ASK);
    assertThat(link.inbox.hasMessages()).isFalse();

    assertThat(link.decodes().received().message()).isEqualTo(UNSIGNED);
  }

  @Test
  void hangingUpDuringTheDecodingSavesNothingAndLeaksNothing() {
    Link link = new Link().asked(ASK).sends(FRAME);
    link.reader.stop();
    link.reader.releaseUndelivered();
    assertThat(link.reader.areAllMessagesHandled()).isFalse();

    assertThat(link.decodes().reader.areAllMessagesHandled()).isTrue();
    assertThat(memory.usedBytes()).isLessThan(FRAME.length);
    assertThat(spentNanos()).isGreaterThan(FRAME.length * Cost.BYTE.toNanos() * 99 / 100);
  }

  @Test
  void aSmallMessageIsSettledWithTheNextOneOrWhenTheConnectionEnds() {
    Link link = new Link();
    for (int i = 0; i < 2 * ReadGate.WINDOW_MESSAGES; i++) {
      link.sends(STATUS).received().acknowledge();
    }
    assertThat(link.actor.hasMessages()).isFalse();
    link.reader.stop();
    assertThat(link.reader.areAllMessagesHandled()).isTrue();
  }

  @Test
  void aConnectionThatWaitsForAHandledMessageIsToldAtOnce() {
    Link full = new Link();
    for (int i = 0; i <= ReadGate.WINDOW_MESSAGES; i++) {
      full.sends(STATUS);
    }
    Link ended = new Link().sends(STATUS);
    ended.reader.stop();
    for (Link link : List.of(full, ended, new Link().sends(ASK))) {
      link.received().acknowledge();
      assertThat(link.actor.receiveMessage()).isInstanceOf(Peer.Handled.class);
    }
  }

  @Test
  void aMalformedFrameIsPaidFor() {
    byte[] spoiled = FRAME.clone();
    Arrays.fill(spoiled, spoiled.length - 500, spoiled.length, (byte) -1);

    assertThat(new Link().asked(ASK).sends(spoiled).decodes().goodbyes)
        .containsExactly(GoodbyeReason.MALFORMED);
    assertThat(spentNanos()).isGreaterThan(FRAME.length * Cost.BYTE.toNanos() * 99 / 100);
  }

  @Test
  void anUnfinishedFrameIsPaidFor() {
    new Link().asked(ASK).sends(Arrays.copyOf(FRAME, 1_000_000)).reader.releaseUndelivered();

    assertThat(spentNanos()).isEqualTo(1_000_000 * Cost.BYTE_OF_ANSWER.toNanos());
  }

  @Test
  void everyVoteOfAHeightAnswerIsPaidFor() {
    var votes = Collections.nCopies(4000, new Samples(1).of(SignedVote.class));
    new Link()
        .sends(
            new PeerMessage.ConsensusFrame(
                ChainKind.ALPHA, new ConsensusMessage.HeightAnswer(1, List.of(), votes, List.of())))
        .decodes();

    assertThat(spentNanos()).isGreaterThan(votes.size() * Cost.CHECK.toNanos());
  }

  @Test
  void aRelayedTunnelDoesNotPauseTheLink() {
    Link link = new Link();
    var data =
        new TunnelMessage.TunnelData(1, Bytes.of(new byte[TunnelMessage.TunnelData.MAX_BYTES]));
    for (int i = 0; i < 500; i++) {
      link.sends(data);
    }

    assertThat(link.pause).isZero();
  }

  @Test
  void requestedBlocksAreFreeUnlessTheyProveUseless() {
    Link link =
        new Link()
            .asked(new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1))
            .sends(
                new PeerMessage.BlocksResponse(
                    ChainKind.ALPHA, List.of(Bytes.of(new byte[2_000_000]))));
    PeerConnection.Received blocks = link.received();
    link.reader.releaseAllMemory();

    blocks.chargeAsUseless();

    assertThat(spentNanos()).isEqualTo(Cost.FRAME.toNanos() + Cost.decodingNanos(blocks.bytes()));
  }
}
