package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;

/**
 * The public routes of a node that waits for disk space. {@code /metrics} reports the full disk,
 * and other requests fail with status 503 and the code {@code disk-full}.
 */
public final class FullDiskRoutes {
  /** No route has a path with more segments. */
  private static final int MAX_SEGMENTS = 8;

  private FullDiskRoutes() {}

  /** Returns the routes. {@code freeBytes} measures the fullest volume. */
  public static List<HttpOperation> endpoints(LongSupplier freeBytes) {
    List<HttpOperation> all = new ArrayList<>();
    all.add(
        HttpOperation.get(
            "/metrics", "The full disk", call -> Metrics.ofFullDisk(freeBytes.getAsLong())));
    for (int segments = 1; segments <= MAX_SEGMENTS; segments++) {
      String path = "/{any}".repeat(segments);
      all.add(HttpOperation.get(path, "Any other query", call -> refusal()).withAnyQuery());
      all.add(
          HttpOperation.post(path, "Any post", HttpOperation.Body.NONE, call -> refusal())
              .withAnyQuery());
    }
    return all;
  }

  private static Answer refusal() {
    return Problem.of(
            Status.UNAVAILABLE, "disk-full", "The node waits, because its disk is full.", "")
        .withHint(ConditionCode.DISK_LOW.nextStep())
        .toAnswer();
  }
}
