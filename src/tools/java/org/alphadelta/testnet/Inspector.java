package org.alphadelta.testnet;

import static org.alphadelta.chaos.check.FindingPhrases.describeChain;
import static org.alphadelta.chaos.check.FindingPhrases.formatList;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.alphadelta.chaos.check.Readings;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.GenesisApi.PairJson;

/**
 * Makes single checks, and hands each to the checker. A check either reads the checker's own facts,
 * or compares something outside the history with its expected value.
 */
record Inspector(Scene scene, Readings readings, RunLog log) {
  <T> T awaitCheckerAnswer(String what, Function<Readings, Optional<T>> question) {
    return scene.await(what, () -> scene.callOnHistoryThread(() -> question.apply(readings)));
  }

  void awaitAndRecordCheck(String id, Function<Readings, Optional<Readings.Reading>> question) {
    Readings.Reading reading = awaitCheckerAnswer("the blocks for " + id, question);
    scene.recordInspection(id, reading.ok(), reading.detail());
  }

  /** Compares two values. {@code passed} is the detail if they are equal. */
  void recordEqualityCheck(String id, Object found, Object expected, String passed) {
    boolean ok = found.equals(expected);
    scene.recordInspection(id, ok, ok ? passed : "Found " + found + ", expected " + expected);
  }

  <T> T awaitResponse(String node, String path, Class<T> type) {
    return scene.await("GET " + path + " on " + node, () -> scene.node(node).ask(path, type));
  }

  /** Returns the running nodes of a pair. */
  List<String> nodesOn(PairName pair) {
    return scene.stage().running().stream()
        .filter(node -> scene.stage().places().get(node) == pair)
        .sorted()
        .toList();
  }

  Generation generation(PairName pair) {
    return new Generation(scene.pair(pair).network(), scene.pair(pair).generation());
  }

  /**
   * Checks something of several nodes. {@code passed} completes a sentence that begins with their
   * names. It is in the past tense, which fits one node as well as several.
   */
  void recordCheckOfAll(String id, List<String> nodes, Predicate<String> holds, String passed) {
    List<String> wrong = nodes.stream().filter(holds.negate()).toList();
    scene.recordInspection(
        id,
        wrong.isEmpty(),
        wrong.isEmpty()
            ? formatList(nodes) + " " + passed
            : "It is not true that " + formatList(wrong) + " " + passed);
  }

  /**
   * Runs a command that asks a running node, and repeats it while the node does not answer, because
   * a slow answer is no wrong answer.
   */
  Terminal.Outcome askNode(String line, Object... values) {
    return scene.await(
        "an answer to 'adn " + line.replaceFirst(" [-%].*", "") + "'",
        () ->
            Optional.of(scene.terminal().type(line, values))
                .filter(outcome -> outcome.exitCode() != ExitCode.UNREACHABLE));
  }

  /** Runs a command, and returns whether it has succeeded. Otherwise it prints why not. */
  boolean tryCommand(String line, Object... values) {
    return confirmSuccess(scene.terminal().type(line, values));
  }

  /** Returns whether a command has succeeded, and prints why not. */
  boolean confirmSuccess(Terminal.Outcome outcome) {
    if (outcome.exitCode() != ExitCode.DONE) {
      log.printNote(outcome.complaint());
    }
    return outcome.exitCode() == ExitCode.DONE;
  }

  /**
   * Checks that all nodes of the newest chains serve their genesis, and have the same newest
   * blocks.
   */
  void checkSameGenesisAndBlocks(String step) {
    PairName pair = scene.stage().pair();
    GenesisPairId id = scene.pair(pair);
    recordCheckOfAll(
        step + ".genesis",
        nodesOn(pair),
        node -> awaitResponse(node, "/network/genesis/hash", PairJson.class).id().equals(id),
        "started %s, with Alpha genesis %s and Delta genesis %s"
            .formatted(generation(pair), id.alpha().brief(), id.delta().brief()));
    for (ChainKind kind : ChainKind.values()) {
      ChainName chain = ChainName.of(pair, kind);
      long height = scene.height(chain);
      awaitAndRecordCheck(
          step + "." + kind, facts -> facts.checkAgreement(chain, height, nodesOn(pair)));
    }
  }

  /**
   * Checks that the credits of the newest chains add up, and that every node shows the checker's
   * accounts.
   */
  void checkBalances() {
    for (ChainKind kind : ChainKind.values()) {
      ChainName chain = ChainName.of(scene.stage().pair(), kind);
      awaitAndRecordCheck("audit.supply." + kind, facts -> facts.checkCreditsConserved(chain));
      Readings.Audit books =
          awaitCheckerAnswer(
              "the state of " + chain.words(), facts -> facts.snapshotAccounts(chain));
      List<String> nodes = nodesOn(chain.pair());
      awaitCheckerAnswer(
          chain.words() + " on " + nodes,
          facts -> facts.checkAgreement(chain, books.height(), nodes));
      ChainId id = scene.pair(chain.pair()).chain(kind);
      Map<String, Boolean> right =
          nodes.parallelStream()
              .collect(
                  Collectors.toMap(
                      node -> node,
                      node ->
                          new ChainProbe(scene.node(node).node(), id)
                              .accounts(books.owners(), books.height())
                              .equals(books.accounts())));
      recordCheckOfAll(
          "audit.balances." + kind,
          nodes,
          node -> right.getOrDefault(node, false),
          "served the right balances of all %s accounts at height %s of %s"
              .formatted(books.accounts().size(), books.height(), describeChain(chain)));
    }
  }
}
