package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.HeadJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.cli.genesis.SourcePair;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.OperatorError;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import picocli.CommandLine.Option;

/**
 * A picocli mixin that selects the chain that a proposal would upgrade (the source chain). The user
 * names either the chain's genesis file or a node that runs the chain.
 */
final class SourceChain {
  @Option(
      names = "--source",
      paramLabel = "FILE",
      description =
          "File with the Alpha and Delta genesis blocks of the network that is to be "
              + "upgraded. It lists only the first validators; if they have changed, use --node or --home.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "URL of the public port of a node on the chain that is to be upgraded.")
  private Optional<URI> node = Optional.empty();

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description = "Home directory of a running node on the chain that is to be upgraded.")
  private Optional<Path> home = Optional.empty();

  /**
   * The chains that a proposal would upgrade. {@code height} is Alpha's current height, and is
   * present only if a node was queried.
   */
  record Source(SourcePair chains, OptionalLong height, Optional<NodeHttpClient> node) {
    GenesisPair pair() {
      return chains.pair();
    }
  }

  Source source(CliContext context) throws IOException, ConfigException {
    long named = Stream.of(file, node, home).filter(Optional::isPresent).count();
    if (named != 1) {
      throw OperatorError.usage("Give exactly one of --source, --node and --home.");
    }
    if (file.isPresent()) {
      GenesisPair pair = InputFile.read(file.get(), GenesisPair.CODEC);
      Failures.requireValid(file.get(), GenesisGenerator.check(pair));
      return new Source(
          new SourcePair(pair, pair.committee()), OptionalLong.empty(), Optional.empty());
    }
    NodeHttpClient client =
        node.isPresent()
            ? NodeHttpClient.at(node.get())
            : NodeOption.publicPort(home.orElseThrow(), context);
    GenesisPair pair = RemoteGenesis.pair(client);
    long height = client.get("/network/alpha/height/latest", HeadJson.class).height();
    return new Source(
        SourcePair.at(client, pair, OptionalLong.empty()),
        OptionalLong.of(height),
        Optional.of(client));
  }
}
