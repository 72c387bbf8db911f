package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.HandshakeMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;

class PeerReaderTest {
  private final List<Duration> pauses = new ArrayList<>();

  private final SmallBudget budget = new SmallBudget(1 << 30);
  private final WorkBudget work = new WorkBudget(ProcessorDemand.alwaysBusy());
  private final PeerReader reader = connection();

  /** Returns another connection of the same untrusted peer. */
  private PeerReader connection() {
    return new PeerReader(
        new RemotePeer(
            new ConnectionOrigin.Listened(
                "a stranger", AddressRange.of(InetAddress.getLoopbackAddress())),
            TestInbox.<Peer.Command>create().getRef()),
        new PeerReader.Connection() {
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
          public void schedulePauseEnd(Duration pause) {
            pauses.add(pause);
          }

          @Override
          public void close(GoodbyeReason reason, String text) {}

          @Override
          public void offload(Supplier<Runnable> work) {}
        },
        new PeerReader.Budgets(budget.holder, work),
        () -> 0,
        () -> {});
  }

  @Test
  void throttlesAnUntrustedPeerOnlyAfterALargeResponse() {
    reader.onFrameSent(answer(100));
    assertThat(pauses).isEmpty();
    reader.onFrameSent(answer(GenesisParameters.MAX_FILE_BYTES));
    assertThat(pauses)
        .singleElement()
        .satisfies(pause -> assertThat(pause).isGreaterThan(Duration.ofMillis(150)));
  }

  @Test
  void aValidatorThatHasExhaustedItsSharePaysMore() {
    reader.onFrameSent(answer(500_000));
    assertThat(pauses).isEmpty();
    budget.holder.setOwner(CostOwner.validator(Actors.v(1)));
    budget.memory.recordExhaustedShare(CostOwner.validator(Actors.v(1)));
    reader.onFrameSent(answer(500_000));
    assertThat(pauses).hasSize(1);
  }

  @Test
  void debtSurvivesAReconnection() {
    connection().startRouting(List.of());
    assertThat(pauses).isEmpty();
    reader.onFrameSent(answer(GenesisParameters.MAX_FILE_BYTES));
    connection().startRouting(List.of());
    assertThat(pauses).hasSize(2);
  }

  private static SharedFrame answer(int bytes) {
    Bytes content = Bytes.of(new byte[bytes]);
    return new SharedFrame(new GenesisMessage.ParametersResponse(Cid.ofContent(content), content));
  }
}
