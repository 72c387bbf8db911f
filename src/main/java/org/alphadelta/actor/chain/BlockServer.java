package org.alphadelta.actor.chain;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.actor.FairQueue;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.wire.PeerMessage.BlocksRequest;
import org.alphadelta.wire.PeerMessage.BlocksResponse;

/**
 * Serves one chain's final blocks to peers, which take turns. A peer's next request is answered
 * when the answer before has left, and acknowledged when its own has: a peer that asks faster than
 * it is served, or does not read, is not read on.
 *
 * <p>It shares nothing with agreement but the store, of which it reads finished blocks.
 */
public final class BlockServer extends AbstractOnMessageBehavior<BlockServer.Command> {

  public sealed interface Command extends LocalMessage {}

  record Event(PeerConnection.Event event) implements Command {}

  /** An answer has left for the socket. */
  private record Sent(PeerConnection to) implements Command {}

  private record TurnDue() implements Command {}

  private static final int PERCENT = 4;

  /**
   * What an answer costs besides reading: encoding and encrypting it, and the way to the socket. A
   * class without members gets 20 answers a second, of up to 50 blocks each.
   */
  private static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long BYTE_NANOS = 4;

  private final ChainKind kind;
  private final BlockStore store;
  private final MonotonicClock clock;
  private final TimerScheduler<Command> timers;

  /** Of each open connection; the first request is being answered. */
  private final Map<PeerConnection, Deque<PeerConnection.Received>> requests = new HashMap<>();

  private final FairQueue<PeerConnection.Received> turns;
  private boolean working;

  static Behavior<Command> create(ChainKind kind, BlockStore store, MonotonicClock clock) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new BlockServer(context, timers, kind, store, clock)));
  }

  private BlockServer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChainKind kind,
      BlockStore store,
      MonotonicClock clock) {
    super(context);
    this.kind = kind;
    this.store = store;
    this.clock = clock;
    this.timers = timers;
    this.turns = new FairQueue<>(PERCENT, clock.nanos());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Event event -> onEvent(event.event());
      case Sent sent -> sent(sent.to());
      case TurnDue due -> {
        working = false;
        turns.next(clock.nanos()).ifPresent(this::serve);
        goOn();
      }
    }
    return this;
  }

  private void onEvent(PeerConnection.Event event) {
    PeerConnection connection = event.connection();
    switch (event) {
      case PeerConnection.Opened opened -> requests.put(connection, new ArrayDeque<>());
      case PeerConnection.Closed closed -> {
        Deque<PeerConnection.Received> dropped = requests.remove(connection);
        if (dropped != null) {
          dropped.forEach(PeerConnection.Received::done);
        }
        turns.forget(connection.name());
      }
      case PeerConnection.Received received -> asked(received);
    }
  }

  /** A peer that had to leave may still have sent something; nobody would take the answer. */
  private void asked(PeerConnection.Received request) {
    Deque<PeerConnection.Received> own = requests.get(request.connection());
    if (own == null) {
      request.done();
      return;
    }
    own.add(request);
    if (own.size() == 1) {
      lineUp(request);
    }
  }

  private void lineUp(PeerConnection.Received request) {
    PeerConnection connection = request.connection();
    turns.add(connection.peerClass(), connection.name(), request);
    goOn();
  }

  private void sent(PeerConnection to) {
    Deque<PeerConnection.Received> own = requests.get(to);
    if (own != null) {
      own.remove().done();
      if (!own.isEmpty()) {
        lineUp(own.getFirst());
      }
    }
  }

  /** One turn a message, so that what arrives meanwhile is seen. */
  private void goOn() {
    Optional<Long> pause = turns.pauseNanos(clock.nanos());
    if (!working && pause.isPresent()) {
      working = true;
      if (pause.get() == 0) {
        getContext().getSelf().tell(new TurnDue());
      } else {
        timers.startSingleTimer(new TurnDue(), Duration.ofNanos(pause.get()));
      }
    }
  }

  /** The time is charged before the answer leaves, so that whoever has it finds it charged. */
  private void serve(FairQueue.Turn<PeerConnection.Received> turn) {
    long begun = clock.nanos();
    List<Bytes> blocks =
        turn.work().message() instanceof BlocksRequest request
            ? store.answer(request.from(), request.count())
            : List.of();
    long besides = ANSWER_NANOS + BYTE_NANOS * blocks.stream().mapToLong(Bytes::length).sum();
    long now = clock.nanos();
    turns.spent(turn.from(), now - begun + besides, now);
    PeerConnection connection = turn.work().connection();
    connection.send(new BlocksResponse(kind, blocks), getContext().getSelf(), new Sent(connection));
  }
}
