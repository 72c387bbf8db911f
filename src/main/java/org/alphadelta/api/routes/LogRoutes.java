package org.alphadelta.api.routes;

import java.util.List;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.LogApi.LogLevelJson;
import org.alphadelta.api.json.LogApi.LogLevelsJson;
import org.alphadelta.log.LogLevels;

/**
 * The admin routes that read and change log levels. They need no actor, so they work on a stuck
 * node.
 */
record LogRoutes(LogLevels levels) {
  static final String SET = "setLogLevel";
  private static final String PATH = "/v1/admin/log/levels";
  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 1024);

  List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(PATH, "List the log levels", call -> Answer.ok(all()))
            .named("listLogLevels", LogLevelsJson.class),
        HttpOperation.post(PATH, "Set a log level until the node's process exits", SMALL, this::set)
            .named(SET, LogLevelsJson.class)
            .accepting(LogLevelJson.class));
  }

  private Answer set(Call call) {
    LogLevelJson wanted = call.json(LogLevelJson.class);
    if (!LogLevels.LEVELS.contains(wanted.level())) {
      return Problem.malformed(
              "level", wanted.level(), "one of " + String.join(", ", LogLevels.LEVELS))
          .answer();
    }
    return levels.set(wanted.logger(), wanted.level())
        ? Answer.accepted(all())
        : Problem.malformed(
                "logger",
                wanted.logger(),
                "adn, an area or a code of docs/reference/log-codes.md, or a library's logger")
            .answer();
  }

  private LogLevelsJson all() {
    return new LogLevelsJson(
        Json.list(levels.all().entrySet(), at -> new LogLevelJson(at.getKey(), at.getValue())));
  }
}
