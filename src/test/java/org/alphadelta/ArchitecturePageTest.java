package org.alphadelta;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitecturePageTest {
  private static final Path PAGE = Path.of("ARCHITECTURE.md");

  @Test
  void thePageAndItsWalkThroughsNameOnlyClassesThatExist() throws IOException {
    String classPath = "(?<=[` ])([a-z0-9]+/)+[A-Z]\\w+(?=[`}])";
    assertThat(matches(classPath, PAGE)).isNotEmpty().allMatch(ArchitecturePageTest::exists);
    for (String linked : matches("src/[\\w/]+/package-info\\.java", PAGE)) {
      assertThat(matches(classPath, Path.of(linked)))
          .as(linked)
          .allMatch(ArchitecturePageTest::exists);
    }
  }

  private static boolean exists(String name) {
    return Stream.of("main", "upgrade", "tools")
        .anyMatch(
            folder -> Files.exists(Path.of("src", folder, "java/org/alphadelta", name + ".java")));
  }

  private static List<String> matches(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
