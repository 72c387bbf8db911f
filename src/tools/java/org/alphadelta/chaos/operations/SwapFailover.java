package org.alphadelta.chaos.operations;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.nodes.Cluster;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.UpgradeStep;

/**
 * Takes a cluster of three machines through an upgrade. The machine that has voted is killed before
 * the activation height, and the next one while it switches to the new chains. The first returns
 * with an empty disk.
 */
record SwapFailover(Operator operator, String node) {
  /** Alpha slows down this many blocks early, so that the swap lasts for seconds. */
  private static final long SLOW_BLOCKS = 5;

  void run() {
    Maintenance first = operator.maintenance(node);
    Stage stage = driver().stage();
    if (stage.pair() != PairName.SOURCE
        || stage.proposed().stream()
            .noneMatch(
                one ->
                    one.yes().contains(node)
                        && stage.hasGovernorSupermajority(one.yes())
                        && one.terms().targetNetwork() != NetworkId.MAINNET)) {
      throw NotDone.mistake(
          "'fails-over' needs a cluster that moves in the first upgrade, which must not be a handover.");
    }
    NodeHome voter = first.node();
    driver().moveSeatTo(voter);
    driver().kill(voter);
    long height = driver().chains().height(ChainName.of(driver().stage().pair(), ChainKind.ALPHA));
    operator.check(
        node,
        "cluster.killed.voted",
        height < operator.governance().activationHeight(),
        voter.name()
            + " was killed at Alpha height "
            + height
            + ", with the activation at "
            + operator.governance().activationHeight());

    NodeHome swapper = awaitSeatHolder();
    operator.governance().approachActivation(SLOW_BLOCKS);
    killWhileSwapping(swapper);
    operator.clients().setAlphaTransfersPaused(false);
    awaitSignatures("cluster.signs", awaitSeatHolder());

    driver().start(swapper);
    first.replaceHomeAndStart(false);
    awaitSignatures("cluster.signs.replaced", voter);
    driver().moveSeatTo(swapper);
    awaitSignatures("cluster.signs.returned", swapper);
  }

  private NodeHome awaitSeatHolder() {
    driver()
        .await(
            "a machine of " + node + " to take the seat",
            () -> Cluster.holdsSeat(driver().seatHolder(node)));
    return driver().seatHolder(node);
  }

  private void killWhileSwapping(NodeHome machine) {
    List<UpgradeStep> seen = new ArrayList<>();
    driver()
        .await(
            "the swap on " + machine.name(),
            () ->
                Labeled.of(UpgradeStep.class, machine.member().upgradeStep())
                    .filter(UpgradeStep::isActivated)
                    .map(seen::add)
                    .isPresent());
    driver().kill(machine);
    operator.check(
        node,
        "cluster.killed.swapping",
        seen.getFirst() != UpgradeStep.COMPLETED,
        machine.name() + " was killed at step " + seen.getFirst());
  }

  /** The machine before this one may still have signed the next height. */
  private void awaitSignatures(String check, NodeHome machine) {
    PairName target = PairName.TARGET;
    Map<ChainName, Long> before =
        Maps.toMap(
            List.of(ChainName.of(target, ChainKind.ALPHA), ChainName.of(target, ChainKind.DELTA)),
            driver().chains()::height);
    before.forEach(
        (chain, height) ->
            driver()
                .await(
                    machine.name() + " to sign " + chain.words(),
                    () -> driver().chains().lastSignedHeight(chain, node) > height + 1));
    operator.check(
        node,
        check,
        true,
        node + " has signed both new chains since " + machine.name() + " took the seat");
  }

  private OperatorDriver driver() {
    return operator.driver();
  }
}
