package org.alphadelta.chaos.operations;

import static java.util.function.Predicate.not;

import com.google.common.collect.Iterators;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.chaos.clients.Cashier;
import org.alphadelta.chaos.clients.Cashier.Bill;
import org.alphadelta.chaos.clients.Clients;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.ledger.block.Block;
import tools.jackson.databind.JsonNode;

/**
 * The loss of a quorum, and the relaunch of docs/runbooks/lost-quorum.md. No command reads a lost
 * node's files. Unless the lost nodes are a quorum, they come back at the end and try to continue
 * the old chains.
 */
final class RelaunchSteps {
  private static final Pattern LAST_BLOCK =
      Pattern.compile("restart\\.(alpha|delta) = (\\d+) \\w+");
  private static final long CREDITS = 250;
  private static final Duration PAYMENT_TIMEOUT = Duration.ofSeconds(3);

  /** The time in which the lost nodes die, and by which a survivor may fall behind. */
  private static final int DISASTER_MILLIS = 700;

  /** About the syncs of two heights. */
  private static final int MAX_SYNCS = 12;

  private final Operator operator;
  private final RunContext run;
  private final OperatorDriver driver;
  private final Clients clients;
  private final Cashier cashier;

  RelaunchSteps(Operator operator) {
    this.operator = operator;
    this.run = operator.run();
    this.driver = operator.driver();
    this.clients = operator.clients();
    this.cashier = operator.trading().cashier();
  }

  /** Returns when the new network works, and all old nodes are stopped. */
  void perform(Request.Restart restart, Optional<String> behind) {
    int number = operator.number();
    Stage before = driver.stage();
    List<String> lost =
        before.signing().stream().filter(not(before.survivors(restart)::contains)).toList();
    List<String> survivors =
        before.survivors(restart).stream().filter(run.homes().roster()::isHonest).toList();
    if (survivors.size() < restart.founders().size()) {
      throw NotDone.mistake(
          "Each founder needs an honest survivor's copy of the chains. Shorten 'founders'.");
    }
    PairName next = driver.nextPair();
    restart
        .founders()
        .forEach(node -> run.homes().configureNewcomer(node, before.network(), before));
    List<Bill> paid = bills("before-" + number);
    List<Bill> underWay = bills("during-" + number);
    if (before.hasQuorum()) {
      paid.forEach(bill -> payUntilSuccess(bill, survivors));
    }
    Draws draws = operator.draws();
    clients.startSurge();
    behind.ifPresent(node -> driver.machines(node).forEach(driver::kill));
    Waiting.until(Duration.ofMillis(draws.below(DISASTER_MILLIS)), () -> false);
    String server =
        survivors.stream()
            .filter(node -> !behind.equals(Optional.of(node)))
            .findFirst()
            .orElse(survivors.getFirst());
    List<Thread> payers =
        underWay.stream()
            .map(bill -> run.loop().runInBackground("payer", () -> pay(bill, server)))
            .toList();
    killLostNodes(lost, draws);
    if (driver.stage().pair() != before.pair()) {
      throw NotDone.mistake("An upgrade has overtaken the relaunch. Put 'activate' before it.");
    }

    Founding founding = new Founding(next, restart.founders(), survivors);
    List<String> reporting =
        before.running().stream()
            .filter(
                node ->
                    before.pairOf(node) == before.pair()
                        && !lost.contains(node)
                        && run.homes().roster().isHonest(node))
            .toList();
    reporting.forEach(founding::stopSigningAndCollectReports);
    reporting.forEach(node -> driver.start(run.homes().node(node)));
    driver.retryUntilSuccess("the genesis of the relaunch", founding::tryBuildGenesis);
    payers.forEach(payer -> driver.await("the end of a payment", () -> !payer.isAlive()));

    if (!Quorum.isConsensusQuorum(
        before.committee().members().size() - survivors.size(),
        before.committee().members().size())) {
      lost.forEach(node -> driver.machines(node).forEach(driver::start));
    }
    founding.importGenesisAndStartFounders();

    driver.awaitNewBlocksOn(restart.founders());
    Stream.concat(paid.stream(), underWay.stream())
        .forEach(bill -> payUntilSuccess(bill, restart.founders()));
    for (String node : before.running()) {
      driver.machines(node).reversed().forEach(driver::stop);
      driver.services().signer(node).ifPresent(SignerHost::stop);
    }
  }

