package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.operator.access.OperatorErrors;
import org.junit.jupiter.api.Test;

class FailuresTest {
  /** A block store throws this if LevelDB cannot write. */
  @Test
  void anUnsafeStateIsASafetyStopAsInARunningNode() {
    assertThat(OperatorErrors.of(new UnsafeState("cannot write")).exitCode())
        .isEqualTo(ExitCode.SAFETY_STOP);
  }

  @Test
  void aPathThatTheSystemRefusesMayWorkLater() {
    var readOnly = new FileSystemException("file", null, "Read-only file system");

    assertThat(OperatorErrors.of(readOnly).exitCode()).isEqualTo(ExitCode.NOT_READY);
  }

  @Test
  void aRefusalWithoutAReasonIsNamedByItsKind() {
    assertThat(OperatorErrors.of(new DirectoryNotEmptyException("folder")).lines())
        .singleElement()
        .asString()
        .contains("NotEmpty");
  }
}
