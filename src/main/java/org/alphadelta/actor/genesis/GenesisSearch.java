package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.peer.Peer;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.Download;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.HeapShortage;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Succession;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;

/**
 * The search for a genesis among peers: counts attestations, whichever peer sends them; once enough
 * governors agree, downloads the pair, first from peers that sent attestations of it. Its chunks
 * are stored as they come, so that a search after a restart asks only for what is missing.
 */
final class GenesisSearch {
  /** Result of a chunk, or of the agreement that made the last one unnecessary. */
  sealed interface Found {}

  /** More is missing. */
  record Nothing() implements Found {}

  /** The complete pair that the governors attested. */
  record Whole(GenesisPair pair, AttestationTally.Result.Agreed agreed) implements Found {}

  /**
   * What the governors attest is no genesis, or another pair than the one that the succession leads
   * to.
   */
  record Contradicted(String reason) implements Found {}

  /** The governors agree on a genesis that this machine has no room for. */
  record NoRoom(HeapShortage shortage) implements Found {}

  /** The peer sent a chunk that nobody attested, and was left. */
  record WrongChunk(PeerConnection from, Rejection why) implements Found {
    String sentence() {
      return from.address()
          + " ("
          + from.nodeKey().brief()
          + ") is not asked again: "
          + why.sentence();
    }
  }

  /** Pause before a peer is asked for attestations again; it doubles with each question. */
  private static final long FIRST_PAUSE_TICKS = 500 / ChunkRequests.TICK_MILLIS;

  private static final long LONGEST_PAUSE_TICKS = 4_000 / ChunkRequests.TICK_MILLIS;

  /** Keys of peers that sent a wrong chunk; one that is forgotten may send another. */
  private static final int MAX_LIARS = 4_096;

  private final ChunkFiles files;
  private final long heapBytes;
  private final Set<PeerConnection> connections = new LinkedHashSet<>();
  private final Map<PeerConnection, Question> asked = new HashMap<>();
  private final Map<PeerConnection, Set<GenesisPairId>> vouched = new LinkedHashMap<>();
  private final BoundedMap<PublicKey, Rejection> liars = new BoundedMap<>(MAX_LIARS);

  /** When a peer was asked last, and how long it has peace then. In ticks. */
  private record Question(long at, long pause) {}

  /** The succession up to the generation that is searched. */
  private Succession.Line line;

  private AttestationTally agreement;
  private Optional<Download<PeerConnection>> download = Optional.empty();
  private long ticks;

  /** {@code heapBytes}: the most that this process may use. */
  GenesisSearch(Pins pins, ChunkFiles files, long heapBytes) {
    this.line = new Succession.Line(pins, List.of());
    this.files = files;
    this.heapBytes = heapBytes;
    this.agreement = AttestationTally.of(pins);
  }

  /**
   * Searches the newest pair of this line from now on. {@code known}: governors that have attested
   * twice and are excluded from the beginning.
   */
  void begin(Succession.Line to, List<DoubleAttestation> known) {
    line = to;
    agreement = AttestationTally.of(line.pins(), known);
    download = Optional.empty();
    asked.clear();
    vouched.clear();
    connections.forEach(this::ask);
  }

  void opened(PeerConnection connection) {
    Optional<Rejection> lied = liars.get(connection.nodeKey());
    if (lied.isPresent()) {
      leave(connection, lied.get());
      return;
    }
    connections.add(connection);
    ask(connection);
    download.ifPresent(running -> ask(running.requests().request(List.copyOf(connections))));
  }

  /**
   * An honest peer says first what came after this generation, and then what it was. It is asked
   * about the generations before too, because what led here may contradict what others know.
   */
  private void ask(PeerConnection connection) {
    for (int upgrades = 0; upgrades <= line.certificates().size(); upgrades++) {
      Pins pins = line.first(upgrades).pins();
      connection.send(new GenesisMessage.CertificatesRequest(pins.network(), pins.generation()));
    }
    askAttestations(connection);
  }

  private static void leave(PeerConnection connection, Rejection why) {
    connection.peer().tell(new Peer.Close(GoodbyeReason.MISBEHAVED, why.sentence()));
  }

  void closed(PeerConnection connection) {
    connections.remove(connection);
    asked.remove(connection);
    vouched.remove(connection);
    download.ifPresent(d -> d.requests().forget(connection));
  }

  /**
   * Advances time by {@link ChunkRequests#TICK_MILLIS}: repeats requests for what is still missing.
   */
  Found tick() {
    ticks++;
    if (download.isPresent()) {
      ask(download.get().requests().tick(List.copyOf(connections)));
      return download.get().requests().complete() ? next() : new Nothing();
    }
    connections.stream().filter(this::isDue).toList().forEach(this::askAttestations);
    return proceed();
  }

  private void ask(List<ChunkRequests.Request<PeerConnection, Download.Piece>> requests) {
    for (ChunkRequests.Request<PeerConnection, Download.Piece> request : requests) {
      request
          .peer()
          .send(
              new GenesisMessage.GenesisChunkRequest(
                  download.orElseThrow().agreed().pair(),
                  request.piece().kind(),
                  request.piece().index()));
    }
  }

  private boolean isDue(PeerConnection connection) {
    Question last = asked.get(connection);
    return last == null || ticks - last.at() >= last.pause();
  }

