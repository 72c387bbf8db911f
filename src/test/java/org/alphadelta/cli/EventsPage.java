package org.alphadelta.cli;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.node.api.json.EventApi.GapEventJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;
import tools.jackson.databind.PropertyNamingStrategies;

/** Generates the part of docs/reference/events.md that lists the topics and their fields. */
final class EventsPage {
  private static final String HEADING = "## Topics\n";

  private EventsPage() {}

  /** Returns the page with everything after its introduction generated anew. */
  static String of(String present) {
    StringBuilder page =
        new StringBuilder(present.substring(0, present.indexOf(HEADING)) + HEADING);
    page.append(
        """

        This part is generated from the code. `/openapi.json` has the same schemas. Times are in milliseconds since 1970.
        """);
    for (Topic topic : Topic.values()) {
      section(page, topic.label(), topic.meaning(), topic.data());
    }
    section(
        page, "gap", "Not a topic: the node can no longer send some events.", GapEventJson.class);
    return page.toString();
  }

  private static void section(StringBuilder page, String name, String meaning, Class<?> data) {
    page.append("\n### %s\n\n%s Schema: %s.\n\n".formatted(name, meaning, type(data)));
    page.append("| field | type | meaning |\n|---|---|---|\n");
    for (RecordComponent field : data.getRecordComponents()) {
      page.append(
          "| `%s` | %s | %s |\n"
              .formatted(
                  PropertyNamingStrategies.SNAKE_CASE.nameForField(null, null, field.getName()),
                  field.getAccessor().isAnnotationPresent(Json.Numeric.class)
                      ? "number"
                      : type(field.getGenericType()),
                  field.getAccessor().getAnnotation(JsonPropertyDescription.class).value()));
    }
  }

  private static String type(Type type) {
    if (type instanceof ParameterizedType generic) {
      String inner = type(generic.getActualTypeArguments()[0]);
      return generic.getRawType() == Optional.class ? inner + ", optional" : "list of " + inner;
    }
    Class<?> plain = (Class<?>) type;
    return switch (plain.getSimpleName()) {
      case "long" -> "decimal string";
      case "PairJson" -> "ChainPair";
      case "int" -> "number";
      case "Hash", "PublicKey", "Bytes" -> "hexadecimal string";
      case "String", "Address", "boolean" -> plain.getSimpleName().toLowerCase(Locale.ROOT);
      case String name -> plain.isEnum() ? "string" : name.replace("Json", "");
    };
  }
}
