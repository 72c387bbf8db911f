package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.ServiceLoader;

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
   * @throws NoSuchElementException if adn has no operation of this name
   */
  static OperationType named(String name) {
    return builtIn().stream()
        .map(Weighted::type)
        .filter(type -> type.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Loads the list on its first use. */
  final class Loaded {
    private static final List<Weighted> ALL =
        ServiceLoader.load(OperationList.class, OperationList.class.getClassLoader())
            .findFirst()
            .orElseThrow()
            .all();

    private Loaded() {}
  }
}
