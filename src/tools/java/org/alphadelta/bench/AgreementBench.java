package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.bench.floor.Floor;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.load.Via;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveNetwork;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench agreement} command. It measures the throughput and latency of real
 * validators under load. For comparison, it also measures a minimal consensus protocol on the same
 * machine ({@link Floor}).
 */
@Command(
    name = "agreement",
    hidden = true,
    description =
        "Measure the throughput and latency of real validators on this machine. A transfer counts once it is signed, verified and stored durably. "
            + "A baseline is measured first: a bare Tendermint round without a ledger or mempool. Between machines, compare only the ratios to that baseline.",
    footer = {
      "  adn bench agreement --window 50",
      "  adn bench agreement --window 1000 --via p2p --then window=1,sync-delay-ms=2",
      "  adn bench agreement --timing default --delay-ms 50 --uplink-kbit 2000 --rate 100"
    })
final class AgreementBench extends Benchmark {

  /** The transactions in a typical block of four validators under heavy load. */
  private static final int MAX_FLOOR_TRANSACTIONS = 500;

  private static final int MAX_ACCOUNTS = 1_000_000;

  /** More keys would take long to derive, and a run of minutes would not reach them. */
  static final int MAX_SENDERS = 100_000;

  @Mixin private final Phase first = new Phase();
  @Mixin private final NetworkOptions shape = new NetworkOptions();

  @Option(
      names = "--validators",
      description = "Number of validator processes (default: ${DEFAULT-VALUE}).")
  private int validators = 4;

  @Option(
      names = "--accounts",
      description = "Number of accounts; up to 100,000 of them send (default: ${DEFAULT-VALUE}).")
  private int accounts = 1_000;

  @Option(
      names = "--then",
      paramLabel = "PHASE",
      description =
          "Afterwards, measure another load on the same validators, such as window=1,warm-up=5. "
              + "A phase may set the options that describe a load, and inherits none of them. May be repeated.")
  private List<String> then = new ArrayList<>();

  @Option(names = "--prepare", description = "Only create the network in --keep.")
  private boolean onlyPrepares;

  @Option(
      names = "--floor-seconds",
      description =
          "Maximum seconds for the warm-up and for the measurement of the baseline; 0 skips it (default: as for the validators).")
  private int floorSeconds = RunOptions.MAX_SECONDS;

  record PhaseReport(
      @JsonUnwrapped LoadedNetwork.Measured measured, int window, Via via, int syncDelayMs) {}

  /** Each phase has a {@link PhaseReport} or a {@link BalanceReaders.Report}. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Report(
      @JsonUnwrapped Object first, Optional<Floor.Report> floor, Map<Integer, Object> then) {}

  @Override
  void checkOptions() {
    requireWithin("--validators", validators, 1, MAX_VALIDATORS);
    shape.checkOptions(validators);
    for (Phase phase : phases()) {
      phase.checkOptions();
      requireWithin("--accounts", accounts, Math.max(2, phase.window), MAX_ACCOUNTS);
    }

    requireWithin("--floor-seconds", floorSeconds, 0, RunOptions.MAX_SECONDS);
  }

  private List<Phase> phases() {
    return Stream.concat(Stream.of(first), then.stream().map(Phase::parse)).toList();
  }

  @Override
  Object measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    List<String> java = first.run.jvmOptions();
    List<KeyPair> keys = Senders.accounts(Math.min(accounts, MAX_SENDERS));
    if (onlyPrepares) {
      return Map.of("kept", shape.prepareKeptNetwork(validators, keys, accounts, java).toString());
    }
    Optional<Floor.Report> floor =
        floorSeconds > 0 ? Optional.of(baseline().measure(java)) : Optional.empty();

    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            shape.createOrCopyNetwork(
                folder.path().resolve("network"), validators, keys, accounts, java)) {
      LoadedNetwork loaded = shape.start(network, keys, accounts, java);
      Report report = new Report(measure(loaded, first), floor, new TreeMap<>());
      for (int i = 0; i < then.size(); i++) {
        report.then().put(i + 1, measure(loaded, Phase.parse(then.get(i))));
      }
      network.members().forEach(network::kill); // Their homes are not needed again.
      return report;
    }
  }

  private Object measure(LoadedNetwork loaded, Phase phase) throws IOException {
    say(
        "Warming up for "
            + phase.run.warmUp
            + " s, and measuring for "
            + phase.run.seconds
            + " s.");
    loaded.awaitProgress();
    if (phase.slowsDown) {
      loaded.switchToDefaultIntervalByVote();
    }
    return phase.readers > 0
        ? new BalanceReaders(loaded.entryNodes().getFirst(), loaded.senders(), phase).measure()
        : new PhaseReport(loaded.measure(phase), phase.window, phase.via, phase.syncDelayMillis);
  }

  private Floor baseline() {
    return new Floor(
        validators,
        Math.min(first.window, MAX_FLOOR_TRANSACTIONS),
        Math.min(first.run.warmUp, floorSeconds),
        Math.min(first.run.seconds, floorSeconds));
  }
}
