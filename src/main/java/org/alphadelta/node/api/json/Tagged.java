package org.alphadelta.node.api.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.google.common.base.CaseFormat;
import java.io.IOException;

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
  static final class TagSerializer extends JsonSerializer<Record> {
    @Override
    public void serialize(Record value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      provider.defaultSerializeValue(of(value), out);
    }
  }
}
