package org.alphadelta.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.SignerTarget;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.operator.cluster.EtcdChoice;
import org.alphadelta.protocol.wire.ListenAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn cluster init}: configures a home as the first machine of a clustered validator. */
@Command(
    name = "init",
    description =
        "Make this node the first machine of a validator that runs on several machines. Each has a built-in signer, or all use remote signers.",
    footer = {
      "  adn cluster init --home node1 --machine m1 --listen 10.0.0.1:4133 --member m1=10.0.0.1",
      "  adn cluster init --home node1 --machine m1 --listen 10.0.0.1:4133 --signer LINK_KEY"
    })
final class ClusterInitCommand extends AdnCommand {

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--machine",
      required = true,
      paramLabel = "NAME",
      description = "Name of this machine. Must be unique in the cluster.")
  private String machine = "";

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Address at which the other machines reach this machine.")
  private String listen = "";

  @Option(
      names = "--member",
      paramLabel = "NAME=HOST[:PORT]",
      description =
          "Found an etcd with this member, in the home's folder etcd. It uses PORT (default: 2379) and the next one. The key moves into a built-in signer, and the signing state into that etcd. Stop the node first.")
  private Optional<String> member = Optional.empty();

  @Option(
      names = "--etcd",
      paramLabel = "DIR",
      description =
          "Like --member, for an etcd that runs already. Give the folder that 'adn cluster etcd' has written.")
  private Optional<Path> etcd = Optional.empty();

  @Option(
      names = "--signer",
      paramLabel = "LINK_KEY",
      description = "Link key of the remote signer, unless adn.signer.link-key is set already.")
  private Optional<String> linkKey = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException, InterruptedException {
    ListenAddress address = ClusterCommand.parseAddress("--listen", listen);
    ClusterSetup setup =
        new ClusterSetup(HomeFiles.loadConfig(home.requireHome(), context()), context());
    NodeConfig formed = setup.form(machine, address, linkKey, EtcdChoice.of(member, etcd));
    ValidatorId validator = HomeFiles.readValidatorId(formed);
    Optional<String> signerNode = SignerTarget.findDialAddress(formed);
    record Report(String machine, ValidatorId validator, Optional<String> signerNode) {}
    print(
        List.of(
            machine + " is now a machine of validator " + validator.hex(),
            signerNode
                .map(node -> "'adn signer serve' needs: --node " + node)
                .orElse("Its signing state is in etcd. Never start an older copy of this home."),
            member.isPresent()
                ? "Next, start its member of etcd, and create the other machines' homes with 'adn cluster add'. To start it: "
                    + setup.host().formatStartCommand()
                : "Next, create the other machines' homes with 'adn cluster add'."),
        new Report(machine, validator, signerNode));
    return ExitCode.DONE;
  }
}
