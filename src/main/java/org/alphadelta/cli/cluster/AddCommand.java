package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.node.cluster.ClusterSettings;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.Migration;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.EditedConfig;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PeerAddress;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.config.Setting;
import org.alphadelta.node.config.Settings;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.SignerTarget;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn cluster add}: creates the home directory of a further machine from the home of an
 * existing one. With a database, the new home is marked as clustered before it gets the validator
 * key, so it can never sign alone.
 */
@Command(
    name = "add",
    description =
        "Create the home directory for another machine of this clustered validator. It gets this "
            + "machine's configuration and a node key of its own, and with a database also the keys and the password. "
            + "Move it to the new machine and start it there.",
    footer = "  adn cluster add m2 --home node1 --listen 10.0.0.2:4133")
final class AddCommand extends AdnCommand {

  private static final Set<String> LOOPBACKS = Set.of("127.0.0.1", "::1", "localhost");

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
      description = "Replace the machine of this name, whose home is lost.")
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
    if (config.isClustered()) {
      return addWithDatabase(config);
    }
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
        "This home now lists machine " + machine + ". Restart its node if it is running.",
        new Report(machine));
  }

  private void createSibling(ClusterSetup setup, ListenAddress address)
      throws IOException, ConfigException, KeyFileException {
    Optional<MachineAddress> replaced = setup.findSibling(machine);
    if (replaced.isPresent() != replaces) {
      throw OperatorError.usage(
          replaces
              ? "No other machine is named '"
                  + machine
                  + "'. Check the name, or leave out --replace."
              : "The cluster has a machine "
                  + machine
                  + " already. Choose another name, or add --replace if its home is lost.");
    }
    NodeConfig added =
        setup.createSibling(
            machine, address, new HomeLayout(out.orElseGet(() -> Path.of(machine))), others);
    String signerNode = SignerTarget.findDialAddress(added).orElseThrow();
    PublicKey nodeKey = added.requireOwnMachine().nodeKey();
    String asPeer = ClusterSetup.peerAddressOf(added).toString();

    List<String> lines = new ArrayList<>();
    lines.add("created " + added.home() + ", the home of machine " + machine);
    lines.add("Move it to that machine, and run 'adn start' there.");
    if (!added.passphraseFile().startsWith(added.home().root())) {
      lines.add("It also needs " + added.passphraseFile() + ", which is kept outside the home.");
    }
    if (added.rest().hasTls()) {
      lines.add("It also needs the certificate and the key that adn.rest.tls names.");
    }
    lines.add("'adn signer serve' also needs: --node " + signerNode);
    if (!added.settings().get(ConfigKeys.P2P_SENTRIES).isEmpty()) {
      lines.add(
          "On each sentry, add " + nodeKey.hex() + " to adn.p2p.guarded-peers, and restart it.");
    }
    replaced.map(LeaveCommand::formatRevocationAdvice).ifPresent(lines::add);
    for (MachineAddress other : setup.config().siblings()) {
      if (!other.name().equals(machine)) {
        lines.add(
            lenientFormat(
                "On %s, run: adn cluster add %s --listen %s --peer %s",
                other.name(), machine, address, asPeer));
      }
    }
    lines.add(
        "Once " + machine + " is ready, restart the machines that were running, one at a time.");
    record Report(String machine, String home, String signerNode, PublicKey nodeKey, String peer) {}
    print(lines, new Report(machine, added.home().toString(), signerNode, nodeKey, asPeer));
  }

  private int addWithDatabase(NodeConfig config)
      throws IOException, ConfigException, KeyFileException {
    if (replaces || peer.isPresent()) {
      throw OperatorError.usage(
          "A cluster with a database needs neither --replace nor --peer. Leave them out.");
    }
    HomeLayout own = config.home();
    HomeLayout created = new HomeLayout(out.orElseGet(() -> Path.of(machine)));
    HomeFiles.requireAbsentOrEmpty(created.root());
    ValidatorId validator = HomeFiles.readValidatorId(config);
    Database database = Database.ofValidator(config);
    requireFreeMachineName(database, validator);

    Map<String, String> chosen = buildNewMachineSettings(config.settings());
    List<Path> files =
        new ArrayList<>(
            List.of(
                config.validatorFile(),
                own.clusterKey(),
                own.pins(),
                ClusterSettings.authorityFile(own)));
    ValidatorKeyFiles keys = own.validatorKeyFiles();
    Stream.concat(
            keys.listRotatedFiles().stream(),
            Stream.of(keys.keyListFile().toAbsolutePath().normalize()))
        .map(file -> own.root().resolve(own.root().toAbsolutePath().normalize().relativize(file)))
        .forEach(files::add);
    List<String> lines =
        new ArrayList<>(List.of("created " + created + ", the home of machine " + machine));
    for (Setting<String> secret :
        List.of(ConfigKeys.PASSPHRASE_FILE, ClusterKeys.DATABASE_PASSWORD_FILE)) {
      Path file = own.root().resolve(config.settings().get(secret)).normalize();
      if (file.startsWith(own.root()) && Files.notExists(file)) {
        continue; // a node does not start without a file that its configuration names
      }
      if (file.startsWith(own.root())) {
        files.add(file);
        chosen.put(secret.key(), own.root().relativize(file).toString());
      } else {
        lines.add("The new machine also needs " + file + ", which is kept outside the home.");
      }
    }
    if (config.hasRemoteSigner()) {
      chosen.putAll(chooseSignerListenSettings(config.settings()));
    }
    chosen.putAll(others);
    String text = EditedConfig.withValues(Files.readString(own.config()), chosen);
    NodeConfig added = ConfigLoader.loadFromText(created, text, context().settings());

    SyncedFiles.createPrivateDirectory(created.root());
    new FormatFile(created).writeIfAbsent(new FileDisk());
    Migration migration = new Migration(created, database, validator);
    migration.markHomeClustered();
    for (Path file : files.stream().filter(Files::exists).distinct().toList()) {
      Path copy = created.root().resolve(own.root().relativize(file));
      SyncedFiles.createPrivateDirectory(copy.resolveSibling(".").normalize());
      HomeFiles.createFile(copy, Files.readAllBytes(file), true);
    }
    KeyFile.write(
        created.nodeKey(),
        KeyPair.generate(shell().random()),
        Passphrase.read(config.passphraseFile()),
        shell().random());
    migration.registerMachine(machine);
    // Write the configuration last, because this file marks the directory as a complete home.
    HomeFiles.createFile(created.config(), text, false);

    lines.add(
        "It holds the "
            + (config.hasRemoteSigner() ? "cluster" : "validator")
            + " key. Move it to that machine, and run 'adn start' there.");
    Optional<String> signerNode = SignerTarget.findDialAddress(added);
    signerNode.map(SignerTarget::formatDialAdvice).ifPresent(lines::add);
    record Report(String machine, String home, Optional<String> signerNode) {}
    print(lines, new Report(machine, created.toString(), signerNode));
    return ExitCode.DONE;
  }

  /** Fails unless the cluster exists and no running machine has the new name. */
  private void requireFreeMachineName(Database database, ValidatorId validator) {
    try {
      if (!database.hasValidator(validator)) {
        throw OperatorError.usage("The database holds no validator. Run 'adn cluster init' first.");
      }
      if (machine.isEmpty()
          || machine.equals(database.machine())
          || database.readOverview().machines().stream()
              .anyMatch(m -> m.runs() && m.name().equals(machine))) {
        throw OperatorError.usage(
            "The name '" + machine + "' is not free. Give each machine its own name.");
      }
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  /**
   * Returns where the new machine listens for the signer, which is at its cluster address. On this
   * machine's host it needs another port, and only the operator knows which are free.
   */
  private Map<String, String> chooseSignerListenSettings(Settings own) {
    String host = ClusterCommand.parseAddress("--listen", listen).host();
    String port = RemoteSignerKeys.PORT.key();
    if (host.equals(own.get(ClusterKeys.HOST)) && !others.containsKey(port)) {
      throw OperatorError.usage(
          lenientFormat(
              "Both machines are on %s, so the signer needs another port for %s. Add --set"
                  + " %s=PORT.",
              host, machine, port));
    }
    return NodeConfig.isWildcard(own.get(RemoteSignerKeys.HOST))
        ? Map.of()
        : Map.of(RemoteSignerKeys.HOST.key(), host);
  }

  /** Returns the new machine's name and addresses. Its peers include this machine. */
  private Map<String, String> buildNewMachineSettings(Settings own) {
    ListenAddress at = ClusterCommand.parseAddress("--listen", listen);
    Map<String, String> chosen = new LinkedHashMap<>();
    chosen.put(ClusterKeys.MACHINE.key(), machine);
    chosen.put(ConfigKeys.NODE_KEY_FILE.key(), ConfigKeys.NODE_KEY_FILE.standard().orElseThrow());
    chosen.put(ClusterKeys.HOST.key(), at.host());
    chosen.put(ClusterKeys.PORT.key(), String.valueOf(at.port()));
    chosen.put(ClusterKeys.ADVERTISED_PORT.key(), "0");
    chosen.put(ConfigKeys.P2P_ADVERTISED_HOST.key(), "");
    chosen.put(ConfigKeys.P2P_ADVERTISED_PORT.key(), "0");
    for (Setting<String> host : List.of(ConfigKeys.P2P_HOST, ConfigKeys.REST_HOST)) {
      if (!NodeConfig.isWildcard(own.get(host)) && !LOOPBACKS.contains(own.get(host))) {
        chosen.put(host.key(), at.host());
      }
    }
    List<String> peers = new ArrayList<>();
    if (own.get(ConfigKeys.P2P_PORT) != 0) {
      String host = own.get(ConfigKeys.P2P_HOST);
      peers.add(
          new ListenAddress(
                  NodeConfig.isWildcard(host) ? own.get(ClusterKeys.HOST) : host,
                  own.get(ConfigKeys.P2P_PORT))
              .toString());
    }
    own.get(ConfigKeys.P2P_PEERS).forEach(peer -> peers.add(peer.toString()));
    chosen.put(ConfigKeys.P2P_PEERS.key(), String.join(",", peers.stream().distinct().toList()));
    return chosen;
  }
}