  private static List<Bill> bills(String key) {
    return Stream.of(ChainKind.values())
        .map(
            kind ->
                new Bill(
                    kind,
                    Trader.KEYED,
                    Trader.PLAIN,
                    CREDITS,
                    Optional.of(key + "-" + kind.label())))
        .toList();
  }

  private void payUntilSuccess(Bill bill, List<String> nodes) {
    Iterator<String> next = Iterators.cycle(nodes);
    driver.await(
        "the payment " + bill.key().orElseThrow(), () -> pay(bill, next.next()) == ExitCode.DONE);
  }

  private int pay(Bill bill, String node) {
    StringWriter err = new StringWriter();
    int exitCode =
        cashier.pay(bill, node, driver.pairOf(node), driver.stage().pair(), PAYMENT_TIMEOUT, err);
    if (exitCode == ExitCode.FAILURE && err.toString().contains("\tat ")) {
      // A second try would hide the bug.
      throw new MissionFailed("a payment crashed: " + err);
    }
    return exitCode;
  }

  /** A simulated node dies at one of its next syncs, which is in the middle of a height. */
  private void killLostNodes(List<String> lost, Draws draws) {
    List<NodeHome> machines =
        lost.stream().flatMap(node -> driver.machines(node).stream()).toList();
    for (NodeHome machine : machines) {
      AtomicInteger syncs = new AtomicInteger(draws.of(machine.name()).below(MAX_SYNCS));
      driver.actOnProcess(
          machine,
          node ->
              node.simulatedProcess()
                  .ifPresent(
                      process ->
                          process.setSyncListener(
                              file -> process.pause(syncs.decrementAndGet() < 0))));
    }
    Waiting.until(Duration.ofMillis(DISASTER_MILLIS), () -> false);
    machines.forEach(driver::kill);
  }

  /** The files of one restart. Each founder has the old home of the survivor at the same index. */
  private final class Founding {
    private final PairName pair;
    private final List<String> founders;
    private final List<String> survivors;
    private final Path folder;
    private final List<Path> reports = new ArrayList<>();

    /** The highest line of the founding file that a command has printed for each chain. */
    private final Map<String, MatchResult> lastBlocks = new TreeMap<>();

    private final Map<String, JsonNode> results = new LinkedHashMap<>();

    Founding(PairName pair, List<String> founders, List<String> survivors) {
      this.pair = pair;
      this.founders = founders;
      this.survivors = survivors;
      this.folder = run.homes().genesis().folder(pair).resolveSibling("founding-" + pair.label());
    }

    /** Leaves the node stopped. */
    void stopSigningAndCollectReports(String node) {
      driver.machines(node).reversed().forEach(driver::stop);
      NodeHome kept = run.homes().node(node);
      Terminal build = run.terminal().withBuildFor(kept.requiredBuildNetwork());

      reports.add(kept.siblingPath("stop"));
      rememberLastBlocks(
          build
              .type("signer stop --home %s --out %s --yes", kept.path(), reports.getLast())
              .orThrow());
      driver
          .services()
          .signer(node)
          .ifPresent(
              signer -> {
                reports.add(stopReportFile(node));
                signer.stopSigningPermanently(stopReportFile(node));
              });
      if (driver.stage().hasBuiltInSigners(node)) {
        reports.add(stopReportFile(node));
        build.adn(
            "signer stop --home %s --out %s --yes",
            kept.layout().builtInSigner(), reports.getLast());
      }
    }

    /** Returns the report of the owner of a node's signing state. */
    private Path stopReportFile(String node) {
      return run.homes()
          .node(node)
          .siblingPath(run.scenario().firstStage().signsByItself(node) ? "stop" : "signer-stop");
    }

    private Terminal.Outcome rememberLastBlocks(Terminal.Outcome outcome) {
      LAST_BLOCK
          .matcher(outcome.out() + outcome.err())
          .results()
          .forEach(
              line ->
                  lastBlocks.merge(
                      line.group(1),
                      line,
                      BinaryOperator.maxBy(
                          Comparator.comparingLong(one -> Long.parseLong(one.group(2))))));
      return outcome;
    }

