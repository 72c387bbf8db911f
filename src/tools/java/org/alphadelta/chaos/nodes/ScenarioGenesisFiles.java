package org.alphadelta.chaos.nodes;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.GenesisPair;

/** Creates the genesis that a scenario describes. */
public record ScenarioGenesisFiles(
    Scenario scenario, Path directory, List<NodeHome> nodes, Terminal terminal) {
  /** The Alpha blocks that may pass between the draft of a proposal and its inclusion. */
  public static final long MARGIN_BLOCKS = 10;

  /** A Delta gate that no run reaches. */
  private static final long NEVER = 900_000;

  /** In blocks, and so about the seconds in which the operators must vote. */
  private static final long DEFAULT_VOTING_PERIOD = 40;

  public static final long CREDITS = 1_000_000_000_000L;
  private static final int MAX_CLIENTS = 2_000;

  /** An account sends again after this many seconds, when its last transfer should be final. */
  private static final int SECONDS_BETWEEN_TRANSFERS = 5;

  public Path folder(PairName pair) {
    return directory.resolveSibling("genesis" + List.of(PairName.values()).indexOf(pair));
  }

  /** Returns an unused folder for a genesis that is to follow a pair. */
  public Path findUnusedSuccessorFolder(PairName pair) {
    String name = "genesis" + (List.of(PairName.values()).indexOf(pair) + 1);
    return Stream.iterate(1, n -> n + 1)
        .map(n -> directory.resolveSibling(n == 1 ? name : name + "-" + n))
        .filter(Files::notExists)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the number of blocks between the end of voting and the activation. */
  static long noticeBlocks(Scenario scenario) {
    return scenario.deployment().parameters().getOrDefault("freeze", Defaults.FREEZE)
        + scenario.validators().size();
  }

  /** Returns a sentence if a scenario's genesis or its proposals cannot have the given periods. */
  public static Optional<String> findTooShortPeriod(Scenario scenario) {
    Map<String, Long> given = scenario.deployment().parameters();
    long leastNotice =
        given.getOrDefault("freeze", Defaults.FREEZE) + scenario.network().members().size();
    long notice = given.getOrDefault("notice", noticeBlocks(scenario));
    long leastHorizon =
        given.getOrDefault("voting-period", DEFAULT_VOTING_PERIOD) + notice + MARGIN_BLOCKS;
    if (notice < leastNotice) {
      return Optional.of(
          "Raise 'network.parameters.notice' to at least "
              + leastNotice
              + ", the freeze plus one block for each validator.");
    }
    return given.getOrDefault("horizon", NEVER) < leastHorizon
        ? Optional.of(
            "Raise 'network.parameters.horizon' to at least "
                + leastHorizon
                + ", so that the voting period and the notice fit.")
        : Optional.empty();
  }

  /** Returns the keys of the clients' accounts. */
  List<KeyPair> deriveClientKeys() {
    long count =
        Math.min(MAX_CLIENTS, (long) scenario.transfersPerSecond() * SECONDS_BETWEEN_TRANSFERS);
    return LongStream.range(0, count).mapToObj(i -> Roster.deriveKeys("client " + i)).toList();
  }

  GenesisPair create(NetworkId network) {
    terminal
        .homeSetup()
        .createGenesis(
            folder(PairName.SOURCE),
            new Generation(network, 0),
            Optional.empty(),
            options(network));
    return read(folder(PairName.SOURCE));
  }

  private List<String> options(NetworkId network) {
    Scenario.Network committee = scenario.network();
    List<String> options = new ArrayList<>(parameterOptions(committee.deltaGate().orElse(NEVER)));
    List<PublicKey> keys = new ArrayList<>();
    for (NodeHome node : nodes) {
      if (committee.members().contains(node.name())) {
        keys.add(node.node().key());
        options.add(committee.governors().contains(node.name()) ? "--governor" : "--public");
        options.add(
            HomeSetup.formatNamedAddress(node.name(), new Address(network, node.node().key())));
      }
    }
    options.addAll(accountOptions(network, keys));
    return options;
  }

  static GenesisPair read(Path folder) {
    try {
      return InputFile.read(folder.resolve("genesis.pair"), GenesisPair.CODEC);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the options that fund these validators and the clients. */
  public List<String> accountOptions(NetworkId network, List<PublicKey> validators) {
    Stream<PublicKey> traders =
        Stream.of(Trader.values()).filter(any -> scenario.hasPayments()).map(Trader::key);
    return Streams.concat(
            validators.stream(), deriveClientKeys().stream().map(KeyPair::publicKey), traders)
        .flatMap(key -> Stream.of("--account", new Address(network, key) + "=" + CREDITS))
        .toList();
  }

  private List<String> parameterOptions(long gate) {
    Scenario.Network network = scenario.network();

    Map<String, Long> numbers = new TreeMap<>();
    numbers.put("block-interval-ms", network.blockInterval().toMillis());
    numbers.put("min-block-interval-ms", network.minBlockInterval().toMillis());
    numbers.put("delta-min-alpha-blocks", gate);
    numbers.put("voting-period", DEFAULT_VOTING_PERIOD);
    numbers.put("notice", noticeBlocks(scenario));
    numbers.put("freeze", Defaults.FREEZE);
    numbers.put("horizon", NEVER);
    numbers.put("resubmission-pause", 0L);

    numbers.putAll(scenario.deployment().parameters());
    return numbers.entrySet().stream()
        .flatMap(
            one ->
                Stream.of(
                    "--" + one.getKey(),
                    one.getValue() + (one.getKey().matches(".*-(ms|blocks)") ? "" : "blocks")))
        .toList();
  }
}
