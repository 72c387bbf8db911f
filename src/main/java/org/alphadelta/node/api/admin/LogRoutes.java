package org.alphadelta.node.api.admin;

import java.util.List;
import org.alphadelta.core.log.LogLevels;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.LogApi.LogLevelJson;
import org.alphadelta.node.api.json.LogApi.LogLevelsJson;

/**
 * The admin routes that read and change log levels. They need no actor, so they work on a stuck
 * node.
 */
record LogRoutes(LogLevels levels) {

  private static final String PATH = "/log/levels";
  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 1024);

  List<AdminRoute> routes() {
    return List.of(
        AdminRoute.readOnly(
            HttpOperation.get(
                    "/v1/admin" + PATH, "List the log levels", call -> Answer.ok(listLevels()))
                .withOperationId("listLogLevels", LogLevelsJson.class)),
        AdminRoute.change(
            Scope.OPERATE,
            AdminRoute.post(PATH, "Set a log level until the node's process exits", SMALL)
                .withOperationId("setLogLevel", LogLevelsJson.class)
                .withRequestType(LogLevelJson.class),
            this::parseLevel,
            (wanted, deadline) -> {
              levels.set(wanted.logger(), wanted.level());
              return Answer.accepted(listLevels());
            }));
  }

  private AdminCommand.SetLogLevel parseLevel(Call call) {
    LogLevelJson wanted = call.parseBody(LogLevelJson.class);
    if (!LogLevels.LEVELS.contains(wanted.level())) {
      throw Problem.malformed(
              "level", wanted.level(), "one of " + String.join(", ", LogLevels.LEVELS))
          .toException();
    }
    if (!levels.exists(wanted.logger())) {
      throw Problem.malformed(
              "logger",
              wanted.logger(),
              "adn, an area or a code of docs/reference/log-codes.md, or a library's logger")
          .toException();
    }
    return new AdminCommand.SetLogLevel(wanted.logger(), wanted.level());
  }

  private LogLevelsJson listLevels() {
    return new LogLevelsJson(
        Json.mapList(levels.all().entrySet(), at -> new LogLevelJson(at.getKey(), at.getValue())));
  }
}
