package org.alphadelta.chaos.kill;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.harness.HomeAudit;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Recorder;
import org.alphadelta.harness.ReportedBlocks;
import org.alphadelta.harness.SignatureRegistry;
import org.alphadelta.harness.TransferLoad;
import org.alphadelta.harness.Waiting;

/**
 * Kills random validators of a network under load, one or two at a time, and restarts each at once.
 * Afterwards the run checks for double signatures and lost blocks.
 *
 * <p>The next kill often comes while other validators are still restarting, so the network
 * repeatedly loses its quorum. Killing a validator that is still starting does not count towards
 * the planned number of kills.
 */
public final class KillRun {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final long BLOCKS_AFTERWARDS = 5;
  private static final int MOST_BLOCKS_BETWEEN = 3;
  private static final long TRANSFER_PAUSE_MILLIS = 100;

  /**
   * The test kills two validators at once with a probability of 1 in this number. Otherwise it
   * kills one validator.
   */
  private static final int PAIR_IN = 4;

  /**
   * With a probability of 1 in this number, a kill also hits a validator that is still starting
   * after an earlier kill.
   */
  private static final int EARLY_IN = 6;

  /**
   * Each time this many more validators have been killed, the test pauses and checks that all
   * validators come back and that both chains advance.
   */
  private static final int PROOF_EVERY = 25;

  private final KillPlan plan;
  private final Consumer<String> log;
  private final Random random;
  private final ReportedBlocks reported = new ReportedBlocks();
  private final List<String> problems = new ArrayList<>();
  private final Set<LiveMember> responding = new HashSet<>();
  private int kills;
  private int earlyKills;
  private int resumptions;

  public KillRun(KillPlan plan, Consumer<String> log) {
    this.plan = plan;
    this.log = log;
    this.random = new Random(plan.seed());
  }

  public KillVerdict run() throws IOException {
    long begin = System.nanoTime();
    try (LiveNetwork network =
        LiveNetwork.found(plan.directory(), plan.validators(), plan.blockIntervalMillis())) {
      Thread last = new Thread(network::close, "stop-nodes");
      Runtime.getRuntime().addShutdownHook(last);
      KillVerdict verdict = run(network, begin);
      Runtime.getRuntime().removeShutdownHook(last);
      return verdict;
    }
  }

  private KillVerdict run(LiveNetwork network, long begin) {
    SignatureRegistry signatures =
        new SignatureRegistry(network.pair(), network.committee(), Ed25519.verifier());
    boolean resumed = false;
    long transfers;
    try (Recorder recorder = new Recorder(network.pair(), signatures, reported);
        TransferLoad load = new TransferLoad(network.members(), TRANSFER_PAUSE_MILLIS)) {
      begin(network, recorder);
      load.start();
      storm(network, recorder);
      resumed = problems.isEmpty() && resumes(network, recorder);
      transfers = load.accepted();
    }
    network.stop(network.members());
    log.accept("all nodes stopped; auditing their homes");
    HomeAudit audit =
        new HomeAudit(network.pair(), network.directory().resolve("audit"), Ed25519.verifier());
    audit.run(network.members(), reported, signatures);
    problems.addAll(audit.damaged());
    problems.addAll(audit.lost());
    SignatureRegistry.Count count = signatures.count();
    problems.addAll(count.doubles());
    Map<ChainKind, Long> heights = new EnumMap<>(ChainKind.class);
    for (ChainKind kind : ChainKind.values()) {
      heights.put(kind, audit.height(kind));
    }
    return new KillVerdict(
        plan,
        kills,
        earlyKills,
        resumptions,
        heights,
        count,
        audit.lost().size(),
        reported.size(),
        audit.certificates(),
        audit.signStates(),
        transfers,
        resumed,
        (System.nanoTime() - begin) / 1e9,
        problems);
  }

  private void begin(LiveNetwork network, Recorder recorder) {
    network.archiveClasses();
    network.members().forEach(network::start);
    recorder.listenTo(network.members());
    awaitTrue(
        "two blocks on both chains at all validators",
        () -> network.members().stream().allMatch(m -> poll(m, 2)));
    log.accept(
        network.members().size()
            + " validators have reached consensus; planned kills: "
            + plan.kills());
  }

  private void storm(LiveNetwork network, Recorder recorder) {
    responding.addAll(network.members());
    int proven = 0;
    while (kills < plan.kills() && problems.isEmpty()) {
      strike(network);
      reportExits(network);
      if (kills - proven >= PROOF_EVERY && kills < plan.kills() && problems.isEmpty()) {
        resumes(network, recorder);
        proven = kills;
        log.accept(
            kills
                + " kills, alpha "
                + reported.highest(ChainKind.ALPHA)
                + ", delta "
                + reported.highest(ChainKind.DELTA));
      }
    }
  }

