package org.alphadelta.protocol.genesis;

import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AttestationTally.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttestationTallyTest {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();
  private static final GenesisPair PAIR = TestGenesis.testnet(0, committee(7, 0));
  private static final GenesisPair OTHER = TestGenesis.testnet(0, committee(7, 1));
  private static final Pins PINS = Pairs.pins(PAIR);

  private AttestationTally agreement = AttestationTally.of(PINS);

  @Test
  void fourOfSevenAreShortAndSayWhatIsNeeded() {
    receive(1, 2, 3, 4);
    Result.Short few = (Result.Short) agreement.result();
    assertThat(few.describe()).isEqualTo("4 of 5 needed");
    receive(5);
    Result.Agreed agreed = (Result.Agreed) agreement.result();
    assertThat(agreed.pair()).isEqualTo(PAIR.id());
    assertThat(agreed.attestations()).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({"1,1", "2,2", "3,3", "4,3", "5,4", "6,5", "7,5", "8,6", "9,7", "10,7"})
  void theDenominatorIsThePinFile(int governors, int needed) {
    GenesisPair pair = TestGenesis.testnet(0, committee(governors, 0));
    AttestationTally counting = AttestationTally.of(Pairs.pins(pair));
    for (int i = 1; i <= governors; i++) {
      counting = counting.verifyAndAdd(Pairs.attestation(pair, i), VERIFIER).tally();
      assertThat(counting.result() instanceof Result.Agreed).isEqualTo(i >= needed);
    }
  }

  @Test
  void twoPairsAtTheThresholdAreDisputedUnlessThePinsNameOne() {
    List<SignedAttestation> both = new ArrayList<>(Pairs.attestations(OTHER, 1, 7));
    AttestationTally named = AttestationTally.of(Pins.of(PAIR));
    assertThat(((Result.Short) named.withAllValid(both, VERIFIER).result()).have()).isZero();
    both.addAll(Pairs.attestations(PAIR, 1, 5));
    for (List<SignedAttestation> order : List.of(both, both.reversed())) {
      assertThat(((Result.Disputed) agreement.withAllValid(order, VERIFIER).result()).pairs())
          .containsExactlyInAnyOrder(PAIR.id(), OTHER.id());
      assertThat(((Result.Agreed) named.withAllValid(order, VERIFIER).result()).pair())
          .isEqualTo(PAIR.id());
    }
  }

  @Test
  void aHundredSybilsGetNowhereAndCostNoSignatureCheck() {
    for (int i = 8; i <= 24; i++) {
      assertThat(agreement.isWorthVerifying(Pairs.attestation(PAIR, i))).isFalse();
      AttestationTally.Added heard =
          agreement.verifyAndAdd(
              Pairs.attestation(PAIR, i),
              (key, message, signature) -> {
                throw new AssertionError("checked a stranger's signature");
              });
      assertThat(heard.rejection().orElseThrow().code()).isEqualTo("attestation-not-a-governor");
      agreement = heard.tally();
    }
    assertThat(((Result.Short) agreement.result()).have()).isZero();
  }

  @Test
  void anotherNetworkOrGenerationIsNotCounted() {
    GenesisPair devnet = TestGenesis.pair(NetworkId.DEVNET, 0, committee(7, 0), Optional.empty());
    Hash source = hash("source");
    GenesisPair next = TestGenesis.pair(NetworkId.TESTNET, 1, committee(7, 0), Optional.of(source));
    for (GenesisPair wrong : List.of(devnet, next)) {
      assertThat(code(Pairs.attestation(wrong, 1))).isEqualTo("genesis-wrong-network");
    }
  }

  @Test
  void aForgedAttestationDoesNotBlockTheRealOne() {
    Attestation attestation = new Attestation(OTHER.id(), v(1));
    SignedAttestation forged = TestGenesis.sign(attestation, pair(2));
    assertThat(code(forged)).isEqualTo("attestation-bad-signature");
    receive(1, 2, 3, 4, 5);
    agreement = agreement.verifyAndAdd(forged, VERIFIER).tally();
    assertThat(agreement.validAttestations()).hasSize(5);
    assertThat(agreement.result()).isInstanceOf(Result.Agreed.class);
  }

  @Test
  void theSameAttestationTwiceCountsOnce() {
    receive(1, 2, 3, 4);
    receive(1, 2, 3, 4);
    assertThat(((Result.Short) agreement.result()).have()).isEqualTo(4);
  }

  @Test
  void aSecondAttestationIsEvidenceAndTheFirstStillCounts() {
    receive(1, 2, 3, 4, 5);
    SignedAttestation second = Pairs.attestation(OTHER, 5);
    AttestationTally.Added heard = agreement.verifyAndAdd(second, VERIFIER);
    DoubleAttestation evidence = new DoubleAttestation(Pairs.attestation(PAIR, 5), second);
    assertThat(heard.evidence()).contains(evidence);
    agreement = heard.tally();
    assertThat(agreement.result()).isInstanceOf(Result.Agreed.class);
  }

  @Test
  void theOrderOfConflictingAttestationsDoesNotMatter() {
    agreement = agreement.verifyAndAdd(Pairs.attestation(OTHER, 5), VERIFIER).tally();
    receive(1, 2, 3, 4, 5);
    assertThat(agreement.agreedPairs()).extracting(Result.Agreed::pair).containsExactly(PAIR.id());
  }

  @Test
  void whenGovernorsDisagreeBothAnswersAndWhoGaveThemAreShown() {
    receive(1, 2, 3, 4);
    for (int i : List.of(5, 6)) {
      agreement = agreement.verifyAndAdd(Pairs.attestation(OTHER, i), VERIFIER).tally();
    }
    assertThat(agreement.result()).isInstanceOf(Result.Short.class);
    agreement = agreement.verifyAndAdd(Pairs.attestation(OTHER, 7), VERIFIER).tally();
    Result.Short disputed = (Result.Short) agreement.result();
    assertThat(disputed.answers()).hasSize(2);
    assertThat(disputed.answers().get(0).governors())
        .containsExactlyInAnyOrder(v(1), v(2), v(3), v(4));
    assertThat(disputed.answers().get(1).governors()).containsExactlyInAnyOrder(v(5), v(6), v(7));
  }

  @Test
  void theTrueAlphaWithAnotherDeltaIsAnotherAnswer() {
    receive(1, 2, 3, 4);
    SignedAttestation lie = Pairs.attestation(Pairs.withFalseDelta(PAIR, "false"), pair(5));
    agreement = agreement.verifyAndAdd(lie, VERIFIER).tally();
    assertThat(((Result.Short) agreement.result()).have()).isEqualTo(4);
  }

  @Test
  void anAttestationIsValidForOneGenesisOnly() {
    SignedAttestation real = Pairs.attestation(PAIR, 1);
    SignedAttestation moved =
        new SignedAttestation(new Attestation(OTHER.id(), v(1)), real.signature());
    assertThat(code(moved)).isEqualTo("attestation-bad-signature");
  }

  @Test
  void anEmptyPinFileIsAnError() {
    assertThatThrownBy(() -> new Pins(NetworkId.TESTNET, 0, new TreeSet<PublicKey>()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private String code(SignedAttestation refused) {
    return agreement.verifyAndAdd(refused, VERIFIER).rejection().orElseThrow().code();
  }

  private void receive(int... governors) {
    for (int i : governors) {
      agreement = agreement.verifyAndAdd(Pairs.attestation(PAIR, i), VERIFIER).tally();
    }
  }
}
