package org.alphadelta.node.bootstrap;

import com.google.common.collect.Iterables;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.ChunkRequests;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.StateFiles;

/**
 * Downloads one Merkle tree of chain state from peers: first its outline (the list of its chunks),
 * then the chunks. The outline is verified against the root hash, and each chunk against the
 * outline. Everything is stored on arrival, so the download resumes after a restart.
 *
 * <p>A tree can be split into chunks in many ways. If a peer supplies an unusual outline, no other
 * peer has the matching chunks, and that peer can slow the download. So while progress is slow,
 * other peers are asked for their outlines, round-robin.
 *
 * <p>If the outline has sections, their outlines are fetched first, like chunks. The download then
 * completes and verifies one section at a time, so its memory does not grow with the tree.
 */
final class StateDownload {
  /**
   * A download counts as slow if it receives fewer bytes than this in {@link #PERIOD_TICKS} ticks.
   * That is about 400 KB/s.
   */
  static final int LITTLE_BYTES = 2 << 20;

  static final int PERIOD_TICKS = 50;

  /**
   * The number of peers that are asked for their outline (their list of the tree's chunks) after a
   * period of slow progress.
   */
  private static final int ASKED_AT_ONCE = 4;

  /**
   * The number of ticks after which a download gives peers that it had excluded as slow another
   * chance. They may be the only peers that have the state tree.
   */
  private static final int FORGIVEN_TICKS = 6 * PERIOD_TICKS;

  /** The number of node keys that a download remembers. A peer can have any number of them. */
  private static final int MAX_REMEMBERED = 2_048;

  /** The number of chunks from an earlier run that are verified per timer tick. */
  private static final int CHUNKS_PER_TICK = 16;

  /** Limits what a download uses and stores. It sees only data that matches the tree's root. */
  interface Admission {
    Admission ALL = new Admission() {};

    /** Returns whether to send no request now. */
    default boolean isPaused() {
      return false;
    }

    /** Returns whether chunks may be verified on all cores. */
    default boolean isUrgent() {
      return true;
    }

    /** Returns whether to use an outline. If not, its sender is not asked again. */
    default boolean tryAdmitOutline(StateOutline outline) {
      return true;
    }

    /**
     * Returns whether to store a chunk. If not, the caller must end the download.
     *
     * @param treeBytes the size of the tree's stored chunks, including this one
     */
    default boolean tryAdmitChunk(StatePart part, StateChunk chunk, long treeBytes) {
      return true;
    }
  }

  private final Admission admission;

  /** A live view of the peers that may be asked. */
  private final Set<PeerConnection> connected;

  /** The peers whose outline was not admitted. */
  private final Set<PeerConnection> excluded = new HashSet<>();

  private final StateFiles files;
  private final Hash tree;
  private Optional<StateOutline> outline;

  /** The outline whose parts are being fetched: that of the tree, and then that of each section. */
  private StateOutline current = new StateOutline(List.of());

  /** The sections that follow {@link #current}. */
  private final Deque<StatePart> sections = new ArrayDeque<>();

  private Map<Hash, StatePart> parts = Map.of();
  private ChunkRequests<PeerConnection, Hash> requests;
  private final Set<PeerConnection> askedForAnother = new HashSet<>();

  /**
   * The node keys of the peers that sent the outline (list of chunks) that this download uses. The
   * download switches to another outline only when progress is slow, so these peers are then added
   * to {@link #slow}.
   */
  private final Set<PublicKey> agreeing = new HashSet<>();

  private final Set<PublicKey> slow = new HashSet<>();

  private final Set<StatePart> proven = new HashSet<>();

  private boolean refused;
  private long treeBytes;
  private long arrived;
  private long arrivedBefore;
  private int ticks;
  private int turn;
  private int replacedOutlines;

  StateDownload(StateFiles files, Hash tree, Set<PeerConnection> connected, Admission admission) {
    this.connected = connected;
    this.admission = admission;
    this.files = files;
    this.tree = tree;
    this.outline = files.readOutline(tree).filter(admission::tryAdmitOutline);
    this.requests = restartFromRootOutline();
  }

  /** Returns the requests for the tree's outline if that is unknown, and else for its parts. */
  private ChunkRequests<PeerConnection, Hash> restartFromRootOutline() {
    sections.clear();
    outline.ifPresent(
        all -> all.parts().stream().filter(StatePart::isSection).forEach(sections::add));
    return outline
        .map(this::switchToOutline)
        .orElseGet(() -> new ChunkRequests<>(List.of(tree), peer -> false));
  }

  /** Turns to an outline, and returns the requests for its missing parts. */
  private ChunkRequests<PeerConnection, Hash> switchToOutline(StateOutline next) {
    current = next;
    proven.clear();
    treeBytes = storedBytes();
    parts =
        files.findMissingParts(next).stream()
            .collect(
                Collectors.toMap(
                    StatePart::storageHash, part -> part, (one, same) -> one, HashMap::new));
    return new ChunkRequests<>(parts.keySet(), peer -> false);
  }

