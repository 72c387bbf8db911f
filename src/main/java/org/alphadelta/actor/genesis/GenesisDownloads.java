package org.alphadelta.actor.genesis;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.AttestationTally.Result.Agreed;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.genesis.Download;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisCommand;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.HeapShortage;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.genesis.ChunkFiles;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.PeerClass;

/**
 * Downloads a genesis under each list of chunk hashes that enough governors attest. Old founders'
 * keys can attest the true pair with false lists, and only the complete content tells them apart.
 * The downloads run side by side, each with the peers that offered its list, so a false one cannot
 * hold up the true one.
 *
 * <p>All untrusted peers share one disk budget. Each configured peer or committee member has a few
 * downloads outside it, so that no other peer can keep it from serving.
 */
final class GenesisDownloads {
  /** The disk budget of untrusted peers' downloads, in bytes. It holds two of the largest pairs. */
  private static final long SHARED_BYTES = 4L * Manifest.MAX_SIZE;

  /** With its quota of attestations, one peer can bring at most this many lists to 67 %. */
  private static final int PER_KNOWN_PEER = OfferedAttestations.PER_GOVERNOR * 3 / 2;

  /** A download, and the connections whose files do not match its chunk hashes. */
  private record Attempt(Download<PeerConnection> download, Set<PeerConnection> differing) {}

  private final OfferedAttestations offered;
  private final ChunkFiles files;
  private final long heapBytes;
  private final Map<Hash, Attempt> running = new LinkedHashMap<>();

  /** The reasons why attested subjects cannot be used. */
  private final Map<Hash, String> unusable = new LinkedHashMap<>();

  private Optional<GenesisSearch.Whole> whole = Optional.empty();

  GenesisDownloads(OfferedAttestations offered, ChunkFiles files, long heapBytes) {
    this.offered = offered;
    this.files = files;
    this.heapBytes = heapBytes;
  }

  /** Starts and ends downloads as the tally requires. Returns the genesis once it is verified. */
  Optional<GenesisSearch.Whole> proceed(Collection<PeerConnection> peers) {
    if (whole.isPresent()) {
      return whole;
    }
    Map<Hash, Agreed> agreed = offered.tally().agreed();
    Set<Hash> before = Set.copyOf(running.keySet());
    Map<Hash, Agreed> admitted = admit(agreed, peers);
    running.keySet().retainAll(admitted.keySet());
    unusable.keySet().retainAll(agreed.keySet());
    admitted.forEach(this::advance);
    if (!running.keySet().equals(before)) {
      deleteOtherChunks();
    }
    request(peers, ChunkRequests::request);
    return whole;
  }

  /** Returns the downloads that have room. The smallest go first, so huge lies displace nothing. */
  private Map<Hash, Agreed> admit(Map<Hash, Agreed> agreed, Collection<PeerConnection> peers) {
    Set<Hash> reserved =
        peers.stream()
            .filter(peer -> peer.peerClass() != PeerClass.UNTRUSTED)
            .flatMap(
                peer ->
                    offered.mostAttested(peer).filter(agreed::containsKey).limit(PER_KNOWN_PEER))
            .collect(Collectors.toSet());
    List<Map.Entry<Hash, Agreed>> usable =
        agreed.entrySet().stream()
            .filter(one -> !unusable.containsKey(one.getKey()))
            .sorted(Comparator.comparingLong(one -> one.getValue().size()))
            .toList();
    Map<Hash, Agreed> admitted = new LinkedHashMap<>();
    long freeBytes = SHARED_BYTES;
    for (Map.Entry<Hash, Agreed> one : usable) {
      long bytes = reserved.contains(one.getKey()) ? 0 : mostBytes(one.getValue());
      if (bytes <= freeBytes) {
        freeBytes -= bytes;
        admitted.put(one.getKey(), one.getValue());
      }
    }
    return admitted;
  }

  /** Counts whole chunks, because the attested size may be a lie too. */
  private static long mostBytes(Agreed agreed) {
    return (long) Manifest.CHUNK_BYTES
        * (agreed.alpha().chunks().size() + agreed.delta().chunks().size());
  }

  private void advance(Hash subject, Agreed agreed) {
    if (whole.isPresent()) {
      return;
    }
    Optional<HeapShortage> shortage = HeapShortage.of(agreed.size(), heapBytes);
    if (shortage.isPresent()) {
      refuse(subject, agreed, shortage.get().sentence());
      return;
    }
    Download<PeerConnection> download =
        running.computeIfAbsent(subject, key -> start(subject, agreed)).download();
    if (download.requests().complete()) {
      Optional<Bytes> alpha = join(download, ChainKind.ALPHA);
      Optional<Bytes> delta = join(download, ChainKind.DELTA);
      if (alpha.isPresent() && delta.isPresent()) {
        verify(subject, agreed, alpha.get(), delta.get());
      }
    }
  }

  private Attempt start(Hash subject, Agreed agreed) {
    return new Attempt(
        new Download<>(
            agreed,
            peer -> offered.subjects(peer).contains(subject),
            chunk -> files.read(chunk).isPresent()),
        new HashSet<>());
  }

