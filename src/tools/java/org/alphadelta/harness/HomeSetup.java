package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Creates homes and genesis files with an operator's commands. Tests, benchmarks, fault campaigns
 * and {@code adn testnet} all set up their nodes here.
 *
 * @param adn runs one command, which must succeed, and returns the JSON that it prints
 */
public record HomeSetup(Function<List<String>, JsonNode> adn) {
  /** Runs the commands in this process and does not show them. */
  public static final HomeSetup QUIET = new HomeSetup(OperatorCommands::json);

  /**
   * Creates a home on loopback and returns its validator's address, which is empty for an observer.
   *
   * @param peers the peer ports of other nodes on the same host
   * @param more further options of {@code adn init}
   */
  public String init(
      Path home,
      NetworkId network,
      InetSocketAddress p2p,
      int restPort,
      List<Integer> peers,
      List<String> more) {
    String host = p2p.getHostString();
    List<String> init =
        new ArrayList<>(List.of("init", "--home", home.toString(), "--network", network.label()));
    init.addAll(List.of("--p2p-host", host, "--p2p-port", String.valueOf(p2p.getPort())));
    init.addAll(List.of("--rest-port", String.valueOf(restPort), "--admin-port", "0"));
    peers.forEach(port -> init.addAll(List.of("--peer", host + ":" + port)));
    init.addAll(more);
    return adn.apply(init).path("validator").path("address").asText("");
  }

  /** Returns the address of a port on 127.0.0.1. */
  public static InetSocketAddress loopback(int port) {
    return new InetSocketAddress("127.0.0.1", port);
  }

  /**
   * Writes the parameter files, the genesis pair and the pin file of a generation to a directory.
   *
   * @param options members, accounts and chain parameters, as options of {@code adn genesis create}
   */
  public CreatedGenesis genesis(
      Path out, Generation generation, Optional<GenesisPairId> predecessor, List<String> options) {
    List<String> create =
        new ArrayList<>(List.of("genesis", "create", "--network", generation.network().label()));
    create.addAll(
        List.of("--generation", String.valueOf(generation.number()), "--out", out.toString()));
    predecessor.ifPresent(pair -> create.addAll(List.of("--predecessor", pair.alpha().hex())));
    create.addAll(options);
    JsonNode made = adn.apply(create);
    return new CreatedGenesis(
        generation,
        made.path("alpha_hash").asText(),
        made.path("delta_hash").asText(),
        made.path("alpha_params_hash").asText(),
        made.path("delta_params_hash").asText());
  }

  /** Copies the pin file of a genesis directory into a home. */
  public static void pin(Path genesis, Path home) {
    try {
      Files.copy(genesis.resolve("pins.json"), new HomeLayout(home).pins());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Imports the genesis pair of a directory into a home that has its pin file. */
  public void importGenesis(Path genesis, Path home) {
    JsonNode unused =
        adn.apply(
            List.of(
                "genesis",
                "import",
                genesis.resolve("genesis.pair").toString(),
                "--home",
                home.toString()));
  }
}
