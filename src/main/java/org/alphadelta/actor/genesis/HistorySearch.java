package org.alphadelta.actor.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.StateMessage;

/**
 * Gives honest peers the chance to contradict what other peers have claimed. It runs a {@link
 * ChangeSearch} for both chains that this node is about to join, and for the source of every
 * upgrade that it knows only from a certificate.
 *
 * <p>The constants define "answers in time" in docs/trust.md. Their unit is {@link
 * ChunkRequests#TICK_MILLIS}. Later answers are still read, but nothing waits for them.
 */
final class HistorySearch {
  /** The shortest poll. No peer can end it sooner. */
  static final int MIN_TICKS = 10;

  /** How long a poll waits for the configured peers to connect. */
  static final int CONNECT_TICKS = 30;

  /** How long a poll waits for a peer's next page. */
  static final int PAGE_TICKS = 50;

  /** How long a poll waits for peers whose pages add nothing to the trusted history. */
  static final int REPEAT_TICKS = 600;

  /**
   * A poll for the history of a pair.
   *
   * @param configured the number of peers that the operator has configured
   * @param needsPeer whether time stops while no peer is connected
   */
  record Poll(GenesisPair pair, int configured, boolean needsPeer) {}

  private final NodeEnvironment environment;
  private final Map<ChainId, ChangeSearch> chains = new LinkedHashMap<>();

  /** The peers that the poll waits for, with the tick of their last page. */
  private final Map<PeerConnection, Long> awaited = new HashMap<>();

  private Optional<Poll> poll = Optional.empty();
  private boolean everyoneHeard;
  private long ticks;
  private long grownAt;

  HistorySearch(NodeEnvironment environment) {
    this.environment = environment;
  }

  /** Begins a poll, unless the present one is for the same pair. */
  void begin(Poll next, Collection<PeerConnection> peers) {
    if (poll.filter(present -> present.pair().id().equals(next.pair().id())).isEmpty()) {
      poll = Optional.of(next);
      everyoneHeard = false;
      ticks = 0;
      grownAt = 0;
      update(peers);
      peers.forEach(this::opened);
    }
  }

  /** Ends the poll and frees its proofs. */
  void end(Collection<PeerConnection> peers) {
    poll = Optional.empty();
    awaited.clear();
    update(peers);
  }

  /** Starts and ends the searches of single chains, after the certificates have changed. */
  void update(Collection<PeerConnection> peers) {
    Map<ChainId, Committee> wanted = new LinkedHashMap<>();
    environment
        .trust()
        .get()
        .unconfirmed()
        .forEach(upgrade -> wanted.put(upgrade.source().chain(), upgrade.founders()));
    for (ChainKind kind : ChainKind.values()) {
      poll.map(Poll::pair).ifPresent(pair -> wanted.put(pair.id().chain(kind), pair.committee()));
    }
    chains.keySet().retainAll(wanted.keySet());
    wanted.keySet().removeAll(chains.keySet());
    wanted.forEach(
        (chain, founders) -> {
          ChangeSearch search = new ChangeSearch(environment, chain, founders);
          chains.put(chain, search);
          peers.forEach(search::ask);
        });
  }

  void opened(PeerConnection peer) {
    ask(peer);
    if (poll.isPresent() && ticks < CONNECT_TICKS) {
      awaited.put(peer, ticks);
    }
  }

  /** Asks a peer for any changes that it has not shown yet. */
  void ask(PeerConnection peer) {
    chains.values().forEach(search -> search.ask(peer));
  }

  boolean awaits(PeerConnection peer) {
    return chains.values().stream().anyMatch(search -> search.awaits(peer));
  }

  /** Handles a page. Returns the reason if the peer should be dropped. */
  Optional<Rejection> take(PeerConnection from, StateMessage.ChangesResponse page) {
    ChangeSearch search = chains.get(page.chain());
    if (search == null || !search.awaits(from)) {
      return Optional.empty();
    }
    int before = search.longest().changes().size();
    Optional<Rejection> wrong = search.take(from, page.content());
    grownAt = search.longest().changes().size() > before ? ticks : grownAt;
    awaited.replace(from, ticks);
    return wrong;
  }

  /** Returns the proofs for a chain of the polled pair. */
  ChangeSearch.Proofs proofs(ChainId chain) {
    return Objects.requireNonNull(chains.get(chain)).longest();
  }

  /**
   * Advances time by one tick. Returns whether the node may now rely on its history of the polled
   * pair.
   */
  boolean tick(Collection<PeerConnection> peers) {
    if (poll.isEmpty() || (peers.isEmpty() && poll.get().needsPeer())) {
      return false;
    }
    ticks++;
    awaited
        .entrySet()
        .removeIf(one -> !awaits(one.getKey()) || ticks - one.getValue() > PAGE_TICKS);
    everyoneHeard |=
        ticks >= (lacksConfigured(peers) ? CONNECT_TICKS : MIN_TICKS)
            && (awaited.isEmpty() || ticks - grownAt > REPEAT_TICKS);
    boolean known = unknown().isEmpty();
    if (!known && ticks % MIN_TICKS == 0 && environment.trust().get().dispute().isEmpty()) {
      peers.forEach(this::ask);
    }
    return everyoneHeard && known;
  }

  private boolean lacksConfigured(Collection<PeerConnection> peers) {
    return peers.stream()
            .filter(peer -> !peer.inbound() && peer.peerClass() != PeerClass.STRANGER)
            .map(PeerConnection::nodeKey)
            .distinct()
            .count()
        < poll.orElseThrow().configured();
  }

  private Optional<ChainId> unknown() {
    return poll.stream()
        .flatMap(one -> Stream.of(ChainKind.values()).map(one.pair().id()::chain))
        .filter(chain -> environment.trust().get().history(chain).isEmpty())
        .findFirst();
  }

  /** Names what the poll still lacks, for the operator. */
  Optional<String> missing() {
    return unknown()
        .flatMap(
            chain ->
                environment
                    .pins()
                    .block(chain)
                    .map(
                        pin ->
                            lenientFormat(
                                "a peer whose validator changes lead to the pinned block %s of %s",
                                pin.height(), chain)))
        .or(
            () ->
                poll.filter(one -> !everyoneHeard)
                    .map(one -> "its peers' validator changes of " + one.pair().id()));
  }

  void closed(PeerConnection peer) {
    awaited.remove(peer);
    chains.values().forEach(search -> search.closed(peer));
  }
}
