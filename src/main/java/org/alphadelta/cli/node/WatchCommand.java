package org.alphadelta.cli.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.client.EventReader;
import org.alphadelta.operator.client.NodeHttpClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn watch}: prints the events of {@code /v1/events}, one on each line. */
@Command(
    name = "watch",
    description =
        "Print a node's events as they happen, until interrupted. If the connection is lost, "
            + "reconnect and continue after the last event. With -o json, print one object on each line.",
    footer = {
      "  adn watch --home node1",
      "  adn watch --home node1 --topics proposal,vote,upgrade,condition",
      "  adn watch --node http://127.0.0.1:4180 --topics transaction -o json"
    })
public final class WatchCommand extends AdnCommand {
  private static final Duration RECONNECT_AFTER = Duration.ofSeconds(1);

  @Mixin private final NodeOption nodeOption = new NodeOption();

  @Option(
      names = "--topics",
      paramLabel = "TOPIC",
      split = ",",
      description = "Some of ${COMPLETION-CANDIDATES} (default: all but journal).")
  private List<Topic> topics = List.of();

  private String lastId = "";
  private boolean isConnected;

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    String path =
        "/v1/events?topics=" + selectedTopics().map(Topic::label).collect(Collectors.joining(","));
    while (true) {
      try {
        if (!printEventStream(nodeOption.publicClient(context()), path)) {
          return ExitCode.DONE;
        }
      } catch (OperatorError e) {
        // A node that has never answered is more likely a wrong address than a restart.
        if (lastId.isEmpty() || e.exitCode() != ExitCode.UNREACHABLE) {
          throw e;
        }
      }
      if (isConnected) {
        isConnected = false;
        printNote("The connection to the node is lost. Trying again every second.");
      }
      Thread.sleep(RECONNECT_AFTER);
    }
  }

  private Stream<Topic> selectedTopics() {
    return topics.isEmpty()
        ? Stream.of(Topic.values()).filter(topic -> topic != Topic.JOURNAL)
        : topics.stream();
  }

  /** Prints the events of one connection. Returns false if nobody reads the output any more. */
  private boolean printEventStream(NodeHttpClient node, String path) {
    try (EventReader events = node.openEventStream(path, lastId)) {
      while (true) {
        EventReader.Message message = events.next();
        if (!isConnected && !message.id().isEmpty()) {
          isConnected = true;
          printNote((lastId.isEmpty() ? "Watching " : "Reconnected to ") + node + ".");
        }
        if (!message.data().isEmpty()
            && !message.type().equals("position")
            && !printEvent(message)) {
          return false;
        }
        if (!message.id().isEmpty()) {
          lastId = message.id();
        }
      }
    } catch (IOException lost) {
      return true;
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.no(
          node + " sent a malformed event. Check that it is an adn node of this version.");
    } finally {
      node.shutdown();
    }
  }

  private boolean printEvent(EventReader.Message message) {
    ObjectNode data = Json.parse(message.data());
    if (format() == OutputFormat.JSON) {
      return printLine(data.objectNode().put("topic", message.type()).setAll(data).toString());
    }
    JsonNode millis = data.path(data.has("occurred_millis") ? "occurred_millis" : "time_millis");
    String time = millis.isNumber() ? Timeline.formatTime(millis.asLong(0)) : "";
    return printLine(
        String.format(
            Locale.ROOT,
            "%-24s  %-11s  %s",
            time,
            message.type(),
            data.path("sentence").asString("")));
  }
}
