package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PeerAddress;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.SignerTarget;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn cluster add}: creates the home directory of a further machine from the home of an
 * existing one.
 */
@Command(
    name = "add",
    description =
        "Create the home directory for another machine of this clustered validator. It gets this "
            + "machine's configuration and a node key of its own, and with a built-in signer also the validator's key. "
            + "Move it to the new machine and start it there.",
    footer = "  adn cluster add m2 --home node1 --listen 10.0.0.2:4133")
final class AddCommand extends AdnCommand {

  @Mixin private final HomeOption home = new HomeOption();

  @Parameters(paramLabel = "MACHINE", description = "Name of the new machine.")
  private String machine = "";

  @Option(
      names = "--listen",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Address at which the other machines reach the new machine.")
  private String listen = "";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Directory to create. Must be new or empty (default: the machine's name).")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a configuration key of the new machine. Can be repeated.")
  private Map<String, String> others = new LinkedHashMap<>();

  @Option(
      names = "--replace",
      description =
          "Replace the machine of this name, whose home is lost. Its built-in signer can then sign nothing.")
  private boolean replaces;

  @Option(
      names = "--peer",
      paramLabel = "KEY@HOST:PORT",
      description =
          "Only list a machine whose home exists already. The command that created it has printed this value.")
  private Optional<String> peer = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
    config.requireOwnMachine();
    ClusterSetup setup = new ClusterSetup(config, context());
    ListenAddress address = ClusterCommand.parseAddress("--listen", listen);
    if (peer.isPresent()) {
      listSibling(setup, address, peer.get());
    } else {
      createSibling(setup, address);
    }
    return ExitCode.DONE;
  }

  private void listSibling(ClusterSetup setup, ListenAddress address, String text)
      throws IOException {
    if (out.isPresent() || !others.isEmpty()) {
      throw OperatorError.usage("With --peer, no home is created. Leave out --out and --set.");
    }
    setup.listSibling(
        machine,
        address,
        PeerAddress.parse(text)
            .filter(given -> given.nodeKey().isPresent())
            .orElseThrow(
                () -> OperatorError.usage("--peer", "'" + text + "'", "NODE_KEY@host:port")));
    record Report(String machine) {}
    print(
        "This home now lists machine "
            + machine
            + ". If its node is running, restart it once that machine is ready.",
        new Report(machine));
  }

  private void createSibling(ClusterSetup setup, ListenAddress address)
      throws IOException, ConfigException, KeyFileException {
    Optional<MachineAddress> replaced = setup.findSibling(machine);
    if ((replaced.isPresent() || setup.hasSiblingSigner(machine)) != replaces) {
      throw OperatorError.usage(
          replaces
              ? "No other machine is named '"
                  + machine
                  + "'. Check the name, or leave out --replace."
              : "The cluster has a machine "
                  + machine
                  + " already. Choose another name, add --peer to list it in this home, or add --replace if its home is lost.");
    }
    NodeConfig added =
        setup.createSibling(
            machine, address, new HomeLayout(out.orElseGet(() -> Path.of(machine))), others);
    Optional<String> signerNode = SignerTarget.findDialAddress(added);
    PublicKey nodeKey = added.requireOwnMachine().nodeKey();
    String asPeer = ClusterSetup.peerAddressOf(added).toString();

    List<String> lines = new ArrayList<>();
    lines.add("created " + added.home() + ", the home of machine " + machine);
    lines.add("Move it to that machine, and run 'adn start --home DIR' there.");
    if (!added.passphraseFile().startsWith(added.home().root())) {
      lines.add("It also needs " + added.passphraseFile() + ", which is kept outside the home.");
    }
    if (added.rest().hasTls()) {
      lines.add("It also needs the certificate and the key that adn.rest.tls names.");
    }
    lines.add(
        signerNode
            .map(node -> "'adn signer serve' also needs: --node " + node)
            .orElse("It holds the validator's key, so leave no copy behind."));
    replaced.map(gone -> LeaveCommand.formatRevocationAdvice(added, gone)).ifPresent(lines::add);
    if (added.hasBuiltInSigner()) {
      lines.add("To give its host a member of etcd, then run 'adn cluster join --home DIR' there.");
    }
    boolean needsIntroduction = !setup.listsAlready(added);
    if (needsIntroduction) {
      lines.addAll(formatIntroduction(setup.config(), added));
    }
    record Report(
        String machine,
        String home,
        Optional<String> signerNode,
        PublicKey nodeKey,
        String peer,
        boolean needsIntroduction) {}
    print(
        lines,
        new Report(
            machine, added.home().toString(), signerNode, nodeKey, asPeer, needsIntroduction));
  }

  /** Says how the sentries and the other machines learn of a new node key or address. */
  private List<String> formatIntroduction(NodeConfig creator, NodeConfig added) {
    MachineAddress own = added.requireOwnMachine();
    List<String> lines = new ArrayList<>();
    if (!added.settings().get(ConfigKeys.P2P_SENTRIES).isEmpty()) {
      lines.add(
          "On each sentry, add "
              + own.nodeKey().hex()
              + " to adn.p2p.guarded-peers, and restart it.");
    }
    for (MachineAddress other : creator.siblings()) {
      if (!other.name().equals(machine)) {
        lines.add(
            lenientFormat(
                "On %s, run with its home as DIR: adn cluster add %s --home DIR --listen %s --peer %s",
                other.name(), machine, own.address(), ClusterSetup.peerAddressOf(added)));
      }
    }
    lines.add(
        lenientFormat(
            "Machines that were running and %s show each other as unknown at first. Ask %s itself for the cluster's status, and once it is ready, restart the others one at a time.",
            machine, machine));
    return lines;
  }
}
