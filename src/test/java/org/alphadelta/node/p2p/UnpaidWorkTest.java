package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that untrusted peers cannot use CPU or memory without being charged, over TLS on loopback.
 */
@Tag("slow")
class UnpaidWorkTest {
  private static final PeerMessage BLOCKS = new PeerMessage.BlocksRequest(ChainKind.ALPHA, 1, 1);
  private static final Cid CID = Cid.ofContent(Bytes.EMPTY);

  @TempDir private Path home;
  private ListeningNode node;
  private Dialer outsider;
  private PeerConnection connection;

  @BeforeEach
  void connect() throws IOException {
    node = new ListeningNode(home, ListeningNode.Patience.ENDLESS);
    outsider = node.outsider("127.0.1.1");
    connection = node.next(PeerConnection.Opened.class).connection();
  }

  @AfterEach
  void end() throws IOException {
    node.close();
  }

  private static PeerMessage file(int bytes) {
    return new GenesisMessage.ParametersResponse(CID, Bytes.of(new byte[bytes]));
  }

  /** Asserts that the next message is not read before this much work has been paid for. */
  private void isReadAfter(long startNanos, long workNanos) throws IOException {
    outsider.send(BLOCKS);
    node.next(PeerConnection.Received.class);
    long least = workNanos * 1_000 / WorkBudget.cpuSharePermille(PeerClass.UNTRUSTED);
    assertThat(System.nanoTime() - startNanos).isGreaterThan(least - 2 * WorkBudget.BURST_NANOS);
  }

  @Test
  void consensusReceivesNothingFromOutsiders() throws IOException {
    outsider.send(
        new PeerMessage.ConsensusFrame(ChainKind.ALPHA, new ConsensusMessage.HeightQuery(1)));
    outsider.send(BLOCKS);

    assertThat(node.next(PeerConnection.Received.class).message()).isEqualTo(BLOCKS);
  }

  @Test
  void framesThatNobodyReadsDoNotPileUp() throws IOException {
    connection.send(file(GenesisParameters.MAX_FILE_BYTES));
    // More than the sockets take, in frames that are too small for a lease.
    for (int i = 0; i < 400; i++) {
      connection.send(file(50_000));
    }
    node.next(PeerConnection.Closed.class);
    assertThat(connection.standing().departure())
        .isEqualTo(Departure.byThisNode(GoodbyeReason.TOO_SLOW));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whoHasItselfAskedPaysForItsAnswer(boolean malformed) throws IOException {
    int bytes = GenesisParameters.MAX_FILE_BYTES;
    connection.send(new GenesisMessage.ParametersRequest(CID));
    outsider.read(GenesisMessage.ParametersRequest.class);
    byte[] frame = Frames.encode(file(bytes)).toArray();
    if (malformed) {
      Arrays.fill(frame, 10, 20, (byte) -1);
    }
    long start = System.nanoTime();

    outsider.write(frame);
    if (malformed) {
      outsider.read(PeerMessage.Goodbye.class);
      outsider.close();
      outsider = node.outsider("127.0.1.1");
    }

    isReadAfter(start, bytes * Cost.BYTE.toNanos());
  }
}
