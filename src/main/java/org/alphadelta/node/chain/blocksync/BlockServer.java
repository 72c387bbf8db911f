package org.alphadelta.node.chain.blocksync;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.PeerWork;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.ServingLimit;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.BlocksRequest;
import org.alphadelta.protocol.wire.PeerMessage.BlocksResponse;
import org.alphadelta.protocol.wire.PeerMessage.ChainStatus;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Serves one chain's final blocks to peers, who share its time. This actor shares nothing with
 * consensus except the block store.
 *
 * <p>Each peer has at most one response in flight. A request counts as unhandled until its response
 * has been written, and the node stops reading from a peer with too many unhandled messages. This
 * throttles peers that ask too fast or do not read. Untrusted peers also have a {@link
 * ServingLimit}.
 */
public final class BlockServer extends AbstractOnMessageBehavior<BlockServer.Command> {

  public sealed interface Command extends LocalMessage {}

  public record Event(PeerConnection.Event event) implements Command {}

  /** A response has been written to the socket. */
  private record Sent(PeerConnection to) implements Command {}

  /**
   * The chain has ended and has no {@link BlockFetcher} any more, so this actor tells its peers its
   * height.
   */
  public record Announce(ChainStatus last) implements Command {}

  record ServeDue() implements Command {}

  private record AnnounceDue() implements Command {}

  /** A peer may open its chain long after it has connected, and hears nothing of it until then. */
  private static final Duration ANNOUNCE_EVERY = Duration.ofSeconds(1);

  /** The members' share of a core while consensus needs the processor. */
  private static final int PERCENT = 4;

  /**
   * The estimated CPU time in nanoseconds for encoding, encrypting and writing one response. It is
   * charged to the CPU budget for serving blocks. On a busy node, that allows all untrusted peers
   * together at most 20 responses a second, and all configured peers together another 20.
   */
  private static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long BYTE_NANOS = 4;

  private final ChainKind kind;
  private final BlockStore store;
  private final ServingLimit limit;
  private final MonotonicClock clock;
  private final TimerScheduler<Command> timers;

  /** The queued requests of each open connection. The first request is being served. */
  private final Map<PeerConnection, Deque<PeerConnection.Received>> requests = new HashMap<>();

  private final PeerWork<PeerConnection.Received> queue;
  private Optional<ChainStatus> last = Optional.empty();
  private boolean isServeDueInMailbox;

  public static Behavior<Command> create(
      ChainKind kind,
      BlockStore store,
      ProcessorDemand demand,
      ServingLimit limit,
      MonotonicClock clock) {
    return WithTimers.setup(
        (context, timers) ->
            new BlockServer(context, timers, new Served(kind, store, limit), demand, clock));
  }

  private record Served(ChainKind kind, BlockStore store, ServingLimit limit) {}

