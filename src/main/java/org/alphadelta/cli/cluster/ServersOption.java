package org.alphadelta.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.wire.ListenAddress;
import picocli.CommandLine.Option;

/** The option {@code --database}, which names the servers of a validator's database. */
final class ServersOption {
  @Option(
      names = "--database",
      split = ",",
      paramLabel = "HOST:PORT",
      description =
          "The PostgreSQL server and its standbys, in any order. The one that accepts writes is "
              + "used. Separate them with commas, or repeat the option.")
  private List<String> servers = new ArrayList<>();

  /** Returns at least one address, or fails with exit code 2. */
  List<ListenAddress> addresses() {
    if (servers.isEmpty()) {
      throw OperatorError.usage("--database names no server. Give at least one host:port.");
    }
    return servers.stream()
        .map(text -> ClusterCommand.parseAddress("--database", text.strip()))
        .toList();
  }
}
