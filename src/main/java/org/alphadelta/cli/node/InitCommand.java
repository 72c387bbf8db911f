package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NetworkOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.NearestKey;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.ReferenceConf;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.config.Setting;
import org.alphadelta.node.config.ValueFormat;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.founding.NewHome;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn init}: creates a node's home directory with keys, a configuration file and a pin file
 * (the list of validators trusted to vouch for a genesis). It checks all input before writing, and
 * never overwrites a file.
 */
@Command(
    name = "init",
    description = "Create a node's home directory, with new keys and a configuration file.",
    footer = {
      "  adn init --home node1 --network testnet --pins pins.json --peer 10.0.0.1:4130",
      "  adn init --home watcher --network testnet --observer --set "
          + "adn.mempool.max-transactions=100"
    })
@ShowsAddresses
public final class InitCommand extends AdnCommand {

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home directory to create. Must be new or empty.")
  private Path home = Path.of("");

  @Mixin private final NetworkOption network = new NetworkOption();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Pin file: the list of governors (validators that vouch for a genesis) that "
              + "this node trusts.")
  private Optional<Path> pins = Optional.empty();

  @Option(
      names = "--observer",
      description = "Create an observer, which has no validator key and never signs.")
  private boolean observer;

  @Option(
      names = "--all-history",
      description =
          "Fetch and execute every block, and never start from a snapshot (adn.ledger.all-history).")
  private boolean allHistory;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the passphrase for the keys (default: generate a "
              + "passphrase and store it in the home).")
  private Optional<Path> passphraseFile = Optional.empty();

  @Option(
      names = "--peer",
      paramLabel = "PEER",
      description = "Peer to connect to, as [<node key>@]host:port. Can be repeated.")
  private List<String> peers = new ArrayList<>();

  @Option(
      names = "--sentry",
      paramLabel = "PEER",
      description =
          "Sentry behind which this validator stands, as <node key>@host:port. Can be repeated.")
  private List<String> sentries = new ArrayList<>();

  @Option(
      names = "--p2p-host",
      paramLabel = "HOST",
      description = "Address on which to listen for peers (adn.p2p.host).")
  private Optional<String> p2pHost = Optional.empty();

  @Option(
      names = "--p2p-port",
      paramLabel = "PORT",
      description = "Port on which to listen for peers (adn.p2p.port).")
  private Optional<String> p2pPort = Optional.empty();

  @Option(
      names = "--advertised-host",
      paramLabel = "HOST",
      description = "Host that this node advertises to its peers (adn.p2p.advertised-host).")
  private Optional<String> advertisedHost = Optional.empty();

  @Option(
      names = "--advertised-port",
      paramLabel = "PORT",
      description = "Port that this node advertises to its peers (adn.p2p.advertised-port).")
  private Optional<String> advertisedPort = Optional.empty();

  @Option(
      names = "--rest-host",
      paramLabel = "HOST",
      description = "Address of the public HTTP API (adn.rest.host).")
  private Optional<String> restHost = Optional.empty();

  @Option(
      names = "--rest-port",
      paramLabel = "PORT",
      description = "Port of the public HTTP API (adn.rest.port).")
  private Optional<String> restPort = Optional.empty();

  @Option(
      names = "--admin-port",
      paramLabel = "PORT",
      description = "Port of the admin HTTP API, on loopback (adn.admin.port).")
  private Optional<String> adminPort = Optional.empty();

  @Option(
      names = "--signer",
      paramLabel = "LINK_KEY",
      description =
          "Link key of the remote signer that holds the validator key (adn.signer.link-key). "
              + "Needs --validator-key.")
  private Optional<String> signer = Optional.empty();

  @Option(
      names = "--validator-key",
      paramLabel = "KEY",
      description = "Public key, in hex, of any validator key that the remote signer holds.")
  private Optional<String> remoteKey = Optional.empty();

  @Option(
      names = "--signer-port",
      paramLabel = "PORT",
      description = "Port on which to listen for the remote signer (adn.signer.port).")
  private Optional<String> signerPort = Optional.empty();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set any other configuration key. Can be repeated.")
  private Map<String, String> others = new LinkedHashMap<>();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    HomeLayout created = new HomeLayout(home);
    HomeFiles.requireAbsentOrEmpty(created.root());
    String text = ReferenceConf.render(ConfigKeys.ALL, configOverrides());
    NodeConfig config = ConfigLoader.loadFromText(created, text);
    NewHome planned =
        NewHome.readInputs(
            new NewHome.Request(
                network.id(), observer, parseRemoteKey(config), pins, passphraseFile));
    if (!context().build().kind().canRun(network.id())) {
      printNote(
          lenientFormat(
              "note: this build (%s) cannot run %s. Start this home with a build that can.",
              context().build().kind(), network.id()));
    }
    NewHome.Keys keys = planned.writeFiles(created, config, text, shell().random());
    printResult(config, keys.node(), keys.validator());
    return ExitCode.DONE;
  }

  private Optional<PublicKey> parseRemoteKey(NodeConfig config) {
    if (observer && (signer.isPresent() || remoteKey.isPresent())) {
      throw OperatorError.usage(
          "An observer signs nothing. Leave out --signer and --validator-key.");
    }
    if (config.hasSeparateSigner() != remoteKey.isPresent()) {
      throw OperatorError.usage(
          "Give --signer and --validator-key together. The signer prints both keys.");
    }
    return remoteKey.map(
        text ->
            ValueFormat.optionalKey()
                .parse(text)
                .flatMap(key -> key)
                .orElseThrow(
                    () ->
                        OperatorError.usage(
                            "--validator-key: found '" + text + "', expected 64 hex digits.")));
  }

  private Map<String, String> configOverrides() {
    Map<String, String> chosen = new LinkedHashMap<>();
    chosen.put(ConfigKeys.NETWORK.key(), network.id().label());
    if (observer) {
      chosen.put(ConfigKeys.ROLE.key(), "observer");
    }
    if (allHistory) {
      chosen.put(ConfigKeys.ALL_HISTORY.key(), "true");
    }
    passphraseFile.ifPresent(
        f ->
            chosen.put(
                ConfigKeys.PASSPHRASE_FILE.key(),
                quote(f.toAbsolutePath().normalize().toString())));
    if (!peers.isEmpty()) {
      chosen.put(ConfigKeys.P2P_PEERS.key(), formatList(peers));
    }
    if (!sentries.isEmpty()) {
      chosen.put(ConfigKeys.P2P_SENTRIES.key(), formatList(sentries));
    }
    p2pHost.ifPresent(v -> chosen.put(ConfigKeys.P2P_HOST.key(), quote(v)));
    p2pPort.ifPresent(v -> chosen.put(ConfigKeys.P2P_PORT.key(), quote(v)));
    advertisedHost.ifPresent(v -> chosen.put(ConfigKeys.P2P_ADVERTISED_HOST.key(), quote(v)));
    advertisedPort.ifPresent(v -> chosen.put(ConfigKeys.P2P_ADVERTISED_PORT.key(), quote(v)));
    restHost.ifPresent(v -> chosen.put(ConfigKeys.REST_HOST.key(), quote(v)));
    restPort.ifPresent(v -> chosen.put(ConfigKeys.REST_PORT.key(), quote(v)));
    adminPort.ifPresent(v -> chosen.put(ConfigKeys.ADMIN_PORT.key(), quote(v)));

    signer.ifPresent(v -> chosen.put(RemoteSignerKeys.LINK_KEY.key(), quote(v)));
    signerPort.ifPresent(v -> chosen.put(RemoteSignerKeys.PORT.key(), quote(v)));
    others.forEach(
        (key, value) -> {
          List<String> known = ConfigKeys.ALL.stream().map(Setting::key).toList();
          if (!known.contains(key)) {
            throw OperatorError.usage("--set: " + NearestKey.describeUnknown(key, known));
          }
          chosen.put(key, quote(value));
        });
    return chosen;
  }

  private void printResult(NodeConfig config, PublicKey nodeKey, Optional<PublicKey> validator) {
    HomeLayout created = config.home();
    Optional<Address> address = validator.map(key -> new Address(network.id(), key));
    record Report(
        String home,
        NetworkId network,
        PublicKey nodeKey,
        Optional<KeyJson> validator,
        String config,
        String passphraseFile,
        Optional<String> pins) {}
    Report json =
        new Report(
            created.toString(),
            network.id(),
            nodeKey,
            validator.map(key -> KeyJson.of(network.id(), key)),
            created.config().toString(),
            config.passphraseFile().toString(),
            pins.map(p -> created.pins().toString()));
    print(
        new Table()
            .row("home", created)
            .row("network", network.id())
            .row("node key", nodeKey.hex())
            .row("validator", address.map(Address::toString).orElse("none (observer)"))
            .row("passphrase", config.passphraseFile()),
        json);
    if (pins.isEmpty()) {
      printNote(
          "note: this home has no pin file yet. To join a network, copy its pin file to "
              + created.pins()
              + (address.isEmpty()
                  ? "."
                  : ". To found one, run 'adn validator apply --founding FOUNDING_FILE --name NAME --out FILE' next."));
    }
  }

  private static String quote(String value) {
    return ConfigUtil.quoteString(value);
  }

  private static String formatList(List<String> values) {
    return values.stream().map(InitCommand::quote).collect(Collectors.joining(", ", "[", "]"));
  }
}
