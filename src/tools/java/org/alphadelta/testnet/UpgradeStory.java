package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.LiveMember;

/** The story of the scenario {@code mission}, with all its edits. */
final class UpgradeStory implements MissionStory {
  private final Inspector check;
  private final Scene scene;
  private final Plan plan;
  private final Path target;
  private final GenesisPairId listed;
  private final List<String> founders;
  private Optional<VoteChecks> votes = Optional.empty();

  /** The heights at which the present operation began. */
  private Map<ChainName, Long> began = Map.of();

  /** Prepares the target genesis: for the user if the run proposes none, or else to compare. */
  UpgradeStory(Inspector check, Plan plan, MissionDirectory directory) {
    this.check = check;
    this.scene = check.scene();
    this.plan = plan;
    this.target = directory.genesis(1);
    this.founders = scene.stage().committee().members();
    check.log().step("genesis", "Prepare the upgrade target from a full list of members");
    this.listed =
        scene.listSuccessor(
            plan.includes(ScenarioStep.VOTES) ? directory.root().resolve("expected") : target,
            plan.upgrade().orElseThrow());
  }

  private UpgradeChecks upgrade() {
    return new UpgradeChecks(
        check, scene, founders, votes.orElseThrow().id(), votes.orElseThrow().activation());
  }

  @Override
  public void before(Operation operation) {
    if (began.isEmpty()) {
      agreement();
    }
    began = Maps.toMap(List.of(ChainName.values()), scene::height);
    String node = operation.node();
    RunLog log = check.log();
    log.approved().clear();
    String step = plan.flags().late ? "late" : "joiner";
    switch (operation.kind()) {
      case TRANSFER ->
          log.step(
              "transfer",
              node
                  + " sends credits to a new account"
                  + (node.equals("v1") ? "" : ", while the signer of v1 is killed"));
      case PROPOSE -> log.step("votes", "Derive the new genesis from the running network");
      case ACTIVATE ->
          log.step(
              plan.flags().oneShort ? "unchanged" : "split",
              "Wait for the activation height "
                  + upgrade().activation()
                  + ", and for blocks after it");

      case JOIN ->
          log.step(
              step, node + " joins with an empty home and the " + operation.pins() + " pin file");
      case BACKUP -> log.step(step, "Copy the whole home of " + node);
      case RESTORE -> log.step(step, node + " starts from its stale copy and must refuse to sign");
      case STOP, START -> log.step(step, node + " " + operation.kind().label() + "s");
      default -> {}
    }
  }

  private void agreement() {
    long alpha = scene.stage().committee().deltaGate().orElseThrow() + 1;
    founders.forEach(node -> check.genesis("agreement.genesis." + node, node));
    check.agreed("agreement", PairName.SOURCE, alpha, 2);
    check.read(
        "agreement.certificate.alpha", facts -> facts.certified(ChainName.ALPHA, alpha, founders));
    check.read(
        "agreement.certificate.delta", facts -> facts.certified(ChainName.DELTA, 2, founders));
    if (!plan.includes(ScenarioStep.VOTES)) {
      together("cluster.together");
    }
  }

  @Override
  public void submitted(Operation upgrade, Hash proposal, long activation) {
    votes =
        Optional.of(
            new VoteChecks(check, scene, scene.stage().proposing(upgrade), proposal, activation));
    votes.get().submitted(listed);
  }

  @Override
  public void after(Operation operation) {
    switch (operation.kind()) {
      case TRANSFER -> transferred(operation.node());
      case WAIT -> {
        if (votes.isEmpty() && plan.includes(ScenarioStep.TRANSFER)) {
          awaitSigner(false);
          signs("signer.returned", "v1");
        }
      }
      case PROPOSE -> {
        together("cluster.together");
        votes.orElseThrow().counted();
        neededApproval("signer.proposal", "proposal submit");
        neededApproval("signer.vote", "proposal vote");
      }
      case ACTIVATE -> activated();

      case JOIN, STOP, START, RESTORE -> {
        if (plan.flags().late) {
          late(operation);
        } else {
          joiner(operation);
        }
      }
      default -> {}
    }
  }

  private void transferred(String sender) {
    if (!sender.equals("v1")) {
      awaitSigner(true);
      long next = scene.height(ChainName.ALPHA) + 1;
      check.fact("a new block on v1", facts -> facts.agreed(ChainName.ALPHA, next, List.of("v1")));
      scene.inspected(
          "signer.away",
          true,
          "v1 reports its signer as away, and has followed Alpha to block " + next);
      return;
    }
    long height = scene.height(ChainName.ALPHA);
    check.read("transfer.block.alpha", facts -> facts.agreed(ChainName.ALPHA, height, founders));
    PublicKey payee = Scene.payee(sender);
    long credits = check.fact("the new account", facts -> facts.credits(ChainName.ALPHA, payee));
    Map<String, Long> served =
        Maps.toMap(
            founders,
            node ->
                check
                    .reader(scene.node(node), ChainName.ALPHA)
                    .account(payee)
                    .value()
                    .map(account -> account.balance())
                    .orElse(0L));
    check.expect(
        "transfer.state",
        served,
        Maps.toMap(founders, any -> credits),
        credits + " credits arrived, according to all " + founders.size() + " nodes");
    neededApproval("signer.transfer", "tx transfer");
  }

