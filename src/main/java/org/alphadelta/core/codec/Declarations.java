package org.alphadelta.core.codec;

import java.lang.reflect.RecordComponent;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;

/** Reads what a type declares about its encoding. */
final class Declarations {

  private static final ClassValue<Codec<?>> CODECS =
      new ClassValue<>() {
        @Override
        protected Codec<?> computeValue(Class<?> type) {
          return (Codec<?>)
              findConstant(type, "CODEC").orElseGet(() -> Codec.of(type.asSubclass(Record.class)));
        }
      };

  private Declarations() {}

  static Codec<?> codec(Class<?> type) {
    return CODECS.get(type);
  }

  /** Returns the value of the type's own static field with this name. */
  static Optional<Object> findConstant(Class<?> type, String name) {
    for (var field : type.getDeclaredFields()) {
      if (field.getName().equals(name)) {
        try {
          field.setAccessible(true);
          Object value = field.get(null);
          if (value == null) {
            throw new UnsafeState(field + " is part of a class initialization cycle");
          }
          return Optional.of(value);
        } catch (IllegalAccessException e) {
          throw new UnsafeState("cannot read " + field, e);
        }
      }
    }
    return Optional.empty();
  }

  static String name(Class<?> record) {
    Encoded own = record.getAnnotation(Encoded.class);
    return own == null || own.name().isEmpty()
        ? splitCamelCase(record.getSimpleName(), ' ')
        : own.name();
  }

  static int maxBytes(Class<?> record) {
    Encoded declared = record.getAnnotation(Encoded.class);
    Class<?> outer = record.getEnclosingClass();
    if (declared == null && outer != null && outer.isAssignableFrom(record)) {
      declared = outer.getAnnotation(Encoded.class);
    }
    if (declared != null && declared.maxBytes() > 0) {
      return declared.maxBytes();
    }
    int bytes = Codec.SMALL_BYTES;
    for (RecordComponent component : record.getRecordComponents()) {
      if (component.getType() == Bytes.class) {
        bytes += new NumberedComponent(component).max();
      }
    }
    return bytes;
  }

  /** Splits a name in camel case into lower-case words. */
  static String splitCamelCase(String camelCase, char separator) {
    StringBuilder words = new StringBuilder();
    for (char letter : camelCase.toCharArray()) {
      if (Character.isUpperCase(letter) && !words.isEmpty()) {
        words.append(separator);
      }
      words.append(Character.toLowerCase(letter));
    }
    return words.toString();
  }
}
