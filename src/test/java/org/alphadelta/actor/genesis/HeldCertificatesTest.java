package org.alphadelta.actor.genesis;

import static org.alphadelta.actor.genesis.Generations.FIRST;
import static org.alphadelta.actor.genesis.Generations.ONE;
import static org.alphadelta.actor.genesis.Generations.RIVAL;
import static org.alphadelta.actor.genesis.Generations.SECOND;
import static org.alphadelta.actor.genesis.Generations.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.Pairs;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.genesis.ChangedUpgrade;
import org.alphadelta.genesis.DoubleAttestations;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.LastChange;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.BlockPin;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.CertificateStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates that peers send to a node that pins the first of three generations. */
class HeldCertificatesTest {

  private static final GenesisPair OTHER = Pairs.testnet(Actors.committee(4, 0), 999);
  private static final UpgradeCertificate FOREIGN =
      Pairs.certificate(OTHER, Pairs.successor(OTHER, 3, 1000), 40, List.of(1, 2, 3));

  @TempDir private Path home;
  private GenesisPair pinned = FIRST;
  private final AtomicInteger checks = new AtomicInteger();

  private NodeEnvironment environment() {
    SignatureVerifier counting =
        (key, message, signature) -> {
          checks.incrementAndGet();
          return TestChains.VERIFIER.verify(key, message, signature);
        };
    return new NodeEnvironment(
        new FileDisk(), new HomeLayout(home), counting, Optional.empty(), Pairs.pins(pinned));
  }

  private AttestationPool pool(GenesisPair... held) {
    NodeEnvironment environment = environment();
    AttestationPool pool = new AttestationPool(environment);
    for (GenesisPair pair : held) {
      new ChainDirectory(environment.disk(), environment.home(), pair.id()).ensure(pair);
      pool.hold(pair, List.of());
    }
    return pool;
  }

  private HeldCertificates afterChanges(GenesisPair... inHome) {
    pinned = ChangedUpgrade.SOURCE;
    pool(inHome);
    return new HeldCertificates(environment());
  }

  @Test
  void aNodeThatExecutedAChangeIgnoresTheOldCommitteeAlsoAfterARestart() {
    HeldCertificates behind = afterChanges(ChangedUpgrade.SOURCE);
    assertThat(behind.keep(ChangedUpgrade.FORGED, pool(pinned))).as("it cannot know yet").isTrue();
    behind.write();

    assertThat(behind.changed(pinned.id(), LastChange.of(ChangedUpgrade.CERTIFICATE).orElseThrow()))
        .isTrue();

    assertThat(behind.all()).isEmpty();
    HeldCertificates restarted = afterChanges();
    assertThat(restarted.keep(ChangedUpgrade.FORGED, pool())).isFalse();
    assertThat(restarted.keep(ChangedUpgrade.CERTIFICATE, pool())).isTrue();
    restarted.write();
    assertThat(restarted.all()).containsExactly(ChangedUpgrade.CERTIFICATE);
    assertThat(restarted.contradiction()).isEmpty();
  }

  @Test
  void aNodeOnTheTargetChainsKnowsTheChangesFromItsCertificate() {
    store().keep(ChangedUpgrade.CERTIFICATE);

    assertThat(afterChanges(ChangedUpgrade.TARGET).keep(ChangedUpgrade.FORGED, pool())).isFalse();
  }

  @Test
  void aPinnedBlockAlsoBindsTheCertificatesOfAServedGenesis() {
    pinned = ChangedUpgrade.SOURCE;
    ChainHead head =
        ChangedUpgrade.CHAINS.alphaHeads.get(
            (int) ChangedUpgrade.CERTIFICATE.activation().height() - 1);
    ChainTrust trust =
        new ChainTrust(head.chain(), pinned.committee(), TestChains.VERIFIER)
            .follow(ChangedUpgrade.CERTIFICATE.changes())
            .orThrow(why -> new IllegalStateException(why.sentence()));
    BlockPin block = BlockPin.of(trust, head.height(), head.hash(), Optional.empty());
    Pins pins = Records.with(Pairs.pins(pinned), "blocks", Map.of(ChainKind.ALPHA, block));
    HeldCertificates held = new HeldCertificates(Pairs.machine(home, pins, Optional.empty()));

    assertThat(held.keep(ChangedUpgrade.FORGED, pool(pinned))).isFalse();
    assertThat(held.keep(ChangedUpgrade.CERTIFICATE, pool(pinned))).isTrue();
  }

  @Test
  void aJoinerThatHasOnlyTheFirstPinsDoesNotChoose() {
    store().keep(ChangedUpgrade.FORGED);
    HeldCertificates joiner = afterChanges();

    assertThat(joiner.keep(ChangedUpgrade.CERTIFICATE, pool())).isTrue();
    joiner.write();
    assertThat(joiner.contradiction()).isPresent();
  }

