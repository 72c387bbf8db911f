package org.alphadelta.harness.simulator;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that simulated code calls in place of a member of another class.
 *
 * <p>The method has the member's name, parameters and result. For an instance method, the receiver
 * comes first and is named {@code self}. A static field is like a static method without parameters.
 * A method that takes only {@code Object...} also replaces the overloads that take two or more
 * objects.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Replaces {
  String CONSTRUCTOR = "<init>";

  /** The class that has the member. Calls through its subclasses are replaced too. */
  Class<?> value();

  /** The member's name, if it is not that of the replacing method. */
  String name() default "";
}
