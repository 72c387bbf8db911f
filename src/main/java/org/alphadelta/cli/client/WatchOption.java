package org.alphadelta.cli.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** A picocli mixin for {@code --interval} in commands that poll a node. */
public final class WatchOption {
  /** The request that a command sends to the node on each poll. */
  @FunctionalInterface
  public interface Request<T> {
    T send() throws IOException;
  }

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      description = "Time between polls of the node (default: 1).")
  private int interval = 1;

  /**
   * Polls a node until a response satisfies {@code last}. A response is printed only if its text
   * differs from that of the previous response.
   */
  public <T> void until(
      Predicate<T> last,
      Request<T> request,
      Function<T, List<String>> text,
      BiConsumer<List<String>, T> print)
      throws IOException, InterruptedException {
    List<String> shown = List.of();
    while (true) {
      T json = request.send();
      List<String> now = text.apply(json);
      if (!now.equals(shown)) {
        print.accept(now, json);
        shown = now;
      }
      if (last.test(json)) {
        return;
      }
      sleep();
    }
  }

  /** Sleeps until the next poll. */
  void sleep() throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(Math.max(1, interval)));
  }
}
