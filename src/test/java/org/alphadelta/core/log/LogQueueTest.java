package org.alphadelta.core.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();
  private final CompletableFuture<Boolean> isWriting = new CompletableFuture<>();
  private final CompletableFuture<Boolean> isOpen = new CompletableFuture<>();
  private volatile boolean isFull;

  private final LogQueue queue =
      new LogQueue(
          new OutputStream() {
            @Override
            public void write(int b) {
              throw new AssertionError("a line is written whole");
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
              isWriting.complete(true);
              if (isOpen.join() && isFull) {
                throw new IOException("No space left on device");
              }
              written.write(bytes, offset, length);
            }
          },
          lost -> "lost " + lost + "\n");

  @Test
  void aBlockedStreamStallsNobodyAndItsLossIsReported() throws InterruptedException {
    String line = "x".repeat(LogQueue.CAPACITY_CHARS / 4 - 1) + "\n";
    queue.add(line);
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            this::writeAll, task -> Thread.ofPlatform().daemon().start(task));
    isWriting.join();

    for (int i = 0; i < 10; i++) {
      queue.add(line);
    }
    assertThat(queue.awaitEmpty(Duration.ZERO)).isFalse();
    isOpen.complete(true);
    writer.join();

    assertThat(written.toString(UTF_8).replace("x", "")).isEqualTo("\n\n\n\nlost 7\n");
  }

  @Test
  void linesThatAFullDiskRefusesAreReportedOnceThereIsRoom() {
    isOpen.complete(true);
    isFull = true;
    queue.add("one\n");
    queue.add("two\n");
    writeAll();
    isFull = false;
    queue.add("three\n");
    writeAll();

    assertThat(written.toString(UTF_8)).isEqualTo("\nthree\nlost 2\n");
  }

  private void writeAll() {
    try {
      while (!queue.awaitEmpty(Duration.ZERO)) {
        queue.writeNext(Duration.ZERO);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
