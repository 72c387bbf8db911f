package org.alphadelta.cli.swap;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.OwnVotes;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.journal.EarlierUpgrades;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.api.json.NodeApi.UpgradesJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.node.swap.ChainSwap;
import org.alphadelta.node.swap.ChainSwapState;
import org.alphadelta.node.swap.Upgrade;
import org.alphadelta.node.swap.UpgradeStatusText;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RunningHandover;
import org.alphadelta.operator.client.Watch;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn upgrade status}: prints the step that each upgrade has reached. */
@Command(
    name = "status",
    description =
        "Show the progress of the newest upgrade. 'adn journal show succession' lists every step.",
    footer = {
      "  adn upgrade status --home node1",
      "  adn upgrade status --home node1 --watch",
      "  adn upgrade status --node http://127.0.0.1:4180 -o json"
    })
final class UpgradeStatusCommand extends AdnCommand {
  private static final int MAX_POLLS_IN_HANDOVER = 120;

  @Mixin private final NodeOption where = new NodeOption();

  @Option(names = "--watch", description = "Print each step until the upgrade is done.")
  private boolean watches;

  private Optional<HomeLayout> home = Optional.empty();

  /** Empty while the home's node is stopped. */
  private Optional<NodeHttpClient> node = Optional.empty();

  private boolean expectsHandover;

