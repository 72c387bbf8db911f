package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.CreatedGenesis;

/**
 * Creates the genesis that the upgrade proposes as the runbook does: from the running network, with
 * options only for what differs. The result must equal the genesis that {@link Bootstrap} has made
 * from a full list of members and parameters, which shows that nothing else has changed.
 */
record TargetGenesis(RunContext run, BootstrappedNetwork network) {
  /** Returns the directory of the new parameter files. */
  Path create(String step) {
    CreatedGenesis expected = network.second();
    Path home = network.of(network.validators().proposer()).home();
    Path out = run.directory().proposed();
    run.begin(step, "Derive the genesis of " + expected.generation() + " from the running network");
    List<String> command = new ArrayList<>(List.of("genesis", "create"));
    command.addAll(List.of("--from", home.toString(), "--out", out.toString()));
    command.addAll(differences());
    JsonNode made = run.runner().demand(step, command.toArray(String[]::new));
    String alpha = made.path("alpha_hash").asText();
    String delta = made.path("delta_hash").asText();
    run.runLog()
        .check(
            Check.of(
                step + ".genesis",
                alpha.equals(expected.alpha()) && delta.equals(expected.delta()),
                "the derived genesis is " + brief(alpha, delta),
                brief(expected.alpha(), expected.delta())));
    return out;
  }

  private List<String> differences() {
    Scenario scenario = run.plan().scenario();
    NetworkId target = scenario.target().network();
    List<String> options = new ArrayList<>();
    if (target != scenario.source().network()) {
      options.addAll(List.of("--network", target.label()));
    }
    for (Validator validator : network.validators().all()) {
      if (!validator.second().equals(validator.first())) {
        options.add(validator.second().map(Bootstrap::option).orElse("--remove"));
        options.add(network.of(validator).address(target));
      }
    }
    if (run.plan().isPaced()) {
      options.addAll(run.plan().numbers().intervals(scenario.size(), false));
    }
    if (!scenario.inherits()) {
      options.addAll(Bootstrap.accounts(1, target, network.participants()));
    } else if (scenario.endsInMainnet()) {
      options.add("--inherit-accounts");
    }
    return options;
  }

  private static String brief(String alpha, String delta) {
    return Assertions.brief(alpha) + " and " + Assertions.brief(delta);
  }
}
