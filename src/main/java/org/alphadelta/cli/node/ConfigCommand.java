package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Map;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.Pins;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn config}: shows and checks the effective configuration of a node. It changes nothing.
 */
@Command(
    name = "config",
    subcommands = {ConfigCommand.Show.class, ConfigCommand.Validate.class},
    description = "Show and check the configuration.",
    footer = "  adn config validate --home node1")
public final class ConfigCommand extends CommandGroup {

  @Command(
      name = "show",
      description = "Print the effective value of every configuration key.",
      footer = "  adn config show --home node1 --origin")
  @ShowsAddresses
  static final class Show extends AdnCommand {

    @Mixin private final HomeOption home = new HomeOption();

    @Option(names = "--origin", description = "Also show where each value was set.")
    private boolean origin;

    @Override
    protected int run() throws ConfigException {
      NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
      record Value(String key, String value, String origin) {}
      List<Value> values =
          Json.mapList(config.settings().entries(), e -> new Value(e.key(), e.shown(), e.origin()));
      print(
          Json.mapList(
              values, v -> v.key() + " = " + v.value() + (origin ? "  # " + v.origin() : "")),
          Map.of("values", values));
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "validate",
      description =
          "Check the configuration and the pin file (the list of validators that the node "
              + "trusts to vouch for a genesis). Lists every error and exits with 2 if there is "
              + "any.",
      footer = "  adn config validate --home node1")
  static final class Validate extends AdnCommand {

    @Mixin private final HomeOption home = new HomeOption();

    @Override
    protected int run() throws ConfigException, KeyFileException {
      NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
      List<PublicKey> remote =
          config.hasSigner() ? HomeFiles.readSignerPublicKeys(config) : List.of();
      Pins pins = HomeFiles.readPins(config);
      record Report(boolean valid, NetworkId network, int generation, int governors) {}
      Report json = new Report(true, pins.network(), pins.generation(), pins.governors().size());
      print(
          lenientFormat(
                  "valid: %s g%s, %s pinned governors",
                  pins.network(), pins.generation(), pins.governors().size())
              + (remote.isEmpty()
                  ? ""
                  : ", validator key at a "
                      + (config.hasBuiltInSigner() ? "built-in" : "remote")
                      + " signer"),
          json);
      return ExitCode.DONE;
    }
  }
}
