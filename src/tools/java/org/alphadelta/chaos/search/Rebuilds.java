package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Gives the validators of a generated scenario remote signers, and draws the faults that go with
 * them.
 */
final class Rebuilds {
  private static final List<Integer> DISTANCES_MILLIS = List.of(1, 1, 5, 20, 60, 150);
  private static final List<HostFault> SIGNER_FAULTS =
      List.of(HostFault.SIGNER_KILL, HostFault.SIGNER_POWER_LOSS);
  private static final List<SigningStep> STEPS =
      List.of(SigningStep.PROPOSAL, SigningStep.PREVOTE, SigningStep.PRECOMMIT);
  private static final int MAX_INCIDENTS = 6;

  private final Scenario scenario;
  private final Dice dice;
  private final List<Rule> rules = new ArrayList<>();

  private Rebuilds(Scenario scenario, Dice dice) {
    this.scenario = scenario;
    this.dice = dice;
  }

  /**
   * Adds signers and their faults. A signer keeps no blocks, so only one validator loses its disk.
   */
  static Scenario withSignersAndDiskLosses(Scenario stormy, Dice dice) {
    Scenario sound =
        stormy.withRules(
            stormy.rules().stream().filter(rule -> !Tolerance.mayForgetSignatures(rule)).toList());
    Scenario.Network network = sound.network();
    List<String> honest = ScenarioGenerator.honestValidators(sound);
    List<String> signing = dice.oneIn(2) ? honest : dice.properSubset(honest);
    String victim = dice.among(signing);
    Rebuilds faults = new Rebuilds(sound, dice);
    for (int i = dice.between(2, MAX_INCIDENTS); i > 0; i--) {
      faults.addSignerAndDiskFaults(victim, dice.among(signing), honest);
    }
    Scenario.Signers signers =
        new Scenario.Signers(signing, List.of(), Duration.ofMillis(dice.among(DISTANCES_MILLIS)));
    return ScenarioDraft.of(
        sound,
        d -> {
          d.network = network.with(network.clustered(), signers);
          d.rules =
              RuleDraft.mergeWithFreshIds(d.rules, faults.rules).stream()
                  .limit(ScenarioLimits.RULES)
                  .toList();
        });
  }

  /**
   * Adds faults that meet at one height. Lost precommits keep that height open for the rebuilt
   * node.
   */
  private void addSignerAndDiskFaults(String victim, String withSigner, List<String> honest) {
    long height = dice.between(1, (int) scenario.end().height());
    Window window = new Window(Optional.of(ChainName.ALPHA), Span.ALL, Span.ALL);
    Trigger moment = drawTrigger(height, victim);
    add(
        new RuleDraft(dice.among(SIGNER_FAULTS)).onNode(withSigner).inWindow(window),
        drawTrigger(height, withSigner));

    HostFault fault = dice.oneIn(3) ? HostFault.RESTORED_DISK : HostFault.LOST_DISK;
    add(new RuleDraft(fault).onNode(victim).inWindow(window), moment);
    if (dice.oneIn(3)) {
      add(new RuleDraft(HostFault.POWER_LOSS).onNode(dice.among(honest)).inWindow(window), moment);
    }
    if (!dice.oneIn(4)) {
      long open = Math.max(1, height - dice.between(0, 1));
      add(
          new RuleDraft(NetworkFault.DROP)
              .ofKinds(MessageKind.PRECOMMIT)
              .with("from", dice.oneIn(2) ? List.of(victim) : honest)
              .inWindow(window),
          Trigger.atHeight(open));
    }
  }

  private void add(RuleDraft rule, Trigger at) {
    rules.add(rule.at(at).lasting(dice.millis(50, 2_000)).build());
  }

  /** Draws the start of a height or a signature there. */
  private Trigger drawTrigger(long height, String node) {
    SigningStep step = dice.among(STEPS);
    Optional<SigningStep> signs = dice.oneIn(4) ? Optional.empty() : Optional.of(step);
    return Trigger.atHeight(height).signing(signs).by(signs.map(any -> node));
  }
}
