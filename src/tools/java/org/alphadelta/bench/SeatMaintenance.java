package org.alphadelta.bench;

import static org.alphadelta.harness.Terminal.words;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Recorder;
import org.alphadelta.harness.SignatureRegistry;
import org.alphadelta.harness.Waiting;

/**
 * Counts the heights that a clustered validator misses during planned maintenance. It is one of
 * four validators, and runs on three machines. The other three form a quorum, so the chains do not
 * wait for it. The maintenance uses only the operator's commands and signals.
 */
final class SeatMaintenance {
  private static final int VALIDATORS = 4;
  private static final List<String> FURTHER_MACHINES = List.of("v1b", "v1c");
  private static final int BLOCK_INTERVAL_MILLIS = 2_000;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Polls are rare, because they take CPU time from the nodes. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /**
   * The result of a run.
   *
   * @param heights the number of heights, of Alpha and Delta together, that passed during the run
   * @param missedHeights by validator, the heights at which it sent no vote; {@code v1} is
   *     clustered
   * @param targetMet whether nobody signed twice, and {@code v1} missed no more heights than the
   *     worst other validator
   */
  record Report(
      int moves,
      int rollingRestarts,
      int heights,
      Map<String, Integer> missedHeights,
      int doubleSignatures,
      boolean targetMet) {}

  private final LiveNetwork network;
  private final LiveMember clustered;
  private final List<LiveMember> others;
  private final List<LiveMember> machines = new ArrayList<>();
  private final SignatureRegistry signatures;
  private final Consumer<String> log;

  /** The machine that held the seat when the cluster was last found complete. */
  private LiveMember holder;

  private SeatMaintenance(LiveNetwork network, Consumer<String> log) {
    this.network = network;
    this.clustered = network.members().getFirst();
    this.others = network.members().subList(1, VALIDATORS);
    this.signatures =
        new SignatureRegistry(network.pair(), network.committee(), Ed25519.verifier());
    this.log = log;
    this.holder = clustered;
  }

  /**
   * Moves the seat {@code moves} times, and then restarts all machines in turn {@code restarts}
   * times. {@code log} receives a line for each step.
   */
  static Report measure(Path directory, int moves, int restarts, Consumer<String> log)
      throws IOException {
    List<String> timing =
        words(
            "--block-interval-ms %s --delta-min-alpha-blocks %s",
            BLOCK_INTERVAL_MILLIS, ChainTiming.DELTA_GATE);
    try (Postgres database = Postgres.start();
        LiveNetwork network = LiveNetwork.found(directory, VALIDATORS, List.of(), timing)) {
      SeatMaintenance run = new SeatMaintenance(network, log);
      run.setUp(database);
      return run.measure(moves, restarts);
    }
  }

