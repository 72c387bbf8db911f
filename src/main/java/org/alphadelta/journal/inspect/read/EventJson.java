package org.alphadelta.journal.inspect.read;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Credits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.protocol.governance.CastBallot;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a journal event as JSON, with one field per Java record component. Bytes, hashes, keys
 * and signatures are hexadecimal, 64-bit numbers are strings, and enums use their label. A record
 * that implements a sealed interface also gets a {@code type} field with its class name.
 */
public final class EventJson {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Caches the reflection results by type, because a journal can have millions of events. */
  private static final Map<Class<?>, Map<String, RecordComponent>> COMPONENTS =
      new ConcurrentHashMap<>();

  private static final Map<Class<?>, Boolean> IS_OF_A_FAMILY = new ConcurrentHashMap<>();

  private EventJson() {}

  public static JsonNode of(Object value) {
    return render(value, false);
  }

  /** Like {@link #of}, but 64-bit numbers are JSON numbers unless they are {@link Credits}. */
  static JsonNode renderWithNumericLongs(Object value) {
    return render(value, true);
  }

  private static JsonNode render(Object value, boolean hasNumbers) {
    return switch (value) {
      case Bytes bytes -> JSON.stringNode(bytes.hex());
      case Hash hash -> JSON.stringNode(hash.hex());
      case ValidatorId validator -> JSON.stringNode(validator.hex());
      case PublicKey key -> JSON.stringNode(key.hex());
      case Signature signature -> JSON.stringNode(signature.bytes().hex());
      case Cid cid -> JSON.stringNode(cid.toString());
      case Integer number -> JSON.numberNode(number);
      case Long number when hasNumbers -> JSON.numberNode(number);
      case Boolean truth -> JSON.booleanNode(truth);
      case Optional<?> optional ->
          optional.map(inner -> render(inner, hasNumbers)).orElse(JSON.nullNode());
      case Iterable<?> list -> renderArray(list, hasNumbers);
      case CastBallot cast ->
          renderRecord(cast, hasNumbers).without("changes"); // the journal does not record it
      case Record record -> renderRecord(record, hasNumbers);
      default -> JSON.stringNode(value.toString());
    };
  }

  private static ArrayNode renderArray(Iterable<?> list, boolean hasNumbers) {
    ArrayNode array = JSON.arrayNode();
    list.forEach(element -> array.add(render(element, hasNumbers)));
    return array;
  }

  private static ObjectNode renderRecord(Record value, boolean hasNumbers) {
    ObjectNode object = JSON.objectNode();
    Class<?> type = value.getClass();
    if (IS_OF_A_FAMILY.computeIfAbsent(
        type, member -> Stream.of(member.getInterfaces()).anyMatch(Class::isSealed))) {
      object.put("type", type.getSimpleName());
    }
    COMPONENTS
        .computeIfAbsent(type, EventJson::componentsByName)
        .forEach(
            (name, component) -> {
              boolean isCredits = component.isAnnotationPresent(Credits.class);
              object.set(name, render(componentValue(value, component), hasNumbers && !isCredits));
            });
    return object;
  }

  private static Map<String, RecordComponent> componentsByName(Class<?> type) {
    Map<String, RecordComponent> byName = new LinkedHashMap<>();
    for (RecordComponent component : type.getRecordComponents()) {
      byName.put(toSnakeCase(component.getName()), component);
    }
    return byName;
  }

  private static Object componentValue(Record value, RecordComponent component) {
    try {
      return component.getAccessor().invoke(value);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read the event component " + component, e);
    }
  }

  private static String toSnakeCase(String camel) {
    return camel.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
  }
}
