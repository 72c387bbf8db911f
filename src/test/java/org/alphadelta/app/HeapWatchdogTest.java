package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a process whose heap is almost full and which keeps allocating. */
@Tag("slow")
class HeapWatchdogTest {
  @Test
  void aProcessThatOnlyCollectsGarbageEnds() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx48m",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("java.class.path"),
                    Full.class.getName()))
            .start();
    try {
      assertThat(process.waitFor(120, TimeUnit.SECONDS)).as("it lives on half dead").isTrue();
      String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.exitValue()).as(said).isEqualTo(HeapWatchdog.EXIT_CODE);
      assertThat(said).contains("-Xmx");
    } finally {
      process.destroyForcibly();
    }
  }

  /** Fills the heap with small objects, then frees one percent of them. */
  static final class Full {
    private static final int BLOCK = 1_000;

    private Full() {}

    public static void main(String[] args) {
      Deque<Object[]> held = new ArrayDeque<>();
      try {
        while (true) {
          Object[] block = new Object[BLOCK];
          held.add(block);
          for (int i = 0; i < BLOCK; i++) {
            block[i] = new byte[8];
          }
        }
      } catch (OutOfMemoryError full) {
        int some = held.size() / 100;
        for (int i = 0; i < some; i++) {
          held.removeLast();
        }
      }
      HeapWatchdog.start(System.err::println);
      while (!held.isEmpty()) {
        held.getFirst()[0] = new byte[8];
      }
    }
  }
}
