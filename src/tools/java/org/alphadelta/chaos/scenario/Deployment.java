package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.core.chain.NetworkId;

/**
 * The settings under {@code network} that only whole nodes have.
 *
 * @param relays whether relays stand between the nodes. Without them, the history has no messages,
 *     and there are no network faults.
 * @param linkDelay how long bytes take from a node to a peer, in the simulator
 * @param tokens the validators whose keys are in a PKCS#11 token. Only a signer can use a token, so
 *     a validator without a remote signer runs one on its own first machine.
 * @param pruned the nodes that keep only their newest blocks
 * @param machines the number of machines of each clustered validator
 * @param archives how many validators serve the old chains after a handover
 * @param settings {@code KEY=VALUE} for the configuration of every node
 * @param parameters chain parameters of the first genesis, by their option of {@code adn genesis
 *     create}
 * @param sentries for each private validator, the observers behind which it stands
 * @param releases the other releases that take part, by their names
 */
public record Deployment(
    NetworkId startsAs,
    boolean relays,
    Duration linkDelay,
    List<String> tokens,
    List<String> pruned,
    int machines,
    int archives,
    List<String> settings,
    SortedMap<String, Long> parameters,
    SortedMap<String, List<String>> sentries,
    SortedMap<String, Release> releases) {

  /** The blocks that a pruned node keeps of each chain. */
  public static final int KEPT_BLOCKS = 60;

  /** With these settings, a node drops old states and certificates within a scenario. */
  public static final List<String> FEW_STATES =
      List.of("adn.state.keep-heights=100", "adn.ledger.keep-certificates=1s");

  public static final Deployment DEFAULT =
      new Deployment(
          NetworkId.DEVNET,
          true,
          Duration.ZERO,
          List.of(),
          List.of(),
          2,
          1,
          List.of(),
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>());

  /** The chain parameters that are counted in blocks. */
  public static final List<String> PARAMETERS =
      List.of("voting-period", "notice", "freeze", "horizon");

  public Deployment {
    tokens = List.copyOf(tokens);
    pruned = List.copyOf(pruned);
    settings = List.copyOf(settings);
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    sentries = Collections.unmodifiableSortedMap(new TreeMap<>(sentries));
    releases = Collections.unmodifiableSortedMap(new TreeMap<>(releases));
  }

  public Deployment with(
      NetworkId first, boolean relayed, List<String> held, List<String> pruning) {
    return new Deployment(
        first,
        relayed,
        linkDelay,
        held,
        pruning,
        machines,
        archives,
        settings,
        parameters,
        sentries,
        releases);
  }

  /** Returns the machines of a node: itself, and for a clustered v1 also v1b, v1c and so on. */
  public List<String> machinesOf(String node, Scenario.Network network) {
    return IntStream.range(0, network.clustered().contains(node) ? machines : 1)
        .mapToObj(i -> i == 0 ? node : node + (char) ('a' + i))
        .toList();
  }

  public List<String> allSentries() {
    return sentries.values().stream().flatMap(List::stream).toList();
  }

  public Deployment withoutSentries() {
    return new Deployment(
        startsAs,
        relays,
        linkDelay,
        tokens,
        pruned,
        machines,
        archives,
        settings,
        parameters,
        new TreeMap<>(),
        releases);
  }

  public Deployment withMachines(int count) {
    return new Deployment(
        startsAs,
        relays,
        linkDelay,
        tokens,
        pruned,
        count,
        archives,
        settings,
        parameters,
        sentries,
        releases);
  }

  /** Returns the simulator, unless tokens need real processes. */
  public Mode chooseMode() {
    return tokens.isEmpty() ? Mode.SIM : Mode.REAL;
  }
}
