package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.alphadelta.app.Main;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.measure.Consumption;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.played.PlayedCommittee;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench age} command. It measures the jobs whose cost may grow with the age of a
 * network.
 */
@Command(
    name = "age",
    hidden = true,
    description =
        "Measure what the age of a network costs. This writes a validator's home, and measures its restart, two backups, the proof of an old block, "
            + "a node that catches up, and a joiner with a recent pin. Writing a day of 40 validators takes a few minutes. Needs Linux.",
    footer = {
      "  adn bench age --days 0.1",
      "  adn bench age --days 5 --only backup,proof --keep aged -o json"
    })
final class AgeBench extends Benchmark {
  private static final int MIN_VALIDATORS = 4;
  private static final int MIN_BLOCKS = 100;
  private static final int MAX_DAYS = 400;
  private static final int MAX_TRANSFERS = 5_000;
  private static final int ACCOUNTS = 1_000;
  private static final String JOBS = "restart, backup, second-backup, proof, catch-up, join";

  /**
   * The second backup comes after the last of so many parts of the age, and the proof is of the
   * last block of the first.
   */
  private static final int PARTS = 5;

  /** Catching up is measured on at most so many blocks of each chain. */
  private static final long CAUGHT_UP_BLOCKS = 4_500;

  private static final Duration POLL = Duration.ofMillis(200);

  /** The benchmark fails if a node's height does not grow for this long. */
  private static final Duration STALL = Duration.ofMinutes(5);

  /** Enables the optimizing compiler, as {@code adn start} does. Test networks disable it. */
  static final List<String> OPTIMIZING = List.of("-XX:TieredStopAtLevel=4");

  enum Job implements Labeled {
    RESTART,
    BACKUP,
    /** Lets the chains grow, and backs them up beside the first backup. */
    SECOND_BACKUP,
    PROOF,
    CATCH_UP,
    JOIN
  }

  @Option(
      names = "--days",
      paramLabel = "DAYS",
      description =
          "Age of the network, with a block every 2 s on both chains (default: ${DEFAULT-VALUE}).")
  private double days = 1;

  @Option(names = "--validators", description = "Number of validators (default: ${DEFAULT-VALUE}).")
  private int validators = 40;

