package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;
import java.util.Optional;

/** Records the requests to the public HTTP port. */
public final class HttpMetrics {
  /** The label of all requests that match no route. */
  private static final String NO_ROUTE = "none";

  private final Histogram duration;
  private final Counter responses;

  HttpMetrics(Instruments create) {
    duration =
        create.histogram(
            "adn_http_request_duration_seconds",
            "Time from a request's headers until its response is ready, on the public port",
            "route",
            0.001,
            0.005,
            0.025,
            0.1,
            0.25,
            1,
            5);
    responses =
        create.counter(
            "adn_http_responses_total",
            "Number of responses of the public port, by status code",
            "code");
    duration.initLabelValues(NO_ROUTE);
    responses.initLabelValues("200");
  }

  /** Records a response. {@code route} must be a route's template, never the requested path. */
  public void recordResponse(Optional<String> route, int status, long nanos) {
    duration.labelValues(route.orElse(NO_ROUTE)).observe(Unit.nanosToSeconds(nanos));
    responses.labelValues(Integer.toString(status)).inc();
  }
}
