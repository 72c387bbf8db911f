package org.alphadelta.cli.node;

import static org.alphadelta.Records.with;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Responses;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi;
import org.junit.jupiter.api.Test;

class StatusTextTest {
  @Test
  void anEffectStandsBelowItsCause() {
    Condition cause = Condition.of(ConditionCode.TOO_FEW_PEERS, Condition.NODE, 0, "a");
    Condition effect =
        Condition.of(ConditionCode.CHAIN_STALLED, "alpha g0", 0, "b").causedBy(cause.code());

    assertThat(
            StatusText.tabulateConditions(
                    Json.mapList(
                        List.of(effect, cause),
                        one -> NodeApi.ConditionJson.of(NetworkId.TESTNET, one)))
                .lines())
        .startsWith("CRITICAL  too-few-peers: a", "  effect  chain-stalled: b")
        .filteredOn(line -> line.startsWith("  next"))
        .hasSize(1);
  }

  @Test
  void anUpgradeThatHasTakenEffectIsNotScheduled() {
    var stayed =
        with(
            Responses.status("text"),
            "scheduled",
            Optional.of(new NodeApi.ScheduledJson(9, false, true)));

    assertThat(StatusText.of(stayed))
        .anyMatch(line -> line.startsWith("split"))
        .noneMatch(line -> line.startsWith("scheduled"));
  }
}
