package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.protocol.genesis.PairStatus;

/**
 * Tracks the chain pairs (an Alpha and a Delta chain each) that this node has open. After an
 * upgrade there are several. It records which pair is the current one, and which pairs this
 * validator has left.
 */
final class OpenPairs {
  private record OpenPair(GenesisPairId id, ActorRef<ChainPair.Command> ref, boolean closed) {}

  private final Map<GenesisPairId, OpenPair> pairs = new LinkedHashMap<>();
  private final Map<GenesisPairId, ChainPair.LeaveAlpha> retired = new LinkedHashMap<>();
  private final Set<GenesisPairId> withDelta = new HashSet<>();

  /** The HTTP ports read this too. */
  private volatile Optional<GenesisPairId> current = Optional.empty();

  boolean contains(GenesisPairId id) {
    return pairs.containsKey(id);
  }

  void add(GenesisPairId id, ActorRef<ChainPair.Command> ref) {
    pairs.put(id, new OpenPair(id, ref, false));
    if (withDelta.contains(id)) {
      ref.tell(new ChainPair.StartDelta());
    }
  }

  /** Opens a pair's Delta, now or whenever the pair is opened. */
  void startDelta(GenesisPairId id) {
    withDelta.add(id);
    findActor(id).ifPresent(pair -> pair.tell(new ChainPair.StartDelta()));
  }

  /** Returns the height of an earlier {@link #orderLeaveAtActivation}. */
  Optional<Long> findLastAlphaHeight(GenesisPairId id) {
    return Optional.ofNullable(retired.get(id)).map(ChainPair.LeaveAlpha::height);
  }

  /**
   * Records that an upgrade takes this node off a pair, which learns so whenever it is opened. The
   * blocks do not show that for a validator that has followed without a Yes.
   */
  void orderLeaveAtActivation(GenesisPairId id, long activationHeight) {
    var leave = new ChainPair.LeaveAlpha(activationHeight);
    retired.put(id, leave);
    findActor(id).ifPresent(pair -> pair.tell(leave));
  }

  /** Marks the chain pair {@code id} as the one that the node currently runs. */
  void setCurrent(GenesisPairId id) {
    current = Optional.of(id);
  }

  /** Records that this validator has left both chains of the chain pair. */
  void markClosed(GenesisPairId id) {
    pairs.computeIfPresent(id, (key, open) -> new OpenPair(id, open.ref(), true));
  }

  /** Returns the current pair and the earlier ones, the newest first. */
  List<GenesisPairId> currentAndEarlierPairs() {
    return pairs.keySet().stream()
        .filter(id -> PairStatus.of(id, current) != PairStatus.AWAITED)
        .sorted(GenesisPairId.BY_SUCCESSION.reversed())
        .toList();
  }

  List<ActorRef<ChainPair.Command>> actors() {
    return pairs.values().stream().map(OpenPair::ref).toList();
  }

  Optional<GenesisPairId> current() {
    return current;
  }

  Optional<ActorRef<ChainPair.Command>> currentActor() {
    return current.flatMap(this::findActor);
  }

  Optional<ActorRef<ChainPair.Command>> findActor(GenesisPairId id) {
    return Optional.ofNullable(pairs.get(id)).map(OpenPair::ref);
  }

  /** Returns the actor of the chain pair with this Alpha genesis hash. */
  Optional<ActorRef<ChainPair.Command>> findByAlphaGenesis(Hash alpha) {
    return pairs.keySet().stream()
        .filter(id -> id.alpha().equals(alpha))
        .findFirst()
        .flatMap(this::findActor);
  }

  /**
   * Returns the actor of the chain pair that {@code name} selects. If several pairs match, the
   * current pair is preferred, and then the newest.
   */
  Optional<ActorRef<ChainPair.Command>> findBySelector(PairSelector name) {
    return current.flatMap(
        now ->
            name.matches(now, now)
                ? findActor(now)
                : pairs.values().stream()
                    .filter(open -> name.matches(open.id(), now))
                    .max(Comparator.comparingInt(open -> open.id().generation()))
                    .map(OpenPair::ref));
  }

  /**
   * Returns the actor of the chain pair that contains this chain, unless this validator has left
   * that pair.
   */
  Optional<ActorRef<ChainPair.Command>> findActiveByChain(ChainId chain) {
    return pairs.values().stream()
        .filter(h -> !h.closed() && h.id().hash(chain.kind()).equals(chain.genesis()))
        .map(OpenPair::ref)
        .findFirst();
  }
}
