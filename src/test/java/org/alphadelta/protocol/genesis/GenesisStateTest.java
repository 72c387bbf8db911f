package org.alphadelta.protocol.genesis;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.runtime.Pairs;
import org.junit.jupiter.api.Test;

class GenesisStateTest {
  private static final GenesisPair PAIR = TestGenesis.SOURCE;
  private static final GenesisPair OTHER = TestGenesis.testnet(0, committee(4, 2));
  private static final Pins PINS = Pairs.pins(PAIR);

  private GenesisState state = GenesisState.EMPTY;

  @Test
  void anImportIsRecordedOnceAndRulesOutEveryOtherPairOfItsGeneration() {
    assertThat(take(state.acceptanceEvents(PAIR, List.of(), Optional.empty())))
        .containsExactly(new GenesisEvent.GenesisImported(PAIR.id()));
    assertThat(state.acceptanceEvents(PAIR, TestGenesis.attestations(PAIR), Optional.empty()))
        .isEmpty();
    assertThat(state.findAcceptance(NetworkId.TESTNET, 1)).isEmpty();
    assertThat(state.findConflict(PAIR.id())).isEmpty();
    assertThat(state.findConflict(OTHER.id()).orElseThrow().code())
        .isEqualTo("genesis-contradiction");
  }

  @Test
  void recordsTheCountedAttestationsAndTheOwnOneOnce() {
    List<SignedAttestation> counted = Pairs.attestations(PAIR, 2, 4);
    SignedAttestation own = Pairs.attestation(PAIR, 1);
    assertThat(take(state.acceptanceEvents(PAIR, counted, Optional.of(own))))
        .containsExactly(
            new GenesisEvent.GenesisAccepted(PAIR.id(), 4, counted),
            new GenesisEvent.GenesisAttested(PAIR.id(), own));
    assertThat(state.acceptanceEvents(PAIR, counted, Optional.of(own))).isEmpty();
  }

  @Test
  void aDoubleAttestationIsRecordedOnceInEitherOrder() {
    DoubleAttestation found = twice(1, PAIR, OTHER);
    assertThat(accuse(found, twice(1, OTHER, PAIR)))
        .containsExactly(new GenesisEvent.AttestedTwice(found));
    assertThat(accuse(found)).isEmpty();
    assertThat(accuse(twice(1, OTHER, PAIR), twice(2, PAIR, OTHER))).hasSize(1);
    GenesisPair next = TestGenesis.testnet(1, committee(4, 1));
    GenesisPair rival = TestGenesis.testnet(1, committee(4, 2));
    assertThat(accuse(twice(1, next, rival))).hasSize(1);
    assertThat(state.doubleAttestations().all()).hasSize(3);
  }

  @Test
  void contradictionsAreBounded() {
    DoubleAttestation[] many = new DoubleAttestation[DoubleAttestations.MAX + 4];
    for (int i = 0; i < many.length; i++) {
      GenesisPair of = TestGenesis.testnet(i, committee(4, 1));
      many[i] = twice(1, of, of);
    }
    assertThat(accuse(many)).hasSize(DoubleAttestations.MAX);
    assertThat(accuse(twice(2, PAIR, OTHER))).isEmpty();
  }

  @Test
  void evidenceNeedsOneGovernorOneGenerationAndValidSignatures() {
    GenesisPair next = TestGenesis.testnet(1, committee(4, 1));
    SignedAttestation one = Pairs.attestation(PAIR, 1);
    SignedAttestation other = Pairs.attestation(OTHER, 1);
    assertThat(proven(one, other)).isTrue();
    assertThat(proven(other, one)).isTrue();
    assertThat(proven(one, one)).isFalse();
    assertThat(proven(one, Pairs.attestation(OTHER, 2))).isFalse();
    assertThat(proven(one, Pairs.attestation(next, 1))).isFalse();
    assertThat(proven(one, new SignedAttestation(other.attestation(), one.signature()))).isFalse();
    assertThat(proven(new SignedAttestation(one.attestation(), other.signature()), other))
        .isFalse();
  }

  private static boolean proven(SignedAttestation one, SignedAttestation other) {
    return new DoubleAttestation(one, other).verify(Ed25519.verifier());
  }

  private static DoubleAttestation twice(int governor, GenesisPair one, GenesisPair other) {
    return new DoubleAttestation(
        Pairs.attestation(one, governor), Pairs.attestation(other, governor));
  }

  private List<GenesisEvent> accuse(DoubleAttestation... found) {
    return take(state.evidenceEvents(List.of(found)));
  }

  @Test
  void aDamagedCacheDoesNotUndoTheAcceptance() {
    take(state.acceptanceEvents(PAIR, List.of(), Optional.empty()));
    List<GenesisEvent> events = state.quarantineEvents(PINS, "one bit");
    assertThat(events).containsExactly(new GenesisEvent.CacheQuarantined(PAIR.id(), "one bit"));
    events.forEach(e -> state = state.withEvent(e));
    assertThat(state.findAcceptance(NetworkId.TESTNET, 0)).isPresent();
  }

  private List<GenesisEvent> take(List<GenesisEvent> events) {
    events.forEach(e -> state = state.withEvent(e));
    return events;
  }
}
