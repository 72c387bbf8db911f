package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;

import java.util.stream.Stream;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.governance.HistoryBudget;
import org.alphadelta.protocol.governance.Progression;

/** Warns of the limits that a network reaches with age. See docs/reference/limits.md. */
final class LimitRules {
  private static final int WARN_PERCENT = 75;

  private record Limit(String name, long used, long most, String meaning) {}

  private LimitRules() {}

  static Stream<Condition> evaluate(HealthSnapshot facts) {
    return facts.changes().stream()
        .flatMap(changes -> limits(facts, changes))
        .filter(limit -> 100 * limit.used() >= WARN_PERCENT * limit.most())
        .map(
            limit ->
                Condition.of(
                        ConditionCode.LIMIT_NEAR,
                        limit.name(),
                        facts.nowMillis(),
                        lenientFormat("%s of %s %s", limit.used(), limit.most(), limit.meaning()))
                    .with("used", limit.used())
                    .with("limit", limit.most()));
  }

  private static Stream<Limit> limits(HealthSnapshot facts, HealthSnapshot.Changes changes) {
    int made = changes.state().changes().effective().size();
    int members = changes.committee().size();
    Stream<Limit> everywhere =
        Stream.of(
            new Limit(
                "validator-changes",
                made,
                HistoryBudget.estimateMaxRotationsAndLeaves(facts.network(), members),
                "validator changes are made, after which the chain refuses rotations and departures"),
            new Limit(
                "validator-keys",
                changes.held().size(),
                PublicKeyFile.MAX_KEYS,
                "keys that a validator may hold are in use"),
            new Limit(
                "upgrades",
                changes.upgradesSincePin(),
                Succession.MAX_UPGRADES,
                "upgrades that a node follows from its pin file have taken place"));
    long followed =
        HistoryBudget.maxProofBytesForHeap(facts.machine().heap().limit() << 20)
            / HistoryBudget.maxChangeProofBytes(members);
    return Progression.isNeverUpgraded(facts.network())
        ? Stream.concat(
            everywhere,
            Stream.of(
                new Limit(
                    "history-heap",
                    made,
                    followed,
                    "validator changes that a joiner with this node's heap can verify are made")))
        : everywhere;
  }
}
