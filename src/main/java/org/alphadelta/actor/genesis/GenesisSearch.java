package org.alphadelta.actor.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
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
 * Finds and downloads a genesis from peers. It counts attestations (governors' signatures over the
 * genesis hashes), which any peer may relay. Once enough governors attest the same genesis, it
 * downloads that genesis in chunks, preferring the peers that relayed those attestations. Chunks
 * are stored as they arrive, so the download resumes after a restart.
 */
final class GenesisSearch {
  /** The result of handling one message or timer tick in the search for a genesis. */
  sealed interface Found {}

  /** The search for a genesis has no result yet and continues. */
  record Nothing() implements Found {}

  /** The attested genesis pair has been downloaded completely. */
  record Whole(GenesisPair pair, AttestationTally.Result.Agreed agreed) implements Found {}

  /**
   * The attested data is not a valid genesis, or is not the genesis pair that the upgrade
   * certificates name.
   */
  record Contradicted(String reason) implements Found {}

  /** The attested genesis does not fit into the heap. */
  record NoRoom(HeapShortage shortage) implements Found {}

  /** A peer sent a chunk that does not match the attested hash, and was disconnected. */
  record WrongChunk(PeerConnection from, Rejection why) implements Found {
    String sentence() {
      return lenientFormat(
          "%s (%s) sent invalid data and will not be asked again: %s",
          from.address(), from.nodeKey().brief(), why.sentence());
    }
  }

  /**
   * The initial backoff before a peer is asked for attestations again. It doubles with each
   * request.
   */
  private static final long FIRST_PAUSE_TICKS = 500 / ChunkRequests.TICK_MILLIS;

  private static final long LONGEST_PAUSE_TICKS = 4_000 / ChunkRequests.TICK_MILLIS;

  /**
   * The maximum number of banned peers to remember. A peer is banned when it sends an invalid
   * genesis chunk.
   */
  private static final int MAX_BAD_PEERS = 4_096;

  private final ChunkFiles files;
  private final long heapBytes;
  private final Set<PeerConnection> connections = new LinkedHashSet<>();
  private final Map<PeerConnection, LastRequest> asked = new HashMap<>();
  private final Map<PeerConnection, Set<GenesisPairId>> vouched = new LinkedHashMap<>();
  private final BoundedMap<PublicKey, Rejection> badPeers = new BoundedMap<>(MAX_BAD_PEERS);

  private final SortedSet<PublicKey> unpinned = new TreeSet<>();

  /** The time of the last request to a peer and the backoff until the next request, in ticks. */
  private record LastRequest(long at, long pause) {}

  /**
   * The certificates of the successive upgrades that lead from the genesis that the operator trusts
   * to the genesis that is being searched for.
   */
  private Succession.Line line;

  private AttestationTally agreement;
  private Optional<Download<PeerConnection>> download = Optional.empty();
  private long ticks;

  /** Creates a search. {@code heapBytes} is the maximum heap size of this process. */
  GenesisSearch(Pins pins, ChunkFiles files, long heapBytes) {
    this.line = new Succession.Line(pins, List.of());
    this.files = files;
    this.heapBytes = heapBytes;
    this.agreement = AttestationTally.of(pins);
  }

  /**
   * Restarts the search for a genesis.
   *
   * @param to the certificates of successive upgrades; the search is for the genesis that the last
   *     upgrade created, or for the one that the operator trusts if there are no upgrades
   * @param known proofs that governors signed two conflicting genesis pairs; the signatures of
   *     these governors are not counted
   */
  void begin(Succession.Line to, List<DoubleAttestation> known) {
    line = to;
    agreement = AttestationTally.of(line.pins(), known);
    download = Optional.empty();
    asked.clear();
    vouched.clear();
    unpinned.clear();
    connections.forEach(this::ask);
  }

  void opened(PeerConnection connection) {
    Optional<Rejection> lied = badPeers.get(connection.nodeKey());
    if (lied.isPresent()) {
      disconnect(connection, lied.get());
      return;
    }
    connections.add(connection);
    ask(connection);
    download.ifPresent(running -> ask(running.requests().request(List.copyOf(connections))));
  }

  /**
   * Asks a peer for upgrade certificates and then for genesis attestations. Certificates come
   * first, so that this node learns of an upgrade before it downloads an outdated genesis.
   * Certificates of already known upgrades are requested too, in order to detect conflicting ones.
   */
  private void ask(PeerConnection connection) {
    for (int upgrades = 0; upgrades <= line.certificates().size(); upgrades++) {
      Pins pins = line.first(upgrades).pins();
      connection.send(new GenesisMessage.CertificatesRequest(pins.network(), pins.generation()));
    }
    askAttestations(connection);
  }