  /** Whether the last answer came from the build that the mainnet build is about to replace. */
  private boolean isLeaving;

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    home = where.home().map(HomeFiles::requireHome);
    if (watches) {
      watchUntilDone();
    } else {
      printOnce();
    }
    return ExitCode.DONE;
  }

  private void findNode() throws IOException, ConfigException {
    node.ifPresent(NodeHttpClient::shutdown); // A watch finds the node anew for each poll.
    node =
        home.isPresent()
            ? NodeOption.findRunningNode(home.get(), context())
            : Optional.of(where.publicClient(context()));
  }

  private Journal openJournal() throws IOException {
    return node.isPresent()
        ? Journal.ofNode(node.get())
        : Journal.ofHome(home.orElseThrow().root(), context());
  }

  /** A node without upgrades may lack the events that had them, which only its journal shows. */
  private Optional<UpgradesJson> askNode() {
    return node.map(running -> running.get("/v1/upgrades", UpgradesJson.class))
        .filter(json -> !json.upgrades().isEmpty());
  }

  private void printOnce() throws IOException, ConfigException {
    findNode();
    Optional<Journal> stopped = node.isEmpty() ? Optional.of(openJournal()) : Optional.empty();
    Supplier<Journal> journal = () -> stopped.orElseGet(() -> Journal.ofNode(node.orElseThrow()));
    UpgradesJson known = askNode().orElseGet(() -> readUpgrades(journal.get(), context().codecs()));
    Optional<String> behind = node.flatMap(UpgradeStatusCommand::describeIfLeftBehind);
    if (known.upgrades().isEmpty() && JournalHistory.replacesRetired(journal.get().source())) {
      behind.ifPresent(this::printNote);
      throw OperatorError.cannotTell(
          "This node's upgrades are unknown, because " + JournalHistory.RETIRED + ".");
    }
    printUpgrades(known, known.upgrades());
    if (behind.isPresent() || stopped.isPresent()) {
      describeUncountedVote(journal.get()).ifPresent(this::printNote);
    }
    behind.ifPresent(this::printNote);
  }

  private void watchUntilDone() throws IOException, ConfigException, InterruptedException {
    List<UpgradeJson> known = pollAcrossHandover().upgrades();
    List<Hash> awaited = node.map(UpgradeStatusCommand::fetchOpenProposals).orElse(List.of());
    for (Hash open : awaited) {
      boolean isKnown = known.stream().anyMatch(one -> one.proposalId().equals(open));
      printNote(
          "note: waiting for the decision on proposal "
              + open.brief()
              + (isKnown ? "." : ". Its steps appear below if this node follows it."));
    }
    Watch.pollAndPrintChanges(
        json -> node.isEmpty() || isDoneOrFail(json, awaited, node.get()),
        this::pollAcrossHandover,
        json -> formatUpgrades(newest(json), any -> Optional.empty()),
        json -> printUpgrades(json, newest(json)));
  }

  /** A node does not answer while it becomes the mainnet build, and may get another port. */
  private UpgradesJson pollAcrossHandover()
      throws IOException, ConfigException, InterruptedException {
    int failures = 0;
    for (boolean isFirst = true; ; isFirst = false) {
      try {
        return poll();
      } catch (OperatorError away) {
        boolean mayReturn =
            home.map(own -> isOnMainnet(own) && HomeLock.findHolder(own).isPresent())
                .orElse(expectsHandover);
        boolean waits = isHandingOver() || (mayReturn && ++failures <= MAX_POLLS_IN_HANDOVER);
        if (away.exitCode() != ExitCode.UNREACHABLE || !waits) {
          throw away;
        }
        if (isFirst) {
          printNote("note: waiting for the mainnet build to answer.");
        }
      }
      Thread.sleep(Watch.INTERVAL);
    }
  }

  private boolean isHandingOver() {
    return home.filter(RunningHandover::isUnderWay).isPresent();
  }

  private UpgradesJson poll() throws IOException, ConfigException {
    findNode();
    if (node.isEmpty() && (isHandingOver() || !isOnMainnet(home.orElseThrow()))) {
      throw new OperatorError(
          ExitCode.UNREACHABLE,
          "node unreachable: the node is stopped. Start it, or leave out --watch.");
    }
    Optional<UpgradesJson> answer = askNode();
    // An archive may hold such a home too, but it runs no upgrades, and so names none.
    isLeaving = answer.isPresent() && isHandingOver();
    UpgradesJson json =
        answer.isPresent() ? answer.get() : readUpgrades(openJournal(), context().codecs());
    expectsHandover =
        newest(json).stream()
            .flatMap(upgrade -> upgrade.target().stream())
            .anyMatch(target -> target.network() == MainnetHandover.TARGET);
    return json;
  }

  private static boolean isOnMainnet(HomeLayout home) {
    return MainnetHandover.findMainnetPair(new ReadOnlyDisk(), home).isPresent();
  }

  private static List<UpgradeJson> newest(UpgradesJson json) {
    return json.upgrades().stream().limit(1).toList();
  }

  private boolean isDoneOrFail(UpgradesJson json, List<Hash> awaited, NodeHttpClient running) {
    boolean isDone = isDone(json, running) && !isLeaving;
    // This comes second, because a rejection makes an earlier upgrade count as done.
    requireNotFailed(awaited, running);
    Optional<String> behind = describeIfLeftBehind(running);
    if (behind.isPresent()) {
      throw OperatorError.no(
          describeUncountedVote(Journal.ofNode(running)).map(vote -> vote + " ").orElse("")
              + behind.get());
    }
    return isDone;
  }

  private void printUpgrades(UpgradesJson json, List<UpgradeJson> shown) {
    print(
        formatUpgrades(
            shown, upgrade -> node.flatMap(running -> forecastActivation(running, upgrade))),
        json);
  }

  private static Optional<String> forecastActivation(NodeHttpClient node, UpgradeJson upgrade) {
    if (!upgrade.step().equals(UpgradeStep.PREFLIGHTED.label())) {
      return Optional.empty();
    }
    try {
      return node.getIfFound("/v1/proposals/" + upgrade.proposalId() + "/tally", TallyJson.class)
          .filter(tally -> tally.status() == ProposalStatus.OPEN)
          .map(
              tally ->
                  new ProposalLookup(node)
                      .fetchForecast(tally.height())
                      .format(tally.activationHeight()));
    } catch (OperatorError starting) {
      return Optional.empty();
    }
  }

  /** While a proposal is open or approved, a completed upgrade is an earlier one. */
  private static boolean isDone(UpgradesJson json, NodeHttpClient node) {
    String step = json.upgrades().isEmpty() ? "" : json.upgrades().getFirst().step();
    return step.equals(UpgradeStep.HANDED_OVER.label())
        || (step.equals(UpgradeStep.COMPLETED.label()) && !mayUpgrade(fetchProposals(node)));
  }

  /** Fails if the proposals have ended without an upgrade, and no rival is open or approved. */
  private static void requireNotFailed(List<Hash> awaited, NodeHttpClient node) {
    List<ProposalJson> all = awaited.isEmpty() ? List.of() : fetchProposals(node);
    List<Hash> listed =
        all.stream().map(ProposalJson::proposalId).filter(awaited::contains).toList();
    if (!mayUpgrade(all) && !listed.isEmpty()) {
      throw OperatorError.no(
          listed.stream().map(UpgradeStatusCommand::describeFailure).collect(joining(" ")));
    }
  }

  private static String describeFailure(Hash proposal) {
    return "Proposal "
        + proposal.brief()
        + " has ended without an upgrade. 'adn proposal show --votes "
        + proposal.brief()
        + "' says why.";
  }

  private static boolean mayUpgrade(List<ProposalJson> all) {
    return all.stream()
        .map(ProposalJson::status)
        .anyMatch(status -> status == ProposalStatus.OPEN || status == ProposalStatus.APPROVED);
  }

  /** Says what to do if the network has upgraded, and the node does not follow by itself. */
  private static Optional<String> describeIfLeftBehind(NodeHttpClient node) {
    for (ConditionJson condition : fetchConditions(node)) {
      if (condition.code().equals(ConditionCode.LEFT_BEHIND.label())
          || condition.code().equals(ConditionCode.STAYING_BEHIND.label())) {
        return Optional.of(condition.sentence() + ". " + condition.nextStep());
      }
    }
    return Optional.empty();
  }

  /** Says so if the newest approved proposal lacks the last vote that this validator cast. */
  private Optional<String> describeUncountedVote(Journal journal) {
    OwnVotes own = new OwnVotes();
    List<Hash> approved = new ArrayList<>();
    Timeline.of(
            journal.source(),
            List.of(
                Streams.GOVERNOR,
                Streams.RATIFIER,
                Streams.VALIDATORS,
                Streams.NODE,
                Streams.SUCCESSION))
        .forEachEvent(
            context().codecs(),
            (record, event) -> {
              own.onEvent(record, event);
              if (event instanceof RatifierEvent.ProposalApproved approval) {
                approved.addFirst(approval.proposal());
              }
            });
    return approved.stream()
        .findFirst()
        .filter(id -> own.findUncounted(id).isPresent())
        .flatMap(
            id ->
                own.describe(id)
                    .map(did -> "On proposal " + id.brief() + ", this validator " + did + "."));
  }

  private static List<ConditionJson> fetchConditions(NodeHttpClient node) {
    try {
      return node.get("/v1/node/status", StatusJson.class).conditions();
    } catch (OperatorError handingOver) {
      return List.of();
    }
  }

  private static List<Hash> fetchOpenProposals(NodeHttpClient node) {
    return fetchProposals(node).stream()
        .filter(one -> one.status() == ProposalStatus.OPEN)
        .map(ProposalJson::proposalId)
        .toList();
  }

  private static List<ProposalJson> fetchProposals(NodeHttpClient node) {
    try {
      return new ProposalLookup(node).fetchProposals("", 0, 0);
    } catch (OperatorError betweenChains) {
      return List.of();
    }
  }

  /** Builds from the journal what a node answers to {@code /v1/upgrades}. */
  private static UpgradesJson readUpgrades(Journal journal, EventCodecs codecs) {
    if (journal.lacksEarlier()) {
      throw OperatorError.cannotTell(
          "This node's upgrades are unknown, because " + JournalHistory.MISSING.what() + ".");
    }
    if (JournalHistory.hasEarlier(journal.source())) {
      return new UpgradesJson(
          EarlierUpgrades.describe(
              journal.readEvents(Streams.earlier(ChainSwap.STREAM), ChainSwapEvent.class, codecs)));
    }
    ChainSwapState state = ChainSwapState.EMPTY;
    for (ChainSwapEvent event :
        journal.readEvents(ChainSwap.STREAM, ChainSwapEvent.class, codecs)) {
      state = state.withEvent(event);
    }
    return new UpgradesJson(
        Stream.concat(state.upgradeForStatus().stream(), state.knownUpgrades().stream())
            .distinct()
            .map(UpgradeStatusCommand::toJson)
            .toList());
  }

  private static UpgradeJson toJson(Upgrade upgrade) {
    return new UpgradeJson(
        upgrade.proposal(),
        upgrade.label(),
        Optional.of(PairJson.of(upgrade.target())),
        upgrade.obstacle().map(Obstacle::sentence),
        upgrade.obstacle().map(Obstacle::code),
        UpgradeStatusText.describe(upgrade));
  }

  private static List<String> formatUpgrades(
      List<UpgradeJson> upgrades, Function<UpgradeJson, Optional<String>> activation) {
    Table table = new Table();
    for (UpgradeJson upgrade : upgrades) {
      table
          .row("")
          .row("proposal", upgrade.proposalId())
          .row("target", upgrade.target().map(PairJson::name).orElse("none"))
          .rowIfPresent("activation", activation.apply(upgrade))
          .row("step", upgrade.step())
          .row("", upgrade.sentence());
    }
    return upgrades.isEmpty()
        ? List.of("this node has taken part in no upgrade")
        : table.lines().stream().skip(1).toList();
  }
}
