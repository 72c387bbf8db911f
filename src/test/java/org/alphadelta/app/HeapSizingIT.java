package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.TestJvm;
import org.alphadelta.harness.JvmOptionsFile;
import org.junit.jupiter.api.Test;

/** Runs {@link HeapSizing} in a JVM with a node's options, whose effect depends on the release. */
class HeapSizingIT {
  @Test
  void theYoungGenerationGrowsWithEachLoadAndTheHeapShrinksAfterIt() throws Exception {
    List<String> options = JvmOptionsFile.options("all", "node");
    Process jvm =
        TestJvm.of(TwoLoads.class, options.toArray(String[]::new))
            .redirectErrorStream(true)
            .start();

    String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(jvm.waitFor()).as(output).isZero();
  }

  static final class TwoLoads {
    private TwoLoads() {}

    public static void main(String[] args) {
      AtomicLong nanos = new AtomicLong();
      HeapSizing sizing = HeapSizing.ofThisProcess(nanos::get).orElseThrow();
      for (int load = 1; load <= 2; load++) {
        List<byte[]> live = new ArrayList<>();
        while (live.size() < 2_000) {
          live.add(new byte[64 << 10]);
          sizing.collectIfDue();
        }
        assertThat(readCommittedMib("Eden Space")).as("under load %s", load).isGreaterThan(40);

        live.clear();
        for (int minute = 0; minute < 2; minute++) {
          nanos.addAndGet(Duration.ofMinutes(1).toNanos());
          sizing.collectIfDue();
        }
        assertThat(readCommittedMib("Eden Space") + readCommittedMib("Tenured Gen"))
            .as("after load %s", load)
            .isLessThan(40);
      }
    }

    private static long readCommittedMib(String name) {
      return ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().equals(name))
          .mapToLong(pool -> pool.getUsage().getCommitted() >> 20)
          .sum();
    }
  }
}
