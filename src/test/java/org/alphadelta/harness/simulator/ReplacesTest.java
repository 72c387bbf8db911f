package org.alphadelta.harness.simulator;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplacesTest {
  /** After a rename, the simulator would otherwise run the real method without a word. */
  @Test
  void everyReplacedMethodOfTheProjectExists() {
    List<Method> replacements =
        ClassRewriter.TABLES.stream()
            .flatMap(table -> Stream.of(table.getDeclaredMethods()))
            .filter(ReplacesTest::replacesOwnMethod)
            .toList();

    assertThat(replacements).isNotEmpty();
    for (Method method : replacements) {
      Replaces mark = requireNonNull(method.getAnnotation(Replaces.class));
      assertThat(mark.value())
          .hasDeclaredMethods(mark.name().isEmpty() ? method.getName() : mark.name());
    }
  }

  private static boolean replacesOwnMethod(Method method) {
    Replaces mark = method.getAnnotation(Replaces.class);
    return mark != null
        && mark.value().getName().startsWith("org.alphadelta.")
        && !mark.name().equals(Replaces.CONSTRUCTOR);
  }
}
