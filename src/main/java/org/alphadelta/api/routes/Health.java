package org.alphadelta.api.routes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.node.NodeStatus;
import org.alphadelta.actor.node.NodeStatus.ChainProgress;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Json;
import org.alphadelta.api.http.Status;
import org.alphadelta.core.chain.ChainKind;

/** Whether a node is ready, condition by condition. */
record Health(List<Condition> conditions) {
  record Condition(String name, boolean ok, String detail) {}

  Health {
    conditions = List.copyOf(conditions);
  }

  static Health of(NodeStatus status, boolean journalAnswered) {
    List<Condition> conditions =
        new ArrayList<>(
            List.of(
                new Condition("genesis", status.genesis().verified(), status.genesis().sentence()),
                ledger(status, ChainKind.ALPHA),
                ledger(status, ChainKind.DELTA),
                progress(status, ChainKind.ALPHA),
                progress(status, ChainKind.DELTA),
                upgrade(status),
                new Condition(
                    "journal", journalAnswered, journalAnswered ? "answered" : "did not answer")));
    status
        .seat()
        .ifPresent(seat -> conditions.add(new Condition("seat", seat.inOrder(), seat.sentence())));
    return new Health(conditions);
  }

  private static Condition ledger(NodeStatus status, ChainKind kind) {
    List<ChainProgress> open = status.chains().stream().filter(c -> c.kind() == kind).toList();
    return new Condition(
        "ledger_" + kind.label(),
        !open.isEmpty(),
        open.isEmpty() ? "not open" : "open at height " + open.get(0).height());
  }

  /** Whether the chain of the current pair makes blocks; one that none is due of is in order. */
  private static Condition progress(NodeStatus status, ChainKind kind) {
    Optional<ChainProgress> stalled =
        status.chains().stream()
            .filter(c -> c.kind() == kind && status.pair().filter(c.pair()::equals).isPresent())
            .filter(c -> c.liveness().stalled())
            .findFirst();
    return new Condition(
        "progress_" + kind.label(),
        stalled.isEmpty(),
        stalled.map(c -> c.liveness().sentence(status.network())).orElse("in order"));
  }

  /** A blocked upgrade needs its operator, before the activation height too. */
  private static Condition upgrade(NodeStatus status) {
    Optional<String> blocked = status.upgrade().flatMap(NodeStatus.UpgradeProgress::blocked);
    return new Condition(
        "upgrade", blocked.isEmpty(), blocked.map(why -> "blocked: " + why).orElse("in order"));
  }

  Answer answer(boolean verbose) {
    boolean ready = conditions.stream().allMatch(Condition::ok);
    ObjectNode json = Json.object();
    json.put("ready", ready);
    if (verbose) {
      json.set(
          "conditions",
          Json.array(
              conditions,
              c ->
                  Json.object().put("name", c.name()).put("ok", c.ok()).put("detail", c.detail())));
    }
    return Answer.of(ready ? Status.OK : Status.UNAVAILABLE, Answer.JSON, Json.write(json));
  }
}
