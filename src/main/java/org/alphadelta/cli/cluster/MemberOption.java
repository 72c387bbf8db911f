package org.alphadelta.cli.cluster;

import java.util.Optional;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.cluster.ClusterHost;
import org.alphadelta.operator.cluster.EtcdSetup;
import picocli.CommandLine.Option;

/** A picocli mixin for the name and address of a host's member of etcd. */
final class MemberOption {
  @Option(
      names = "--member",
      paramLabel = "NAME=HOST[:PORT]",
      description =
          "The member, which also uses the next port (default: this host's earlier member, or the machine's name and host with port 2379).")
  private Optional<String> text = Optional.empty();

  boolean isGiven() {
    return text.isPresent();
  }

  EtcdSetup.Member choose(ClusterHost host) throws ConfigException {
    return text.isPresent() ? EtcdSetup.Member.parse(text.get()) : host.chooseMember();
  }
}
