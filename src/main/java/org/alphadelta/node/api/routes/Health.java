package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.CheckJson;
import org.alphadelta.node.api.json.NodeApi.ReadyJson;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.health.ClusterHealth;
import org.alphadelta.node.health.MachineState;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.root.NodeStatus.ChainProgress;

/**
 * Answers {@code /readyz}: whether a load balancer should send clients to this node. Unlike a
 * condition, a check follows the facts without delay, so that no client gets an outdated answer.
 */
final class Health {
  private Health() {}

  /** Returns 200 if every check passes, and 503 otherwise. */
  static Answer readinessResponse(
      NodeStatus status,
      boolean isLeftBehind,
      boolean journalAnswered,
      boolean asMachine,
      boolean verbose) {
    List<CheckJson> checks =
        new ArrayList<>(
            List.of(
                new CheckJson("genesis", status.genesis().verified(), status.genesis().sentence()),
                checkLedgerOpen(status, ChainKind.ALPHA),
                checkLedgerOpen(status, ChainKind.DELTA),
                checkNotStalled(status, ChainKind.ALPHA),
                checkNotStalled(status, ChainKind.DELTA),
                checkCaughtUp(status, ChainKind.ALPHA),
                checkCaughtUp(status, ChainKind.DELTA),
                checkUpgradeNotBlocked(status),
                new CheckJson("journal", journalAnswered, journalAnswered ? "ok" : "no response")));
    status.conditions().stream()
        .filter(one -> one.code() == ConditionCode.NODE_STUCK)
        .forEach(one -> checks.add(new CheckJson("responsive", false, one.sentence())));
    if (isLeftBehind) {
      checks.add(new CheckJson("network", false, LeftBehind.SENTENCE));
    }
    if (asMachine) {
      checks.add(checkMachine(status));
    }
    boolean ready = checks.stream().allMatch(CheckJson::ok);
    ReadyJson json =
        new ReadyJson(
            ready,
            verbose ? Optional.of(checks) : Optional.empty(),
            verbose
                ? Optional.of(NodeResponses.conditions(status).conditions())
                : Optional.empty());
    return Answer.of(ready ? Status.OK : Status.UNAVAILABLE, Answer.JSON, Json.write(json));
  }

  /**
   * Returns the check on the strength of which an update stops the next machine. A validator
   * outside the committee passes, because it has nothing to sign and must still be updated.
   */
  private static CheckJson checkMachine(NodeStatus status) {
    Optional<MachineState> own = status.cluster().map(ClusterHealth::ownState);
    return new CheckJson(
        "machine",
        own.filter(one -> one == MachineState.READY || one == MachineState.NO_MEMBER).isPresent(),
        own.map(MachineState::phrase).orElse("is not part of a cluster"));
  }

  /** Returns the chain from which the node answers. Earlier and later chains may be open too. */
  private static Optional<ChainProgress> findCurrentChain(NodeStatus status, ChainKind kind) {
    return status.chains().stream()
        .filter(c -> c.kind() == kind && status.pair().filter(c.pair()::equals).isPresent())
        .findFirst();
  }

  private static CheckJson checkLedgerOpen(NodeStatus status, ChainKind kind) {
    Optional<ChainProgress> open = findCurrentChain(status, kind);
    return new CheckJson(
        "ledger_" + kind.label(),
        open.isPresent(),
        open.map(c -> "open at height " + c.height()).orElse("not open"));
  }

  private static CheckJson checkCaughtUp(NodeStatus status, ChainKind kind) {
    Freshness freshness =
        findCurrentChain(status, kind)
            .map(ChainProgress::freshness)
            .orElse(Freshness.of(Freshness.State.EMPTY));
    return new CheckJson("current_" + kind.label(), freshness.isCurrent(), freshness.sentence());
  }

  /**
   * Returns the {@code /readyz} check for one chain. The check fails if the chain is stalled. A
   * chain that is idle because no block is due does not count as stalled.
   */
  private static CheckJson checkNotStalled(NodeStatus status, ChainKind kind) {
    Optional<ChainProgress> stalled =
        findCurrentChain(status, kind).filter(c -> c.liveness().stalled());
    return new CheckJson(
        "progress_" + kind.label(),
        stalled.isEmpty(),
        stalled.map(c -> "no block for " + c.liveness().idleMillis() / 1000 + " s").orElse("ok"));
  }

  /**
   * Returns the {@code /readyz} check that fails while an upgrade cannot continue on this node. The
   * failing health check alerts the operator before the activation height.
   */
  private static CheckJson checkUpgradeNotBlocked(NodeStatus status) {
    Optional<Rejection> blocked = status.upgrade().flatMap(NodeStatus.UpgradeProgress::blocked);
    return new CheckJson(
        "upgrade",
        blocked.isEmpty(),
        blocked.map(why -> "blocked: " + why.sentence()).orElse("ok"));
  }
}
