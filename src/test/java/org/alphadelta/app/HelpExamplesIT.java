package org.alphadelta.app;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.toolbox.CommandTree;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the examples of {@code --help} on a real node, first while it runs and then when it is
 * stopped. Each must succeed in one of these states, and print JSON with the same keys in both.
 */
class HelpExamplesIT {
  /**
   * Examples that never end, or need etcd, an IPFS node, an upgrade or a second machine. They are
   * only parsed.
   */
  private static final Pattern NOT_RUN =
      Pattern.compile(
          "^adn (start|cluster|verify certificate|genesis found|proposal (publish|add-|remove-|replace-|set-)|validator (?!list)|journal serve|signer (serve|approv|withdraw|log|stop|add|leave|init .*--(from|key))|testnet|upgrade (rehearse|follow)|bench|chaos|backup (restore|ticket))|watch( |$)| -f |--move-to|--fork|signer recover");

  /** The input that a command creates, and that must therefore not exist. */
  private static final Map<String, String> CREATES =
      Map.of(
          "adn init",
          "node1",
          "adn backup create",
          "node1-monday",
          "adn genesis create",
          "genesis0",
          "adn genesis export",
          "genesis.pair",
          "adn upgrade propose",
          "draft",
          "adn tx sign",
          "pay.tx");

  /**
   * Examples to which this node may answer no, with the exit code. It has an open proposal already.
   */
  private static final Map<String, Integer> REFUSED =
      Map.of(
          "adn journal explain change",
          3,
          "adn journal explain validator",
          3,
          "adn journal explain height",
          3,
          "adn proposal submit",
          3,
          "adn upgrade propose --home node1 --network",
          3,
          "adn keys new-validator",
          3,
          "adn upgrade retry",
          3,
          "adn upgrade preflight",
          31);

  private final CommandTree tree = newTree();
  private final Map<String, Path> files = new TreeMap<>();
  private final Map<String, String> words = new TreeMap<>();
  private final Map<String, List<Cli.Outcome>> outcomes = new LinkedHashMap<>();
  private final Map<String, Set<List<String>>> keys = new LinkedHashMap<>();
  private final SoftAssertions softly = new SoftAssertions();

  @TempDir private Path directory;
  private Path workingDirectory = Path.of("");

  /** Runs an example on the stopped node only if it has not worked yet, and leaves out JSON. */
  @Test
  @Simulated
  void theFirstExampleOfEachCommandWorks() throws IOException {
    check(false);
  }

  @Test
  @Tag("full")
  @Simulated
  void everyExampleWorksInBothStatesAndFormats() throws IOException {
    check(true);
  }

  private CommandTree newTree() {
    CommandTree fresh = new CommandTree();
    // 'proposal show' takes an id or a file.
    fresh
        .root()
        .registerConverter(
            Path.class,
            name -> name.matches("[0-9a-f]{8}") ? Path.of(name) : workingDirectory.resolve(name));
    return fresh;
  }

