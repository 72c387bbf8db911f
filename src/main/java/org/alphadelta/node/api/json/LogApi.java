package org.alphadelta.node.api.json;

import java.util.List;

/** The log levels of a running node, on the admin port. */
public interface LogApi {
  /**
   * A logger and its level. As a request, it sets that level.
   *
   * @param logger {@code adn} for all of the node's own lines, an area, a code, or a library's
   *     logger
   * @param level debug, info, warn, error or off; in a request also inherit
   */
  record LogLevelJson(String logger, String level) {}

  /** The level of {@code adn}, and of every logger that has a level of its own. */
  record LogLevelsJson(List<LogLevelJson> levels) {}
}
