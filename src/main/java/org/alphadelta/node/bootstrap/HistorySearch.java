package org.alphadelta.node.bootstrap;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.StateMessage;

/**
 * Gives honest peers the chance to contradict what other peers have claimed. It runs a {@link
 * ChangeSearch} for both chains that this node is about to join or to catch up on, and for the
 * source of every upgrade that it knows only from a certificate.
 *
 * <p>{@link PollClock} says how long the node waits. Later answers are still read, but nothing
 * waits for them.
 */
final class HistorySearch {

  /**
   * The pair whose history is polled for.
   *
   * @param configured the number of peers that the operator has configured
   * @param needsPeer whether time stops while no peer is connected
   */
  record Subject(GenesisPair pair, int configured, boolean needsPeer) {}

  private final NodeEnvironment environment;
  private final Set<PeerConnection> peers;
  private final Map<ChainId, ChangeSearch> chains = new LinkedHashMap<>();

  /** The polls that block sync waits for. */
  private final List<PollClock> catchUps = new ArrayList<>();

  /** The poll of a joining node. */
  private Optional<PollClock> poll = Optional.empty();

  /** The peers' claims about the blocks of the polled pair. */
  private final Map<ChainId, BlockSupply> supplies = new LinkedHashMap<>();

  HistorySearch(NodeEnvironment environment, Set<PeerConnection> peers) {
    this.peers = peers;
    this.environment = environment;
  }

  /** Begins a poll, unless the present one is for the same pair. */
  void startJoinPoll(Subject next) {
    if (poll.filter(present -> present.pair().id().equals(next.pair().id())).isEmpty()) {
      poll = Optional.of(new PollClock(next, PollClock.MIN_TICKS));
      supplies.clear();
      reconcileChangeSearches();
      peers.forEach(this::onPeerConnected);
    }
  }

  /**
   * Begins the poll for chains that this node has just opened. Their committee may have changed
   * while it was away.
   */
  void startCatchUpPoll(Subject next) {
    if (environment.pins().isBeforePinnedGeneration(next.pair().id())) {
      // No answer would count, and a false own history would make honest peers look like Byzantine
      // nodes.
      environment.trust().markCommitteePollDone(next.pair().id());
      return;
    }
    catchUps.add(new PollClock(next, 0));
    reconcileChangeSearches();
    peers.forEach(this::onPeerConnected);
  }

  boolean isCatchingUp() {
    return !catchUps.isEmpty();
  }

  private Stream<PollClock> activePolls() {
    return Stream.concat(poll.stream(), catchUps.stream());
  }

  /** Ends the poll and frees its proofs. */
  void endJoinPoll() {
    poll = Optional.empty();

    reconcileChangeSearches();
  }

  /** Starts and ends the searches of single chains, after the certificates have changed. */
  void reconcileChangeSearches() {
    Map<ChainId, Committee> wanted = new LinkedHashMap<>();
    environment
        .trust()
        .get()
        .unconfirmedCertificates()
        .forEach(upgrade -> wanted.put(upgrade.source().chain(), upgrade.founders()));
    for (ChainKind kind : ChainKind.values()) {
      activePolls()
          .map(PollClock::pair)
          .forEach(pair -> wanted.put(pair.id().chain(kind), pair.committee()));
    }
    chains.keySet().retainAll(wanted.keySet());
    wanted.keySet().removeAll(chains.keySet());
    wanted.forEach(
        (chain, founders) -> {
          ChangeSearch search = new ChangeSearch(environment, chain, founders);
          chains.put(chain, search);
          peers.forEach(search::requestNextPageIfIdle);
        });
  }

  void onPeerConnected(PeerConnection peer) {
    requestChanges(peer);
    poll.ifPresent(clock -> clock.onRequestSent(peer));
    if (!peer.inbound() || peer.peerClass() != PeerClass.UNTRUSTED) {
      catchUps.forEach(clock -> clock.onRequestSent(peer));
    }
  }

  /** Asks a peer for any changes that it has not shown yet. */
  void requestChanges(PeerConnection peer) {
    chains.values().forEach(search -> search.requestNextPageIfIdle(peer));
  }

