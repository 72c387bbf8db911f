package org.alphadelta.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.chain.Freshness;
import org.alphadelta.actor.node.NodeStatus;
import org.alphadelta.actor.node.NodeStatus.ChainProgress;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.ConditionJson;
import org.alphadelta.api.json.NodeApi.ReadyJson;
import org.alphadelta.core.chain.ChainKind;

/** Evaluates the conditions that a node must meet to pass the readiness check, {@code /readyz}. */
final class Health {
  private Health() {}

  /** Returns 200 if every condition holds, and 503 otherwise. */
  static Answer answer(NodeStatus status, boolean journalAnswered, boolean verbose) {
    List<ConditionJson> conditions =
        new ArrayList<>(
            List.of(
                new ConditionJson(
                    "genesis", status.genesis().verified(), status.genesis().sentence()),
                ledger(status, ChainKind.ALPHA),
                ledger(status, ChainKind.DELTA),
                progress(status, ChainKind.ALPHA),
                progress(status, ChainKind.DELTA),
                current(status, ChainKind.ALPHA),
                current(status, ChainKind.DELTA),
                upgrade(status),
                new ConditionJson(
                    "journal", journalAnswered, journalAnswered ? "ok" : "no response")));
    status
        .seat()
        .ifPresent(
            seat -> conditions.add(new ConditionJson("seat", seat.inOrder(), seat.sentence())));
    boolean ready = conditions.stream().allMatch(ConditionJson::ok);
    ReadyJson json = new ReadyJson(ready, verbose ? Optional.of(conditions) : Optional.empty());
    return Answer.of(ready ? Status.OK : Status.UNAVAILABLE, Answer.JSON, Json.write(json));
  }

  /** Returns the chain from which the node answers. Earlier and later chains may be open too. */
  private static Optional<ChainProgress> chain(NodeStatus status, ChainKind kind) {
    return status.chains().stream()
        .filter(c -> c.kind() == kind && status.pair().filter(c.pair()::equals).isPresent())
        .findFirst();
  }

  private static ConditionJson ledger(NodeStatus status, ChainKind kind) {
    Optional<ChainProgress> open = chain(status, kind);
    return new ConditionJson(
        "ledger_" + kind.label(),
        open.isPresent(),
        open.map(c -> "open at height " + c.height()).orElse("not open"));
  }

  private static ConditionJson current(NodeStatus status, ChainKind kind) {
    Freshness freshness =
        chain(status, kind)
            .map(ChainProgress::freshness)
            .orElse(Freshness.of(Freshness.State.EMPTY));
    return new ConditionJson(
        "current_" + kind.label(), freshness.isCurrent(), freshness.sentence());
  }

  /**
   * Returns the {@code /readyz} condition for one chain. The condition fails if the chain is
   * stalled. A chain that is idle because no block is due does not count as stalled.
   */
  private static ConditionJson progress(NodeStatus status, ChainKind kind) {
    Optional<ChainProgress> stalled = chain(status, kind).filter(c -> c.liveness().stalled());
    return new ConditionJson(
        "progress_" + kind.label(),
        stalled.isEmpty(),
        stalled.map(c -> c.liveness().sentence(status.network())).orElse("ok"));
  }

  /**
   * Returns the {@code /readyz} condition that fails while an upgrade cannot continue on this node.
   * The failing health check alerts the operator before the activation height.
   */
  private static ConditionJson upgrade(NodeStatus status) {
    Optional<String> blocked = status.upgrade().flatMap(NodeStatus.UpgradeProgress::blocked);
    return new ConditionJson(
        "upgrade", blocked.isEmpty(), blocked.map(why -> "blocked: " + why).orElse("ok"));
  }
}
