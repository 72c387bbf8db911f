package org.alphadelta.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestTagsTest {
  /** Maven leaves these tests out by their tag, but runs them by their name. */
  @ParameterizedTest
  @ValueSource(strings = {"src/test/java", "src/upgrade-test/java"})
  void aTestThatIsTaggedHeapHasTheNameByWhichItRuns(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(folder))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
        if (Files.readString(file).contains("@Tag(\"heap\")")) {
          assertThat(file.toString()).endsWith("HeapTest.java");
        }
      }
    }
  }
}
