package org.alphadelta.node.health;

import static org.alphadelta.Records.with;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.SignerMessage;
import org.junit.jupiter.api.Test;

class InhibitionRulesTest {
  private static List<String> shown(HealthSnapshot facts) {
    return ConditionRules.evaluate(facts, (code, subject) -> true).stream()
        .map(one -> one.code() + one.cause().map(cause -> " from " + cause).orElse(""))
        .toList();
  }

  private static HealthSnapshot signerAway(HealthSnapshot facts) {
    return with(facts, "machine", SampleFacts.causing(ConditionCode.SIGNER_AWAY).machine());
  }

  @Test
  void disabledSigningExplainsAStallOnlyIfTheNetworkHasLeftTheChains() {
    HealthSnapshot stalled = SampleFacts.causing(ConditionCode.CHAIN_STALLED);
    assertThat(shown(SampleFacts.withSigningDisabled(stalled, DisabledReason.RECOVERED_LATER)))
        .containsExactlyInAnyOrder("chain-barred", "chain-stalled from chain-barred");
    assertThat(shown(SampleFacts.withSigningDisabled(stalled, DisabledReason.STOPPED)))
        .containsExactlyInAnyOrder("chain-barred", "chain-stalled");
  }

  @Test
  void aHungNodeBlamesNobodyElse() {
    HealthSnapshot stalled = SampleFacts.causing(ConditionCode.CHAIN_STALLED);
    assertThat(shown(SampleFacts.hung(stalled, Hang.Level.STUCK)))
        .containsExactly("node-stuck", "chain-stalled from node-stuck");
    assertThat(shown(SampleFacts.hung(SampleFacts.notSigning(4, Actors.v(4)), Hang.Level.STUCK)))
        .containsExactly("node-stuck");
    assertThat(
            ConditionRules.evaluate(
                SampleFacts.hung(stalled, Hang.Level.SLOW), (code, subject) -> true))
        .singleElement()
        .satisfies(
            stall -> {
              assertThat(stall.validators()).isEmpty();
              assertThat(stall.sentence()).contains("chains/").doesNotContain("missing");
            });
  }

  @Test
  void anAbsentSignerIsOneProblem() {
    assertThat(shown(signerAway(SampleFacts.causing(ConditionCode.NOT_SIGNING))))
        .containsExactly("signer-away");
    assertThat(shown(signerAway(SampleFacts.notSigning(4, Actors.v(1)))))
        .containsExactly("signer-away");
    assertThat(shown(signerAway(SampleFacts.stalled(List.of(Actors.v(4)), List.of(Actors.v(1))))))
        .containsExactly("signer-away", "chain-stalled from signer-away");
  }

  @Test
  void aBusySignerRefusesOnlyIfEtcdMayBeFull() {
    Optional<Rejection> busy = Optional.of(Rejection.of(SignerMessage.Refused.BUSY, "No etcd."));
    var signer = new HealthSnapshot.Signer(true, List.of(), busy, List.of(), List.of());
    assertThat(shown(SampleFacts.signer(signer))).isEmpty();

    Rejection full = Rejection.of(ConditionCode.ETCD_NEAR_QUOTA.label(), "etcd is full.");
    assertThat(shown(SampleFacts.signer(with(signer, "problems", List.of(full)))))
        .contains("signer-refuses");
  }

  @Test
  void itDoesNotExplainTheFailuresOfOthers() {
    assertThat(shown(signerAway(SampleFacts.causing(ConditionCode.CHAIN_STALLED))))
        .containsExactly("signer-away", "chain-stalled");
    assertThat(shown(signerAway(SampleFacts.notSigning(4, Actors.v(4)))))
        .containsExactly("signer-away", "margin-lost");
  }

  @Test
  void aCauseThatHasNotStartedHidesNothing() {
    assertThat(
            ConditionRules.evaluate(
                signerAway(SampleFacts.causing(ConditionCode.NOT_SIGNING)),
                (code, subject) -> false))
        .hasSize(2);
  }

  @Test
  void aWarningHidesNoCriticalEffect() {
    HealthSnapshot.Peers one = SampleFacts.causing(ConditionCode.NO_COMMITTEE_PEERS).peers();
    assertThat(shown(with(SampleFacts.causing(ConditionCode.NO_RECENT_VOTE), "peers", one)))
        .containsExactly("no-recent-vote from no-committee-peers", "no-committee-peers");
    assertThat(
            shown(
                with(
                    SampleFacts.causing(ConditionCode.CHAIN_STALLED),
                    "peers",
                    SampleFacts.NO_PEERS)))
        .containsExactly("chain-stalled from too-few-peers", "too-few-peers");
  }

  @Test
  void absentValidatorsAreNamedOnce() {
    assertThat(
            shown(
                with(
                    SampleFacts.causing(ConditionCode.CHAIN_STALLED),
                    "peers",
                    SampleFacts.causing(ConditionCode.NO_COMMITTEE_PEERS).peers())))
        .containsExactly("chain-stalled");
  }
}
