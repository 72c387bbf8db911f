package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.OpenStores;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.InheritanceFiles;
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.genesis.ParameterStore;
import org.alphadelta.store.genesis.StoredGenesis;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.StateMessage;

/**
 * Serves genesis chunks, attestations, parameter files, upgrade certificates, inherited accounts,
 * ancestor proofs and state snapshots to peers.
 *
 * <p>Each connection has at most one response in flight. The next response is read from disk only
 * after the previous response has been written. A peer that requests everything and reads nothing
 * therefore holds only one response in memory.
 */
final class GenesisServer extends AbstractOnMessageBehavior<GenesisServer.Command> {
  sealed interface Command extends LocalMessage {}

  /** Replaces the genesis pairs, attestations and certificates that are served. */
  record Offer(
      Map<GenesisPairId, StoredGenesis> pairs,
      List<SignedAttestation> attestations,
      List<UpgradeCertificate> certificates)
      implements Command {
    Offer {
      pairs = Map.copyOf(pairs);
      attestations = List.copyOf(attestations);
      certificates = List.copyOf(certificates);
    }
  }

  /**
   * A peer's request to serve. {@code message} carried the request, and is acknowledged once all
   * responses have been sent.
   */
  record Asked(PeerConnection.Received message, GenesisMessage.Request request)
      implements Command {}

  /** A peer's connection has closed, so its requests need no more responses. */
  record Gone(PeerConnection connection) implements Command {}

  /** The previous response to this connection has been written to the socket. */
  private record Left(PeerConnection to) implements Command {}

  /** A request and its remaining responses, which are built lazily. */
  private record Service(
      PeerConnection.Received message, Iterator<? extends PeerMessage> answers) {}

  private final ParameterStore parameters;
  private final SnapshotFiles snapshots;
  private final StateFiles state;
  private final OpenStores stores;
  private final InheritanceFiles inheritances;
  private final Map<PeerConnection, Deque<Service>> services = new LinkedHashMap<>();
  private Offer offer = new Offer(Map.of(), List.of(), List.of());

  static Behavior<Command> create(NodeEnvironment environment) {
    return Behaviors.setup(context -> new GenesisServer(context, environment));
  }

