package org.alphadelta.harness;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A passive peer that stays connected to every validator and records the signatures that it
 * receives. It sends nothing but pongs. Apart from the wire protocol, it shares no code with the
 * nodes that it checks.
 */
public final class Recorder implements AutoCloseable {
  private static final long AGAIN_MILLIS = 50;

  private final GenesisPairId pair;
  private final SignatureRegistry signatures;

  private final KeyPair nodeKey = KeyPair.generate(new SecureRandom());
  private final Map<String, WireClient> clients = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  public Recorder(GenesisPairId pair, SignatureRegistry signatures) {
    this.pair = pair;
    this.signatures = signatures;
  }

  public void listenTo(List<LiveMember> members) {
    for (LiveMember member : members) {
      Thread.ofPlatform().daemon().name("recorder-" + member.name()).start(() -> listen(member));
    }
  }

  private void listen(LiveMember member) {
    while (!Uninterruptibles.awaitUninterruptibly(closed, AGAIN_MILLIS, TimeUnit.MILLISECONDS)) {
      try (WireClient client = WireClient.dial(member.p2pPort(), pair, nodeKey, Optional.empty())) {
        clients.put(member.name(), client);
        while (closed.getCount() > 0) {
          if (client.next() instanceof PeerMessage.ConsensusFrame frame) {
            signatures.record(frame.chain(), frame.message());
          }
        }
      } catch (IOException gone) {
        // It was killed, or is not up yet; reconnect.
      } finally {
        clients.remove(member.name());
      }
    }
  }

  @Override
  public void close() {
    closed.countDown();
    clients.values().forEach(WireClient::close);
  }
}
