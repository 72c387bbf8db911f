package org.alphadelta.chaos.scenario;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * The operations that adn itself has. Their classes belong to the runner, on which neither this
 * package nor the checker or the explorer may depend. So the runner offers its list, {@code
 * chaos/operations/BuiltInOperations}, as a service.
 */
public interface OperationList {
  /**
   * @param weight how often the explorer draws the operation, relative to the others
   */
  record Weighted(OperationType type, int weight) {}

  List<Weighted> all();

  static List<Weighted> builtIn() {
    return Loaded.ALL;
  }

  /**
   * @throws NoSuchElementException if adn has no operation of one of these names
   */
  static List<OperationType> named(String... names) {
    return Stream.of(names)
        .map(name -> Optional.ofNullable(Loaded.BY_NAME.get(name)).orElseThrow())
        .toList();
  }

  /** Loads the list on its first use. */
  final class Loaded {
    private static final List<Weighted> ALL =
        ServiceLoader.load(OperationList.class, OperationList.class.getClassLoader())
            .findFirst()
            .orElseThrow()
            .all();

    private static final Map<String, OperationType> BY_NAME =
        Maps.uniqueIndex(Lists.transform(ALL, Weighted::type), type -> type.entry().name());

    private Loaded() {}
  }
}
