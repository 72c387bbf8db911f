package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.Test;

class AdmissionPolicyTest {
  /** More certificates than fit into one refusal. */
  private static final int UPGRADES = 6;

  private static final int DIALS = 256;

  @Test
  void aDialerThatIsManyUpgradesBehindLearnsOfAllOfThemFromRefusals() {
    List<GenesisPair> pairs = new ArrayList<>(List.of(Pairs.testnet(3)));
    List<UpgradeCertificate> certificates = new ArrayList<>();
    for (int generation = 1; generation <= UPGRADES; generation++) {
      GenesisPair source = pairs.getLast();
      pairs.add(Pairs.successor(source, 3, 1000));
      certificates.addFirst(
          Pairs.certificate(source, pairs.getLast(), 40, List.of(1, 2, 3))); // in file order
    }
    GenesisPairId newest = pairs.getLast().id();
    AdmissionPolicy policy =
        new AdmissionPolicy(
            Set.of(NetworkId.TESTNET), Map.of(), Optional.of(newest), certificates, Map.of());

    Set<UpgradeCertificate> known = new LinkedHashSet<>();
    GenesisPairId wanted = pairs.getFirst().id();
    int refusals = 0;
    while (!wanted.equals(newest)) {
      known.addAll(refused(policy, wanted, refusals));
      GenesisPairId next = newest(pairs.getFirst(), known);
      assertThat(next).as("refusal " + ++refusals + " leads on").isNotEqualTo(wanted);
      wanted = next;
    }
    assertThat(refusals).isEqualTo(2);
    assertThat(refused(policy, pairs.get(5).id(), 1))
        .as("the one that led to this generation may contradict what the dialer knows")
        .containsExactly(certificates.get(0), certificates.get(1));
  }

  @Test
  void aNodeThatHasStayedRarelyTellsOfTheUpgradeThatTheDialerHasFollowed() {
    GenesisPair source = Pairs.testnet(3);
    GenesisPair target = Pairs.successor(source, 3, 1000);
    GenesisPair rival = Pairs.successor(source, 3, 2000);
    UpgradeCertificate certificate = Pairs.certificate(source, target, 40, List.of(1, 2, 3));
    AdmissionPolicy remaining =
        new AdmissionPolicy(
            Set.of(NetworkId.TESTNET),
            Map.of(),
            Optional.of(source.id()),
            List.of(certificate),
            Map.of());

    assertThat(dialOften(remaining, target.id())).hasSizeLessThan(DIALS / 10);
    assertThat(dialOften(remaining, rival.id())).hasSize(DIALS).containsOnly(certificate);
  }

  @Test
  void aDialerLearnsOfARivalCertificateForItsOwnGenesis() {
    GenesisPair source = Pairs.testnet(3);
    GenesisPair target = Pairs.successor(source, 3, 1000);
    UpgradeCertificate followed = Pairs.certificate(source, target, 40, List.of(1, 2, 3));
    UpgradeCertificate rival = Pairs.certificate(source, target, 50, List.of(1, 2, 3));
    AdmissionPolicy remaining =
        new AdmissionPolicy(
            Set.of(NetworkId.TESTNET),
            Map.of(),
            Optional.of(source.id()),
            List.of(rival),
            Map.of());

    Trust dialer =
        Trust.of(Pins.of(source))
            .withCertificates(List.of(followed), Ed25519.verifier())
            .withCertificates(dialOften(remaining, target.id()), Ed25519.verifier());

    assertThat(dialer.findConflictingCertificates()).isPresent();
  }

  /** Returns the certificates of all refusals. Each dial has another nonce. */
  private static List<UpgradeCertificate> dialOften(AdmissionPolicy policy, GenesisPairId wanted) {
    return IntStream.range(0, DIALS)
        .mapToObj(dial -> refused(policy, wanted, dial))
        .flatMap(List::stream)
        .toList();
  }

  private static GenesisPairId newest(GenesisPair pinned, Set<UpgradeCertificate> known) {
    return Trust.of(Pins.of(pinned))
        .withCertificates(known, Ed25519.verifier())
        .upgradesFromPinnedGeneration()
        .newestPair()
        .orElse(pinned.id());
  }

  private static List<UpgradeCertificate> refused(
      AdmissionPolicy policy, GenesisPairId wanted, int dial) {
    byte[] nonce = new byte[Hello.NONCE_BYTES];
    Arrays.fill(nonce, (byte) dial);
    Hello hello =
        new Hello(
            Hello.OLDEST_PROTOCOL,
            Hello.NEWEST_PROTOCOL,
            new Wanted.Pair(wanted),
            Bytes.of(nonce),
            Actors.v(1),
            Optional.empty(),
            Optional.empty(),
            "test");
    return ((Admission.Decision.Refused) policy.admit(hello)).refusal().certificates();
  }
}
