package org.alphadelta.chaos.nodes;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Header;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CommittedBlock;

/**
 * Checks that undisturbed Alpha blocks of a simulated life come on time. Retry timers keep a chain
 * going when a message or a wake-up is missing, so only the pace shows such a fault.
 */
final class Pace {
  /** This is more than gossip and a round need, and less than any retry timer. */
  private static final long SLACK_MILLIS = 300;

  private static final long RECOVERY_MILLIS = 3_000;
  private static final int LEAST_LATE_BLOCKS = 10;

  /** One block in so many may be late, because its proposer or a client's node was catching up. */
  private static final int LATE_ONE_IN = 6;

  private final RunContext run;
  private final Map<Hash, Long> sentMillis = new HashMap<>();
  private final Set<Hash> seen = new HashSet<>();
  private final Set<String> rulesOn = new HashSet<>();
  private final Multiset<String> late = TreeMultiset.create();
  private long disturbedMillis;
  private int judged;

  Pace(RunContext run) {
    this.run = run;
  }

  /** Returns whether timestamps are true, and nothing but a rule can slow a block down. */
  static boolean applies(Scenario scenario) {
    return scenario.isLife()
        && scenario.hasTrueClocks()
        && scenario.deployment().settings().isEmpty()
        && scenario.transfersPerSecond() <= Defaults.TRANSFERS_PER_SECOND
        && scenario.workload().equals(Defaults.WORKLOAD)
        && scenario.network().signers().distance().equals(Scenario.Signers.NONE.distance());
  }

  void follow(Event event) {
    long now = System.currentTimeMillis();
    if (!rulesOn.isEmpty()
        || event instanceof Event.NodeStarted
        || event instanceof Event.NodeStopped) {
      disturbedMillis = now;
    }
    if (event instanceof Event.RuleStarted e) {
      rulesOn.add(e.rule());
    } else if (event instanceof Event.RuleEnded e) {
      rulesOn.remove(e.rule());
    } else if (event instanceof Event.ClientRequested e && run.facts().has(e.chain())) {
      ObservedChain chain = run.facts().chain(e.chain());
      if (run.facts().transfers().mustServe(e.node(), e.chain())
          && run.homes()
              .roster()
              .find(e.node())
              .orElseThrow()
              .isIn(chain.committee(chain.height() + 1))) {
        sentMillis.put(e.transaction().id(), now);
      }
    } else if (event instanceof Event.BlockStored e
        && e.chain().kind() == ChainKind.ALPHA
        && run.facts().has(e.chain())
        && seen.add(e.block().block().hash())) {
      ObservedChain chain = run.facts().chain(e.chain());
      chain
          .block(e.block().block().height() - 1)
          .filter(parent -> chain.split().isEmpty() && isPlain(parent) && isPlain(e.block()))
          .ifPresent(
              parent -> judge(e.block().block(), parent.block().header().timeMillis(), chain));
    } else if (event instanceof Event.CalmStarted
        && late.size() >= Math.max(LEAST_LATE_BLOCKS, judged / LATE_ONE_IN)) {
      String slowest = Collections.max(late, Comparator.comparingInt(late::count));
      run.record(
          new Event.Inspected(
              slowest,
              "blocks.timely",
              false,
              "%s of %s undisturbed blocks came over %s ms late, from %s"
                  .formatted(late.size(), judged, SLACK_MILLIS, late)));
    }
  }

  private boolean isPlain(CommittedBlock one) {
    Header header = one.block().header();
    return one.certificate().filter(votes -> votes.round() == 0).isPresent()
        && run.facts().isHonest(header.proposer())
        && header.timeMillis() > disturbedMillis + RECOVERY_MILLIS
        && header.timeMillis() <= System.currentTimeMillis();
  }

  /** A block is due with its first transfer, but between the two block intervals. */
  private void judge(Block block, long parentMillis, ObservedChain chain) {
    ChainParameters rules = chain.parameters(block.height());
    long first =
        block.transactions().stream()
            .mapToLong(one -> sentMillis.getOrDefault(one.id(), Long.MAX_VALUE))
            .reduce(parentMillis + rules.blockIntervalMillis(), Math::min);
    judged++;
    if (block.header().timeMillis()
        > Math.max(first, parentMillis + rules.minBlockIntervalMillis()) + SLACK_MILLIS) {
      late.add(run.facts().nameOf(block.header().proposer()));
    }
  }
}
