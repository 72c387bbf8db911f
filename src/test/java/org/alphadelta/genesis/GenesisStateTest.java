package org.alphadelta.genesis;

import static org.alphadelta.governance.Actors.committee;
import static org.alphadelta.governance.Actors.pair;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.actor.Pairs;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.GenesisCommand.Decision;
import org.junit.jupiter.api.Test;

class GenesisStateTest {
  private static final GenesisPair PAIR = TestGenesis.SOURCE;
  private static final GenesisPair OTHER = TestGenesis.testnet(0, committee(4, 2));
  private static final Pins PINS = Pairs.pins(PAIR);

  private GenesisState state = GenesisState.EMPTY;

  @Test
  void anImportThatFitsThePinsIsAcceptedOnce() {
    assertThat(take(state.decide(new GenesisCommand.Import(PAIR, PINS))))
        .containsExactly(new GenesisEvent.GenesisImported(PAIR.id()));
    assertThat(take(state.decide(new GenesisCommand.Import(PAIR, PINS)))).isEmpty();
    assertThat(state.accepted(NetworkId.TESTNET, 0).orElseThrow().pair()).isEqualTo(PAIR.id());
    assertThat(state.accepted(NetworkId.TESTNET, 1)).isEmpty();
  }

  @Test
  void anotherPairForAnAcceptedGenerationIsAContradiction() {
    take(state.decide(new GenesisCommand.Import(PAIR, PINS)));
    assertThat(code(state.decide(new GenesisCommand.Import(OTHER, PINS))))
        .isEqualTo("genesis-contradiction");
    assertThat(code(state.decide(new GenesisCommand.Accept(OTHER, agreed(OTHER), PINS))))
        .isEqualTo("genesis-contradiction");
  }

  @Test
  void anImportThatContradictsThePinsIsRefused() {
    GenesisPair five = TestGenesis.testnet(0, committee(5, 0));
    assertThat(code(state.decide(new GenesisCommand.Import(five, PINS))))
        .isEqualTo("genesis-governors-differ");
  }

  @Test
  void anAcceptedPairIsTheOneTheGovernorsMeant() {
    assertThat(take(state.decide(new GenesisCommand.Accept(PAIR, agreed(PAIR), PINS))))
        .hasSize(1)
        .first()
        .isInstanceOf(GenesisEvent.GenesisAccepted.class);
    GenesisState empty = GenesisState.EMPTY;
    assertThat(code(empty.decide(new GenesisCommand.Accept(OTHER, agreed(PAIR), PINS))))
        .isEqualTo("genesis-field-differs");
  }

  @Test
  void aGovernorAttestsOnceAGeneration() {
    SignedAttestation attestation = Pairs.attestation(PAIR, 1);
    assertThat(take(state.decide(new GenesisCommand.Attest(attestation)))).hasSize(1);
    assertThat(take(state.decide(new GenesisCommand.Attest(attestation)))).isEmpty();
    assertThat(code(state.decide(new GenesisCommand.Attest(Pairs.attestation(OTHER, 1)))))
        .isEqualTo("attestation-conflicting");
    assertThat(state.attested(NetworkId.TESTNET, 0)).contains(attestation);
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
    assertThat(state.contradictions().all()).hasSize(3);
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
    return new DoubleAttestation(one, other).proves(Ed25519.verifier());
  }

  private static DoubleAttestation twice(int governor, GenesisPair one, GenesisPair other) {
    return new DoubleAttestation(
        Pairs.attestation(one, governor), Pairs.attestation(other, governor));
  }

  private List<GenesisEvent> accuse(DoubleAttestation... found) {
    return take(state.decide(new GenesisCommand.Accuse(List.of(found))));
  }

  @Test
  void aDamagedCacheDoesNotUndoTheAcceptance() {
    take(state.decide(new GenesisCommand.Import(PAIR, PINS)));
    List<GenesisEvent> events = state.quarantine(PINS, "one bit");
    assertThat(events).containsExactly(new GenesisEvent.CacheQuarantined(PAIR.id(), "one bit"));
    events.forEach(e -> state = state.after(e));
    assertThat(state.accepted(NetworkId.TESTNET, 0)).isPresent();
  }

  private static AttestationTally.Result.Agreed agreed(GenesisPair pair) {
    AttestationTally agreement = AttestationTally.of(Pairs.pins(pair));
    for (SignedAttestation one : TestGenesis.attestations(pair)) {
      agreement = agreement.with(one, Ed25519.verifier()).tally();
    }
    return (AttestationTally.Result.Agreed) agreement.result();
  }

  private List<GenesisEvent> take(Decision decision) {
    assertThat(decision).isInstanceOf(Decision.Decided.class);
    List<GenesisEvent> events = ((Decision.Decided) decision).events();
    events.forEach(e -> state = state.after(e));
    return events;
  }

  private static String code(Decision decision) {
    assertThat(decision).isInstanceOf(Decision.Refused.class);
    return ((Decision.Refused) decision).rejection().code();
  }
}
