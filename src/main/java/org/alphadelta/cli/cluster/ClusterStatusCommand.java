package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.Overview;
import org.alphadelta.cluster.Seat;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.SeatStatus;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster status}: shows which machine signs and which machines are running, according
 * to the database.
 */
@Command(
    name = "status",
    description =
        "For a validator that runs on several machines, show which machine signs, the age of "
            + "the last signature, and which machines are running. Exits with 3 if nothing is being signed, a machine is down or far behind, or failovers are not synchronous as declared. Exits with "
            + "5 if the database is unreachable.",
    footer = "  adn cluster status --home node1")
final class ClusterStatusCommand extends DatabaseCommand {
  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    Overview overview = database.overview();
    int unseen =
        Math.max(0, config.settings().get(ClusterKeys.MACHINES) - overview.machines().size());
    List<String> warnings = new ArrayList<>(overview.warnings());
    boolean asynchronous =
        config.settings().get(ClusterKeys.SYNCHRONOUS_FAILOVER)
            && overview.replication().setting().isEmpty();
    if (asynchronous) {
      warnings.add(SeatStatus.ASYNCHRONOUS);
    }
    print(lines(overview, unseen, warnings), json(overview, unseen, warnings));
    return overview.complete() && unseen == 0 && !asynchronous ? ExitCode.DONE : ExitCode.NO;
  }

  private static Record json(Overview overview, int unseen, List<String> warnings) {
    record Machine(
        String name,
        boolean runs,
        boolean signs,
        boolean joined,
        @Json.Numeric long lag,
        Optional<String> trouble,
        double seenSecondsAgo) {}
    record Report(
        Optional<String> holder,
        @Json.Numeric long epoch,
        String since,
        Optional<String> doubt,
        Map<String, String> database,
        List<Machine> machines,
        Optional<String> halted,
        int neverSeen,
        Optional<Double> signedSecondsAgo,
        Optional<String> notSigning,
        List<String> missingStandbys,
        List<String> databaseWarnings) {}
    Seat seat = overview.seat();
    List<Machine> machines =
        Json.list(
            overview.machines(),
            m ->
                new Machine(
                    m.name(),
                    m.runs(),
                    overview.signs(m),
                    m.joined(),
                    m.lag(),
                    nonEmpty(m.trouble()),
                    m.secondsAgo()));
    return new Report(
        nonEmpty(seat.holder()),
        seat.epoch(),
        overview.since().toString(),
        Optional.of(seat.doubt()).filter(Seat.Doubt::exists).map(Seat.Doubt::reason),
        overview.settings(),
        machines,
        nonEmpty(seat.halted()),
        unseen,
        overview.signing().secondsAgo(),
        overview.whyNotSigning(),
        overview.replication().missing(),
        warnings);
  }

  private static Optional<String> nonEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static List<String> lines(Overview overview, int unseen, List<String> warnings) {
    Seat seat = overview.seat();
    List<String> lines = new ArrayList<>();
    lines.add("epoch    " + seat.epoch() + ", since " + overview.since());
    lines.add(
        "signed   "
            + overview
                .signing()
                .secondsAgo()
                .map(seconds -> String.format(Locale.ROOT, "%.1f s ago", seconds))
                .orElse("never"));
    overview.whyNotSigning().ifPresent(why -> lines.add("paused   " + why));
    if (seat.doubt().exists()) {
      lines.add("doubt    " + seat.doubt().reason());
    }
    if (!seat.halted().isEmpty()) {
      lines.add("halted   " + seat.halted());
    }
    for (Overview.Machine machine : overview.machines()) {
      lines.add(String.format(Locale.ROOT, "%-8s %s", machine.name(), sentence(machine, overview)));
    }
    if (unseen > 0) {
      lines.add(
          lenientFormat(
              "missing  %s of the machines counted in %s never connected",
              unseen, ClusterKeys.MACHINES.key()));
    }
    overview
        .replication()
        .missing()
        .forEach(name -> lines.add("standby  " + name + " is not connected"));
    warnings.forEach(warning -> lines.add("warning  " + warning));
    overview
        .settings()
        .forEach((name, value) -> lines.add("database " + name + " = '" + value + "'"));
    return lines;
  }

  private static String sentence(Overview.Machine machine, Overview overview) {
    if (!machine.runs()) {
      return machine.secondsAgo() < 0
          ? "not seen"
          : "not seen for " + Math.round(machine.secondsAgo()) + " s";
    }
    String holding = overview.signs(machine) ? "signs" : "holds the seat, but does not sign";
    return (overview.holds(machine) ? holding : "follows, blocks behind: " + machine.lag())
        + (machine.joined() ? "" : "; has not found the other machines")
        + (machine.trouble().isEmpty() ? "" : "; " + machine.trouble());
  }
}
