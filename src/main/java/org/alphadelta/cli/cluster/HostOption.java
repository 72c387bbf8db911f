package org.alphadelta.cli.cluster;

import java.nio.file.Path;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.cluster.ClusterHost;
import picocli.CommandLine.Option;

/** A picocli mixin for the {@code --home} option of the commands that look after etcd. */
final class HostOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home of a machine whose signer is built in, or a remote signer's directory.")
  private Path path = Path.of("");

  /** Fails with exit code 2 unless the directory has a signer that uses etcd. */
  ClusterHost requireHost(CommandContext context) {
    return ClusterHost.at(path, context).requireShared();
  }
}
