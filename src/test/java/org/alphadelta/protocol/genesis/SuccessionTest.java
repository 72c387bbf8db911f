package org.alphadelta.protocol.genesis;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class SuccessionTest {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();
  private static final Committee C = committee(4, 1);
  private static final Committee FOUR = committee(List.of(1, 2, 3, 5), List.of());
  private static final GenesisPair G0 = TestGenesis.SOURCE;
  private static final TestGenesis.Upgrade FIRST = TestGenesis.UPGRADE;
  private static final TestGenesis.Upgrade SECOND =
      TestGenesis.upgrade(FIRST.target(), NetworkId.TESTNET, 2, FOUR, List.of(1, 2, 3, 5));
  private static final TestGenesis.Upgrade THIRD =
      TestGenesis.upgrade(SECOND.target(), NetworkId.MAINNET, 0, FOUR, List.of(1, 2, 3, 5));
  private static final Pins PINS = Pairs.pins(G0);

  @Test
  void aListLeadsFromOldPinsToTheNewestGovernors() {
    Succession line = line(FIRST, SECOND, THIRD);
    assertThat(line.newestPair()).contains(THIRD.target().id());
    assertThat(line.newestPins()).isEqualTo(Pins.of(THIRD.target()));
  }

  @Test
  void aLineEndsAtAGap() {
    assertThat(line(FIRST, THIRD).certificates()).isEqualTo(certificates(FIRST));
    assertThat(line(SECOND, THIRD).certificates()).isEmpty();
  }

  @Test
  void aCertificateForAnotherGenesisOfTheNextGenerationDoesNotFollow() {
    Optional<Hash> predecessor = Optional.of(FIRST.target().delta().hash());
    GenesisPair other = TestGenesis.pair(NetworkId.TESTNET, 1, Actors.TARGET, predecessor);
    TestGenesis.Upgrade wrong =
        TestGenesis.upgrade(other, NetworkId.TESTNET, 2, Actors.TARGET, List.of(1, 2, 3, 5));
    assertThat(UpgradeCertificates.verify(wrong.certificate(), Pairs.pins(other), VERIFIER))
        .isInstanceOf(UpgradeVerdict.Verified.class);
    assertThat(line(FIRST, wrong).certificates()).isEqualTo(certificates(FIRST));
  }

  private static Succession line(TestGenesis.Upgrade... upgrades) {
    return line(G0, certificates(upgrades));
  }

  private static Succession line(GenesisPair pinned, List<UpgradeCertificate> certificates) {
    return Trust.of(Pairs.pins(pinned))
        .withCertificates(certificates, VERIFIER)
        .upgradesFromPinnedGeneration();
  }

  @Test
  void findsTheLongestSeriesAmongUnorderedCertificates() {
    assertThat(line(THIRD, FIRST, SECOND, FIRST).certificates())
        .isEqualTo(certificates(FIRST, SECOND, THIRD));
    assertThat(line(SECOND, FIRST).newestPair()).contains(SECOND.target().id());
  }

  @Test
  void aLineLeadsFromDevnetByTestnetToMainnet() {
    GenesisPair devnet = TestGenesis.pair(NetworkId.DEVNET, 0, C, Optional.empty());
    TestGenesis.Upgrade testnet =
        TestGenesis.upgrade(devnet, NetworkId.TESTNET, 0, C, List.of(1, 2, 3, 4));
    TestGenesis.Upgrade mainnet =
        TestGenesis.upgrade(testnet.target(), NetworkId.MAINNET, 0, C, List.of(1, 2, 3, 4));
    Succession line = line(devnet, certificates(mainnet, testnet));
    assertThat(line.newestPair()).contains(mainnet.target().id());
    assertThat(line.findPrefixTo(testnet.target().id())).contains(line.prefix(1));
  }

  /**
   * An attacker with the keys of an old generation could otherwise certify upgrades without end.
   */
  @Test
  void anEndlessSuccessionIsFollowedUpToALimit() {
    Committee one = committee(1, 0);
    GenesisPair first = TestGenesis.testnet(0, one);
    List<UpgradeCertificate> endless = new ArrayList<>();
    GenesisPair last = first;
    for (int generation = 1; generation <= Succession.MAX_UPGRADES + 1; generation++) {
      TestGenesis.Upgrade next =
          TestGenesis.upgrade(last, NetworkId.TESTNET, generation, one, List.of(1));
      endless.add(next.certificate());
      last = next.target();
    }
    assertThat(line(first, endless).certificates())
        .isEqualTo(endless.subList(0, Succession.MAX_UPGRADES));
  }

  @Test
  void withoutACertificateThePinsStay() {
    Succession line = line(SECOND);
    assertThat(line.certificates()).isEmpty();
    assertThat(line.newestPair()).isEmpty();
    assertThat(line.newestPins()).isEqualTo(PINS);
  }

  @Test
  void twoValidCertificatesThatDisagreeAreAContradictionNeverAChoice() {
    TestGenesis.Upgrade rival =
        TestGenesis.upgrade(G0, NetworkId.TESTNET, 1, C, List.of(1, 2, 3, 4), 31);
    for (List<UpgradeCertificate> heap :
        List.of(certificates(FIRST, rival, SECOND), certificates(rival, SECOND, FIRST))) {
      Succession.Contradiction both =
          Trust.of(PINS)
              .withCertificates(heap, VERIFIER)
              .findConflictingCertificates()
              .orElseThrow();
      assertThat(line(G0, heap).certificates()).isEmpty();
      assertThat(List.of(both.one(), both.other()))
          .containsExactlyInAnyOrder(FIRST.certificate(), rival.certificate());
    }
  }

  @Test
  void anInvalidRivalIsPassedOver() {
    UpgradeCertificate good = FIRST.certificate();
    UpgradeCertificate forged = Records.with(good, "sequence", good.sequence() + 1);
    assertThat(line(G0, List.of(forged, good)).certificates()).containsExactly(good);
  }

  private static List<UpgradeCertificate> certificates(TestGenesis.Upgrade... upgrades) {
    return Arrays.stream(upgrades).map(TestGenesis.Upgrade::certificate).toList();
  }
}
