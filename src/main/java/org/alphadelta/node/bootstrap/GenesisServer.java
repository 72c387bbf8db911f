package org.alphadelta.node.bootstrap;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.OpenStores;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * Serves attestations, genesis headers, parameter files, upgrade certificates, inherited accounts,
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
      List<GenesisPair> pairs,
      List<SignedAttestation> attestations,
      List<UpgradeCertificate> certificates)
      implements Command {}

  /** A peer's request. {@code message} is acknowledged once the response has been written. */
  record Asked(PeerConnection.Received message, GenesisMessage.Request request)
      implements Command {}

  /** A peer's connection has closed, so its requests need no more responses. */
  record Gone(PeerConnection connection) implements Command {}

  /** The previous response to this connection has been written to the socket. */
  private record Left(PeerConnection to) implements Command {}

  private final ParameterStore parameters;
  private final Upkeep upkeep;
  private final SnapshotFiles snapshots;
  private final StateFiles state;
  private final OpenStores stores;
  private final InheritanceFiles inheritances;

  /** The requests of each connection, oldest first. The response to the first is being written. */
  private final Map<PeerConnection, Deque<Asked>> queues = new HashMap<>();

  private Offer offer = new Offer(List.of(), List.of(), List.of());

  static Behavior<Command> create(NodeEnvironment environment) {
    return Behaviors.setup(context -> new GenesisServer(context, environment));
  }

  private GenesisServer(ActorContext<Command> context, NodeEnvironment environment) {
    super(context);
    this.upkeep = environment.upkeep();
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
      case Asked asked -> onRequest(asked);
      case Left(PeerConnection to) -> onResponseWritten(to);
      case Gone(PeerConnection connection) ->
          Optional.ofNullable(queues.remove(connection))
              .ifPresent(queue -> queue.forEach(asked -> asked.message().acknowledge()));
    }
    return this;
  }

  private void onRequest(Asked asked) {
    Deque<Asked> queue =
        queues.computeIfAbsent(asked.message().connection(), key -> new ArrayDeque<>());
    queue.addLast(asked);
    if (queue.size() == 1) {
      respond(asked);
    }
  }

  private void onResponseWritten(PeerConnection to) {
    Deque<Asked> queue = queues.get(to);
    if (queue != null) {
      queue.removeFirst().message().acknowledge();
      if (queue.isEmpty()) {
        queues.remove(to);
      } else {
        respond(queue.getFirst());
      }
    }
  }

  private void respond(Asked asked) {
    PeerConnection to = asked.message().connection();
    to.send(buildResponse(asked.request()), getContext().getSelf(), new Left(to));
  }

  private PeerMessage buildResponse(GenesisMessage.Request request) {
    return switch (request) {
      case GenesisMessage.AttestationsRequest ask -> buildAttestationsResponse(ask);
      case GenesisMessage.ParametersRequest(Cid cid) ->
          new GenesisMessage.ParametersResponse(cid, readOrEmpty(() -> readParameters(cid)));
      case GenesisMessage.CertificatesRequest ask ->
          GenesisMessage.Certificates.truncatedToFrame(
              offer.certificates().stream().filter(ask::matches).toList());
      case StateMessage.OutlineRequest(Hash tree) ->
          new StateMessage.OutlineResponse(
              tree, triggerExportAndReadFile(tree, () -> state.readEncodedOutline(tree)));
      case StateMessage.ChunkRequest(Hash tree, Hash part) ->
          new StateMessage.ChunkResponse(
              tree, part, triggerExportAndReadFile(tree, () -> state.readEncodedChunk(part)));
      case StateMessage.SnapshotRequest(GenesisPairId pair) ->
          new StateMessage.SnapshotResponse(readOrEmpty(() -> snapshots.offered(pair)));
      case StateMessage.ChangesRequest(ChainId chain, int page) ->
          new StateMessage.ChangesResponse(
              chain,
              readOrEmpty(() -> snapshots.changes().readEncodedPage(chain, page)),
              stores.firstStoredHeight(chain));
      case StateMessage.AncestorRequest(AncestorQuery query) ->
          new StateMessage.AncestorResponse(query, stores.read(query.chain(), query::answer));
      case StateMessage.InheritanceRequest(ChainId chain) ->
          new StateMessage.InheritanceResponse(
              chain, readOrEmpty(() -> inheritances.readEncodedProof(chain)));
    };
  }

  /** The true attestations come first and always fit. Evidence may be cut off. */
  private GenesisMessage.Attestations buildAttestationsResponse(
      GenesisMessage.AttestationsRequest ask) {
    return new GenesisMessage.Attestations(
        offer.attestations().stream()
            .filter(one -> ask.matches(one.attestation().pair()))
            .limit(GenesisMessage.Attestations.MAX)
            .toList(),
        offer.pairs().stream()
            .filter(pair -> ask.matches(pair.id()))
            .limit(1)
            .flatMap(pair -> Stream.of(pair.alpha().header(), pair.delta().header()))
            .toList());
  }

  /** Returns a file of a held pair from memory, or else that of a proposal from disk. */
  private Optional<Bytes> readParameters(Cid cid) {
    return offer.pairs().stream()
        .flatMap(pair -> Stream.of(pair.alpha(), pair.delta()))
        .filter(genesis -> genesis.header().parameters().equals(cid.digest()))
        .findFirst()
        .map(genesis -> genesis.parameters().canonical())
        .or(
            () ->
                parameters.read(cid) instanceof ParameterStore.Found(Bytes content)
                    ? Optional.of(content)
                    : Optional.empty());
  }

  /** The first request for inherited accounts has their files written. The peer asks again. */
  private Bytes triggerExportAndReadFile(Hash root, Supplier<Optional<Bytes>> file) {
    stores.onTreeRequested(root);
    return readOrEmpty(file);
  }

  /**
   * A file that cannot be read counts as absent, so that a peer's request cannot stop this node.
   */
  private Bytes readOrEmpty(Supplier<Optional<Bytes>> content) {
    try {
      return content.get().orElse(Bytes.EMPTY);
    } catch (DiskFailure failure) {
      upkeep.reportFailedAttempt(UpkeepTask.SERVING, failure);
      return Bytes.EMPTY;
    }
  }
}