  private BlockServer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Served served,
      ProcessorDemand demand,
      MonotonicClock clock) {
    super(context);
    this.kind = served.kind();
    this.store = served.store();
    this.limit = served.limit();
    this.clock = clock;
    this.timers = timers;
    this.queue = new PeerWork<>(PERCENT, demand, clock.nanos());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Event event -> onEvent(event.event());
      case Sent sent -> onResponseWritten(sent.to());
      case Announce announce -> last = Optional.of(announce.last());
      case AnnounceDue due -> broadcastStatusIfChainEnded(requests.keySet());
      case ServeDue due -> {
        isServeDueInMailbox = false;
        queue.poll(clock.nanos()).ifPresent(this::serveRequest);
        scheduleNextResponse();
      }
    }
    return this;
  }

  private void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened -> {
        requests.putIfAbsent(connection, new ArrayDeque<>());
        broadcastStatusIfChainEnded(List.of(connection));
      }
      case PeerConnection.Closed closed -> {
        Deque<PeerConnection.Received> dropped = requests.remove(connection);
        if (dropped != null) {
          dropped.forEach(PeerConnection.Received::acknowledge);
        }
      }
      case PeerConnection.Received received -> onRequest(received);
    }
  }

  private void broadcastStatusIfChainEnded(Collection<PeerConnection> to) {
    if (last.isPresent() && !to.isEmpty()) {
      PeerConnection.broadcast(to, last.get());
      if (!timers.isTimerActive(new AnnounceDue())) {
        timers.startSingleTimer(new AnnounceDue(), ANNOUNCE_EVERY);
      }
    }
  }

  /** Queues a request. Requests from a connection that has already closed are dropped. */
  private void onRequest(PeerConnection.Received request) {
    Deque<PeerConnection.Received> own = requests.get(request.connection());
    if (own == null) {
      request.acknowledge();
      return;
    }
    own.add(request);
    if (own.size() == 1) {
      enqueue(request);
    }
  }

  private void enqueue(PeerConnection.Received request) {
    PeerConnection connection = request.connection();
    queue.add(
        new PeerWork.Turn<>(connection.peerClass(), connection.costAccount(), request),
        clock.nanos());
    scheduleNextResponse();
  }

  private void onResponseWritten(PeerConnection to) {
    Deque<PeerConnection.Received> own = requests.get(to);
    if (own != null && !own.isEmpty()) {
      own.remove().acknowledge();
      if (!own.isEmpty()) {
        enqueue(own.getFirst());
      }
    }
  }

  /**
   * Schedules the next response by sending this actor a message. Going through the mailbox lets the
   * actor queue newly arrived requests between two responses.
   */
  private void scheduleNextResponse() {
    Optional<Long> pause = queue.delayUntilNextNanos(clock.nanos());
    if (isServeDueInMailbox || pause.isEmpty()) {
      return;
    }
    if (pause.get() == 0) {
      isServeDueInMailbox = true;
      timers.cancel(new ServeDue());
      getContext().getSelf().tell(new ServeDue());
    } else {
      timers.startSingleTimer(new ServeDue(), Duration.ofNanos(pause.get()));
    }
  }

  /**
   * Reads the requested blocks, sends them to the peer, and charges it for the time. The {@link
   * Cost} of the request has already paid for one quick read of each block.
   */
  private void serveRequest(PeerWork.Turn<PeerConnection.Received> turn) {
    PeerConnection connection = turn.work().connection();
    long begun = clock.nanos();
    Deque<PeerConnection.Received> own = requests.get(connection);
    if (own == null || own.isEmpty()) { // it has closed while its request was queued
      queue.charge(turn, 0, begun);
      return;
    }
    List<Bytes> blocks =
        turn.work().message() instanceof BlocksRequest request ? readBlocks(request) : List.of();
    long bytes = blocks.stream().mapToLong(Bytes::length).sum();
    long besides = ANSWER_NANOS + BYTE_NANOS * bytes;
    long now = clock.nanos();
    long prepaid =
        Cost.READ.toNanos() * Math.min(turn.work().message().countItems(), blocks.size());
    long sending = turn.from() == PeerClass.UNTRUSTED ? limit.chargeNanos(this, bytes, now) : 0;
    queue.chargeAtLeast(turn, Math.max(0, now - begun - prepaid) + besides, sending, now);
    connection.send(new BlocksResponse(kind, blocks), getContext().getSelf(), new Sent(connection));
    dropRepeats(own);
  }

  /**
   * Lets the response to the first request also answer its repeats. A peer asks again when it has
   * waited for 3 s. If each repeat got the same blocks, the peer would wait longer for the next
   * ones, and so repeat more often, until it hardly advanced.
   */
  private static void dropRepeats(Deque<PeerConnection.Received> own) {
    PeerConnection.Received served = own.removeFirst();
    while (!own.isEmpty() && own.getFirst().message().equals(served.message())) {
      own.removeFirst().acknowledge();
    }
    own.addFirst(served);
  }

  private List<Bytes> readBlocks(BlocksRequest request) {
    try {
      return store.readSyncResponse(request.from(), request.count());
    } catch (StoreDamage reported) {
      // The store has reported the damage, and the node is stopping.
      return List.of();
    }
  }
}
