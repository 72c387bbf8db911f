package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.FrameRead;
import org.alphadelta.wire.PeerMessage;

/**
 * The attack of {@link FloodKind#EVERY_FRAME}. On one connection to each victim, the member
 * proposes full blocks. Its other connections have fresh node keys, request those blocks, and send
 * generated frames. Every second one never reads.
 *
 * <p>Some kinds end a connection. Each connection therefore sends only a few kinds, and the next
 * one continues with the following kinds.
 */
final class FloodEveryFrame implements FloodAttack {
  private static final int KINDS_PER_CONNECTION = 3;
  private static final int BATCHES_PER_CONNECTION = 40;
  private static final int MIN_BATCH_BYTES = 4 * 1024;
  private static final long PAUSE_MILLIS = 50;

  private final FrameGenerator generator;
  private final FullBlocks chain;
  private final Map<Victim, AttackSession> proposers = new ConcurrentHashMap<>();
  private final Map<FrameKind, byte[]> large = new ConcurrentHashMap<>();
  private final AtomicInteger connections = new AtomicInteger();

  FloodEveryFrame(FrameGenerator generator, FullBlocks chain) {
    this.generator = generator;
    this.chain = chain;
    Stream.of(FrameKind.values()).forEach(this::large);
  }

  @Override
  public void at(AttackSession session) throws IOException, InterruptedException {
    if (proposers.computeIfAbsent(session.victim(), first -> session) == session) {
      new FloodBlocks(chain).at(session);
      return;
    }
    session.pause(10 * PAUSE_MILLIS); // the proposer gets its slot first
    try (WireClient connection = session.handshakeWithNewKey()) {
      if (connection.next() instanceof PeerMessage.Goodbye) {
        return;
      }
      int number = connections.getAndIncrement();
      if (ThreadLocalRandom.current().nextBoolean()) {
        Thread.ofPlatform().daemon().name("flood-reader").start(() -> answer(connection, session));
      }
      for (int i = 0; i < BATCHES_PER_CONNECTION && session.isActive(); i++) {
        FrameKind kind =
            FrameKind.values()[(number + i % KINDS_PER_CONNECTION) % FrameKind.values().length];
        send(connection, session, i % 2 == 0 ? large(kind) : generator.frame(kind, false));
      }
    }
  }

  private byte[] large(FrameKind kind) {
    return large.computeIfAbsent(kind, first -> generator.frame(first, true));
  }

  private void send(WireClient connection, AttackSession session, byte[] frame)
      throws IOException, InterruptedException {
    int copies = Math.ceilDiv(MIN_BATCH_BYTES, frame.length);
    connection.write(FloodBatch.of(chain.requests()).bytes());
    connection.write(FloodBatch.of(Stream.generate(() -> frame).limit(copies), copies).bytes());
    connection.send(new PeerMessage.Ping(copies));
    session.pace(frame.length);
    session.pause(PAUSE_MILLIS);
  }

  /** Answers each request of the victim with the largest response, which it now has to accept. */
  private void answer(WireClient connection, AttackSession session) {
    try {
      while (true) {
        FrameRead.Whole frame = connection.frame();
        session.received(connection, FrameKind.VALUE_RESPONSE, frame);
        for (FrameKind kind : FrameKind.values()) {
          if (kind.question().equals(Optional.of(frame.kind()))) {
            connection.write(large(kind));
          }
        }
      }
    } catch (IOException disconnected) {
      connection.close();
    }
  }
}
