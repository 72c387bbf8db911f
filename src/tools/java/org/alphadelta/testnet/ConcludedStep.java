package org.alphadelta.testnet;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/**
 * Checks that the old chains end when all validators leave them in an upgrade. The Alpha chain must
 * end at the activation height. The Delta chain must end with the block that refers to Alpha's last
 * block.
 */
final class ConcludedStep {
  private static final String STEP = "concluded";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final List<Participant> keepers;
  private final Generation source;

  /**
   * Creates the step. {@code keepers} are the nodes that still serve the old chains after the
   * upgrade.
   */
  ConcludedStep(
      RunContext run,
      BootstrappedNetwork network,
      VoteStep.Voted voted,
      List<Participant> keepers) {
    this.run = run;
    this.network = network;
    this.voted = voted;
    this.keepers = List.copyOf(keepers);
    this.source = network.first().generation();
  }

  void run() {
    run.begin(
        STEP,
        "No validator remains on "
            + source
            + ": check that both chains have ended and can still be read");
    StatusPoll round =
        run.watch(keepers)
            .until(
                STEP,
                "both chains to end on " + keepers,
                now -> Optional.of(now).filter(this::concluded));
    for (Participant keeper : keepers) {
      for (ChainKind kind : ChainKind.values()) {
        check(keeper, kind, round.height(keeper.name(), source, kind));
      }
    }
  }

  private boolean concluded(StatusPoll round) {
    return keepers.stream()
        .allMatch(
            keeper ->
                List.of(ChainKind.values()).stream()
                    .allMatch(
                        kind ->
                            round
                                .chain(keeper.name(), source, kind)
                                .filter(ChainStatusJson::concluded)
                                .isPresent()));
  }

  private void check(Participant keeper, ChainKind kind, long height) {
    String name = STEP + "." + keeper.name() + "." + kind.label();
    BlockJson last =
        keeper
            .block(source, kind, height)
            .orElseThrow(
                () ->
                    new MissionFailed(
                        STEP, keeper + " does not serve " + kind + " block " + height));
    long reached = kind == ChainKind.ALPHA ? height : Assertions.anchor(last.header());
    boolean ok = reached == voted.activation() && keeper.block(source, kind, height + 1).isEmpty();
    run.runLog()
        .check(
            Check.of(
                name,
                ok,
                kind + " ends with block " + height + " at Alpha height " + reached,
                "its last block at Alpha height " + voted.activation()));
    run.runLog().check(Assertions.certified(name + ".certificate", last, network.committee(0)));
    Set<String> next =
        keeper.committee(source, kind, height + 1).map(Assertions::members).orElse(Set.of());
    run.runLog()
        .check(
            Check.of(
                name + ".successor",
                next.isEmpty(),
                next.size() + " validators follow the last block",
                "none"));
  }
}
