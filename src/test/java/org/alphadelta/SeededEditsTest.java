package org.alphadelta;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded bugs run only in the full suite. This test notices at once that their code has moved. */
@NotInMainnetBuild
@Tag("campaign")
class SeededEditsTest {
  @ParameterizedTest
  @CsvSource({
    "SeededSearchBugsTest, chosen",
    "chaos.SeededNodeBugsTest, chosen",
    "chaos.search.SeededChangeBugs, values",
    "protocol.consensus.engine.SeededBugs, values"
  })
  void everyEditStillAppliesAndCompiles(String type, String method)
      throws ReflectiveOperationException {
    Method bugs = Class.forName("org.alphadelta." + type).getDeclaredMethod(method);
    bugs.setAccessible(true);
    List<List<SourceEdit>> builds = new ArrayList<>();
    for (Object bug : elements(bugs.invoke(null))) {
      List<SourceEdit> edits = Lists.newArrayList(Iterables.filter(parts(bug), SourceEdit.class));
      builds.stream()
          .filter(build -> applyTogether(Iterables.concat(build, edits)))
          .findFirst()
          .ifPresentOrElse(build -> build.addAll(edits), () -> builds.add(edits));
    }

    assertThat(Iterables.concat(builds)).isNotEmpty();
    assertThat(builds).allSatisfy(build -> assertThat(EditedProduct.of(build)).isNotNull());
  }

  /** Bugs share a run of the compiler, unless they edit the same text. */
  private static boolean applyTogether(Iterable<SourceEdit> edits) {
    Map<Class<?>, String> sources = new HashMap<>();
    try {
      for (SourceEdit edit : edits) {
        sources.put(
            edit.in(), edit.applied(sources.computeIfAbsent(edit.in(), SourceEdit::source)));
      }
      return true;
    } catch (IllegalStateException overlap) {
      return false;
    }
  }

  private static List<?> parts(Object bug) throws IllegalAccessException {
    if (bug instanceof Arguments row) {
      return List.of(row.get());
    }
    List<Object> parts = new ArrayList<>();
    for (Field field : bug.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      parts.addAll(elements(field.get(bug)));
    }
    return parts;
  }

  private static List<?> elements(Object value) {
    return switch (value) {
      case Stream<?> stream -> stream.toList();
      case Optional<?> optional -> optional.stream().toList();
      case List<?> list -> list;
      case Object[] array -> List.of(array);
      default -> List.of(value);
    };
  }
}
