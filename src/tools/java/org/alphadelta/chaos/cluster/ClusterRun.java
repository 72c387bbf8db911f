package org.alphadelta.chaos.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.alphadelta.api.json.NodeApi.EvidenceJson;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.harness.HomeAudit;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Recorder;
import org.alphadelta.harness.ReportedBlocks;
import org.alphadelta.harness.SignatureRegistry;
import org.alphadelta.harness.TransferLoad;

/**
 * Injects one fault after another into a validator that runs on several machines. After each fault,
 * the run waits for the validator's next vote and for every machine to recover. A separate peer
 * records all signatures, so that double signing is detected.
 */
final class ClusterRun {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final long TRANSFER_PAUSE_MILLIS = 100;
  private static final long BLOCKS_AFTERWARDS = 5;
  private static final long HEIGHTS_NAMED = 10;

  private final ClusterPlan plan;
  private final Consumer<String> log;
  private final ClusterFindings findings = new ClusterFindings(PATIENCE);
  private final ReportedBlocks reported = new ReportedBlocks();
  private final List<MachineFault> done = new ArrayList<>();
  private final List<Long> takeovers = new ArrayList<>();

  ClusterRun(ClusterPlan plan, Consumer<String> log) {
    this.plan = plan;
    this.log = log;
  }

  ClusterVerdict run() throws IOException {
    try (LiveCluster cluster = LiveCluster.found(plan)) {
      Thread last = new Thread(cluster::close, "stop-cluster");
      Runtime.getRuntime().addShutdownHook(last);
      ClusterVerdict verdict = run(cluster);
      Runtime.getRuntime().removeShutdownHook(last);
      return verdict;
    }
  }

  private ClusterVerdict run(LiveCluster cluster) {
    LiveNetwork network = cluster.network();
    SignatureRegistry signatures =
        new SignatureRegistry(network.pair(), network.committee(), Ed25519.verifier());
    PublicKey validator = network.members().getFirst().key();
    boolean resumed;
    try (Recorder recorder = new Recorder(network.pair(), signatures, reported);
        TransferLoad load = new TransferLoad(cluster.others(), TRANSFER_PAUSE_MILLIS)) {
      network.archiveClasses();
      cluster.start();
      recorder.listenTo(cluster.nodes());
      if (plan.transfers()) {
        load.start();
      }
      complete(cluster, recorder);
      rounds(cluster, recorder, () -> signatures.newest(ChainKind.ALPHA, validator).height());
      resumed = findings.isEmpty() && resumes(cluster);
    }
    int evidence = evidence(cluster);
    cluster.stop();
    log.accept("all nodes stopped; auditing their homes");
    HomeAudit audit =
        new HomeAudit(network.pair(), network.directory().resolve("audit"), Ed25519.verifier());
    audit.run(cluster.nodes(), reported, signatures);
    audit.damaged().forEach(findings::add);
    audit.lost().forEach(findings::add);
    List<String> doubles = signatures.count().doubles();
    doubles.forEach(findings::add);
    // For comparison: an ordinary validator also misses blocks that are decided before it votes.
    cluster.others().forEach(other -> missed(signatures, other));
    return new ClusterVerdict(
        plan.rounds(),
        done,
        Math.max(doubles.size(), evidence),
        audit.lost().size(),
        takeovers,
        missed(signatures, network.members().getFirst()),
        resumed,
        findings.all());
  }

  private void rounds(LiveCluster cluster, Recorder recorder, LongSupplier signed) {
    Nemesis nemesis = new Nemesis(cluster, findings, new Random(plan.seed()), plan.pause(), signed);
    nemesis.awaitJoined();
    for (MachineFault fault : plan.order()) {
      Optional<LiveMachine> signing = awaitHolder(cluster);
      if (!findings.isEmpty()) {
        return;
      }
      LiveMachine holder = signing.orElseThrow();
      long begin = System.nanoTime();
      Nemesis.Strike strike = nemesis.strike(fault, holder);
      long before = signed.getAsLong();
      findings.await("vote of the validator after " + fault, () -> signed.getAsLong() > before);
      long millis = millisSince(strike.since());
      Optional<LiveMachine> next = cluster.holder();
      boolean taken = next.filter(machine -> !machine.equals(holder)).isPresent();
      if (taken) {
        takeovers.add(millis);
      }
      strike.end().run();
      complete(cluster, recorder);
      done.add(fault);
      log.accept(
          done.size()
              + "/"
              + plan.rounds()
              + " "
              + fault
              + " of "
              + holder.name()
              + ": "
              + next.map(LiveMachine::name).orElse("nobody")
              + " signs after "
              + millis
              + " ms, all machines recovered after "
              + millisSince(begin)
              + " ms");
    }
    nemesis.awaitJoined();
  }

  private Optional<LiveMachine> awaitHolder(LiveCluster cluster) {
    List<LiveMachine> found = new ArrayList<>();
    findings.await(
        "holder of the seat",
        () -> !findings.isEmpty() || cluster.holder().map(found::add).isPresent());
    return found.stream().findFirst();
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }

  private void complete(LiveCluster cluster, Recorder recorder) {
    findings.awaitSeldom(
        "recovery of every node",
        () ->
            ended(cluster)
                || cluster.isComplete()
                    && cluster.holder().isPresent()
                    && recorder.connected() == cluster.nodes().size());
    for (LiveMember node : cluster.nodes()) {
      cluster
          .network()
          .exitCode(node)
          .ifPresent(
              code ->
                  findings.add(
                      node.name()
                          + " exited unexpectedly with exit code "
                          + code
                          + ": "
                          + cluster.network().log(node)));
    }
  }

  private static boolean ended(LiveCluster cluster) {
    return cluster.nodes().stream().anyMatch(n -> cluster.network().exitCode(n).isPresent());
  }

  private boolean resumes(LiveCluster cluster) {
    long last = cluster.height() + BLOCKS_AFTERWARDS;
    return findings.await(
        "Alpha block " + last + " at every node",
        () -> cluster.nodes().stream().allMatch(n -> n.height(ChainKind.ALPHA) >= last));
  }

  /**
   * Asks each single-machine validator how many double signatures it has evidence of, and returns
   * the highest count. Any such evidence is recorded as a problem.
   */
  private int evidence(LiveCluster cluster) {
    int most = 0;
    for (LiveMember other : cluster.others()) {
      int found =
          other.ask("/v1/evidence", EvidenceJson.class).map(a -> a.evidence().size()).orElse(0);
      if (found > 0) {
        findings.add(other.name() + " has evidence of " + found + " double signatures");
      }
      most = Math.max(most, found);
    }
    return most;
  }

  /** Logs and counts the heights that a validator missed between its first and last vote. */
  private long missed(SignatureRegistry signatures, LiveMember validator) {
    List<String> missed = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      SortedSet<Long> signed = signatures.heights(kind, validator.key());
      if (!signed.isEmpty()) {
        LongStream.range(signed.first(), signed.last())
            .filter(height -> !signed.contains(height))
            .forEach(height -> missed.add(kind + " " + height));
      }
    }
    log.accept(
        "heights without a vote of "
            + validator.name()
            + ": "
            + missed.size()
            + " "
            + missed.stream().limit(HEIGHTS_NAMED).toList());
    return missed.size();
  }
}
