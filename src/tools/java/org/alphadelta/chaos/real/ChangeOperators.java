package org.alphadelta.chaos.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.alphadelta.chaos.fault.ChangePlan;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.sim.SimStore;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.governance.Application;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ValidatorChange;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.ledger.AlphaView;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.StoredAlphaView;

/**
 * Carries out the {@link ChangePlan} with the commands that operators use, which call the admin
 * port. The chain is held while a command runs, so that a slow machine misses no voting period.
 */
final class ChangeOperators {
  private static final String HOLD = "change operators";
  private static final long TICK_MILLIS = 100;

  private final RunContext run;
  private final Nodes nodes;
  private final Brake brake;
  private final ChangePlan plan;
  private final AlphaView unusedByAlpha;

  /** The steps that a node has accepted. It resends them by itself. */
  private final Set<ChangePlan.Step> accepted = new HashSet<>();

  private final Set<String> busy = new HashSet<>();
  private final Set<String> complaints = new HashSet<>();

  ChangeOperators(RunContext run, Nodes nodes, Brake brake) {
    this.run = run;
    this.nodes = nodes;
    this.brake = brake;
    ChainOrigin alpha =
        GenesisGenerator.origin(
            Objects.requireNonNull(run.homes().pairs().get(PairName.SOURCE)).alpha());
    this.plan = new ChangePlan(run.scenario(), run.homes().roster(), alpha, run.history());
    this.unusedByAlpha = new StoredAlphaView(alpha, new SimStore());
    run.subscribe(this::follow);
  }

  private void follow(Event event) {
    if (event instanceof Event.BlockStored stored
        && stored.chain() == ChainName.ALPHA
        && stored.block().block().height() == plan.head().nextHeight()
        && Ledger.apply(plan.head(), stored.block(), unusedByAlpha, Ed25519.verifier())
            instanceof LedgerStep.Applied applied) {
      plan.advance(applied.head());
    }
  }

  /** Returns whether every change is decided, and is in force at these heights of a node. */
  boolean isComplete(Map<ChainName, Long> heights) {
    return plan.isDecidedBelow(Long.MAX_VALUE)
        && heights.getOrDefault(ChainName.ALPHA, 0L)
            >= plan.head().state().governance().changes().lastEffectiveHeight();
  }

  /** Acts now, and again and again until all changes are decided. */
  void begin() {
    accepted.retainAll(plan.steps());
    for (ChangePlan.Step step : plan.steps()) {
      SupervisedNode node = nodes.get(step.node());
      boolean byOperator = !(step.payload() instanceof Payload.ConfirmSync);
      if (byOperator
          && node.isUp()
          && !node.isFrozen()
          && !accepted.contains(step)
          && busy.add(step.node())) {
        run.loop().inBackground("operator of " + step.node(), () -> work(step));
      }
    }
    if (busy.isEmpty()) {
      brake.release(HOLD);
    } else {
      brake.hold(HOLD, new Brake.AtHeight(ChainName.ALPHA, plan.head().nextHeight()));
    }
    if (!busy.isEmpty() || !plan.isDecidedBelow(Long.MAX_VALUE)) {
      run.loop().after(TICK_MILLIS, this::begin);
    }
  }

  private void work(ChangePlan.Step step) {
    try {
      List<Object> command = command(step.payload());
      adn(step.node(), command);
      run.loop()
          .execute(
              () -> {
                busy.remove(step.node());
                accepted.add(step);
                run.say(step.node() + " runs adn " + command.getFirst() + " " + command.get(1));
              });
    } catch (MissionFailed refused) {
      run.loop().execute(() -> refused(step.node(), String.valueOf(refused.getMessage())));
    }
  }

  /** Lets the chain go on for a while, because a refusal often ends with the next block. */
  private void refused(String node, String why) {
    busy.remove(node);
    brake.release(HOLD);
    if (complaints.add(node)) {
      run.say("the operator of " + node + " will try again: " + Operators.errorLine(why));
    }
  }

  private List<Object> command(Payload payload) {
    if (payload instanceof Payload.VoteOnChange(Hash id, Ballot ballot)) {
      return List.of("proposal", "vote", id.hex(), ballot.label(), "--force", "--yes");
    }
    return switch (((Payload.ProposeChange) payload).change()) {
      case ValidatorChange.Add add ->
          List.of(
              "validator",
              "propose",
              "add",
              apply(add.application(), true),
              "--role",
              add.role().label());
      case ValidatorChange.Remove remove ->
          List.of("validator", "propose", "remove", address(remove.validator()));
      case ValidatorChange.Replace replace ->
          List.of(
              "validator",
              "propose",
              "replace",
              address(replace.validator()),
              apply(replace.application(), false));
      case ValidatorChange.SetRole set ->
          List.of("validator", "propose", "role", address(set.validator()), set.role().label());
      case ValidatorChange.Rotate rotate -> List.of("validator", "rotate-key", "--yes");
      case ValidatorChange.Leave leave -> List.of("validator", "leave", "--force", "--yes");
    };
  }

  /** Has the newcomer's own node sign an application, and returns its file. */
  private Path apply(Application planned, boolean isNamed) {
    String name = run.homes().roster().nameOf(planned.key());
    Path file = run.homes().directory().resolve(name + ".application.json");
    if (!Files.exists(file)) {
      List<Object> command = new ArrayList<>(List.of("validator", "apply", "--out", file));
      command.addAll(isNamed ? HomeSetup.nameOptions(name) : List.of());
      adn(name, command);
    }
    return file;
  }

  private Address address(PublicKey key) {
    return new Address(run.homes().id(ChainName.ALPHA).network(), key);
  }

  private void adn(String node, List<Object> command) {
    run.terminal().adn("%s --home %s", command, run.homes().node(node).path());
  }
}