  private long storedBytes() {
    return current.parts().stream().mapToLong(files::chunkFileBytes).sum();
  }

  /** Advances time by {@link ChunkRequests#TICK_MILLIS} and requests missing data. */
  void tick() {
    List<PeerConnection> peers = usablePeers();
    if (!sections.isEmpty() && verifyNextChunks()) {
      requests =
          files
              .readSection(sections.remove())
              .map(this::switchToOutline)
              .orElseGet(this::restartFromRootOutline);
    }
    if (++ticks % PERIOD_TICKS == 0) {
      if (outline.isPresent()
          && partsIfComplete().isEmpty()
          && arrived - arrivedBefore < LITTLE_BYTES) {
        requestOtherOutlines(peers);
      }
      arrivedBefore = arrived;
    }
    sendRequests(requests.tickTimeoutsAndAssignChunks(peers));
  }

  private List<PeerConnection> usablePeers() {
    return admission.isPaused()
        ? List.of()
        : connected.stream().filter(peer -> !excluded.contains(peer)).toList();
  }

  boolean hasOutline() {
    return outline.isPresent();
  }

  /**
   * Asks more peers for their outline (their list of the tree's chunks). No peer is asked twice
   * before all others have been asked.
   */
  private void requestOtherOutlines(Collection<PeerConnection> peers) {
    if (agreeing.size() + slow.size() > MAX_REMEMBERED) {
      agreeing.clear();
      slow.clear();
    }
    List<PeerConnection> others =
        peers.stream()
            .filter(
                peer ->
                    !agreeing.contains(peer.nodeKey())
                        && !askedForAnother.contains(peer)
                        && !slow.contains(peer.nodeKey()))
            .toList();
    if (others.isEmpty() || ticks >= FORGIVEN_TICKS) {
      slow.clear();
    }
    for (int i = 0; i < Math.min(ASKED_AT_ONCE, others.size()); i++) {
      PeerConnection next = others.get(Math.floorMod(turn++, others.size()));
      askedForAnother.add(next);
      next.send(new StateMessage.OutlineRequest(tree));
    }
  }

  private void sendRequests(List<ChunkRequests.Request<PeerConnection, Hash>> now) {
    now.forEach(
        request ->
            request
                .peer()
                .send(
                    outline.isEmpty()
                        ? new StateMessage.OutlineRequest(tree)
                        : new StateMessage.ChunkRequest(tree, request.piece())));
  }

  boolean hasRoot(Hash root) {
    return tree.equals(root);
  }

  /** Returns the bytes of the chunks that this download has stored, or found intact on disk. */
  long progressBytes() {
    return arrived;
  }

  int replacedOutlineCount() {
    return replacedOutlines;
  }

  void onPeerDisconnected(PeerConnection connection) {
    askedForAnother.remove(connection);
    excluded.remove(connection);
    requests.forget(connection);
  }

  /**
   * Returns empty until all chunks are stored. Then it returns the chunks that may still need to be
   * verified, which are all of them unless the tree has sections.
   */
  Optional<List<StatePart>> partsIfComplete() {
    return outline
        .filter(all -> requests.isComplete() && sections.isEmpty())
        .map(all -> current.parts());
  }

  /**
   * Reads the stored chunk of a part. If its file is damaged or holds other content, deletes the
   * file, requests the chunk again and returns empty.
   */
  Optional<StateChunk> readChunkOrRefetch(StatePart part) {
    Optional<StateChunk> chunk =
        files
            .readChunk(part)
            .filter(one -> verifyChunkPosition(part, one).isEmpty() || one.hashesTo(part.hash()));
    if (chunk.isEmpty()) {
      files.deleteChunk(part);
      treeBytes = storedBytes();
      proven.remove(part);
      parts.put(part.hash(), part);
      requests.markMissing(part.hash());
    }
    return chunk;
  }

  /**
   * Checks that a {@link #readChunkOrRefetch} chunk belongs where the tree has it, and returns the
   * reason if it does not. The tree is then invalid. The check is skipped only if this download has
   * already verified the same part. Having verified the same hash is not enough, because a forged
   * tree can use one hash at two positions.
   */
  Optional<Rejection> verifyChunkPosition(StatePart part, StateChunk stored) {
    if (!proven.contains(part)
        && part.check(stored) instanceof StatePart.Content.Wrong(Rejection why)) {
      return Optional.of(why);
    }
    proven.add(part);
    return Optional.empty();
  }

  /**
   * Verifies a few chunks that an earlier download has left, once no chunk is missing. Returns
   * whether the whole tree is stored and verified.
   */
  boolean verifyNextChunksIfDownloaded() {
    return partsIfComplete().isPresent() && verifyNextChunks();
  }

