package org.alphadelta.genesis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.GenesisCommand.Decision;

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
 * <p>All three changes are final. Repeating a command changes nothing, and a different genesis or
 * attestation is rejected. A genesis stays accepted even if its stored copy is later found damaged.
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
  public Optional<GenesisEvent> accepted(NetworkId network, int generation) {
    return Optional.ofNullable(accepted.get(new Slot(network, generation)));
  }

  /** Returns whether this node has accepted exactly this Alpha and Delta genesis. */
  public boolean hasAccepted(GenesisPairId pair) {
    return accepted(pair.network(), pair.generation())
        .filter(event -> event.pair().equals(pair))
        .isPresent();
  }

  /**
   * Returns the genesis attestation that this node signed as a governor for a network and
   * generation, if any.
   */
  public Optional<SignedAttestation> attested(NetworkId network, int generation) {
    return Optional.ofNullable(attested.get(new Slot(network, generation)));
  }

  public DoubleAttestations contradictions() {
    return contradictions;
  }

  public Decision decide(GenesisCommand command) {
    return switch (command) {
      case GenesisCommand.Import c ->
          accept(
              c.pair().id(),
              GenesisGenerator.check(c.pair(), c.pins()),
              new GenesisEvent.GenesisImported(c.pair().id()));
      case GenesisCommand.Accept c ->
          accept(
              c.pair().id(),
              checkAccepted(c),
              new GenesisEvent.GenesisAccepted(
                  c.pair().id(), c.pins().governors().size(), c.agreed().attestations()));
      case GenesisCommand.Attest c -> attest(c.attestation());
      case GenesisCommand.Accuse c -> new Decision.Decided(accuse(c.evidence()));
    };
  }

  /**
   * Returns the journal event to write when this node's stored copy of a genesis is found damaged.
   * {@code pins} gives the network and generation of that genesis. The list is empty if this node
   * never accepted a genesis for them.
   */
  public List<GenesisEvent> quarantine(Pins pins, String reason) {
    return accepted(pins.network(), pins.generation()).stream()
        .<GenesisEvent>map(b -> new GenesisEvent.CacheQuarantined(b.pair(), reason))
        .toList();
  }

  public GenesisState after(GenesisEvent event) {
    Slot slot = Slot.of(event.pair());
    return switch (event) {
      case GenesisEvent.GenesisImported e ->
          new GenesisState(put(accepted, slot, e), attested, contradictions);
      case GenesisEvent.GenesisAccepted e ->
          new GenesisState(put(accepted, slot, e), attested, contradictions);
      case GenesisEvent.GenesisAttested e ->
          new GenesisState(accepted, put(attested, slot, e.attestation()), contradictions);
      case GenesisEvent.AttestedTwice e ->
          new GenesisState(accepted, attested, contradictions.with(e.evidence()));
      case GenesisEvent.CacheQuarantined e -> this;
    };
  }

  private Decision accept(GenesisPairId pair, Optional<Rejection> broken, GenesisEvent event) {
    if (broken.isPresent()) {
      return new Decision.Refused(broken.get());
    }
    GenesisEvent before = accepted.get(Slot.of(pair));
    if (before == null) {
      return new Decision.Decided(List.of(event));
    }
    return before.pair().equals(pair)
        ? new Decision.Decided(List.of())
        : new Decision.Refused(GenesisRejections.otherPairAccepted(pair, before.pair()));
  }

  private Decision attest(SignedAttestation signed) {
    GenesisPairId pair = signed.attestation().pair();
    SignedAttestation before = attested.get(Slot.of(pair));
    if (before == null) {
      return new Decision.Decided(List.of(new GenesisEvent.GenesisAttested(pair, signed)));
    }
    return before.attestation().equals(signed.attestation())
        ? new Decision.Decided(List.of())
        : new Decision.Refused(
            GenesisRejections.conflicting(new DoubleAttestation(before, signed)));
  }

  /**
   * Returns an event for each piece of evidence of conflicting attestations that is not in the
   * journal yet. There is at most one event per governor, network and generation.
   */
  private List<GenesisEvent> accuse(List<DoubleAttestation> found) {
    List<GenesisEvent> events = new ArrayList<>();
    GenesisState state = this;
    for (DoubleAttestation one : found) {
      if (state.contradictions.wants(one)) {
        GenesisEvent event = new GenesisEvent.AttestedTwice(one);
        events.add(event);
        state = state.after(event);
      }
    }
    return events;
  }

  /** Checks that a downloaded genesis is valid, fits the pins, and is the attested one. */
  public static Optional<Rejection> checkAccepted(GenesisCommand.Accept c) {
    GenesisPair pair = c.pair();
    return GenesisGenerator.check(pair, c.pins())
        .or(() -> same(ChainKind.ALPHA, "hash", pair.id().alpha(), c.agreed().pair().alpha()))
        .or(() -> same(ChainKind.DELTA, "hash", pair.id().delta(), c.agreed().pair().delta()))
        .or(() -> same(ChainKind.ALPHA, "manifest", manifest(pair.alpha()), c.agreed().alpha()))
        .or(() -> same(ChainKind.DELTA, "manifest", manifest(pair.delta()), c.agreed().delta()));
  }

  private static Manifest manifest(Genesis genesis) {
    return Manifest.of(genesis.canonical());
  }

  private static Optional<Rejection> same(ChainKind kind, String field, Object is, Object wanted) {
    return Objects.equals(is, wanted)
        ? Optional.empty()
        : Optional.of(new GenesisDifference(kind, field, is.toString(), wanted.toString()));
  }

  private static <K, V> SortedMap<K, V> put(SortedMap<K, V> map, K key, V value) {
    SortedMap<K, V> copy = new TreeMap<>(map);
    copy.put(key, value);
    return copy;
  }
}
