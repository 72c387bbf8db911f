package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Iterables;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.cli.Table;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.cluster.Overview;
import org.alphadelta.node.cluster.Seat;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.root.SeatStatus;

/**
 * The output of {@code adn cluster status}. It uses the words of the console's cluster page.
 *
 * @param unseen the number of configured machines that have never connected to the database
 * @param asynchronous whether failovers are declared synchronous, but commits wait for no standby
 */
record ClusterReport(Overview overview, int unseen, boolean asynchronous) {
  private static final int TAKEOVERS_IN_TEXT = 5;

  /** Decides both the first line and the exit code. */
  enum Verdict {
    IN_ORDER,
    AT_RISK,
    NOT_SIGNING
  }

  Verdict verdict() {
    if (overview.whyNotSigning().isPresent()) {
      return Verdict.NOT_SIGNING;
    }
    return listProblems().isEmpty() ? Verdict.IN_ORDER : Verdict.AT_RISK;
  }

  /** Returns a clause for each fault that endangers the next takeover or failover. */
  private List<String> listProblems() {
    List<String> problems = new ArrayList<>();
    for (Overview.Machine machine : overview.machines()) {
      if (!machine.runs()) {
        problems.add(machine.name() + " is not running");
      } else if (!machine.whyNotReady().isEmpty()) {
        problems.add(machine.name() + " is not ready");
      }
    }
    describeNeverConnectedMachines().ifPresent(problems::add);
    if (asynchronous) {
      problems.add("a failover of the database may lose signatures");
    }
    return problems;
  }

  private Optional<String> describeNeverConnectedMachines() {
    return unseen == 0
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "%s of the machines counted in %s never connected",
                unseen, ClusterKeys.MACHINES.key()));
  }

  private List<String> listDatabaseWarnings() {
    List<String> warnings = new ArrayList<>(overview.warnings());
    if (asynchronous) {
      warnings.add(SeatStatus.ASYNCHRONOUS);
    }
    return warnings;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(describeVerdict()));
    for (Table table :
        List.of(tabulateSeat(), tabulateMachines(), tabulateTakeovers(), tabulateDatabase())) {
      lines.add("");
      lines.addAll(table.lines());
    }
    return lines;
  }

  private String describeVerdict() {
    String signs = overview.seat().holder() + " holds the seat and signs";
    return switch (verdict()) {
      case IN_ORDER ->
          "In order: "
              + signs
              + (overview.machines().size() > 1
                  ? ", and every other machine is ready."
                  : ". It is the only machine.");
      case AT_RISK -> "At risk: " + signs + ", but " + String.join(", and ", listProblems()) + ".";
      case NOT_SIGNING ->
          "Not signing: "
              + endSentence(overview.whyNotSigning().orElseThrow())
              + describeStoppedStandbys();
    };
  }

  /** The cause of "Not signing" already says so if the holder, or every machine, is not running. */
  private String describeStoppedStandbys() {
    if (overview.machines().stream().noneMatch(Overview.Machine::runs)) {
      return "";
    }
    return overview.machines().stream()
        .filter(one -> !one.runs() && !one.name().equals(overview.seat().holder()))
        .map(one -> " " + one.name() + " is not running.")
        .collect(Collectors.joining());
  }

  /** Returns the only line that can be given without the database. {@code outage} says why. */
  static String describeDatabaseOutage(String outage) {
    return "Unknown whether the validator signs: "
        + endSentence(outage)
        + " A machine signs only while it can write to the database. See docs/runbooks/database.md.";
  }

  private static String endSentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }

  private Table tabulateSeat() {
    Seat seat = overview.seat();
    return new Table()
        .row("Holder", nonEmpty(seat.holder()).orElse("None"))
        .row("Epoch", seat.epoch() + ", since " + overview.since())
        .row(
            "Last signature",
            overview
                .signing()
                .secondsAgo()
                .map(seconds -> String.format(Locale.ROOT, "%.1f s ago", seconds))
                .orElse("None yet"))
        .rowIfPresent(
            "Paused", Optional.of(seat.doubt()).filter(Seat.Doubt::exists).map(Seat.Doubt::reason))
        .rowIfPresent("Halted", nonEmpty(seat.halted()));
  }

  private Table tabulateMachines() {
    Table table = new Table().row("Machine", "Blocks behind", "State");
    for (Overview.Machine one : overview.machines()) {
      // The lag is measured against the holder.
      String lag = overview.seat().holder().isEmpty() ? "Unknown" : String.valueOf(one.lag());
      table.row(one.name(), lag, describeState(one));
    }
    describeNeverConnectedMachines().ifPresent(clause -> table.row(clause + "."));
    return table;
  }

  private String describeState(Overview.Machine machine) {
    if (!machine.runs()) {
      return machine.secondsAgo() < 0
          ? "Not running"
          : "Not running: last heartbeat " + Math.round(machine.secondsAgo()) + " s ago";
    }
    String reasons = String.join("; ", machine.whyNotReady());
    if (overview.holdsSeat(machine)) {
      return reasons.isEmpty() ? "Holds the seat" : "Holds the seat, but " + reasons;
    }
    return reasons.isEmpty() ? "Ready" : "Not ready: " + reasons;
  }

  private Table tabulateTakeovers() {
    if (overview.takeovers().isEmpty()) {
      return new Table().row("The database has recorded no takeover.");
    }
    Table table = new Table().row("Epoch", "When", "Alpha heights missed", "Takeover");
    for (SeatStatus.Takeover one : Iterables.limit(overview.takeovers(), TAKEOVERS_IN_TEXT)) {
      table.row(
          one.epoch(),
          Instant.ofEpochMilli(one.timeMillis()).truncatedTo(ChronoUnit.SECONDS),
          one.missedHeights().map(String::valueOf).orElse("Unknown"),
          one.previous().map(name -> name + " -> ").orElse("")
              + one.machine()
              + ": "
              + one.reason());
    }
    return table;
  }

  private Table tabulateDatabase() {
    Table table = new Table().rows("Warning", listDatabaseWarnings());
    overview
        .replication()
        .missingStandbys()
        .forEach(
            name -> table.row("Warning", "the database's standby " + name + " is not connected"));
    overview
        .settings()
        .forEach((name, value) -> table.row("Database", name + " = '" + value + "'"));
    return table;
  }

  Record toJson() {
    record Machine(
        String name,
        boolean runs,
        boolean signs,
        boolean joined,
        @Json.Numeric long lag,
        Optional<String> trouble,
        double seenSecondsAgo) {}
    record Takeover(
        @Json.Numeric long epoch,
        String time,
        Optional<String> previous,
        String machine,
        String reason,
        @Json.Numeric Optional<Long> missedHeights) {}
    record Report(
        String verdict,
        List<String> problems,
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
        List<String> databaseWarnings,
        List<Takeover> takeovers) {}
    Seat seat = overview.seat();
    List<Machine> machines =
        Json.mapList(
            overview.machines(),
            m ->
                new Machine(
                    m.name(),
                    m.runs(),
                    overview.isSigning(m),
                    m.joined(),
                    m.lag(),
                    nonEmpty(m.trouble()),
                    m.secondsAgo()));
    return new Report(
        verdict().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        listProblems(),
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
        overview.replication().missingStandbys(),
        listDatabaseWarnings(),
        Json.mapList(
            overview.takeovers(),
            t ->
                new Takeover(
                    t.epoch(),
                    Instant.ofEpochMilli(t.timeMillis()).toString(),
                    t.previous(),
                    t.machine(),
                    t.reason(),
                    t.missedHeights())));
  }

  private static Optional<String> nonEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
