package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.HomeGenesis;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.founding.GenesisAccounts;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The subcommands of {@code adn genesis} that compare and export the genesis blocks of Alpha and
 * Delta.
 */
final class GenesisViews {
  private GenesisViews() {}

  @Command(
      name = "diff",
      description =
          "Compare the Alpha and Delta genesis blocks in two files. Exits with 3 if they "
              + "differ.",
      footer = "  adn genesis diff mine/genesis.pair theirs/genesis.pair")
  static final class Diff extends AdnCommand {
    @Parameters(
        index = "0",
        paramLabel = "A",
        description = "First file to compare. It holds an Alpha and a Delta genesis block.")
    private Path one = Path.of("");

    @Parameters(
        index = "1",
        paramLabel = "B",
        description = "Second file to compare. It holds an Alpha and a Delta genesis block.")
    private Path other = Path.of("");

    @Override
    protected int run() throws IOException {
      List<GenesisFields.Difference> differences =
          GenesisFields.differences(
              InputFile.read(one, GenesisPair.CODEC), InputFile.read(other, GenesisPair.CODEC));
      record Report(boolean equal, List<GenesisFields.Difference> differences) {}
      List<String> lines = new ArrayList<>();
      for (GenesisFields.Difference difference : differences) {

        lines.addAll(List.of(difference.field(), "  a " + difference.a(), "  b " + difference.b()));
      }
      print(lines.isEmpty() ? List.of("equal") : lines, new Report(lines.isEmpty(), differences));
      return lines.isEmpty() ? ExitCode.DONE : ExitCode.NO;
    }
  }

  @Command(
      name = "export",
      description = {
        "Write a node's genesis to a file.",
        "With --home, the node may be stopped, and balances that are stored separately are written to a 'state' directory next to the file. With --node and --pins, enough of the pinned governors must have signed the genesis."
      },
      footer = {
        "  adn genesis export genesis.pair --node http://127.0.0.1:4180 --pins pins.json",
        "  adn genesis export genesis.pair --home node1"
      })
  static final class Export extends AdnCommand {
    @Parameters(paramLabel = "FILE", description = "Output file. Must not exist.")
    private Path file = Path.of("");

    @Mixin private final NodeOption node = new NodeOption();

    @Option(
        names = "--pins",
        paramLabel = "FILE",
        description = "With --node, the pin file of the governors that you trust.")
    private Optional<Path> pins = Optional.empty();

    @Override
    protected int run() throws IOException, ConfigException {
      Optional<HomeLayout> home = node.home().map(HomeFiles::requireHome);
      if (home.isPresent() && pins.isPresent()) {
        throw OperatorError.usage("--pins needs --node. A home has its own pin file.");
      }
      GenesisPair pair = home.isPresent() ? HomeGenesis.read(home.get(), context()) : download();
      HomeFiles.createFile(file, pair.canonical().toArray(), false);
      if (home.isPresent()) {
        GenesisAccounts.of(pair, new StateFiles(new FileDisk(), home.get().state()), progress())
            .verifyAndCopy(Optional.of(GenesisAccounts.stateFilesBeside(file)))
            .forEach(
                one ->
                    printNote(
                        "note: could not export accounts that this home no longer stores: " + one));
      }
      record Report(
          NetworkId network,
          int generation,
          Hash alphaHash,
          Hash deltaHash,
          String name,
          String file,
          boolean attested) {}
      GenesisPairId id = pair.id();
      print(
          List.of(
              id.network() + " g" + id.generation(),
              "alpha " + id.alpha().hex(),
              "delta " + id.delta().hex()),
          new Report(
              id.network(),
              id.generation(),
              id.alpha(),
              id.delta(),
              id.directory(),
              file.toString(),
              pins.isPresent()));
      return ExitCode.DONE;
    }

    private GenesisPair download() throws IOException, ConfigException {
      progress().showActivity("Downloading");
      return RemoteGenesis.fetchPair(node.publicClient(context()), pins, shell()::printNote);
    }
  }
}
