package org.alphadelta.harness;

import static org.alphadelta.harness.Terminal.words;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.storage.disk.HomeLayout;
import tools.jackson.databind.JsonNode;

/**
 * Creates node home directories and genesis files by running the same {@code adn} commands as an
 * operator. Tests, benchmarks, {@code adn chaos} and {@code adn testnet} all set up their nodes
 * with this class.
 *
 * @param adn runs one command, which must succeed, and returns the JSON that it prints
 */
public record HomeSetup(Function<List<String>, JsonNode> adn) {
  /** A setup that runs the {@code adn} commands inside this process and prints nothing. */
  public static final HomeSetup QUIET = new HomeSetup(OperatorCommands::json);

  /**
   * Creates the home directory of a node that listens on loopback. Returns the node's validator
   * address, or "" if the node has no validator key.
   *
   * @param peers the peer ports of other nodes on the same host
   * @param more further options of {@code adn init}
   */
  public String createHome(
      Path home,
      NetworkId network,
      InetSocketAddress p2p,
      int restPort,
      List<Integer> peers,
      List<String> more) {
    String host = p2p.getHostString();
    List<String> init =
        new ArrayList<>(words("init --home %s --network %s", home, network.label()));
    init.addAll(List.of("--p2p-host", host, "--p2p-port", String.valueOf(p2p.getPort())));
    init.addAll(List.of("--rest-port", String.valueOf(restPort), "--admin-port", "0"));
    peers.forEach(port -> init.addAll(List.of("--peer", host + ":" + port)));
    init.addAll(more);
    return adn.apply(init).path("validator").path("address").asString("");
  }

  /** Returns the address of a port on 127.0.0.1. */
  public static InetSocketAddress loopback(int port) {
    return new InetSocketAddress("127.0.0.1", port);
  }

  /**
   * Creates the Alpha and Delta genesis blocks of a network in the directory {@code out}. Also
   * writes their parameter files, and the pin file that lists the validators that nodes should
   * trust.
   *
   * @param options committee members, accounts and chain parameters, as options of {@code adn
   *     genesis create}
   */
  public GenesisPairId createGenesis(
      Path out, Generation generation, Optional<GenesisPairId> predecessor, List<String> options) {
    NetworkId network = generation.network();
    List<String> create = new ArrayList<>(words("genesis create --network %s", network.label()));
    create.addAll(words("--generation %s --out %s --yes", generation.number(), out));
    predecessor.ifPresent(pair -> create.addAll(List.of("--predecessor", pair.alpha().hex())));
    create.addAll(options);
    JsonNode made = adn.apply(create);
    Hash alpha = Hash.ofHex(made.path("alpha_hash").asString(""));
    Hash delta = Hash.ofHex(made.path("delta_hash").asString(""));
    return new GenesisPairId(network, generation.number(), alpha, delta);
  }

  /**
   * Copies {@code pins.json}, the list of validators that a node trusts to vouch for a genesis,
   * from a genesis directory into a node's home directory.
   */
  public static void copyPins(Path genesis, Path home) {
    try {
      Files.copy(genesis.resolve("pins.json"), new HomeLayout(home).pins());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Imports the Alpha and Delta genesis blocks from a directory into a node's home directory. Call
   * {@link #copyPins} first.
   */
  public void importGenesis(Path genesis, Path home) {
    JsonNode unused =
        adn.apply(words("genesis import %s --home %s", genesis.resolve("genesis.pair"), home));
  }

  /**
   * Returns the value of {@code --governor} or {@code --public} that names a validator after its
   * node, if that is a valid name.
   */
  public static String formatNamedAddress(String node, Address address) {
    return DisplayName.parse(node).map(name -> name + "=").orElse("") + address;
  }

  /** Returns the options of {@code adn validator apply} that do the same. */
  public static List<String> nameOptions(String node) {
    return DisplayName.parse(node).isPresent() ? List.of("--name", node) : List.of();
  }
}
