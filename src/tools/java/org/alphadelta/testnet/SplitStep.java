package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Checks that the old Alpha and Delta chains continue after the Yes voters have left them in an
 * upgrade. The step first waits until a remaining validator reaches the activation height.
 */
final class SplitStep {
  private static final String STEP = "split";

  /**
   * The number of blocks that the remaining validators must produce on each old chain after the Yes
   * voters have left.
   */
  private static final long ALONE = 2;

  /**
   * How many of the Delta blocks that refer to an Alpha block below the activation height are
   * checked. The test reads Delta backwards from its newest block until it has found this many.
   */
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
        "Wait for the activation height "
            + activation
            + " on "
            + stayer
            + ": GET "
            + stayer.rest()
            + "/network/alpha/block/"
            + activation);
    Watch watch = run.watch(network.founders());
    watch.untilTrue(
        STEP,
        "Alpha height " + (activation + 1 + ALONE) + " on " + stayer,
        round -> round.height(stayer.name(), source, ChainKind.ALPHA) >= activation + 1 + ALONE);
    BlockJson decided = stayer.block(ChainKind.ALPHA, activation);
    CommitteeAtJson after = stayer.committee(ChainKind.ALPHA, activation + 1);
    Hash next = after.committee().hash();
    run.runLog().check(Assertions.activation(decided.header(), Hash.ofHex(voted.proposal()), next));
    run.runLog().check(Assertions.certified("split.certificate", decided, network.committee(0)));
    run.runLog().check(Assertions.committee("split.alpha", after, staying));
    BlockJson first = stayer.block(ChainKind.ALPHA, activation + ALONE);
    run.runLog().check(Assertions.certified("split.alone.alpha", first, staying));
    delta(watch, decided.header().committee(), next);
    takesNoSecondUpgrade();
  }

  private void takesNoSecondUpgrade() {
    run.begin(
        STEP, stayer + " proposes a second upgrade of " + source + ", which must be rejected");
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
                second.exitCode() == ExitCode.NO && second.err().contains("upgrade-approved"),
                second.complaint(),
                "the rejection upgrade-approved"));
  }

  private void delta(Watch watch, Hash old, Hash next) {
    run.begin(
        STEP,
        "Wait for Delta's closing block, anchored at Alpha height "
            + voted.activation()
            + ", and for blocks without the Yes voters");
    List<BlockJson> blocks =
        watch.until(
            STEP,
            "Delta blocks of the remaining validators",
            round -> {
              List<BlockJson> newest =
                  newestDelta(round.height(stayer.name(), source, ChainKind.DELTA));
              long alone = newest.stream().filter(b -> b.header().committee().equals(next)).count();
              return alone >= ALONE ? Optional.of(newest) : Optional.empty();
            });
    run.runLog()
        .check(
            Assertions.closing(
                Json.list(blocks, BlockJson::header), voted.activation(), old, next));
    blocks.stream()
        .filter(b -> b.header().committee().equals(old))
        .reduce((one, later) -> later)
        .ifPresent(
            closing -> {
              run.runLog()
                  .check(
                      Assertions.certified(
                          "split.closing.certificate", closing, network.committee(0)));
              CommitteeAtJson after =
                  stayer.committee(ChainKind.DELTA, closing.header().height() + 1);
              run.runLog().check(Assertions.committee("split.delta", after, staying));
            });
  }

  /**
   * Returns Delta's newest blocks, oldest first. The list starts a few blocks before the last block
   * that the pre-upgrade committee signed.
   */
  private List<BlockJson> newestDelta(long height) {
    List<BlockJson> blocks = new ArrayList<>();
    int before = 0;
    for (long h = height; h >= 1 && before < BEFORE; h--) {
      BlockJson block = stayer.block(ChainKind.DELTA, h);
      if (Assertions.anchor(block.header()) < voted.activation()) {
        before++;
      }
      blocks.add(0, block);
    }
    return blocks;
  }
}
