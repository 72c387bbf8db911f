package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DashAsOutputTest {
  @Test
  void aDirectoryCannotGoToStandardOutput() {
    Typed typed = new Typed();
    assertThat(
            Main.run(
                typed.shell(),
                Typed.words("cluster add m2 --home none --listen 127.0.0.1:1 --out -")))
        .isEqualTo(ExitCode.USAGE);
    assertThat(typed.err()).contains("writes a directory");
  }

  @ParameterizedTest
  @ValueSource(strings = {"debug dump", "signer stop"})
  void binaryOutputDoesNotGoToATerminal(String command) {
    Typed typed = new Typed();
    Shell plain = typed.shell();
    Shell terminal =
        new Shell(
            plain.out(),
            plain.err(),
            Map.of(),
            Optional.of(new BufferedReader(new StringReader(""))),
            plain.random());
    assertThat(Main.run(terminal, Typed.words(command + " --home none --out -")))
        .isEqualTo(ExitCode.USAGE);
    assertThat(typed.err()).contains("binary");
  }
}
