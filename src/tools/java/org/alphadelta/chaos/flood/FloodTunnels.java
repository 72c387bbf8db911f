package org.alphadelta.chaos.flood;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;

/** The messages of {@link FloodKind#TUNNELS}. */
final class FloodTunnels {
  private static final int TUNNELS_PER_BATCH = 16;
  private static final Bytes CONTENT = Bytes.of(new byte[256]);

  private FloodTunnels() {}

  /**
   * Returns a batch for each member. The victim is the end of some tunnels, and the relay of the
   * others.
   */
  static List<FloodBatch> batches(List<PublicKey> members) {
    return members.stream().map(target -> batch(members, target)).toList();
  }

  private static FloodBatch batch(List<PublicKey> members, PublicKey target) {
    List<TunnelMessage> messages = new ArrayList<>();
    messages.add(new Routes(members, List.of(target), members, members));
    for (int i = 0; i < TUNNELS_PER_BATCH; i++) {
      long id = 2L * i + 1;
      messages.add(new TunnelOpen(id, target, true));
      messages.add(new TunnelData(id, CONTENT));
      messages.add(
          i % 2 == 0
              ? new TunnelCredit(id, TunnelMessage.WINDOW_BYTES + 1)
              : new TunnelClose(id, Cause.ENDED));
    }
    return FloodBatch.of(messages);
  }
}
