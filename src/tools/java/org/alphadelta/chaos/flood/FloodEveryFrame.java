package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.wire.ExpectedFrames;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Phase;

/**
 * The attack of {@link FloodKind#EVERY_FRAME}. On one connection to each victim, the member
 * proposes full blocks. Its other connections have fresh node keys, request those blocks, and send
 * generated frames. Every second one never reads.
 *
 * <p>The kinds take turns. A connection sends some that it may send, and ends with one that the
 * protocol forbids.
 */
final class FloodEveryFrame implements FloodAttack {
  private static final int KINDS_PER_CONNECTION = 5;
  private static final int BATCHES_PER_KIND = 10;
  private static final int MIN_BATCH_BYTES = 4 * 1024;
  private static final long MAX_REDIAL_MILLIS = 20_000;
  private static final long PAUSE_MILLIS = 50;

  private final FrameGenerator generator;
  private final FullBlocks chain;
  private final Map<Victim, AttackSession> proposers = new ConcurrentHashMap<>();
  private final Map<FrameKind, byte[]> large = new ConcurrentHashMap<>();
  private final Queue<FrameKind> allowed = new ArrayDeque<>();
  private final Queue<FrameKind> forbidden = new ArrayDeque<>();

  FloodEveryFrame(FrameGenerator generator, FullBlocks chain) {
    this.generator = generator;
    this.chain = chain;
    for (FrameKind kind : FrameKind.values()) {
      int length = largestFrame(kind).length - Frames.LENGTH_BYTES;
      boolean refused =
          new ExpectedFrames().checkAllowed(Phase.FULL, PeerClass.MEMBER, kind, length).isPresent();
      (refused ? forbidden : allowed).add(kind);
    }
  }

  @Override
  public void run(AttackSession session) throws IOException, InterruptedException {
    if (proposers.merge(session.victim(), session, (old, next) -> old.isActive() ? old : next)
        == session) {
      new FloodBlocks(chain).run(session);
      return;
    }
    session.pause(5 * PAUSE_MILLIS); // the proposer gets its slot first
    try (WireClient connection = session.handshakeWithNewKey()) {
      if (!(connection.next() instanceof PeerMessage.Goodbye)) {
        sendGeneratedFrames(connection, session);
      }
    } finally {
      // Together, the sessions still dial three times as often as a victim allows.
      session.pause(ThreadLocalRandom.current().nextLong(MAX_REDIAL_MILLIS));
    }
  }

  private void sendGeneratedFrames(WireClient connection, AttackSession session)
      throws IOException, InterruptedException {
    if (ThreadLocalRandom.current().nextBoolean()) {
      Thread.ofPlatform()
          .daemon()
          .name("flood-reader")
          .start(() -> answerRequestsWithLargestFrames(connection, session));
    }
    for (int kinds = ThreadLocalRandom.current().nextInt(KINDS_PER_CONNECTION + 1);
        kinds > 0;
        kinds--) {
      FrameKind kind = takeNextKind(allowed);
      for (int i = 0; i < BATCHES_PER_KIND; i++) {
        sendBatch(
            connection,
            session,
            i % 2 == 0 ? generator.generateFrame(kind, false) : largestFrame(kind));
      }
    }
    sendBatch(connection, session, largestFrame(takeNextKind(forbidden)));
  }

  private synchronized FrameKind takeNextKind(Queue<FrameKind> kinds) {
    FrameKind kind = kinds.remove();
    kinds.add(kind);
    return kind;
  }

  private byte[] largestFrame(FrameKind kind) {
    return large.computeIfAbsent(kind, first -> generator.generateFrame(first, true));
  }

  private void sendBatch(WireClient connection, AttackSession session, byte[] frame)
      throws IOException, InterruptedException {
    int copies = Math.ceilDiv(MIN_BATCH_BYTES, frame.length);
    connection.write(FloodBatch.of(chain.requestsForLastProposal()).bytes());
    connection.write(FloodBatch.of(Stream.generate(() -> frame).limit(copies), copies).bytes());
    connection.send(new PeerMessage.Ping(copies));
    session.throttle(frame.length);
    session.pause(PAUSE_MILLIS);
  }

  /** Answers each request of the victim with the largest response, which it now has to accept. */
  private void answerRequestsWithLargestFrames(WireClient connection, AttackSession session) {
    try {
      while (true) {
        FrameRead.Whole frame = connection.readFrame();
        session.onFrame(connection, FrameKind.VALUE_RESPONSE, frame);
        for (FrameKind kind : FrameKind.values()) {
          if (kind.requestKind().equals(Optional.of(frame.kind()))) {
            connection.write(largestFrame(kind));
          }
        }
      }
    } catch (IOException disconnected) {
      connection.close();
    }
  }
}
