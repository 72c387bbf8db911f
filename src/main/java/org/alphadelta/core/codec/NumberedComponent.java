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
import org.alphadelta.core.UnsafeState;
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

  private final RecordComponent component;
  private final Field field;

  NumberedComponent(RecordComponent component) {
    this.component = component;
    this.field = component.getAnnotation(Field.class);
    if (field == null) {
      throw declarationError("needs a @Field number");
    }
    Class<?> type = component.getType();
    if (type == List.class ? max() <= 0 : max() != 0 && type != Bytes.class) {
      throw declarationError(
          "must have a max if it is a list, and may have one if it is a byte string");
    }
  }

  int max() {
    return field.max();
  }

  int number() {
    return field.value();
  }

  /** Returns the field with the encoding that the component's type implies. */
  <T> FieldCodec<T, ?> codec() {
    Class<?> type = component.getType();
    if (type == List.class) {
      return FieldCodec.list(number(), name(), max(), elementType(), accessor());
    }
    if (type == Optional.class) {
      return FieldCodec.optional(number(), name(), elementType(), accessor());
    }
    if (max() > 0) {
      return codecWith(
          FieldType.BYTES.as(
              read -> requireWithinMax(read, IllegalArgumentException::new),
              written -> requireWithinMax(written, UnsafeState::new)));
    }
    Object encoding = encodingOf(type);
    if (encoding instanceof Family<?> family) {
      if (family.firstNumber() != number()) {
        throw declarationError("must have its family's first number, " + family.firstNumber());
      }
      return FieldCodec.oneOf(family, accessor());
    }
    return codecWith(toFieldType(encoding));
  }

  /** Returns the field with the given encoding. */
  <T> FieldCodec<T, ?> codecWith(FieldType<?> encoding) {
    return FieldCodec.of(number(), name(), encoding, accessor());
  }

  private Bytes requireWithinMax(Bytes value, Function<String, RuntimeException> failure) {
    if (value.length() > max()) {
      throw failure.apply(
          name() + " may have at most " + max() + " bytes, found " + value.length());
    }
    return value;
  }

  private <T, V> Function<T, V> accessor() {
    return RecordCall.accessor(component);
  }

  private FieldType<?> elementType() {
    if (component.getGenericType() instanceof ParameterizedType container
        && container.getActualTypeArguments()[0] instanceof Class<?> element) {
      return toFieldType(encodingOf(element));
    }
    throw declarationError("must hold a type without type arguments");
  }

  private FieldType<?> toFieldType(Object encoding) {
    if (encoding instanceof FieldType<?> scalar) {
      return scalar;
    }
    if (encoding instanceof Codec<?> nested) {
      return FieldType.message(nested);
    }
    throw declarationError("cannot hold a oneof in a list or an Optional");
  }

  private Object encodingOf(Class<?> type) {
    FieldType<?> scalar = SCALARS.get(type);
    if (scalar != null) {
      return scalar;
    }
    return Declarations.findConstant(type, "TYPE")
        .or(() -> Declarations.findConstant(type, "FAMILY"))
        .or(() -> Declarations.findConstant(type, "CODEC"))
        .or(() -> type.isRecord() ? Optional.of(Codec.forType(type)) : Optional.empty())
        .orElseThrow(
            () -> declarationError("needs a record, or a type with a TYPE, FAMILY or CODEC"));
  }

  private String name() {
    return field.name().isEmpty()
        ? Declarations.splitCamelCase(component.getName(), '_')
        : field.name();
  }

  private UnsafeState declarationError(String rule) {
    return new UnsafeState(
        component.getDeclaringRecord().getName() + "." + component.getName() + " " + rule);
  }
}
