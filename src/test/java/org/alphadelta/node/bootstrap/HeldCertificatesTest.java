package org.alphadelta.node.bootstrap;

import static org.alphadelta.node.bootstrap.Generations.FIRST;
import static org.alphadelta.node.bootstrap.Generations.ONE;
import static org.alphadelta.node.bootstrap.Generations.RIVAL;
import static org.alphadelta.node.bootstrap.Generations.SECOND;
import static org.alphadelta.node.bootstrap.Generations.THIRD;
import static org.alphadelta.node.bootstrap.Generations.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.TrustStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates that peers send to a node, across its restarts and changes of its pin file. */
class HeldCertificatesTest {
  private static final GenesisPair OTHER = Pairs.testnet(Actors.committee(4, 0), 999);
  private static final UpgradeCertificate FOREIGN =
      Pairs.certificate(OTHER, Pairs.successor(OTHER, 3, 1000), 40, List.of(1, 2, 3));
  private static final History CHANGED =
      Records.with(ChangedUpgrade.CERTIFICATE.history(), "split", Optional.empty());

  @TempDir private Path home;
  private final AtomicInteger checks = new AtomicInteger();
  private TrustStore trust;
  private Upkeep upkeep;
  private HeldCertificates held;

  private static Pins governorsOf(GenesisPair pair) {
    return new Pins(
        pair.id().network(), pair.id().generation(), pair.committee().keys(Role.GOVERNOR));
  }

  private void start(Pins pins) {
    SignatureVerifier counting =
        (key, message, signature) -> {
          checks.incrementAndGet();
          return TestChains.VERIFIER.verify(key, message, signature);
        };
    NodeEnvironment environment =
        new NodeEnvironment(new FileDisk(), new HomeLayout(home), counting, Optional.empty(), pins);
    trust = environment.trust();
    upkeep = environment.upkeep();
    held = new HeldCertificates(environment);
  }

  private void restart() {
    start(trust.pins());
  }

  /** Returns "new", "ignored", or the code of the rejection. */
  private String offer(UpgradeCertificate certificate) {
    Trust.Verdict verdict = held.verifyAndAdd(certificate);
    held.writePending();
    return switch (verdict) {
      case Trust.Verdict.New kept -> "new";
      case Trust.Verdict.Ignored ignored -> "ignored";
      case Trust.Verdict.RuledOut out -> out.why().code();
      case Trust.Verdict.Invalid invalid -> invalid.why().code();
    };
  }

  private void runs(GenesisPair pair) {
    trust.updateAndSave(known -> known.withUpgradesConfirmedUpTo(pair.id().chain(ChainKind.ALPHA)));
  }

  private CertificateStore store() {
    return new CertificateStore(new FileDisk(), new HomeLayout(home));
  }

  private List<UpgradeCertificate> evidence() {
    return CertificateStore.ofEvidence(new FileDisk(), new HomeLayout(home)).readAll();
  }

  @Test
  void aNodeThatExecutedAChangeIgnoresTheOldCommitteeAlsoAfterARestart() {
    start(Pins.of(ChangedUpgrade.SOURCE));
    assertThat(offer(ChangedUpgrade.FORGED)).as("it cannot know yet").isEqualTo("new");
    trust.updateAndSave(known -> known.withOwnHistory(CHANGED));
    assertThat(held.storedCertificates()).isEmpty();

    restart();

    assertThat(offer(ChangedUpgrade.FORGED)).isEqualTo(Trust.OWN_CONTRADICTED);
    assertThat(offer(ChangedUpgrade.CERTIFICATE)).isEqualTo("new");
    assertThat(held.storedCertificates()).containsExactly(ChangedUpgrade.CERTIFICATE);
    assertThat(held.describeContradiction()).isEmpty();
  }

  @Test
  void aNodeOnTheTargetChainsStaysThereAndReportsARival() {
    start(Pins.of(FIRST));
    offer(ONE);
    offer(TWO);
    runs(THIRD);
    restart();

    assertThat(offer(RIVAL)).isEqualTo(Trust.OWN_CONTRADICTED);

    assertThat(held.storedCertificates()).containsExactly(ONE, TWO);
    assertThat(held.describeContradiction()).isEmpty();
    assertThat(held.contestedReason()).isPresent();
  }

  @Test
  void aCertificateThatAnotherPeersChangesContradictIsNotFollowedUntilAPinDecides() {
    start(Pins.of(ChangedUpgrade.SOURCE));
    offer(ChangedUpgrade.FORGED);
    trust.updateAndSave(known -> known.withPeerHistory(CHANGED));
    restart();
    assertThat(trust.get().findDispute()).isPresent();
    assertThat(trust.get().upgradesFromPinnedGeneration().certificates()).isEmpty();

    start(recentPins());

    assertThat(trust.get().findDispute()).isEmpty();
    assertThat(offer(ChangedUpgrade.FORGED)).isEqualTo(BlockPin.CONTRADICTED);
    assertThat(offer(ChangedUpgrade.CERTIFICATE)).isEqualTo("new");
    assertThat(trust.get().upgradesFromPinnedGeneration().certificates())
        .containsExactly(ChangedUpgrade.CERTIFICATE);
  }

  private static Pins recentPins() {
    ChainHead head =
        ChangedUpgrade.CHAINS.alphaHeads.get(
            (int) ChangedUpgrade.CERTIFICATE.activation().height() - 1);
    ChainTrust followed =
        new ChainTrust(head.chain(), ChangedUpgrade.SOURCE.committee(), TestChains.VERIFIER)
            .verifyChanges(ChangedUpgrade.CERTIFICATE.changes())
            .orThrow(why -> new IllegalStateException(why.sentence()));
    BlockPin block = BlockPin.of(followed.history(Optional.empty()), head.height(), head.hash());
    return Records.with(Pins.of(ChangedUpgrade.SOURCE), "blocks", Map.of(ChainKind.ALPHA, block));
  }

