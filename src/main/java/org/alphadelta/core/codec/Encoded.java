package org.alphadelta.core.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Overrides the name or the size limit that {@link Codec#of(Class)} derives for a record. On a
 * sealed interface, it applies to the nested records that have no such annotation.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Encoded {

  /**
   * The name in rejections, in lower-case words. In camel case, it names the message in the
   * published schema. The default is the record's name.
   */
  String name() default "";

  /**
   * The size limit of an encoded value, in bytes. The default is {@link Codec#SMALL_BYTES} plus the
   * {@link Field#max} of each byte string.
   */
  int maxBytes() default 0;
}
