package org.alphadelta.testnet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Starts the initial validators of a test network, and checks that they all have the same blocks on
 * the Alpha and Delta chains.
 */
final class ConsensusStep {
  private static final String STEP = "agreement";

  /**
   * The maximum number of nodes that start at the same time. Starting a node takes seconds of CPU
   * time, so a higher number would slow down every node.
   */
  private static final int STARTS_AT_ONCE = 3;

  private static final long DELTA_BLOCKS = 2;

  private final RunContext run;
  private final BootstrappedNetwork network;

  ConsensusStep(RunContext run, BootstrappedNetwork network) {
    this.run = run;
    this.network = network;
  }

  void run() {
    List<Participant> founders = network.founders();
    run.begin(STEP, founders.size() + " validators start, each in its own process");
    start(founders);
    long alpha = run.plan().numbers().deltaMinAlphaBlocks() + 1;
    run.begin(
        STEP,
        "Wait until all nodes have Alpha block " + alpha + " and Delta block " + DELTA_BLOCKS);
    run.watch(founders)
        .untilTrue(
            STEP,
            "blocks on both chains on all nodes",
            round -> round.reached(founders, network.first().generation(), alpha, DELTA_BLOCKS));
    for (Participant founder : founders) {

      run.runLog()
          .check(
              Assertions.genesis(
                  "agreement.genesis." + founder.name(), founder.pair(), network.first()));
    }
    sameBlock(run, STEP, founders, network.first().generation(), ChainKind.ALPHA, alpha);
    sameBlock(run, STEP, founders, network.first().generation(), ChainKind.DELTA, DELTA_BLOCKS);
    for (ChainKind kind : ChainKind.values()) {
      Participant asked = run.one(founders);
      long height = kind == ChainKind.ALPHA ? alpha : DELTA_BLOCKS;
      BlockJson block = asked.block(kind, height);
      run.runLog()
          .check(
              Assertions.certified(
                  "agreement.certificate." + kind.label(), block, network.committee(0)));
    }
  }

  /**
   * Starts the nodes, only a few at a time. Whenever a starting node begins to respond, the next
   * node is started.
   */
  private void start(List<Participant> founders) {
    Watch watch = run.watch(founders);
    for (int i = 0; i < founders.size(); i++) {
      int running = i;
      if (i >= STARTS_AT_ONCE) {
        watch.untilTrue(
            STEP,
            "a response from " + (running - STARTS_AT_ONCE + 1) + " nodes",
            round -> round.statuses().size() > running - STARTS_AT_ONCE);
      }
      run.start(founders.get(i), i == 0);
    }
  }

  /** Checks that the nodes report the same block hash at a height. */
  static void sameBlock(
      RunContext run,
      String step,
      List<Participant> nodes,
      Generation generation,
      ChainKind kind,
      long height) {
    Map<String, String> hashes = new LinkedHashMap<>();
    for (Participant node : nodes) {
      node.block(generation, kind, height).ifPresent(b -> hashes.put(node.name(), b.hash().hex()));
    }
    run.runLog()
        .check(
            Assertions.sameBlock(
                step + "." + kind.label(), kind.label(), height, hashes, nodes.size()));
  }
}
