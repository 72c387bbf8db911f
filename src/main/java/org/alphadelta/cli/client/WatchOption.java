package org.alphadelta.cli.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Option;

/** A picocli mixin for {@code --interval} in commands that poll a node. */
public final class WatchOption {
  private static final int MAX_FAILURES = 60;

  /** The request that a command sends to the node on each poll. */
  @FunctionalInterface
  public interface Request<T> {
    T send() throws IOException;
  }

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description = "Time between polls of the node (default: 1s).")
  private int interval = 1;

  /**
   * Polls a node until a response satisfies {@code last}. A response is printed only if it differs
   * from the previous one in the part that {@code watched} extracts.
   */
  public <T> void until(
      Predicate<T> last, Request<T> request, Function<T, List<?>> watched, Consumer<T> print)
      throws IOException, InterruptedException {
    List<?> shown = List.of();
    T json = request.send();
    while (true) {
      List<?> now = watched.apply(json);
      if (!now.equals(shown)) {
        print.accept(json);
        shown = now;
      }
      if (last.test(json)) {
        return;
      }
      sleep();
      json = patiently(request);
    }
  }

  /** Outlasts the moment in which an upgrade has closed the old chains and not opened the new. */
  private <T> T patiently(Request<T> request) throws IOException, InterruptedException {
    for (int failures = 0; ; failures++) {
      try {
        return request.send();
      } catch (OperatorError e) {
        if (!NodeHttpClient.isNotReady(e) || failures == MAX_FAILURES) {
          throw e;
        }
      }
      sleep();
    }
  }

  /** Sleeps until the next poll. */
  void sleep() throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(Math.max(1, interval)));
  }
}
