package org.alphadelta.bench;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json.Numeric;
import org.alphadelta.app.Main;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench genesis} command, which measures how long nodes take to load or download a
 * genesis with many accounts.
 */
@Command(
    name = "genesis",
    description =
        "Measure startup times for different numbers of genesis accounts: the validators' first "
            + "start, a new node that downloads the genesis from them, and that node's restart.",
    footer = {"  adn bench genesis --accounts 1000,100000"})
final class GenesisBench extends Benchmark {
  private static final int MAX_VALIDATORS = 16;
  private static final int MAX_ACCOUNTS = 5_000_000;

  /**
   * The block interval of the benchmark's network. It is long so that the validators leave CPU time
   * for the new node that downloads the genesis from them.
   */
  private static final long BLOCK_INTERVAL_MILLIS = 1_000;

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * Enables the optimizing JIT compiler, as {@code adn start} does. Test networks normally disable
   * it.
   */
  static final List<String> JAVA = List.of("-XX:TieredStopAtLevel=4");

  @Option(
      names = "--accounts",
      split = ",",
      description = "Account counts to measure, separated by commas (default: 1000,1000000).")
  private List<Integer> accounts = List.of(1_000, 1_000_000);

  @Option(
      names = "--validators",
      description = "Number of validators that serve the genesis (default: ${DEFAULT-VALUE}).")
  private int validators = 4;

  private final MonotonicClock clock = MonotonicClock.system();

  @Override
  void checkOptions() {
    accounts.forEach(count -> requireWithin("--accounts", count, 1, MAX_ACCOUNTS));
    requireWithin("--validators", validators, 1, MAX_VALIDATORS);
  }

  /**
   * The startup measurements for a genesis with {@code accounts} accounts. Fields whose names end
   * in {@code S} are durations in seconds.
   */
  record Report(
      int accounts,
      double firstStartS,
      double firstStartCpuS,
      double joinS,
      double joinCpuS,
      BigDecimal fetchedMb,
      double restartS,
      @Numeric long residentMb) {}

  @Override
  Map<String, List<Report>> measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    List<Report> reports = new ArrayList<>();
    for (int count : accounts) {
      reports.add(measure(count));
    }
    return Map.of("genesis", reports);
  }

  private Report measure(int count) throws IOException {
    List<PublicKey> keys = IntStream.range(0, count).mapToObj(BenchChain::key).toList();
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            LiveNetwork.found(folder.path(), validators, BLOCK_INTERVAL_MILLIS, keys)) {
      List<LiveMember> members = network.members();
      double firstStart = start(network, members);
      double firstStartCpu = processor(network, members) / validators;
      LiveMember joiner = network.newcomer("joiner");
      double join = start(network, List.of(joiner));
      double joinCpu = processor(network, List.of(joiner));
      BigDecimal fetched = Rounded.to(1, bytes(joiner.home().resolve("state")) / 1e6);
      network.stop(List.of(joiner));
      double restart = start(network, List.of(joiner));
      long resident = Memory.of(network.pid(joiner)).nowMib();
      return new Report(
          count, firstStart, firstStartCpu, join, joinCpu, fetched, restart, resident);
    }
  }

  /** Starts the nodes and returns the seconds until they have a block on both chains. */
  private double start(LiveNetwork network, List<LiveMember> members) throws IOException {
    members.forEach(member -> network.start(member, Main.class, JAVA));
    long begun = clock.millis();
    LoadedNetwork.awaitBlocks(network, members, TIMEOUT);
    return (clock.millis() - begun) / 1e3;
  }

  /** Returns the CPU seconds that these nodes have used since they started. */
  private static double processor(LiveNetwork network, List<LiveMember> members)
      throws IOException {
    return ProcessorTime.of(members.stream().map(network::pid).toList()).measured() / 1e9;
  }

  private static long bytes(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return 0;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