  private void setUp(Postgres database) throws IOException {
    join(clustered, database);
    Path keys = clustered.home().resolve("keys");
    for (String name : FURTHER_MACHINES) {
      LiveMember machine =
          network.newcomer(name, words("--passphrase-file %s", keys.resolve("passphrase")));
      for (String key : List.of("validator.key", "cluster.key")) {
        Files.copy(
            keys.resolve(key),
            machine.home().resolve("keys").resolve(key),
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
      join(machine, database);
      HomeSetup.QUIET.importGenesis(network.directory().resolve("genesis"), machine.home());
    }
  }

  private void join(LiveMember machine, Postgres database) {
    String listen = "127.0.0.1:" + Ports.free(1, 7 * machine.p2pPort()).getFirst();
    OperatorCommands.json(
        words(
            "cluster init --home %s --machine %s --database %s --no-tls --listen %s",
            machine.home(), machine.name(), "127.0.0.1:" + database.port(), listen));
    machines.add(machine);
  }

  private Report measure(int moves, int restarts) {
    try (Recorder recorder = new Recorder(network.pair(), signatures)) {
      network.archiveClasses();
      List<LiveMember> nodes = Stream.concat(others.stream(), machines.stream()).toList();
      nodes.forEach(network::start);
      recorder.listenTo(nodes);
      settle();
      Map<ChainKind, Long> from = newestVotes();
      for (int move = 1; move <= moves; move++) {
        String next = machines.get((machines.indexOf(holder) + 1) % machines.size()).name();
        step(
            "move " + move + " of " + moves + ", to " + next,
            () -> ProposedUpgrade.adn("cluster", "seat", "move", next, "--home", clustered.home()));
      }
      for (int round = 1; round <= restarts; round++) {
        for (LiveMember machine : machines) {
          step(
              "rolling restart " + round + " of " + restarts + ", " + machine.name(),
              () -> {
                network.stop(List.of(machine));
                network.start(machine);
              });
        }
      }
      return report(moves, restarts, from);
    }
  }

  private void step(String name, Runnable action) {
    Map<ChainKind, Long> from = newestVotes();
    long begin = System.nanoTime();
    action.run();
    long millis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
    settle();
    log.accept(name + ": " + millis + " ms, missed " + missed(clustered, from, newestVotes()));
  }

  /** Waits until the cluster is complete, and its validator has then voted on both chains. */
  private void settle() {
    await("exit code 0 of 'adn cluster status'", this::isComplete);
    Map<ChainKind, Long> before = newestVotes();
    for (ChainKind kind : ChainKind.values()) {
      await(
          "a vote on " + kind, () -> newestVote(kind) > Math.max(1, before.getOrDefault(kind, 0L)));
    }
  }

  private boolean isComplete() {
    try {
      holder = askForHolder();
      return true;
    } catch (IllegalStateException incomplete) {
      return false;
    }
  }

  /** Asks {@code adn cluster status}, and throws if the cluster is incomplete. */
  private LiveMember askForHolder() {
    String name =
        OperatorCommands.json(List.of("cluster", "status", "--home", clustered.home().toString()))
            .path("holder")
            .asText();
    return machines.stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
  }

  private void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, POLL_INTERVAL, condition)) {
      throw new IllegalStateException(
          "timed out waiting for " + what + "; the logs are in " + network.directory());
    }
  }

  private long newestVote(ChainKind kind) {
    return signatures.newest(kind, clustered.key()).height();
  }

  private Map<ChainKind, Long> newestVotes() {
    Map<ChainKind, Long> newest = new EnumMap<>(ChainKind.class);
    Stream.of(ChainKind.values()).forEach(kind -> newest.put(kind, newestVote(kind)));
    return newest;
  }

  /** Lists the heights without a vote of a validator. {@code to} is exclusive. */
  private List<String> missed(
      LiveMember validator, Map<ChainKind, Long> from, Map<ChainKind, Long> to) {
    List<String> missed = new ArrayList<>();
    from.forEach(
        (kind, first) -> {
          SortedSet<Long> voted = signatures.heights(kind, validator.key());
          LongStream.range(first, to.getOrDefault(kind, first))
              .filter(height -> !voted.contains(height))
              .forEach(height -> missed.add(kind + " " + height));
        });
    return missed;
  }

  private Report report(int moves, int restarts, Map<ChainKind, Long> from) {
    Map<ChainKind, Long> to = newestVotes();
    Map<String, Integer> missed = new LinkedHashMap<>();
    network.members().forEach(one -> missed.put(one.name(), missed(one, from, to).size()));
    int own = missed(clustered, from, to).size();
    int doubles = signatures.count().doubles().size();
    return new Report(
        moves,
        restarts,
        Math.toIntExact(sum(to) - sum(from)),
        missed,
        doubles,
        doubles == 0 && others.stream().anyMatch(other -> missed(other, from, to).size() >= own));
  }

  private static long sum(Map<ChainKind, Long> heights) {
    return heights.values().stream().mapToLong(Long::longValue).sum();
  }
}
