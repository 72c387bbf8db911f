package org.alphadelta.node.voting;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.node.bootstrap.Generations;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

/** A proposal that validators 1 to 3 of four voted YES on, and its certificate. */
class ApprovedUpgradesTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final UpgradeCertificate CERTIFICATE = Generations.ONE;
  private static final Hash PROPOSAL = CERTIFICATE.proposal();

  private static List<UpgradeCertificate> due(ApprovedUpgrades approvals, int validator) {
    return approvals.certificatesToActivate(v(validator)::equals);
  }

  @Test
  void actsOnlyWithBothApprovalAndCertificate() {
    assertThat(due(ApprovedUpgrades.NONE.withApproved(PROPOSAL), 1)).isEmpty();
    assertThat(due(ApprovedUpgrades.NONE.withCertificates(List.of(CERTIFICATE)), 1)).isEmpty();
    ApprovedUpgrades both =
        ApprovedUpgrades.NONE.withApproved(PROPOSAL).withCertificates(List.of(CERTIFICATE));
    assertThat(both.hasCertificateFor(PROPOSAL)).isTrue();
    assertThat(both.approvedCertificates()).containsExactly(CERTIFICATE);
    assertThat(due(both, 1)).containsExactly(CERTIFICATE);
  }

  @Test
  void actsOncePerProposalUntilTheSourceIsLeft() {
    ApprovedUpgrades both =
        ApprovedUpgrades.NONE
            .withApproved(PROPOSAL)
            .withCertificates(List.of(CERTIFICATE, CERTIFICATE));
    assertThat(due(both, 2)).containsExactly(CERTIFICATE);
    assertThat(
            due(
                both.withSourceLeft(
                    Pairs.pair(1, Actors.committee(3, 0), 1, Optional.empty()).id()),
                2))
        .hasSize(1);
    ApprovedUpgrades after =
        both.withSourceLeft(SOURCE.id()).withCertificates(List.of(CERTIFICATE));
    assertThat(due(after, 2)).isEmpty();
    assertThat(after.approvedCertificates()).containsExactly(CERTIFICATE);
  }

  @Test
  void onlyYesVotersOfTheCommitteeAct() {
    ApprovedUpgrades both =
        ApprovedUpgrades.NONE.withApproved(PROPOSAL).withCertificates(List.of(CERTIFICATE));
    assertThat(due(both, 4)).isEmpty();
    assertThat(due(both, 9)).isEmpty();
    assertThat(both.certificatesToActivate(key -> false)).isEmpty();
  }
}
