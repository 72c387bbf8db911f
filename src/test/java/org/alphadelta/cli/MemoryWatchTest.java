package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A tool ends if it has run out of memory, and not if its collector has only fallen behind. */
@Tag("slow")
class MemoryWatchTest {
  @Test
  void aBusyCollectorIsNoLackOfMemory() throws Exception {
    assertThat(run("-XX:+UseG1GC", "churn")).isEqualTo(ExitCode.DONE);
  }

  @Test
  void aCaughtErrorEndsTheProcess() throws Exception {
    assertThat(run("-XX:+UseSerialGC", "fill")).isEqualTo(ExitCode.NOT_READY);
  }

  private static int run(String collector, String work) throws Exception {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            collector,
            "-Xmx128m",
            "-cp",
            System.getProperty("java.class.path"),
            Tool.class.getName(),
            work)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  static final class Tool {
    private Tool() {}

    public static void main(String[] arguments) throws InterruptedException {
      Failures.watchForLackOfMemory();
      if (arguments[0].equals("churn")) {
        churn();
      } else {
        fill();
      }
    }

    /** Keeps a third of the heap alive, and replaces it faster than G1 collects. */
    private static void churn() {
      byte[][] live = new byte[640][];
      Random random = new Random(1);
      for (int i = 0; i < 50_000; i++) {
        live[random.nextInt(live.length)] = new byte[60_000];
      }
    }

    private static void fill() throws InterruptedException {
      List<byte[]> live = new ArrayList<>();
      try {
        while (live.size() < 1_000) {
          live.add(new byte[1 << 20]);
        }
      } catch (OutOfMemoryError caught) {
        live.clear();
      }
      Thread.sleep(60_000); // The watch ends the process long before.
    }
  }
}
