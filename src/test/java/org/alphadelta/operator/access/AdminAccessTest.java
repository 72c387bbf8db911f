package org.alphadelta.operator.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.Writer;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminAccessTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "0", "65536", "localhost:4181"})
  void aMalformedPortIsNotTakenForUnset(String port) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    Shell shell =
        new Shell(
            nowhere, nowhere, Map.of("ADN_ADMIN_PORT", port), Optional.empty(), new SecureRandom());

    assertThatThrownBy(() -> AdminAccess.findClientInEnvironment(shell))
        .isInstanceOf(OperatorError.class);
  }
}
