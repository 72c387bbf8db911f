package org.alphadelta.node.bootstrap;

import static org.alphadelta.node.runtime.Pairs.attestation;
import static org.alphadelta.node.runtime.Pairs.attestations;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.AttestationFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool for a pair of five governors and one public validator, validator 6. */
class AttestationPoolTest {
  private static final GenesisPair PAIR = Pairs.testnet(Actors.committee(5, 1), 1000);
  private static final GenesisPair OTHER = Pairs.testnet(Actors.committee(5, 1), 999);

  @TempDir private Path home;
  private AttestationPool pool;

  @BeforeEach
  void empty() {
    pool = pool();
  }

  private AttestationPool pool() {
    NodeEnvironment environment = Pairs.observer(home, PAIR);
    new ChainDirectory(environment.disk(), environment.home(), PAIR.id()).createIfAbsent(PAIR);
    return new AttestationPool(environment);
  }

  @Test
  void storesAGovernorsAttestationOnce() {
    assertThat(pool.tryStore(attestation(PAIR, 1))).isFalse();
    pool.storePair(PAIR, List.of());
    assertThat(pool.tryStore(attestation(PAIR, 1))).isTrue();
    assertThat(pool.tryStore(attestation(PAIR, 1))).isFalse();
    assertThat(pool.tryStore(attestation(PAIR, 6))).isFalse();
    assertThat(pool.tryStore(Pairs.forged(PAIR, 2))).isFalse();
    assertThat(pool.attestations()).containsExactly(attestation(PAIR, 1));
  }

  @Test
  void restartDoesNotRewriteTheFile() throws IOException {
    pool.storePair(PAIR, attestations(PAIR, 1, 3));
    Path file = new HomeLayout(home).attestations(PAIR.id());
    Files.setLastModifiedTime(file, FileTime.fromMillis(0));

    assertThat(pool().storePair(PAIR, attestations(PAIR, 1, 2))).hasSize(3);

    assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();
  }

  @Test
  void verifiesOnlyRelevantAttestations() {
    assertThat(pool.isNew(attestation(PAIR, 1))).isFalse();
    pool.storePair(PAIR, attestations(PAIR, 1, 2));
    assertThat(pool.isNew(attestation(PAIR, 1))).isFalse();
    assertThat(pool.isNew(attestation(PAIR, 3))).isTrue();
    assertThat(pool.isNew(attestation(PAIR, 6))).as("no governor").isFalse();
    assertThat(pool.isNew(attestation(OTHER, 1))).isTrue();
    pool.replaceEvidenceAndReturnNew(
        new DoubleAttestations(
            List.of(new DoubleAttestation(attestation(OTHER, 1), attestation(PAIR, 1)))));
    assertThat(pool.isNew(attestation(OTHER, 1))).isFalse();
  }

  @Test
  void detectsADoubleAttestationInEitherOrder() {
    pool.storePair(PAIR, attestations(PAIR, 1, 1));
    DoubleAttestation first = new DoubleAttestation(attestation(PAIR, 1), attestation(OTHER, 1));
    assertThat(pool.recordAndFindDoubleAttestation(attestation(PAIR, 1))).isEmpty();
    assertThat(pool.recordAndFindDoubleAttestation(attestation(OTHER, 1))).contains(first);
    assertThat(pool.recordAndFindDoubleAttestation(attestation(OTHER, 2))).isEmpty();
    assertThat(pool.tryStore(attestation(PAIR, 2))).isTrue();
    assertThat(pool.recordAndFindDoubleAttestation(attestation(PAIR, 2)))
        .contains(new DoubleAttestation(attestation(OTHER, 2), attestation(PAIR, 2)));
  }

  @Test
  void forgedForeignAndOtherGenerationAttestationsAreNoEvidence() {
    pool.storePair(PAIR, attestations(PAIR, 1, 5));

    GenesisPair next =
        Pairs.pair(1, Actors.committee(5, 1), 1000, Optional.of(PAIR.alpha().hash()));
    assertThat(pool.recordAndFindDoubleAttestation(Pairs.forged(OTHER, 1))).isEmpty();
    assertThat(pool.recordAndFindDoubleAttestation(attestation(OTHER, 6))).isEmpty();
    assertThat(pool.recordAndFindDoubleAttestation(attestation(next, 1))).isEmpty();
  }

  @Test
  void servesBothHalvesOfAKnownDoubleAttestationAndReportsItOnce() {
    pool.storePair(PAIR, attestations(PAIR, 1, 2));
    DoubleAttestation known = new DoubleAttestation(attestation(OTHER, 1), attestation(PAIR, 1));
    assertThat(pool.replaceEvidenceAndReturnNew(new DoubleAttestations(List.of(known))))
        .containsExactly(known);
    assertThat(pool.replaceEvidenceAndReturnNew(new DoubleAttestations(List.of(known)))).isEmpty();
    assertThat(pool.recordAndFindDoubleAttestation(attestation(OTHER, 1))).isEmpty();
    assertThat(pool.attestations())
        .containsExactlyInAnyOrder(
            attestation(PAIR, 1), attestation(PAIR, 2), attestation(OTHER, 1));
    assertThat(pool.findServedGenesis(PAIR.id(), List.of()).orElseThrow().attestations())
        .containsExactlyInAnyOrderElementsOf(attestations(PAIR, 1, 2));
  }

  @Test
  void aHeldPairTakesMoreAttestationsAndEachIsNewOnce() {
    assertThat(pool.storePair(PAIR, attestations(PAIR, 1, 1)))
        .containsExactly(attestation(PAIR, 1));
    assertThat(pool.storePair(PAIR, attestations(PAIR, 1, 2)))
        .containsExactly(attestation(PAIR, 2));
    assertThat(pool.storePair(PAIR, attestations(PAIR, 1, 2))).isEmpty();
  }

  @Test
  void attestationsSurviveARestart() {
    pool.storePair(PAIR, attestations(PAIR, 1, 3));
    assertThat(pool().storePair(PAIR, List.of())).hasSize(3).containsAll(attestations(PAIR, 1, 3));
  }

  private static SignedAttestation ofFalseDelta(String content) {
    return Pairs.attestation(Pairs.withFalseDelta(PAIR, content), Actors.pair(1));
  }

  @Test
  void falseAttestationsAreEvidenceAndLeaveRoomForTheTrueOne() {
    pool.storePair(PAIR, List.of());
    assertThat(pool.tryStore(ofFalseDelta("a"))).isFalse();
    assertThat(pool.recordAndFindDoubleAttestation(ofFalseDelta("a"))).isEmpty();
    pool.replaceEvidenceAndReturnNew(
        new DoubleAttestations(
            List.of(pool.recordAndFindDoubleAttestation(ofFalseDelta("b")).orElseThrow())));

    assertThat(pool.isNew(ofFalseDelta("c"))).isFalse();
    assertThat(pool.isNew(attestation(PAIR, 1))).isTrue();
    assertThat(pool.tryStore(attestation(PAIR, 1))).isTrue();
    assertThat(pool.findServedGenesis(PAIR.id(), List.of()).orElseThrow().attestations())
        .containsExactly(attestation(PAIR, 1));
  }

  @Test
  void removesAFalseAttestationFromItsFile() {
    AttestationFile file = new AttestationFile(new FileDisk(), new HomeLayout(home), PAIR.id());
    file.replace(List.of(ofFalseDelta("a"), attestation(PAIR, 2)));
    pool.storePair(PAIR, List.of());
    assertThat(file.read()).containsExactly(attestation(PAIR, 2));
  }
}
