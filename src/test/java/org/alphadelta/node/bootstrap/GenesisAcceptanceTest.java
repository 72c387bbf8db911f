package org.alphadelta.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Signer;
import org.alphadelta.node.bootstrap.GenesisAcceptance.Outcome;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.DiskFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a genesis with four governors and one public validator. */
class GenesisAcceptanceTest {
  private static final GenesisPair PAIR = Pairs.testnet(Actors.committee(4, 1), 1000);
  private static final GenesisPair OTHER = Pairs.testnet(Actors.committee(4, 1), 999);
  private static final GenesisState ACCEPTED =
      GenesisState.EMPTY.withEvent(new GenesisEvent.GenesisImported(PAIR.id()));
  private static final Optional<Signer> GOVERNOR = Optional.of(Actors.pair(2));

  @TempDir private Path home;

  private Outcome accept(Optional<Signer> validator, GenesisPair pair, GenesisState journal) {
    return new GenesisAcceptance(Pairs.machine(home, Pairs.pins(PAIR), validator))
        .accept(new GenesisFetcher.Verified(pair, List.of(), GenesisSource.IMPORT), journal);
  }

  private static List<SignedAttestation> attested(Outcome outcome) {
    return ((GenesisAcceptance.Accepted) outcome).genesis().attestations();
  }

  private static String refusal(Outcome outcome) {
    return ((GenesisAcceptance.Refused) outcome).reason();
  }

  @Test
  void onlyAGovernorOfThePairAttests() {
    assertThat(attested(accept(Optional.empty(), PAIR, GenesisState.EMPTY))).isEmpty();
    assertThat(attested(accept(Optional.of(Actors.pair(5)), PAIR, GenesisState.EMPTY))).isEmpty();
    assertThat(attested(accept(GOVERNOR, PAIR, GenesisState.EMPTY)))
        .containsExactly(Pairs.attestation(PAIR, 2));
  }

  @Test
  void repeatsItsAttestationAndSignsNoOther() {
    List<SignedAttestation> first = attested(accept(GOVERNOR, PAIR, GenesisState.EMPTY));

    assertThat(attested(accept(GOVERNOR, PAIR, ACCEPTED))).isEqualTo(first);
    assertThat(refusal(accept(GOVERNOR, OTHER, GenesisState.EMPTY)))
        .contains("attested " + PAIR.id());
  }

  @Test
  void refusesASecondGenesisOfAGeneration() {
    assertThat(refusal(accept(Optional.empty(), OTHER, ACCEPTED)))
        .startsWith("genesis-contradiction");
  }

  @Test
  void aSigningStateThatCannotBeCreatedIsNoContradiction() throws IOException {
    Files.createFile(home.resolve("signing"));

    assertThatThrownBy(() -> accept(GOVERNOR, PAIR, GenesisState.EMPTY))
        .isInstanceOf(DiskFailure.class);
  }

  @Test
  void missingSigningStateAfterAcceptanceMeansARestoredDisk() {
    assertThat(refusal(accept(GOVERNOR, PAIR, ACCEPTED))).contains("adn signer recover");
    assertThat(attested(accept(Optional.empty(), PAIR, ACCEPTED))).isEmpty();
  }
}
