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
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.node.swap.ChainSwap;
import org.alphadelta.node.swap.ChainSwapState;
import org.alphadelta.node.swap.Upgrade;
import org.alphadelta.node.swap.UpgradeStatusText;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.Watch;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.storage.disk.HomeLayout;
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

  @Mixin private final NodeOption where = new NodeOption();

  @Option(names = "--watch", description = "Print each step until the upgrade is done.")
  private boolean watches;

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    Optional<HomeLayout> home = where.home().map(HomeFiles::requireHome);
    Optional<NodeHttpClient> node =
        home.isPresent()
            ? NodeOption.findRunningNode(home.get(), context())
            : Optional.of(where.publicClient(context()));
    Optional<Journal> stopped =
        node.isEmpty()
            ? Optional.of(Journal.ofHome(home.get().root(), context()))
            : Optional.empty();
    Supplier<Journal> journal = () -> stopped.orElseGet(() -> Journal.ofNode(node.orElseThrow()));
    // A node without upgrades may lack the events that had them, which only its journal shows.
    Supplier<UpgradesJson> upgrades =
        () ->
            node.map(running -> running.get("/v1/upgrades", UpgradesJson.class))
                .filter(json -> !json.upgrades().isEmpty())
                .orElseGet(() -> readUpgrades(journal.get(), context().codecs()));
    if (!watches) {
      UpgradesJson known = upgrades.get();
      Optional<String> behind = node.flatMap(UpgradeStatusCommand::describeIfLeftBehind);
      if (known.upgrades().isEmpty() && JournalHistory.replacesRetired(journal.get().source())) {
        behind.ifPresent(this::printNote);
        throw OperatorError.cannotTell(
            "This node's upgrades are unknown, because " + JournalHistory.RETIRED + ".");
      }
      printUpgrades(known, node);
      if (behind.isPresent() || stopped.isPresent()) {
        describeUncountedVote(journal.get()).ifPresent(this::printNote);
      }
      behind.ifPresent(this::printNote);
      return ExitCode.DONE;
    }
    if (node.isEmpty()) {
      throw new OperatorError(
          ExitCode.UNREACHABLE,
          "node unreachable: the node is stopped. Start it, or leave out --watch.");
    }
    List<Hash> awaited = fetchOpenProposals(node.get());
    awaited.forEach(
        open ->
            printNote(
                "note: waiting for the decision on proposal "
                    + open.brief()
                    + (upgrades.get().upgrades().stream()
                            .anyMatch(one -> one.proposalId().equals(open))
                        ? "."
                        : ". It appears below once a block holds this validator's Yes.")));
    Watch.pollAndPrintChanges(
        json -> {
          boolean isDone = isDone(json, node.get());
          // This comes second, because a rejection makes an earlier upgrade count as done.
          requireNotFailed(awaited, node.get());
          describeIfLeftBehind(node.get())
              .ifPresent(
                  behind -> {
                    throw OperatorError.no(
                        describeUncountedVote(journal.get()).map(vote -> vote + " ").orElse("")
                            + behind);
                  });
          return isDone;
        },
        upgrades::get,
        json -> formatUpgrades(json, any -> Optional.empty()),
        json -> printUpgrades(json, node));
    return ExitCode.DONE;
  }

  private void printUpgrades(UpgradesJson json, Optional<NodeHttpClient> node) {
    print(
        formatUpgrades(
            json, upgrade -> node.flatMap(running -> forecastActivation(running, upgrade))),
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
      UpgradesJson json, Function<UpgradeJson, Optional<String>> activation) {
    Table table = new Table();
    for (UpgradeJson upgrade : json.upgrades()) {
      table
          .row("")
          .row("proposal", upgrade.proposalId())
          .row("target", upgrade.target().map(PairJson::name).orElse("none"))
          .rowIfPresent("activation", activation.apply(upgrade))
          .row("step", upgrade.step())
          .row("", upgrade.sentence());
    }
    return json.upgrades().isEmpty()
        ? List.of("this node has taken part in no upgrade")
        : table.lines().stream().skip(1).toList();
  }
}
