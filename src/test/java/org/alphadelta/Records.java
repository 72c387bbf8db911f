package org.alphadelta;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/** Copies of records in which one component is another. */
public final class Records {
  /** Reflection makes new components, and links their accessors again, for every question. */
  private static final ClassValue<List<RecordComponent>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          return List.of(type.getRecordComponents());
        }
      };

  private Records() {}

  /** Returns the components of a record class. */
  public static RecordComponent[] components(Class<?> type) {
    return COMPONENTS.get(type).toArray(RecordComponent[]::new);
  }

  /**
   * A copy of {@code original} whose {@code component} is {@code value}. What its constructor
   * throws is thrown here.
   */
  public static <R extends Record> R with(R original, String component, Object value) {
    @SuppressWarnings("unchecked")
    Class<R> type = (Class<R>) original.getClass();
    RecordComponent[] components = components(type);
    if (Arrays.stream(components).noneMatch(c -> c.getName().equals(component))) {
      throw new IllegalArgumentException(type + " has no component " + component);
    }
    try {
      Object[] values = new Object[components.length];
      for (int i = 0; i < values.length; i++) {
        values[i] =
            components[i].getName().equals(component)
                ? value
                : components[i].getAccessor().invoke(original);
      }
      Constructor<R> constructor =
          type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new));
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException refused
          ? refused
          : new IllegalArgumentException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("no " + type + " with " + component + " " + value, e);
    }
  }
}
