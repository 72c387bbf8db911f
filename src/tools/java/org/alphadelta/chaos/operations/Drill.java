package org.alphadelta.chaos.operations;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Scrape;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.MissingJson;
import org.alphadelta.node.api.json.NodeApi.NumberJson;
import org.alphadelta.node.api.json.NodeApi.ReadyJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/**
 * The operation {@code drill}. It stops validators until the margin is lost, and then the quorum.
 * The other nodes must raise the alarms of docs/reference/conditions.md, with the right validators.
 */
final class Drill {
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final int PATIENCE_BLOCKS = 30;

  private final Operator operator;
  private final RunContext run;
  private final OperatorDriver driver;
  private final Stage stage;
  private final List<String> members;
  private final int quorum;

  /** The nodes of the newest chains that still run. */
  private final List<String> running;

  private final List<String> stopped = new ArrayList<>();

  Drill(Operator operator) {
    this.operator = operator;
    this.run = operator.run();
    this.driver = operator.driver();
    this.stage = driver.stage();
    this.members = stage.committee().members();
    this.quorum = 2 * members.size() / 3 + 1;
    this.running =
        new ArrayList<>(
            stage.running().stream().filter(node -> stage.pairOf(node) == stage.pair()).toList());
  }

  void perform(Draws draws) {
    List<String> honest =
        new ArrayList<>(stage.signing().stream().filter(run.homes().roster()::isHonest).toList());
    if (honest.size() < quorum) {
      throw NotDone.stalled();
    }
    driver.awaitNewBlocksOn(honest);
    Collections.rotate(honest, draws.of("first").below(honest.size()));
    List<String> kept = honest.subList(0, quorum);
    stop(node -> members.contains(node) && !kept.contains(node));
    if (members.size() > quorum) {
      kept.forEach(node -> checkStatusEventually(node, this::requireMarginLost));
    }
    String last = kept.getLast();
    List<String> witnesses = kept.subList(0, quorum - 1);
    Optional<SignerHost> signer = driver.services().signer(last);
    if (signer.isPresent()) {
      stage
          .signerHosts(last)
          .forEach(host -> signer.get().killAndHoldDown(host, OperatorDriver.OPERATOR));
      checkStatusEventually(last, status -> requireCondition(status, "signer-away", ""));
    }
    stop(last::equals);
    witnesses.forEach(node -> checkStatusEventually(node, status -> requireStalled(node, status)));
    // All machines of a stalled validator must raise the alarm too.
    witnesses.stream()
        .filter(stage::isClustered)
        .flatMap(node -> driver.machines(node).stream())
        .forEach(
            one ->
                driver.await(
                    "the alarm of " + one.name(),
                    () ->
                        OperatorDriver.readConditionCodes(one).anyMatch("chain-stalled"::equals)));
    // No operator can stop an outsider, which stays a peer.
    if (quorum > 1 && !hasOutsiders() && draws.of("alone").below(running.size()) == 0) {

      String alone = kept.getFirst();
      stop(node -> !node.equals(alone));
      NodeHome lonely = driver.respondingMachine(alone);
      driver.machines(alone).stream().filter(one -> !one.equals(lonely)).forEach(driver::stop);
      checkStatusEventually(alone, Drill::requireIsolated);
      driver.machines(alone).forEach(driver::start);
    }
    stage
        .signerHosts(last)
        .forEach(host -> signer.orElseThrow().release(host, OperatorDriver.OPERATOR));
    stopped.forEach(node -> driver.machines(node).forEach(driver::start));
  }

  private boolean hasOutsiders() {
    return run.homes().roster().nodes().stream()
        .anyMatch(node -> node.part() == Roster.Part.OUTSIDER);
  }

  private void stop(Predicate<String> which) {
    for (String node : running.stream().filter(which).toList()) {
      driver.machines(node).reversed().forEach(driver::stop);
      running.remove(node);
      stopped.add(node);
    }
  }

  private void checkStatusEventually(String node, Consumer<StatusJson> check) {
    Runnable ask =
        () ->
            check.accept(
                driver
                    .respondingMachine(node)
                    .member()
                    .node()
                    .get("/v1/node/status", StatusJson.class));
    Duration patience =
        PATIENCE.plusMillis(PATIENCE_BLOCKS * driver.parametersInForce().blockIntervalMillis());
    if (!Waiting.until(patience, POLL, () -> findFlaw(ask).isEmpty())) {
      findFlaw(ask)
          .ifPresent(
              why ->
                  operator.check(
                      node,
                      "drill.alarms",
                      false,
                      "it misreported the absence of " + absentValidators() + ": " + why));
    }
  }