  private void strike(LiveNetwork network) {
    awaitTrue("a validator that responds", () -> poll(network) || anyExited(network));
    List<LiveMember> running = shuffled(network.members().stream().filter(responding::contains));
    List<LiveMember> starting =
        shuffled(network.members().stream().filter(m -> !responding.contains(m)));
    int most = random.nextInt(PAIR_IN) == 0 ? 2 : 1;
    List<LiveMember> victims = new ArrayList<>(running.subList(0, Math.min(most, running.size())));
    kills += victims.size();
    if (random.nextInt(EARLY_IN) == 0 && !starting.isEmpty()) {
      victims.add(starting.getFirst());
      earlyKills++;
    }
    victims.forEach(network::kill);
    victims.forEach(responding::remove);
    victims.stream().filter(v -> problems.isEmpty()).forEach(network::start);
    awaitProgress(network, victims);
  }

  private List<LiveMember> shuffled(Stream<LiveMember> some) {
    List<LiveMember> shuffled = new ArrayList<>(some.toList());
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  /**
   * Polls the validators that have not responded since their restart, and records those that now
   * respond. Returns whether at least one validator of the network is up.
   */
  private boolean poll(LiveNetwork network) {
    network.members().stream()
        .filter(m -> !responding.contains(m))
        .filter(m -> poll(m, 0))
        .forEach(responding::add);
    return !responding.isEmpty();
  }

  /**
   * Waits between two kills. A random choice decides whether to wait until the killed validators
   * respond again or until a few more blocks are decided.
   */
  private void awaitProgress(LiveNetwork network, List<LiveMember> victims) {
    ChainKind kind = random.nextBoolean() ? ChainKind.ALPHA : ChainKind.DELTA;
    long wanted = reported.highest(kind) + 1 + random.nextInt(MOST_BLOCKS_BETWEEN);
    if (random.nextInt(3) == 0) {
      awaitTrue(
          "a response from the killed validators",
          () -> poll(network) && responding.containsAll(victims) || anyExited(network));
    } else {
      awaitTrue(
          kind + " block " + wanted, () -> reported.highest(kind) >= wanted || anyExited(network));
    }
  }

  /** Reports every node that exited unexpectedly. */
  private void reportExits(LiveNetwork network) {
    for (LiveMember member : network.members()) {
      network
          .exitCode(member)
          .ifPresent(
              code ->
                  problems.add(
                      member.name()
                          + " exited unexpectedly with exit code "
                          + code
                          + ", see "
                          + network.log(member)));
    }
  }

  private static boolean anyExited(LiveNetwork network) {
    return network.members().stream().anyMatch(m -> network.exitCode(m).isPresent());
  }

  private boolean resumes(LiveNetwork network, Recorder recorder) {
    awaitTrue(
        "a response from all validators",
        () -> network.members().stream().allMatch(m -> poll(m, 1)) || anyExited(network));
    long alpha = reported.highest(ChainKind.ALPHA) + BLOCKS_AFTERWARDS;
    long delta = reported.highest(ChainKind.DELTA) + BLOCKS_AFTERWARDS;
    awaitTrue(
        "alpha block " + alpha + " and delta block " + delta + " at all validators",
        () ->
            network.members().stream()
                    .allMatch(
                        m ->
                            poll(m, 1)
                                && m.height(ChainKind.ALPHA) >= alpha
                                && m.height(ChainKind.DELTA) >= delta)
                || anyExited(network));
    awaitTrue(
        "the recorder's connection to all validators",
        () -> recorder.connected() == network.members().size());
    reportExits(network);
    if (problems.isEmpty()) {
      resumptions++;
      responding.addAll(network.members());
    }
    return problems.isEmpty();
  }

  /**
   * Queries a node and records its latest block on each chain. Returns whether both chains have
   * reached {@code height}.
   */
  private boolean poll(LiveMember member, long height) {
    return member
        .status()
        .filter(
            status -> {
              boolean reached = true;
              for (ChainKind kind : ChainKind.values()) {
                long at =
                    LiveMember.chain(status, kind).map(c -> head(member, kind, c)).orElse(-1L);
                reached &= at >= height;
              }
              return reached;
            })
        .isPresent();
  }

  private long head(LiveMember member, ChainKind kind, ChainStatusJson chain) {
    long height = chain.height();
    if (height >= 1) {
      reported.report(kind, height, chain.headHash(), member.name());
    }
    return height;
  }

  private void awaitTrue(String what, java.util.function.BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, condition)) {
      problems.add(
          "timed out waiting for: "
              + what
              + " (after "
              + PATIENCE.toSeconds()
              + " s and "
              + kills
              + " kills)");
    }
  }
}
