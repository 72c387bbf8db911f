package org.alphadelta.operator.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;

/** Polls a node for the commands that have {@code --watch}. */
public final class Watch {
  private static final int MAX_FAILURES = 60;
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The request that a command sends to the node on each poll. */
  @FunctionalInterface
  public interface Request<T> {
    T send() throws IOException, ConfigException, InterruptedException;
  }

  private Watch() {}

  /**
   * Polls a node until a response satisfies {@code last}, and returns it. A response is printed
   * only if it differs from the previous one in the part that {@code watched} extracts.
   */
  public static <T> T pollAndPrintChanges(
      Predicate<T> last, Request<T> request, Function<T, List<?>> watched, Consumer<T> print)
      throws IOException, ConfigException, InterruptedException {
    List<?> shown = List.of();
    T json = request.send();
    while (true) {
      List<?> now = watched.apply(json);
      if (!now.equals(shown)) {
        print.accept(json);
        shown = now;
      }
      if (last.test(json)) {
        return json;
      }
      Thread.sleep(INTERVAL);
      json = retryWhileNotReady(request);
    }
  }

  /** Outlasts the moment in which an upgrade has closed the old chains and not opened the new. */
  private static <T> T retryWhileNotReady(Request<T> request)
      throws IOException, ConfigException, InterruptedException {
    for (int failures = 0; ; failures++) {
      try {
        return request.send();
      } catch (OperatorError e) {
        if (!NodeHttpClient.isNotReady(e) || failures == MAX_FAILURES) {
          throw e;
        }
      }
      Thread.sleep(INTERVAL);
    }
  }
}
