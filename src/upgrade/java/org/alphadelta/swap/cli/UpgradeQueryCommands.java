package org.alphadelta.swap.cli;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.NodeApi.UpgradeJson;
import org.alphadelta.api.json.NodeApi.UpgradesJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.cli.client.WatchOption;
import org.alphadelta.cli.journal.Journal;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.swap.ChainSwap;
import org.alphadelta.swap.ChainSwapEvent;
import org.alphadelta.swap.ChainSwapState;
import org.alphadelta.swap.Obstacle;
import org.alphadelta.swap.Upgrade;
import org.alphadelta.swap.UpgradeStatusText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The read-only subcommands of {@code adn upgrade}. */
final class UpgradeQueryCommands {

  private UpgradeQueryCommands() {}

  @Command(
      name = "status",
      description = "Show the progress of the newest upgrade.",
      footer = {
        "  adn upgrade status --home node1",
        "  adn upgrade status --home node1 --watch",
        "  adn upgrade status --node http://127.0.0.1:4180 -o json"
      })
  static final class Show extends ContextCommand {

    @Mixin private final NodeOption where = new NodeOption();

    @Option(names = "--watch", description = "Print each step until the upgrade is done.")
    private boolean watches;

    @Mixin private final WatchOption watch = new WatchOption();

    Show(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      Optional<Home> home = where.home().map(HomeFiles::existing);
      Optional<NodeHttpClient> node =
          home.isPresent()
              ? NodeOption.ifRunning(home.get(), context)
              : Optional.of(where.publicPort(context));
      // A machine of a cluster may not be the one that upgrades, so its database knows better.
      boolean readsJournal =
          home.isPresent()
              && (node.isEmpty() || SharedRecords.shared(home.get(), context).isPresent());
      Optional<Journal> journal =
          readsJournal ? Optional.of(Journal.ofHome(home.get().root(), context)) : Optional.empty();
      Supplier<UpgradesJson> upgrades =
          () ->
              journal
                  .map(found -> upgrades(found, context.codecs()))
                  .orElseGet(() -> node.orElseThrow().get("/v1/upgrades", UpgradesJson.class));
      if (!watches) {
        UpgradesJson json = upgrades.get();
        print(text(json), json);
        return ExitCode.DONE;
      }
      if (node.isEmpty()) {
        throw new OperatorError(
            ExitCode.UNREACHABLE,
            "node unreachable: the node is stopped. Start it, or leave out --watch.");
      }
      watch.until(
          Show::isDone, upgrades::get, UpgradeQueryCommands::text, json -> print(text(json), json));
      return ExitCode.DONE;
    }

    private static boolean isDone(UpgradesJson json) {
      String step = json.upgrades().isEmpty() ? "" : json.upgrades().getFirst().step();
      return step.equals(UpgradeStep.COMPLETED.label())
          || step.equals(UpgradeStep.HANDED_OVER.label());
    }
  }

  @Command(
      name = "history",
      description = "List every step of this node's upgrades from its journal.",
      footer = "  adn upgrade history --home node1")
  static final class History extends ContextCommand {

    @Mixin private final NodeOption where = new NodeOption();

    History(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      List<String> lines = new ArrayList<>();
      record Event(long sequence, String manifest, String time, String sentence) {}
      List<Event> events = new ArrayList<>();
      Journal journal =
          where.home().isPresent()
              ? Journal.ofHome(where.home().get(), context)
              : Journal.ofNode(where.publicPort(context));
      for (JournalRecord record :
          Timeline.of(journal.source(), List.of(ChainSwap.STREAM)).records().toList()) {
        String sentence = context.codecs().sentence(record);
        String time = Instant.ofEpochMilli(record.timeMillis()).toString();
        lines.add(String.format(Locale.ROOT, "%4d  %-24s  %s", record.sequence(), time, sentence));
        events.add(new Event(record.sequence(), record.manifest(), time, sentence));
      }
      print(lines.isEmpty() ? List.of("no upgrade so far") : lines, Map.of("events", events));
      return ExitCode.DONE;
    }
  }

  /** Builds from the journal what a node answers to {@code /v1/upgrades}. */
  private static UpgradesJson upgrades(Journal journal, EventCodecs codecs) {
    ChainSwapState state = ChainSwapState.EMPTY;
    for (ChainSwapEvent event : journal.events(ChainSwap.STREAM, ChainSwapEvent.class, codecs)) {
      state = state.after(event);
    }
    return new UpgradesJson(
        Stream.concat(state.shown().stream(), state.known().stream())
            .distinct()
            .map(UpgradeQueryCommands::json)
            .toList());
  }

  private static UpgradeJson json(Upgrade upgrade) {
    return new UpgradeJson(
        upgrade.proposal(),
        upgrade.label(),
        Optional.of(PairJson.of(upgrade.target())),
        upgrade.obstacle().map(Obstacle::sentence),
        UpgradeStatusText.of(upgrade));
  }

  private static List<String> text(UpgradesJson json) {
    List<String> lines = new ArrayList<>();
    for (UpgradeJson upgrade : json.upgrades()) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.add("proposal  " + upgrade.proposalId());
      lines.add("target    " + upgrade.target().map(PairJson::name).orElse("none"));
      lines.add("step      " + upgrade.step());
      lines.add("          " + upgrade.sentence());
    }
    return lines.isEmpty() ? List.of("no upgrade so far") : lines;
  }
}
