package org.alphadelta.harness.simulator;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Hash tables that keep the order of insertion. The order of the JDK's own differs between JVMs,
 * because of identity hashes and a salt.
 */
public final class OrderCalls {
  private OrderCalls() {}

  @Replaces(value = HashMap.class, name = Replaces.CONSTRUCTOR)
  public static <K, V> HashMap<K, V> newMap() {
    return new LinkedHashMap<>();
  }

  @Replaces(value = HashMap.class, name = Replaces.CONSTRUCTOR)
  public static <K, V> HashMap<K, V> newMap(int capacity) {
    return new LinkedHashMap<>(capacity);
  }

  @Replaces(value = HashMap.class, name = Replaces.CONSTRUCTOR)
  public static <K, V> HashMap<K, V> newMap(Map<K, V> entries) {
    return new LinkedHashMap<>(entries);
  }

  @Replaces(value = HashSet.class, name = Replaces.CONSTRUCTOR)
  public static <T> HashSet<T> newSet() {
    return new LinkedHashSet<>();
  }

  @Replaces(value = HashSet.class, name = Replaces.CONSTRUCTOR)
  public static <T> HashSet<T> newSet(int capacity) {
    return new LinkedHashSet<>(capacity);
  }

  @Replaces(value = HashSet.class, name = Replaces.CONSTRUCTOR)
  public static <T> HashSet<T> newSet(Collection<T> elements) {
    return new LinkedHashSet<>(elements);
  }

  @Replaces(value = Set.class, name = "of")
  public static Set<Object> setOf(Object... elements) {
    Set<Object> set = ImmutableSet.copyOf(elements);
    checkArgument(set.size() == elements.length, "duplicate element");
    return set;
  }

  @Replaces(Set.class)
  public static <T> Set<T> copyOf(Collection<T> elements) {
    return ImmutableSet.copyOf(elements);
  }

  @Replaces(value = Map.class, name = "of")
  public static Map<Object, Object> mapOf(Object... keysAndValues) {
    ImmutableMap.Builder<Object, Object> map = ImmutableMap.builder();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map.put(keysAndValues[i], keysAndValues[i + 1]);
    }
    return map.buildOrThrow();
  }

  @Replaces(Map.class)
  public static <K, V> Map<K, V> ofEntries(Map.Entry<K, V>[] entries) {
    return ImmutableMap.copyOf(Arrays.asList(entries));
  }

  @Replaces(Map.class)
  public static <K, V> Map<K, V> copyOf(Map<K, V> entries) {
    return ImmutableMap.copyOf(entries);
  }

  @Replaces(Collectors.class)
  public static <T> Collector<T, ?, Set<T>> toSet() {
    return Collectors.toCollection(LinkedHashSet::new);
  }

  @Replaces(Collectors.class)
  public static <T> Collector<T, ?, ImmutableSet<T>> toUnmodifiableSet() {
    return ImmutableSet.toImmutableSet();
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
      Function<T, K> key, Function<T, V> value) {
    return toMap(
        key,
        value,
        (one, other) -> {
          throw new IllegalStateException("Duplicate key");
        });
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
      Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
    return Collectors.toMap(key, value, merge, LinkedHashMap::new);
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, ImmutableMap<K, V>> toUnmodifiableMap(
      Function<T, K> key, Function<T, V> value) {
    return ImmutableMap.toImmutableMap(key, value);
  }

  @Replaces(Collectors.class)
  public static <T, K> Collector<T, ?, Map<K, List<T>>> groupingBy(Function<T, K> key) {
    return groupingBy(key, Collectors.toList());
  }

  @Replaces(Collectors.class)
  public static <T, K, V> Collector<T, ?, Map<K, V>> groupingBy(
      Function<T, K> key, Collector<T, ?, V> values) {
    return Collectors.groupingBy(key, LinkedHashMap::new, values);
  }

  /**
   * Ends the constructor of every enum. Concurrent tables keep no order of insertion, and some have
   * keys that hold an enum.
   */
  public static void hashByName(Enum<?> constant) throws ReflectiveOperationException {
    var hash = Enum.class.getDeclaredField("hash");
    hash.setAccessible(true);
    hash.setInt(constant, constant.name().hashCode() | 1);
  }
}
