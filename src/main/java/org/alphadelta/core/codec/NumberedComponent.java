package org.alphadelta.core.codec;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;

/** Finds the encoding of a record component, by the rules that {@link Field} lists. */
final class NumberedComponent {
  private static final Map<Class<?>, FieldType<?>> SCALARS =
      Map.ofEntries(
          Map.entry(long.class, FieldType.UINT64),
          Map.entry(Long.class, FieldType.UINT64),
          Map.entry(int.class, FieldType.UINT32),
          Map.entry(Integer.class, FieldType.UINT32),
          Map.entry(boolean.class, FieldType.BOOL),
          Map.entry(String.class, FieldType.TEXT),
          Map.entry(Bytes.class, FieldType.BYTES),
          Map.entry(Hash.class, FieldType.HASH),
          Map.entry(PublicKey.class, FieldType.PUBLIC_KEY),
          Map.entry(ValidatorId.class, FieldType.VALIDATOR_ID),
          Map.entry(Signature.class, FieldType.SIGNATURE),
          Map.entry(Cid.class, FieldType.CID));

  private static final List<String> CONSTANTS = List.of("CODEC", "TYPE", "FAMILY");

  private final RecordComponent component;
  private final Field field;

  NumberedComponent(RecordComponent component) {
    this.component = component;
    this.field = component.getAnnotation(Field.class);
    if (field == null) {
      throw mistake("needs a @Field number");
    }
    if (component.getType() == List.class ? field.max() <= 0 : field.max() != 0) {
      throw mistake("must have a max if it is a list, and only then");
    }
  }

  int number() {
    return field.value();
  }

  /** Returns the field with the encoding that the component's type implies. */
  <T> FieldCodec<T, ?> codec() {
    Class<?> type = component.getType();
    if (type == List.class) {
      return FieldCodec.list(number(), name(), field.max(), element(), accessor());
    }
    if (type == Optional.class) {
      return FieldCodec.optional(number(), name(), element(), accessor());
    }
    Object encoding = encodingOf(type);
    if (encoding instanceof Family<?> family) {
      if (family.first() != number()) {
        throw mistake("must have its family's first number, " + family.first());
      }
      return FieldCodec.oneOf(family, accessor());
    }
    return as(single(encoding));
  }

  /** Returns the field with the given encoding. */
  <T> FieldCodec<T, ?> as(FieldType<?> encoding) {
    return FieldCodec.of(number(), name(), encoding, accessor());
  }

  private <T, V> Function<T, V> accessor() {
    return RecordCall.accessor(component);
  }

  private FieldType<?> element() {
    if (component.getGenericType() instanceof ParameterizedType container
        && container.getActualTypeArguments()[0] instanceof Class<?> element) {
      return single(encodingOf(element));
    }
    throw mistake("must hold a type without type arguments");
  }

  private FieldType<?> single(Object encoding) {
    if (encoding instanceof FieldType<?> scalar) {
      return scalar;
    }
    if (encoding instanceof Codec<?> nested) {
      return FieldType.message(nested);
    }
    throw mistake("needs an initialized CODEC or TYPE, found " + encoding);
  }

  private Object encodingOf(Class<?> type) {
    FieldType<?> scalar = SCALARS.get(type);
    if (scalar != null) {
      return scalar;
    }
    var declared = type.getDeclaredFields();
    for (String name : CONSTANTS) {
      for (var constant : declared) {
        if (constant.getName().equals(name)) {
          try {
            constant.setAccessible(true);
            return constant.get(null);
          } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + constant, e);
          }
        }
      }
    }
    throw mistake("needs one of the constants " + CONSTANTS + " in " + type.getName());
  }

  private String name() {
    if (!field.name().isEmpty()) {
      return field.name();
    }
    StringBuilder snake = new StringBuilder();
    for (char letter : component.getName().toCharArray()) {
      if (Character.isUpperCase(letter)) {
        snake.append('_');
      }
      snake.append(Character.toLowerCase(letter));
    }
    return snake.toString();
  }

  private IllegalStateException mistake(String rule) {
    return new IllegalStateException(
        component.getDeclaringRecord().getName() + "." + component.getName() + " " + rule);
  }
}
