package org.alphadelta;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.consensus.SourceEdit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded bugs run only in the full suite. This test notices at once that their code has moved. */
@NotInMainnetBuild
@Tag("slow")
class SeededEditsTest {
  @ParameterizedTest
  @CsvSource({
    "SeededSearchBugsTest, chosen",
    "chaos.SeededNodeBugsTest, chosen",
    "chaos.search.SeededChangeBugs, values",
    "cluster.SeededDatabaseBugsTest, inTheSources",
    "cluster.SeededSeatBugsTest, chosen",
    "consensus.engine.SeededBugs, values"
  })
  void everyEditStillApplies(String type, String method) throws ReflectiveOperationException {
    Method bugs = Class.forName("org.alphadelta." + type).getDeclaredMethod(method);
    bugs.setAccessible(true);
    List<SourceEdit> edits = new ArrayList<>();
    for (Object bug : elements(bugs.invoke(null))) {
      Iterables.filter(parts(bug), SourceEdit.class).forEach(edits::add);
    }

    assertThat(edits)
        .isNotEmpty()
        .allSatisfy(edit -> assertThat(edit.applied(SourceEdit.source(edit.in()))).isNotEmpty());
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