  private static void disconnect(PeerConnection connection, Rejection why) {
    connection.close(GoodbyeReason.MISBEHAVED, why.sentence());
  }

  void closed(PeerConnection connection) {
    connections.remove(connection);
    asked.remove(connection);
    vouched.remove(connection);
    download.ifPresent(d -> d.requests().forget(connection));
  }

  /** Advances time by {@link ChunkRequests#TICK_MILLIS} and repeats overdue requests. */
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
    LastRequest last = asked.get(connection);
    return last == null || ticks - last.at() >= last.pause();
  }

  /**
   * Asks a peer for genesis attestations, and doubles the delay before that peer is asked again.
   * The backoff keeps many peers with empty responses from overloading this node.
   */
  private void askAttestations(PeerConnection connection) {
    asked.merge(
        connection,
        new LastRequest(ticks, FIRST_PAUSE_TICKS),
        (last, first) -> new LastRequest(ticks, Math.min(2 * last.pause(), LONGEST_PAUSE_TICKS)));
    Pins pins = line.pins();
    connection.send(new GenesisMessage.AttestationsRequest(pins.network(), pins.generation()));
  }

  /** Returns the attestations that are new and worth verifying. */
  List<SignedAttestation> news(PeerConnection from, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = attestations.stream().filter(agreement::isNews).toList();
    attestations.stream().filter(agreement::counts).forEach(known -> vouch(from, known));
    for (SignedAttestation offered : attestations) {
      PublicKey governor = offered.attestation().governor();
      if (!line.pins().governors().contains(governor) && unpinned.size() < Committee.MAX_MEMBERS) {
        unpinned.add(governor);
      }
    }
    return news;
  }

  private void vouch(PeerConnection peer, SignedAttestation attestation) {
    if (connections.contains(peer)) {
      vouched
          .computeIfAbsent(peer, key -> new LinkedHashSet<>())
          .add(attestation.attestation().pair());
    }
  }

  /**
   * Adds a peer's attestations to the tally of governors. Returns one result per attestation, which
   * says whether it was counted or rejected.
   */
  List<AttestationTally.Added> count(
      PeerConnection from, List<SignedAttestation> attestations, SignatureVerifier verifier) {
    List<AttestationTally.Added> all = new ArrayList<>();
    for (SignedAttestation attestation : attestations) {
      AttestationTally.Added heard = agreement.with(attestation, verifier);
      agreement = heard.tally();
      if (heard.rejection().isEmpty()) {
        vouch(from, attestation);
      }
      all.add(heard);
    }
    return all;
  }

  /**
   * Starts downloading a genesis once enough governors attest it. Abandons a running download if
   * its genesis no longer has enough attestations.
   */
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
          lenientFormat(
              "the governors attest %s, but upgrade certificates lead to %s",
              agreed.pair(), certified.get()));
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

  /**
   * Returns the attestations of a genesis pair if there are still enough to accept it. The count
   * can fall, because a governor that attests two different genesis pairs is no longer counted.
   */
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
        badPeers.put(from.nodeKey(), why);
        closed(from);
        disconnect(from, why);
        ask(download.get().requests().request(List.copyOf(connections)));
        yield new WrongChunk(from, why);
      }
      case Download.Taken.Kept(Hash hash) -> {
        files.write(hash, chunk.content());
        yield next();
      }
    };
  }

  /** Requests the missing chunks, or assembles the genesis pair if none is missing. */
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
                "the data that the governors attested is not a valid genesis: " + now.pair());
      }
    }
    ask(running.requests().request(List.copyOf(connections)));
    return new Nothing();
  }

  /**
   * Concatenates the stored chunks of a genesis. If a chunk is damaged, marks it as missing and
   * returns empty.
   */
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

  /** Deletes the downloaded chunks, because the genesis is now in the cache. */
  void finished() {
    files.keepOnly(Set.of());
  }

  GenesisFetcher.Progress progress() {
    return GenesisProgress.of(agreement.result(), line.pins().needed(), List.copyOf(unpinned));
  }

  /** Returns the pairs of the pinned generation that enough governors attest, at most two. */
  List<GenesisPairId> attested() {
    return line.certificates().isEmpty()
            && agreement.result() instanceof AttestationTally.Result.Agreed agreed
        ? List.of(agreed.pair())
        : List.of();
  }
}
