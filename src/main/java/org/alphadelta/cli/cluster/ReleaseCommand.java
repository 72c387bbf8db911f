package org.alphadelta.cli.cluster;

import java.sql.SQLException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Seat;
import org.alphadelta.node.cluster.SeatHandoff;
import org.alphadelta.node.cluster.SeatRequests;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import picocli.CommandLine.Command;

/**
 * {@code adn cluster seat release}: revokes the seat (the exclusive right to sign), so that any
 * machine can take it.
 */
@Command(
    name = "release",
    description =
        "Revoke the seat (the right to sign) from the machine that now signs for the "
            + "validator. The first machine of the cluster to claim the seat signs next.",
    footer = "  adn cluster seat release --home node1")
final class ReleaseCommand extends DatabaseCommand {
  @Override
  int run(Database database, NodeConfig config) throws SQLException {
    String caller = AdminAccess.authorizeCaller(config.home(), shell(), Scope.OPERATE);
    Seat seat = database.pollSeat().seat();
    seat.requireMovable();
    SeatRequests.add(database, seat.epoch(), caller, SeatHandoff.ANY);
    database.offerSeat(seat.epoch(), SeatHandoff.ANY);
    record Report(@Json.Numeric long epoch) {}
    print("released the seat held in epoch " + seat.epoch(), new Report(seat.epoch()));
    return ExitCode.DONE;
  }
}