  boolean isWaitingFor(PeerConnection peer) {
    return chains.values().stream().anyMatch(search -> search.isWaitingFor(peer));
  }

  /** Handles a page. Returns the reason if the peer should be dropped. */
  Optional<Rejection> onChangesResponse(PeerConnection from, StateMessage.ChangesResponse page) {
    ChangeSearch search = chains.get(page.chain());
    if (search == null || !search.isWaitingFor(from)) {
      return Optional.empty();
    }
    int before = search.longestProofs().changes().size();
    Optional<Rejection> wrong = search.onPage(from, page.content());
    activePolls()
        .forEach(
            clock -> clock.onPageReceived(from, search.longestProofs().changes().size() > before));
    poll.map(PollClock::pair)
        .filter(
            pair -> wrong.isEmpty() && pair.id().chain(page.chain().kind()).equals(page.chain()))
        .ifPresent(pair -> recordBlockSupply(from, page, pair.committee()));
    return wrong;
  }

  private void recordBlockSupply(
      PeerConnection from, StateMessage.ChangesResponse page, Committee founders) {
    List<CommitteeChange> changes = proofs(page.chain()).changes();
    supplies
        .computeIfAbsent(page.chain(), chain -> new BlockSupply())
        .recordClaim(
            from, page.blocksFrom(), changes.isEmpty() ? founders : changes.getLast().next());
  }

  /** Returns whether the claims about either chain of the polled pair pass this test. */
  boolean anyBlockSupplyMatches(Predicate<BlockSupply> test) {
    return supplies.values().stream().anyMatch(test);
  }

  /** Returns whether a node that starts at this block would find no peer with the next one. */
  boolean isNextBlockPruned(Header block) {
    BlockSupply supply = supplies.get(block.chain());
    return supply != null && supply.lacksBlockAfter(block.height());
  }

  /** Returns whether a configured peer that has not answered yet may have the pruned blocks. */
  boolean isWaitingForArchivePeer() {
    return anyBlockSupplyMatches(
        supply ->
            supply.isPruned()
                && poll.filter(
                        clock -> clock.isWaitingForArchivePeer(supply.countConfiguredAnswers()))
                    .isPresent());
  }

  /** Returns the proofs for a chain of the polled pair. */
  ChangeSearch.Proofs proofs(ChainId chain) {
    return Objects.requireNonNull(chains.get(chain)).longestProofs();
  }

  /**
   * Advances time by one tick. Returns whether the node may now rely on its history of the polled
   * pair.
   */
  boolean tick() {
    tickCatchUps();
    if (poll.filter(clock -> clock.tick(peers, this::isWaitingFor)).isEmpty()) {
      return false;
    }
    boolean known = findChainWithoutHistory().isEmpty();
    if (!known && environment.trust().get().findDispute().isEmpty()) {
      chains.values().forEach(search -> search.tick(peers));
    }
    return poll.get().isOver() && known;
  }

  private void tickCatchUps() {
    for (PollClock clock : List.copyOf(catchUps)) {
      clock.tick(peers, this::isWaitingFor);
      if (clock.isOver()) {
        environment.trust().markCommitteePollDone(clock.pair().id());
        catchUps.remove(clock);
        reconcileChangeSearches();
      }
    }
  }

  private Optional<ChainId> findChainWithoutHistory() {
    return poll.stream()
        .flatMap(one -> Stream.of(ChainKind.values()).map(one.pair().id()::chain))
        .filter(chain -> environment.trust().get().longestHistory(chain).isEmpty())
        .findFirst();
  }

  /** Names what the poll still lacks, for the operator. */
  Optional<String> describeMissing() {
    return findChainWithoutHistory()
        .flatMap(
            chain ->
                environment
                    .pins()
                    .pinnedBlock(chain)
                    .map(
                        pin ->
                            lenientFormat(
                                "a peer whose validator changes lead to the pinned block %s of %s",
                                pin.height(), chain)))
        .or(
            () ->
                poll.filter(one -> !one.isOver())
                    .map(one -> "its peers' validator changes of " + one.pair().id()));
  }

  void onPeerDisconnected(PeerConnection peer) {

    chains.values().forEach(search -> search.onPeerDisconnected(peer));
  }
}
