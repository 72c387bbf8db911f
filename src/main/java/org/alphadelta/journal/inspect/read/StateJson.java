package org.alphadelta.journal.inspect.read;

import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.HashChain;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Streams the state of an event-sourced actor as JSON, field by field. Values with canonical bytes
 * are rendered by {@link EventJson}. Two processes of the same version write the same text after
 * the same events.
 */
public final class StateJson {
  private static final JsonMapper JSON = new JsonMapper();

  private StateJson() {}

  /**
   * Hashes an event-sourced actor's state together with {@code position}, which identifies the last
   * journal record applied to that state. Two hashes can be compared only if the same version of
   * adn computed them.
   */
  public static Hash hash(HashChain position, Object state) {
    HashedText text = new HashedText();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      write(state, out);
    }
    return Sha256.tagged("adn/journal-state", position.canonical(), text.hash.finish().bytes());
  }

  /**
   * Returns a state as a tree. {@link #hash} does without one, because a node has little memory.
   */
  public static JsonNode of(Object state) {
    try (TokenBuffer tokens = TokenBuffer.forGeneration()) {
      write(state, tokens);
      return JSON.readTree(tokens);
    }
  }

  private static void write(Object value, JsonGenerator out) {
    switch (value) {
      case Canonical canonical -> out.writeTree(EventJson.of(canonical));
      case Enum<?> member -> out.writeTree(EventJson.of(member));
      case Optional<?> optional when optional.isPresent() -> write(optional.get(), out);
      case Optional<?> optional -> out.writeNull();
      case Map<?, ?> map -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          out.writeName(toFieldName(entry.getKey()));
          write(entry.getValue(), out);
        }
        out.writeEndObject();
      }
      case Iterable<?> list -> {
        out.writeStartArray();
        for (Object element : list) {
          write(element, out);
        }
        out.writeEndArray();
      }
      case Bytes bytes -> out.writeTree(EventJson.of(bytes));
      case Object other when other.getClass().getName().startsWith("org.alphadelta.") ->
          writeFields(other, out);
      default -> out.writeTree(EventJson.of(value));
    }
  }

  /**
   * Renders a map key as a JSON field name. A key that is not a simple value becomes its JSON text.
   */
  private static String toFieldName(Object key) {
    JsonNode node = of(key);
    return node.asStringOpt().orElseGet(node::toString);
  }

  /** Writes an object's fields. An object with a single field is written as that field's value. */
  private static void writeFields(Object value, JsonGenerator out) {
    List<Field> fields =
        Arrays.stream(value.getClass().getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .toList();
    if (fields.size() == 1) {
      write(fieldValue(value, fields.getFirst()), out);
      return;
    }
    out.writeStartObject();
    for (Field field : fields) {
      out.writeName(field.getName());
      write(fieldValue(value, field), out);
    }
    out.writeEndObject();
  }

  private static Object fieldValue(Object value, Field field) {
    try {
      field.setAccessible(true);
      return field.get(value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read the field " + field, e);
    }
  }

  /** Hashes bytes without keeping them. */
  private static final class HashedText extends OutputStream {
    private final Sha256.Running hash = new Sha256.Running();

    @Override
    public void write(int next) {
      hash.add(Bytes.of((byte) next));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      hash.add(Bytes.copyOfRange(bytes, offset, offset + length));
    }
  }
}
