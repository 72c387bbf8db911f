package org.alphadelta.node.api.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.base.CaseFormat;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/**
 * A record in a place where several kinds of record can stand. The key {@code type} precedes the
 * record's own keys, because generated clients cannot tell the kinds apart by those.
 */
public record Tagged(String type, @JsonUnwrapped Record value) {
  public static Tagged of(Record value) {
    return new Tagged(typeOf(value.getClass()), value);
  }

  /** Returns the tag of a record type, such as {@code chain_id} for {@code ChainIdJson}. */
  public static String typeOf(Class<?> type) {
    return CaseFormat.UPPER_CAMEL.to(
        CaseFormat.LOWER_UNDERSCORE, type.getSimpleName().replace("Json", ""));
  }

  /** Tags the value of a field. */
  static final class TagSerializer extends ValueSerializer<Record> {
    @Override
    public void serialize(Record value, JsonGenerator out, SerializationContext context) {
      context.writeValue(out, of(value));
    }
  }
}
