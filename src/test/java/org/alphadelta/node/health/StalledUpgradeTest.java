package org.alphadelta.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class StalledUpgradeTest {
  private static final List<PublicKey> ABSENT = List.of(Actors.v(3), Actors.v(4));
  private static final HealthSnapshot UNATTESTED =
      SampleFacts.upgrades("unattested", Optional.of(new HealthSnapshot.Unattested(1, ABSENT)));

  private static HealthSnapshot with(HealthSnapshot facts, String component, Object value) {
    return Records.with(facts, "upgrades", Records.with(facts.upgrades(), component, value));
  }

  private static void namesTheAbsent(HealthSnapshot facts, ConditionCode code) {
    assertThat(
            UpgradeRules.evaluate(facts).filter(one -> one.code() == code).map(Condition::sentence))
        .singleElement()
        .asString()
        .contains(ConditionRules.formatAddresses(facts, ABSENT));
  }

  @Test
  void missingAttestationsAreNamedBeforeTheVoteAndAfterTheApproval() {
    assertThat(UpgradeRules.evaluate(UNATTESTED)).isEmpty();
    namesTheAbsent(
        with(UNATTESTED, "open", List.of(SampleFacts.UNVOTED)), ConditionCode.PREFLIGHT_FAILED);
    namesTheAbsent(
        with(UNATTESTED, "pending", Optional.of(HealthSnapshot.Pending.CERTIFICATE)),
        ConditionCode.UPGRADE_STALLED);
  }

  @Test
  void waitingForTheNewAlphaIsAStallOnlyIfItMakesNoBlocks() {
    Optional<HealthSnapshot.Pending> alpha = Optional.of(HealthSnapshot.Pending.ALPHA);
    assertThat(UpgradeRules.evaluate(SampleFacts.upgrades("pending", alpha))).isEmpty();
    namesTheAbsent(
        with(SampleFacts.stalled(ABSENT, List.of()), "pending", alpha),
        ConditionCode.UPGRADE_STALLED);
  }
}
