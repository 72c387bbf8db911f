package org.alphadelta.core.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.alphadelta.core.UnsafeState;
import org.jspecify.annotations.Nullable;

/**
 * Calls an accessor or the canonical constructor of a record, and passes its exceptions on. A call
 * is linked when it is first made, because linking is slow and many types are only read or only
 * written.
 */
final class RecordCall<A, R> implements Function<A, R> {
  private interface Target {
    MethodHandle find(MethodHandles.Lookup lookup) throws ReflectiveOperationException;
  }

  private final Class<?> record;
  private final Target target;
  private volatile @Nullable MethodHandle linked;

  private RecordCall(Class<?> record, Target target) {
    this.record = record;
    this.target = target;
  }

  static <T, V> Function<T, V> accessor(RecordComponent component) {
    return new RecordCall<>(
        component.getDeclaringRecord(), lookup -> lookup.unreflect(component.getAccessor()));
  }

  /** The function takes all components, except those that {@code fixed} has by their position. */
  static <T> Function<Object[], T> constructor(Class<T> record, Map<Integer, Object> fixed) {
    return new RecordCall<>(
        record,
        lookup -> {
          List<Class<?>> types = new ArrayList<>();
          for (RecordComponent component : record.getRecordComponents()) {
            types.add(component.getType());
          }
          MethodHandle make =
              lookup.findConstructor(record, MethodType.methodType(void.class, types));
          for (int position = types.size() - 1; position >= 0; position--) {
            if (fixed.containsKey(position)) {
              make = MethodHandles.insertArguments(make, position, fixed.get(position));
            }
          }
          return make.asSpreader(Object[].class, make.type().parameterCount());
        });
  }

  @Override
  @SuppressWarnings("unchecked")
  public R apply(A argument) {
    MethodHandle handle = linked;
    try {
      return (R) (handle == null ? resolveMethodHandle() : handle).invokeExact(argument);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UnsafeState("cannot call " + record.getName(), e);
    }
  }

  private MethodHandle resolveMethodHandle() throws ReflectiveOperationException {
    MethodHandle handle =
        target
            .find(MethodHandles.privateLookupIn(record, MethodHandles.lookup()))
            .asType(MethodType.genericMethodType(1));
    linked = handle;
    return handle;
  }
}