  private boolean verifyNextChunks() {
    if (!requests.isComplete()) {
      return false;
    }
    List<StatePart> unproven =
        current.parts().stream()
            .filter(part -> !part.isSection() && !proven.contains(part))
            .toList();
    for (StatePart part : Iterables.limit(unproven, CHUNKS_PER_TICK)) {
      if (readChunkOrRefetch(part)
          .filter(chunk -> verifyChunkPosition(part, chunk).isEmpty())
          .isEmpty()) {
        return false;
      }
      arrived += files.chunkFileBytes(part);
    }
    return unproven.size() <= CHUNKS_PER_TICK;
  }

  /** Returns whether this download has verified a part's chunk in its place, and stored it. */
  boolean isProven(StatePart part) {
    return proven.contains(part);
  }

  /** Returns the part with this hash, if its chunk is urgent and this peer was asked for it. */
  Optional<StatePart> findUrgentRequestedPart(PeerConnection from, Hash part) {
    return Optional.ofNullable(parts.get(part))
        .filter(
            known ->
                admission.isUrgent()
                    && !known.isSection()
                    && requests.hasUnansweredRequest(from, part));
  }

  /**
   * Handles a response and requests more data. Returns the reason if the response is invalid and
   * the peer should be dropped.
   */
  Optional<Rejection> onResponse(PeerConnection from, StateAnswer answer) {
    Optional<Rejection> wrong =
        switch (answer) {
          case StateAnswer.Outline response when outline.isEmpty() ->
              tryAcceptResponse(from, tree, response.content())
                  ? onOutline(from, response.content())
                  : Optional.empty();
          case StateAnswer.Outline response ->
              askedForAnother.remove(from)
                      && !response.content().isEmpty()
                      && partsIfComplete().isEmpty()
                  ? onOutline(from, response.content())
                  : Optional.empty();
          case StateAnswer.Chunk response ->
              outline.isPresent() && tryAcceptResponse(from, response.part(), response.content())
                  ? onChunk(from, response)
                  : Optional.empty();
        };
    if (!refused && wrong.isEmpty()) {
      sendRequests(requests.assignChunksToPeers(usablePeers()));
    }
    return wrong;
  }

  private boolean tryAcceptResponse(PeerConnection from, Hash piece, Bytes content) {
    if (!requests.hasUnansweredRequest(from, piece)) {
      return false;
    }
    if (content.isEmpty()) {
      requests.onChunkUnavailable(from, piece);
    }
    return !content.isEmpty();
  }

  private Optional<Rejection> onOutline(PeerConnection from, Bytes content) {
    if (!(StateOutline.CODEC.decode(content) instanceof Decoded.Ok<StateOutline>(StateOutline all))
        || !all.matches(tree)) {
      return Optional.of(
          Rejection.of(
              "state-wrong-outline",
              "a malformed outline or the outline of another tree",
              "the outline of the tree with root " + tree.brief()));
    }
    if (outline.filter(all::equals).isPresent()) {
      agreeing.add(from.nodeKey());
      return Optional.empty();
    }
    if (!admission.tryAdmitOutline(all)) {
      excluded.add(from);
      requests.forget(from);
      return Optional.empty();
    }
    files.write(all);
    replacedOutlines += outline.isPresent() ? 1 : 0;
    askedForAnother.clear();
    outline = Optional.of(all);
    slow.addAll(agreeing);
    agreeing.clear();
    agreeing.add(from.nodeKey());
    ticks = 0;
    requests = restartFromRootOutline();
    return Optional.empty();
  }

  private Optional<Rejection> onChunk(PeerConnection from, StateAnswer.Chunk response) {
    StatePart part = Objects.requireNonNull(parts.get(response.part()));
    if (part.isSection()) {
      // A misfit proves nothing against its sender, because the outline's author chose the name.
      if (part.decodeOutline(response.content()).isEmpty()) {
        requests.onChunkUnavailable(from, part.storageHash());
      } else if (requests.recordDelivery(from, part.storageHash())) {
        files.writeEncoded(part, response.content());
        arrived += response.content().length();
      }
      return Optional.empty();
    }
    return switch (response.verify(part)) {
      case StateAnswer.Verdict.Forged forged -> Optional.of(forged.why());
      case StateAnswer.Verdict.Genuine genuine -> {
        if (requests.recordDelivery(from, response.part())) {
          storeIfAdmitted(genuine, response.content());
        }
        yield Optional.empty();
      }
    };
  }

  private void storeIfAdmitted(StateAnswer.Verdict.Genuine verified, Bytes content) {
    treeBytes += content.length();
    refused |= !admission.tryAdmitChunk(verified.part(), verified.chunk(), treeBytes);
    if (!refused) {
      files.writeEncoded(verified.part(), content);
      if (verified.inPlace()) {
        proven.add(verified.part());
      }
      arrived += content.length();
    }
  }
}
