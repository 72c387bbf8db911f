package org.alphadelta.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/** The standard output of this process, and the check that a command's result has arrived there. */
public final class StandardOutput {
  // The file types in st_mode; see inode(7).
  private static final int TYPE = 0xF000;
  private static final int PIPE = 0x1000;
  private static final int SOCKET = 0xC000;

  /** A writer that may lead to a pipe or a socket, whose reader can leave. */
  public interface MayBePipe {
    boolean isPipe();
  }

  /** The process's own output. */
  private static final class OfProcess extends PrintWriter implements MayBePipe {
    OfProcess() {
      super(System.out, true, StandardCharsets.UTF_8);
    }

    @Override
    public boolean isPipe() {
      try {
        int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & TYPE;
        return type == PIPE || type == SOCKET;
      } catch (IOException unknown) {
        return false;
      }
    }
  }

  private StandardOutput() {}

  static PrintWriter ofProcess() {
    return new OfProcess();
  }

  /**
   * Returns the exit code of a command that has ended with {@code exitCode}. If its output was cut,
   * this says so on {@code err}, and a success becomes exit code 12. A reader that has closed its
   * pipe, such as {@code head}, wants no more output, so that is no error.
   */
  public static int checked(int exitCode, PrintWriter out, PrintWriter err) {
    if (!out.checkError() || isPipe(out)) {
      return exitCode;
    }
    int failure = Failures.report(cut(out), err);
    return exitCode == ExitCode.DONE ? failure : exitCode;
  }

  /** Returns the error for a write to {@code out} that has failed. */
  public static OperatorError cut(PrintWriter out) {
    return isPipe(out)
        ? new OperatorError(
            ExitCode.FAILURE, "The output is incomplete, because it was closed. Do not use it.")
        : new OperatorError(
            ExitCode.NO_ROOM,
            "Cannot write the output, so it is incomplete. Do not use it, and check that its disk"
                + " has space. Whatever else the command has done stays done.");
  }

  private static boolean isPipe(PrintWriter out) {
    return out instanceof MayBePipe own && own.isPipe();
  }
}