  @Test
  void aJoinerThatHasOnlyTheFirstPinsDoesNotChoose() {
    start(Pins.of(ChangedUpgrade.SOURCE));
    offer(ChangedUpgrade.FORGED);

    assertThat(offer(ChangedUpgrade.CERTIFICATE)).isEqualTo("new");

    assertThat(held.describeContradiction()).isPresent();
    assertThat(held.trustedCertificates()).isEmpty();
  }

  @Test
  void joinerKeepsOnlyCertificatesThatFollowFromItsPins() {
    start(Pins.of(FIRST));
    assertThat(Stream.of(TWO, ONE, TWO).map(this::offer)).containsExactly("ignored", "new", "new");
    restart();
    assertThat(held.storedCertificates()).containsExactly(ONE, TWO);
  }

  @Test
  void aReplayedCertificateCostsNoSignatureCheck() {
    start(Pins.of(FIRST));
    offer(ONE);
    runs(SECOND);
    offer(RIVAL);
    int before = checks.get();

    assertThat(Stream.of(ONE, RIVAL).map(this::offer))
        .containsExactly("ignored", Trust.OWN_CONTRADICTED);
    assertThat(checks).hasValue(before);
  }

  @Test
  void anotherSourceChainIsRuledOutByThePinnedGenesisOrTheOwnOne() {
    start(Pins.of(FIRST));
    assertThat(offer(FOREIGN)).isEqualTo(BlockPin.CONTRADICTED);

    start(governorsOf(FIRST));
    trust.updateAndSave(known -> known.withOwnHistory(History.of(ONE.source().chain())));
    assertThat(offer(FOREIGN)).isEqualTo(Trust.OWN_CONTRADICTED);
    assertThat(held.trustedCertificates()).isEmpty();
  }

  @Test
  void twoSourcesThatTheSameGovernorsAttestedAreAContradiction() {
    start(governorsOf(FIRST));
    offer(ONE);
    assertThat(held.describeContradiction()).isEmpty();
    assertThat(offer(FOREIGN)).isEqualTo("new");
    assertThat(held.describeContradiction()).isPresent();
  }

  /** Starts a node that has carried out the first upgrade and pinned it. */
  private void upgraded() {
    start(Pins.of(FIRST));
    offer(ONE);
    runs(SECOND);
    start(Pins.of(SECOND));
  }

  @Test
  void aRivalOfARetiredGenerationIsOnlyEvidenceAlsoAtLaterStarts() {
    upgraded();
    assertThat(offer(Records.with(RIVAL, "sequence", 9L))).isEqualTo("certificate-part-differs");
    assertThat(offer(RIVAL)).isEqualTo(Trust.OWN_CONTRADICTED);
    assertThat(evidence()).containsExactly(RIVAL);
    assertThat(store().readAll()).containsExactly(ONE);

    store().save(RIVAL);
    start(Pins.of(FIRST));

    assertThat(held.describeContradiction()).isEmpty();
    assertThat(held.storedCertificates()).containsExactly(ONE);
  }

  @Test
  void evidenceThatCannotBeSavedIsReportedUntilItIs() throws IOException {
    upgraded();
    Path obstacle = Files.createFile(new HomeLayout(home).quarantine());
    offer(RIVAL);
    assertThat(upkeep.failures()).map(Upkeep.Failure::task).containsExactly(UpkeepTask.EVIDENCE);

    Files.delete(obstacle);
    offer(RIVAL);
    assertThat(upkeep.failures()).isEmpty();
  }

  @Test
  void retiredKeysCanStoreOnlyAFewCertificatesAndNeverDisplaceTheOneInUse() {
    upgraded();
    for (int i = 1; i <= 2 * HeldCertificates.MAX_EVIDENCE; i++) {
      assertThat(offer(Generations.resigned(ONE, i))).isEqualTo(Trust.OWN_CONTRADICTED);
    }

    assertThat(evidence()).hasSize(HeldCertificates.MAX_EVIDENCE);
    assertThat(held.storedCertificates()).containsExactly(ONE);
  }

  @Test
  void retiredKeysCannotUpgradeAnOldChainOnWhichThisNodeIsBehind() {
    start(Pins.of(SECOND));
    trust.updateAndSave(known -> known.withOwnHistory(History.of(ONE.source().chain())));

    assertThat(offer(RIVAL)).isEqualTo("ignored");
  }

  @Test
  void thePinnedGenerationCanStillContradictItself() {
    upgraded();
    offer(TWO);
    offer(Generations.resigned(TWO, 1));

    assertThat(held.describeContradiction()).isPresent();
    assertThat(offer(Generations.resigned(TWO, 2))).as("a third adds nothing").isEqualTo("ignored");
  }

  @Test
  void bothOfTwoThatContradictEachOtherAreKeptAndTheirFilesNamed() {
    start(Pins.of(FIRST));
    offer(ONE);
    assertThat(offer(Records.with(RIVAL, "sequence", RIVAL.sequence() + 1)))
        .isEqualTo("certificate-part-differs");
    assertThat(offer(RIVAL)).isEqualTo("new");

    assertThat(store().readAll()).containsExactlyInAnyOrder(ONE, RIVAL);
    assertThat(held.describeContradiction().orElseThrow())
        .contains(store().path(ONE).toString(), store().path(RIVAL).toString());
  }
}