  @Test
  void aFounderThatAttestsTwiceCannotWithholdTheCertificate() {
    pinned = ChangedUpgrade.SOURCE;
    SignedAttestation real = Pairs.attestation(pinned, 1);
    AttestationPool pool = pool(pinned);
    pool.keep(real);
    SignedAttestation second = Pairs.attestation(Pairs.testnet(pinned.committee(), 7), 1);
    pool.contradicted(new DoubleAttestations(List.of(pool.contradiction(second).orElseThrow())));

    ServedGenesis served = pool.served(pinned.id(), List.of()).orElseThrow();

    assertThat(served.attestations()).isEmpty();
    assertThat(served.forCertificate()).containsExactly(real);
  }

  @Test
  void joinerKeepsOnlyCertificatesThatFollowFromItsPins() {
    HeldCertificates held = new HeldCertificates(environment());
    assertThat(held.keep(TWO, pool())).as("nothing proves its governors yet").isFalse();
    assertThat(held.keep(ONE, pool())).isTrue();
    assertThat(held.keep(TWO, pool())).isTrue();
    held.write();
    assertThat(new HeldCertificates(environment()).all()).containsExactlyInAnyOrder(ONE, TWO);
  }

  @Test
  void aReplayedCertificateCostsNoSignatureCheck() {
    HeldCertificates held = new HeldCertificates(environment());
    assertThat(held.keep(ONE, pool())).isTrue();
    int before = checks.get();
    assertThat(held.keep(ONE, pool())).isFalse();
    assertThat(checks).hasValue(before);
  }

  @Test
  void oneOfAnotherSourceChainIsNotKeptWhereTheRightOneIsHeld() {
    HeldCertificates held = new HeldCertificates(environment());
    assertThat(held.keep(FOREIGN, pool(FIRST))).isFalse();
    assertThat(held.proven()).isEmpty();
  }

  @Test
  void twoSourcesThatTheSameGovernorsAttestedAreAContradiction() {
    HeldCertificates held = new HeldCertificates(environment());
    held.keep(ONE, pool());
    held.write();
    assertThat(held.contradiction()).isEmpty();
    assertThat(held.keep(FOREIGN, pool())).isTrue();
    held.write();
    assertThat(held.contradiction()).isPresent();
  }

  /** Returns the certificates of a node that has carried out the first upgrade and pinned it. */
  private HeldCertificates upgraded(UpgradeCertificate... alsoOnDisk) {
    pinned = SECOND;
    new ChainDirectory(new FileDisk(), new HomeLayout(home), SECOND.id()).ensure(SECOND);
    store().keep(ONE);
    Stream.of(alsoOnDisk).forEach(store()::keep);
    return new HeldCertificates(environment());
  }

  private CertificateStore store() {
    return new CertificateStore(new FileDisk(), new HomeLayout(home));
  }

  @Test
  void aRivalOfARetiredGenerationIsOnlyEvidenceAlsoAtLaterStarts() {
    HeldCertificates running = upgraded();
    assertThat(running.keep(Records.with(RIVAL, "sequence", 9L), pool())).isFalse();
    assertThat(running.keep(RIVAL, pool())).isTrue();
    assertThat(running.proven()).containsExactly(ONE);
    running.write();
    for (HeldCertificates held : List.of(running, new HeldCertificates(environment()))) {
      assertThat(held.contradiction()).isEmpty();
      assertThat(held.all()).containsExactly(ONE);
      assertThat(held.evidence()).containsExactly(store().path(RIVAL)).allMatch(Files::exists);
    }
  }

  @Test
  void retiredKeysCanStoreOnlyAFewCertificatesAndNeverDisplaceTheOneInUse() {
    HeldCertificates held = upgraded();
    for (int i = 1; i <= 2 * HeldCertificates.MAX_PER_RETIRED_GENERATION; i++) {
      held.keep(Generations.resigned(ONE, i), pool());
      held.write();
    }
    assertThat(store().all()).hasSize(HeldCertificates.MAX_PER_RETIRED_GENERATION);
    assertThat(held.all()).containsExactly(ONE);
    assertThat(new HeldCertificates(environment()).contradiction()).isEmpty();
  }

  @Test
  void thePinnedGenerationCanStillContradictItself() {
    assertThat(upgraded(RIVAL, TWO, Generations.resigned(TWO, 1)).contradiction()).isPresent();
  }

  @Test
  void bothOfTwoThatContradictEachOtherAreKeptAndTheirFilesNamed() {
    UpgradeCertificate forged = Records.with(RIVAL, "sequence", RIVAL.sequence() + 1);
    HeldCertificates held = new HeldCertificates(environment());
    held.keep(ONE, pool());
    assertThat(held.keep(forged, pool())).isFalse();
    assertThat(held.keep(RIVAL, pool())).isTrue();
    held.write();
    String sentence = held.contradiction().orElseThrow();
    List<Path> named =
        Stream.of(sentence.split("[ ;,]+", -1))
            .filter(word -> word.endsWith(".certificate"))
            .map(Path::of)
            .toList();
    assertThat(named).hasSize(2).doesNotHaveDuplicates().allMatch(Files::exists);
  }
}
