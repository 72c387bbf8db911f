package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.chain.ChainKind;

/** The operation {@code fail-over}. {@link Nodes} injects its fault, as for a rule. */
final class FailOverOperation extends OperationType implements Operation, Drawable {
  /** The heights that the validator must sign without the struck machine. */
  private static final long BLOCKS = 3;

  FailOverOperation() {
    super(
        "fail-over",
        "Strikes each machine of a clustered validator in turn, and repairs it once the validator has signed without it.",
        Parameter.node(),
        Parameter.optional("fault", Parameter.Type.WORD, "What goes wrong. The default is kill.")
            .oneOf(HostFault.with(Trait.FAIL_OVER).map(HostFault::label).toList()));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
            first.isClustered(given.node()),
            given.node() + " is not clustered. Add it to 'network.clustered'.")
        .or(
            () ->
                unless(
                    first.deployment().relays()
                        || HostFault.ofFailOver(given) != HostFault.PEERS_CUT,
                    "Only relays can cut a machine off from its peers. Remove 'network.relays'."))
        .or(
            () ->
                unless(
                    first.usesEtcd(given.node()) || !HostFault.ofFailOver(given).has(Trait.ETCD),
                    "A lone signer does not outlive its host. Add "
                        + given.node()
                        + " to 'network.redundant-signers'."));
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node())
        && now.forecast().hasNoPendingProposal()
        && now.isClustered(given.node());
  }

  /** The only validator of a chain may have to wait for the machine that has its last block. */
  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    PairName place = margin.stage().pairOf(given.node());
    return margin.hasHonestQuorumWithout(place, "") && margin.stage().members(place).size() > 1;
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Deployment deployment = drawing.now().deployment();
    Arguments subject = drawing.chooseSubject();
    List<HostFault> faults =
        HostFault.with(Trait.FAIL_OVER)
            .filter(fault -> fault.runsOn(deployment.chooseMode()))
            .filter(fault -> fault != HostFault.PEERS_CUT || deployment.relays())
            .filter(fault -> !fault.has(Trait.ETCD) || drawing.now().usesEtcd(subject.node()))
            .toList();
    return subject.with("fault", new Arguments.Text(drawing.dice().among(faults).label()));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    OperatorDriver driver = operator.driver();
    HostFault fault = HostFault.ofFailOver(given);
    for (NodeHome machine : driver.machines(given.node())) {
      driver.awaitNewBlocksOn(List.of(given.node()));
      Rule rule =
          new Rule(
                  Nodes.FAIL_OVER_RULE_ID,
                  fault.label(),
                  Optional.empty(),
                  Window.EVERYWHERE,
                  Optional.empty(),
                  Optional.empty(),
                  1,
                  Arguments.NONE)
              .withNode(machine.name());
      driver.inject(fault, rule);
      awaitSignatures(driver, given.node(), machine);
      driver.lift(fault, rule);
    }
  }

  private static void awaitSignatures(OperatorDriver driver, String node, NodeHome struck) {
    ChainName alpha = ChainName.of(driver.pairOf(node), ChainKind.ALPHA);
    long due = driver.chains().height(alpha) + BLOCKS;
    driver.await(
        node + " to sign without " + struck.name(),
        () ->
            !driver.isMember(node)
                || !driver.hasQuorumWithout(alpha.pair(), "")
                || driver.lastSignedHeight(alpha, node) >= due);
  }
}