  private GenesisServer(ActorContext<Command> context, NodeEnvironment environment) {
    super(context);
    this.parameters = new ParameterStore(environment.disk(), environment.home());
    this.snapshots = new SnapshotFiles(environment.disk(), environment.home());
    this.state = snapshots.trees();
    this.stores = environment.stores();
    this.inheritances = new InheritanceFiles(environment.disk(), environment.home());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Offer now -> offer = now;
      case Asked asked -> asked(asked);
      case Left left -> proceed(left.to());
      case Gone gone -> {
        Deque<Service> waiting = services.remove(gone.connection());
        if (waiting != null) {
          waiting.forEach(service -> service.message().done());
        }
      }
    }
    return this;
  }

  private void asked(Asked asked) {
    PeerConnection from = asked.message().connection();
    Deque<Service> waiting = services.computeIfAbsent(from, key -> new ArrayDeque<>());
    waiting.addLast(new Service(asked.message(), answers(asked.request()).iterator()));
    if (waiting.size() == 1) {
      proceed(from);
    }
  }

  /** Sends the connection's next response, if there is any. */
  private void proceed(PeerConnection to) {
    Deque<Service> waiting = services.getOrDefault(to, new ArrayDeque<>());
    while (!waiting.isEmpty()) {
      Service service = waiting.getFirst();
      if (service.answers().hasNext()) {
        ActorRef<Command> self = getContext().getSelf();
        to.send(service.answers().next(), self, new Left(to));
        return;
      }
      waiting.removeFirst();
      service.message().done();
    }
    services.remove(to);
  }

  /** Returns the responses to a request as a lazy stream that reads the disk on demand. */
  private Stream<? extends PeerMessage> answers(GenesisMessage.Request request) {
    return switch (request) {
      case GenesisMessage.AttestationsRequest ask -> attestations(ask).stream();
      case GenesisMessage.GenesisChunkRequest ask -> Stream.of(ask).map(this::chunk);
      case GenesisMessage.ParametersRequest ask ->
          Stream.of(ask.cid())
              .map(cid -> new GenesisMessage.ParametersResponse(cid, parameters(cid)));
      case StateMessage.OutlineRequest ask ->
          Stream.of(ask.tree())
              .map(
                  tree ->
                      new StateMessage.OutlineResponse(
                          tree, ofTree(tree, () -> state.encodedOutline(tree))));
      case StateMessage.SnapshotRequest ask -> Stream.of(ask.pair()).map(this::snapshot);
      case StateMessage.ChangesRequest ask ->
          Stream.of(ask.chain())
              .map(
                  chain ->
                      new StateMessage.ChangesResponse(
                          chain,
                          orEmpty(() -> snapshots.changes().encoded(chain, ask.page())),
                          stores.blocksFrom(chain)));
      case StateMessage.AncestorRequest ask ->
          Stream.of(ask.query())
              .map(
                  query ->
                      new StateMessage.AncestorResponse(
                          query, stores.read(query.chain(), query::answer)));
      case StateMessage.InheritanceRequest ask ->
          Stream.of(ask.chain())
              .map(
                  chain ->
                      new StateMessage.InheritanceResponse(
                          chain, orEmpty(() -> inheritances.offered(chain))));
      case StateMessage.ChunkRequest ask ->
          Stream.of(ask)
              .map(
                  one ->
                      new StateMessage.ChunkResponse(
                          one.tree(),
                          one.part(),
                          ofTree(one.tree(), () -> state.encodedChunk(one.part()))));
      case GenesisMessage.CertificatesRequest ask ->
          Stream.of(
              GenesisMessage.Certificates.fitting(
                  offer.certificates().stream().filter(ask::matches).toList()));
    };
  }

  /** The first request for inherited accounts has their files written. The peer asks again. */
  private Bytes ofTree(Hash root, Supplier<Optional<Bytes>> file) {
    stores.requested(root);
    return orEmpty(file);
  }

  private StateMessage.SnapshotResponse snapshot(GenesisPairId pair) {
    return new StateMessage.SnapshotResponse(orEmpty(() -> snapshots.offered(pair)));
  }

  private List<GenesisMessage.Attestations> attestations(GenesisMessage.AttestationsRequest ask) {
    return GenesisMessage.Attestations.batches(
        offer.attestations().stream()
            .filter(a -> a.attestation().pair().network() == ask.network())
            .filter(a -> a.attestation().pair().generation() == ask.generation())
            .toList());
  }

  /**
   * Returns the requested chunk. Its content is empty if the genesis pair or the index is unknown.
   */
  private GenesisMessage.GenesisChunk chunk(GenesisMessage.GenesisChunkRequest ask) {
    Bytes content =
        orEmpty(
            () ->
                Optional.ofNullable(offer.pairs().get(ask.pair()))
                    .flatMap(genesis -> genesis.chunk(ask.chain(), ask.index())));
    return new GenesisMessage.GenesisChunk(ask.pair().alpha(), ask.chain(), ask.index(), content);
  }

  /**
   * Returns empty bytes if the content cannot be read, so that a peer's request cannot stop this
   * node.
   */
  private Bytes orEmpty(Supplier<Optional<Bytes>> content) {
    return orElse(() -> content.get().orElse(Bytes.EMPTY), Bytes.EMPTY);
  }

  private static <T> T orElse(Supplier<T> read, T nothing) {
    try {
      return read.get();
    } catch (DiskFailure failure) {

      LogCode.STORAGE_READ_FAILED.log("cannot serve a peer's request: {}", failure.getMessage());
      return nothing;
    }
  }

  private Bytes parameters(Cid cid) {
    return orEmpty(
        () ->
            parameters.read(cid) instanceof ParameterStore.Found found
                ? Optional.of(found.content())
                : Optional.empty());
  }
}