  @Option(
      names = "--transfers",
      description = "Transfers of 256 bytes in each Alpha block (default: ${DEFAULT-VALUE}).")
  private int transfers;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "JOB",
      description = "Measure only these jobs: " + JOBS + ".")
  private List<String> only = List.of();

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description =
          "Keep the homes and logs in this directory. The aged home is v1. A later run with the same options goes on with it, and need not write it again.")
  private Optional<Path> keep = Optional.empty();

  private final Set<Job> jobs = EnumSet.noneOf(Job.class);

  /**
   * The cost of a backup. {@code sourceMb} is the size of the home for the first backup, and its
   * growth for the second.
   */
  record BackupCost(
      BigDecimal sourceMb,
      BigDecimal cpuSeconds,
      BigDecimal cpuSecondsPerGb,
      BigDecimal writtenMb) {}

  /**
   * The figures of the measured jobs. Sizes are in millions of bytes.
   *
   * @param blocks the height of each chain
   * @param restartCpuSeconds until the node serves both chains
   * @param proofKb what the node sends for {@code adn block show --pins}
   * @param catchUpCpuMicrosPerBlock for the blocks of both chains
   * @param joinCpuSeconds until the joiner has the newest blocks
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Report(
      @Numeric long blocks,
      BigDecimal homeMb,
      Optional<BackupCost> firstBackup,
      Optional<BackupCost> secondBackup,
      Optional<BigDecimal> restartCpuSeconds,
      Optional<BigDecimal> catchUpCpuMicrosPerBlock,
      Optional<BigDecimal> proofKb,
      Optional<BigDecimal> joinCpuSeconds) {}

  private interface Measurement<T> {
    T take() throws IOException;
  }

  @Override
  void checkOptions() {
    if (!(days <= MAX_DAYS) || blocks() < MIN_BLOCKS) {
      throw invalidOptionError("--days", days, "0.003 to " + MAX_DAYS);
    }
    requireWithin("--validators", validators, MIN_VALIDATORS, MAX_VALIDATORS);
    requireWithin("--transfers", transfers, 0, MAX_TRANSFERS);
    for (String job : only) {
      jobs.add(
          Labeled.of(Job.class, job)
              .orElseThrow(() -> invalidOptionError("--only", job, "one of " + JOBS)));
    }
    if (jobs.isEmpty()) {
      jobs.addAll(EnumSet.allOf(Job.class));
    }
    if (jobs.contains(Job.SECOND_BACKUP)) {
      jobs.add(Job.BACKUP);
    }
    if (keep.filter(Files::exists).isPresent() && !hasKeptAgedNetwork()) {
      throw OperatorError.usage(
          "--keep: " + keep.get() + " holds no network of these options. Choose a new directory.");
    }
  }

  /** Returns the file that marks a directory as written with these options. */
  private Path markerFile(Path directory) {
    return directory.resolve("aged-" + blocks() + "-" + validators + "-" + transfers);
  }

  private boolean hasKeptAgedNetwork() {
    return keep.map(this::markerFile).filter(Files::exists).isPresent();
  }

  private long blocks() {
    return (long) (days * Duration.ofDays(1).dividedBy(AgedChains.INTERVAL));
  }

  @Override
  Report measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    List<KeyPair> keys = Senders.accounts(ACCOUNTS + validators - 1);
    List<KeyPair> accounts = keys.subList(0, ACCOUNTS);
    List<KeyPair> others = keys.subList(ACCOUNTS, keys.size());
    try (TemporaryFolder scratch = TemporaryFolder.create();
        LiveNetwork network =
            hasKeptAgedNetwork()
                ? LiveNetwork.open(keep.orElseThrow().toAbsolutePath())
                : PlayedCommittee.found(
                    keep.orElse(scratch.path()).toAbsolutePath(),
                    accounts,
                    others,
                    NetworkOptions.DEFAULT_TIMING)) {
      Senders senders = new Senders(network.pair().chain(ChainKind.ALPHA), accounts, 1);
      long age = AgedChains.INTERVAL.multipliedBy(blocks()).toMillis();
      long first = System.currentTimeMillis() - age;
      return measure(network, new AgedChains(network, others, senders, transfers, first, age));
    }
  }

  private Report measure(LiveNetwork network, AgedChains chains) throws IOException {
    LiveMember aged = network.members().getFirst();
    long growth = jobs.contains(Job.SECOND_BACKUP) ? blocks() / PARTS : 0;
    if (!hasKeptAgedNetwork()) {
      // A node refuses a home that has blocks but no journal.
      startNodeAndMeasureCpuSeconds(network, aged, 0, 0);
      network.stop(List.of(aged));
      say("writing " + blocks() + " blocks of each chain");
      chains.growBy(blocks() - growth);
      Files.createFile(markerFile(network.directory()));
    }
    Path backups = network.directory().resolve("backups");
    Directories.delete(backups);
    // The first command of a build writes its class archive.
    Consumption.measureCommand("journal verify --help");
    long earlier = folderBytes(aged.home());
    Optional<BackupCost> firstBackup =
        measureIfSelected(Job.BACKUP, () -> measureBackup(aged, backups.resolve("first"), earlier));
    long height = chains.growBy(growth);
    long size = folderBytes(aged.home());
    Optional<BackupCost> secondBackup =
        measureIfSelected(
            Job.SECOND_BACKUP,
            () -> measureBackup(aged, backups.resolve("second"), size - earlier));

    // Without a snapshot, a new node has to catch up block by block.
    Directories.delete(new HomeLayout(aged.home()).state());
    double restart = startNodeAndMeasureCpuSeconds(network, aged, height, 0);
    Optional<BigDecimal> catchUp = measureIfSelected(Job.CATCH_UP, () -> measureCatchUp(network));
    if (jobs.contains(Job.JOIN)) {
      network.stop(List.of(aged));
      startNodeAndMeasureCpuSeconds(network, aged, height, height);
    }
    Path pins = network.directory().resolve("recent-pins.json");
    Files.deleteIfExists(pins);
    Consumption.measureCommand(
        "genesis pin %s --pins %s --node %s",
        pins,
        network.directory().resolve("genesis/pins.json"),
        "http://127.0.0.1:" + aged.restPort());
    long proven = height - blocks() + blocks() / PARTS;
    return new Report(
        height,
        Rounded.to(1, size / 1e6),
        firstBackup,
        secondBackup,
        measureIfSelected(Job.RESTART, () -> Rounded.to(1, restart)),
        catchUp,
        measureIfSelected(Job.PROOF, () -> measureProofKb(network, proven, pins)),
        measureIfSelected(Job.JOIN, () -> measureJoin(network, height, pins)));
  }

  private <T> Optional<T> measureIfSelected(Job job, Measurement<T> measurement)
      throws IOException {
    if (!jobs.contains(job)) {
      return Optional.empty();
    }
    say("measuring: " + job.label());
    return Optional.of(measurement.take());
  }

  /** Creates the home of an observer, in place of that of an earlier run. */
  private static LiveMember recreateObserver(LiveNetwork network, String name) throws IOException {
    Directories.delete(network.directory().resolve(name));
    return network.newcomer(name, List.of("--observer"));
  }

  /**
   * Starts a node, and returns its CPU seconds when both chains have reached a height. Unless
   * {@code snapshotHeights} is 0, it then also waits for a snapshot.
   */
  private static double startNodeAndMeasureCpuSeconds(
      LiveNetwork network, LiveMember node, long height, long snapshotHeights) throws IOException {
    Files.writeString(
        new HomeLayout(node.home()).config(),
        "adn.state.snapshot-heights = " + snapshotHeights + "\n",
        StandardOpenOption.APPEND);
    network.start(node, Main.class, OPTIMIZING);
    awaitHeight(network, node, height);
    double seconds = Consumption.of(network.pid(node)).cpuSeconds();
    if (snapshotHeights > 0) {
      await(
          network,
          node,
          "a snapshot",
          () ->
              new SnapshotFiles(new FileDisk(), new HomeLayout(node.home()))
                  .offered(network.pair())
                  .isPresent());
    }
    return seconds;
  }

  private static BackupCost measureBackup(LiveMember node, Path backup, long sourceBytes)
      throws IOException {
    Files.createDirectories(backup.getParent());
    Consumption used =
        Consumption.measureCommand("backup create %s --home %s", backup, node.home());
    return new BackupCost(
        Rounded.to(1, sourceBytes / 1e6),
        Rounded.to(1, used.childrenCpuSeconds()),
        Rounded.ratio(1, used.childrenCpuSeconds(), sourceBytes / 1e9),
        Rounded.to(1, Math.max(used.writtenBytes(), used.diskBytes()) / 1e6));
  }

  private BigDecimal measureCatchUp(LiveNetwork network) throws IOException {
    LiveMember node = recreateObserver(network, "behind");
    startNodeAndMeasureCpuSeconds(network, node, 1, 0);
    Consumption before = Consumption.of(network.pid(node));
    long from = sumOfHeights(node);
    awaitHeight(network, node, Math.min(blocks(), CAUGHT_UP_BLOCKS));
    double seconds = Consumption.of(network.pid(node)).since(before).cpuSeconds();
    long fetched = sumOfHeights(node) - from;
    network.stop(List.of(node));
    return Rounded.ratio(0, seconds * 1e6, (double) fetched);
  }

  private static long sumOfHeights(LiveMember node) {
    return node.height(ChainKind.ALPHA) + node.height(ChainKind.DELTA);
  }

  private BigDecimal measureProofKb(LiveNetwork network, long height, Path pins)
      throws IOException {
    LiveMember aged = network.members().getFirst();
    Consumption before = Consumption.of(network.pid(aged));
    Consumption.measureCommand(
        "block show %s --pins %s --node %s", height, pins, "http://127.0.0.1:" + aged.restPort());
    return Rounded.to(1, Consumption.of(network.pid(aged)).since(before).writtenBytes() / 1e3);
  }

  private BigDecimal measureJoin(LiveNetwork network, long height, Path pins) throws IOException {
    LiveMember joiner = recreateObserver(network, "joiner");

    Files.copy(pins, new HomeLayout(joiner.home()).pins(), StandardCopyOption.REPLACE_EXISTING);
    double seconds = startNodeAndMeasureCpuSeconds(network, joiner, height, 0);
    network.stop(List.of(joiner));
    return Rounded.to(1, seconds);
  }

  private static void awaitHeight(LiveNetwork network, LiveMember node, long wanted)
      throws IOException {
    for (ChainKind kind : ChainKind.values()) {
      for (long height = node.height(kind); height < wanted; height = node.height(kind)) {
        long before = height;
        await(network, node, "height " + wanted, () -> node.height(kind) > before);
      }
    }
  }

  private static void await(
      LiveNetwork network, LiveMember node, String what, BooleanSupplier reached)
      throws IOException {
    boolean ended =
        Waiting.until(STALL, POLL, () -> !network.isAlive(node) || reached.getAsBoolean());
    if (!ended || !network.isAlive(node)) {
      throw new IOException(node.name() + " did not reach " + what + ": " + network.logTail(node));
    }
  }

  private static long folderBytes(Path folder) {
    return new FileTree(new FileDisk(), folder).bytes();
  }
}