  private void awaitSigner(boolean away) {
    String code = ConditionCode.SIGNER_AWAY.label();
    scene.await(
        (away ? "the condition " : "the end of ") + code,
        () ->
            scene
                .node("v1")
                .status()
                .filter(
                    status ->
                        away
                            == status.conditions().stream()
                                .anyMatch(one -> one.code().equals(code))));
  }

  private void neededApproval(String id, String command) {
    if (plan.flags().remoteSigner) {
      check.expect(
          id,
          check.log().approved().stream().anyMatch(one -> one.startsWith("adn " + command)),
          true,
          "'adn " + command + "' was refused until the signer's operator approved it");
    }
  }

  private void activated() {
    if (plan.flags().oneShort) {
      upgrade().unchanged();
      return;
    }
    check.on(PairName.SOURCE).stream().limit(1).forEach(node -> upgrade().continued(node, target));
    if (plan.includes(ScenarioStep.SWAP)) {
      upgrade().swapped();
    }
    if (plan.flags().cluster) {
      check.genesis("cluster.genesis", "v1");
      together("cluster.followed");
    }
    if (plan.flags().remoteSigner) {
      signs("signer.upgraded", "v1");
    }
  }

  private void joiner(Operation operation) {
    String node = operation.node();
    if (operation.kind() == Operation.Kind.STOP) {
      check.stopped("joiner.stopped", List.of(node));
      return;
    }
    var genesis = check.status(node).genesis();
    String found =
        "the genesis is %s (source: %s, attestations: %s, needed: %s)"
            .formatted(
                genesis.verified() ? "verified" : "not verified",
                genesis.source(),
                genesis.have(),
                genesis.needed());
    if (operation.kind() == Operation.Kind.START) {
      scene.inspected(
          "joiner.cache", genesis.verified() && genesis.source().equals("cache"), found);
      signs("joiner.signs_again", node);
      return;
    }
    long needed = Quorum.governanceNeeded(scene.stage().committee().governors().size());
    scene.inspected(
        "joiner.verified",
        genesis.verified()
            && genesis.source().equals("peers")
            && genesis.needed() == needed
            && genesis.have() >= needed,
        found);
    check.genesis("joiner.genesis", node);
    check.agreed("joiner", PairName.TARGET, 1, 1);
    signs("joiner.signs", node);
  }

  private void late(Operation operation) {
    String node = operation.node();
    if (check.on(PairName.TARGET).contains(node)) {
      upgrade().moved("late.home.", node);
      signs("late.signs." + node, node);
    } else if (check.on(PairName.SOURCE).contains(node)) {
      upgrade().stayed(node);
    } else if (node.equals("v2")) {
      long left = upgrade().activation() - scene.height(ChainName.ALPHA);
      scene.inspected("late.before", left > 0, left + " blocks before the activation");
    }
  }

  /** Checks that a validator has signed during this operation, without an approval at a signer. */
  private void signs(String id, String node) {
    List<ChainName> chains =
        Stream.of(ChainKind.values())
            .map(kind -> ChainName.of(scene.stage().pair(), kind))
            .toList();
    boolean unaided = check.log().approved().isEmpty();
    scene.inspected(
        id,
        unaided
            && chains.stream()
                .allMatch(chain -> scene.signed(chain, node) > began.getOrDefault(chain, 0L)),
        "%s signed Alpha block %s and Delta block %s%s"
            .formatted(
                node,
                scene.signed(chains.getFirst(), node),
                scene.signed(chains.getLast(), node),
                unaided ? "" : ", after another approval"));
  }

  private void together(String id) {
    if (!plan.flags().cluster) {
      return;
    }
    List<LiveMember> machines = scene.machines("v1");
    JsonNode status =
        Json.parse(
            scene
                .await(
                    "exit code 0 of 'adn cluster status'",
                    () ->
                        Optional.of(
                                scene
                                    .terminal()
                                    .type(
                                        "cluster status -o json --home %s",
                                        machines.getFirst().home()))
                            .filter(asked -> asked.exitCode() == 0))
                .out());
    List<String> names = status.path("machines").findValuesAsText("name");
    check.expect(
        id,
        names.size(),
        machines.size(),
        status.path("holder").asText() + " is the signer among " + names);
  }

  @Override
  public void audit() {
    MissionFlags flags = plan.flags();
    if (flags.late || flags.cluster) {
      List<String> nodes = scene.stage().running();
      check.expect(
          flags.late ? "late.evidence" : "cluster.evidence",
          nodes.stream().filter(node -> check.status(node).evidence() > 0).toList(),
          List.of(),
          "no evidence of misbehaviour on " + nodes.size() + " nodes");
    }
    if (plan.includes(ScenarioStep.SWAP) && !flags.oneShort && !flags.listedAccounts) {
      upgrade().balances(node -> check.log().exits(node).size() == (flags.endsInMainnet() ? 1 : 0));
    }
  }
}
