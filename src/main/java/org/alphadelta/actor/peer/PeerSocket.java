package org.alphadelta.actor.peer;

import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.japi.Pair;
import akka.pattern.Patterns;
import akka.stream.ActorAttributes;
import akka.stream.Attributes;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.TLSClosing;
import akka.stream.TLSProtocol;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.TLS;
import akka.stream.typed.javadsl.ActorSink;
import akka.stream.typed.javadsl.ActorSource;
import akka.util.ByteString;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.wire.Side;

/**
 * One TCP connection under TLS 1.3 as streams to and from a {@link Peer}: bytes in with
 * acknowledgement, bytes out one piece at a time.
 */
final class PeerSocket {
  /**
   * On the way in: by default each stage takes in sixteen pieces before anybody has asked for one.
   * The way out keeps its buffers, because a handshake that cannot be written fails.
   */
  private static final Attributes UNBUFFERED = Attributes.inputBuffer(1, 1);

  private PeerSocket() {}

  /** A TCP connection that is open, or is opened when its flow is run. */
  record Connection(
      ConnectionOrigin origin, Flow<ByteString, ByteString, ?> tcp, String dispatcher) {
    Supplier<SSLEngine> engine(NodeTls tls) {
      return origin.side() == Side.DIALER ? tls::clientEngine : tls::serverEngine;
    }
  }

  /** What the streams tell the peer actor. */
  sealed interface Event {}

  record Opened(ActorRef<Acknowledged> ack) implements Event {}

  record Received(ActorRef<Acknowledged> ack, ByteString bytes) implements Event {}

  /** The key that the other side has proven in TLS. */
  record Identified(PublicKey key) implements Event {}

  /** The last piece is written; send the next. */
  record Writable() implements Event {}

  record Closed(String reason) implements Event {}

  /** The actor has consumed the bytes. */
  record Acknowledged() {}

  /** Bytes to write, or the end. */
  sealed interface Piece {}

  record Write(ByteString bytes) implements Piece {}

  record Finish() implements Piece {}

  /** The writer, and the switch that cuts the connection. */
  record Handle(ActorRef<Piece> writer, SharedKillSwitch cut) {}

  /** {@code charge}: takes nanoseconds of work that came in, and says how long to read nothing. */
  static <M> Handle run(
      ActorSystem<?> system,
      Connection socket,
      Supplier<SSLEngine> engine,
      LongFunction<Duration> charge,
      ActorRef<M> peer,
      Function<Event, M> message) {
    SharedKillSwitch cut = KillSwitches.shared("peer");
    Source<ByteString, ActorRef<Piece>> out =
        ActorSource.<Piece, M>actorRefWithBackpressure(
                peer,
                message.apply(new Writable()),
                piece ->
                    piece instanceof Finish
                        ? Optional.of(akka.stream.CompletionStrategy.draining())
                        : Optional.empty(),
                piece -> Optional.empty())
            .map(
                piece ->
                    piece instanceof Write write ? write.bytes() : ByteString.emptyByteString());
    Pair<ActorRef<Piece>, NotUsed> running =
        out.via(
                tls(engine, key -> peer.tell(message.apply(new Identified(key))))
                    .join(socket.tcp().via(cut.flow()).via(paid(system, charge))))
            .toMat(
                ActorSink.<ByteString, M, Acknowledged>actorRefWithBackpressure(
                        peer,
                        (ack, bytes) -> message.apply(new Received(ack, bytes)),
                        ack -> message.apply(new Opened(ack)),
                        new Acknowledged(),
                        message.apply(new Closed("the other side hung up")),
                        cause -> message.apply(new Closed(cause.toString())))
                    .addAttributes(UNBUFFERED),
                Keep.both())
            .withAttributes(ActorAttributes.dispatcher(socket.dispatcher()))
            .run(system);
    return new Handle(running.first(), cut);
  }

  /**
   * What comes in, as fast as its sender has paid for its records. It waits first and is charged
   * then: otherwise whoever hangs up and comes again would pile up debts for all strangers.
   */
  static Flow<ByteString, ByteString, NotUsed> paid(
      ActorSystem<?> system, LongFunction<Duration> charge) {
    TlsRecords records = new TlsRecords();
    return Flow.of(ByteString.class)
        .mapConcat(records::split)
        .mapAsync(
            1,
            piece -> {
              Duration pause = piece.workNanos() > 0 ? charge.apply(0) : Duration.ZERO;
              CompletionStage<TlsRecords.Piece> due = CompletableFuture.completedFuture(piece);
              return pause.isZero() ? due : Patterns.after(pause, system, () -> due);
            })
        .map(
            piece -> {
              if (piece.workNanos() > 0) {
                Duration unused = charge.apply(piece.workNanos());
              }
              return piece.bytes();
            });
  }

  private static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> tls(
      Supplier<SSLEngine> engine, Consumer<PublicKey> identified) {
    BidiFlow<TLSProtocol.SslTlsOutbound, ByteString, ByteString, TLSProtocol.SslTlsInbound, NotUsed>
        tls =
            TLS.create(
                    engine::get,
                    session -> {
                      try {
                        identified.accept(NodeTls.peerKey(session));
                      } catch (SSLPeerUnverifiedException e) {
                        throw new UncheckedIOException("a peer without an Ed25519 key", e);
                      }
                    },
                    TLSClosing.eagerClose())
                .addAttributes(UNBUFFERED);
    Flow<ByteString, TLSProtocol.SslTlsOutbound, NotUsed> wrap =
        Flow.of(ByteString.class).map(TLSProtocol.SendBytes::new);
    Flow<TLSProtocol.SslTlsInbound, ByteString, NotUsed> unwrap =
        Flow.of(TLSProtocol.SslTlsInbound.class)
            .filter(TLSProtocol.SessionBytes.class::isInstance)
            .map(in -> ((TLSProtocol.SessionBytes) in).bytes())
            .addAttributes(UNBUFFERED);
    return BidiFlow.fromFlows(wrap, unwrap).atop(tls);
  }
}
