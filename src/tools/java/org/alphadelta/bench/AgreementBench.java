package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.crypto.KeyPair;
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
    description =
        "Measure the throughput and latency of real validators on this machine. A transfer counts "
            + "once it is signed, verified and stored durably. A baseline (see 'adn bench floor') is "
            + "measured first. Between machines, compare only the ratios to that baseline.",
    footer = {
      "  adn bench agreement --window 50",
      "  adn bench agreement --window 1000 --via p2p -o json",
      "  adn bench agreement --timing default --delay-ms 50 --uplink-kbit 2000 --rate 100"
    })
final class AgreementBench extends Benchmark {
  private static final int MAX_OVERLOAD = 10;
  private static final int MAX_RATE = 100_000;
  private static final int LATER_WARM_UP = 8;
  private static final int LATER_SECONDS = 15;
  private static final int MAX_ACCOUNTS = 1_000_000;

  /** More keys would take long to derive, and a run of minutes would not reach them. */
  private static final int MAX_SENDERS = 200_000;

  @Mixin private final LoadOptions load = new LoadOptions();
  @Mixin private final NetworkOptions shape = new NetworkOptions();

  @Option(
      names = "--window",
      description = "Number of transfers in flight at once (default: ${DEFAULT-VALUE}).")
  private int window = 50;

  @Option(
      names = "--accounts",
      description = "Number of accounts; up to 200,000 of them send (default: ${DEFAULT-VALUE}).")
  private int accounts = 1_000;

  @Option(
      names = "--bytes",
      description =
          "Size of each signed transfer in bytes, padded with a memo (default: "
              + "${DEFAULT-VALUE}).")
  private int bytes = FloorBench.TRANSACTION_BYTES;

  @Option(
      names = "--via",
      description =
          "How transfers reach the validators: ${COMPLETION-CANDIDATES} (default:"
              + " ${DEFAULT-VALUE}).")
  private Via via = Via.REST;

  @Option(
      names = "--rate",
      description =
          "Submit this many transfers a second instead of keeping --window in flight. Each "
              + "account still has at most one in flight.")
  private int rate;

  @Option(
      names = "--then",
      paramLabel = "WINDOW,VIA,BYTES",
      description =
          "Afterwards, measure another load on the same network, for example "
              + "1000,p2p,256. Each extra load gets up to 8 s of warm-up and 15 s of "
              + "measurement. May be repeated.")
  private List<String> then = new ArrayList<>();

  @Option(
      names = "--overload",
      paramLabel = "TIMES",
      description =
          "After the other measurements, overload the validators: submit transfers over "
              + "REST at this multiple of the last measured throughput, even if the validators "
              + "refuse them.")
  private int overload;

  @Option(
      names = "--floor-seconds",
      description =
          "Maximum seconds for each of the warm-up and the measurement of the baseline "
              + "('adn bench floor'), which runs first; 0 skips the baseline (default: the same "
              + "times as for the main benchmark).")
  private int floorSeconds = RunOptions.MAX_SECONDS;

  /**
   * The benchmark's results for one load of transfers. One run can measure several loads, and the
   * first load's report is the top-level report. Only that report contains the reports of the later
   * loads ({@code then}) and the result of sending transfers at a fixed rate ({@code overload}).
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Report(
      @JsonUnwrapped LoadedNetwork.Measured measured,
      int window,
      Via via,
      List<Report> then,
      Optional<Baseline> floor,
      Optional<LoadedNetwork.Overload> overload) {}

  record Baseline(@JsonUnwrapped FloorResult.Report result, int warmUpS, int measuredS) {}

  @Override
  Report measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    List<Baseline> floors = new ArrayList<>();
    if (floorSeconds > 0) {
      for (Load one : loads()) {
        floors.add(floor(one));
      }
    }
    List<KeyPair> keys = Senders.accounts(Math.min(accounts, MAX_SENDERS));
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            shape.found(folder.path(), load.validators, Senders.padded(keys, accounts))) {
      Report report = measure(shape.start(network, keys, load.java()), floors);
      network.members().forEach(network::kill); // Their homes are not needed again.
      return report;
    }
  }

  private Report measure(LoadedNetwork network, List<Baseline> floors) throws IOException {
    int warmUp = Math.min(load.warmUp, LATER_WARM_UP);
    int seconds = Math.min(load.seconds, LATER_SECONDS);
    List<Load> loads = loads();
    LoadedNetwork.Measured first =
        rate > 0
            ? network.atRate(loads.getFirst(), rate, load.warmUp, load.seconds)
            : network.closedLoop(loads.getFirst(), load.warmUp, load.seconds, hasLaterLoads());
    LoadedNetwork.Measured last = first;
    List<Report> later = new ArrayList<>();
    for (int i = 1; i < loads.size(); i++) {
      Load next = loads.get(i);
      last = network.closedLoop(next, warmUp, seconds, true);
      Optional<Baseline> floor = floors.stream().skip(i).findFirst();
      later.add(new Report(last, next.window(), next.via(), List.of(), floor, Optional.empty()));
    }
    double offered = overload * last.result().txPerSecond().doubleValue();
    Optional<LoadedNetwork.Overload> overloaded =
        overload > 0
            ? Optional.of(network.openLoop(offered, loads.getLast().bytes(), warmUp, seconds))
            : Optional.empty();
    return new Report(first, window, via, later, floors.stream().findFirst(), overloaded);
  }

  private boolean hasLaterLoads() {
    return overload > 0 || !then.isEmpty();
  }

  private Baseline floor(Load one) throws IOException {
    int transactions = Math.min(one.window(), FloorBench.TRANSACTIONS);
    LoadOptions times = load.atMost(floorSeconds);
    FloorResult result = Floor.measure(times, transactions, one.bytes());
    return new Baseline(
        result.report(load.validators, transactions, one.bytes()), times.warmUp, times.seconds);
  }

  private List<Load> loads() {
    return Stream.concat(Stream.of(new Load(window, via, bytes)), then.stream().map(Load::parse))
        .toList();
  }

  @Override
  void checkOptions() {
    load.checkOptions();
    loads().forEach(Load::checkOptions);
    shape.checkOptions(load.validators);
    requireWithin("--rate", rate, 0, MAX_RATE);
    if (rate > 0 && hasLaterLoads()) {
      throw OperatorError.usage("--rate allows no later load. Leave out --then and --overload.");
    }
    requireWithin("--overload", overload, 0, MAX_OVERLOAD);
    requireWithin("--floor-seconds", floorSeconds, 0, RunOptions.MAX_SECONDS);
    int least = loads().stream().mapToInt(Load::window).reduce(2, Math::max);
    if (accounts < least || accounts > MAX_ACCOUNTS) {
      String range = least + " (one account per transfer in --window) to " + MAX_ACCOUNTS;
      throw wrong("--accounts", accounts, range);
    }
  }
}
