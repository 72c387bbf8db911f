package org.alphadelta.chaos.operations;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.FileDisk;

/** The operation {@code join}. */
final class JoinOperation extends OperationType implements Operation, Drawable {
  JoinOperation() {
    super(
        "join",
        "Starts a node that has only a pin file. It is an observer, unless an upgrade has listed it under 'newcomers'.",
        Parameter.required("node", Parameter.Type.WORD, "The name of the new node."),
        Parameter.optional(
                "pins",
                Parameter.Type.WORD,
                "The pin file: that of the first genesis (the default), of the latest, one with a recent block, or one that has only the latest governors. On mainnet, the first is that of mainnet.")
            .oneOf(List.of("first", "latest", "recent", "governors")),
        Parameter.optional(
            "peers",
            Parameter.Type.NODES,
            "The peers that it is given. The default is all validators and outsiders."),
        Parameter.optional("stays", Parameter.Type.FLAG, "Keeps it on the chains of its pin file."),
        Parameter.optional(
            "snapshot",
            Parameter.Type.FLAG,
            "Waits until all running validators offer a snapshot. The node must then start from one, so list it in 'network.pruned'."));
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(terms(given));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    boolean isListed = earlier.stream().anyMatch(one -> one.newcomers().contains(given.node()));
    return unless(
            !isListed || !given.flag("stays") || !terms(given).pins().equals("first"),
            given.node() + " is to be a validator of newer chains. Remove 'stays'.")
        .or(
            () ->
                unless(
                    !given.flag("snapshot") || first.deployment().pruned().contains(given.node()),
                    "Only a node that prunes takes a snapshot. Add "
                        + given.node()
                        + " to 'network.pruned'."));
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return given.flag("stays")
        ? now.afterArrival(given.node(), now.pinFilePairFor(terms(given)))
        : now.afterArrival(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return !now.places().containsKey(given.node())
        && !(now.isMember(given.node()) && given.flag("stays"));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.isHonest(given.node())
        && margin.hasPeerServingAllBlocks(
            given.node(), begin(given, margin.stage()).pairOf(given.node()));
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Stage now = drawing.now();
    String node =
        now.committee().members().stream()
            .filter(member -> !now.places().containsKey(member))
            .findFirst()
            .orElse(drawing.newNames(1).getFirst());
    return drawing.maybeSet(
        6,
        "stays",
        Arguments.ofNode(node)
            .with("pins", drawing.chooseWord("first", "first", "latest", "recent")));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    Request.Join join = terms(given);
    String node = join.node();
    Maintenance maintenance = operator.maintenance(node);
    if (join.stays()) {
      maintenance.addArchivePeers();
    }
    if (given.flag("snapshot")) {
      operator.stage().signing().forEach(validator -> awaitSnapshot(operator, validator));
    }
    maintenance.startNew(operator.stage().pinFilePairFor(join), obtainPins(operator, join));
    if (given.flag("snapshot")) {
      operator.driver().awaitNewBlocksOn(List.of(node));
      boolean hasOne =
          operator.run().readLog(node).contains(LogCode.GENESIS_SNAPSHOT_FETCHED.code());
      operator.check(
          node, "join.snapshot", hasOne, hasOne ? "" : "it took none of its peers' snapshots");
    }
    if (operator.stage().joinsBehind(join)) {
      operator.driver().awaitLeftBehind(node);
      maintenance.followUpgrade();
    }
  }

  private static Request.Join terms(Arguments given) {
    return new Request.Join(
        given.node(), given.text("pins").orElse("first"), given.list("peers"), given.flag("stays"));
  }

  private static void awaitSnapshot(Operator operator, String validator) {
    SnapshotFiles snapshots = new SnapshotFiles(new FileDisk(), operator.home(validator).layout());
    operator.await(
        validator,
        "a snapshot on " + validator,
        () -> snapshots.offered(operator.run().homes().pair(operator.stage().pair())).isPresent());
  }

  /** With such a pin file, only the attestations tell a joiner which genesis is the true one. */
  private static Path copyWithoutGenesis(Path pins, Path copy) {
    try {
      return Files.writeString(
          copy, Json.parse(Files.readString(pins)).without("genesis").toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path obtainPins(Operator operator, Request.Join join) {
    RunContext run = operator.run();
    OperatorDriver driver = operator.driver();
    PairName pair = driver.stage().pair();
    Path file = run.homes().node(join.node()).siblingPath("pins.json");
    if (join.pins().equals("governors")) {
      return copyWithoutGenesis(run.homes().pinFile(pair), file);
    }
    if (!join.pins().equals("recent")) {
      return run.homes().pinFile(driver.stage().pinFilePairFor(join));
    }
    if (driver.stage().running().stream()
        .noneMatch(node -> !node.equals(join.node()) && driver.pairOf(node) == pair)) {
      throw NotDone.mistake("No node runs that could give a recent pin. Start one first.");
    }
    driver.retryUntilSuccess(
        "a recent pin",
        () ->
            run.terminal()
                .type(
                    "genesis pin %s --pins %s --node %s",
                    file,
                    run.homes().pinFile(pair),
                    driver
                        .findRespondingHonestNodes(driver.pairOf(join.node()))
                        .limit(1)
                        .map(NodeHome::restUri)
                        .toList()));
    return file;
  }
}
