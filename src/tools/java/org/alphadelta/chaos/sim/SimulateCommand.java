package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code adn chaos simulate} command, which runs seeded simulations in virtual time. */
@Command(
    name = "simulate",
    description =
        "Simulates networks of real consensus engines with network faults, crashes "
            + "and Byzantine validators, and checks safety and liveness. A seed always "
            + "produces the same run.",
    footer = {
      "  adn chaos simulate --seeds 2 --heights 10",
      "  adn chaos simulate --seed 17 --heights 10 --log seed17.log"
    })
public final class SimulateCommand extends HelpOptions implements Callable<Integer> {
  /** A longer interval would be mistaken for a stalled chain. */
  private static final long MAX_BLOCK_INTERVAL_MILLIS = 10_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--seeds", description = "Number of seeds to run (default ${DEFAULT-VALUE}).")
  private int seeds = 100;

  @Option(
      names = "--heights",
      description =
          "Heights to decide in each run (default ${DEFAULT-VALUE}). Ignored with --split.")
  private int heights = 100;

  @Option(names = "--first-seed", description = "The first seed to run (default ${DEFAULT-VALUE}).")
  private long firstSeed = 1;

  @Option(names = "--seed", description = "Run only this seed, for example to reproduce a failure.")
  private Optional<Long> seed = Optional.empty();

  @Mixin private final OutputOption output = new OutputOption();

  @Option(
      names = "--split",
      description =
          "Simulate an upgrade: the Alpha and Delta chains reach its activation height, "
              + "and the validators that voted Yes leave to start the new chains.")
  private boolean split;

  @Option(
      names = "--cluster",
      description =
          "Run each honest validator on two or three machines that share a database, "
              + "which can fail and roll back.")
  private boolean cluster;

  @Option(
      names = "--min-block-interval-ms",
      paramLabel = "MS",
      description =
          "Minimum time between Alpha blocks, from 0 to 10000 (default ${DEFAULT-VALUE}). "
              + "Byzantine validators ignore it, and a block that comes sooner is a violation.")
  private long minBlockInterval;

  @Option(
      names = "--log",
      paramLabel = "FILE",
      description =
          "Write every event to this file, with its virtual time, node, chain, height, "
              + "round and step. Requires --seed.")
  private Optional<Path> log = Optional.empty();

  @Override
  public Integer call() {
    if (seeds < 1 || heights < 1) {
      throw OperatorError.usage("--seeds and --heights must be at least 1.");
    }
    if (minBlockInterval < 0 || minBlockInterval > MAX_BLOCK_INTERVAL_MILLIS) {
      throw OperatorError.usage(
          "--min-block-interval-ms must be from 0 to " + MAX_BLOCK_INTERVAL_MILLIS + ".");
    }
    if (log.isPresent() && seed.isEmpty()) {
      throw OperatorError.usage(
          "--log needs --seed, because the events of several seeds would be mixed.");
    }
    if (log.isEmpty()) {
      return run(EventLog.NONE);
    }
    try (EventLog events = EventLog.to(Files.newBufferedWriter(log.get()))) {
      int code = run(events);
      if (events.failed()) {
        throw OperatorError.usage("--log: some events could not be written to " + log.get());
      }
      return code;
    } catch (IOException e) {
      throw OperatorError.usage("--log: cannot write " + log.get() + ": " + e.getMessage());
    }
  }

  private int run(EventLog events) {
    Campaign campaign =
        new Campaign(
            new Campaign.Seeds(
                seed.orElse(firstSeed), seed.isPresent() ? 1 : seeds, cluster, minBlockInterval),
            heights,
            Engines.REAL,
            split,
            events);
    Campaign.Result result = campaign.run();
    for (Simulation.Outcome bad : result.bad()) {
      report(bad);
    }
    spec.commandLine().getOut().println(output.json() ? json(result) : text(result));
    return result.bad().isEmpty() ? ExitCode.DONE : ExitCode.NO;
  }

  private void report(Simulation.Outcome bad) {
    List<String> lines = new java.util.ArrayList<>(bad.violations());
    lines.addAll(bad.undecided());
    lines.forEach(l -> spec.commandLine().getErr().println("seed " + bad.seed() + ": " + l));
    spec.commandLine()
        .getErr()
        .println(
            "repeat: ./adn chaos simulate --seed "
                + bad.seed()
                + (split ? " --split" : " --heights " + heights)
                + (cluster ? " --cluster" : "")
                + (minBlockInterval > 0 ? " --min-block-interval-ms " + minBlockInterval : "")
                + " (add --log FILE to record its events)");
  }

  private String json(Campaign.Result r) {
    return String.format(
        Locale.ROOT,
        "{\"seeds\":%d,\"heights\":%d,\"violations\":%d,\"undecided\":%d,\"double_signatures\":%d,"
            + "\"trace_hash\":\"%s\",\"seconds\":%.1f,\"decided_heights\":%d,\"events\":%d,\"without_memo\":%d,\"splits\":%d,\"old_disks\":%d,"
            + "\"old_disks_refused\":%d,\"takeovers\":%d}",
        r.seeds(),
        split ? r.mostHeights() : heights,
        r.violations(),
        r.undecided(),
        r.doubleSignatures(),
        r.traceHash(),
        r.seconds(),
        r.heights(),
        r.events(),
        r.withoutCache(),
        r.splits(),
        r.restored(),
        r.stopped(),
        r.takeovers());
  }

  private String text(Campaign.Result r) {
    return String.format(
        Locale.ROOT,
        "%d seeds, %d heights, %d events in %.1f s: %d violations, %d undecided, %d "
            + "double signatures%ntrace hash %s (%d seeds repeated without the cache), %d "
            + "upgrades, %d restored backups (%d stopped their node), %d seat takeovers",
        r.seeds(),
        r.heights(),
        r.events(),
        r.seconds(),
        r.violations(),
        r.undecided(),
        r.doubleSignatures(),
        r.traceHash(),
        r.withoutCache(),
        r.splits(),
        r.restored(),
        r.stopped(),
        r.takeovers());
  }
}
