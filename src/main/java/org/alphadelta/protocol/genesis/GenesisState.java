package org.alphadelta.protocol.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * The state that this node rebuilds from the {@code genesis} stream of its journal: each accepted
 * genesis, this node's own attestations, and evidence against governors.
 *
 * <p>These changes are possible for each network and generation:
 *
 * <ul>
 *   <li>A genesis is accepted, because the operator imports it or enough trusted governors attest
 *       it.
 *   <li>This node attests the genesis as a governor.
 *   <li>Evidence is recorded that a governor signed two conflicting attestations.
 * </ul>
 *
 * <p>All three changes are final. Repeating one adds no event. A genesis stays accepted even if its
 * stored copy is later found damaged.
 */
public final class GenesisState {
  public static final GenesisState EMPTY =
      new GenesisState(new TreeMap<>(), new TreeMap<>(), DoubleAttestations.NONE);

  private final SortedMap<Slot, GenesisEvent> accepted;
  private final SortedMap<Slot, SignedAttestation> attested;
  private final DoubleAttestations contradictions;

  private record Slot(NetworkId network, int generation) implements Comparable<Slot> {
    private static final Comparator<Slot> ORDER =
        Comparator.comparing(Slot::network).thenComparingInt(Slot::generation);

    static Slot of(GenesisPairId pair) {
      return new Slot(pair.network(), pair.generation());
    }

    @Override
    public int compareTo(Slot other) {
      return ORDER.compare(this, other);
    }
  }

  private GenesisState(
      SortedMap<Slot, GenesisEvent> accepted,
      SortedMap<Slot, SignedAttestation> attested,
      DoubleAttestations contradictions) {
    this.accepted = accepted;
    this.attested = attested;
    this.contradictions = contradictions;
  }

  /**
   * Returns the journal event in which this node accepted the genesis of a network and generation,
   * or empty if it has accepted none.
   */
  public Optional<GenesisEvent> findAcceptance(NetworkId network, int generation) {
    return Optional.ofNullable(accepted.get(new Slot(network, generation)));
  }

  /** Returns whether this node has accepted exactly this Alpha and Delta genesis. */
  public boolean hasAccepted(GenesisPairId pair) {
    return findAcceptance(pair.network(), pair.generation())
        .filter(event -> event.pair().equals(pair))
        .isPresent();
  }

  /** Returns the accepted pair of the latest generation. */
  public Optional<GenesisPairId> newestAcceptedPair() {
    return accepted.values().stream().map(GenesisEvent::pair).max(GenesisPairId.BY_SUCCESSION);
  }

  public DoubleAttestations doubleAttestations() {
    return contradictions;
  }

  /** Returns why a genesis cannot be accepted, if another one of its generation has been. */
  public Optional<Rejection> findConflict(GenesisPairId pair) {
    return findAcceptance(pair.network(), pair.generation())
        .map(GenesisEvent::pair)
        .filter(before -> !before.equals(pair))
        .map(before -> GenesisRejections.otherPairAccepted(pair, before));
  }

  /**
   * Returns the events that record the acceptance of a verified genesis, as far as they are new.
   *
   * @param counted the attestations that have proven it; empty if the operator has imported it
   * @param own this validator's attestation of it
   * @throws UnsafeState if there is a {@link #findConflict}
   */
  public List<GenesisEvent> acceptanceEvents(
      GenesisPair pair, List<SignedAttestation> counted, Optional<SignedAttestation> own) {
    GenesisPairId id = pair.id();
    if (findConflict(id).isPresent()) {
      throw new UnsafeState(lenientFormat("another genesis than %s is already accepted", id));
    }
    List<GenesisEvent> events = new ArrayList<>();
    if (!hasAccepted(id)) {
      events.add(
          counted.isEmpty()
              ? new GenesisEvent.GenesisImported(id)
              : new GenesisEvent.GenesisAccepted(id, Pins.of(pair).governors().size(), counted));
    }
    if (own.isPresent() && !attested.containsKey(Slot.of(id))) {
      events.add(new GenesisEvent.GenesisAttested(id, own.get()));
    }
    return events;
  }

  /**
   * Returns the journal event to write when this node's stored copy of a genesis is found damaged.
   * {@code pins} gives the network and generation of that genesis. The list is empty if this node
   * never accepted a genesis for them.
   */
  public List<GenesisEvent> quarantineEvents(Pins pins, String reason) {
    return findAcceptance(pins.network(), pins.generation()).stream()
        .<GenesisEvent>map(b -> new GenesisEvent.CacheQuarantined(b.pair(), reason))
        .toList();
  }

  public GenesisState withEvent(GenesisEvent event) {
    Slot slot = Slot.of(event.pair());
    return switch (event) {
      case GenesisEvent.GenesisImported e ->
          new GenesisState(withEntry(accepted, slot, e), attested, contradictions);
      case GenesisEvent.GenesisAccepted e ->
          new GenesisState(withEntry(accepted, slot, e), attested, contradictions);
      case GenesisEvent.GenesisAttested e ->
          new GenesisState(accepted, withEntry(attested, slot, e.attestation()), contradictions);
      case GenesisEvent.AttestedTwice e ->
          new GenesisState(accepted, attested, contradictions.with(e.evidence()));
      case GenesisEvent.CacheQuarantined e -> this;
    };
  }

  /**
   * Returns an event for each piece of evidence of conflicting attestations that is not in the
   * journal yet. There is at most one event per governor, network and generation.
   */
  public List<GenesisEvent> evidenceEvents(List<DoubleAttestation> found) {
    List<GenesisEvent> events = new ArrayList<>();
    GenesisState state = this;
    for (DoubleAttestation one : found) {
      if (state.contradictions.shouldAdd(one)) {
        GenesisEvent event = new GenesisEvent.AttestedTwice(one);
        events.add(event);
        state = state.withEvent(event);
      }
    }
    return events;
  }

  private static <K, V> SortedMap<K, V> withEntry(SortedMap<K, V> map, K key, V value) {
    SortedMap<K, V> copy = new TreeMap<>(map);
    copy.put(key, value);
    return copy;
  }
}
