package org.alphadelta.cli.node;

import java.util.List;
import java.util.Map;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn config}: shows the effective configuration of a node. */
@Command(
    name = "config",
    description =
        "Print the effective value of every configuration key. 'adn start --check' checks whether the node can start with them.",
    footer = "  adn config --home node1 --origin")
@ShowsAddresses
public final class ConfigCommand extends AdnCommand {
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
