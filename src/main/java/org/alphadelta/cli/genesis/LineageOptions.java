package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.HomeGenesis;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.proposal.SourcePair;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Option;

/** A picocli mixin for the network and generation of a genesis, and the chains that it replaces. */
final class LineageOptions {
  @Option(
      names = "--from",
      paramLabel = "HOME|URL",
      description =
          "For an upgrade: the home of a running or stopped node, or the URL of a node's public "
              + "port. The new genesis keeps that network's present members, parameters and accounts, "
              + "except for what other options change.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "With --from URL, the pin file of the governors that must have signed the node's "
              + "genesis.")
  private Optional<Path> pins = Optional.empty();

  @Option(
      names = "--network",
      paramLabel = "NETWORK",
      description = "The network: mainnet, testnet or devnet (default with --from: the same).")
  private Optional<NetworkId> network = Optional.empty();

  @Option(
      names = "--generation",
      paramLabel = "N",
      description =
          "Generation of the chains: 0 for a new network, increased by 1 each time the "
              + "network gets a new genesis (default with --from: the next).")
  private Optional<Integer> generation = Optional.empty();

  @Option(
      names = "--predecessor",
      paramLabel = "HASH",
      description =
          "For an upgrade without --from, the genesis hash of the Alpha chain that is being "
              + "upgraded. If it is omitted, the genesis.pair file of an upgrade is not written, "
              + "and 'adn upgrade propose' supplies the hash later.")
  private Optional<Hash> predecessor = Optional.empty();

  private Optional<NodeHttpClient> sourceNode = Optional.empty();

  /** Returns the node of {@code --from} after {@link #read}, if it may be running. */
  Optional<NodeHttpClient> node() {
    return sourceNode;
  }

  /** Reads the source, if any. Fails with exit code 2 for a missing or impossible option. */
  Lineage read(CliContext context) throws IOException, ConfigException {
    boolean isUrl = from.filter(text -> text.contains("://")).isPresent();
    if (pins.isPresent() && !isUrl) {
      throw OperatorError.usage("--pins needs --from with a URL.");
    }
    if (from.isEmpty()) {
      if (network.isEmpty() || generation.isEmpty()) {
        throw OperatorError.usage(
            "Give --network and --generation, or start from a running network with --from.");
      }
      return new Lineage(network.get(), generation.get(), predecessor, Optional.empty());
    }
    if (isUrl) {
      NodeHttpClient node = NodeHttpClient.at(parseUrl(from.get()));
      return successorOf(
          pins.isPresent()
              ? SourcePair.fetchVerified(node, RemoteGenesis.verifyFromPins(node, pins.get()))
              : SourcePair.fetchUnverified(
                  node,
                  RemoteGenesis.fetchPair(node, pins, context.shell()::printNote),
                  OptionalLong.empty()),
          Optional.of(node));
    }
    Path home = parsePath(from.get());
    if (from.get().matches("[^/]+:[0-9]+/?") && !Files.exists(home)) {
      throw OperatorError.usage("--from: a URL must begin with http:// or https://.");
    }
    HomeLayout existing = HomeFiles.requireHome(home);
    GenesisPair pair = HomeGenesis.read(existing, context);
    Optional<NodeHttpClient> node = findRunningNode(home, context);
    return successorOf(SourcePair.readFromHome(existing, pair), node);
  }

  private Lineage successorOf(SourcePair source, Optional<NodeHttpClient> node) {
    GenesisPairId id = source.pair().id();
    Lineage place = Lineage.after(source, network, generation);
    if (!predecessor.orElse(id.alpha()).equals(id.alpha())) {
      throw OperatorError.usage(
          "--predecessor is not the Alpha genesis hash of --from, which is " + id.alpha() + ".");
    }
    sourceNode = node;
    return place;
  }

  private static Optional<NodeHttpClient> findRunningNode(Path home, CliContext context)
      throws IOException, ConfigException {
    try {
      return Optional.of(NodeOption.publicClient(home, context));
    } catch (OperatorError stopped) {
      return Optional.empty();
    }
  }

  /** The error does not repeat the text, which may hold a password. */
  private static URI parseUrl(String text) {
    OperatorError wrong =
        OperatorError.usage(
            "--from: use a URL such as http://127.0.0.1:4180, without a user name or password.");
    try {
      URI url = URI.create(text);
      if (text.matches("https?://.*") && url.getHost() != null && url.getUserInfo() == null) {
        return url;
      }
    } catch (IllegalArgumentException malformed) {
      throw wrong;
    }
    throw wrong;
  }

  private static Path parsePath(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw OperatorError.usage("--from: this locale cannot encode the name. Use a UTF-8 locale.");
    }
  }
}
