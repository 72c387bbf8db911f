package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.alphadelta.TestJvm;
import org.alphadelta.core.Printable;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a process that logs untrusted text with the node's logging configuration. */
class LogLineTest {
  private static final String HOSTILE =
      "a\u001b]0;t\u0007\r\n"
          + "12:00:00.000 ERROR forged\u009b2J\u0085\u202eb\u2066\u200f\u2028c\u007f";

  @Test
  void escapesLineBreaksInTextFromAPeer() throws IOException {
    String logging =
        "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile");
    Process process = TestJvm.of(Logging.class, "-XX:TieredStopAtLevel=1", logging).start();
    String log = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

    List<String> lines = List.of(log.split("\n"));
    assertThat(lines).filteredOn(line -> line.startsWith("12:00")).isEmpty();
    assertThat(lines).filteredOn(line -> line.contains("forged")).hasSize(3);
    assertThat(lines)
        .allSatisfy(line -> assertThat(Printable.line(line.strip())).isEqualTo(line.strip()))
        .anySatisfy(line -> assertThat(line).startsWith("Caused by: java.io.IOException: "))
        .anySatisfy(line -> assertThat(line).startsWith("\tat "));
  }

  /** Logs a message with an argument, and an exception with its cause. */
  static final class Logging {
    private static final Logger LOG = LoggerFactory.getLogger("test");

    private Logging() {}

    public static void main(String[] args) {
      LOG.warn(
          "a peer says {}", HOSTILE, new IllegalStateException(HOSTILE, new IOException(HOSTILE)));
    }
  }
}
