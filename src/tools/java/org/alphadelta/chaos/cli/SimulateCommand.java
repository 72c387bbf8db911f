package org.alphadelta.chaos.cli;

import static org.alphadelta.chaos.cli.ChaosCommand.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.alphadelta.chaos.history.HistoryFile;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ShellLine;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.Campaign;
import org.alphadelta.chaos.search.ScenarioGenerator;
import org.alphadelta.chaos.search.SeedRun;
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
        "Simulate networks of real consensus engines with network faults, crashes "
            + "and Byzantine validators, and check safety and liveness. A seed always "
            + "produces the same run. A failing seed leaves a run with a report in adn-chaos/.",
    footer = {
      "  adn chaos simulate --seeds 2 --heights 10",
      "  adn chaos simulate --seed 17 --heights 10 --log seed17.jsonl"
    })
public final class SimulateCommand extends HelpOptions implements Callable<Integer> {
  /** A longer interval would be mistaken for a stalled chain. */
  private static final long MAX_BLOCK_INTERVAL_MILLIS = 10_000;

  /** Later failures only say how to repeat them, because each directory takes megabytes. */
  private static final int MAX_RUN_DIRECTORIES = 3;

  /** The text output, with the keys of the JSON output in braces. */
  private static final String SUMMARY =
      "{seeds} seeds, {decided_heights} heights, {events} events in {seconds} s: "
          + "{violations} violations, {undecided} undecided, {double_signatures} double signatures\n"
          + "trace hash {trace_hash} ({without_memo} seeds repeated without the cache), "
          + "{splits} upgrades, {changes} validator changes, {old_disks} restored backups "
          + "({old_disks_refused} stopped their node), {takeovers} seat takeovers";

  private static final Pattern KEY = Pattern.compile("\\{(\\w+)}");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--seeds", description = "Number of seeds to run (default ${DEFAULT-VALUE}).")
  private int seeds = 100;

  @Option(
      names = "--heights",
      description =
          "Heights to decide in each run (default ${DEFAULT-VALUE}). Ignored with --split and --changes.")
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
      names = "--changes",
      description =
          "Simulate changes of the committee: validators join, leave and rotate their keys, with crashes around each change. An upgrade follows in some seeds, and with --split in all.")
  private boolean changes;

  @Option(
      names = "--cluster",
      description =
          "Run each honest validator on two or three machines that share a database, "
              + "which can fail and roll back.")
  private boolean cluster;

  @Option(
      names = "--signers",
      description =
          "Give honest validators remote signers, which crash and lose answers. One of these validators also loses its node's disk.")
  private boolean signers;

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
          "Write the history to this file, one event per line as in history.jsonl. Requires --seed.")
  private Optional<Path> log = Optional.empty();

  @Override
  public Integer call() throws IOException {
    require(seeds >= 1 && heights >= 1, "--seeds and --heights must be at least 1.");
    require(
        minBlockInterval >= 0 && minBlockInterval <= MAX_BLOCK_INTERVAL_MILLIS,
        "--min-block-interval-ms must be from 0 to " + MAX_BLOCK_INTERVAL_MILLIS + ".");
    require(
        log.isEmpty() || seed.isPresent(),
        "--log needs --seed, because the events of several seeds would be mixed.");
    require(
        !(changes && cluster),
        "--changes cannot be combined with --cluster. Leave one of them out.");
    Campaign campaign =
        new Campaign(
            new ScenarioGenerator.Shape(
                heights, split, cluster, Duration.ofMillis(minBlockInterval), changes, signers));
    long start = System.nanoTime();
    Campaign.Totals totals = run(campaign);
    double seconds = (System.nanoTime() - start) / 1e9;
    List<SeedRun> failed = totals.failed();
    for (int i = 0; i < failed.size(); i++) {
      report(failed.get(i), campaign, i < MAX_RUN_DIRECTORIES);
    }
    JsonNode json = json(totals, seconds);
    spec.commandLine().getOut().println(output.json() ? json.toString() : text(json));
    return failed.isEmpty() ? ExitCode.DONE : ExitCode.NO;
  }

  private Campaign.Totals run(Campaign campaign) {
    if (log.isEmpty()) {
      return campaign.run(seed.orElse(firstSeed), seed.isPresent() ? 1 : seeds);
    }
    try (HistoryFile.Writer history = HistoryFile.writer(log.get())) {
      return new Campaign.Totals(List.of(campaign.run(seed.orElseThrow(), history)));
    } catch (UncheckedIOException e) {
      throw OperatorError.usage(
          "--log: cannot write " + log.get() + ". Check the path and the free space.");
    }
  }

  private void report(SeedRun failed, Campaign campaign, boolean record) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    failed.troubles().forEach(line -> err.println("seed " + failed.seed() + ": " + line));
    if (record) {
      Scenario scenario = campaign.scenario(failed.seed());
      RunDirectory directory = RunDirectory.createNumbered(scenario.name());
      Outcome run = ScenarioRunner.of(ChaosCatalog.builtIn()).run(scenario, Mode.ENGINE, directory);
      err.println("report: " + directory.report());
      err.println("replay: " + run.replay());
      err.println(
          "shrink: " + ShellLine.chaos(List.of("shrink", directory.path().toString()), List.of()));
    } else {
      err.println(
          "repeat: "
              + ShellLine.chaos(
                  List.of("simulate", "--seed", String.valueOf(failed.seed())), List.of())
              + (split ? " --split" : " --heights " + heights)
              + (changes ? " --changes" : "")
              + (cluster ? " --cluster" : "")
              + (signers ? " --signers" : "")
              + (minBlockInterval > 0 ? " --min-block-interval-ms " + minBlockInterval : ""));
    }
    err.flush();
  }

  private JsonNode json(Campaign.Totals t, double seconds) {
    long most = t.runs().stream().mapToLong(run -> run.tally().heights()).max().orElse(0);
    return JsonNodeFactory.instance
        .objectNode()
        .put("seeds", t.runs().size())
        .put("heights", split || changes ? most : heights)
        .put("violations", t.sum(run -> run.violations().size()))
        .put("undecided", t.sum(run -> run.undecided().isEmpty() ? 0 : 1))
        .put("double_signatures", t.sum(SeedRun::doubleSignatures))
        .put("trace_hash", t.traceHash())
        .put("seconds", Math.round(seconds * 10) / 10.0)
        .put("decided_heights", t.sum(run -> run.tally().heights()))
        .put("events", t.sum(run -> run.tally().events()))
        .put("without_memo", t.sum(run -> run.uncachedHash().isPresent() ? 1 : 0))
        .put("splits", t.sum(run -> run.tally().upgraded() ? 1 : 0))
        .put("changes", t.sum(run -> run.tally().changes()))
        .put("old_disks", t.sum(run -> run.tally().oldDisks()))
        .put("old_disks_refused", t.sum(run -> run.tally().oldDisksRefused()))
        .put("takeovers", t.sum(run -> run.tally().takeovers()));
  }

  private static String text(JsonNode json) {
    return KEY.matcher(SUMMARY).replaceAll(key -> json.path(key.group(1)).asText());
  }
}
