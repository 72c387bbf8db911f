package org.alphadelta.cli.debug;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.log.LogLevels;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.LogApi.LogLevelJson;
import org.alphadelta.node.api.json.LogApi.LogLevelsJson;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.client.NodeHttpClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code adn debug log-level}: controls the log of a running node on this machine. */
@Command(
    name = "log-level",
    description = {
      "Show the log levels of a running node, or change one.",
      "A change lasts until the node's process exits."
    },
    footer = {
      "  adn debug log-level --home node1",
      "  adn debug log-level debug --home node1",
      "  adn debug log-level peer.untrusted-connected off --home node1"
    })
final class LogLevelCommand extends AdnCommand {
  private static final String PATH = "/v1/admin/log/levels";

  @Mixin private final HomeOption home = new HomeOption();

  @Parameters(
      arity = "0..2",
      paramLabel = "[[LOGGER] LEVEL]",
      hideParamSyntax = true,
      description = {
        "LOGGER is adn (default: all of the node's own lines), an area such as peer, a code such as peer.slow, or a library's logger such as akka, which gets at most info.",
        "LEVEL is debug, info, warn, error, off, or inherit to follow the parent logger."
      })
  private List<String> words = new ArrayList<>();

  @Override
  protected int run() throws IOException {
    JsonNode answer = words.isEmpty() ? adminClient().get(PATH) : setLevel();
    Table table = new Table();
    Json.read(answer, LogLevelsJson.class)
        .levels()
        .forEach(one -> table.row(one.level(), one.logger()));
    print(table, answer);
    return ExitCode.DONE;
  }

  private JsonNode setLevel() throws IOException {
    String level = words.getLast().toLowerCase(Locale.ROOT);
    if (!LogLevels.LEVELS.contains(level)) {
      throw OperatorError.usage(
          lenientFormat(
              "'%s' is not a log level. Use one of %s.",
              words.getLast(), String.join(", ", LogLevels.LEVELS)));
    }
    String logger = words.size() == 2 ? words.getFirst() : LogLevels.NODE;
    return adminClient().post(PATH, new LogLevelJson(logger, level));
  }

  private NodeHttpClient adminClient() throws IOException {
    return AdminAccess.adminClient(home.path(), shell());
  }
}
