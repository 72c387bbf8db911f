package org.alphadelta.swap.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.WatchOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.swap.ChainSwap;
import org.alphadelta.swap.ChainSwapEvent;
import org.alphadelta.swap.ChainSwapState;
import org.alphadelta.swap.Obstacle;
import org.alphadelta.swap.Upgrade;
import org.alphadelta.swap.UpgradeStatusText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The read-only subcommands of {@code adn upgrade}. */
final class UpgradeQueryCommands {
  private static final JsonMapper JSON = new JsonMapper();

  private UpgradeQueryCommands() {}

  @Command(
      name = "status",
      description = "Show the progress of the newest upgrade.",
      footer = {
        "Examples:",
        "  adn upgrade status --home node1",
        "  adn upgrade status --node http://127.0.0.1:4180 -o json",
        ""
      })
  static final class Show extends AdnCommand {
    private final CliContext context;

    @Mixin private final JournalSourceOption where = new JournalSourceOption();

    Show(CliContext context) {
      super(context.shell());
      this.context = context;
    }

    @Override
    protected int run() throws IOException, ConfigException {
      JsonNode json = upgrades(where.journal(context), context.codecs());
      print(text(json), json);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "watch",
      description = "Print each step of the newest upgrade until it is done.",
      footer = {"Examples:", "  adn upgrade watch --home node1", ""})
  static final class Watch extends AdnCommand {
    private final CliContext context;

    @Mixin private final JournalSourceOption where = new JournalSourceOption();

    @Mixin private final WatchOption watch = new WatchOption();

    Watch(CliContext context) {
      super(context.shell());
      this.context = context;
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      SwapJournal journal = where.journal(context);
      if (journal.node().isEmpty()) {
        throw new OperatorError(
            ExitCode.UNREACHABLE,
            "node unreachable: the node is stopped. Start it, or use 'adn upgrade status'.");
      }
      watch.until(
          Watch::isDone,
          () -> upgrades(journal, context.codecs()),
          UpgradeQueryCommands::text,
          this::print);
      return ExitCode.DONE;
    }

    private static boolean isDone(JsonNode json) {
      String step = json.path("upgrades").path(0).path("step").asText();
      return step.equals(UpgradeStep.COMPLETED.label())
          || step.equals(UpgradeStep.HANDED_OVER.label());
    }
  }

  @Command(
      name = "history",
      description = "List every step of this node's upgrades from its journal.",
      footer = {"Examples:", "  adn upgrade history --home node1", ""})
  static final class History extends AdnCommand {
    private final CliContext context;

    @Mixin private final JournalSourceOption where = new JournalSourceOption();

    History(CliContext context) {
      super(context.shell());
      this.context = context;
    }

    @Override
    protected int run() throws IOException, ConfigException {
      List<String> lines = new ArrayList<>();
      ObjectNode json = JSON.createObjectNode();
      ArrayNode events = json.putArray("events");
      for (JournalRecord record : where.journal(context).records(ChainSwap.STREAM)) {
        String sentence =
            switch (context.codecs().read(record)) {
              case EventReading.Known known -> known.sentence();
              case EventReading.Unknown unknown ->
                  "this build does not know the event type " + unknown.manifest();
              case EventReading.Malformed malformed ->
                  "malformed event " + malformed.manifest() + ": " + malformed.why();
            };
        String time = Instant.ofEpochMilli(record.timeMillis()).toString();
        lines.add(String.format(Locale.ROOT, "%4d  %-24s  %s", record.sequence(), time, sentence));
        events
            .addObject()
            .put("sequence", String.valueOf(record.sequence()))
            .put("manifest", record.manifest())
            .put("time", time)
            .put("sentence", sentence);
      }
      print(lines.isEmpty() ? List.of("no upgrade so far") : lines, json);
      return ExitCode.DONE;
    }
  }

  /**
   * Returns the node's response to {@code /v1/upgrades}, or builds the same document from the
   * journal.
   */
  private static JsonNode upgrades(SwapJournal journal, EventCodecs codecs) {
    if (journal instanceof SwapJournal.OfNode(NodeHttpClient node)) {
      return node.get("/v1/upgrades");
    }
    ChainSwapState state = ChainSwapState.EMPTY;
    for (JournalRecord record : journal.records(ChainSwap.STREAM)) {
      if (codecs.read(record) instanceof EventReading.Known known
          && known.event() instanceof ChainSwapEvent event) {
        state = state.after(event);
      }
    }
    ObjectNode json = JSON.createObjectNode();
    ArrayNode upgrades = json.putArray("upgrades");
    Stream.concat(state.shown().stream(), state.known().stream())
        .distinct()
        .forEach(upgrade -> upgrades.add(json(upgrade)));
    return json;
  }

  private static ObjectNode json(Upgrade upgrade) {
    GenesisPairId target = upgrade.target();
    ObjectNode json = JSON.createObjectNode();
    json.put("proposal_id", upgrade.proposal().hex());
    json.put("step", upgrade.label());
    json.putObject("target")
        .put("network", target.network().label())
        .put("generation", target.generation())
        .put("alpha", target.alpha().hex())
        .put("delta", target.delta().hex())
        .put("name", target.directory());
    json.put("blocked", upgrade.obstacle().map(Obstacle::sentence).orElse(null));
    json.put("sentence", UpgradeStatusText.of(upgrade));
    return json;
  }

  private static List<String> text(JsonNode json) {
    List<String> lines = new ArrayList<>();
    for (JsonNode upgrade : json.path("upgrades")) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.add("proposal  " + upgrade.path("proposal_id").asText());
      lines.add("target    " + upgrade.path("target").path("name").asText("none"));
      lines.add("step      " + upgrade.path("step").asText());
      lines.add("          " + upgrade.path("sentence").asText());
    }
    return lines.isEmpty() ? List.of("no upgrade so far") : lines;
  }
}
