package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Waiting;

/**
 * Runs one kind of flood after another against a network.
 *
 * <p>Each flood attacks in short bursts. During the first burst, a new node joins and clients query
 * the attacked nodes. After that, bursts alternate with quiet periods of the same length. Unrelated
 * load on the machine thus affects the block rates with and without the flood equally.
 */
final class FloodTrial {
  /**
   * The minimum length of one attack period. A shorter period contains too few blocks and
   * overstates the cost of the attackers' initial handshakes.
   */
  private static final int MIN_BURST_SECONDS = 3;

  /** The time after a flood within which the block rate must recover. */
  private static final Duration RECOVERY = Duration.ofSeconds(5);

  private static final Duration RECOVERY_STEP = Duration.ofMillis(1_500);
  private static final Duration TIMEOUT = Duration.ofSeconds(300);
  private static final long FIRST_BLOCKS = 10;

  /**
   * The maximum number of evidence items that a node may hold after a flood. A node keeps at most
   * 16 items per offending validator on each of its two chains.
   */
  private static final long MAX_EVIDENCE = 32;

  private final FloodNetwork network;
  private final FloodMeter meter;
  private final FloodSupplies supplies;

  private final double reference;
  private boolean healthy = true;

  /** Starts the network, and waits for its first blocks. */
  FloodTrial(FloodNetwork network, FloodKind.Network kind) {
    this.network = network;
    this.meter = new FloodMeter(network, network.startAndPickMonitoredNode(kind));
    this.supplies = network.createSupplies(meter);
    boolean begun =
        Waiting.until(
            TIMEOUT,
            () ->
                (meter.readTotalHeight() >= FIRST_BLOCKS && meter.awaitProgressOnBothChains())
                    || !network.describeExitedNodes().isEmpty());
    List<String> exited = network.describeExitedNodes();
    if (!begun || !exited.isEmpty()) {
      throw new OperatorError(
          ExitCode.FAILURE,
          "The network has not decided its first blocks. See the logs. "
              + String.join("; ", exited));
    }
    this.reference = meter.measureBlockRate(RECOVERY_STEP);
  }

  /**
   * Returns whether the network has recovered from the last flood, so that the next kind can use
   * it.
   */
  boolean isHealthy() {
    return healthy;
  }

  /**
   * Runs one kind of flood against the network, and measures the block rate under the flood for
   * {@code seconds}.
   */
  FloodVerdict runFlood(FloodKind kind, int seconds) throws IOException {
    FloodEffort effort = new FloodEffort();
    List<String> problems = new ArrayList<>();
    meter.resetPeakMemory();
    long begin = System.nanoTime();
    long handled;
    double joiner;
    long status;
    try (FloodBurst flood = network.startBurst(kind, kind.createAttack(supplies));
        FloodEffort.Measured measured = effort.startMeasuring()) {
      joiner = meter.measureGenesisDownloadSeconds("joiner-" + kind);
      status = meter.measureSlowestStatusMillis(problems);
      handled = flood.countHandledByVictims();
      flood.defenceOutcomes().stream()
          .filter(defence -> !defence.held())
          .forEach(defence -> problems.add(defence.node() + " " + defence.detail()));
    }
    Paces paces = new Paces(0, 0, 0);
    double flooded = (System.nanoTime() - begin) / 1e9;
    if (network.describeExitedNodes().isEmpty()) {
      paces = measureBlockRates(kind, seconds, effort);
      handled += paces.handled();
      flooded += seconds;
    }
    double after = measureRecoveryRate(paces.before());
    checkLastingHarm(kind, after, problems);
    return new FloodVerdict(
        kind,
        network.victims().size(),
        flooded,
        handled,
        new FloodVerdict.Pace(reference, paces.before(), paces.during(), after),
        meter.readPeakResidentMib(),
        joiner,
        status,
        problems);
  }

  /**
   * Returns how often a flood of this length attacks, including the burst in which a node joins.
   */
  static int countBursts(int seconds) {
    return 1 + countMeasuredBursts(seconds);
  }

  private static int countMeasuredBursts(int seconds) {
    return Math.max(1, seconds / MIN_BURST_SECONDS);
  }

  private record Paces(double before, double during, long handled) {}

  private Paces measureBlockRates(FloodKind kind, int seconds, FloodEffort effort) {
    int bursts = countMeasuredBursts(seconds);
    Duration burst = Duration.ofSeconds(seconds).dividedBy(bursts);
    double before = 0;
    double during = 0;
    long handled = 0;
    for (int i = 0; i < bursts; i++) {
      FloodAttack attack = kind.createAttack(supplies);
      try (FloodEffort.Measured idle = effort.startBurningCpu()) {
        before += meter.measureBlockRate(burst) / bursts;
      }
      try (FloodBurst flood = network.startBurst(kind, attack);
          FloodEffort.Measured measured = effort.startMeasuring()) {
        during += meter.measureBlockRate(burst) / bursts;
        handled += flood.countHandledByVictims();
      }
    }
    return new Paces(before, during, handled);
  }

  /**
   * Measures the block rate after a flood, and returns the best rate seen. Measuring stops when the
   * rate is close to the earlier rate {@code before}, or when {@link #RECOVERY} has passed.
   */
  private double measureRecoveryRate(double before) {
    long begin = System.nanoTime();
    double pace = 0;
    do {
      pace = Math.max(pace, meter.measureBlockRate(RECOVERY_STEP));
    } while (pace < FloodVerdict.MIN_AFTER * before
        && System.nanoTime() - begin + RECOVERY_STEP.toNanos() <= RECOVERY.toNanos());
    return pace;
  }

  /**
   * Checks that the flood did no lasting harm: no node exited, both chains advance, and no node
   * holds too many items of double-signing evidence. Adds each failure to {@code problems}.
   */
  private void checkLastingHarm(FloodKind kind, double after, List<String> problems) {
    List<String> exited = network.describeExitedNodes();
    problems.addAll(exited);

    boolean together = exited.isEmpty() && meter.awaitProgressOnBothChains();
    if (!together) {
      problems.add("a victim does not decide new blocks on both chains after the flood");
    }
    long evidence = meter.readMaxEvidenceCount();
    if (kind == FloodKind.EVIDENCE && evidence == 0) {
      problems.add("no victim recorded evidence of the conflicting votes");
    }
    if (evidence > MAX_EVIDENCE) {
      problems.add("evidence: found " + evidence + ", expected at most " + MAX_EVIDENCE);
    }
    healthy = together && after >= FloodVerdict.MIN_DURING * reference;
  }
}