  private void check(boolean isThorough) throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.indexAccounts();
      sole.start();
      prepare(sole);
      runAll(false, isThorough);
      sole.stop();
      save("node1.checkpoint", "adn journal checkpoint --home " + sole.home());
      runAll(true, isThorough);
    }

    outcomes.forEach(
        (example, both) ->
            softly.assertThat(hasWorked(example)).as("%s: %s", example, both).isTrue());
    keys.forEach((example, found) -> softly.assertThat(found).as("keys of " + example).hasSize(1));
    softly.assertAll();
  }

  /** Provides the files, addresses and ids that the examples name. */
  private void prepare(SoleValidator sole) throws IOException {
    Path terms = sole.draft("upgrade.terms", SoleValidator.FAR);
    String proposal = sole.propose(terms).path("proposal_id").asString();
    sole.until("/v1/journal/streams/governor/events", a -> a.body().toString().contains(proposal));
    words.put("5f0c93ab", proposal.substring(0, 8));
    words.put(
        "http://[^ ]+",
        Json.parse(Files.readString(sole.home().resolve("run/admin.json")))
            .path("rest")
            .asString());
    words.put("axtest1[^ ]+|alice", sole.address());
    // Two days of quick blocks pass the horizon, and traffic can shorten any period of them.
    words.put("--voting-period 2d", "--voting-period 2h --yes");
    words.put("--activate-in 7d", "--yes");
    words.put("--network testnet", "--network " + SoleValidator.NETWORK);

    words.put("(--min-height) [0-9]+", "$1 1");
    words.put("--accept|--network mainnet --inherit-accounts", "$0 --yes");
    files.put("node1", sole.home());
    files.put("node2", sole.home());
    files.put("next", sole.genesis(1));
    files.put("draft", directory.resolve("draft"));
    SoleValidator.command(
        Typed.words(
            Typed.DRAFT + " --home %s",
            files.get("draft"),
            sole.genesis(1),
            SoleValidator.FAR,
            sole.home()));
    files.put("genesis.pair", sole.pair());
    files.put("pins.json", sole.genesis(0).resolve("pins.json"));
    files.put("passphrase", sole.home().resolve("keys/passphrase"));
    List.of("genesis0", "mine", "theirs").forEach(name -> files.put(name, sole.genesis(0)));
    JsonNode account =
        sole.get("/network/program/credits.alpha/mapping/account/" + sole.address() + "?proof=true")
            .body();
    JsonNode block = sole.get("/network/alpha/block/" + account.path("height").asString()).body();
    files.put(
        "answers.json",
        Files.writeString(directory.resolve("answers.json"), account + "\n" + block));
    // That argument may also be a URL, so the converter of paths does not see it.
    words.put("(?<=verify proof )answers.json", directory.resolve("answers.json").toString());
    prepareWallet(sole);
    files.put("node1-monday", directory.resolve("monday"));
    tree.type("adn backup create " + files.get("node1-monday") + " --home " + sole.home())
        .exitsWith(0);
    save("node1.jsonl", "adn journal export --home " + sole.home());
    save("node1.checkpoint", "adn journal checkpoint --home " + sole.home());
  }

  /** The wallet is the validator's key. Its signed transfer is in a block already. */
  private void prepareWallet(SoleValidator sole) throws IOException {
    Wallet wallet = Wallet.of(sole);
    files.put("my.key", wallet.key());
    files.put("words.txt", directory.resolve("words.txt"));
    HomeFiles.createFile(files.get("words.txt"), "abandon ".repeat(11) + "about", true);
    Path signed = wallet.sign(directory.resolve("pay.tx"), sole.pair(), sole.nextSequence());
    files.put("pay.tx", signed);
    JsonNode sent = Wallet.type("tx send %s --home %s --wait", signed, sole.home()).json();
    words.put("(?<=tx show )[0-9a-f]{64}", sent.path("transaction").asString());
    sole.until("/network/delta/block/1", answer -> answer.status() == 200);
  }

  private void save(String name, String line) throws IOException {
    files.put(name, Files.writeString(directory.resolve(name), tree.type(line).exitsWith(0).out()));
  }

  private boolean hasWorked(String example) {
    int expected =
        REFUSED.entrySet().stream()
            .filter(row -> example.startsWith(row.getKey()))
            .mapToInt(Map.Entry::getValue)
            .findFirst()
            .orElse(0);
    return outcomes.getOrDefault(example, List.of()).stream()
        .anyMatch(outcome -> outcome.exitCode() == 0 || outcome.exitCode() == expected);
  }

  private void runAll(boolean isStopped, boolean isThorough) throws IOException {
    for (CommandSpec command : tree.leaves().toList()) {
      List<String> all = CommandTree.examples(command);
      for (String example : isThorough ? all : all.subList(0, 1)) {
        boolean readsNode = example.matches("adn (?!init).* (node1|--node)\\b.*");
        boolean isWanted = isThorough || !hasWorked(example);
        if (isWanted && !NOT_RUN.matcher(example).find() && (readsNode || !isStopped)) {
          Cli.Outcome typed = run(command, example, isStopped);
          outcomes.computeIfAbsent(example, first -> new ArrayList<>()).add(typed);
          softly.assertThat(typed.exitCode()).as("%s: %s", example, typed).isNotEqualTo(1);
          softly.assertThat(typed.out() + typed.err()).as(example).doesNotContain("\u001b");
          if (isThorough) {
            checkJson(
                example,
                example.contains("-o json")
                    ? typed
                    : run(command, example + " -o json", isStopped));
          }
        }
      }
    }
  }

  private void checkJson(String example, Cli.Outcome outcome) throws IOException {
    List<JsonNode> printed =
        new JsonMapper().readerFor(JsonNode.class).<JsonNode>readValues(outcome.out()).readAll();
    if (outcome.err().contains("adn: ")) {
      softly.assertThat(printed).as("%s: %s", example, outcome).isNotEmpty();
    }
    // A command that lists journal events prints a line for each, in the journal's own format.
    if (printed.size() == 1
        && !printed.getFirst().has("error")
        && !printed.getFirst().has("manifest")) {
      keys.computeIfAbsent(example, first -> new HashSet<>())
          .add(ImmutableList.copyOf(printed.getFirst().propertyNames()));
    }
  }

  /** Runs an example in a new directory. A stopped node's home is a copy, so it may be changed. */
  private Cli.Outcome run(CommandSpec command, String example, boolean isStopped)
      throws IOException {
    workingDirectory = Files.createTempDirectory(directory, "example");
    for (Map.Entry<String, Path> file : files.entrySet()) {
      Path link = workingDirectory.resolve(file.getKey());
      if (!example.contains(file.getKey())
          || file.getKey().equals(CREATES.get(command.qualifiedName()))) {
        continue;
      }
      if (isStopped && file.getKey().startsWith("node") && Files.isDirectory(file.getValue())) {
        Directories.copy(file.getValue(), link);
      } else {
        Files.createSymbolicLink(link, file.getValue());
      }
    }
    String line = example.replaceAll(" (node[12])", " " + workingDirectory + "/$1");
    for (Map.Entry<String, String> word : words.entrySet()) {
      line = line.replaceAll(word.getKey(), word.getValue());
    }
    // These commands remember what they have printed, so an instance runs only once.
    return (line.matches("adn (account (export|history)|journal show) .*") ? newTree() : tree)
        .type(line);
  }
}
