package org.alphadelta.cli;

import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets a command print the same JSON keys in every state, so that scripts need no special cases.
 */
public final class JsonShape {
  private JsonShape() {}

  /**
   * Returns an object with all keys of the record {@code shape}. The values come from {@code
   * parts}, which may add keys; a later part wins. The other values are null.
   */
  public static ObjectNode mergeWithNullDefaults(Class<? extends Record> shape, Object... parts) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    Json.keys(shape).forEach(json::putNull);
    for (Object part : parts) {
      json.setAll((ObjectNode) Json.toTree(part));
    }
    return json;
  }
}
