package org.alphadelta.actor.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.genesis.Download;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Succession;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;

/**
 * Finds and downloads a genesis from peers. It counts attestations, which any peer may relay. Once
 * enough governors attest the same genesis, it downloads that genesis in chunks, preferring the
 * peers that relayed those attestations. Chunks are stored as they arrive, so the download resumes
 * after a restart.
 *
 * <p>No attestation ends the search with an error, because keys that have left may have signed it.
 * The search goes on, and {@link #progress} says what is in the way.
 */
final class GenesisSearch {
  /** The result of handling one message or timer tick in the search for a genesis. */
  sealed interface Found {}

  /** The search for a genesis has no result yet and continues. */
  record Nothing() implements Found {}

  /** The attested genesis pair has been downloaded and verified. */
  record Whole(GenesisPair pair, AttestationTally.Result.Agreed agreed) implements Found {}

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
   * genesis chunk or attestation.
   */
  static final int MAX_BAD_PEERS = 4_096;

  private final ChunkFiles files;
  private final long heapBytes;
  private final Set<PeerConnection> connections = new LinkedHashSet<>();
  private final Map<PeerConnection, LastRequest> asked = new HashMap<>();

  private final BoundedMap<PublicKey, Rejection> badPeers = new BoundedMap<>(MAX_BAD_PEERS);

  private final SortedSet<PublicKey> unpinned = new TreeSet<>();

  /** The time of the last request to a peer and the backoff until the next request, in ticks. */
  private record LastRequest(long at, long pause) {}

  /**
   * The certificates of the successive upgrades that lead from the genesis that the operator trusts
   * to the genesis that is being searched for.
   */
  private Succession line;

  /** The attestations of the pinned generation. */
  private OfferedAttestations pinned;

  /** The attestations of the generation that is being searched for, which may be the pinned one. */
  private OfferedAttestations wanted;

  private GenesisDownloads downloads;
  private long ticks;

  /** Creates a search. {@code heapBytes} is the maximum heap size of this process. */
  GenesisSearch(Pins pins, ChunkFiles files, long heapBytes) {
    this.line = new Succession(pins, List.of());
    this.files = files;
    this.heapBytes = heapBytes;
    this.pinned = new OfferedAttestations(pins);
    this.wanted = pinned;
    this.downloads = new GenesisDownloads(wanted, files, heapBytes);
  }

  /**
   * Restarts the search for a genesis.
   *
   * @param to the certificates of successive upgrades; the search is for the genesis that the last
   *     upgrade created, or for the one that the operator trusts if there are no upgrades
   */
  void begin(Succession to) {
    line = to;
    if (!line.pinned().equals(pinned.pins())) {
      pinned = new OfferedAttestations(line.pinned());
    }
    wanted = line.certificates().isEmpty() ? pinned : new OfferedAttestations(line.pins());
    downloads = new GenesisDownloads(wanted, files, heapBytes);
    asked.clear();
    unpinned.clear();
    connections.forEach(this::ask);
  }

  /** Without a pinned genesis, the certificates may start at a false one, so its rivals matter. */
  private List<OfferedAttestations> tallied() {
    return line.certificates().isEmpty() || pinned.pins().genesis().isPresent()
        ? List.of(wanted)
        : List.of(pinned, wanted);
  }

  void opened(PeerConnection connection) {
    Optional<Rejection> lied = badPeers.get(connection.nodeKey());
    if (lied.isPresent()) {
      disconnect(connection, lied.get());
      return;
    }
    connections.add(connection);
    ask(connection);
    downloads.request(connections);
  }

  /**
   * Asks a peer for upgrade certificates and then for genesis attestations. Certificates come
   * first, so that this node learns of an upgrade before it downloads an outdated genesis.
   * Certificates of already known upgrades are requested too, in order to detect conflicting ones.
   */
  private void ask(PeerConnection connection) {
    tallied().forEach(offered -> offered.opened(connection));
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
    pinned.closed(connection);
    wanted.closed(connection);
    downloads.closed(connection);
  }

  /** Advances time by {@link ChunkRequests#TICK_MILLIS} and repeats overdue requests. */
  Found tick() {
    ticks++;
    downloads.tick(connections);
    connections.stream().filter(this::isDue).toList().forEach(this::askAttestations);
    return proceed();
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
    for (OfferedAttestations offered : tallied()) {
      Pins pins = offered.pins();
      connection.send(new GenesisMessage.AttestationsRequest(pins.network(), pins.generation()));
    }
  }

  /** Returns the attestations that are new and worth verifying. */
  List<SignedAttestation> news(PeerConnection from, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = new ArrayList<>();
    for (SignedAttestation offered : attestations) {
      if (tallied().stream().anyMatch(tally -> tally.offer(from, offered))) {
        news.add(offered);
      }
      PublicKey governor = offered.attestation().governor();
      if (wanted.pins().areOf(offered.attestation().pair())
          && !wanted.pins().governors().contains(governor)
          && unpinned.size() < Committee.MAX_MEMBERS) {
        unpinned.add(governor);
      }
    }
    return news;
  }

  /**
   * Adds a peer's attestations to the tally of governors. Returns one result per attestation within
   * the peer's quota. A peer that sends a forged one is banned.
   */
  List<AttestationTally.Added> count(
      PeerConnection from, List<SignedAttestation> attestations, SignatureVerifier verifier) {
    List<AttestationTally.Added> all = new ArrayList<>();
    for (SignedAttestation attestation : attestations) {
      tallied().forEach(offered -> offered.count(from, attestation, verifier).ifPresent(all::add));
    }
    all.stream()
        .flatMap(added -> added.rejection().stream())
        .findFirst()
        .ifPresent(why -> ban(from, why));
    return all;
  }

  private void ban(PeerConnection liar, Rejection why) {
    badPeers.put(liar.nodeKey(), why);
    closed(liar);
    disconnect(liar, why);
  }

  /** Downloads the genesis that enough governors attest. Waits if they attest two pairs. */
  Found proceed() {
    if (isDisputed()) {
      downloads = new GenesisDownloads(wanted, files, heapBytes);
      return new Nothing();
    }
    return downloads.proceed(connections).map(Found.class::cast).orElseGet(Nothing::new);
  }

  private boolean isDisputed() {
    return wanted.attested().size() > 1;
  }

  Found take(PeerConnection from, GenesisMessage.GenesisChunk chunk) {
    Download.Piece piece = new Download.Piece(chunk.chain(), chunk.index());
    Optional<Rejection> lie =
        downloads.take(from, new Download.Chunk(chunk.alpha(), piece, chunk.content()));
    if (lie.isEmpty()) {
      return proceed();
    }
    ban(from, lie.get());
    downloads.request(connections);
    return new WrongChunk(from, lie.get());
  }

  /** Deletes the downloaded chunks, because the genesis is now in the cache. */
  void finished() {
    downloads = new GenesisDownloads(wanted, files, heapBytes);
    files.keepOnly(Set.of());
  }

  GenesisFetcher.Progress progress() {
    AttestationTally.Result result =
        isDisputed()
            ? new AttestationTally.Result.Disputed(wanted.attested())
            : wanted.tally().result();
    return downloads
        .obstacle()
        .map(why -> GenesisProgress.blocked(wanted.pins(), why))
        .orElseGet(() -> GenesisProgress.of(result, wanted.pins(), List.copyOf(unpinned)));
  }

  /** Returns the pairs of the pinned generation that enough governors attest, at most two. */
  List<GenesisPairId> attested() {
    return pinned.attested();
  }
}
