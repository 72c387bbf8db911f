package org.alphadelta.actor.genesis;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.wire.StateMessage;

/**
 * The download of one tree of state, first its outline, then its chunks, from any peers. The tree's
 * root proves the outline, and that proves each chunk. All of them are stored as they come, so that
 * a download after a restart asks only for what is missing.
 *
 * <p>One tree has many outlines, and peers have the chunks of one of them: whoever gives another
 * one is the only source, and sets the pace. So while little arrives, the peers are asked for
 * theirs in turn.
 */
final class StateDownload {
  /** Less than so many bytes in a period is little: 400 KB a second. */
  static final int LITTLE_BYTES = 2 << 20;

  static final int PERIOD_TICKS = 50;

  /** Peers that are asked for their outline after one period. */
  private static final int ASKED_AT_ONCE = 4;

  /** After so long with one outline all are asked again: the rest may not have the tree at all. */
  private static final int FORGIVEN_TICKS = 6 * PERIOD_TICKS;

  private final StateFiles files;
  private final Hash tree;
  private Optional<StateOutline> outline;
  private Map<Hash, StatePart> parts = Map.of();
  private ChunkRequests<PeerConnection, Hash> requests;
  private final Set<PeerConnection> askedForAnother = new HashSet<>();

  /** Peers that have the outline in use, and those whose own one was replaced. */
  private final Set<PublicKey> agreeing = new HashSet<>();

  private final Set<PublicKey> slow = new HashSet<>();

  private final Set<StatePart> proven = new HashSet<>();

  private long arrived;
  private long arrivedBefore;
  private int ticks;
  private int turn;

  StateDownload(StateFiles files, Hash tree) {
    this.files = files;
    this.tree = tree;
    this.outline = files.outline(tree);
    this.requests = requests();
  }

  /** Of the outline first, and then of the missing parts. */
  private ChunkRequests<PeerConnection, Hash> requests() {
    parts =
        outline.stream()
            .flatMap(all -> files.missing(all).stream())
            .collect(
                Collectors.toMap(StatePart::hash, part -> part, (one, same) -> one, HashMap::new));
    return new ChunkRequests<>(outline.isPresent() ? parts.keySet() : List.of(tree), peer -> false);
  }

  /**
   * Advances time by {@link ChunkRequests#TICK_MILLIS} and asks these peers for what is missing.
   */
  void tick(Collection<PeerConnection> peers) {
    if (++ticks % PERIOD_TICKS == 0) {
      if (outline.isPresent() && !requests.complete() && arrived - arrivedBefore < LITTLE_BYTES) {
        askForAnother(peers);
      }
      arrivedBefore = arrived;
    }
    ask(requests.tick(List.copyOf(peers)));
  }

  /** Nobody gets a second turn before all others had theirs. */
  private void askForAnother(Collection<PeerConnection> peers) {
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

  private void ask(List<ChunkRequests.Request<PeerConnection, Hash>> now) {
    now.forEach(
        request ->
            request
                .peer()
                .send(
                    outline.isEmpty()
                        ? new StateMessage.OutlineRequest(tree)
                        : new StateMessage.ChunkRequest(tree, request.piece())));
  }

  boolean isOf(Hash root) {
    return tree.equals(root);
  }

  /** Bytes of all chunks that it has stored. */
  long arrived() {
    return arrived;
  }

  void closed(PeerConnection connection) {
    askedForAnother.remove(connection);
    requests.forget(connection);
  }

  /** Every part, once all chunks are here. */
  Optional<StateOutline> complete() {
    return outline.filter(all -> requests.complete());
  }

  /**
   * Why a stored chunk is not that of a part. What this download proved for the very part is not
   * hashed again; two parts of a forged tree can have one hash, and its entries belong below one of
   * them.
   */
  Optional<Rejection> mismatch(StatePart part, StateChunk stored) {
    return !proven.contains(part)
            && part.check(stored) instanceof StatePart.Content.Wrong(Rejection why)
        ? Optional.of(why)
        : Optional.empty();
  }

  /** A stored chunk turned out to be damaged. */
  void lost(StatePart part) {
    files.remove(part);
    proven.remove(part);
    parts.put(part.hash(), part);
    requests.lost(part.hash());
  }

  /** Takes an answer, and asks for more; returns why the peer is not to be asked again, if so. */
  Optional<Rejection> take(
      PeerConnection from, StateMessage answer, Collection<PeerConnection> peers) {
    Optional<Rejection> wrong =
        switch (answer) {
          case StateMessage.OutlineResponse response when outline.isEmpty() ->
              isWanted(from, tree, response.content())
                  ? outline(from, response.content())
                  : Optional.empty();
          case StateMessage.OutlineResponse response ->
              askedForAnother.remove(from) && !response.content().isEmpty() && !requests.complete()
                  ? outline(from, response.content())
                  : Optional.empty();
          case StateMessage.ChunkResponse response when outline.isPresent() ->
              isWanted(from, response.part(), response.content())
                  ? chunk(from, response.part(), response.content())
                  : Optional.empty();
          case StateMessage other -> Optional.empty();
        };
    if (wrong.isPresent()) {
      requests.forget(from);
    }
    ask(requests.request(peers.stream().filter(p -> wrong.isEmpty() || !p.equals(from)).toList()));
    return wrong;
  }

  private boolean isWanted(PeerConnection from, Hash piece, Bytes content) {
    if (!requests.expects(from, piece)) {
      return false;
    }
    if (content.isEmpty()) {
      requests.lacks(from, piece);
    }
    return !content.isEmpty();
  }

  private Optional<Rejection> outline(PeerConnection from, Bytes content) {
    if (!(StateOutline.CODEC.decode(content) instanceof Decoded.Ok<StateOutline>(StateOutline all))
        || !all.isOf(tree)) {
      return Optional.of(
          Rejection.of(
              "state-wrong-outline",
              "an outline of another tree",
              "the one with root " + tree.brief()));
    }
    if (outline.filter(all::equals).isPresent()) {
      agreeing.add(from.nodeKey());
      return Optional.empty();
    }
    files.write(all);
    askedForAnother.clear();
    proven.clear();
    outline = Optional.of(all);
    slow.addAll(agreeing);
    agreeing.clear();
    agreeing.add(from.nodeKey());
    ticks = 0;
    requests = requests();
    return Optional.empty();
  }

  private Optional<Rejection> chunk(PeerConnection from, Hash hash, Bytes content) {
    StatePart part = Objects.requireNonNull(parts.get(hash));
    return switch (StateChunk.CODEC.decode(content)) {
      case Decoded.Malformed<StateChunk>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<StateChunk>(StateChunk chunk) ->
          switch (part.check(chunk)) {
            case StatePart.Content.Wrong(Rejection why) -> Optional.of(why);
            case StatePart.Content.Right right -> {
              if (requests.delivered(from, hash)) {
                files.write(part, chunk);
                proven.add(part);
                arrived += content.length();
              }
              yield Optional.empty();
            }
          };
    };
  }
}
