package org.alphadelta.cluster.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.Overview;
import org.alphadelta.cluster.Seat;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster status}: shows which machine signs and which machines are running, according
 * to the database.
 */
@Command(
    name = "status",
    description =
        "Show which machine signs and which machines are running. Exits with 3 if a "
            + "machine is down or far behind, or 5 if the database is unreachable.",
    footer = {"Examples:", "  adn cluster status --home node1", ""})
final class ClusterStatusCommand extends DatabaseCommand {
  ClusterStatusCommand(CliContext context) {
    super(context);
  }

  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    Overview overview = database.overview();
    int unseen =
        Math.max(0, config.settings().get(ClusterKeys.MACHINES) - overview.machines().size());
    print(lines(overview, unseen), json(overview).put("never_seen", unseen));
    return overview.complete() && unseen == 0 ? ExitCode.DONE : ExitCode.NO;
  }

  private static ObjectNode json(Overview overview) {
    Seat seat = overview.seat();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("holder", seat.holder().isEmpty() ? null : seat.holder());
    json.put("epoch", seat.epoch());
    json.put("since", overview.since().toString());
    json.put("doubt", seat.doubt().exists() ? seat.doubt().reason() : null);
    overview.settings().forEach(json.putObject("database")::put);
    ArrayNode machines = json.putArray("machines");
    for (Overview.Machine machine : overview.machines()) {
      machines
          .addObject()
          .put("name", machine.name())
          .put("runs", machine.runs())
          .put("signs", overview.signs(machine))
          .put("joined", machine.joined())
          .put("lag", machine.lag())
          .put("trouble", machine.trouble().isEmpty() ? null : machine.trouble())
          .put("seen_seconds_ago", machine.secondsAgo());
    }
    return json.put("halted", seat.halted().isEmpty() ? null : seat.halted());
  }

  private static List<String> lines(Overview overview, int unseen) {
    Seat seat = overview.seat();
    List<String> lines = new ArrayList<>();
    lines.add("epoch    " + seat.epoch() + ", since " + overview.since());
    if (seat.doubt().exists()) {
      lines.add("doubt    " + seat.doubt().reason());
    }
    if (!seat.halted().isEmpty()) {
      lines.add("halted   " + seat.halted());
    }
    for (Overview.Machine machine : overview.machines()) {
      lines.add(
          String.format(
              Locale.ROOT, "%-8s %s", machine.name(), sentence(machine, overview.signs(machine))));
    }
    if (unseen > 0) {
      lines.add(
          "missing  "
              + unseen
              + " of the machines counted in "
              + ClusterKeys.MACHINES.key()
              + " never connected");
    }
    overview
        .settings()
        .forEach((name, value) -> lines.add("database " + name + " = '" + value + "'"));
    return lines;
  }

  private static String sentence(Overview.Machine machine, boolean signs) {
    if (!machine.runs()) {
      return machine.secondsAgo() < 0
          ? "not seen"
          : "not seen for " + Math.round(machine.secondsAgo()) + " s";
    }
    return (signs ? "signs" : "follows, blocks behind: " + machine.lag())
        + (machine.joined() ? "" : "; has not found the other machines")
        + (machine.trouble().isEmpty() ? "" : "; " + machine.trouble());
  }
}
