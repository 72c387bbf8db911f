package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.operator.signer.SignerCreation;
import org.alphadelta.signer.store.SignerHome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code adn cluster leave}: removes a machine, or turns a clustered validator back into a single
 * machine.
 */
@Command(
    name = "leave",
    description =
        "Remove a machine from this home's cluster, or make this machine the validator's only one. A built-in signer then takes the signing state out of etcd, so stop the node first.",
    footer = "  adn cluster leave --home node1")
final class LeaveCommand extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "MACHINE",
      description = "The machine that leaves (default: all others).")
  private Optional<String> machine = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException {
    NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
    boolean takesState =
        machine.isEmpty()
            && config.hasBuiltInSigner()
            && SignerHome.locate(config.home().root()).isShared();
    if (!config.hasSiblings() && !takesState) {
      throw OperatorError.usage(
          config.home() + " is not part of a cluster, so it has none to leave.");
    }
    ClusterSetup setup = new ClusterSetup(config, context());
    List<MachineAddress> siblings = setup.config().siblings();
    List<MachineAddress> gone =
        machine.map(name -> setup.findSibling(name).stream().toList()).orElse(siblings);
    if (machine.isPresent() && gone.isEmpty()) {
      throw OperatorError.usage(
          "adn.cluster.addresses has no other machine named '"
              + machine.get()
              + "'. Check the name, and run this command on the machines that stay.");
    }
    if (takesState) {
      confirmation.warnAndConfirm(shell(), SignerCreation.LEAVE_WARNING);
    }
    setup.removeSiblings(gone, takesState);
    List<String> lines = new ArrayList<>();
    lines.add(
        gone.equals(siblings)
            ? "This home is no longer part of a cluster. Restart its node if it is running."
            : "This home no longer lists that machine. Repeat this on the other machine that stays, and restart one at a time.");
    if (config.hasBuiltInSigner() && gone.equals(siblings)) {
      lines.add(
          takesState
              ? "Its signer has the signing state in files now. Wipe the other machines, and only then delete etcd."
              : "Its signer still uses etcd. To end that, stop the node and run 'adn cluster leave'.");
    }
    gone.forEach(one -> lines.add(formatRevocationAdvice(config, one)));
    record Report(List<String> removed) {}
    print(lines, new Report(gone.stream().map(MachineAddress::name).toList()));
    return ExitCode.DONE;
  }

  static String formatRevocationAdvice(NodeConfig config, MachineAddress gone) {
    return config.hasBuiltInSigner()
        ? SignerCreation.formatRevocationAdvice(gone.name())
        : lenientFormat(
            "The former %s can sign as long as the signer dials it. Remove %s from 'adn signer serve --node', and from any sentry.",
            gone.name(), gone.nodeKey().hex());
  }
}
