package org.alphadelta.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/** The standard output of this process, and the check that a command's result has arrived there. */
public final class StandardOutput {
  /** The label of an {@code --out} that takes {@code -}. Every other {@code --out} refuses it. */
  public static final String FILE_OR_DASH = "FILE|-";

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

  /**
   * Returns whether the value of {@code --out} means standard output. A file of that name is {@code
   * ./-}.
   */
  public static boolean isDash(Path out) {
    return out.toString().equals("-");
  }

  /** Fails with exit code 2 if binary output would go to a terminal, which would alter it. */
  public static void requireRedirected(Shell shell) {
    if (shell.terminal().isPresent()) {
      throw OperatorError.usage(
          "--out - writes binary data. Redirect it to a file, and run kubectl or docker without a terminal.");
    }
  }

  /** A binary result. It may close the stream. */
  public interface Binary {
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Writes a binary result to the process's standard output.
   *
   * @throws OperatorError if it was cut, even by a closed pipe, because a part of it is useless
   */
  public static void writeBytes(Shell shell, Binary result) throws IOException {
    OutputStream unclosed =
        new BufferedOutputStream(System.out) {
          @Override
          public void close() throws IOException {
            flush();
          }
        };
    try (unclosed) {
      result.writeTo(unclosed);
    }
    if (System.out.checkError()) {
      throw truncatedOutputError(shell.out());
    }
  }

  static PrintWriter ofProcess() {
    return new OfProcess();
  }

  /**
   * Returns the exit code of a command that has ended with {@code exitCode}. If its output was cut,
   * this says so on {@code err}, and a success becomes exit code 12. A reader that has closed its
   * pipe, such as {@code head}, wants no more output, so that is no error.
   */
  public static int exitCodeAfterOutputCheck(int exitCode, PrintWriter out, PrintWriter err) {
    if (!isCut(out)) {
      return exitCode;
    }
    int failure = Failures.report(truncatedOutputError(out), err);
    return exitCode == ExitCode.DONE ? failure : exitCode;
  }

  /** Returns whether output has been lost that its reader wanted. */
  public static boolean isCut(PrintWriter out) {
    return out.checkError() && !isPipe(out);
  }

  /** Returns the error for a write to {@code out} that has failed. */
  public static OperatorError truncatedOutputError(PrintWriter out) {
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
