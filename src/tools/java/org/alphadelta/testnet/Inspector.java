package org.alphadelta.testnet;

import com.google.common.collect.Maps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.chaos.check.Readings;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Terminal;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Makes single checks, and hands each to the checker. A check either reads the checker's own facts,
 * or compares something outside the history with its expected value.
 */
record Inspector(Scene scene, Readings readings, RunLog log) {
  <T> T fact(String what, Function<Readings, Optional<T>> question) {
    return scene.await(what, () -> scene.ask(() -> question.apply(readings)));
  }

  void read(String id, Function<Readings, Optional<Readings.Reading>> question) {
    Readings.Reading reading = fact("the blocks for " + id, question);
    scene.inspected(id, reading.ok(), reading.detail());
  }

  /** Compares two values. {@code passed} is the detail if they are equal. */
  void expect(String id, Object found, Object expected, String passed) {
    boolean ok = found.equals(expected);
    scene.inspected(id, ok, ok ? passed : "found " + found + ", expected " + expected);
  }

  void succeeds(String id, Terminal.Outcome outcome, String passed) {
    scene.inspected(
        id, outcome.exitCode() == 0, outcome.exitCode() == 0 ? passed : outcome.complaint());
  }

  <T> T get(String node, String path, Class<T> type) {
    return scene.await("GET " + path + " on " + node, () -> scene.node(node).ask(path, type));
  }

  StatusJson status(String node) {
    return get(node, "/v1/node/status", StatusJson.class);
  }

  /** Returns the running nodes of a pair. */
  List<String> on(PairName pair) {
    return scene.stage().running().stream()
        .filter(node -> scene.stage().places().get(node) == pair)
        .sorted()
        .toList();
  }

  Generation generation(PairName pair) {
    return new Generation(scene.pair(pair).network(), scene.pair(pair).generation());
  }

  /** Checks that all running nodes of a pair have the same block of each chain. */
  void agreed(String step, PairName pair, long alpha, long delta) {
    read(
        step + ".alpha",
        facts -> facts.agreed(ChainName.of(pair, ChainKind.ALPHA), alpha, on(pair)));
    read(
        step + ".delta",
        facts -> facts.agreed(ChainName.of(pair, ChainKind.DELTA), delta, on(pair)));
  }

  /** Checks that a node serves the genesis of the newest chains. */
  void genesis(String id, String node) {
    GenesisPairId pair = scene.pair(scene.stage().pair());
    expect(
        id,
        get(node, "/network/genesis/hash", PairJson.class).id(),
        pair,
        "%s with Alpha genesis %s and Delta genesis %s"
            .formatted(
                generation(scene.stage().pair()), pair.alpha().brief(), pair.delta().brief()));
  }

  /** Checks that a home stores exactly these pairs, and runs the first of them. */
  void files(String id, Path home, PairName... pairs) {
    FileDisk disk = new FileDisk();
    HomeLayout layout = new HomeLayout(home);
    Stream<GenesisPairId> stored =
        ChainDirectory.all(disk, layout).stream()
            .map(GenesisPair::id)
            .filter(
                pair ->
                    Stream.of(ChainKind.values())
                        .allMatch(kind -> Files.isDirectory(layout.blocks(pair, kind))));
    String found = describe(new ChainPointer(disk, layout).read(), stored);
    expect(
        id,
        found,
        describe(Optional.of(scene.pair(pairs[0])), Stream.of(pairs).map(scene::pair)),
        found);
  }

  private static String describe(Optional<GenesisPairId> current, Stream<GenesisPairId> stored) {
    return "the home runs "
        + current.map(GenesisPairId::directory).orElse("none")
        + " and stores "
        + stored.map(GenesisPairId::directory).sorted().toList();
  }

  /**
   * Checks that the credits of these chains add up, and that their nodes show the same accounts.
   */
  void balances(String id, List<ChainName> chains, List<String> otherFaults) {
    List<String> wrong = new ArrayList<>(otherFaults);
    List<String> details = new ArrayList<>();
    for (ChainName chain : chains) {
      Readings.Reading sum =
          fact("a transfer on " + chain.words(), facts -> facts.conserved(chain));
      (sum.ok() ? details : wrong).add(sum.detail());
      wrong.addAll(wrongAccounts(chain));
    }
    expect(id, wrong, List.of(), String.join("; ", details));
  }

  /** Returns a line for each node of a chain whose accounts differ from the checker's. */
  List<String> wrongAccounts(ChainName chain) {
    Readings.Books books = fact("the state of " + chain.words(), facts -> facts.books(chain));
    List<String> nodes = on(chain.pair());
    fact(chain.words() + " on " + nodes, facts -> facts.agreed(chain, books.height(), nodes));
    return nodes.parallelStream()
        .flatMap(
            node ->
                Stream.of(
                        Maps.difference(
                            reader(scene.node(node), chain)
                                .accounts(books.owners(), books.height()),
                            books.accounts()))
                    .filter(both -> !both.areEqual())
                    .map(
                        both -> node + " at " + chain.words() + " " + books.height() + ": " + both))
        .toList();
  }

  ChainProbe reader(LiveMember node, ChainName chain) {
    return new ChainProbe(node.node(), scene.pair(chain.pair()).chain(chain.kind()));
  }

  /** Checks that none of these nodes had to be killed at its last stop. */
  void stopped(String id, List<String> nodes) {
    expect(
        id,
        nodes.stream()
            .map(node -> log.exits(node).getLast())
            .filter(
                exit ->
                    exit.cause() != Event.StopCause.PLANNED
                        || !exit.detail().matches("exit code (0|143)"))
            .toList(),
        List.of(),
        String.join(", ", nodes) + " shut down gracefully");
  }
}
