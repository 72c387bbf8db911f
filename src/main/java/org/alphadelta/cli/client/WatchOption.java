package org.alphadelta.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** {@code --interval}: how often a command asks a node until it has the last answer. A mixin. */
public final class WatchOption {
  /** A question to a node. */
  @FunctionalInterface
  public interface Question {
    JsonNode ask() throws IOException;
  }

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      description = "How often to ask (default: 1).")
  private int interval = 1;

  /** Prints each answer whose text differs from the one before, up to the last. */
  public void until(
      Predicate<JsonNode> last,
      Question question,
      Function<JsonNode, List<String>> text,
      BiConsumer<List<String>, JsonNode> print)
      throws IOException, InterruptedException {
    List<String> shown = List.of();
    while (true) {
      JsonNode json = question.ask();
      List<String> now = text.apply(json);
      if (!now.equals(shown)) {
        print.accept(now, json);
        shown = now;
      }
      if (last.test(json)) {
        return;
      }
      pause();
    }
  }

  /** Waits until it is time to ask again. */
  void pause() throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(Math.max(1, interval)));
  }
}
