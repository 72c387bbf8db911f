package org.alphadelta.core.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a record component its protobuf field number. The component's type decides its encoding:
 *
 * <ul>
 *   <li>Numbers, booleans, strings, bytes, hashes, keys and signatures are the scalars of {@link
 *       FieldType}.
 *   <li>A record with field numbers is a nested message.
 *   <li>Any other type declares a constant: a {@link Codec} named {@code CODEC} for a nested
 *       message, a {@link FieldType} named {@code TYPE} for a scalar, or a {@link Family} named
 *       {@code FAMILY} for a {@code oneof}.
 *   <li>An {@code Optional} may be absent. A scalar in it must not be zero or empty, because the
 *       encoding omits such a value.
 *   <li>A {@code List} is a repeated field. Empty elements are written too.
 * </ul>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Field {
  /** The field number, or the first number of a {@code oneof}. A record's numbers must ascend. */
  int value();

  /** The maximum length of a list. Every list needs one. A byte string may have one, in bytes. */
  int max() default 0;

  /** The name in the published schema, if it is not the component's name in snake case. */
  String name() default "";
}
