package org.alphadelta.operator.proposal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.GenesisApi.GenesisHeaderJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The places that may hold a proposal's parameter files and accounts. A file is checked against its
 * content id, so no place is trusted.
 *
 * @param directory a directory as {@code adn genesis create} writes it; if given, it is the only
 *     place for parameter files
 * @param remote asks a node for the parameter file of one chain
 */
public record ProposedFiles(
    Optional<Path> directory, Optional<Path> home, Function<ChainKind, Optional<Bytes>> remote) {

  public static ProposedFiles ofDirectory(Path directory) {
    return new ProposedFiles(Optional.of(directory), Optional.empty(), kind -> Optional.empty());
  }

  public AccountCounts createAccountCounter(Optional<NodeHttpClient> node, Duration patience) {
    Stream<Path> given = directory.map(path -> path.resolve(AccountsFile.STATE)).stream();
    Stream<Path> own = layout().map(HomeLayout::state).stream();
    return new AccountCounts(node, Stream.concat(given, own).toList(), patience);
  }

  /** Fails with exit code 4 if the file is missing, and 3 if it is malformed. */
  public GenesisParameters readParameters(ChainKind kind, Cid cid) throws IOException {
    Optional<Path> local = directory.or(() -> layout().map(HomeLayout::parameters));
    if (local.isPresent()) {
      return ParameterFiles.readByCid(local.get(), cid);
    }
    Bytes content =
        remote
            .apply(kind)
            .filter(cid::matches)
            .orElseThrow(
                () ->
                    OperatorError.cannotTell(
                        "The node has not sent the parameter file "
                            + cid
                            + ". Try again later, or use --params."));
    return ParameterFiles.decode(content, cid);
  }

  /** Fails like {@link #readParameters}, and with exit code 3 unless the files yield the terms. */
  public GenesisPair rebuildGenesis(TermsJson terms) {
    GenesisParameters alpha = readParameters(ChainKind.ALPHA, terms.alphaHeader());
    GenesisParameters delta = readParameters(ChainKind.DELTA, terms.deltaHeader());
    if (alpha.kind() == ChainKind.ALPHA && delta.kind() == ChainKind.DELTA) {
      GenesisPair pair =
          GenesisGenerator.generatePair(alpha, delta, terms.alphaHeader().predecessor());
      if (pair.alpha().hash().equals(terms.alphaExpectedHash())
          && pair.delta().hash().equals(terms.deltaExpectedHash())) {
        return pair;
      }
    }
    throw OperatorError.no(
        "The parameter files do not yield the proposed genesis. Do not vote Yes.");
  }

  private GenesisParameters readParameters(ChainKind kind, GenesisHeaderJson header) {
    try {
      return readParameters(kind, new Cid(header.parametersHash()));
    } catch (IOException | UncheckedIOException e) {
      throw OperatorErrors.of(e);
    }
  }

  private Optional<HomeLayout> layout() {
    return home.map(HomeFiles::requireHome);
  }
}