  /** Hundreds of peers that know nothing must not keep this node busy with their answers. */
  private void askAttestations(PeerConnection connection) {
    asked.merge(
        connection,
        new Question(ticks, FIRST_PAUSE_TICKS),
        (last, first) -> new Question(ticks, Math.min(2 * last.pause(), LONGEST_PAUSE_TICKS)));
    Pins pins = line.pins();
    connection.send(new GenesisMessage.AttestationsRequest(pins.network(), pins.generation()));
  }

  /** Those of these attestations whose signatures are worth a check. */
  List<SignedAttestation> news(PeerConnection from, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = attestations.stream().filter(agreement::isNews).toList();
    attestations.stream().filter(agreement::counts).forEach(known -> vouch(from, known));
    return news;
  }

  private void vouch(PeerConnection peer, SignedAttestation attestation) {
    if (connections.contains(peer)) {
      vouched
          .computeIfAbsent(peer, key -> new LinkedHashSet<>())
          .add(attestation.attestation().pair());
    }
  }

  /** Counts attestations; returns the result of each, in their order. */
  List<AttestationTally.Heard> count(
      PeerConnection from, List<SignedAttestation> attestations, SignatureVerifier verifier) {
    List<AttestationTally.Heard> all = new ArrayList<>();
    for (SignedAttestation attestation : attestations) {
      AttestationTally.Heard heard = agreement.with(attestation, verifier);
      agreement = heard.agreement();
      if (heard.rejection().isEmpty()) {
        vouch(from, attestation);
      }
      all.add(heard);
    }
    return all;
  }

  /** Begins, continues or gives up the download, as the governors agree now. */
  Found proceed() {
    if (download.isPresent() && agreed(download.get().agreed().pair()).isEmpty()) {
      download = Optional.empty();
    }
    if (download.isPresent()
        || !(agreement.result() instanceof AttestationTally.Result.Agreed agreed)) {
      return new Nothing();
    }
    Optional<GenesisPairId> certified = line.newest();
    if (certified.isPresent() && !certified.get().equals(agreed.pair())) {
      return new Contradicted(
          "the governors attest "
              + agreed.pair()
              + ", but certificates lead to "
              + certified.get());
    }
    Optional<HeapShortage> shortage = HeapShortage.of(agreed.size(), heapBytes);
    if (shortage.isPresent()) {
      return new NoRoom(shortage.get());
    }
    files.keepOnly(
        Stream.concat(agreed.alpha().chunks().stream(), agreed.delta().chunks().stream())
            .collect(Collectors.toSet()));
    download =
        Optional.of(
            new Download<>(
                agreed,
                peer -> vouched.getOrDefault(peer, Set.of()).contains(agreed.pair()),
                chunk -> files.read(chunk).isPresent()));
    return next();
  }

  /** The present agreement on this pair; a governor may have lost its count meanwhile. */
  private Optional<AttestationTally.Result.Agreed> agreed(GenesisPairId pair) {
    return agreement.result() instanceof AttestationTally.Result.Agreed now
            && now.pair().equals(pair)
        ? Optional.of(now)
        : Optional.empty();
  }

  Found take(PeerConnection from, GenesisMessage.GenesisChunk chunk) {
    if (download.isEmpty()) {
      return new Nothing();
    }
    Download.Piece piece = new Download.Piece(chunk.chain(), chunk.index());
    return switch (download
        .get()
        .take(from, new Download.Chunk(chunk.alpha(), piece, chunk.content()))) {
      case Download.Taken.Ignored ignored -> new Nothing();
      case Download.Taken.Wrong(Rejection why) -> {
        liars.put(from.nodeKey(), why);
        closed(from);
        leave(from, why);
        ask(download.get().requests().request(List.copyOf(connections)));
        yield new WrongChunk(from, why);
      }
      case Download.Taken.Kept(Hash hash) -> {
        files.write(hash, chunk.content());
        yield next();
      }
    };
  }

  /** Asks for what is missing; when nothing is, the pair is put together. */
  private Found next() {
    Download<PeerConnection> running = download.orElseThrow();
    if (running.requests().complete()) {
      AttestationTally.Result.Agreed now = agreed(running.agreed().pair()).orElseThrow();
      Optional<Bytes> alpha = join(running, ChainKind.ALPHA);
      Optional<Bytes> delta = join(running, ChainKind.DELTA);
      if (alpha.isPresent() && delta.isPresent()) {
        return Genesis.CODEC.decode(alpha.get()) instanceof Decoded.Ok<Genesis> first
                && Genesis.CODEC.decode(delta.get()) instanceof Decoded.Ok<Genesis> second
            ? new Whole(new GenesisPair(first.value(), second.value()), now)
            : new Contradicted(
                "the bytes that the governors attested are no genesis: " + now.pair());
      }
    }
    ask(running.requests().request(List.copyOf(connections)));
    return new Nothing();
  }

  /** The stored chunks of one genesis; empty when one is damaged, which is then missing again. */
  private Optional<Bytes> join(Download<PeerConnection> running, ChainKind kind) {
    List<Bytes> parts = new ArrayList<>();
    List<Hash> chunks = running.agreed().manifest(kind).chunks();
    for (int i = 0; i < chunks.size(); i++) {
      Optional<Bytes> part = files.read(chunks.get(i));
      part.ifPresent(parts::add);
      if (part.isEmpty()) {
        running.requests().lost(new Download.Piece(kind, i));
      }
    }
    return parts.size() == chunks.size() ? Optional.of(Bytes.join(parts)) : Optional.empty();
  }

  /** The genesis is stored elsewhere now. */
  void finished() {
    files.keepOnly(Set.of());
  }

  GenesisFetcher.Progress progress() {
    return GenesisProgress.of(agreement.result(), line.pins().needed());
  }
}
