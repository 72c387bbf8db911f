package org.alphadelta.node.p2p.socket;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.WireMessage;
import org.junit.jupiter.api.Test;

class SendQueueTest {
  private static final Hash HASH = Sha256.plain(Bytes.utf8("x"));
  private static final WireMessage URGENT = new PeerMessage.Ping(7);
  private static final WireMessage STATUS =
      new PeerMessage.ChainStatus(ChainKind.ALPHA, 5, HASH, 0);
  private static final WireMessage BULK =
      new GenesisMessage.ParametersResponse(new Cid(HASH), Bytes.of(new byte[1 << 20]));

  private final SendQueue queue = new SendQueue();

  private void put(WireMessage message) {
    queue.put(new SharedFrame(message), () -> {});
  }

  private Bytes drain() {
    ByteString all = ByteString.emptyByteString();
    for (var piece = queue.takeNextPiece();
        !piece.bytes().isEmpty();
        piece = queue.takeNextPiece()) {
      assertThat(piece.bytes().length()).isLessThanOrEqualTo(SendQueue.PIECE_BYTES);
      all = all.concat(piece.bytes());
    }
    return Bytes.of(all.toArray());
  }

  private static Bytes frames(List<WireMessage> messages) {
    ByteString all = ByteString.emptyByteString();
    for (WireMessage message : messages) {
      all = all.concat(new SharedFrame(message).bytes());
    }
    return Bytes.of(all.toArray());
  }

  @Test
  void sendsLanesInOrderOfPriority() {
    for (WireMessage message : List.of(BULK, STATUS, URGENT, BULK)) {
      put(message);
    }
    assertThat(drain()).isEqualTo(frames(List.of(URGENT, STATUS, BULK, BULK)));
  }

  @Test
  void finishesAPartlyWrittenFrameBeforeAnUrgentFrame() {
    put(BULK);
    put(BULK);
    Bytes begun = Bytes.of(queue.takeNextPiece().bytes().toArray());
    put(URGENT);
    assertThat(Bytes.ofHex(begun.hex() + drain().hex()))
        .isEqualTo(frames(List.of(BULK, URGENT, BULK)));
  }

  @Test
  void runsTheCallbackWithTheLastPieceOfItsFrame() {
    List<String> told = new ArrayList<>();
    queue.put(new SharedFrame(BULK), () -> told.add("bulk"));
    queue.put(new SharedFrame(URGENT), () -> told.add("urgent"));
    while (told.size() < 2) {
      SendQueue.Piece piece = queue.takeNextPiece();
      assertThat(piece.bytes().isEmpty()).isFalse();
      piece.then().forEach(Runnable::run);
    }
    assertThat(told).containsExactly("urgent", "bulk");
    assertThat(queue.takeNextPiece().bytes().isEmpty()).isTrue();
  }

  @Test
  void sameLaneKeepsItsOrder() {
    List<WireMessage> pings = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      pings.add(new PeerMessage.Ping(i));
    }
    pings.forEach(this::put);
    assertThat(drain()).isEqualTo(frames(pings));
  }

  @Test
  void theGoodbyeFollowsAllQueuedFrames() {
    List<WireMessage> messages =
        List.of(URGENT, BULK, new PeerMessage.Goodbye(GoodbyeReason.STOPPING, "done"));
    messages.forEach(this::put);

    assertThat(drain()).isEqualTo(frames(messages));
  }
}