    /**
     * Lets all founders apply and build the genesis, and returns the first refusal or the last
     * success.
     */
    Terminal.Outcome tryBuildGenesis() {
      Terminal build = run.terminal().withBuildFor(driver.stage().network());
      Path file = folder.resolve("founding.txt");
      List<String> lines =
          new ArrayList<>(
              List.of(
                  "network = " + driver.stage().network(),
                  "governors = " + String.join(", ", founders)));
      lastBlocks.values().forEach(line -> lines.add(line.group()));
      run.terminal().shell("rm -rf %s; mkdir %<s; printf '%%s\\n' %s >%s", folder, lines, file);
      List<Path> applications =
          founders.stream().map(one -> folder.resolve(one + ".json")).toList();
      for (int i = 0; i < founders.size(); i++) {
        build.adn(
            "validator apply --founding %s --name %s --home %s --stopped %s --out %s --yes",
            file,
            founders.get(i),
            path(founders.get(i)),
            stopReportFile(survivors.get(i)),
            applications.get(i));
      }
      Terminal.Outcome outcome;
      int i = 0;
      do {
        String founder = founders.get(i);
        outcome =
            rememberLastBlocks(
                build.type(
                    "genesis found %s %s %s --old-home %s --old-pins %s --home %s --out %s --yes -o json",
                    file,
                    applications,
                    reports.stream().map(one -> "--stopped=" + one).toList(),
                    path(survivors.get(i)),
                    run.homes().pinFile(driver.stage().pair()),
                    path(founder),
                    folder.resolve(founder)));
        if (outcome.exitCode() == ExitCode.DONE) {
          results.put(founder, Json.parse(outcome.out()));
        }
      } while (outcome.exitCode() == ExitCode.DONE && ++i < founders.size());
      return outcome;
    }

    private Path path(String node) {
      return run.homes().node(node).path();
    }

    /** Compares the hashes, and starts the founders. */
    void importGenesisAndStartFounders() {
      String first = founders.getFirst();
      Path copy = run.homes().genesis().findUnusedSuccessorFolder(driver.stage().pair());
      run.terminal().shell("cp -R %s %s", folder.resolve(first), copy);
      GenesisPair genesis = run.homes().loadDraftGenesis(copy);
      driver.record(new Event.GenesisCreated(pair, genesis));
      for (JsonNode end : Objects.requireNonNull(results.get(first)).path("restart")) {
        recordOldChainLastBlocks(first, end);
      }
      results.forEach(
          (founder, result) -> {
            String hash = result.path("delta_hash").asString("");
            operator.check(
                founder,
                "restart.one-hash",
                hash.equals(genesis.delta().hash().hex()),
                "its hash is " + hash);
            NodeHome node = run.homes().node(founder);
            Path own = folder.resolve(founder);
            run.terminal()
                .withBuildFor(node.requiredBuildNetwork())
                .adn(
                    "genesis import %s --pins %s --home %s",
                    own.resolve("genesis.pair"), own.resolve("pins.json"), node.path());
            new Maintenance(run, driver, node).saveKeys();
            driver.start(node);
          });
    }

    /** Tells the checker the later blocks of a chain, and the last one if no node has stored it. */
    private void recordOldChainLastBlocks(String founder, JsonNode end) {
      ChainName old =
          ChainName.of(
              pair.previous().orElseThrow(),
              Labeled.of(ChainKind.class, end.path("chain").asString("")).orElseThrow());
      end.path("later_blocks")
          .forEach(
              later ->
                  driver.record(
                      new Event.BlockShown(
                          founder,
                          old,
                          Hash.ofHex(later.path("hash").asString("")),
                          Optional.empty())));
      Hash last = Hash.ofHex(end.path("hash").asString(""));
      if (driver.chains().height(old) < end.path("height").asLong(0)) {
        Optional<Block> body =
            reports.stream()
                .flatMap(RelaunchSteps::readReportedBlocks)
                .filter(block -> block.hash().equals(last))
                .findFirst();
        driver.record(new Event.BlockShown(founder, old, last, body));
      }
    }
  }

  private static Stream<Block> readReportedBlocks(Path report) {
    try {
      return InputFile.read(report, StopReport.CODEC).chains().stream()
          .flatMap(end -> end.blocks().stream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