  private static Optional<String> findFlaw(Runnable check) {
    try {
      check.run();
      return Optional.empty();
    } catch (MissionFailed | OperatorError wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }

  private static void requireEqual(String subject, Object found, Object expected) {
    if (!found.equals(expected)) {
      throw new MissionFailed(subject + ": found " + found + ", expected " + expected);
    }
  }

  private Set<String> absentValidators() {
    return new TreeSet<>(members.stream().filter(node -> !running.contains(node)).toList());
  }

  private Set<String> names(List<Address> validators) {
    return new TreeSet<>(
        validators.stream().map(one -> run.homes().roster().nameOf(one.key())).toList());
  }

  /** Returns a condition that the status must have. {@code subject} may be only the beginning. */
  static ConditionJson requireCondition(StatusJson status, String codes, String subject) {
    return status.conditions().stream()
        .filter(one -> one.code().matches(codes) && one.subject().startsWith(subject))
        .findFirst()
        .orElseThrow(
            () -> new MissionFailed(("it lacks the condition " + codes + " " + subject).strip()));
  }

  private static void requireNoCondition(StatusJson status, String codes) {
    requireEqual(
        "its conditions without a cause of their own",
        status.conditions().stream()
            .map(ConditionJson::code)
            .filter(code -> code.matches(codes))
            .toList(),
        List.of());
  }

  private void requireValidatorCounts(ConditionJson condition, String present) {
    for (NumberJson number :
        List.of(
            new NumberJson(present, (long) members.size() - absentValidators().size()),
            new NumberJson("needed", quorum),
            new NumberJson("committee", members.size()))) {
      requireEqual(
          "a number of " + condition.code(),
          condition.numbers().stream().filter(one -> one.name().equals(number.name())).toList(),
          List.of(number));
    }
    requireEqual(
        "the absent validators that " + condition.code() + " leaves out",
        Sets.difference(absentValidators(), names(condition.validators())),
        Set.of());
  }

  private static ChainStatusJson requireChain(StatusJson status, ChainKind kind) {
    return status.chain(kind).orElseThrow(() -> new MissionFailed("its status lacks " + kind));
  }

  private void requireMarginLost(StatusJson status) {
    requireValidatorCounts(requireCondition(status, "margin-lost", ""), "signing");
    requireNoCondition(status, "no-committee-peers|too-few-peers|not-signing|no-recent-vote");
    for (ChainKind kind : ChainKind.values()) {
      requireEqual(
          "the validators that do not sign " + kind,
          names(requireChain(status, kind).liveness().notSigning()),
          absentValidators());
    }
  }

  private void requireStalled(String node, StatusJson status) {
    for (ChainKind kind : ChainKind.values()) {
      ChainStatusJson chain = requireChain(status, kind);
      requireValidatorCounts(requireCondition(status, "chain-stalled", kind.label()), "online");
      requireEqual("its activity on " + kind, chain.activity(), "stalled");
      requireEqual(
          "the missing validators of " + kind,
          names(chain.liveness().missing().stream().map(MissingJson::validator).toList()),
          absentValidators());
    }
    requireNoCondition(status, "margin-lost|node-behind|no-committee-peers");
    LiveMember machine = driver.respondingMachine(node).member();
    requireEqual(
        "whether it is ready",
        machine.ask("/readyz", ReadyJson.class).filter(ReadyJson::ready).isPresent(),
        false);
    requireEqual(
        "whether its journal has the stall",
        machine.events("node").anyMatch(one -> one.sentence().startsWith("chain-stalled")),
        true);
    requireEqual(
        "whether its log has the stall",
        !stage.deployment().settings().isEmpty()
            || run.readLog(machine.name()).contains("condition.started chain-stalled"),
        true);
    requireEqual(
        "the stall in its metrics", Scrape.of(machine).sum("adn_condition", "chain-stalled"), 1L);
  }

  private static void requireIsolated(StatusJson status) {
    String causes = "too-few-peers|other-network|sentry-down";
    requireCondition(status, causes, "");
    requireEqual(
        "whether its stall names a cause",
        requireCondition(status, "chain-stalled", "").cause().orElse("").matches(causes),
        true);
  }
}
