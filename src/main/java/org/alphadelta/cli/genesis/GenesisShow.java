package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.json.ChainApi;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.WrongPins;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.founding.GenesisAccounts;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.proposal.ParameterFiles;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.AccountTotals;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn genesis show}: prints a genesis pair or parameter files, with the supply. */
@Command(
    name = "show",
    description =
        "Show the validators, parameters, accounts and hashes of a genesis. With -o json, show every field of both chains.",
    footer = {
      "  adn genesis show genesis0",
      "  adn genesis show genesis0/genesis.pair --pins genesis0/pins.json -o json"
    })
final class GenesisShow extends AdnCommand {
  @Parameters(
      paramLabel = "FILE|DIR",
      description =
          "A genesis.pair file, a parameter file, or a directory that 'adn genesis create' wrote.")
  private Path path = Path.of("");

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "First verify the genesis and its accounts, and that it matches this pin file. Exits with 3 if not, and with 4 if the 'state' directory beside it lacks the accounts.")
  private Optional<Path> pins = Optional.empty();

  @Override
  protected int run() throws IOException, ConfigException {
    Map<String, String> fields = new LinkedHashMap<>();
    List<GenesisParameters> chains = new ArrayList<>();
    Optional<GenesisPair> pair = Optional.empty();
    if (Files.isDirectory(path)) {
      for (Path file : parameterFiles()) {
        chains.add(ParameterFiles.read(file));
      }
      pair = readMatchingPair(chains);
    } else {
      Bytes content = InputFile.readBytes(path, GenesisPair.MAX_BYTES);
      GenesisParameters.CODEC.decode(content).toOptional().ifPresent(chains::add);
      if (chains.isEmpty()) {
        pair = Optional.of(decodePair(content));
        chains.addAll(List.of(pair.get().alpha().parameters(), pair.get().delta().parameters()));
      }
    }
    Path directory = Files.isDirectory(path) ? path : path.toAbsolutePath().resolveSibling("");
    Path state = directory.resolve(AccountsFile.STATE);
    if (pins.isPresent()) {
      verify(
          pair.orElseThrow(() -> OperatorError.no(path + " has no genesis pair to verify.")),
          state);
    }
    AccountCounts counts =
        new AccountCounts(Optional.empty(), List.of(state), AccountCounts.THOROUGH);
    progress().showActivity("Counting accounts");
    pair.map(GenesisFields::of).ifPresent(fields::putAll);
    List<Optional<AccountTotals>> totals = counts.sumGenesisAccounts(chains);
    for (GenesisParameters chain : chains) {
      if (pair.isEmpty()) {
        fields.putAll(GenesisFields.of(chain));
      }
      fields.putAll(GenesisFields.accountTotalFields(chain, totals.get(chains.indexOf(chain))));
    }
    Committee committee = chains.getFirst().committee();
    fields.put("tolerates", ChainApi.formatTolerance(committee.toleratedFaults()));
    fields.put("governors", committee.governorBound().summary());
    committee
        .governorBound()
        .singleGovernorWarning(committee.size())
        .ifPresent(why -> fields.put("warning", why));
    Table table = new GenesisText(chains, totals).toTable();
    chains.forEach(chain -> table.row(chain.kind() + ".params", chain.cid()));
    table
        .rowIfPresent(
            "replaces Alpha genesis",
            pair.flatMap(one -> one.alpha().header().predecessor()).map(Hash::hex))
        .rowIfPresent("Alpha genesis", pair.map(one -> one.alpha().hash().hex()))
        .rowIfPresent("Delta genesis", pair.map(one -> one.delta().hash().hex()))
        .rowIfPresent("verified against", pins);
    print(table, fields);
    return ExitCode.DONE;
  }

  private void verify(GenesisPair pair, Path state) throws ConfigException {
    WrongPins.requireMatch(path, pair, PinFile.read(pins.orElseThrow()), pins.orElseThrow());
    List<AccountsRoot> missing =
        GenesisAccounts.of(pair, new StateFiles(new FileDisk(), state), progress())
            .verifyAndCopy(Optional.empty());
    if (!missing.isEmpty()) {
      throw OperatorError.cannotTell(
          "Cannot verify the accounts of "
              + path
              + ": no state directory next to it contains "
              + missing.getFirst()
              + ". All other checks passed.");
    }
  }

  /** Returns the directory's genesis.pair, if it was generated from these parameters. */
  private Optional<GenesisPair> readMatchingPair(List<GenesisParameters> chains)
      throws IOException {
    Path file = path.resolve(GenesisFolder.PAIR);
    return Files.exists(file)
        ? Optional.of(InputFile.read(file, GenesisPair.CODEC))
            .filter(
                pair ->
                    chains.equals(List.of(pair.alpha().parameters(), pair.delta().parameters())))
        : Optional.empty();
  }

  private List<Path> parameterFiles() {
    List<Path> files =
        Stream.of("alpha.params", "delta.params").map(path::resolve).filter(Files::exists).toList();
    if (files.isEmpty()) {
      throw OperatorError.usage(
          path + " has neither alpha.params nor delta.params. Give the path of a file.");
    }
    return files;
  }

  private GenesisPair decodePair(Bytes content) {
    return GenesisPair.CODEC
        .decode(content)
        .orThrow(
            why ->
                OperatorError.usage(
                    path
                        + " is incomplete, or is neither a genesis pair nor a parameter file ("
                        + why.sentence()
                        + ")."));
  }
}
