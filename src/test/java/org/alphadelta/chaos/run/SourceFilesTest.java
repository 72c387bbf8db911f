package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFilesTest {
  @TempDir Path directory;

  @Test
  void jarsNeedNoCompiler() {
    List<Path> jars = List.of(Path.of("mine.jar"));

    assertThat(SourceFiles.compileAmong(jars, List.of())).isEqualTo(jars);
  }

  @Test
  void aMissingOrUnusableCompilerGetsOneLineOfAdvice() throws IOException {
    assertOneLineOfAdvice();

    Path old =
        Files.writeString(
            directory.resolve("javac"), "#!/bin/sh\necho too old; echo Usage; exit 2\n");
    assertThat(old.toFile().setExecutable(true)).isTrue();
    assertOneLineOfAdvice();
  }

  private void assertOneLineOfAdvice() throws IOException {
    Path source = Files.writeString(directory.resolve("Mine.java"), "class Mine {}");

    assertThatThrownBy(() -> SourceFiles.compileAmong(List.of(source), List.of(directory)))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> {
              assertThat(error.exitCode()).isEqualTo(ExitCode.USAGE);
              assertThat(error.lines()).singleElement().asString().contains("JAVA_HOME");
            });
  }
}
