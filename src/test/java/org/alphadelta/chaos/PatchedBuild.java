package org.alphadelta.chaos;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** Compiles modified copies of the node's classes, so that a test can run a faulty build. */
final class PatchedBuild {
  private static final Path SOURCES = Path.of("src", "main", "java", "org", "alphadelta");

  private PatchedBuild() {}

  /**
   * Replaces {@code text} with {@code instead} in a copy of one source file, and compiles it into a
   * directory.
   */
  static Path compile(Path directory, String source, String text, String instead)
      throws IOException {
    String original = Files.readString(SOURCES.resolve(source));
    if (!original.contains(text)) {
      throw new IllegalStateException(source + ": found no '" + text + "' to replace");
    }
    Path classes = Files.createDirectories(directory.resolve("patched"));
    Path patched = directory.resolve(Path.of(source).getFileName());
    Files.writeString(patched, original.replace(text, instead));
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    String classPath = System.getProperty("java.class.path");
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                said,
                said,
                "-proc:none",
                "-nowarn",
                "-d",
                classes.toString(),
                "-cp",
                classPath,
                patched.toString());
    if (result != 0) {
      throw new IllegalStateException(said.toString(StandardCharsets.UTF_8));
    }
    return classes;
  }
}
