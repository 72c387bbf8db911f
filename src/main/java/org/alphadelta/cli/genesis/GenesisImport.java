package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.founding.GenesisImporter;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn genesis import}: copies the genesis blocks of Alpha and Delta from a file into a
 * node's home directory.
 */
@Command(
    name = "import",
    description =
        "Import a genesis pair (the Alpha and Delta genesis blocks) into the home "
            + "directory of a stopped node. If the node is a governor (a validator that vouches "
            + "for a genesis), it also signs the hashes of a first genesis. The node "
            + "signs those of an upgrade once that has taken place.",
    footer = {
      "  adn genesis import genesis0/genesis.pair --pins genesis0/pins.json --home node1",
      "  adn genesis import genesis0/genesis.pair --home node1"
    })
final class GenesisImport extends AdnCommand {

  @Parameters(
      paramLabel = "FILE",
      description = "File with the Alpha and Delta genesis blocks, such as genesis.pair.")
  private Path file = Path.of("");

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Pin file (the list of governors that you trust) for a home that has none yet. It is copied into the home.")
  private Optional<Path> givenPins = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    HomeLayout existing = home.requireHome();
    NodeConfig config = HomeFiles.loadConfig(existing, context());
    context().requireBuildSupports(HomeFiles.readCurrentNetwork(config));
    printResult(
        new GenesisImporter(file, givenPins, shell()).importInto(existing, config, progress()));
    return ExitCode.DONE;
  }

  private void printResult(GenesisImporter.Result imported) {
    record Report(
        NetworkId network,
        int generation,
        Hash alphaHash,
        Hash deltaHash,
        String role,
        boolean attested) {}
    GenesisPairId id = imported.pair();
    String role = imported.role().map(Role::label).orElse("observer");
    Report json =
        new Report(
            id.network(), id.generation(), id.alpha(), id.delta(), role, imported.isAttested());
    List<String> lines = new ArrayList<>(List.of("imported " + id, "role     " + role));
    if (imported.isAttested()) {
      lines.add("signed this governor's attestation of the genesis");
    }
    print(lines, json);
  }
}
