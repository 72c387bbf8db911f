package org.alphadelta.chaos.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.journal.Streams;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * Proposes the scenario's upgrade and votes on it with the commands that operators use. The chain
 * is held while an operator of a running node is still busy, so that no deadline is missed only
 * because this machine is slow.
 */
final class Operators {
  private static final String HOLD = "operators";
  private static final String ERROR_PREFIX = "adn: ";
  private static final long TICK_MILLIS = 250;

  /** The longest time for which the chain is held for one step. A fault may prevent the step. */
  private static final long PATIENCE_MILLIS = 30_000;

  private enum Step {
    PROPOSE,
    VOTE,
    GET_READY,
    DONE
  }

  /** The proposal, and the height of the block that holds it. */
  private record Submitted(Hash id, long height) {}

  private final RunContext run;
  private final Scenario.Upgrade upgrade;
  private final Nodes nodes;
  private final Brake brake;
  private final RuleSchedule schedule;
  private final Set<String> busy = new HashSet<>();
  private final Map<Step, Set<String>> done = new EnumMap<>(Step.class);
  private final Map<Step, Long> heldSinceMillis = new EnumMap<>(Step.class);
  private final Set<String> complaints = new HashSet<>();
  private Optional<Submitted> proposal = Optional.empty();

  Operators(RunContext run, Nodes nodes, Brake brake, RuleSchedule schedule) {
    this.run = run;
    this.upgrade = run.scenario().upgrade().orElseThrow();
    this.nodes = nodes;
    this.brake = brake;
    this.schedule = schedule;
    run.subscribe(this::follow);
  }

  private void follow(Event event) {
    if (!(event instanceof Event.BlockStored stored) || stored.chain() != ChainName.ALPHA) {
      return;
    }
    PublicKey proposer = run.homes().node(upgrade.yes().getFirst()).node().key();
    for (SignedTransaction signed : stored.block().block().transactions()) {
      Transaction sent = signed.transaction();
      if (proposal.isEmpty()
          && sent.sender().equals(proposer)
          && sent.payload() instanceof Payload.SubmitProposal(ProposalTerms terms)
          && terms.alphaExpectedHash().equals(run.homes().pair(PairName.TARGET).alpha())) {
        Hash id = terms.id(run.homes().id(ChainName.ALPHA), proposer, sent.sequence());
        proposal = Optional.of(new Submitted(id, stored.block().block().height()));
      }
    }
  }

  /** Acts now, and again and again until the activation height. */
  void begin() {
    long height = schedule.height(ChainName.ALPHA);
    if (height > upgrade.activationHeight()) {
      brake.release(HOLD);
      return;
    }
    Step first = Step.DONE;
    for (Step step : List.of(Step.GET_READY, Step.VOTE, Step.PROPOSE)) {
      List<SupervisedNode> due = due(step);
      due.forEach(node -> attempt(step, node));
      first = due.isEmpty() || hasWaitedEnough(step, height) ? first : step;
    }
    brake.hold(HOLD, new Brake.AtHeight(ChainName.ALPHA, lastHeight(first)));
    run.loop().after(TICK_MILLIS, this::begin);
  }

  /** Returns the running nodes whose operators have not completed a step. */
  private List<SupervisedNode> due(Step step) {
    List<String> names =
        switch (step) {
          case PROPOSE -> proposal.isEmpty() ? upgrade.yes().subList(0, 1) : List.<String>of();
          case VOTE -> Stream.concat(upgrade.yes().stream(), upgrade.no().stream()).toList();
          case GET_READY -> upgrade.yes();
          case DONE -> List.<String>of();
        };
    return names.stream()
        .filter(name -> !doneWith(step).contains(name))
        .map(nodes::get)
        .filter(node -> (node.isUp() || node.isStarting()) && !node.isFrozen())
        .toList();
  }

  private Set<String> doneWith(Step step) {
    return done.computeIfAbsent(step, first -> new HashSet<>());
  }

  /** Returns the last block that may be decided before a step is complete. */
  private long lastHeight(Step step) {
    return switch (step) {
      case PROPOSE -> gate() + 1;
      case VOTE ->
          proposal
              .map(Submitted::height)
              .orElse(gate() + 1 + ScenarioGenesisFiles.INCLUSION_BLOCKS);
      case GET_READY ->
          upgrade.activationHeight() - ScenarioGenesisFiles.notice(run.scenario()) - 1;
      case DONE -> Long.MAX_VALUE;
    };
  }

  /** Returns the last height before the proposal is due. */
  private long gate() {
    return Defaults.proposalHeight(run.scenario()) - 1;
  }

  private boolean hasWaitedEnough(Step step, long height) {
    long now = run.loop().nowMillis();
    return height > lastHeight(step)
        && now - heldSinceMillis.computeIfAbsent(step, first -> now) > PATIENCE_MILLIS;
  }

  private void attempt(Step step, SupervisedNode node) {
    String name = node.home().name();
    boolean possible =
        node.isUp()
            && node.record().heights().getOrDefault(ChainName.ALPHA, 0L) > gate()
            && (step != Step.VOTE || proposal.isPresent())
            && (step != Step.GET_READY || doneWith(Step.VOTE).contains(name));
    if (possible && busy.add(name)) {
      Optional<Hash> id = proposal.map(Submitted::id);
      run.loop().inBackground("operator of " + name, () -> work(step, node.home(), id));
    }
  }

  private void work(Step step, NodeHome node, Optional<Hash> id) {
    Runnable outcome;
    try {

      boolean complete =
          switch (step) {
            case PROPOSE -> propose(node);
            case VOTE -> vote(node, id.orElseThrow());
            case GET_READY, DONE -> node.member().has(Streams.GOVERNOR, "readiness-attested");
          };
      outcome = () -> worked(step, node.name(), complete);
    } catch (MissionFailed refused) {
      outcome = () -> refused(node.name(), String.valueOf(refused.getMessage()));
    }
    run.loop().execute(outcome);
  }

  private void worked(Step step, String name, boolean complete) {
    busy.remove(name);

    if (complete && doneWith(step).add(name) && step != Step.GET_READY) {
      run.say(name + (step == Step.PROPOSE ? " proposes the upgrade" : " votes " + ballot(name)));
    }
  }

  private void refused(String name, String why) {
    busy.remove(name);
    if (complaints.add(name)) {
      run.say("the operator of " + name + " will try again: " + errorLine(why));
    }
  }

  /** Returns a failed command's own error, without its arguments, warnings and JSON. */
  static String errorLine(String output) {
    int start = output.indexOf(ERROR_PREFIX);
    return output
        .substring(start < 0 ? 0 : start + ERROR_PREFIX.length())
        .lines()
        .findFirst()
        .orElse("");
  }

  private boolean propose(NodeHome node) {
    Path parameters = run.homes().genesis().folder(PairName.TARGET);
    Path terms = parameters.resolve("upgrade.terms");
    Path home = node.member().home();
    if (!Files.exists(terms)) {
      run.terminal()
          .adn(
              "proposal draft %s --params %s --home %s --activation-height %s --readiness-required",
              terms, parameters, home, upgrade.activationHeight());
    }
    run.terminal().adn("proposal submit %s --home %s", terms, home);
    return true;
  }

  private boolean vote(NodeHome node, Hash id) {
    if (node.member().ask("/v1/proposals/" + id.hex()).isEmpty()) {
      return false;
    }
    run.terminal()
        .adn("proposal vote %s %s --home %s --yes", id.hex(), ballot(node.name()), node.path());
    return true;
  }

  private String ballot(String name) {
    return upgrade.yes().contains(name) ? "yes" : "no";
  }
}
