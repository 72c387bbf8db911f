package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/** Waits for the activation height at a stayer, and checks the split on both old chains. */
final class SplitStep {
  private static final String STEP = "split";

  /** Blocks that the stayers must make alone on each chain. */
  private static final long ALONE = 2;

  /** Blocks checked before H, which the old committee made. */
  private static final int BEFORE = 3;

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final VoteStep.Voted voted;
  private final Participant stayer;
  private final Set<String> staying;
  private final Generation source;

  SplitStep(RunContext run, BootstrappedNetwork network, VoteStep.Voted voted) {
    this.run = run;
    this.network = network;
    this.voted = voted;
    this.stayer = network.stayers().get(0);
    this.staying = network.staying();
    this.source = network.first().generation();
  }

  void run() {
    long activation = voted.activation();
    run.begin(
        STEP,
        "wait for Alpha height "
            + activation
            + ", asked at "
            + stayer
            + ": GET "
            + stayer.rest()
            + "/network/alpha/block/"
            + activation);
    Watch watch = run.watch(network.founders());
    watch.untilTrue(
        STEP,
        "Alpha height " + (activation + 1 + ALONE) + " at " + stayer,
        round -> round.height(stayer.name(), source, ChainKind.ALPHA) >= activation + 1 + ALONE);
    JsonNode decided = block(ChainKind.ALPHA, activation);
    JsonNode after = committee(ChainKind.ALPHA, activation + 1);
    String next = Assertions.text(after, "hash");
    String old = Assertions.text(decided.path("header"), "committee");
    run.runLog().check(Assertions.activation(decided, voted.proposal(), next));
    run.runLog().check(Assertions.certified("split.certificate", decided, network.committee(0)));
    run.runLog().check(Assertions.committee("split.alpha", after, staying));
    JsonNode first = block(ChainKind.ALPHA, activation + ALONE);
    run.runLog().check(Assertions.certified("split.alone.alpha", first, staying));
    delta(watch, old, next);
    takesNoSecondUpgrade();
  }

  private void takesNoSecondUpgrade() {
    run.begin(STEP, stayer + " proposes another upgrade of " + source + ", which has had its one");
    CommandRunner.Outcome second =
        run.runner()
            .attempt(
                "proposal",
                "submit",
                run.directory().terms().toString(),
                "--home",
                stayer.home().toString(),
                "--params",
                run.directory().genesis(1).toString());
    run.runLog()
        .check(
            Check.of(
                "split.once",
                second.exitCode() == ExitCode.NO && second.complaint().contains("upgrade-approved"),
                second.complaint(),
                "a refusal because an upgrade is approved"));
  }

  private void delta(Watch watch, String old, String next) {
    run.begin(
        STEP,
        "wait for Delta's closing block, anchored at "
            + voted.activation()
            + ", and for the others going on without the Yes voters");
    List<JsonNode> blocks =
        watch.until(
            STEP,
            "Delta blocks of the stayers alone",
            round -> {
              List<JsonNode> newest =
                  newestDelta(round.height(stayer.name(), source, ChainKind.DELTA));
              long alone =
                  newest.stream()
                      .filter(b -> Assertions.text(b.path("header"), "committee").equals(next))
                      .count();
              return alone >= ALONE ? Optional.of(newest) : Optional.empty();
            });
    run.runLog().check(Assertions.closing(blocks, voted.activation(), old, next));
    blocks.stream()
        .filter(b -> Assertions.text(b.path("header"), "committee").equals(old))
        .reduce((one, later) -> later)
        .ifPresent(
            closing -> {
              run.runLog()
                  .check(
                      Assertions.certified(
                          "split.closing.certificate", closing, network.committee(0)));
              JsonNode after = committee(ChainKind.DELTA, Assertions.height(closing) + 1);
              run.runLog().check(Assertions.committee("split.delta", after, staying));
            });
  }

  /** Delta's newest blocks, oldest first, from some before the one anchored at H. */
  private List<JsonNode> newestDelta(long height) {
    List<JsonNode> blocks = new ArrayList<>();
    int before = 0;
    for (long h = height; h >= 1 && before < BEFORE; h--) {
      JsonNode block = block(ChainKind.DELTA, h);
      if (Assertions.anchor(block) < voted.activation()) {
        before++;
      }
      blocks.add(0, block);
    }
    return blocks;
  }

  private JsonNode block(ChainKind kind, long height) {
    return stayer
        .block(kind, height)
        .orElseThrow(
            () -> new MissionFailed(STEP, stayer + " shows no " + kind + " block " + height));
  }

  private JsonNode committee(ChainKind kind, long height) {
    return ConsensusStep.demand(stayer, "/network/" + kind.label() + "/committee/" + height);
  }
}
