package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.math.Quantiles;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.bench.load.PublicClients;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code adn bench failover} command. It measures takeovers in a clustered validator. */
@Command(
    name = "failover",
    description =
        "Measure how soon a validator on three machines can vote again after its seat is moved, "
            + "and after its holder is killed. Also count missed Alpha heights, and the failed requests "
            + "and lost transfers of the surviving machines. The network has four validators and 1 s blocks. Needs PostgreSQL.",
    footer = {"  adn bench failover", "  adn bench failover --samples 3 --jar other/adn.jar"})
final class FailoverBench extends Benchmark {
  private static final int MAX_SAMPLES = 99;

  /** Each transfer has its own sender, so that a lost one holds up no other. */
  private static final int SENDERS_PER_TAKEOVER = 250;

  /** The clients begin this long before a takeover, so that the mempools have transfers. */
  private static final Duration LEAD = Duration.ofSeconds(1);

  /** A takeover is watched until this many heights after the first possible vote are final. */
  private static final int HEIGHTS_AFTER = 2;

  @Option(
      names = "--samples",
      description = "Number of moves, and of kills (default: ${DEFAULT-VALUE}).")
  private int samples = 9;

  @Option(
      names = "--jar",
      description =
          "The adn.jar of another build for the nodes. That build must have this benchmark, and the same database schema.")
  private Optional<Path> jar = Optional.empty();

  @Mixin private final HomesOption homes = new HomesOption();

  record Report(Figures move, Figures kill) {}

  /**
   * The figures of one kind of takeover. The lists have an entry for each sample.
   *
   * @param ms from the holder's decision to leave, or from its kill, until another machine can vote
   */
  record Figures(
      int medianMs,
      List<Integer> ms,
      List<Integer> missedAlphaHeights,
      int requests,
      int failedRequests,
      int acceptedTransfers,
      int lostTransfers) {
    static Figures of(List<Sample> all) {
      List<Integer> millis = all.stream().map(Sample::millis).toList();
      return new Figures(
          (int) Math.round(Quantiles.median().compute(millis)),
          millis,
          all.stream().map(Sample::missed).toList(),
          all.stream().mapToInt(one -> one.served().requests()).sum(),
          all.stream().mapToInt(one -> one.served().failures().size()).sum(),
          all.stream().mapToInt(one -> one.served().accepted().size()).sum(),
          all.stream().mapToInt(Sample::lost).sum());
    }
  }

  record Sample(int millis, int missed, PublicClients.Served served, int lost) {}

  @Override
  void checkOptions() {
    requireWithin("--samples", samples, 1, MAX_SAMPLES);
    if (jar.isPresent() && !Files.isRegularFile(jar.get())) {
      throw invalidOptionError("--jar", jar.get(), "an existing adn.jar");
    }
    if (Postgres.programs().isEmpty()) {
      throw OperatorError.usage(
          "This benchmark needs PostgreSQL. Run 'apt-get install postgresql'.");
    }
  }

  @Override
  Report measure() throws IOException {
    Path directory = homes.directory("adn-bench");
    say("homes and logs: " + directory);
    List<KeyPair> accounts = Senders.accounts(2 * samples * SENDERS_PER_TAKEOVER);
    try (Postgres database = Postgres.start();
        LiveNetwork network = ClusteredNetwork.createNetwork(directory, accounts)) {
      ClusteredNetwork cluster = new ClusteredNetwork(network, database, jar);
      cluster.start();
      Senders senders = new Senders(network.pair().chain(ChainKind.ALPHA), accounts, 1);
      List<Sample> moves = new ArrayList<>();
      while (moves.size() < samples) {
        moves.add(measureTakeover(cluster, senders, Optional.empty()));
      }
      List<Sample> kills = new ArrayList<>();
      while (kills.size() < samples) {
        Duration phase = ClusteredNetwork.INTERVAL.multipliedBy(kills.size()).dividedBy(samples);
        kills.add(measureTakeover(cluster, senders, Optional.of(phase)));
      }
      return new Report(Figures.of(moves), Figures.of(kills));
    }
  }

  /** Kills the holder at the given time after an Alpha block, or else moves the seat. */
  private Sample measureTakeover(ClusteredNetwork cluster, Senders senders, Optional<Duration> kill)
      throws IOException {
    LiveMember holder = cluster.awaitReady();
    PublicClients clients =
        new PublicClients(
            cluster.machines().stream()
                .filter(one -> kill.isEmpty() || !one.equals(holder))
                .toList(),
            senders);
    int millis;
    int missed;
    try (clients) {
      Uninterruptibles.sleepUninterruptibly(LEAD);
      long before = cluster.height();
      Instant ended =
          kill.isPresent() ? cluster.kill(holder, kill.get()) : cluster.moveSeat(holder);
      JsonNode canVote = cluster.awaitLogLine(LogCode.SEAT_CAN_VOTE, ended);
      millis = (int) Duration.between(ended, ClusteredNetwork.parseTime(canVote)).toMillis();
      long last = Math.max(canVote.path("height").asLong(), cluster.height()) + HEIGHTS_AFTER;
      cluster.awaitHeight(last);
      missed = cluster.countMissedHeights(before, last);
    }
    kill.ifPresent(any -> cluster.start(holder));
    PublicClients.Served served = clients.results();
    say(
        "%s %s: %s ms%s"
            .formatted(
                kill.isPresent() ? "kill of" : "move from",
                holder.name(),
                millis,
                served.failures().stream()
                    .findFirst()
                    .map(why -> "; first failed request: " + why)
                    .orElse("")));
    return new Sample(millis, missed, served, cluster.awaitAndCountLost(served.accepted()));
  }
}
