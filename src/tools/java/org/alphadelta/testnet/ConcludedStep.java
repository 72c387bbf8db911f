package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/**
 * Checks that old chains without a committee have ended, at nodes that still serve them: Alpha with
 * the activation height, Delta with the block anchored there.
 */
final class ConcludedStep {
  private static final String STEP = "concluded";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final List<Participant> keepers;
  private final Generation source;

  /** {@code keepers}: nodes that serve the old chains. */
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
    run.begin(STEP, "nobody stays on " + source + ": both chains have ended, and are served");
    StatusPoll round =
        run.watch(keepers)
            .until(
                STEP,
                "both concluded chains at " + keepers,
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
                                .filter(chain -> chain.path("concluded").asBoolean())
                                .isPresent()));
  }

  private void check(Participant keeper, ChainKind kind, long height) {
    String name = STEP + "." + keeper.name() + "." + kind.label();
    JsonNode last =
        keeper
            .block(source, kind, height)
            .orElseThrow(
                () -> new MissionFailed(STEP, keeper + " shows no " + kind + " block " + height));
    long reached = kind == ChainKind.ALPHA ? height : Assertions.anchor(last);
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
                name + ".successor", next.isEmpty(), next.size() + " members after it", "none"));
  }
}
