package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.alphadelta.TestJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a process whose heap is almost full and which keeps allocating. */
@Tag("full")
class HeapWatchdogIT {
  @Test
  void aProcessThatOnlyCollectsGarbageEnds() throws IOException, InterruptedException {
    Process process = TestJvm.of(Full.class, "-Xmx48m", "-XX:+UseSerialGC").start();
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
