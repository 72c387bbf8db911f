package org.alphadelta.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.Trust;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Actors;
import org.alphadelta.runtime.Pairs;
import org.alphadelta.wire.Admission;
import org.alphadelta.wire.Hello;
import org.alphadelta.wire.Wanted;
import org.junit.jupiter.api.Test;

class AdmissionPolicyTest {
  /** More certificates than fit into one refusal. */
  private static final int UPGRADES = 6;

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
      known.addAll(refused(policy, wanted));
      GenesisPairId next = newest(pairs.getFirst(), known);
      assertThat(next).as("refusal " + ++refusals + " leads on").isNotEqualTo(wanted);
      wanted = next;
    }
    assertThat(refusals).isEqualTo(2);
    assertThat(refused(policy, pairs.get(5).id()))
        .as("the one that led to this generation may contradict what the dialer knows")
        .containsExactly(certificates.get(0), certificates.get(1));
  }

  @Test
  void aNodeThatHasStayedTellsOnlyOfUpgradesThatTheDialerHasNotFollowed() {
    GenesisPair source = Pairs.testnet(3);
    GenesisPair target = Pairs.successor(source, 3, 1000);
    GenesisPair rival = Pairs.successor(source, 3, 2000);
    UpgradeCertificate certificate = Pairs.certificate(source, target, 40, List.of(1, 2, 3));
    AdmissionPolicy stayer =
        new AdmissionPolicy(
            Set.of(NetworkId.TESTNET),
            Map.of(),
            Optional.of(source.id()),
            List.of(certificate),
            Map.of());

    assertThat(refused(stayer, target.id())).isEmpty();
    assertThat(refused(stayer, rival.id())).containsExactly(certificate);
  }

  private static GenesisPairId newest(GenesisPair pinned, Set<UpgradeCertificate> known) {
    return Trust.of(Pins.of(pinned))
        .withCertificates(known, Ed25519.verifier())
        .line()
        .newest()
        .orElse(pinned.id());
  }

  private static List<UpgradeCertificate> refused(AdmissionPolicy policy, GenesisPairId wanted) {
    Hello hello =
        new Hello(
            Hello.OLDEST_PROTOCOL,
            Hello.NEWEST_PROTOCOL,
            new Wanted.Pair(wanted),
            Bytes.of(new byte[Hello.NONCE_BYTES]),
            Actors.v(1),
            Optional.empty(),
            Optional.empty(),
            "test");
    return ((Admission.Decision.Refused) policy.admit(hello)).refusal().certificates();
  }
}