  private void verify(Hash subject, Agreed agreed, Bytes alpha, Bytes delta) {
    if (Genesis.CODEC.decode(alpha) instanceof Decoded.Ok<Genesis> first
        && Genesis.CODEC.decode(delta) instanceof Decoded.Ok<Genesis> second) {
      GenesisPair pair = new GenesisPair(first.value(), second.value());
      GenesisState.checkAccepted(new GenesisCommand.Accept(pair, agreed, offered.pins()))
          .ifPresentOrElse(
              why -> refuse(subject, agreed, why.sentence()),
              () -> whole = Optional.of(new GenesisSearch.Whole(pair, agreed)));
    } else {
      refuse(subject, agreed, "they are not a genesis");
    }
  }

  private void refuse(Hash subject, Agreed agreed, String why) {
    String sentence = "cannot use the files attested as " + agreed.pair() + ": " + why;
    LogCode.GENESIS_ATTESTATION_IGNORED.log("{}", sentence);
    running.remove(subject);
    unusable.put(subject, sentence);
  }

  /** Returns a reason if some subjects have reached the threshold, and none of them can be used. */
  Optional<String> obstacle() {
    return whole.isEmpty() && unusable.keySet().containsAll(offered.tally().agreed().keySet())
        ? unusable.values().stream().findFirst()
        : Optional.empty();
  }

  private void deleteOtherChunks() {
    files.keepOnly(
        running.values().stream()
            .map(attempt -> attempt.download().agreed())
            .flatMap(one -> Stream.of(one.alpha(), one.delta()))
            .flatMap(manifest -> manifest.chunks().stream())
            .collect(Collectors.toSet()));
  }

  /** Advances the timeouts by one tick, and repeats overdue requests. */
  void tick(Collection<PeerConnection> peers) {
    request(peers, ChunkRequests::tick);
  }

  /** Sends the requests that the running downloads have room for. */
  void request(Collection<PeerConnection> peers) {
    request(peers, ChunkRequests::request);
  }

  private interface Schedule {
    List<ChunkRequests.Request<PeerConnection, Download.Piece>> next(
        ChunkRequests<PeerConnection, Download.Piece> requests, List<PeerConnection> peers);
  }

  private void request(Collection<PeerConnection> peers, Schedule schedule) {
    if (whole.isPresent()) {
      return;
    }
    SetMultimap<Hash, PeerConnection> offering = LinkedHashMultimap.create();
    peers.forEach(
        peer ->
            (running.size() > 1 ? offered.subjects(peer) : running.keySet())
                .forEach(subject -> offering.put(subject, peer)));
    running.forEach(
        (subject, attempt) -> {
          List<PeerConnection> sources =
              List.copyOf(Sets.difference(offering.get(subject), attempt.differing()));
          GenesisPairId pair = attempt.download().agreed().pair();
          for (var request : schedule.next(attempt.download().requests(), sources)) {
            Download.Piece piece = request.piece();
            request
                .peer()
                .send(new GenesisMessage.GenesisChunkRequest(pair, piece.kind(), piece.index()));
          }
        });
  }

  void closed(PeerConnection connection) {
    for (Attempt attempt : running.values()) {
      attempt.download().requests().forget(connection);
      attempt.differing().remove(connection);
    }
  }

  /**
   * Stores a chunk for the downloads that it fits. Returns a rejection only if it contradicts the
   * one list of hashes that its sender offered. In any other mismatch, the list may be the lie.
   */
  Optional<Rejection> take(PeerConnection from, Download.Chunk chunk) {
    for (Map.Entry<Hash, Attempt> entry : running.entrySet()) {
      switch (entry.getValue().download().take(from, chunk)) {
        case Download.Taken.Ignored ignored -> {}
        case Download.Taken.Kept(Hash hash) -> files.write(hash, chunk.content());
        case Download.Taken.Wrong(Rejection why) -> {
          if (offered.subjects(from).equals(Set.of(entry.getKey()))) {
            return Optional.of(why);
          }
          entry.getValue().differing().add(from);
          LogCode.PEER_BAD_DATA.log(
              "{} has other genesis files, and is not asked for these again: {}",
              from.address(),
              why.sentence());
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Concatenates the stored chunks of a genesis. If a chunk is damaged, marks it as missing and
   * returns empty.
   */
  private Optional<Bytes> join(Download<PeerConnection> download, ChainKind kind) {
    List<Bytes> parts = new ArrayList<>();
    List<Hash> chunks = download.agreed().manifest(kind).chunks();
    for (int i = 0; i < chunks.size(); i++) {
      Optional<Bytes> part = files.read(chunks.get(i));
      part.ifPresent(parts::add);
      if (part.isEmpty()) {
        download.requests().lost(new Download.Piece(kind, i));
      }
    }
    return parts.size() == chunks.size() ? Optional.of(Bytes.join(parts)) : Optional.empty();
  }
}
